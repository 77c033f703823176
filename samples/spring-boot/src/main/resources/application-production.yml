# Only the name, addresses, credentials and TLS settings differ in production. The servers' files are in samples/production.
jedis-failover:
  master-name: shop
  nodes: ${REDIS_NODES:redis-0:6379,redis-1:6379,redis-2:6379}
  user: app
  password: ${REDIS_PASSWORD}
  monitor-user: monitor
  monitor-password: ${REDIS_MONITOR_PASSWORD}
  tls: true
  trust-store: ${REDIS_TLS:/etc/redis/tls}/ca.crt
  key-store: ${REDIS_TLS:/etc/redis/tls}/tls.crt
  key-file: ${REDIS_TLS:/etc/redis/tls}/tls.key
