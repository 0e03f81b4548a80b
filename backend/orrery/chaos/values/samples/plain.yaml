# A student's first Pod and Deployment. The commands and the faults use these too.
apiVersion: v1
kind: Pod
metadata: {name: NAME}
spec:
  containers: [{name: web, image: nginx:1.27, resources: {requests: {cpu: 10m}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers: [{name: web, image: nginx:1.27}]
