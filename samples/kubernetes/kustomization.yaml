apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# Give each group its own namespace. Before you add a namePrefix, see "Names" in README.md.
resources: [redis.yaml, app.yaml, monitor.yaml, admin.yaml]
images:
  - {name: shop, newName: registry.example.com/shop, newTag: "1.0"}
  - {name: monitor, newName: registry.example.com/monitor, newTag: "1.0"}
generatorOptions:
  labels: {generated-for: redis}        # Selects the outdated Secrets after a password change.
configMapGenerator:
  - name: redis
    files: [redis/redis.conf, redis/start.sh, redis/first-master.sh, redis/ready.sh]
  - name: shop
    files: [app/application.yml, app/dns.properties]
secretGenerator:
  # In a running group, change the password in the three steps that README.md describes.
  - name: redis
    literals: [password=change-me, extra-password=]
  - name: monitor
    literals: [password=change-me-too]
