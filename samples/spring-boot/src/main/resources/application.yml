# The settings of Jedis Failover. With node election, no Sentinel or other process is needed.
jedis-failover:
  nodes: ${REDIS_NODES:localhost:6379}  # One server for development, and at least three for failover.
  read-from: replica-preferred          # Replicas also serve @Cacheable.
  retry.repeats: read, last-write-wins

# All else is Spring Boot's own.
spring:
  application.name: spring-boot-sample
  cache.type: redis
  cache.redis.time-to-live: 10m
server:
  shutdown: graceful
management:
  endpoints.web.exposure.include: health, metrics, prometheus
  endpoint.health:
    show-details: always
    probes.enabled: true
    # Redis is part of neither probe: an outage of the master would take every pod out of service at once, with
    # the reads that replicas still serve.
