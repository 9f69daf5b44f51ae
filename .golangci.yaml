# Every linter is here for a reason, which stands beside it. A finding is cured in the code; where the
# linter is wrong, `//nolint:name // reason` says so in place.
version: "2"

run:
  tests: true

linters:
  # The defaults: errcheck, govet, ineffassign, staticcheck, unused.
  default: standard
  enable:
    # Errors. Callers pick errors apart with errors.As, and no failure may pass unseen.
    - errorlint # wrapped errors are compared with errors.Is and errors.As, never with == or a type switch
    - nilerr # an error that was seen is not answered with nil
    - errchkjson # the json printers may not drop a failure

    # Shape. The numbers are what the codebases we look up to keep.
    - cyclop # a function with more than 15 ways through it hides a table
    - funlen # nine in ten functions there are under 45 lines
    - nestif # deep nesting is a missing function or an early return
    - gochecknoinits # nothing happens when a package is loaded
    - dogsled # many blanks mean a function returns too much
    - nakedret # a bare return in a long function hides what is returned
    - unparam # a parameter that never varies is a promise nobody asked for
    - revive # exported names are documented, five parameters at most; see the rules below

    # Correctness that the compiler leaves open.
    - exhaustive # a switch over one of our kinds names all of them, or says default
    - copyloopvar # copies that Go 1.22 made pointless
    - durationcheck # a duration times a duration is a mistake
    - makezero # append to a slice made with a length is a mistake
    - musttag # what is encoded as JSON has its names written down
    - predeclared # no variable called len or new
    - reassign # nobody changes another package's variables
    - unconvert # a conversion to the same type says that the type was not understood
    - wastedassign # a value that nobody reads was meant for somebody
    - asciicheck # no identifier that looks like another one
    - bidichk # no text that reads differently than it runs
    - gosec # file modes and paths: this program writes to disk
    - noctx # a command that is started can be interrupted
    - contextcheck # Ctrl-C must reach everything below it
    - fatcontext # a context that grows in a loop

    # Architecture: what the arrows of docs/architecture.md mean for imports and calls.
    - depguard # each library is known to one package; the arrows themselves are held by TestImports
    - forbidigo # only the command line prints, only writers write

    # Go as it is written today.
    - modernize # the standard library's newer words for old loops
    - intrange # range over an integer
    - usestdlibvars # http.MethodGet and the like by name
    - perfsprint # strconv and concatenation where Sprintf adds nothing
    - prealloc # ten thousand cells make a slice's growth visible
    - gocritic # small things a reviewer would say
    - mirror # bytes where there are bytes, strings where there are strings

    # Words.
    - misspell # texts are part of the product
    - godot # comments are sentences
    - dupword # "the the"
    - nolintlint # an exception names its linter and its reason

    # Tests.
    - thelper # a helper says so, and a failure points at its caller
    - tparallel # a test is parallel with its subtests or not at all
    - usetesting # t.TempDir and t.Context clean up by themselves
    - testpackage # tests use a package as others do; export_test.go and in-package files are exempt by name
    - testableexamples # an example that is not run is prose

  settings:
    cyclop:
      max-complexity: 15
    funlen:
      # Above the 45 of the house for the odd table-like function; gofmt-ed lines, comments left out.
      lines: 60
      statements: 45
      ignore-comments: true
    nestif:
      min-complexity: 5
    errcheck:
      exclude-functions:
        # Where a printer writes, the caller checks once, at the end.
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
        - (*strings.Builder).WriteString
        - (*strings.Builder).WriteByte
        - (*strings.Builder).WriteRune
        # Closing what was only read loses nothing; writers close in the open.
        - (*os.File).Close
        - (io/fs.File).Close
        - (*os.Root).Close
    exhaustive:
      # A default is a decision as well.
      default-signifies-exhaustive: true
    dupword:
      ignore: ["os:", "config:", "packages:"] # examples show YAML files side by side
    errorlint:
      errorf-multi: true
    govet:
      # shadow finds `err` in every second function and a bug in none.
      enable-all: true
      disable: [fieldalignment, shadow]
    gosec:
      excludes:
        - G304 # opening the file that the user named is what the program is for
        - G204 # the tests run commands of their own making
        - G301 # directories of an output belong to the user, whose umask decides
    nolintlint:
      require-explanation: true
      require-specific: true
    perfsprint:
      # fmt.Errorf with a constant text reads better than errors.New beside others of its kind.
      errorf: false
    gocritic:
      enabled-tags: [diagnostic, style, performance]
      disabled-checks:
        - hugeParam # values that never change are passed by value on purpose
        - rangeValCopy # likewise
        - unnamedResult # the doc comment names them
        - whyNoLint # nolintlint asks for the reason
        - sprintfQuotedString # %#q turns to double quotes when a name has a backquote
    revive:
      rules:
        - { name: exported } # every exported name has a comment that begins with it
        - { name: package-comments } # every package has a manual
        - { name: argument-limit, arguments: [5] }
        - { name: file-length-limit, arguments: [{ max: 600, skipComments: true, skipBlankLines: true }] }
        - { name: context-as-argument }
        - { name: dot-imports }
        - { name: error-naming }
        - { name: error-return }
        - { name: error-strings } # lower case, no full stop
        - { name: increment-decrement }
        - { name: indent-error-flow }
        - { name: receiver-naming }
        - { name: superfluous-else }
        - { name: unreachable-code }
        - { name: unused-parameter }
        - { name: var-naming }
    depguard:
      rules:
        goccy:
          list-mode: lax
          files: ["!**/internal/yamltree/**", "!$test"]
          deny:
            - { pkg: github.com/goccy/go-yaml, desc: "only internal/yamltree reads YAML" }
            - { pkg: go.yaml.in/yaml, desc: "only internal/yamltree reads YAML" }
        command-line:
          list-mode: lax
          files: ["!**/internal/cli/**", "!$test"]
          deny:
            - { pkg: github.com/urfave/cli, desc: "only internal/cli knows flags" }
            - { pkg: golang.org/x/term, desc: "only internal/cli knows terminals" }
        copy:
          list-mode: lax
          files: ["!**/edit/changeset/**", "!$test"]
          deny:
            - { pkg: github.com/otiai10/copy, desc: "only changeset stages new sources" }
        output:
          list-mode: lax
          files: ["!**/render/output/**", "!**/internal/dirlock/**", "!$test"]
          deny:
            - { pkg: github.com/gofrs/flock, desc: "only render/output and internal/dirlock lock" }
        textdiff:
          list-mode: lax
          files: ["!**/internal/textdiff/**", "!$test"]
          deny:
            - { pkg: github.com/sergi/go-diff, desc: "only internal/textdiff compares texts" }
        schema:
          list-mode: lax
          files: ["!**/internal/configschema/**", "!$test"]
          deny:
            - { pkg: github.com/santhosh-tekuri/jsonschema, desc: "only internal/configschema knows JSON Schema" }
        watch:
          list-mode: lax
          files: ["!**/internal/watch/**", "!$test"]
          deny:
            - { pkg: github.com/fsnotify, desc: "only internal/watch watches" }
        old:
          list-mode: lax
          deny:
            - { pkg: io/ioutil, desc: "use io and os" }
            - { pkg: gopkg.in/yaml, desc: "use go.yaml.in/yaml/v3, the maintained one" }
            - { pkg: math/rand$, desc: "rendering is a pure function of the files" }
    forbidigo:
      analyze-types: true
      forbid:
        - { pattern: '^fmt\.Print', msg: "only the command line prints; take an io.Writer" }
        - { pattern: '^(print|println)$', msg: "left over from debugging" }
        - { pattern: '^os\.(Exit|Stdout|Stderr|Stdin|Args)$', msg: "only main.go knows the process" }
        - { pattern: '^os\.(Getenv|LookupEnv|Environ)$', msg: "rendering does not read the environment" }
        - { pattern: '^time\.(Now|Since)$', msg: "rendering knows no time" }
        - { pattern: '^os\.(WriteFile|Create|CreateTemp|Rename|Mkdir|MkdirAll|MkdirTemp|OpenFile|Remove|RemoveAll)$', msg: "only the edges write" }

  exclusions:
    rules:
      # Tests print, write, take their time, and are long where their tables are.
      - path: _test\.go$
        linters: [forbidigo, funlen, gosec, prealloc, noctx, cyclop, errcheck]
      # The command line, the writer and the caller of git are the edges where effects are.
      - path: ^(internal/cli/|internal/dev/long/|internal/revision/|render/engine/|render/internal/(build|checkwith)/|render/output/)
        linters: [forbidigo]
        text: "only the edges write|does not read the environment|knows no time"
      # A workspace carries the context of its run, because its exported methods cannot get another parameter.
      - linters: [contextcheck]
        text: "->(parallelEach|runChecks|memberDirs)` should pass"
      # Programs know their process and print.
      - path: ^(main\.go$|internal/dev/release/|\.ci/ic/keys/)
        linters: [forbidigo]
      # A program for measurements, which writes where it is told to, and the setup of tests.
      - path: ^internal/dev/(bench/floor|isolate)/
        linters: [forbidigo, gosec]

formatters:
  enable:
    - gofmt
    - goimports # the project's imports stand after everybody else's
  settings:
    goimports:
      local-prefixes: [tailor]

issues:
  # All of them, not a sample.
  max-issues-per-linter: 0
  max-same-issues: 0
