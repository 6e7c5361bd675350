#!/usr/bin/env bash
# Reads what is under a prefix, then follows every change.
# The application sets PREFIX.
# It brings these commands: start_from, apply.

#@ [show]
export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
while true; do
  KNOWN=$(etcdctl get --prefix $PREFIX -w json) || continue #@ read
  start_from "$KNOWN"
  etcdctl watch --prefix $PREFIX --rev=$(jq .header.revision+1 <<<$KNOWN) -w json | #@ watch
    while read -r EVENTS; do apply "$EVENTS"; done #@ await !watch-from-read
  # compacted: it has ended with an error; read again #@ unwatch
done
