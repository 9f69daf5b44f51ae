name: ci

on:
  push:
    branches: [main]
  pull_request:

# The run reads the code and nothing else.
permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

env:
  GOTOOLCHAIN: local

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      # Actions are pinned to a commit; the comment says which release that is.
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # .ci/api compares with an earlier revision
          persist-credentials: false
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version: "1.26"
          cache-dependency-path: |
            go.sum
            .ci/ic/go.sum
            .ci/tools/go.sum
      - run: bash .ci/run

  macos:
    runs-on: macos-15-intel # some tests of `tailor build` assume amd64
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version: "1.26"
      - run: go test ./...

  govulncheck:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version: "1.26"
          check-latest: true # the standard library is checked too
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./...
