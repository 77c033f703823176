name: shop

x-redis: &redis
  image: ${REDIS_IMAGE:-redis:8}
  user: redis                           # The server must own the configuration file that start.sh writes.
  entrypoint: [sh, /etc/redis/start.sh]
  environment:
    REDIS_HOSTS: redis-0 redis-1 redis-2
    REDIS_PASSWORD: &password ${REDIS_PASSWORD:-change-me}
    # A replica cannot authenticate to a server of another project. To add the user to a running group, see README.md.
    REDIS_REPLICATION_USER: replication-${COMPOSE_PROJECT_NAME}
    REDIS_MASTERUSER: ${REDIS_MASTERUSER-replication-${COMPOSE_PROJECT_NAME}}
  healthcheck:
    test: [CMD, sh, /etc/redis/ready.sh]
    interval: 5s
    start_period: 5m
  restart: unless-stopped
  stop_grace_period: 30s                # A master waits up to 10 s for its replicas, and then saves.

x-app: &app
  image: ${JAVA_IMAGE:-eclipse-temurin:25-jre}
  user: "1000"
  command: [java, -jar, /srv/shop.jar]
  environment:
    JDK_JAVA_OPTIONS: -Djava.security.properties=/srv/config/dns.properties
    SPRING_CONFIG_LOCATION: /srv/config/application.yml
    REDIS_PASSWORD: *password
  volumes:
    - ./app:/srv/config:ro
    - type: bind
      source: ${APP_JAR:-../spring-boot/target/spring-boot-sample.jar}
      target: /srv/shop.jar
      read_only: true
      bind: {create_host_path: false}
  # The application stops before Redis. It must not wait for healthy servers, because it assigns their roles.
  depends_on: [redis-0, redis-1, redis-2]
  healthcheck:
    test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/8080"]
    interval: 5s
    start_period: 5m
  restart: unless-stopped

# Optional: these processes take part in node election without an application, and answer Sentinel clients.
x-monitor: &monitor
  profiles: [monitor]
  image: ${JAVA_IMAGE:-eclipse-temurin:25-jre}
  user: "1000"
  entrypoint: [java, -jar, /srv/jedis-failover.jar]
  command:
    - monitor
    - --config=/srv/config/application.yml    # All clients need the same failover settings.
    - --sentinel-port=0.0.0.0:26379
    - --set=sentinelPort.peers=monitor-0:26379,monitor-1:26379
  environment:
    JDK_JAVA_OPTIONS: -Djava.security.properties=/srv/config/dns.properties -Xmx64m
    REDIS_PASSWORD: *password
    JEDIS_FAILOVER_LISTENER_REQUIRE_PASS: ${MONITOR_PASSWORD:-change-me-too}
  volumes:
    - ./app:/srv/config:ro
    - type: bind
      source: ${CLI_JAR:-../../target/jedis-failover-0.11.0-cli.jar}
      target: /srv/jedis-failover.jar
      read_only: true
      bind: {create_host_path: false}
  depends_on: [redis-0, redis-1, redis-2]
  healthcheck:
    test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/26379"]
    interval: 5s
    start_period: 5m
  restart: unless-stopped

services:
  redis-0:
    <<: *redis
    hostname: redis-0
    volumes: ["./redis:/etc/redis:ro", "redis-0:/data"]
  redis-1:
    <<: *redis
    hostname: redis-1
    volumes: ["./redis:/etc/redis:ro", "redis-1:/data"]
  redis-2:
    <<: *redis
    hostname: redis-2
    volumes: ["./redis:/etc/redis:ro", "redis-2:/data"]
  app-0:
    <<: *app
    ports: ["127.0.0.1:${APP_0_PORT:-8080}:8080"]
  app-1:
    <<: *app
    ports: ["127.0.0.1:${APP_1_PORT:-8081}:8080"]
  monitor-0: *monitor
  monitor-1: *monitor

volumes:
  redis-0:
  redis-1:
  redis-2:
