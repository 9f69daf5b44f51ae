name: release

on:
  push:
    tags: ["v*"]

permissions: {}

env:
  GOTOOLCHAIN: local

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # .ci/api compares with an earlier revision
          persist-credentials: false
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version: "1.26"
          check-latest: true
          cache: false # a release is built from nothing that others have put there
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./...
      - run: bash .ci/run

  release:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write # makes the draft of the release
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # the tags
          persist-credentials: false
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version: "1.26"
          check-latest: true
          cache: false
      - name: Notes
        run: |
          sed -n "/^## \[${GITHUB_REF_NAME#v}\]/,/^## \[/{/^## /d;p}" CHANGELOG.md >"$RUNNER_TEMP/notes.md"
          grep -q . "$RUNNER_TEMP/notes.md" || { echo "CHANGELOG.md has no section [${GITHUB_REF_NAME#v}]" >&2; exit 1; }
      - name: Tools
        run: |
          go install github.com/goreleaser/goreleaser/v2@v2.15.1
          go install github.com/anchore/syft/cmd/syft@v1.57.1
          go env GOPATH | sed 's|$|/bin|' >>"$GITHUB_PATH"
      - name: Release
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
        run: goreleaser release --clean --release-notes "$RUNNER_TEMP/notes.md"
