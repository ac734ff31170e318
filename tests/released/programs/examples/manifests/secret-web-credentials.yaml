# Not a secret: every value is the word "example" in some form.
apiVersion: v1
kind: Secret
metadata:
  name: web-credentials
  namespace: shop
type: Opaque
immutable: true
data:
  username: ZXhhbXBsZQ==
  password: ZXhhbXBsZS1wYXNzd29yZA==
  token: |-
    ZXhhbXBsZS1leGFtcGxlLWV4YW1wbGUtZXhhbXBsZS1leGFtcGxlLWV4YW1wbGUt
    ZXhhbXBsZQ==
stringData:
  dsn: "postgres://example:example@orders-db.shop.svc:5432/orders?sslmode=verify-full"
