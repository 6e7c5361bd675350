#!/usr/bin/env bash
# A counter under a version, with no lock at all.
# The application sets COUNTER, ROUNDS.
# It brings these commands: think.

#@ [show]
export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
while ((DONE < ROUNDS)); do
  NOW=$(etcdctl get $COUNTER -w json) || continue #@ read
  VERSION=$(jq '.kvs[0].mod_revision // 0' <<<$NOW) # 0: no key yet
  NEXT=$(think $(jq -r '.kvs[]?.value | @base64d' <<<$NOW)) #@ think
  printf '%s\n\n' "mod(\"$COUNTER\") = \"$VERSION\"" "put $COUNTER $NEXT" "" |
    etcdctl txn | grep -q SUCCESS && DONE=$((DONE + 1)) #@ compare-and-put !version-guards
done # not done: somebody was faster, read again
