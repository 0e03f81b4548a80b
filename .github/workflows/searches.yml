# Searches for unknown bugs every week, with fresh seeds. A failure prints the command that repeats it.
name: searches
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  search:
    runs-on: ubuntu-latest
    container:
      image: python:3.14-bookworm
      options: --init
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: make chaos MINUTES=25
