# The dashboard, without encryption inside the cluster: kubectl port-forward -n kubernetes-dashboard service/kubernetes-dashboard 9090:80
apiVersion: v1
kind: Namespace
metadata: {name: kubernetes-dashboard}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: kubernetes-dashboard, namespace: kubernetes-dashboard}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kubernetes-dashboard}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
  - {kind: ServiceAccount, name: kubernetes-dashboard, namespace: kubernetes-dashboard}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kubernetes-dashboard, namespace: kubernetes-dashboard, labels: {app: kubernetes-dashboard}}
spec:
  selector: {matchLabels: {app: kubernetes-dashboard}}
  template:
    metadata: {labels: {app: kubernetes-dashboard}}
    spec:
      serviceAccountName: kubernetes-dashboard
      nodeSelector: {kubernetes.io/os: linux}
      containers:
        - name: kubernetes-dashboard
          image: docker.io/kubernetesui/dashboard:v2.7.0
          args: [--namespace=kubernetes-dashboard, --enable-skip-login]
          ports: [{name: http, containerPort: 9090}]
          livenessProbe: {httpGet: {path: /, port: http}, initialDelaySeconds: 30, timeoutSeconds: 30}
---
apiVersion: v1
kind: Service
metadata: {name: kubernetes-dashboard, namespace: kubernetes-dashboard}
spec:
  selector: {app: kubernetes-dashboard}
  ports: [{port: 80, targetPort: http}]
