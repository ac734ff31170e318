apiVersion: v1
kind: Pod
metadata: { name: unit }
spec:
  containers: [{ name: a, image: a, resources: { limits: { memory: 512MB } } }]
---
apiVersion: v1
kind: Pod
metadata: { name: greedy }
spec:
  containers: [{ name: a, image: a, resources: { requests: { cpu: 2 }, limits: { cpu: 500m } } }]
