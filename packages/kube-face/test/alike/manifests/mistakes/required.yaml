apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: empty }
spec: {}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: untyped }
spec:
  rules:
    - http:
        paths: [{ path: /, backend: { service: { name: api, port: { number: 80 } } } }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: vague }
rules: [{ resources: [pods] }]
