apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
  labels: { app: api }
spec:
  replicas: 2
  selector:
    matchLabels: { app: api }
  template:
    metadata:
      labels: { app: api }
      annotations: {}
    spec:
      nodeSelector: {}
      securityContext: { runAsNonRoot: true }
      initContainers:
        - { name: wait, image: busybox, command: [sleep, "1"] }
      containers:
        - name: api
          image: example.com/api:1.4.0
          ports: [{ containerPort: 8080 }]
          env:
            - { name: EMPTY, value: "" }
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: CORES, valueFrom: { resourceFieldRef: { resource: limits.cpu } } }
          resources:
            requests: { cpu: 0.5, memory: 0.5Gi }
            limits: { cpu: 1, memory: 1024Mi }
          livenessProbe:
            tcpSocket: { port: 8080 }
            initialDelaySeconds: 0
      volumes:
        - { name: scratch, emptyDir: {} }
        - { name: keys, secret: { secretName: keys } }
---
apiVersion: v1
kind: Service
metadata:
  name: api
  labels: { app: api }
spec:
  selector: { app: api }
  ports: [{ port: 80, targetPort: 8080 }]
