# What runs in the tested cluster: a CSI driver, one workload of each kind, and what stands in front of them.
apiVersion: v1
kind: ServiceAccount
metadata: {name: csi, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi}
subjects: [{kind: ServiceAccount, name: csi, namespace: kube-system}]
roleRef: {kind: ClusterRole, name: cluster-admin, apiGroup: rbac.authorization.k8s.io}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: csi.orrery.dev}
spec: {attachRequired: true}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disks}
provisioner: csi.orrery.dev
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: csi-node, namespace: kube-system}
spec:
  selector: {matchLabels: {app: csi-node}}
  template:
    metadata: {labels: {app: csi-node}}
    spec:
      serviceAccountName: csi
      hostNetwork: true
      containers:
        - name: csi-driver
          image: orrery.dev/csi-driver:v1.0.0
          args: [node]
          volumeMounts: [{name: socket, mountPath: /csi}]
        - name: registrar
          image: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.15.0
          args: [--csi-address=/csi/csi.sock, --kubelet-registration-path=/var/lib/kubelet/plugins/csi.orrery.dev/csi.sock]
          volumeMounts: [{name: socket, mountPath: /csi}, {name: registration, mountPath: /registration}]
      volumes:
        - {name: socket, hostPath: {path: /var/lib/kubelet/plugins/csi.orrery.dev, type: DirectoryOrCreate}}
        - {name: registration, hostPath: {path: /var/lib/kubelet/plugins_registry, type: Directory}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: csi-controller, namespace: kube-system}
spec:
  selector: {matchLabels: {app: csi-controller}}
  template:
    metadata: {labels: {app: csi-controller}}
    spec:
      serviceAccountName: csi
      containers:
        - name: csi-provisioner
          image: registry.k8s.io/sig-storage/csi-provisioner:v6.0.0
          volumeMounts: [{name: socket, mountPath: /csi}]
        - name: csi-attacher
          image: registry.k8s.io/sig-storage/csi-attacher:v4.10.0
          volumeMounts: [{name: socket, mountPath: /csi}]
        - name: csi-driver
          image: orrery.dev/csi-driver:v1.0.0
          args: [controller]
          volumeMounts: [{name: socket, mountPath: /csi}]
      volumes: [{name: socket, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, tier: front}}
    spec:
      terminationGracePeriodSeconds: 5
      containers: [{name: web, image: nginx:1.27, readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}}]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: default}
spec: {type: NodePort, selector: {tier: front}, ports: [{port: 80}]}
---
# The size of this one never changes: only evictions, which its budget limits, and faults take Pods away.
apiVersion: apps/v1
kind: Deployment
metadata: {name: guarded, namespace: default}
spec:
  replicas: 4
  selector: {matchLabels: {app: guarded}}
  template:
    metadata: {labels: {app: guarded}}
    spec:
      terminationGracePeriodSeconds: 5
      containers: [{name: web, image: nginx:1.27}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: guarded, namespace: default}
spec: {minAvailable: 3, selector: {matchLabels: {app: guarded}}}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: default}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: default}
spec:
  serviceName: db
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 5
      containers: [{name: redis, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: peers, namespace: default}
spec:
  serviceName: db
  replicas: 4
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: peers}}
  template:
    metadata: {labels: {app: peers}}
    spec:
      terminationGracePeriodSeconds: 5
      containers: [{name: redis, image: redis}]
---
# Its Pods run on different nodes, and share a volume that only one node can have at a time.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: sums, namespace: default}
spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: sums, namespace: default}
spec:
  completions: 5
  parallelism: 2
  backoffLimit: 100
  template:
    metadata: {labels: {app: sums}}
    spec:
      restartPolicy: OnFailure
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: sums}}}
      containers:
        - {name: sum, image: busybox, command: [sleep, "5"], volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, persistentVolumeClaim: {claimName: sums}}]
---
# The Service web covers this Pod too, which never becomes ready.
apiVersion: v1
kind: Pod
metadata: {name: unready, namespace: default, labels: {tier: front}}
spec: {containers: [{name: web, image: nginx:1.27, readinessProbe: {httpGet: {port: 81}}}]}
---
# It ends while people already change other things.
apiVersion: v1
kind: Pod
metadata: {name: errand, namespace: default}
spec:
  nodeName: worker-1
  restartPolicy: Never
  containers: [{name: wait, image: busybox, command: [sleep, "80"]}]
