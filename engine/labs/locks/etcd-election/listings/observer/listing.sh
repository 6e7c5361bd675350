#!/usr/bin/env bash
# Follows who leads an election, and never campaigns.
# The application sets NAME.

key_at() { jq -r ".kvs[$1].key | values | @base64d"; }

#@ [show]
export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
# "etcdctl elect --listen $NAME", step by step:
while true; do
  FIRST=$(etcdctl get --prefix $NAME/ --sort-by=CREATE --limit=1 -w json) || continue #@ read
  jq -r '.kvs[]?.value | @base64d' <<<$FIRST
  LEADER=$(key_at 0 <<<$FIRST)
  AFTER=$(jq .header.revision+1 <<<$FIRST)
  exec 3< <(etcdctl watch --rev=$AFTER ${LEADER:---prefix $NAME/}) #@ watch
  while read -r TYPE && read -r KEY && read -r VALUE; do #@ await
    [[ -z $LEADER || $TYPE = DELETE ]] && break
    echo "$VALUE" # the leader proclaims another value
  done <&3
  kill $! # the watch #@ unwatch
done
