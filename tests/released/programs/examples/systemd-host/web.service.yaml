apiVersion: systemd.engenho.dev/v1
kind: Service
metadata: { name: web, namespace: example }
spec: # no Install: its timer starts it
  Unit: { Description: A small web server }
  Service:
    User: nobody
    RuntimeDirectory: example-web
    ExecStartPre: /bin/sh -c "echo hello from %H > %t/example-web/index.html"
    ExecStart: busybox httpd -f -p 127.0.0.1:8080 -h %t/example-web
