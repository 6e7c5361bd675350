#!/usr/bin/env bash
# Redlock: the token lock on a majority of independent Redis servers.
# The application sets SERVERS, HAS_DELEX, LOCK, JOB, KEEPS_DEADLINE, TTL (ms), RETRY (s), LIMIT (s).
# It brings these commands: write_resource, give_up. All but the first clear up and end the script.

monotonic() { awk '{ printf "%.0f\n", $1 * 1000 }' /proc/uptime; } # in ms

within_limit() { ((SECONDS < LIMIT)) && timeout $((LIMIT - SECONDS)) "$@"; }

main() {
  #@ [show]
  while true; do
    TOKEN=$(uuidgen) #@ begin
    DEADLINE=$(($(monotonic) + TTL - TTL / 100 - 2)) # less the drift #@ !validity-checked
    GRANTED=$(on_all SET $LOCK $TOKEN NX PX $TTL | grep -cx OK) #@ ask !short-timeout
    ((GRANTED > $(wc -w <<<$SERVERS) / 2 && $(monotonic) < DEADLINE)) && break #@ judge !majority-in-time
    release #@ undo !undo-everywhere
    within_limit sleep $(jq -n "$RETRY * (0.5 + $RANDOM / 32768)") || give_up #@ pause !random-pause
  done
  for ITEM in $JOB; do # the lock is mine #@ work
    ((KEEPS_DEADLINE && $(monotonic) >= DEADLINE)) && break #@ check
    write_resource $ITEM #@ write
  done
  # stop the work; give_up goes on here too #@ give-back
  release #@ release
  #@ [hide]
}

#@ [show]
on_all() { # at once
  for EACH in $SERVERS; do timeout 0.05 redis-cli -u $EACH "$@" & done
  wait
}
release() {
  if ((HAS_DELEX)); then on_all DELEX $LOCK IFEQ $TOKEN # from Redis 8.4 on
  else on_all EVAL "if redis.call('get',KEYS[1]) == ARGV[1]
    then return redis.call('del',KEYS[1]) else return 0 end" 1 $LOCK $TOKEN; fi
}
#@ [hide]

main
