# For a tag such as v1.0.0: attaches the files of `make dist` to a release, and publishes the static site on Pages.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - name: Check that the tag is the version
        run: grep -F "__version__ = \"${GITHUB_REF_NAME#v}\"" backend/orrery/__init__.py
      - run: make test
      - run: make dist ARGS="--browser google-chrome" # the runner's Chromium has no sandbox
      - name: Take this version's section from the changelog
        run: awk '/^## / { section++; next } section == 1' CHANGELOG.md > notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            dist/
            notes.md
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/dist/orrery-site
  release:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
  pages:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
