#!/usr/bin/env bash
# etcd's own mutex, step by step.
# The application sets NAME, JOB, KEEPS_DEADLINE, TTL (s), LIMIT (s).
# It brings these commands: write_resource, give_up, expired. All but the first clear up and end the script.

monotonic() { awk '{ printf "%.0f\n", $1 * 1000 }' /proc/uptime; } # in ms

# The heartbeat is another process, so the deadline is the last line of a file.
DEADLINES=$(mktemp)
trap 'rm $DEADLINES' EXIT
set_deadline() { echo $(($1 + TTL * 1000)) >>$DEADLINES; }
past_deadline() { (($(monotonic) >= $(tail -n 1 $DEADLINES))); }

within_limit() { ((SECONDS < LIMIT)) && timeout $((LIMIT - SECONDS)) "$@"; }

# Ends at a DELETE, or with the watch; fails when the limit is over.
await_delete() { within_limit sed -nu '/^DELETE$/q'; }

youngest_older_than() { jq -r "[.kvs[]? | select(.create_revision < $1)] | last.key | values | @base64d"; }

main() {
  #@ [show]
  export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
  # "etcdctl lock $NAME", step by step:
  set_deadline $(monotonic)
  LEASE=$(etcdctl lease grant $TTL | cut -d' ' -f2) #@ session
  heartbeat & HEARTBEAT=$!
  KEY=$NAME/$LEASE
  OLDEST="get --prefix --limit=1 --sort-by=CREATE $NAME/"
  ANSWER=$(printf '%s\n' "create(\"$KEY\") = \"0\"" "" \
    "put --lease=$LEASE $KEY \"\"" "$OLDEST" "" \
    "get $KEY" "$OLDEST" "" | # if, then, else
    etcdctl txn -w json) || exit #@ txn
  REV=$(jq .header.revision <<<$ANSWER) # of my key
  WAITS=$(jq "[.. | .create_revision? | values] | last != $REV" <<<$ANSWER)
  while $WAITS; do
    ALL=$(etcdctl get --prefix $NAME/ --sort-by=CREATE -w json) || continue #@ read-before
    BEFORE=$(youngest_older_than $REV <<<$ALL)
    [ -z "$BEFORE" ] && break
    exec 3< <(etcdctl watch --rev=$(jq .header.revision <<<$ALL) $BEFORE) #@ watch
    await_delete <&3 || #@ await
      { kill $!; give_up; } # the limit is over: leaves as below #@ give-up
    kill $! # the watch #@ unwatch
  done
  $WAITS && [ -z "$(etcdctl get $KEY)" ] && expired #@ read-own !own-key-read
  for ITEM in $JOB; do # the lock is mine #@ work
    ((KEEPS_DEADLINE)) && past_deadline && expired #@ check
    write_resource $ITEM $REV #@ write
  done
  etcdctl del $KEY #@ unlock
  kill $HEARTBEAT
  etcdctl lease revoke $LEASE #@ close
  # expired: give up; nothing is left to delete #@ expired
  #@ [hide]
}

#@ [show]
heartbeat() {
  while SENT=$(monotonic); do
    SAID=$(etcdctl lease keep-alive --once $LEASE 2>&1) && set_deadline $SENT #@ beat
    [[ $SAID = *"not found"* ]] && { ((KEEPS_DEADLINE)) && expired; return; }
    sleep $((TTL / 3)) #@ beat-sleep
  done
}
#@ [hide]

main
