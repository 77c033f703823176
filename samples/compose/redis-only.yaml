# Three Redis servers for an application that runs on the host. They have no password, so use them only for development.
name: redis-only

x-redis: &redis
  image: ${REDIS_IMAGE:-redis:8}
  healthcheck:
    test: [CMD, sh, -c, "redis-cli INFO replication | grep -Eq '^(role:master|master_link_status:up)'"]
    interval: 1s
    start_period: 1m

# A replica gets the master's address and not its name. Redis blocks while it looks up a name, which can take
# 10 s for a stopped container and prevents the failover. Without an address, the replica waits for a role.
x-replica: &replica
  <<: *redis
  command:
    - sh
    - -c
    - |
      set -- $$(getent hosts redis-0)
      master=$${1:+$$1 6379}
      exec docker-entrypoint.sh redis-server --protected-mode no --repl-diskless-sync-delay 0 --replicaof $${master:-127.0.0.1 1}
  depends_on: [redis-0]

services:
  redis-0:
    <<: *redis
    command: redis-server --protected-mode no --repl-diskless-sync-delay 0
    ports: ["127.0.0.1:${REDIS_0_PORT:-6379}:6379"]
  redis-1:
    <<: *replica
    ports: ["127.0.0.1:${REDIS_1_PORT:-6380}:6379"]
  redis-2:
    <<: *replica
    ports: ["127.0.0.1:${REDIS_2_PORT:-6381}:6379"]
