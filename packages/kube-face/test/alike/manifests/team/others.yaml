apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent }
spec:
  selector:
    matchLabels: { app: agent }
  template:
    metadata:
      labels: { app: agent }
    spec:
      tolerations: [{ operator: Exists }]
      containers: [{ name: agent, image: "fluentd:v1.17" }]
      volumes: [{ name: logs, hostPath: { path: /var/log } }]
---
apiVersion: v1
kind: Secret
metadata:
  name: keys
  labels: { app: api }
stringData: { token: abc }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed }
spec:
  podSelector: {}
  ingress:
    - from: [{ podSelector: { matchLabels: { app: web } } }]
      ports: [{ port: 8080 }]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  labels: { step: migrate }
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: migrate, image: "flyway:11" }]
