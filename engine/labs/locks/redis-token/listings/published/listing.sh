#!/usr/bin/env bash
# The Redis lock of a random token under NX and PX.
# The application sets HAS_DELEX, LOCK, JOB, REPLICAS, KEEPS_DEADLINE, TTL (ms), PERIOD (s), RETRY (s), LIMIT (s).
# It brings these commands: write_resource, give_up, lost. All but the first clear up and end the script.

monotonic() { awk '{ printf "%.0f\n", $1 * 1000 }' /proc/uptime; } # in ms

# The heartbeat is another process, so the deadline is the last line of a file.
DEADLINES=$(mktemp)
trap 'rm $DEADLINES' EXIT
set_deadline() { echo $(($1 + TTL)) >>$DEADLINES; }
past_deadline() { (($(monotonic) >= $(tail -n 1 $DEADLINES))); }

within_limit() { ((SECONDS < LIMIT)) && timeout $((LIMIT - SECONDS)) "$@"; }

# A command to the redis-cli that stays, and its answer.
ask() {
  echo $(printf '"%s" ' "$@") >&${COPROC[1]}
  read -r -t 2 -u ${COPROC[0]} && echo "$REPLY"
}

main() {
  #@ [show]
  redis-cli() { timeout 0.5 redis-cli "$@"; } # a command ends after 500 ms
  coproc command redis-cli # for ask: WAIT counts the writes of its own connection
  TOKEN=$(uuidgen) #@ begin
  while set_deadline $(monotonic); do
    [ "$(ask SET $LOCK $TOKEN NX PX $TTL)" = OK ] && break #@ acquire !no-number
    within_limit sleep $RETRY || lost #@ pause !redisson-subscribes
  done
  ((REPLICAS == 0)) || [ "$(ask WAIT $REPLICAS 1000)" -ge $REPLICAS ] || give_up #@ wait !redisson-waits
  heartbeat & HEARTBEAT=$!
  for ITEM in $JOB; do # the lock is mine #@ work
    ((KEEPS_DEADLINE)) && past_deadline && lost #@ check
    write_resource $ITEM #@ write
  done
  kill $HEARTBEAT
  if ((HAS_DELEX)); then redis-cli DELEX $LOCK IFEQ $TOKEN # from Redis 8.4 on #@ release !compare-and-delete
  else redis-cli EVAL "if redis.call('get',KEYS[1]) == ARGV[1]
    then return redis.call('del',KEYS[1]) else return 0 end" 1 $LOCK $TOKEN; fi
  # lost: stop the work, release #@ lost
  #@ [hide]
}

#@ [show]
heartbeat() { # if there is one
  while sleep $PERIOD; do #@ beat-sleep
    SENT=$(monotonic)
    SAID=$(renew) || continue #@ beat
    case $SAID in OK | 1) set_deadline $SENT ;; "") lost ;; esac
  done
}
renew() {
  if ((HAS_DELEX)); then redis-cli SET $LOCK $TOKEN IFEQ $TOKEN PX $TTL
  else redis-cli EVAL "if redis.call('get',KEYS[1]) == ARGV[1]
    then return redis.call('pexpire',KEYS[1],ARGV[2]) end" 1 $LOCK $TOKEN $TTL; fi
}
#@ [hide]

main
