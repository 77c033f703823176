{{/* The parts of the proxy that only Kubernetes needs. _haproxy-config.tpl has the rest. */}}
{{- define "redis.haproxyResolvers" -}}
# A Service that is created again has a new address. While DNS fails, the last address stays valid.
resolvers cluster
  parse-resolv-conf
  timeout resolve 2s
  hold nx 24d
  hold other 24d
  hold refused 24d
  hold timeout 24d
{{- end }}

{{- define "redis.haproxyProbes" -}}
frontend probes
  mode http
  bind :8080
  timeout client 5s
  http-request return status 200 if { path /livez }
  http-request return status 200 if { path /readyz } { var(proc.reached) -m found } { nbsrv(reachable) gt 0 }
  http-request return status 200 if { path /master } { var(proc.checked) -m found } { nbsrv(servers) eq 1 }
  http-request return status 503
{{- end }}

{{- define "redis.haproxyReachable" -}}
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
