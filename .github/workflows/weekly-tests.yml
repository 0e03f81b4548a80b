# Runs the tests that do not fit into the time of .ci/run. tests/weekly.toml names them.
name: weekly tests
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    container:
      image: python:3.14-bookworm # .ci/run installs Debian's browsers
      options: --init --shm-size=2g
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run test-weekly
