# Prometheus, which asks all components and every Service with the annotation prometheus.io/scrape: "true"; Alertmanager,
# which groups its alerts; and a pager, which writes each notification to its log.
apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: prometheus, namespace: monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: prometheus}
rules:
  - {apiGroups: [""], resources: [nodes, nodes/metrics, services, endpoints, pods], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
  - {nonResourceURLs: [/metrics], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: prometheus}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus}
subjects:
  - {kind: ServiceAccount, name: prometheus, namespace: monitoring}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus, namespace: monitoring}
data:
  prometheus.yml: |
    global: {scrape_interval: 15s, evaluation_interval: 15s}
    rule_files: [alerts.yml]
    alerting:
      alertmanagers:
        - static_configs: [{targets: ["alertmanager:9093"]}]
    scrape_configs:
      - job_name: apiserver
        scheme: https
        kubernetes_sd_configs: [{role: endpoints, namespaces: {names: [default]}}]
        relabel_configs:
          - source_labels: [__meta_kubernetes_endpoints_name, __meta_kubernetes_endpoint_port_name]
            regex: kubernetes;https
            action: keep
      - job_name: kubelet
        scheme: https
        kubernetes_sd_configs: [{role: node}]
      - job_name: containers
        scheme: https
        metrics_path: /metrics/resource
        kubernetes_sd_configs: [{role: node}]
      - job_name: services
        kubernetes_sd_configs: [{role: endpoints}]
        relabel_configs:
          - source_labels: [__meta_kubernetes_service_annotation_prometheus_io_scrape]
            regex: "true"
            action: keep
          - source_labels: [__address__, __meta_kubernetes_service_annotation_prometheus_io_port]
            regex: ([^:]+)(?::\d+)?;(\d+)
            target_label: __address__
            replacement: $1:$2
          - source_labels: [__meta_kubernetes_endpoints_name]
            target_label: service
          - source_labels: [__meta_kubernetes_pod_name]
            target_label: pod
  alerts.yml: |
    groups:
      - name: cluster
        rules:
          - alert: NodeDown
            expr: up{job="kubelet"} == 0
            for: 30s
            labels: {severity: critical}
            annotations: {summary: "The kubelet of {{ $labels.instance }} does not answer."}
          - alert: ApiServerDown
            expr: up{job="apiserver"} == 0
            for: 30s
            labels: {severity: critical}
            annotations: {summary: "The API server {{ $labels.instance }} does not answer."}
          - alert: ContainerRestartsOften
            expr: changes(container_start_time_seconds[10m]) >= 3
            labels: {severity: warning}
            annotations: {summary: "{{ $labels.container }} of {{ $labels.pod }} has started {{ $value }} times again."}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prometheus, namespace: monitoring, labels: {app: prometheus}}
spec:
  selector: {matchLabels: {app: prometheus}}
  template:
    metadata: {labels: {app: prometheus}}
    spec:
      serviceAccountName: prometheus
      nodeSelector: {kubernetes.io/os: linux}
      containers:
        - name: prometheus
          image: docker.io/prom/prometheus:v3.7.0
          ports: [{name: web, containerPort: 9090}]
          readinessProbe: {httpGet: {path: /-/ready, port: web}}
          volumeMounts: [{name: configuration, mountPath: /etc/prometheus}]
      volumes:
        - {name: configuration, configMap: {name: prometheus}}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: monitoring}
spec:
  selector: {app: prometheus}
  ports: [{port: 9090, targetPort: web}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: alertmanager, namespace: monitoring}
data:
  alertmanager.yml: |
    route:
      receiver: pager
      group_by: [alertname]
      group_wait: 10s
      group_interval: 1m
      repeat_interval: 4h
    receivers:
      - name: pager
        webhook_configs: [{url: "http://pager:8080/"}]
    inhibit_rules:
      - source_matchers: [severity="critical"]
        target_matchers: [severity="warning"]
        equal: [instance]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: alertmanager, namespace: monitoring, labels: {app: alertmanager}}
spec:
  selector: {matchLabels: {app: alertmanager}}
  template:
    metadata: {labels: {app: alertmanager}}
    spec:
      nodeSelector: {kubernetes.io/os: linux}
      containers:
        - name: alertmanager
          image: docker.io/prom/alertmanager:v0.29.0
          ports: [{name: web, containerPort: 9093}]
          readinessProbe: {httpGet: {path: /-/ready, port: web}}
          volumeMounts: [{name: configuration, mountPath: /etc/alertmanager}]
      volumes:
        - {name: configuration, configMap: {name: alertmanager}}
---
apiVersion: v1
kind: Service
metadata: {name: alertmanager, namespace: monitoring}
spec:
  selector: {app: alertmanager}
  ports: [{port: 9093, targetPort: web}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pager, namespace: monitoring, labels: {app: pager}}
spec:
  selector: {matchLabels: {app: pager}}
  template:
    metadata: {labels: {app: pager}}
    spec:
      nodeSelector: {kubernetes.io/os: linux}
      containers:
        - name: pager
          image: orrery.dev/pager
          ports: [{name: web, containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: pager, namespace: monitoring}
spec:
  selector: {app: pager}
  ports: [{port: 8080, targetPort: web}]
