name: Raft transcripts
description: Fetches go.etcd.io/raft's test transcripts. Without them, their stage would be skipped and the run would pass.

runs:
  using: composite
  steps:
    - shell: bash
      env:
        COMMIT: cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
      run: |
        mkdir -p "$RUNNER_TEMP/conformance/etcd-raft"
        cd "$RUNNER_TEMP/conformance/etcd-raft"
        git init --quiet
        git fetch --quiet --depth 1 https://github.com/etcd-io/raft "$COMMIT"
        git -c core.autocrlf=false checkout FETCH_HEAD -- testdata quorum/testdata confchange/testdata
        echo "LOCKSTEP_CONFORMANCE=$RUNNER_TEMP/conformance" >> "$GITHUB_ENV"
