apiVersion: v1
kind: Service
metadata:
  name: monitor
spec:
  selector:
    app: monitor
  ports:
    - {name: sentinel, port: 26379}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: monitor
spec:
  replicas: 2
  selector:
    matchLabels:
      app: monitor
  template:
    metadata:
      labels:
        app: monitor
    spec:
      automountServiceAccountToken: false
      securityContext:
        seccompProfile: {type: RuntimeDefault}
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: monitor
      containers:
        - name: monitor
          image: monitor
          args:
            - monitor
            - --config=/srv/config/application.yml      # All clients need the same failover settings.
            - --sentinel-port=0.0.0.0:26379
            - --set=sentinelPort.peers=monitor:26379
            - --http=0.0.0.0:8080
          env:
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef: {name: redis, key: password}
            - name: JEDIS_FAILOVER_LISTENER_REQUIRE_PASS
              valueFrom:
                secretKeyRef: {name: monitor, key: password}
            - name: JDK_JAVA_OPTIONS
              value: -Djava.security.properties=/srv/config/dns.properties -Xmx64m
          ports:
            - {name: sentinel, containerPort: 26379}
            - {name: http, containerPort: 8080}
          startupProbe:
            httpGet: {path: /livez, port: 8080}
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: {path: /livez, port: 8080}
            timeoutSeconds: 5
          readinessProbe:               # A pod that has found the group stays ready while Redis is down.
            httpGet: {path: /readyz, port: 8080}
            timeoutSeconds: 5
          lifecycle:
            preStop:                    # The Service still sends connections to a pod that has begun to stop.
              exec:
                command: [sleep, "5"]
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 100m, memory: 192Mi}
          volumeMounts:
            - {name: config, mountPath: /srv/config}
      volumes:
        - name: config
          configMap:
            name: shop
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: monitor
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: monitor
