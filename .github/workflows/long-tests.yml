# Runs all shares of the long tests every week. They do not fit into the time of .ci/run.
name: long tests
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        first: [1, 2, 3, 4, 5, 6]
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
      - name: Run every sixth share
        run: |
          git config --global --add safe.directory "$PWD"
          status=0
          for share in $(seq ${{ matrix.first }} 6 60); do .ci/run test-long SHARE="$share" || status=1; done
          exit $status
