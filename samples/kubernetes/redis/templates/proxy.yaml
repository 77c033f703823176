{{- if .Values.proxy.enabled }}
{{- $name := include "redis.name" . }}
{{- $proxy := list . "-proxy" "proxy" }}
{{- $config := include "redis.haproxy" . }}
{{- $start := include "redis.haproxyStart" . }}
apiVersion: v1
kind: Service
metadata:
  {{- include "redis.metadata" (list . "-master" "proxy") | nindent 2 }}
  {{- with .Values.proxy.service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ .Values.proxy.service.type }}
  selector:
    {{- include "redis.selector" $proxy | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
{{- /* A Service for each server keeps its address when the pod is replaced, so the proxy neither waits for DNS nor reaches a pod that has reused one. */}}
{{- range until (int .Values.nodes) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "redis.metadata" (list $ (printf "-%d" .) "redis") | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ . }}
  ports:
    - {name: redis, port: 6379}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "redis.metadata" $proxy | nindent 2 }}
data:
  haproxy.cfg: |
    {{- $config | nindent 4 }}
  start.sh: |
    {{- $start | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "redis.metadata" $proxy | nindent 2 }}
spec:
  replicas: {{ .Values.proxy.replicas }}
  selector:
    matchLabels:
      {{- include "redis.selector" $proxy | nindent 6 }}
  template:
    {{- $inputs := toJson (list $config $start .Values.auth.password) }}
    {{- include "redis.pod" (dict "root" . "component" "proxy" "values" .Values.proxy "config" (print $name "-proxy") "inputs" $inputs) | nindent 4 }}
          command: [sh, /etc/proxy/start.sh]
          env:
            - {name: NAMESPACE, value: {{ .Release.Namespace | quote }}}
            {{- include "redis.passwordVariable" (list . "REDIS_PASSWORD") | nindent 12 }}
          ports:
            - {name: redis, containerPort: 6379}
            - {name: http, containerPort: 8080}
          readinessProbe:               # It needs no master, so it does not prolong a failover.
            httpGet: {path: /readyz, port: 8080}
            initialDelaySeconds: 1
            periodSeconds: 1
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /livez, port: 8080}
            timeoutSeconds: 5
          lifecycle:
            preStop:                    # The Service still sends connections to a pod that has begun to stop.
              exec:
                command: [sleep, "5"]
          volumeMounts:
            - {name: config, mountPath: /etc/proxy}
    {{- include "redis.podEnd" .Values.proxy | replace "\n" "\n    " }}
---
{{ include "redis.disruptionBudget" $proxy }}
{{- end }}
