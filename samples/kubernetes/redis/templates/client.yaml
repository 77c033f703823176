{{- /* The application's settings. Argo CD and "helm template" show no notes. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "redis.metadata" (list . "-client" "client") | nindent 2 }}
data:
  application.yml: |
    {{- $values := deepCopy .Values }}
    {{- include "redis.removePasswords" $values.failover }}
    {{- include "redis.clientSettings" (set (omit . "Values") "Values" $values) | nindent 4 }}
  dns.properties: |
    {{- include "redis.dnsSettings" . | nindent 4 }}
