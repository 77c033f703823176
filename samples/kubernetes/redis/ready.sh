#!/bin/sh
# Succeeds if the local server is a master that has a healthy replica, or a replica whose link is up.
# PING would also succeed on a server without a role, and on a former master that has lost its network.
case $(REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli INFO replication) in
  *role:master*min_slaves_good_slaves:0*) exit 1 ;;
  *role:master* | *master_link_status:up*) exit 0 ;;
  *) exit 1 ;;
esac
