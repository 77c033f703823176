jedis-failover:
  nodes: redis-0.redis:6379, redis-1.redis:6379, redis-2.redis:6379
  election: nodes
  password: ${REDIS_PASSWORD}
  unreachable-after: 3s                 # Replaces a lost host quickly. A longer partition can lose writes.
  start-timeout: 0ms                    # The application may start before Redis.
  read-from: replica-preferred
  retry.repeats: read, last-write-wins
  shared-connections: "on"
  pool.max-total: 200                   # A crash can leave this many multiplexed writes with an unknown outcome.
  pool.max-idle: 200

management:
  endpoints.web.exposure.include: health, prometheus
  endpoint.health:
    show-details: always
    probes.enabled: true
  health.redis.enabled: false           # Boot's own check blocks during a failover.
