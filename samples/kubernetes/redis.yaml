apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  clusterIP: None                       # Each pod gets a DNS name, such as redis-0.redis.
  publishNotReadyAddresses: true        # A pod is found by that name before it gets a role and becomes ready.
  selector:
    app: redis
  ports:
    - {name: redis, port: 6379}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-hosts                     # The list is not part of the pod template, so a change restarts no server.
data:
  hosts: redis-0.redis redis-1.redis redis-2.redis
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis
  replicas: 3                           # To change it, see "Scaling" in README.md.
  podManagementPolicy: Parallel         # At the first start, no pod is ready until all of them run.
  selector:
    matchLabels:
      app: redis
  template:
    metadata:
      labels:
        app: redis
    spec:
      automountServiceAccountToken: false
      securityContext:                  # 999 is the user "redis" of the official image.
        seccompProfile: {type: RuntimeDefault}
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app: redis
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: redis
      containers:
        - name: redis
          image: redis:8.10             # Never lower it. A server may be unable to load the data of a newer minor version.
          command: [sh, /etc/redis/start.sh]
          env:
            - name: REDIS_HOSTS
              valueFrom:
                configMapKeyRef: {name: redis-hosts, key: hosts}
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef: {name: redis, key: password}
            - name: REDIS_EXTRA_PASSWORD
              valueFrom:
                secretKeyRef: {name: redis, key: extra-password, optional: true}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - name: REDIS_REPLICATION_USER  # No other group may use this name.
              value: replication-redis.$(NAMESPACE)
            - name: REDIS_MASTERUSER        # To add the user to a running group, see README.md.
              value: $(REDIS_REPLICATION_USER)
          ports:
            - {name: redis, containerPort: 6379}
          readinessProbe:               # A rollout waits until the replaced pod has synchronized.
            exec:
              command: [sh, /etc/redis/ready.sh]
            periodSeconds: 2
            timeoutSeconds: 2
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 100m, memory: 768Mi}
          volumeMounts:
            - {name: config, mountPath: /etc/redis}
            - {name: data, mountPath: /data}
      volumes:
        - name: config
          configMap:
            name: redis
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 4Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis
spec:
  maxUnavailable: 1                     # A failover needs a majority of the servers.
  selector:
    matchLabels:
      app: redis
