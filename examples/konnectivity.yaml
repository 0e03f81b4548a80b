# Konnectivity for a cluster whose API servers have the flag egress-selector-config-file: see docs/reference/kubeadm.md.
# A server runs beside each API server. The agents find them all through a Service; --server-count is their number.
apiVersion: v1
kind: ServiceAccount
metadata: {name: konnectivity-server, namespace: kube-system}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: konnectivity-agent, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: konnectivity-server}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
subjects: [{kind: ServiceAccount, name: konnectivity-server, namespace: kube-system}]
---
apiVersion: v1
kind: Service
metadata: {name: konnectivity-server, namespace: kube-system}
spec:
  selector: {k8s-app: konnectivity-server}
  ports: [{port: 8132}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: konnectivity-server, namespace: kube-system}
spec:
  selector: {matchLabels: {k8s-app: konnectivity-server}}
  template:
    metadata: {labels: {k8s-app: konnectivity-server}}
    spec:
      serviceAccountName: konnectivity-server
      hostNetwork: true
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      containers:
      - name: server
        image: registry.k8s.io/kas-network-proxy/proxy-server:v0.33.0
        command: [/proxy-server]
        args:
        - --uds-name=/etc/kubernetes/konnectivity-server/konnectivity-server.socket
        - --server-port=0
        - --mode=grpc
        - --server-count=3
        - --agent-port=8132
        - --agent-namespace=kube-system
        - --agent-service-account=konnectivity-agent
        - --authentication-audience=system:konnectivity-server
        volumeMounts: [{name: socket, mountPath: /etc/kubernetes/konnectivity-server}]
      volumes:
      - name: socket
        hostPath: {path: /etc/kubernetes/konnectivity-server, type: DirectoryOrCreate}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: konnectivity-agent, namespace: kube-system}
spec:
  replicas: 2
  selector: {matchLabels: {k8s-app: konnectivity-agent}}
  template:
    metadata: {labels: {k8s-app: konnectivity-agent}}
    spec:
      serviceAccountName: konnectivity-agent
      containers:
      - name: agent
        image: registry.k8s.io/kas-network-proxy/proxy-agent:v0.33.0
        command: [/proxy-agent]
        args:
        - --proxy-server-host=konnectivity-server
        - --proxy-server-port=8132
        - --service-account-token-path=/var/run/secrets/tokens/token
        readinessProbe:
          httpGet: {port: 8093, path: /readyz}
        volumeMounts: [{name: token, mountPath: /var/run/secrets/tokens}]
      volumes:
      - name: token
        projected:
          sources: [{serviceAccountToken: {path: token, audience: "system:konnectivity-server"}}]
