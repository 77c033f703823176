{{- /* The application's settings. Argo CD and "helm template" show no notes. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "redis.metadata" (list . "-client" "client") | nindent 2 }}
data:
  application.yml: |
    {{- include "redis.clientSettings" . | nindent 4 }}
  dns.properties: |
    {{- include "redis.dnsSettings" . | nindent 4 }}
