#!/usr/bin/env bash
# A lock by one transaction of etcd: whoever creates the key holds it.
# The application sets LOCK, ME, JOB, KEEPS_DEADLINE, TTL (s), PERIOD (s), RETRY (s), LIMIT (s).
# It brings these commands: write_resource, give_up, lost. All but the first clear up and end the script.

monotonic() { awk '{ printf "%.0f\n", $1 * 1000 }' /proc/uptime; } # in ms

# The heartbeat is another process, so the deadline is the last line of a file.
DEADLINES=$(mktemp)
trap 'rm $DEADLINES' EXIT
set_deadline() { echo $(($1 + TTL * 1000)) >>$DEADLINES; }
past_deadline() { (($(monotonic) >= $(tail -n 1 $DEADLINES))); }

within_limit() { ((SECONDS < LIMIT)) && timeout $((LIMIT - SECONDS)) "$@"; }

main() {
  #@ [show]
  export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
  set_deadline $(monotonic) #@ begin
  LEASE=$(etcdctl lease grant $TTL | cut -d' ' -f2) #@ grant
  heartbeat & HEARTBEAT=$!
  while true; do
    ANSWER=$(printf '%s\n\n' "create(\"$LOCK\") = \"0\"" \
      "put --lease=$LEASE $LOCK $ME" "get $LOCK" | # if, then, else
      etcdctl txn -w json) || exit #@ txn
    REV=$(jq .header.revision <<<$ANSWER)
    [ $(jq .succeeded <<<$ANSWER) = true ] && break
    within_limit sleep $RETRY || lost #@ pause !polls
  done
  for ITEM in $JOB; do # the lock is mine #@ work
    ((KEEPS_DEADLINE)) && past_deadline && lost #@ check
    write_resource $ITEM $REV #@ write
  done
  kill $HEARTBEAT #@ stop-heartbeat
  etcdctl lease revoke $LEASE # takes the key along #@ revoke
  # lost: stop waiting or working, revoke #@ lost
  #@ [hide]
}

#@ [show]
heartbeat() {
  while SENT=$(monotonic); do
    SAID=$(etcdctl lease keep-alive --once $LEASE 2>&1) && set_deadline $SENT #@ beat
    [[ $SAID = *"not found"* ]] && { ((KEEPS_DEADLINE)) && lost; return; } #@ !answer-read
    sleep $PERIOD #@ beat-sleep
  done
}
#@ [hide]

main
