apiVersion: apps/v1
kind: DaemonSet
metadata: {name: NAME}
spec:
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers: [{name: agent, image: example.com/agent:1.0}]
