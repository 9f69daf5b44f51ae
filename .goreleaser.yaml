# Releases: docs/internals/release.md. The same commit gives the same bytes: every time in it is that of the commit.
version: 2

project_name: tailor

before:
  hooks:
    - go mod verify
    # release/ gets completions, the manual and the licences of what is linked into the program.
    - go run ./internal/dev/release release {{ .Version }} {{ .CommitDate }}

builds:
  - id: tailor
    main: .
    binary: tailor
    env:
      - CGO_ENABLED=0
    goos: [linux, darwin]
    goarch: [amd64, arm64]
    flags:
      - -trimpath
      # The commit that `tailor version` prints.
      - -buildvcs=true
    # Without its own manual pages the library for flags loads faster; internal/dev/release makes ours.
    tags: [urfave_cli_no_docs]
    ldflags:
      - -s -w -X main.version={{ .Version }}
    mod_timestamp: "{{ .CommitTimestamp }}"

archives:
  - id: tailor
    ids: [tailor]
    formats: [tar.gz]
    name_template: "{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    wrap_in_directory: true
    builds_info:
      owner: root
      group: root
      mode: 0o755
      mtime: "{{ .CommitDate }}"
    files:
      - { src: LICENSE, info: &file { owner: root, group: root, mode: 0o644, mtime: "{{ .CommitDate }}" } }
      - { src: README.md, info: *file }
      - { src: CHANGELOG.md, info: *file }
      - { src: CONTRIBUTING.md, info: *file }
      - { src: SECURITY.md, info: *file }
      - { src: docs/*.md, info: *file }
      - { src: docs/*/*.md, info: *file }
      - { src: docs/*.png, info: *file }
      - { src: docs/*.svg, info: *file }
      - { src: docs/schema/*.json, info: *file }
      - { src: testdata/examples/**/*, info: *file } # the manual links to it, and runs in it
      - { src: release/completions/*, dst: completions, info: *file }
      - { src: release/man/*, dst: man, info: *file }
      - { src: release/licenses/**/*, dst: licenses, info: *file }

nfpms:
  - id: tailor
    ids: [tailor]
    package_name: tailor
    file_name_template: "{{ .ConventionalFileName }}"
    formats: [deb, rpm]
    maintainer: The tailor authors
    description: |-
      Render one Image Customizer config per cell of a matrix
      One definition of an image, every variant of it: editions, architectures,
      channels. Each difference is written down once, and conflicts are errors.
    license: MIT
    section: utils
    bindir: /usr/bin
    mtime: "{{ .CommitDate }}"
    rpm:
      buildhost: localhost # not the name of the machine
    contents:
      - { src: release/completions/tailor.bash, dst: /usr/share/bash-completion/completions/tailor, file_info: &mode { mode: 0o644 } }
      - { src: release/completions/tailor.fish, dst: /usr/share/fish/vendor_completions.d/tailor.fish, file_info: *mode }
      - { src: release/completions/_tailor, dst: /usr/share/zsh/vendor-completions/_tailor, packager: deb, file_info: *mode }
      - { src: release/completions/_tailor, dst: /usr/share/zsh/site-functions/_tailor, packager: rpm, file_info: *mode }
      - { src: release/man/*, dst: /usr/share/man/man1, file_info: *mode }
      - { src: LICENSE, dst: /usr/share/doc/tailor/copyright, file_info: *mode }
      - { src: CHANGELOG.md, dst: /usr/share/doc/tailor/CHANGELOG.md, file_info: *mode }
      - { src: release/licenses/**/*, dst: /usr/share/doc/tailor/licenses, file_info: *mode }

# Needs syft; without it: --skip=sbom.
sboms:
  - artifacts: archive

checksum:
  name_template: "{{ .ProjectName }}_{{ .Version }}_checksums.txt"
  algorithm: sha256

snapshot:
  version_template: "{{ incpatch .Version }}-next"

# The changelog is written by hand, for users: CHANGELOG.md. The workflow takes the section of the version from it.
changelog:
  disable: true

# A person looks at it and publishes it.
release:
  draft: true
  prerelease: auto
