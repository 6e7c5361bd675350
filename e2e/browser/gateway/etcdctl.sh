#!/usr/bin/env bash
# Calls every etcd service with the real etcdctl, whose path is the first argument.
set -euo pipefail
export ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_KEEPALIVE_TIMEOUT=60s
etcdctl=$1
says() {
  local out
  out=$("$etcdctl" "${@:2}" 2>&1) || true
  [[ $out == *"$1"* ]] || { echo "etcdctl ${*:2}: $out"; exit 1; }
}

says OK put greeting hello
ETCDCTL_ENDPOINTS=$ETCD_URLS says hello get greeting
printf 'value("greeting") = "hello"\n\nput answer yes\n\n\n' | says SUCCESS txn
says hello watch greeting --rev 1 -- sh -c 'kill $PPID'
read -r _ lease _ < <("$etcdctl" lease grant 600)
says 'TTL(600)' lease keep-alive --once "$lease"
says revoked lease revoke "$lease"
says inside lock job echo inside
says "${ETCD_URLS%%,*}" member list
says 3.7.4 endpoint status --cluster
says 'is healthy' endpoint health
says created user add root:secret
says Enabled auth enable
says 'user name is empty' get greeting
says hello --user root:secret get greeting
echo all answered
