apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - {name: http, port: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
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
              app: shop
      containers:
        - name: shop
          image: shop
          env:
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef: {name: redis, key: password}
            - name: JDK_JAVA_OPTIONS
              value: -Djava.security.properties=/srv/config/dns.properties
            - name: SPRING_CONFIG_LOCATION
              value: /srv/config/application.yml
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:               # This probe does not depend on Redis.
            httpGet: {path: /actuator/health/readiness, port: 8080}
          lifecycle:
            preStop:                    # The Service still sends connections to a pod that has begun to stop.
              exec:
                command: [sleep, "5"]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 250m, memory: 512Mi}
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
  name: shop
spec:
  maxUnavailable: 1                     # A failover needs one running application pod.
  selector:
    matchLabels:
      app: shop
