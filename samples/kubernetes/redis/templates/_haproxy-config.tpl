{{/* Generated from the template haproxy.cfg of the init command, by ProxyFilesTest with -Dsample.write=true. */}}
{{- define "redis.haproxy" -}}
global
  # The probes must get a connection while the clients have reached their limit.
  maxconn {{ add .Values.proxy.maxConnections 20 }}
  # A stopping proxy no longer checks the servers, and pooled connections would never end.
  hard-stop-after 2s

defaults
  mode tcp
  retries 0
  timeout connect 3s
  timeout check 2s
  # Pools, subscribers and blocking commands keep idle connections. TCP keepalive finds the abandoned ones.
  timeout client 24d
  timeout server 24d
  timeout client-fin 30s
  timeout server-fin 30s
  option tcpka
  clitcpka-idle 60s
  srvtcpka-idle 60s

{{ include "redis.haproxyResolvers" . }}

frontend master
  bind :6379
  maxconn {{ int .Values.proxy.maxConnections }}
  # HAProxy counts every server as up until its first check.
  tcp-request connection reject unless { var(proc.checked) -m found } { nbsrv(servers) eq 1 }
  default_backend servers

{{ include "redis.haproxyProbes" . }}

backend servers
  {{- include "redis.haproxyAuth" . }}
  tcp-check send "INFO replication\r\nQUIT\r\n"
  tcp-check expect on-error "The server is not a master" string role:master
  tcp-check expect on-error "The master has no replica" string state=online
  tcp-check expect on-error "The master has no healthy replica" ! string min_slaves_good_slaves:0
  tcp-check set-var(proc.checked) bool(true)
  # Three failures in a row take about 0.7 s for a demoted master, 2 s for a lost host, and 7 s for a master that hangs.
  default-server check inter 500ms fastinter 100ms downinter 250ms rise 1 fall 3 on-marked-down shutdown-sessions
  {{- include "redis.haproxyServers" . }}

{{ include "redis.haproxyReachable" . }}
{{- end }}
