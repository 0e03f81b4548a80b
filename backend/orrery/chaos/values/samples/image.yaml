# An image that the user defines, and a Pod that runs it.
apiVersion: orrery.dev/v1
kind: Image
metadata: {name: example.com/NAME}
spec:
  ports: [8080]
  paths: {/: hello, /old: {status: 410, text: gone}}
  calls: ["kubernetes:443/healthz"]
  healthPath: /healthz
  cpuPerRequest: 5ms
  errorPercent: 0
  latency: 10ms
  startup: 1s
  shutdown: 1s
  runs: 600s
  exitCode: 0
  log: [started]
  user: 1000
  memory: 20Mi
  size: 5Mi
---
apiVersion: v1
kind: Pod
metadata: {name: NAME}
spec:
  containers: [{name: app, image: example.com/NAME:1.0, readinessProbe: {httpGet: {path: /, port: 8080}}}]
