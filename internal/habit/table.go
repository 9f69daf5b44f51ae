package habit

import "slices"

// Table returns all habits.
func Table() []Habit {
	all := slices.Concat(commands, keys)
	for _, flag := range Flags() {
		all = append(all, flag.Habit)
	}
	return all
}

// NoLock is the advice for a user of the original tailor who wants to pin what comes from registries.
const NoLock = "tailor has no lock file and resolves no tags; to pin a container or a base image, end its name with " +
	"`@sha256:DIGEST`"

const (
	leftToGit = "tailor has no equivalent; its files are in your repository, so use git"
	noDeploy  = "tailor has no equivalent; it builds images, but does not publish or run them"
)

var commands = []Habit{
	{Command, "status st drift outdated", "WRITE --check CELLS", ""},
	{Command, "blame annotate", "explain --blame CELL", ""},
	{Command, "why trace origin which sources", "explain CELL PATH", ""},
	{Command, "template print cat view preview dump eval kustomize config values", "render --stdout CELLS", ""},
	{Command, "restore checkout revert reset discard undo", "WRITE --force CONFIG|WRITE --check",
		"use git to restore sources; tailor can regenerate a config from them"},
	{Command, "lint check test verify vet doctor fsck", "validate CELLS", ""},
	{Command, "generate gen compile all make", "render CELLS", ""},
	{Command, "apply sync upgrade replace", "WRITE CELLS", ""},
	{Command, "bake buildx run install customize", "build --dry-run CELLS", "without `--dry-run`, this builds the images"},
	{Command, "watch serve dev", "render --watch CELLS", ""},
	{Command, "plan compare changes", "diff REV CELLS|WRITE --check CELLS", ""},
	{Command, "changed", "affected REV CELLS|WRITE --check CELLS", ""},
	{Command, "get ls ls-files images ps api-resources", "list CELLS", ""},
	{Command, "cells variants targets axes", "matrix CELLS", ""},
	{Command, "describe inspect info tree fragments", "show CELL", ""},
	{Command, "graph deps dependency dep", "explain --format mermaid CELL", ""},
	{Command, "grep search find", "explain --blame CELL",
		"to find where a value is set, search the output of this command"},
	{Command, "new create scaffold", "add NAMES|add image NAMES|init NAMES|add --help", ""},
	{Command, "rm delete del", "remove NAMES|remove --help", ""},
	{Command, "mv move", "rename NAMES|rename --help", ""},
	{Command, "adopt migrate", "import --help", ""},
	{Command, "convert", "", "to convert one file, run `imagecustomizer convert`; in a workspace, give an image " +
		"`operation: convert`; to turn configs into a workspace, see `tailor import --help`"},
	{Command, "lock update resolve", "", NoLock},
	{Command, "bases", "", "tailor does not download the files of `baseImages`, so fetch them yourself; " +
		"`tailor build --dry-run` names those that are missing"},
	{Command, "notice", "", "the licenses of tailor and of its libraries are in the release archive"},
	{Command, "usage", "--help", ""},
	{Command, "man docs", "help topics", ""},
	{Command, "edit set patch label", "explain --blame CELL",
		"tailor has no such command: edit the file that a value comes from, or edit an exported config and absorb it"},
	{Command, "distclean uninstall rmi", "clean --dry-run CELLS", "without `--dry-run`, this deletes the built images"},
	{Command, "prune gc", "clean --old --dry-run CELLS",
		"`clean` deletes built images; stale configs are removed by each render"},
	{Command, "fmt format fix cfg", "", "tailor has no formatter; you can use any YAML formatter"},
	{Command, "log history commit stash branch switch merge rebase tag clone fetch pull bisect cherry-pick rollback " +
		"remote reflog worktree submodule", "", leftToGit},
	{Command, "push publish deploy package release login repo registry exec logs rollout scale up down", "", noDeploy},
	{Command, "plugin env context", "", "tailor has no equivalent; all settings are in tailor.yaml"},
}

var keys = []Habit{
	{Key, "exclude excludes except ignore", "selectors: { exclude: [{ edition: home }] }",
		"write %s in image.yaml to exclude cells"},
	{Key, "only filter selector", "selectors: { include: [{ edition: pro }] }",
		"write %s in image.yaml to keep only some cells"},
	{Key,
		"vars variables variable values args env environment parameters locals set substitutions replacements globals global",
		"params: { size: 4G }", "write %s, and use it as `${size}`"},
	{Key, "inherits inherit extends extend parent include includes import imports use uses resources bases components ref",
		"config: { $use: common.yaml }", "write %s to merge a file into the config"},
	{Key, "from contexts", "base: { image: core }", "write %s to build on another image"},
	{Key, "depends depends_on dependencies needs", "dependsOn: [core]",
		"write %s in image.yaml to build another image first; to build on it, write `base: { image: core }`"},
	{Key, "fragments", "",
		"only an unreleased branch of the original tailor has this key; move each item into a file whose path is its " +
			"`match`, such as `by-edition+arch/pro+arm64.yaml`"},
	{Key, "baseImage", "base: { path: core.vhdx }", "write %s"},
	{Key, "when if unless condition conditions for each foreach", "",
		"tailor has no conditions or loops: the path of a fragment says when it applies, as in `by-edition/pro.yaml`"},
	{Key, "patches patch patchesStrategicMerge patchesJson6902 overlays overrides override transformers", "",
		"tailor finds fragments by their paths: write the change below `config:` in a file such as `by-edition/pro.yaml`"},
	{Key, "priority order weight", "",
		"fragments are merged in the order of the axes; `$default` and `$force` set the priority of a single value"},
	{Key, "axes variants dimensions strategy targets target profiles", "matrix: { edition: [home, pro] }",
		"write %s in image.yaml"},
	{Key, "arch architecture architectures platform platforms", "matrix: { arch: [amd64, arm64] }",
		"write %s in image.yaml"},
	{Key, "format formats", "outputs: [{ format: vhdx }]", "write %s"},
	{Key, "namePrefix nameSuffix nameOverride fullnameOverride tags", "fileName: hub-${edition}",
		"write %s in image.yaml to name the configs"},
	{Key, "configMapGenerator secretGenerator", "config: { content: { $text: motd.txt } }",
		"write %s to read a string from a file"},
	{Key, "enabled disabled", "skip: true", "write %s to skip it unless it is selected by name"},
	{Key, "spec template", "config: {}", "put the config under `config:`"},
	{Key, "apiVersion kind version appVersion description metadata labels commonLabels annotations commonAnnotations " +
		"namespace maintainers group context dockerfile", "",
		"tailor has no equivalent; remove it, or make it a comment"},
}
