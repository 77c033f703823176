{{- /* This template renders nothing. It rejects the mistakes that values.schema.json cannot find or explain. */}}
{{- $name := include "redis.name" . }}
{{- $nodes := int .Values.nodes }}
{{- $listed := int .Values.listedNodes | default $nodes }}

{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$" $name) }}
{{- fail (printf "'%s' cannot name a StatefulSet and a Service. Set fullnameOverride to at most 52 lowercase letters, digits and hyphens, beginning with a letter." $name) }}
{{- end }}

{{- with .Values.auth }}
{{- if not (or .password .existingSecret) }}
{{- fail "The servers need a password. Set auth.password or auth.existingSecret." }}
{{- else if and .existingSecret (or .password .extraPassword) }}
{{- fail "auth.existingSecret is set, so auth.password and auth.extraPassword would be ignored. Remove them, and put the passwords into the Secret." }}
{{- end }}
{{- end }}

{{- if and .Values.monitors.enabled (not (and .Values.monitors.image.repository .Values.monitors.image.tag)) }}
{{- fail "The monitors need your own image. Set monitors.image.repository and monitors.image.tag." }}
{{- end }}

{{- range $setting, $replicas := pick (.Values.config | default dict) "min-replicas-to-write" "min-slaves-to-write" }}
{{- if ge (int $replicas) $nodes }}
{{- fail (printf "config.%s must be less than nodes, or the master rejects every write." $setting) }}
{{- end }}
{{- end }}

{{- $conf := get (include "redis.files" . | fromYaml) "redis.conf" }}
{{- if regexMatch "(?im)^appendonly\\W+no\\b" $conf }}
{{- fail "config.appendonly must stay on. The servers save no snapshot when they stop, so a restart would lose data." }}
{{- end }}
{{- with regexFind "(?im)^rename-command\\W+(acl|auth|client|config|exec|info|multi|ping|psync|quit|replconf|replicaof|select|slaveof)\\b" $conf }}
{{- fail (printf "config has '%s', but the start scripts, the probes, replication or the append-only file need that command." .) }}
{{- end }}
{{- with regexFind "(?im)^rename-command\\W+(publish|pubsub|subscribe)[\"']? +(\"\"|'')" $conf }}
{{- fail (printf "config has '%s', but the monitors need that command. Give it another name instead, and set failover.renameCommand." .) }}
{{- end }}

{{- if le (mul $listed 2) $nodes }}
{{- fail (printf "listedNodes is %d, but the clients must list a majority of the %d servers. Remove fewer servers at a time." $listed $nodes) }}
{{- end }}

{{- /* Without a cluster, as in "helm template", lookup finds nothing. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $running := int .spec.replicas }}
{{- $restarts := ne (dig "annotations" "checksum/template" "" .metadata) (include "redis.serverPod" $ | sha256sum) }}
{{- if le (mul $nodes 2) $running }}
{{- fail (printf "nodes is %d, but a majority of the current %d servers must remain. Remove fewer servers at a time." $nodes $running) }}
{{- else if and (lt $nodes $running) $restarts }}
{{- fail (printf "This upgrade would remove servers while it restarts the others, which stops writes. Set nodes=%d, or scale down in a separate upgrade." $running) }}
{{- end }}
{{- end }}

{{- $image := include "redis.image" . }}
{{- with include "redis.runningImage" . }}
{{- if and (ne . ($.Values.allowDowngradeFrom | default "")) (include "redis.isDowngrade" (list . $image)) }}
{{- fail (printf "The servers run %s, and %s may be unable to load their data. To keep their image, set image.repository and image.tag to \"\". You can also name a later version of the same product. If %s never started, or INFO shows a version whose data %s can load, set allowDowngradeFrom=%s." . $image . $image .) }}
{{- end }}
{{- end }}

{{- /* "helm template" renders every upgrade as an installation, so only the cluster can tell that there are no servers or volumes yet. */}}
{{- $memory := include "redis.memory" . | fromYaml }}
{{- if and $memory.fatal .Release.IsInstall }}
{{- if lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}
{{- $claim := printf "data-%s-0" $name }}
{{- if not (or (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim)) }}
{{- fail $memory.warning }}
{{- end }}
{{- end }}
{{- end }}

{{- range $prefix, $pod := dict "" (list .Values.AsMap "redis" "data") "proxy." (list .Values.proxy "proxy" "") "monitors." (list .Values.monitors "monitor" "") }}
{{- range (first $pod).sidecars }}
{{- if eq .name (index $pod 1) }}
{{- fail (printf "%ssidecars has the name '%s', which the chart's own container has. Choose another name." $prefix .name) }}
{{- end }}
{{- end }}
{{- range (first $pod).extraVolumes }}
{{- if has .name (list "config" (last $pod)) }}
{{- fail (printf "%sextraVolumes has the name '%s', which one of the chart's own volumes has. Choose another name." $prefix .name) }}
{{- end }}
{{- end }}
{{- end }}
{{- range .Values.extraVolumeMounts }}
{{- if has (clean .mountPath) (list "/data" "/etc/redis") }}
{{- fail (printf "extraVolumeMounts has the path '%s', which would hide the servers' files. Choose another path." .mountPath) }}
{{- end }}
{{- end }}
