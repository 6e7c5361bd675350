name: Long tests

on:
  schedule:
    - cron: "17 2 * * *"
  # GitHub disables schedules in forks and after 60 idle days, so a release runs these tests too.
  push:
    tags: ["**"]
  workflow_dispatch:

permissions:
  contents: read

concurrency: long

jobs:
  long:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # older engines are built from their commits
      - uses: actions/setup-node@v6
        with:
          node-version: 24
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
      - run: npm run test:long
        env:
          FIREFOX_PATH: ${{ steps.firefox.outputs.firefox-path }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: screenshots-long
          path: .tmp/e2e/**/*.png
          include-hidden-files: true
