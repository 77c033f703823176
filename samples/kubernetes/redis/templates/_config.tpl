{{/* The servers' files. Git on Windows can give them line ends that a shell rejects. */}}
{{- define "redis.files" -}}
{{- range list "start.sh" "first-master.sh" "ready.sh" }}
{{ . }}: |
  {{- $.Files.Get . | replace "\r\n" "\n" | trim | nindent 2 }}
{{- end }}
redis.conf: |
  {{- .Files.Get "redis.conf" | replace "\r\n" "\n" | trim | nindent 2 }}
  {{- range $name, $values := .Values.config }}
  {{- range kindIs "slice" $values | ternary $values (list $values) }}
  {{- if not (kindIs "invalid" .) }}
  {{ $name }} {{ include "redis.configValue" . }}
  {{- end }}
  {{- end }}
  {{- end }}
{{- end }}

{{/* Helm reads yes and no as booleans, and would print a large number with an exponent. */}}
{{- define "redis.configValue" -}}
{{- if kindIs "bool" . }}{{ ternary "yes" "no" . }}
{{- else if kindIs "string" . }}{{ . | default "\"\"" }}
{{- else }}{{ int64 . }}
{{- end }}
{{- end }}
