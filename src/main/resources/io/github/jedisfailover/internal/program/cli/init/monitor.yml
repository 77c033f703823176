# A failover uses the settings of whichever client leads. Set copies, down-after and the like here and in the application.
jedis-failover:
  master-name: "{{name}}"
  nodes: "{{nodes}}"
  monitor-user: monitor
  monitor-password: "{{monitorPassword}}"
{{?tls}}  tls: true
{{?tls}}  trust-store: {{etc}}/tls/ca.crt
{{?tls}}  key-store: {{etc}}/tls/tls.crt
{{?tls}}  key-file: {{etc}}/tls/tls.key
