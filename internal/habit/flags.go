package habit

import (
	"slices"
	"strings"
)

// Needless is the Ours of a flag that asks for what the command does anyway.
const Needless = "NEEDLESS"

// FlagHabit is a flag of another tool, with the answer that is true for some commands of tailor.
type FlagHabit struct {
	// Commands are separated by spaces. "" stands for all commands.
	Commands string

	Habit //nolint:embeddedstructfieldcheck // the rows read better with the commands first
}

// Flags returns the habits that are flags. For a word and a command, the first row that has both is used.
func Flags() []FlagHabit { return slices.Concat(buildFlags, valuedFlags, plainFlags) }

// FindFlag returns the habit of a flag that was given to a command of tailor.
func FindFlag(word string, kind Kind, command string) (Habit, bool) {
	for _, h := range Flags() {
		if h.Kind == kind && hasWord(h.Words, word) && (h.Commands == "" || hasWord(h.Commands, command)) {
			return h.Habit, true
		}
	}
	return Habit{}, false
}

func hasWord(words, word string) bool { return slices.Contains(strings.Fields(words), word) }

// Groups of commands.
const (
	writing   = "render export"
	comparing = "diff affected report"
	rendering = writing + " validate explain " + comparing
	listing   = "matrix slugs list"
	selecting = rendering + " " + listing + " build clean commands"
)

const (
	outputWords = "-o -d --output --out --out-dir --outdir --dest --destination"
	allWords    = "-a -A -r -R --all --all-namespaces --recursive"
	anewWords   = "-B --always-make --no-cache --rebuild"
	jobsWords   = "-j --jobs --parallel"

	anyway     = "tailor needs no flag for that"
	leftToMake = "this command only prints the calls; print them with `--format make`, and give the flag to make"
)

// buildFlags are for the commands around builds. Unlike a render, a build skips what is up to date, runs one job, stops
// at the first failure, and keeps old files.
var buildFlags = []FlagHabit{
	{"build", Habit{Flag, anewWords, "--force", "`--force` also rebuilds the images that are up to date"}},
	{"build", Habit{ValuedFlag, jobsWords, "--jobs VALUE", "write `-j N` to build N images at once"}},
	{"build", Habit{Flag, jobsWords, "", "write `-j N` to build N images at once"}},
	{"build", Habit{ValuedFlag, outputWords, "--format VALUE",
		"write `--images-dir` for the images; the configs are written to `render.outputDir` of tailor.yaml"}},
	{"build", Habit{ValuedFlag, "--build-dir", "--build-dir-base VALUE", ""}},
	{"build", Habit{Flag, "--print --list --list-targets", "--dry-run", ""}},
	{"build", Habit{Flag, "--question --check --diff --verify --exit-code", "",
		"`--dry-run` lists the images that would be built, but its exit code does not say whether there are any"}},
	{"build", Habit{Flag, allWords, "",
		"without a name, tailor builds the cells that have no `skip` and whose architecture Image Customizer can build"}},
	{"build", Habit{Flag, "--prune --clean", "",
		"`--force` rebuilds the images that are up to date, and the command `clean` deletes images"}},
	{"build commands", Habit{ValuedFlag, "--tag", "", "name the built images with `imageName` in image.yaml"}},
	{"build commands", Habit{ValuedFlag, "-t", "VALUE",
		"name the built images with `imageName` in image.yaml, and select a cell by its slug, without a flag"}},
	{"build commands", Habit{ValuedFlag, "--base", "", "name the base image with `base` in image.yaml"}},
	{"commands", Habit{ValuedFlag, jobsWords, "", leftToMake}},
	{"commands", Habit{Flag, jobsWords + " -k --keep-going", "", leftToMake}},
	{"commands", Habit{ValuedFlag, "--build-dir --build-dir-base", "",
		"put the flags of Image Customizer after `--`, as in `-- --build-dir '/scratch/${slug}'`"}},
}

var valuedFlags = []FlagHabit{
	{selecting, Habit{ValuedFlag,
		"-l --selector --label --field-selector --filter --only --where --axis --matrix --platform", "--select VALUE", ""}},
	{selecting + " show", Habit{ValuedFlag, "--set-string --var -var --param --build-arg --env -e -D -p",
		"--select VALUE|--set VALUE", "params are declared under `params:`, and `--select AXIS=VALUE` selects cells"}},
	{"export", Habit{ValuedFlag, "--values --var-file --env-file --set-file", "",
		"tailor does not read values files: declare values under `params:`"}},
	{selecting + " show", Habit{ValuedFlag, "--values --var-file --env-file --set-file --set-json", "",
		"tailor does not read values files: declare values under `params:`, and override one with `--set NAME=VALUE`"}},
	{selecting + " show", Habit{ValuedFlag,
		"-f -k -c --file --filename --kustomize --config --makefile --workspace --dir --chdir --cwd --root",
		"--manifest VALUE",
		"tailor only reads the files of the workspace; select an image by its name, and put values under `params:`"}},
	{writing, Habit{ValuedFlag, outputWords, "--output-dir VALUE", ""}},
	{"", Habit{ValuedFlag, outputWords, "--format VALUE|--output VALUE", ""}},
	{selecting, Habit{ValuedFlag, "-t --target --image --slug --name --show-only", "VALUE",
		"to select an image or a cell, write its name without a flag"}},
	{selecting, Habit{ValuedFlag, "--since --against", "--changed-since VALUE|--from VALUE", ""}},
	{comparing, Habit{ValuedFlag, "--base --rev", "--from VALUE", ""}},
	{selecting, Habit{ValuedFlag, "--exclude --skip", "", "select with `!=`, as in `--select 'arch!=arm64'`"}},
	{rendering, Habit{ValuedFlag, jobsWords, Needless,
		"tailor renders on all processors, unless you limit them with GOMAXPROCS"}},
	{"", Habit{ValuedFlag, "--namespace --context --kubeconfig --builder --tag", "", noDeploy}},
}

var plainFlags = []FlagHabit{
	{writing + " build", Habit{Flag, "-f --overwrite --hard", "--force", ""}},
	{writing + " validate", Habit{Flag, "--json --porcelain", "--error-format json",
		"this command prints only its errors and warnings as JSON"}},
	{"", Habit{Flag, "--json --porcelain", "--format json", ""}},
	{"", Habit{Flag, "--print --yaml", "--stdout|--with-config", ""}},
	{"", Habit{Flag, "--just-print --recon --noop --preview", "--dry-run", ""}},
	{"", Habit{Flag, "--question --diff --verify --exit-code --check", "--check|--exit-code", ""}},
	{"affected slugs", Habit{Flag, "--name-only", Needless, anyway}},
	{"diff", Habit{Flag, "--name-only --name-status", "", "the command `affected` lists only the names of the cells"}},
	{"diff", Habit{Flag, "--summary --shortstat --numstat", "--stat", ""}},
	{comparing, Habit{Flag, "--cached --staged", "",
		"tailor does not read git's index: it compares commits and the working tree"}},
	{"", Habit{Flag, "--silent", "--quiet", ""}},
	{writing + " build", Habit{Flag, "--debug --trace", "--verbose", ""}},
	{"", Habit{Flag, "--no-color", "--color never", ""}},
	{"", Habit{Flag, "-Werror --werror --warnings-as-errors", "--strict", ""}},
	{rendering, Habit{Flag, "--list --list-targets", "", "the command `slugs` lists the cells"}},
	{rendering + " commands " + listing, Habit{Flag, allWords, Needless,
		"without a name, tailor selects all cells that have no `skip`"}},
	{rendering, Habit{Flag, anewWords + " " + jobsWords, Needless, anyway}},
	{writing + " validate", Habit{Flag, "-k --keep-going", Needless,
		"tailor reports the errors of all cells, but writes nothing if there is one"}},
	{"render", Habit{Flag, "--prune --clean", Needless, "a render of all cells removes the stale files that it wrote"}},
	{writing, Habit{Flag, "--atomic --wait", Needless, anyway}},
	{"", Habit{Flag, "-y --yes", Needless, "tailor never prompts"}},
	{"", Habit{Flag, "--fix", "", "tailor does not fix problems automatically; each message says what to change"}},
	{"", Habit{Flag, "--push --load", "", noDeploy}},
}
