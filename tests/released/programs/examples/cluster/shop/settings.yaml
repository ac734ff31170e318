apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  colour: blue
---
apiVersion: v1
kind: Secret
metadata:
  name: database
stringData:
  password: example
