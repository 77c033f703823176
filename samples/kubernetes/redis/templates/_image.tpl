{{/* The image of the existing servers. It is empty without a cluster, as in "helm template". */}}
{{- define "redis.runningImage" -}}
{{- $name := include "redis.name" . }}
{{- $servers := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- range dig "spec" "template" "spec" "containers" list $servers }}
{{- if eq .name "redis" }}{{ .image }}{{ end }}
{{- end }}
{{- end }}

{{/* The servers' image. Its repository and its tag each come from the values, or else from the running image, or else from the defaults. */}}
{{- define "redis.image" -}}
{{- $image := include "redis.runningImage" . }}
{{- $running := include "redis.imageParts" $image | fromYaml }}
{{- /* With --reuse-values, the defaults are those of the installed chart, which may lack initialImage. */}}
{{- $initial := .Values.initialImage | default dict }}
{{- $repository := .Values.image.repository | default $running.repository | default $initial.repository | default "" }}
{{- $product := (include "redis.imageParts" $repository | fromYaml).product }}
{{- $tag := .Values.image.tag }}
{{- /* Valkey has no version 8.8, which --reuse-values takes from the defaults of 0.10.0. */}}
{{- if and (eq $product "valkey") (eq $tag "8.8") }}{{ $tag = "" }}{{ end }}
{{- if and $image (not $tag) (not (and $product $running.product (ne $product $running.product))) }}
{{- $repository }}{{ trimPrefix $running.repository $image }}
{{- else }}
{{- $tag = $tag | default (eq $product "valkey" | ternary "8.1" $initial.tag) }}
{{- required "Set image.repository." $repository }}:{{ required "Set image.tag." $tag }}
{{- end }}
{{- end }}

{{/* Takes an image. Returns YAML with its repository, its tag, and its product, which is empty if the name shows none. */}}
{{- define "redis.imageParts" -}}
{{- $name := splitList "@" . | first }}
{{- $tag := regexFind ":[^:/]*$" $name }}
{{- $repository := trimSuffix $tag $name -}}
repository: {{ quote $repository }}
tag: {{ trimPrefix ":" $tag | default (contains "@" . | ternary "" "latest") | quote }}
product: {{ regexFind "valkey" (base $repository) | default (regexFind "redis" (base $repository)) | quote }}
{{- end }}

{{/* Takes a tag. Returns its version, such as 8 or 8.8.1, or "latest", or nothing if the tag names no version. */}}
{{- define "redis.tagVersion" -}}
{{- if regexMatch "^(latest|alpine[0-9.]*|bullseye|bookworm|trixie)$" . }}latest
{{- else }}{{ regexFind "^v?[0-9]{1,2}(\\.[0-9]+){0,2}(-|$)" . | trimAll "v-" }}
{{- end }}
{{- end }}

{{/* Takes the running image and the next one. Returns "true" if their names show that the next one may be unable to load the data. */}}
{{- define "redis.isDowngrade" -}}
{{- $running := include "redis.imageParts" (first .) | fromYaml }}
{{- $next := include "redis.imageParts" (last .) | fromYaml }}
{{- $product := $running.product | default $next.product | default "redis" }}
{{- $from := include "redis.tagVersion" $running.tag }}
{{- $to := include "redis.tagVersion" $next.tag }}
{{- if and $from $to }}
{{- /* A tag without a minor version may have meant any version up to these, and a pull gets the newest one. */}}
{{- $newest := dict "redis" (dict "6" "6.2" "7" "7.4" "8" "8.10" "latest" "8.10") "valkey" (dict "7" "7.2" "8" "8.1" "9" "9.1" "latest" "9.1") }}
{{- $from = dig $product $from (contains "." $from | ternary $from (print $from ".999")) $newest }}
{{- $to = print (replace "latest" "999" $to) ".999.999" | regexFind "^[0-9]+\\.[0-9]+\\.[0-9]+" }}
{{- if eq $product ($next.product | default $product) }}
{{- if semverCompare (print "<" (semver $from)) $to }}true{{ end }}
{{- /* Both products read the format of Redis 7.2, which Valkey writes up to version 8. */}}
{{- else if eq $product "redis" }}
{{- if semverCompare ">=7.3.0" $from }}true{{ end }}
{{- else if or (semverCompare ">=9.0.0" $from) (semverCompare "<7.2.0" $to) }}true
{{- end }}
{{- end }}
{{- end }}
