/** A Pod with an init container, a probe and volumes, and the objects that it needs. */

export const web: string = `
apiVersion: v1
kind: Pod
metadata: { name: web, namespace: shop, labels: { app: web } }
spec:
  terminationGracePeriodSeconds: 1
  initContainers:
    - name: prepare
      image: localhost/busybox:1
      command: [sh, -c, 'cp /config/index.html /www/ && echo "$1" >> /www/index.html', sh, $(GREETING)]
      env: [{ name: GREETING, value: "100% \\"sure\\" $$HOME" }]
      volumeMounts: [{ name: www, mountPath: /www }, { name: config, mountPath: /config }]
  containers:
    - name: server
      image: localhost/busybox:1
      command: [httpd, -f, -p, "80", -h, /www]
      ports: [{ containerPort: 80, hostPort: 8080 }]
      resources: { limits: { memory: 64Mi, cpu: 500m }, requests: { cpu: 100m } }
      volumeMounts: [{ name: www, mountPath: /www, readOnly: true }]
      livenessProbe: { exec: { command: [test, -e, /www/index.html] }, periodSeconds: 1, timeoutSeconds: 30 }
    - name: worker
      image: localhost/busybox:1
      args: [sh, -c, 'echo "the password has $\${#PASSWORD} letters"; exec sleep 1000']
      env:
        - name: PASSWORD
          valueFrom: { secretKeyRef: { name: login, key: password } }
  volumes:
    - { name: www, emptyDir: {} }
    - { name: config, configMap: { name: pages } }
`;
export const pages: string = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"pages","namespace":"shop"},
  "data":{"index.html":"welcome\\n"}}`;
export const login: string = `{"apiVersion":"v1","kind":"Secret","metadata":{"name":"login","namespace":"shop"},
  "stringData":{"password":"hunter2hunter2"}}`;
