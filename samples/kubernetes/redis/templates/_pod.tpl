{{/*
The part of a pod template that all components share. It ends inside the only container, so the caller continues there.
  root       the root context
  component  the component's name
  values     the component's values
  config     the name of the ConfigMap for the volume "config"
  inputs     a text. If it changes, the pods are replaced
*/}}
{{- define "redis.pod" -}}
{{- $selector := include "redis.selector" (list .root .component) | fromYaml }}
{{- $checksum := dict "checksum/inputs" (print .root.Release.Namespace .config .inputs | sha256sum) -}}
metadata:
  labels:
    {{- merge (dict) $selector (.values.podLabels | default dict) | toYaml | nindent 4 }}
  annotations:
    {{- merge $checksum (.values.podAnnotations | default dict) | toYaml | nindent 4 }}
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 60
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
    {{- with .values.podSecurityContext }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .root.Values.imagePullSecrets }}
  imagePullSecrets: {{ toJson . }}
  {{- end }}
  {{- range $field, $value := pick .values "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
  {{- if $value }}
  {{ $field }}: {{ toJson $value }}
  {{- end }}
  {{- end }}
  {{- with .values.topologySpreadConstraints }}
  topologySpreadConstraints:
    {{- range . }}
    - {{ set (deepCopy .) "labelSelector" (.labelSelector | default (dict "matchLabels" $selector)) | toJson }}
    {{- end }}
  {{- end }}
  volumes:
    - name: config
      configMap: {name: {{ .config | quote }}}
  containers:
    - name: {{ .component }}
      image: {{ printf "%s:%s" .values.image.repository .values.image.tag | quote }}
      imagePullPolicy: {{ .values.image.pullPolicy }}
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      resources: {{ .values.resources | default dict | toJson }}
{{- end }}

{{/* Takes the root context, the end of the name, and a component. */}}
{{- define "redis.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "redis.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "redis.selector" . | nindent 6 }}
{{- end }}
