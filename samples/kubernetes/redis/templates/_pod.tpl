{{/*
The part of a pod template that all components share. It ends inside the first container, so the caller continues there.
The caller ends with that container's volumeMounts and "redis.podEnd".
  root       the root context
  component  the component's name
  values     the component's values
  image      optional: the image, instead of the one in the values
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
    {{- merge $checksum (.values.podAnnotations | default dict) (dict "kubectl.kubernetes.io/default-container" .component) | toYaml | nindent 4 }}
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 60
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
    {{- /* Helm removes a null value only if the key has a default, which it lacks with --reuse-values. */}}
    {{- range $field, $value := .values.podSecurityContext }}
    {{- if not (kindIs "invalid" $value) }}
    {{ $field }}: {{ toJson $value }}
    {{- end }}
    {{- end }}
  {{- with .root.Values.imagePullSecrets }}
  imagePullSecrets: {{ toJson . }}
  {{- end }}
  {{- range $field, $value := pick .values "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
  {{- if $value }}
  {{ $field }}: {{ toJson $value }}
  {{- end }}
  {{- end }}
  {{- /* A second ScheduleAnyway constraint would turn off the spreading over hosts in a cluster without zones. */}}
  {{- if and (ne .component "redis") (not .values.affinity) }}
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm: {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {{ toJson $selector }}}}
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
    {{- range .values.extraVolumes }}
    - {{ toJson . }}
    {{- end }}
  containers:
    - name: {{ .component }}
      image: {{ .image | default (printf "%s:%s" .values.image.repository .values.image.tag) | quote }}
      imagePullPolicy: {{ .values.image.pullPolicy }}
      securityContext: {{ include "redis.containerSecurity" . }}
      resources: {{ .values.resources | default dict | toJson }}
{{- end }}

{{/* Takes a component's values. Adds the user's mounts to the first container, and then the sidecars. */}}
{{- define "redis.podEnd" }}
        {{- range .extraVolumeMounts }}
        - {{ toJson . }}
        {{- end }}
    {{- range .sidecars }}
    - {{ set (deepCopy .) "securityContext" (.securityContext | default (include "redis.containerSecurity" . | fromYaml)) | toJson }}
    {{- end }}
{{- end }}

{{- define "redis.containerSecurity" -}}
{readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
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
