# A failover uses the settings of whichever client leads. Set copies, down-after and the like here and in each monitor.yml.
jedis-failover:
  master-name: "{{name}}"
  nodes: "{{nodes}}"
  # For a pure cache, whose writes need not wait for a replica and may be lost in a failover:
  # durability: async
  user: app
  password: "{{appPassword}}"
  monitor-user: monitor
  monitor-password: "{{monitorPassword}}"
{{?tls}}  tls: true
{{?tls}}  trust-store: {{application}}/tls/ca.crt
{{?tls}}  key-store: {{application}}/tls/tls.crt
{{?tls}}  key-file: {{application}}/tls/tls.key
