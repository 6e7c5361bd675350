#!/usr/bin/env bash
# Publishes one version of a configuration after another.
# The application sets PREFIX, VERSIONS, PERIOD (s).

#@ [show]
export ETCDCTL_COMMAND_TIMEOUT=10s # for a renewal 1s
for VERSION in $VERSIONS; do
  etcdctl put ${PREFIX}config $VERSION #@ put
  sleep $PERIOD #@ pause
done
