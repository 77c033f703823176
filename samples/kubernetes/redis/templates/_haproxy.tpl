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

# A Service that is created again has a new address. While DNS fails, the last address stays valid.
resolvers cluster
  parse-resolv-conf
  timeout resolve 2s
  hold nx 24d
  hold other 24d
  hold refused 24d
  hold timeout 24d

frontend master
  bind :6379
  maxconn {{ int .Values.proxy.maxConnections }}
  # HAProxy counts every server as up until its first check.
  tcp-request connection reject unless { var(proc.checked) -m found } { nbsrv(servers) eq 1 }
  default_backend servers

frontend probes
  mode http
  bind :8080
  timeout client 5s
  http-request return status 200 if { path /livez }
  http-request return status 200 if { path /readyz } { var(proc.reached) -m found } { nbsrv(reachable) gt 0 }
  http-request return status 200 if { path /master } { var(proc.checked) -m found } { nbsrv(servers) eq 1 }
  http-request return status 503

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

# This backend gets no connections. It counts the servers that accept the password, whatever their role.
backend reachable
  {{- include "redis.haproxyAuth" . }}
  tcp-check send "QUIT\r\n"
  tcp-check expect string +OK
  tcp-check set-var(proc.reached) bool(true)
  default-server check inter 1s downinter 500ms rise 1 fall 2
  {{- include "redis.haproxyServers" . }}
{{- end }}

{{- define "redis.haproxyAuth" }}
  option tcp-check
  tcp-check connect
  # With its length in front, the password needs no quoting.
  tcp-check send-lf "*2\r\n\$4\r\nAUTH\r\n\$%[env(REDIS_PASSWORD),length]\r\n%[env(REDIS_PASSWORD)]\r\n"
  tcp-check expect min-recv 3 on-error "The server rejects the password" string +OK
{{- end }}

{{/* With "init-addr none", the start does not wait for DNS. */}}
{{- define "redis.haproxyServers" }}
  default-server resolvers cluster resolve-prefer ipv4 resolve-opts allow-dup-ip init-addr none
  {{- $name := include "redis.name" . }}
  {{- range until (int .Values.nodes) }}
  server {{ $name }}-{{ . }} "{{ $name }}-{{ . }}.${SERVICE_DOMAIN}:6379"
  {{- end }}
{{- end }}

{{/* HAProxy ignores the search domains when it resolves a name again, and clusters differ in their domain. */}}
{{- define "redis.haproxyStart" -}}
SERVICE_DOMAIN=$NAMESPACE.svc.cluster.local
while read -r keyword domains; do
  [ "$keyword" = search ] || continue
  for domain in $domains; do
    case $domain in "$NAMESPACE".svc.?*) SERVICE_DOMAIN=${domain%.}; break ;; esac
  done
done </etc/resolv.conf
export SERVICE_DOMAIN
exec haproxy -W -db -f /etc/proxy/haproxy.cfg
{{- end }}
