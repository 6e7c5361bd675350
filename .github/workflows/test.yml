name: Test

on:
  push:
    branches: [main] # other branches are tested once, by their pull request
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - uses: ./.github/actions/raft-transcripts
      - run: npm test
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: screenshots-${{ matrix.os }}
          path: .tmp/e2e/**/*.png
          include-hidden-files: true

  full:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # older engines are built from their commits
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-go@v6
        with:
          go-version-file: scripts/listings/go.mod
          cache-dependency-path: scripts/listings/go.sum
      - id: firefox
        uses: browser-actions/setup-firefox@v1
        with:
          firefox-version: latest-esr
      - run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb
      - uses: ./.github/actions/raft-transcripts
      - run: go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
      - run: npm run check
      - run: npm run build -- --releases
      - run: npm run test:full
        env:
          FIREFOX_PATH: ${{ steps.firefox.outputs.firefox-path }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: screenshots-full
          path: .tmp/e2e/**/*.png
          include-hidden-files: true
