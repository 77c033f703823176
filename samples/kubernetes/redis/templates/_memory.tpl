{{/*
Compares the servers' memory limit with maxmemory. Returns YAML, which is empty if there is no limit or enough room.
  warning  a text for the user
  fatal    whether the limit is at or below maxmemory
*/}}
{{- define "redis.memory" -}}
{{- $limit := get ((.Values.resources | default dict).limits | default dict) "memory" | default "" }}
{{- $limit = kindIs "string" $limit | ternary $limit (toJson $limit) }}
{{- $conf := get (include "redis.files" . | fromYaml) "redis.conf" }}
{{- $maxmemory := regexFindAll "(?m)^maxmemory .*" $conf -1 | last | default "0" | trimPrefix "maxmemory " | trimAll "\"' \t" }}
{{- $kubernetesUnits := dict "" 1 "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 }}
{{- $redisUnits := dict "" 1 "b" 1 "k" 1e3 "m" 1e6 "g" 1e9 "kb" 1024 "mb" 1048576 "gb" 1073741824 }}
{{- $available := include "redis.bytes" (list $limit $kubernetesUnits) | float64 }}
{{- $needed := include "redis.bytes" (list (lower $maxmemory) $redisUnits) | float64 }}
{{- if and $available (regexMatch "^0+[a-zA-Z]*$" $maxmemory) }}
warning: {{ printf "resources.limits.memory is %s, but maxmemory is unlimited, so the servers can be killed for lack of memory. Set config.maxmemory to at most two thirds of the limit." $limit | toJson }}
{{- else if and $available (lt $available (mulf $needed 1.5)) }}
warning: {{ printf "resources.limits.memory is %s, which is less than 1.5 times maxmemory (%s), so the servers can be killed for lack of memory. Raise the limit, or lower config.maxmemory." $limit $maxmemory | toJson }}
fatal: {{ le $available $needed }}
{{- end }}
{{- end }}

{{/* Takes a size and the factors of its units. Returns 0 for an unknown unit. */}}
{{- define "redis.bytes" -}}
{{- $number := regexFind "^[+]?[0-9.]+([eE][-+]?[0-9]+)?" (first .) }}
{{- mulf (float64 $number) (get (last .) (trimPrefix $number (first .)) | default 0) }}
{{- end }}
