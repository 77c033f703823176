jedis-failover:
  nodes: redis-0.redis:6379, redis-1.redis:6379, redis-2.redis:6379
  preset: standard                      # Node election and multiplexing. A partition of 3 s can lose writes.
  retry-writes: true                    # Retries a write in flight if the new master lacks it.
  password: ${REDIS_PASSWORD}
  start-timeout: 0ms                    # The application may start before Redis.
  read-from: replica-preferred
  retry.repeats: read, last-write-wins

management:
  endpoints.web.exposure.include: health, prometheus
  endpoint.health:
    show-details: always
    probes.enabled: true
