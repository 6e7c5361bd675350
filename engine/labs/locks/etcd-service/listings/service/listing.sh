#!/usr/bin/env bash
# etcd's Lock service: the mutex runs inside a server.
# The application sets SERVER, NAME, JOB, TTL (s), PERIOD (s), LIMIT (s).
# It brings these commands: write_resource.

within_limit() { ((SECONDS < LIMIT)) && timeout $((LIMIT - SECONDS)) "$@"; }

main() {
  #@ [show]
  export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
  LEASE=$(etcdctl lease grant $TTL | cut -d' ' -f2) #@ grant
  heartbeat & HEARTBEAT=$!
  in64() { printf %s "$1" | base64; } # bytes in JSON
  REQUEST='{"name":"'$(in64 $NAME)'","lease":"'$((16#$LEASE))'"}'
  if ANSWER=$(within_limit curl -sf $SERVER/v3/lock/lock -d $REQUEST); then #@ lock
    KEY=$(jq -r '.key | @base64d' <<<$ANSWER)
    TOKEN=$(etcdctl get $KEY -w json | jq '.kvs[]?.create_revision') #@ read-token
    for ITEM in $JOB; do # the lock is mine #@ work
      # nothing is checked: it keeps no deadline #@ check
      write_resource $ITEM $TOKEN #@ write
    done
    curl -sf $SERVER/v3/lock/unlock -d '{"key":"'$(in64 $KEY)'"}' #@ unlock
  fi
  kill $HEARTBEAT
  etcdctl lease revoke $LEASE # the limit is over in lock: only this #@ close
  #@ [hide]
}

#@ [show]
heartbeat() {
  until etcdctl lease keep-alive --once $LEASE 2>&1 | grep -q "not found"; do #@ beat
    sleep $PERIOD #@ beat-sleep
  done
}
#@ [hide]

main
