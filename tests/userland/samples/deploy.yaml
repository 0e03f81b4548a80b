apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app: web
spec:
  replicas: 3
  template:
    spec:
      containers:
      - name: nginx
        image: nginx:1.25.3
        ports:
        - containerPort: 80
      - name: sidecar
        image: registry.example.com/tools/busybox:1.36
---
apiVersion: v1
kind: Service
metadata:
  name: web
