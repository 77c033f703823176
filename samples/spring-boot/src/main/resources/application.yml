# The five lines of Jedis Failover. The monitors run in JVMs of your own (EmbeddedMonitor), with
# `listen` in this one, or are Redis Sentinels (`sentinels` instead of `monitors`).
# With `election: nodes` instead of `monitors`, no other process is needed.
jedis-failover:
  nodes: ${REDIS_NODES:127.0.0.1:6379,127.0.0.1:6380,127.0.0.1:6381}
  monitors: ${REDIS_MONITORS:127.0.0.1:26379,127.0.0.1:26380,127.0.0.1:26381}
  down-after: 1s
  read-from: replica-preferred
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
  # Boot's own check sends INFO to the master, and waits with it for the next one.
  health.redis.enabled: false
