apiVersion: v1
kind: ConfigMap
metadata:
  name: prices
  namespace: mirrored-shop
data:
  apples: "3" # a kilogram
