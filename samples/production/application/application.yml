# A failover uses the settings of whichever client leads. Set copies, down-after and the like here and in each monitor.yml.
jedis-failover:
  master-name: "shop"
  nodes: "redis-0:6379,redis-1:6379,redis-2:6379"
  # For a pure cache, whose writes need not wait for a replica and may be lost in a failover:
  # durability: async
  user: app
  password: "app-secret"
  monitor-user: monitor
  monitor-password: "monitor-secret"
  tls: true
  trust-store: /etc/jedis-failover/shop-application/tls/ca.crt
  key-store: /etc/jedis-failover/shop-application/tls/tls.crt
  key-file: /etc/jedis-failover/shop-application/tls/tls.key
