# An application with voters. It is not part of kustomization.yaml; see voters.md#kubernetes in the manual.
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  clusterIP: None                       # headless, so each pod gets a DNS name
  publishNotReadyAddresses: true        # monitors connect before the pods are ready
  selector:
    app: orders
  ports:
    - {name: http, port: 8080}
    - {name: monitor, port: 26379}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders
data:
  application.yml: |
    jedis-failover:
      master-name: orders
      nodes:
        - redis-0.redis.default.svc.cluster.local:6379
        - redis-1.redis.default.svc.cluster.local:6379
        - redis-2.redis.default.svc.cluster.local:6379
      password: ${REDIS_PASSWORD}
      monitors:
        - orders-0.orders.default.svc.cluster.local:26379
        - orders-1.orders.default.svc.cluster.local:26379
        - orders-2.orders.default.svc.cluster.local:26379
      listen: auto                      # each pod finds its own name in the list
      listener.require-pass: ${MONITOR_PASSWORD}
      state-directory: /var/lib/orders/monitor
      start-timeout: 0ms                # monitors must start even without a master
      down-after: 10s
    management:
      endpoint.health.group.readiness.include: readinessState
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
spec:
  serviceName: orders
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 10                   # lets a restarted monitor rejoin before the next
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      topologySpreadConstraints:        # monitors must not fail together
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app: orders
      containers:
        - name: orders
          image: registry.example.com/orders:1.0
          workingDir: /srv
          command: [java, -jar, orders.jar]
          env:
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef: {name: orders, key: redis-password}
            - name: MONITOR_PASSWORD
              valueFrom:
                secretKeyRef: {name: orders, key: monitor-password}
          ports:
            - {name: http, containerPort: 8080}
            - {name: monitor, containerPort: 26379}
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: http}
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            initialDelaySeconds: 30
          volumeMounts:
            - {name: config, mountPath: /srv/config}
            - {name: monitor, mountPath: /var/lib/orders}
      volumes:
        - name: config
          configMap:
            name: orders
  volumeClaimTemplates:
    - metadata:
        name: monitor
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 16Mi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
spec:
  maxUnavailable: 1                     # keeps a majority of the monitors running
  selector:
    matchLabels:
      app: orders
