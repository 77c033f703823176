jedis-failover:
  nodes: redis-0.redis:6379, redis-1.redis:6379, redis-2.redis:6379
  preset: recommended                   # Automatic failover. A partition of 3 s or a stall of 10 s can lose writes.
  password: ${REDIS_PASSWORD}
  start-timeout: 0ms                    # The application may start before Redis.
  read-from: replica-preferred
  retry.repeats: read, last-write-wins

management:
  endpoints.web.exposure.include: health, prometheus
  endpoint.health:
    show-details: always
    probes.enabled: true
