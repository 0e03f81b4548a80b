# A Node without a machine, and what a kubelet and a storage driver would publish for it.
apiVersion: v1
kind: Node
metadata: {name: NAME, labels: {topology.kubernetes.io/zone: zone-a, spare: NAME}}
spec: {taints: [{key: spare, value: "1", effect: NoSchedule}]}
status:
  capacity: {cpu: "2", memory: 4Gi, pods: "10"}
  allocatable: {cpu: "2", memory: 4Gi, pods: "10"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-01T00:00:00Z"}]
  addresses: [{type: InternalIP, address: 10.0.9.9}]
  images: [{names: ["docker.io/library/nginx:1.27"], sizeBytes: 1000}]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: NAME, namespace: kube-node-lease}
spec: {holderIdentity: NAME, leaseDurationSeconds: 40, renewTime: "2026-01-01T00:00:00.000000Z"}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: NAME}
spec: {drivers: [{name: csi.orrery.dev, nodeID: NAME, allocatable: {count: 4}}]}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: NAME}
storageClassName: zonal
capacity: 10Gi
nodeTopology: {}
---
apiVersion: v1
kind: Pod
metadata: {name: NAME}
spec:
  nodeSelector: {spare: NAME}
  tolerations: [{operator: Exists}]
  containers: [{name: web, image: nginx:1.27, resources: {requests: {cpu: 10m}}}]
