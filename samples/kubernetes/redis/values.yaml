# README.md describes the installation, scaling and the change of the password.

# The number of Redis servers, at least three.
nodes: 3

# The number of servers that the monitors and the printed settings list. 0 lists all of them. Set it only during scaling.
listedNodes: 0

# The resources' names begin with this name. The default is the release's name and "-redis", or the subchart's alias. Never change it after the installation.
fullnameOverride: ""

# An official image of Redis 6.2 or later, or of Valkey (valkey/valkey). Name the minor version in the tag.
# An empty repository or tag keeps that of the running servers. An upgrade rejects a lower version, which may be unable to load their data.
image:
  repository: ""
  tag: ""
  pullPolicy: IfNotPresent

# The defaults for "image" if Helm sees no servers, as in a new installation, "helm template" and Argo CD. Valkey's default tag is 8.1.
initialImage:
  repository: redis
  tag: "8.10"

# An upgrade may replace this image with a lower version. Set it only when Helm's error message asks for it.
allowDowngradeFrom: ""

# The Secrets for all images, such as [{name: registry}].
imagePullSecrets: []

# Set either password or existingSecret.
auth:
  password: ""
  # A second password that the servers accept during a password change.
  extraPassword: ""
  # A Secret in the release's namespace, and its keys. The key of the second password may be missing.
  existingSecret: ""
  passwordKey: password
  extraPasswordKey: extra-password
  # No other group in the pod network may use this name. The default contains the release's name and namespace.
  # Never change it after the installation.
  replicationUser: ""

# Further lines for redis.conf, which take precedence, such as {maxmemory: 2gb, maxmemory-policy: allkeys-lru}.
# They are stored in a ConfigMap, so give a "user" a password hash (#...) instead of a password.
# A list repeats the setting. README.md lists the settings that the chart rejects.
config: {}

# Settings of Jedis Failover besides "nodes" and "password". The monitors use them, and the application finds them in a ConfigMap.
# Refer to a secret only by an environment variable, as in ${NAME}.
failover: {}

# Each server has one volume. Kubernetes permits no change of these values after the installation.
storage:
  size: 4Gi
  # If it is empty, the cluster's default class applies.
  className: ""

# The memory request leaves room above the default maxmemory of 512 MB. Raise both together.
# A memory limit should be at least 1.5 times maxmemory.
resources:
  requests: {cpu: 100m, memory: 768Mi}

# 999 is the user of the official images. If the platform assigns the IDs, set these values to null.
podSecurityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
# A constraint without a labelSelector applies to the pods of its component.
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor}
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}
# Further containers. One without a securityContext gets the restrictions of the chart's container.
sidecars: []
# Further volumes of the pod, and further mounts of the chart's container.
extraVolumes: []
extraVolumeMounts: []

# HAProxy pods and a Service that leads to the current master, for programs without Sentinel support.
proxy:
  enabled: false
  replicas: 2
  image:
    repository: haproxy
    tag: "3.0"
    pullPolicy: IfNotPresent
  # The limit of each pod. Further clients wait, and their commands can still run after they have timed out.
  maxConnections: 5000
  service:
    type: ClusterIP
    annotations: {}
  resources:
    requests: {cpu: 50m, memory: 64Mi}
  podSecurityContext: {runAsUser: 99, runAsGroup: 99}
  podAnnotations: {}
  podLabels: {}
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  # If it is empty, the pods prefer different zones.
  affinity: {}
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
  sidecars: []
  extraVolumes: []
  extraVolumeMounts: []

# Pods that replace a failed master and assign the roles while no application runs.
monitors:
  enabled: false
  replicas: 2
  # Build this image with monitor.Dockerfile of the Kubernetes sample.
  image:
    repository: ""
    tag: ""
    pullPolicy: IfNotPresent
  # A Secret with the key "password". If it is set, the monitors answer Sentinel clients that have this password.
  sentinelSecret: ""
  resources:
    requests: {cpu: 100m, memory: 192Mi}
  podSecurityContext: {runAsUser: 1000, runAsGroup: 1000}
  podAnnotations: {}
  podLabels: {}
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  # If it is empty, the pods prefer different zones.
  affinity: {}
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
  sidecars: []
  extraVolumes: []
  extraVolumeMounts: []
