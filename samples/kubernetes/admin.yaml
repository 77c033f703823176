# A pod for the command line. It runs only while you scale it up, and needs no monitor or application.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-admin
spec:
  serviceName: redis-admin
  replicas: 0
  podManagementPolicy: Parallel         # A pod that cannot start does not block its own replacement.
  selector:
    matchLabels:
      app: redis-admin
  template:
    metadata:
      labels:
        app: redis-admin
    spec:
      automountServiceAccountToken: false
      securityContext:
        seccompProfile: {type: RuntimeDefault}
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
      terminationGracePeriodSeconds: 1  # As process 1, sleep ignores SIGTERM.
      containers:
        - name: admin
          image: monitor
          command: [sleep, infinity]
          workingDir: /saved
          env:
            - name: JEDIS_FAILOVER_PASSWORD
              valueFrom:
                secretKeyRef: {name: redis, key: password}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 10m, memory: 192Mi}
          volumeMounts:
            - {name: saved, mountPath: /saved}
  volumeClaimTemplates:                 # The keys that settle saves must outlive the pod.
    - metadata:
        name: saved
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 4Gi
