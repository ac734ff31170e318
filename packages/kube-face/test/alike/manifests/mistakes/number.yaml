apiVersion: v1
kind: ConfigMap
metadata: { name: number }
data: { port: 8080 }
---
apiVersion: v1
kind: Pod
metadata: { name: boolean }
spec:
  containers: [{ name: a, image: a, env: [{ name: DEBUG, value: true }] }]
