#!/usr/bin/env bash
# Tells what has become of the old Redis lock, and never asks for it.
# The application sets LOCK, RETRY (s).
# It brings these commands: expired. All but the first clear up and end the script.

#@ [show]
redis-cli() { timeout 0.5 redis-cli "$@"; } # a command ends after 500 ms
while true; do
  if VALUE=$(redis-cli GET $LOCK); then # empty: it is free #@ look
    if [[ -n $VALUE && $VALUE != "$SEEN" ]]; then NEWS=acquired
    elif [[ -z $SEEN || $TOLD = expired ]]; then NEWS=
    elif [ "$SEEN" -lt $(date +%s%3N) ]; then NEWS=expired
    elif [ -z "$VALUE" ]; then NEWS=released
    else NEWS=; fi
    [ -n "$NEWS" ] && echo $NEWS && TOLD=$NEWS #@ tell
    SEEN=$VALUE
  fi
  sleep $RETRY #@ pause
done
