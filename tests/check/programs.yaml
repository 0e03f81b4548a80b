# Simulated programs that only start if their variables, scripts and files still make sense after redaction.
apiVersion: v1
kind: Secret
metadata: {name: logins}
stringData: {user: baker, database: "p@ss!w0rd-Qz7", cache: quince42}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: files}
data:
  default.conf: |
    upstream bakery_pool { server api:80; }
    map $http_x_key $tenant { default ""; "Zk81mQpw0x" cafe; }
    server {
      listen 8081;
      client_max_body_size 10485760;
      location /is-alive { return 200 'fine'; }
      location / {
        proxy_pass http://bakery_pool;
        proxy_next_upstream_tries 2;
        proxy_set_header X-Team Jq77vvTz;
      }
    }
  redis.conf: |
    port 6380
    appendonly yes
    maxmemory 268435456
    requirepass quince42
  start.sh: |
    #!/bin/sh
    set -euf
    oven_dir="${OVEN:-/tmp/fallback}"
    warm_up() { mkdir -p "$oven_dir" && echo Vb55nnRw > "$oven_dir/loaf.txt"; }
    warm_up
    until nc -z -w2 "$STORE" 5432; do sleep 2; done
    grep -q Vb55nnRw /tmp/oven/loaf.txt
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      initContainers:
        - name: prepare
          image: busybox:1.36
          command: [sh, /files/start.sh]
          env: [{name: OVEN, value: /tmp/oven}, {name: STORE, value: store}]
          volumeMounts: [{name: files, mountPath: /files}]
      containers:
        - name: main
          image: nginx:1.27
          readinessProbe: {httpGet: {path: /is-alive, port: 8081}}
          volumeMounts: [{name: files, mountPath: /etc/nginx/conf.d/default.conf, subPath: default.conf}]
      volumes: [{name: files, configMap: {name: files}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: store}
spec:
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
        - name: main
          image: postgres:17
          env:
            - {name: POSTGRES_USER, valueFrom: {secretKeyRef: {name: logins, key: user}}}
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: logins, key: database}}}
            - {name: POSTGRES_DB, value: app}
            - {name: PGDATA, value: /var/lib/postgresql/data/loaves}
          readinessProbe:
            exec: {command: [sh, -c, "PGPASSWORD='p@ss!w0rd-Qz7' psql -h 127.0.0.1 -U baker -d app -c 'SELECT 1'"]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
        - name: main
          image: example.com/api:v1
          args: [--workers=4, --licence, Hh42kkLm]
          env:
            - {name: LOG_LEVEL, value: debug}
            - {name: DATABASE, value: "postgres://baker:p@ss!w0rd-Qz7@store:5432/app?sslmode=disable"}
            - {name: MAIL_HOST, value: postman}
            - {name: MAIL_PORT, value: "2525"}
            - {name: JAVA_OPTS, value: -Xmx900m -Dvendor.licence=Hh42kkLm}
          resources: {limits: {memory: 512Mi}}
        - name: cache
          image: redis:7
          command: [redis-server, /files/redis.conf]
          readinessProbe: {exec: {command: [sh, -c, "redis-cli -p 6380 -a quince42 ping | grep -q PONG"]}}
          volumeMounts: [{name: files, mountPath: /files}]
      volumes: [{name: files, configMap: {name: files}}]
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {selector: {app: api}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec: {selector: {app: store}, ports: [{port: 5432}]}
