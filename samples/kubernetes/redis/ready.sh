#!/bin/sh
# Succeeds if the local server is a master, or a replica whose link is up. A server without a role also answers PING.
REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli INFO replication | grep -Eq '^(role:master|master_link_status:up)'
