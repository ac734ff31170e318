apiVersion: v1
kind: Secret
metadata: { name: plain }
data: { password: not-encoded }
