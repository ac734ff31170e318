apiVersion: batch/v1
kind: Job
metadata: { name: endless }
spec:
  template:
    spec:
      containers: [{ name: a, image: a }]
