{{/* The name of the StatefulSet and of its headless Service. All other names begin with it. */}}
{{- define "redis.name" -}}
{{ .Values.fullnameOverride | default (printf "%s-%s" .Release.Name .Chart.Name) }}
{{- end }}

{{- define "redis.secret" -}}
{{ .Values.auth.existingSecret | default (include "redis.name" .) }}
{{- end }}

{{/* Takes the root context and a component. Two releases never select the same pods. */}}
{{- define "redis.selector" -}}
app.kubernetes.io/name: {{ (first .).Chart.Name }}
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* Takes the root context, the end of the resource's name, and a component. */}}
{{- define "redis.metadata" -}}
{{- $root := first . -}}
name: {{ print (include "redis.name" $root) (index . 1) | quote }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  {{- include "redis.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ $root.Release.Service }}
  helm.sh/chart: {{ printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Takes the root context and a number of servers. Returns their host names, separated by spaces. */}}
{{- define "redis.hosts" -}}
{{- $root := first . }}
{{- $name := include "redis.name" $root }}
{{- range $i := until (int (last .)) }}{{ if $i }} {{ end }}{{ $name }}-{{ $i }}.{{ $name }}.{{ $root.Release.Namespace }}.svc{{ end }}
{{- end }}

{{/* The settings that the monitors and the application share. */}}
{{- define "redis.clientSettings" -}}
{{- $hosts := include "redis.hosts" (list . (.Values.listedNodes | default .Values.nodes)) -}}
jedis-failover:
  nodes: {{ $hosts | replace " " ":6379, " }}:6379
  password: ${REDIS_PASSWORD}
  {{- with .Values.failover }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* Removes the passwords from the given settings at any depth, except for references such as ${NAME}. */}}
{{- define "redis.removePasswords" -}}
{{- $settings := . }}
{{- if kindIs "slice" . }}
{{- range . }}{{ include "redis.removePasswords" . }}{{ end }}
{{- else if kindIs "map" . }}
{{- range $key, $value := . }}
{{- if regexMatch "(?i)password|require[-_]?pass" $key }}
{{- if not (regexMatch "^\\$\\{[^}:]+:?\\}$" (toString $value)) }}{{ $_ := unset $settings $key }}{{ end }}
{{- else if $value }}
{{- include "redis.removePasswords" $value }}
{{- if not $value }}{{ $_ := unset $settings $key }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* A replaced pod has a new address, and the JVM would cache the old one for 30 s. */}}
{{- define "redis.dnsSettings" -}}
networkaddress.cache.ttl=1
networkaddress.cache.negative.ttl=1
{{- end }}

{{/* Takes the root context and a variable's name. */}}
{{- define "redis.passwordVariable" -}}
{{- $root := first . -}}
- name: {{ last . }}
  valueFrom:
    secretKeyRef: {name: {{ include "redis.secret" $root | quote }}, key: {{ $root.Values.auth.passwordKey | quote }}}
{{- end }}
