# A Pod with probes, hooks and a sidecar.
apiVersion: v1
kind: Pod
metadata: {name: NAME, labels: {app: NAME}}
spec:
  terminationGracePeriodSeconds: 5
  securityContext: {fsGroup: 2000, supplementalGroups: [3000], sysctls: [{name: net.ipv4.ip_local_port_range, value: "1024 65000"}]}
  dnsConfig: {nameservers: [10.96.0.10], searches: [example.com], options: [{name: ndots, value: "2"}, {name: timeout, value: "1"}]}
  hostAliases: [{ip: 10.1.2.3, hostnames: [old.example.com]}]
  initContainers:
    - {name: prepare, image: busybox:1.36, command: [sh, -c, "nslookup kubernetes.default.svc.cluster.local; sleep 1"]}
    - name: sidecar
      image: busybox:1.36
      restartPolicy: Always
      command: [sleep, "3600"]
      securityContext: {runAsUser: 1000}
      readinessProbe: {exec: {command: [sleep, "0"]}}
  containers:
    - name: web
      image: example.com/web:1.0
      args: [--port=8080]
      env: [{name: PORT, value: "8081"}]
      ports: [{containerPort: 8080}]
      startupProbe: {tcpSocket: {port: 8080}}
      livenessProbe: {httpGet: {path: /healthz, port: 8080}}
      readinessProbe: {grpc: {port: 8080}}
      lifecycle: {postStart: {sleep: {seconds: 1}}, preStop: {sleep: {seconds: 2}}}
