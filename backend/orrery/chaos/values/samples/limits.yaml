# A namespace with a quota and default amounts.
apiVersion: v1
kind: Namespace
metadata: {name: NAME, labels: {pod-security.kubernetes.io/warn: restricted, pod-security.kubernetes.io/warn-version: v1.30}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: NAME, namespace: NAME}
spec: {hard: {pods: "4", requests.cpu: "1", limits.memory: 1Gi}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: NAME, namespace: NAME}
spec:
  limits:
    - {type: Container, default: {memory: 64Mi}, defaultRequest: {cpu: 10m, memory: 32Mi}, maxLimitRequestRatio: {memory: "4"}}
    - {type: Pod, min: {cpu: 1m}, max: {memory: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME, namespace: NAME}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers: [{name: web, image: nginx:1.27, resources: {requests: {cpu: 10m}}}]
