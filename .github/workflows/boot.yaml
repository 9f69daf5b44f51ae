name: boot

on:
  schedule:
    - cron: "17 3 * * 1" # every Monday
  workflow_dispatch:

# The run reads the code and nothing else.
permissions:
  contents: read

jobs:
  boot:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: golang:1.26-bookworm # the base image is made from Debian 12
      options: --privileged # mmdebstrap mounts /proc and /dev
    env:
      GOFLAGS: -buildvcs=false # the checkout belongs to another user, so git refuses to read it
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - run: bash .ci/run boot
