# The demo shop: visitors ask the front end, which calls the API, which calls the cart. The cart has one replica.
# The requests differ, so that the scheduler has a reason to prefer one worker.
# With two visitors, each Deployment uses about 35 % of the CPU that it requests.
# With minReadySeconds, a rollout lasts long enough to watch it, pause it or undo it.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: orrery.dev/v1
kind: Image
metadata: {name: example.com/shop/frontend}
spec:
  ports: [8080]
  size: 20Mi
  memory: 96Mi
  calls: [api]
  paths: {/: true}
  healthPath: /healthz
  cpuPerRequest: 420ms
  logRequests: true
  log: ["{time} INFO starting frontend, version {tag}", "{time} INFO listening on :8080"]
  onlyVersions: true
  tags:
    broken:
      exitCode: 1
      log: ["{time} INFO starting frontend, version {tag}", "{time} ERROR cannot start: config.yaml is missing"]
---
apiVersion: orrery.dev/v1
kind: Image
metadata: {name: example.com/shop/api}
spec:
  ports: [8080]
  size: 20Mi
  memory: 96Mi
  calls: [cart]
  paths: {/: true}
  healthPath: /healthz
  cpuPerRequest: 520ms
  logRequests: true
  log: ["{time} INFO starting api, version {tag}", "{time} INFO listening on :8080"]
  onlyVersions: true
  tags:
    broken:
      exitCode: 1
      log: ["{time} INFO starting api, version {tag}", "{time} ERROR cannot start: config.yaml is missing"]
---
apiVersion: orrery.dev/v1
kind: Image
metadata: {name: example.com/shop/cart}
spec:
  ports: [8080]
  size: 20Mi
  memory: 96Mi
  paths: {/: true}
  healthPath: /healthz
  cpuPerRequest: 380ms
  logRequests: true
  log: ["{time} INFO starting cart, version {tag}", "{time} INFO listening on :8080"]
  onlyVersions: true
  tags:
    broken:
      exitCode: 1
      log: ["{time} INFO starting cart, version {tag}", "{time} ERROR cannot start: config.yaml is missing"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: frontend, namespace: shop}
spec:
  replicas: 3
  minReadySeconds: 15
  selector:
    matchLabels: {app: frontend}
  template:
    metadata:
      labels: {app: frontend}
    spec:
      containers:
        - name: frontend
          image: example.com/shop/frontend:1.0
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2, timeoutSeconds: 2}
          livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5, timeoutSeconds: 4,
                          terminationGracePeriodSeconds: 5}
          resources:
            requests: {cpu: 400m, memory: 512Mi}
            limits: {memory: 512Mi}
---
apiVersion: v1
kind: Service
metadata: {name: frontend, namespace: shop}
spec:
  selector: {app: frontend}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: shop}
spec:
  replicas: 2
  minReadySeconds: 15
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
    spec:
      containers:
        - name: api
          image: example.com/shop/api:1.0
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2, timeoutSeconds: 2}
          livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5, timeoutSeconds: 4,
                          terminationGracePeriodSeconds: 5}
          resources:
            requests: {cpu: 750m, memory: 1Gi}
            limits: {memory: 1Gi}
---
apiVersion: v1
kind: Service
metadata: {name: api, namespace: shop}
spec:
  selector: {app: api}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cart, namespace: shop}
spec:
  replicas: 1
  selector:
    matchLabels: {app: cart}
  template:
    metadata:
      labels: {app: cart}
    spec:
      containers:
        - name: cart
          image: example.com/shop/cart:1.0
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2, timeoutSeconds: 2}
          livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5, timeoutSeconds: 4,
                          terminationGracePeriodSeconds: 5}
          resources:
            requests: {cpu: 1100m, memory: 2Gi}
            limits: {memory: 2Gi}
---
apiVersion: v1
kind: Service
metadata: {name: cart, namespace: shop}
spec:
  selector: {app: cart}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: visitors, namespace: shop}
spec:
  replicas: 2
  selector:
    matchLabels: {app: visitors}
  template:
    metadata:
      labels: {app: visitors}
    spec:
      containers:
        - name: visitors
          image: orrery/visitors:1.0
          args: [http://frontend]
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 128Mi}
