{{- /* These are the servers of ../redis.yaml. The README of the Kubernetes sample has the reasons for their settings. */}}
{{- $name := include "redis.name" . }}
{{- $servers := list . "" "redis" }}
{{- $files := include "redis.files" . }}
{{- $user := .Values.auth.replicationUser | default (printf "replication-%s.%s" $name .Release.Namespace) }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "redis.metadata" $servers | nindent 2 }}
data:
  {{- /* The list is not part of the pod template or its checksum, so a change restarts no server. */}}
  hosts: {{ include "redis.hosts" (list . .Values.nodes) }}
  {{- $files | trim | nindent 2 }}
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
spec:
  serviceName: {{ $name | quote }}
  replicas: {{ .Values.nodes }}
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "redis.selector" $servers | nindent 6 }}
  template:
    {{- $inputs := toJson (list $files .Values.auth.password .Values.auth.extraPassword) }}
    {{- include "redis.pod" (dict "root" . "component" "redis" "values" .Values.AsMap "config" $name "inputs" $inputs) | nindent 4 }}
          command: [sh, /etc/redis/start.sh]
          env:
            - name: REDIS_HOSTS
              valueFrom:
                configMapKeyRef: {name: {{ $name | quote }}, key: hosts}
            {{- include "redis.passwordVariable" (list . "REDIS_PASSWORD") | nindent 12 }}
            {{- include "redis.passwordVariable" (list . "REDISCLI_AUTH") | nindent 12 }}
            - name: REDIS_EXTRA_PASSWORD
              valueFrom:
                secretKeyRef: {name: {{ include "redis.secret" . | quote }}, key: {{ .Values.auth.extraPasswordKey | quote }}, optional: true}
            - {name: REDIS_REPLICATION_USER, value: {{ $user | quote }}}
            - {name: REDIS_MASTERUSER, value: {{ $user | quote }}}
          ports:
            - {name: redis, containerPort: 6379}
          readinessProbe:
            exec:
              command: [sh, /etc/redis/ready.sh]
            periodSeconds: 2
            timeoutSeconds: 2
          volumeMounts:
            - {name: config, mountPath: /etc/redis}
            - {name: data, mountPath: /data}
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
