{{- define "redis.serverPod" -}}
{{- $name := include "redis.name" . }}
{{- $user := .Values.auth.replicationUser | default (printf "replication-%s.%s" $name .Release.Namespace) }}
{{- $inputs := toJson (list (include "redis.files" .) .Values.auth.password .Values.auth.extraPassword) }}
{{- $values := .Values.AsMap -}}
{{ include "redis.pod" (dict "root" . "component" "redis" "values" $values "image" (include "redis.image" .) "config" $name "inputs" $inputs) }}
      command: [sh, /etc/redis/start.sh]
      env:
        - name: REDIS_HOSTS
          valueFrom:
            configMapKeyRef: {name: {{ $name | quote }}, key: hosts}
        {{- include "redis.passwordVariable" (list . "REDIS_PASSWORD") | nindent 8 }}
        {{- include "redis.passwordVariable" (list . "REDISCLI_AUTH") | nindent 8 }}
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
{{- include "redis.podEnd" $values }}
{{- end }}
