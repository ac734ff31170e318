apiVersion: v1
kind: LimitRange
metadata: { name: usual }
spec:
  limits:
    - type: Container
      max: { cpu: "2" }
      default: { memory: 256Mi }
