#!/usr/bin/env bash
# etcd's fair lock, corrected.
# The application sets LOCK, ME, JOB, TTL (s), FIRST_BEAT (s), PERIOD (s), LIMIT (s).
# It brings these commands: write_resource, give_up, lost. All but the first clear up and end the script.

monotonic() { awk '{ printf "%.0f\n", $1 * 1000 }' /proc/uptime; } # in ms

# The heartbeat is another process, so the deadline is the last line of a file.
DEADLINES=$(mktemp)
trap 'rm $DEADLINES' EXIT
set_deadline() { echo $(($1 + TTL * 1000)) >>$DEADLINES; }
past_deadline() { (($(monotonic) >= $(tail -n 1 $DEADLINES))); }

within_limit() { ((SECONDS < LIMIT)) && timeout $((LIMIT - SECONDS)) "$@"; }

# Ends at a DELETE, or with the watch; fails when the limit is over.
await_delete() { within_limit sed -nu '/^DELETE$/q'; }

place_of() { jq --arg key "$1" '[.kvs[]?.key | @base64d] | index($key) // -1'; }

key_at() { jq -r ".kvs[$1].key | values | @base64d"; }

main() {
  #@ [show]
  export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
  KEY=$LOCK/$(uuidgen) #@ begin
  set_deadline $(monotonic)
  LEASE=$(etcdctl lease grant $TTL | cut -d' ' -f2) #@ grant
  heartbeat & HEARTBEAT=$!
  MINE=$(etcdctl put --lease=$LEASE $KEY $ME -w json | jq .header.revision) #@ put
  [ -n "$MINE" ] || give_up
  while true; do
    ALL=$(etcdctl get --prefix $LOCK/ --sort-by=CREATE -w json) || continue #@ read !prefix-with-slash !order-by-create
    PLACE=$(place_of $KEY <<<$ALL)
    ((PLACE < 0)) && lost
    ((PLACE == 0)) && break
    BEFORE=$(key_at $((PLACE - 1)) <<<$ALL)
    exec 3< <(etcdctl watch --rev=$(jq .header.revision+1 <<<$ALL) $BEFORE) #@ watch !watch-from-read
    await_delete <&3 || #@ await !only-delete
      { kill $!; give_up; } # the limit is over #@ unwatch-lost
    kill $! # the watch, and look again #@ unwatch !read-again
  done
  for ITEM in $JOB; do # the lock is mine #@ work
    past_deadline && lost #@ check !own-deadline
    write_resource $ITEM $MINE #@ write
  done
  kill $HEARTBEAT #@ stop-heartbeat
  etcdctl lease revoke $LEASE #@ give-back !lease-revoked
  # lost: stop the work, revoke; if I only waited: from the start #@ lost
  #@ [hide]
}

#@ [show]
heartbeat() {
  sleep $FIRST_BEAT #@ beat-first
  while true; do
    SENT=$(monotonic)
    SAID=$(etcdctl lease keep-alive --once $LEASE 2>&1) && set_deadline $SENT #@ beat !answer-read
    [[ $SAID = *"not found"* ]] && lost
    sleep $PERIOD #@ beat-sleep
  done
}
#@ [hide]

main
