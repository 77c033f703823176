# A failover uses the settings of whichever client leads. Set copies, down-after and the like here and in the application.
jedis-failover:
  master-name: "shop"
  nodes: "redis-0:6379,redis-1:6379,redis-2:6379"
  monitor-user: monitor
  monitor-password: "monitor-secret"
  tls: true
  trust-store: /etc/jedis-failover/shop/tls/ca.crt
  key-store: /etc/jedis-failover/shop/tls/tls.crt
  key-file: /etc/jedis-failover/shop/tls/tls.key
