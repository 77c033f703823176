jedis-failover:
  nodes: redis-0.redis:6379, redis-1.redis:6379, redis-2.redis:6379
  password: ${REDIS_PASSWORD}
  start-timeout: 0ms                    # The application may start before Redis.
  read-from: replica-preferred          # Replicas also serve @Cacheable.
  retry.repeats: read, last-write-wins

management:
  endpoints.web.exposure.include: health, prometheus
  endpoint.health:
    show-details: always
    probes.enabled: true
