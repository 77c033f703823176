{{- if .Values.monitors.enabled }}
{{- $name := print (include "redis.name" .) "-monitor" }}
{{- $monitors := list . "-monitor" "monitor" }}
{{- $settings := include "redis.clientSettings" . }}
{{- $sentinelSecret := .Values.monitors.sentinelSecret }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "redis.metadata" $monitors | nindent 2 }}
data:
  monitor.yml: |
    {{- $settings | nindent 4 }}
  dns.properties: |
    {{- include "redis.dnsSettings" . | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "redis.metadata" $monitors | nindent 2 }}
spec:
  selector:
    {{- include "redis.selector" $monitors | nindent 4 }}
  ports:
    - {name: http, port: 8080}
    {{- if $sentinelSecret }}
    - {name: sentinel, port: 26379}
    {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "redis.metadata" $monitors | nindent 2 }}
spec:
  replicas: {{ .Values.monitors.replicas }}
  selector:
    matchLabels:
      {{- include "redis.selector" $monitors | nindent 6 }}
  template:
    {{- $inputs := toJson (list $settings .Values.auth.password) }}
    {{- include "redis.pod" (dict "root" . "component" "monitor" "values" .Values.monitors "config" $name "inputs" $inputs) | nindent 4 }}
          args:
            - monitor
            - --config=/srv/config/monitor.yml
            - --http=0.0.0.0:8080
            {{- if $sentinelSecret }}
            - --sentinel-port=0.0.0.0:26379
            - --set=sentinelPort.peers={{ $name }}.{{ .Release.Namespace }}.svc:26379
            {{- end }}
          env:
            {{- include "redis.passwordVariable" (list . "REDIS_PASSWORD") | nindent 12 }}
            {{- with $sentinelSecret }}
            - name: JEDIS_FAILOVER_LISTENER_REQUIRE_PASS
              valueFrom:
                secretKeyRef: {name: {{ quote . }}, key: password}
            {{- end }}
            - name: JDK_JAVA_OPTIONS
              value: -Djava.security.properties=/srv/config/dns.properties -Xmx64m
          ports:
            - {name: http, containerPort: 8080}
            {{- if $sentinelSecret }}
            - {name: sentinel, containerPort: 26379}
            {{- end }}
          startupProbe:
            httpGet: {path: /livez, port: 8080}
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: {path: /livez, port: 8080}
            timeoutSeconds: 5
          readinessProbe:               # A pod that has found the group stays ready while Redis is down.
            httpGet: {path: /readyz, port: 8080}
            timeoutSeconds: 5
          lifecycle:
            preStop:                    # The Service still sends connections to a pod that has begun to stop.
              exec:
                command: [sleep, "5"]
          volumeMounts:
            - {name: config, mountPath: /srv/config}
    {{- include "redis.podEnd" .Values.monitors | replace "\n" "\n    " }}
---
{{ include "redis.disruptionBudget" $monitors }}
{{- end }}
