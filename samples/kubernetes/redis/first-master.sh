#!/bin/sh
# Promotes the local server if the group is new: every server answers, and none has a role, data or election state.
# There is no timeout, because a server that does not answer may have the only copy of the data.
set -u
export REDISCLI_AUTH="$REDIS_PASSWORD"

has() {
  printf '%s\n' "$reply" | grep -Eq "$1"
}

all_are_new() {
  seen=
  for host in $REDIS_HOSTS; do
    reply=$(printf 'INFO\nCONFIG GET ignore-warnings\n' | timeout 5 redis-cli -h "$host" 2>&1)
    id=$(printf '%s\n' "$reply" | grep '^run_id:')
    if has 'AUTH failed' || ! has '^loading:0' || ! has '^ignore-warnings'; then
      echo "Waiting for $host, which is unreachable, is loading or rejects the password."
      return 1
    fi
    if has '^db[0-9]+:|jedis-failover:' || ! has '^master_port:1[^0-9]*$'; then
      echo "The group already exists, because $host has a role, data or election state."
      exit 0
    fi
    # An outdated DNS answer can lead to another server of the group.
    case $seen in *"$id"*)
      echo "Waiting for $host, which resolves to the same server as another name."
      return 1
      ;;
    esac
    seen="$seen $id"
  done
}

until all_are_new && [ "$(redis-cli REPLICAOF NO ONE)" = OK ]; do
  sleep 1
done
echo "The group is new, and this server is its first master."
