{{- if not .Values.auth.existingSecret }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "redis.metadata" (list . "" "redis") | nindent 2 }}
data:
  {{ .Values.auth.passwordKey | quote }}: {{ .Values.auth.password | default "" | b64enc | quote }}
  {{ .Values.auth.extraPasswordKey | quote }}: {{ .Values.auth.extraPassword | default "" | b64enc | quote }}
{{- end }}
