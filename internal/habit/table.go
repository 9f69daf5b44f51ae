package habit

import "slices"

// Table returns all habits.
func Table() []Habit { return slices.Concat(commands, flags, keys) }

const (
	leftToGit = "tailor has nothing of the kind: its files are in your repository, so use git"
	noDeploy  = "tailor has nothing of the kind: it builds images, and neither ships nor runs them"
	anyway    = "tailor needs no flag for that"
)

var commands = []Habit{
	{Command, "status st drift outdated", "WRITE --check CELLS", ""},
	{Command, "blame annotate", "explain --blame CELL", ""},
	{Command, "why trace origin which sources", "explain CELL PATH", ""},
	{Command, "template print cat view preview dump eval kustomize config values", "render --stdout CELLS", ""},
	{Command, "restore checkout revert reset discard undo", "WRITE --force CONFIG|WRITE --check",
		"git restores sources; a config that you name is written anew from them"},
	{Command, "lint check test verify vet doctor fsck", "validate CELLS", ""},
	{Command, "generate gen compile all make", "render CELLS", ""},
	{Command, "apply sync update upgrade replace", "WRITE CELLS", ""},
	{Command, "bake buildx run install customize", "build --dry-run CELLS", "without `--dry-run`, this builds the images"},
	{Command, "watch serve dev", "render --watch CELLS", ""},
	{Command, "plan compare changes", "diff REV CELLS|WRITE --check CELLS", ""},
	{Command, "changed", "affected REV CELLS|WRITE --check CELLS", ""},
	{Command, "get ls ls-files images ps api-resources", "list CELLS", ""},
	{Command, "cells variants targets axes", "matrix CELLS", ""},
	{Command, "describe inspect info tree fragments", "show CELL", ""},
	{Command, "graph deps dependency dep", "explain --format mermaid CELL", ""},
	{Command, "grep search find", "explain --blame CELL", "search what this prints: each line has its place"},
	{Command, "new create scaffold", "add NAMES|add image NAMES|init NAMES|add --help", ""},
	{Command, "rm delete del", "remove NAMES|remove --help", ""},
	{Command, "mv move", "rename NAMES|rename --help", ""},
	{Command, "adopt migrate convert", "import --help", ""},
	{Command, "man docs usage", "--help", ""},
	{Command, "edit set patch label", "explain --blame CELL",
		"tailor has no such command: edit the file that a value comes from, or edit an exported config and absorb it"},
	{Command, "clean prune gc distclean uninstall", "render",
		"tailor has no such command: each render removes stale files, and you can delete the output directory"},
	{Command, "fmt format fix cfg", "", "tailor has no formatter: any one for YAML will do"},
	{Command, "log history commit stash branch switch merge rebase tag clone fetch pull bisect cherry-pick rollback " +
		"remote reflog worktree submodule", "", leftToGit},
	{Command, "push publish deploy package release login repo registry exec logs rollout scale up down", "", noDeploy},
	{Command, "plugin env context", "", "tailor has nothing of the kind: all settings are in tailor.yaml"},
}

var flags = []Habit{
	{ValuedFlag, "-l --selector --label --field-selector --filter --only --where --axis --matrix --platform",
		"--select VALUE", ""},
	{ValuedFlag, "--set-string --set-json --var -var --param --build-arg --env -e -D -p",
		"--select VALUE|--set VALUE", ""},
	{ValuedFlag, "--values --var-file --env-file --set-file", "",
		"tailor reads no file of values: declare them under `params:`, and override one with `--set NAME=VALUE`"},
	{ValuedFlag, "-f -k -c --file --filename --kustomize --config --makefile --workspace --dir --chdir --cwd --root",
		"--manifest VALUE", "tailor reads no other files than those of the workspace: values go under `params:`"},
	{ValuedFlag, "-o -d --output --out --out-dir --outdir --dest --destination",
		"--format VALUE|--output-dir VALUE", ""},
	{ValuedFlag, "-t --target --image --slug --name --show-only", "VALUE", ""},
	{ValuedFlag, "--since --base --against --rev", "--changed-since VALUE|--from VALUE", ""},
	{ValuedFlag, "--exclude --skip", "", "select with `!=`, as in `--select 'arch!=arm64'`"},
	{ValuedFlag, "-j --jobs --parallel", "", "tailor uses all processors, or as many as GOMAXPROCS says"},
	{ValuedFlag, "--build-dir --build-dir-base", "",
		"the flags of Image Customizer stand after `--`, as in `-- --build-dir '/scratch/${slug}'`"},
	{ValuedFlag, "--namespace --context --kubeconfig --builder --tag", "", noDeploy},
	{Flag, "-f --overwrite --hard", "--force", ""},
	{Flag, "--json --porcelain", "--format json|--error-format json", ""},
	{Flag, "--print --yaml", "--stdout|--with-config", ""},
	{Flag, "--just-print --recon --noop --preview", "--dry-run", ""},
	{Flag, "--question --diff --verify --exit-code --check", "--check|--exit-code", ""},
	{Flag, "--name-only --name-status --summary --shortstat --numstat", "--stat",
		"`tailor affected` lists the cells alone"},
	{Flag, "--cached --staged", "", "tailor does not read git's index: it compares commits and the working tree"},
	{Flag, "--silent", "--quiet", ""},
	{Flag, "--debug --trace", "--verbose", ""},
	{Flag, "--no-color", "--color never", ""},
	{Flag, "-Werror --werror --warnings-as-errors", "--strict", ""},
	{Flag, "--list --list-targets", "", "`tailor slugs` lists the cells"},
	{Flag, "-a -A -r -R -k -j -y -B --all --all-namespaces --recursive --keep-going --parallel --yes --prune --clean " +
		"--always-make --no-cache --atomic --wait", "", anyway},
	{Flag, "--fix", "", "tailor corrects nothing by itself: each message says what to write"},
	{Flag, "--push --load --pull", "", noDeploy},
}

var keys = []Habit{
	{Key, "exclude excludes except ignore", "selectors: { exclude: [{ edition: home }] }",
		"write %s in image.yaml to leave cells out"},
	{Key, "only filter selector", "selectors: { include: [{ edition: pro }] }",
		"write %s in image.yaml to keep only some cells"},
	{Key,
		"vars variables variable values args env environment parameters locals set substitutions replacements globals global",
		"params: { size: 4G }", "write %s, and use it as `${size}`"},
	{Key, "inherits inherit extends extend parent include includes import imports use uses resources bases components ref",
		"config: { $use: common.yaml }", "write %s to merge a file into the config"},
	{Key, "from depends dependsOn depends_on dependencies needs contexts", "base: { cell: core_amd64_vhdx }",
		"write %s to build on the image of another cell"},
	{Key, "baseImage", "base: { path: core.vhdx }", "write %s"},
	{Key, "when if unless condition conditions for each foreach", "",
		"tailor has no conditions or loops: the path of a fragment says when it applies, as in `by-edition/pro.yaml`"},
	{Key, "patches patch patchesStrategicMerge patchesJson6902 overlays overrides override fragments transformers", "",
		"tailor finds fragments by their paths: write the change below `config:` in a file such as `by-edition/pro.yaml`"},
	{Key, "priority order weight", "",
		"the order of the axes orders the fragments; `$default` and `$force` rank one value"},
	{Key, "axes variants dimensions strategy targets target profiles", "matrix: { edition: [home, pro] }",
		"write %s in image.yaml"},
	{Key, "arch architecture architectures platform platforms", "matrix: { arch: [amd64, arm64] }",
		"write %s in image.yaml"},
	{Key, "format formats", "outputs: [{ format: vhdx }]", "write %s"},
	{Key, "namePrefix nameSuffix nameOverride fullnameOverride tags", "fileName: hub-${edition}",
		"write %s in image.yaml to name the configs"},
	{Key, "configMapGenerator secretGenerator", "config: { content: { $text: motd.txt } }",
		"write %s to take a text from a file"},
	{Key, "enabled disabled", "skip: true", "write %s to leave it out unless it is named"},
	{Key, "spec template", "config: {}", "the config stands below `config:`"},
	{Key, "apiVersion kind version appVersion description metadata labels commonLabels annotations commonAnnotations " +
		"namespace maintainers group context dockerfile", "",
		"tailor has nothing of the kind: remove it, or make it a comment"},
}
