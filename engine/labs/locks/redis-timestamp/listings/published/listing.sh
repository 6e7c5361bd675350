#!/usr/bin/env bash
# The old Redis lock, whose value says until when it is held.
# The application sets LOCK, JOB, KEEPS_DEADLINE, TTL (ms), RETRY (s), LIMIT (s).
# It brings these commands: write_resource.

monotonic() { awk '{ printf "%.0f\n", $1 * 1000 }' /proc/uptime; } # in ms

within_limit() { ((SECONDS < LIMIT)) && timeout $((LIMIT - SECONDS)) "$@"; }

#@ [show]
redis-cli() { timeout 0.5 redis-cli "$@"; } # a command ends after 500 ms
while true; do
  DEADLINE=$(($(monotonic) + TTL))
  MINE=$(($(date +%s%3N) + TTL)) #@ stamp !client-clock
  [ "$(redis-cli SETNX $LOCK $MINE)" = 1 ] && break # it is mine #@ setnx
  SHOWN=$(redis-cli GET $LOCK) #@ get
  # empty: the comparison fails; sleep #@ get-nil !nil-unhandled
  if [ "$SHOWN" -lt $(date +%s%3N) ]; then
    MINE=$(($(date +%s%3N) + TTL))
    [ "$(redis-cli GETSET $LOCK $MINE)" = "$SHOWN" ] && break # it is mine #@ getset !getset-moves-expiry
  fi
  within_limit sleep $RETRY || exit #@ pause
done
redis-cli PEXPIRE $LOCK $TTL #@ expire !expire-apart
for ITEM in $JOB; do # the lock is mine #@ work
  ((KEEPS_DEADLINE && $(monotonic) >= DEADLINE)) && break #@ check
  write_resource $ITEM #@ write
done
redis-cli DEL $LOCK #@ release !deletes-anothers-lock
