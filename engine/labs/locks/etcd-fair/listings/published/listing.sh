#!/usr/bin/env bash
# etcd's fair lock as an article has it, with its mistakes.
# The application sets LOCK, ME, JOB, TTL (s), FIRST_BEAT (s), PERIOD (s), LIMIT (s).
# It brings these commands: write_resource.

within_limit() { ((SECONDS < LIMIT)) && timeout $((LIMIT - SECONDS)) "$@"; }

place_of() { jq --arg key "$1" '[.kvs[]?.key | @base64d] | index($key) // -1'; }

key_at() { jq -r ".kvs[$1].key | values | @base64d"; }

main() {
  #@ [show]
  export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
  KEY=$LOCK/$(uuidgen) #@ begin
  LEASE=$(etcdctl lease grant $TTL | cut -d' ' -f2) #@ grant
  heartbeat & HEARTBEAT=$!
  MINE=$(etcdctl put --lease=$LEASE $KEY $ME -w json | jq .header.revision) #@ put
  MINE=${MINE:-0} # after an error, which is only printed #@ !put-error-forgotten
  ALL=$(etcdctl get --prefix $LOCK --sort-by=MODIFY -w json) #@ read !prefix-without-slash !order-by-mod
  if [ $(jq ".kvs[0].mod_revision // $MINE" <<<$ALL) != $MINE ]; then
    PLACE=$(place_of $KEY <<<$ALL)
    BEFORE=$(key_at $((PLACE > 0 ? PLACE - 1 : 0)) <<<$ALL)
    exec 3< <(etcdctl watch $BEFORE) #@ watch !watch-without-revision
    within_limit head -n 1 <&3 || # any event #@ await !any-delete-is-mine
      { kill $!; exit 1; } # the limit is over #@ unwatch-lost !key-left
    kill $! # the watch #@ unwatch
  fi
  for ITEM in $JOB; do # the lock is mine #@ work
    # nothing is checked before a write #@ check !no-own-deadline
    write_resource $ITEM $MINE #@ write
  done
  kill $HEARTBEAT #@ stop-heartbeat
  etcdctl del $KEY #@ give-back !lease-left
  # lost: it has no way to know #@ lost
  #@ [hide]
}

#@ [show]
heartbeat() {
  sleep $FIRST_BEAT #@ beat-first
  while true; do
    etcdctl lease keep-alive --once $LEASE >/dev/null #@ beat !answer-not-read
    sleep $PERIOD #@ beat-sleep !one-loss-is-fatal
  done
}
#@ [hide]

main
