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
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        # Jobs start in this order. The browser tests take longest, and go stale soonest.
        stage:
          - "end-to-end tests"
          - "mutants"
          - "live: raft"
          - "live: etcd"
          - "live: etcd 3.4.23"
          - "live: etcd-faults"
          - "live: incidents on etcd"
          - "live: etcdctl"
          - "live: redis"
          - "live: zookeeper"
          - "live: redisson"
          - "live: kubernetes"
          - "live: postgres"
          - "live: listings on postgres"
          - "fuzz: raft"
          - "fuzz: etcd"
          - "fuzz: lock labs"
          - "fault search"
          - "own locks"
          - "live: ioredis"
          - "live: pg"
          - "narration"
          - "parser work"
          - "slow unit tests"
          - "listings with planted mistakes"
    runs-on: ubuntu-latest
    timeout-minutes: 360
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
        if: matrix.stage == 'end-to-end tests'
        uses: browser-actions/setup-firefox@v1
        with:
          firefox-version: latest-esr
      - if: matrix.stage == 'end-to-end tests'
        run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb
      - uses: ./.github/actions/raft-transcripts
      - run: npm run test:long -- --stage "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}
          FIREFOX_PATH: ${{ steps.firefox.outputs.firefox-path }}
      - if: failure() && matrix.stage == 'end-to-end tests'
        uses: actions/upload-artifact@v6
        with:
          name: screenshots-long
          path: .tmp/e2e/**/*.png
          include-hidden-files: true
