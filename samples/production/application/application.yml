# A failover uses the settings of whichever client leads. Set copies, down-after and the like here and in each monitor.yml.
jedis-failover:
  master-name: "shop"
  nodes: "redis-0:6379,redis-1:6379,redis-2:6379"
  preset: recommended
  # To keep acknowledged writes through any single failure, at the price of slower writes and less availability:
  # durability: replicated
  user: app
  password: "app-secret"
  monitor-user: monitor
  monitor-password: "monitor-secret"
  tls: true
  trust-store: /etc/jedis-failover/shop-application/tls/ca.crt
  key-store: /etc/jedis-failover/shop-application/tls/tls.crt
  key-file: /etc/jedis-failover/shop-application/tls/tls.key
