#!/usr/bin/env bash
# A service that registers its address under a lease.
# The application sets PREFIX, ME, ADDRESS, TTL (s), PERIOD (s).
# It brings these commands: serve.

#@ [show]
export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
register() {
  LEASE=$(etcdctl lease grant $TTL | cut -d' ' -f2) #@ grant
  etcdctl put $PREFIX$ME $ADDRESS --lease=$LEASE #@ put
}
register
serve & #@ serve
while kill -0 $! 2>/dev/null; do # the heartbeat, while it serves
  sleep $PERIOD #@ beat-sleep
  etcdctl lease keep-alive --once $LEASE #@ beat !answer-not-read
done
etcdctl lease revoke $LEASE #@ leave
