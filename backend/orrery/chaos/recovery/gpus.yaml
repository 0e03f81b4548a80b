# A device plugin and a DRA driver on every worker, and for each a Deployment that needs it once it is scaled up.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: device-plugin, namespace: kube-system}
spec:
  selector: {matchLabels: {app: device-plugin}}
  template:
    metadata: {labels: {app: device-plugin}}
    spec:
      containers: [{name: plugin, image: "orrery.dev/device-plugin:v1.0.0"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: trainer, namespace: default}
spec:
  replicas: 0
  selector: {matchLabels: {app: trainer}}
  template:
    metadata: {labels: {app: trainer}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - {name: trainer, image: "busybox:1.36", command: [sleep, infinity], resources: {limits: {orrery.dev/gpu: "1"}}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: dra-driver, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: dra-driver}
rules:
  - {apiGroups: [resource.k8s.io], resources: [resourceslices], verbs: ["*"]}
  - {apiGroups: [resource.k8s.io], resources: [resourceclaims], verbs: [get]}
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: dra-driver}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dra-driver}
subjects: [{kind: ServiceAccount, name: dra-driver, namespace: kube-system}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: dra-driver, namespace: kube-system}
spec:
  selector: {matchLabels: {app: dra-driver}}
  template:
    metadata: {labels: {app: dra-driver}}
    spec:
      serviceAccountName: dra-driver
      containers: [{name: driver, image: "orrery.dev/dra-driver:v1.0.0"}]
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: gpu.orrery.dev}
spec:
  selectors: [{cel: {expression: 'device.driver == "gpu.orrery.dev"'}}]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: gpu, namespace: default}
spec:
  spec:
    devices:
      requests: [{name: gpu, exactly: {deviceClassName: gpu.orrery.dev}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: claimer, namespace: default}
spec:
  replicas: 0
  selector: {matchLabels: {app: claimer}}
  template:
    metadata: {labels: {app: claimer}}
    spec:
      terminationGracePeriodSeconds: 1
      resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]
      containers:
        - {name: claimer, image: "busybox:1.36", command: [sleep, infinity], resources: {claims: [{name: gpu}]}}
