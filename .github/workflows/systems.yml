# Installs Orrery as the README says, and runs its test command on each supported system. .ci/run is the full check.
name: systems
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: astral-sh/setup-uv@v7
      - run: uv run start.py --test
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - run: make test
        if: runner.os != 'Windows'
