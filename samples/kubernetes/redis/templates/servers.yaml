{{- /* These are the servers of ../redis.yaml. The README of the Kubernetes sample has the reasons for their settings. */}}
{{- $name := include "redis.name" . }}
{{- $servers := list . "" "redis" }}
{{- $pod := include "redis.serverPod" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "redis.metadata" $servers | nindent 2 }}
data:
  {{- /* The list is not part of the pod template or its checksum, so a change restarts no server. */}}
  hosts: {{ include "redis.hosts" (list . .Values.nodes) }}
  {{- include "redis.files" . | trim | nindent 2 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "redis.metadata" $servers | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "redis.selector" $servers | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "redis.metadata" $servers | nindent 2 }}
  annotations:
    checksum/template: {{ sha256sum $pod | quote }}
    {{- with (include "redis.memory" . | fromYaml).warning }}
    jedis-failover/warning: {{ toJson . }}
    {{- end }}
spec:
  serviceName: {{ $name | quote }}
  replicas: {{ .Values.nodes }}
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "redis.selector" $servers | nindent 6 }}
  template:
    {{- $pod | nindent 4 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
---
{{ include "redis.disruptionBudget" $servers }}
