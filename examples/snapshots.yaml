# Snapshots of volumes: apply examples/storage.yaml first.
# - three custom resources: VolumeSnapshot, VolumeSnapshotContent and VolumeSnapshotClass
# - snapshot-controller: creates the content of each snapshot
# - csi-snapshotter: has the driver take the snapshot
#
# A VolumeSnapshotClass needs its definition from this file, so it has a file of its own.
#
#   kubectl apply -f examples/snapshots.yaml
#   kubectl apply -f examples/snapshot-class.yaml
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: volumesnapshots.snapshot.storage.k8s.io
  annotations: {api-approved.kubernetes.io: "https://github.com/kubernetes-csi/external-snapshotter/pull/814"}
spec:
  group: snapshot.storage.k8s.io
  scope: Namespaced
  names: {plural: volumesnapshots, singular: volumesnapshot, kind: VolumeSnapshot, shortNames: [vs]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: ReadyToUse, type: boolean, jsonPath: .status.readyToUse}
        - {name: SourcePVC, type: string, jsonPath: .spec.source.persistentVolumeClaimName}
        - {name: SourceSnapshotContent, type: string, jsonPath: .spec.source.volumeSnapshotContentName}
        - {name: RestoreSize, type: string, jsonPath: .status.restoreSize}
        - {name: SnapshotClass, type: string, jsonPath: .spec.volumeSnapshotClassName}
        - {name: SnapshotContent, type: string, jsonPath: .status.boundVolumeSnapshotContentName}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [source]
              properties:
                volumeSnapshotClassName: {type: string}
                source:
                  type: object
                  properties:
                    persistentVolumeClaimName: {type: string}
                    volumeSnapshotContentName: {type: string}
                  x-kubernetes-validations:
                    - rule: has(self.volumeSnapshotContentName) != has(self.persistentVolumeClaimName)
                      message: exactly one of volumeSnapshotContentName and persistentVolumeClaimName must be set
                    - rule: self == oldSelf
                      message: source is immutable
            status:
              type: object
              properties:
                boundVolumeSnapshotContentName: {type: string}
                creationTime: {type: string, format: date-time}
                readyToUse: {type: boolean}
                restoreSize: {x-kubernetes-int-or-string: true}
                error:
                  type: object
                  properties: {message: {type: string}, time: {type: string, format: date-time}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: volumesnapshotcontents.snapshot.storage.k8s.io
  annotations: {api-approved.kubernetes.io: "https://github.com/kubernetes-csi/external-snapshotter/pull/814"}
spec:
  group: snapshot.storage.k8s.io
  scope: Cluster
  names: {plural: volumesnapshotcontents, singular: volumesnapshotcontent, kind: VolumeSnapshotContent, shortNames: [vsc]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: ReadyToUse, type: boolean, jsonPath: .status.readyToUse}
        - {name: DeletionPolicy, type: string, jsonPath: .spec.deletionPolicy}
        - {name: Driver, type: string, jsonPath: .spec.driver}
        - {name: VolumeSnapshot, type: string, jsonPath: .spec.volumeSnapshotRef.name}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [deletionPolicy, driver, source, volumeSnapshotRef]
              properties:
                deletionPolicy: {type: string, enum: [Delete, Retain]}
                driver: {type: string}
                sourceVolumeMode: {type: string}
                volumeSnapshotClassName: {type: string}
                source:
                  type: object
                  properties: {snapshotHandle: {type: string}, volumeHandle: {type: string}}
                  x-kubernetes-validations:
                    - rule: has(self.volumeHandle) != has(self.snapshotHandle)
                      message: exactly one of volumeHandle and snapshotHandle must be set
                volumeSnapshotRef:
                  type: object
                  required: [name, namespace]
                  properties:
                    apiVersion: {type: string}
                    kind: {type: string}
                    name: {type: string}
                    namespace: {type: string}
                    resourceVersion: {type: string}
                    uid: {type: string}
            status:
              type: object
              properties:
                snapshotHandle: {type: string}
                creationTime: {type: integer, format: int64}
                readyToUse: {type: boolean}
                restoreSize: {type: integer, format: int64}
                error:
                  type: object
                  properties: {message: {type: string}, time: {type: string, format: date-time}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: volumesnapshotclasses.snapshot.storage.k8s.io
  annotations: {api-approved.kubernetes.io: "https://github.com/kubernetes-csi/external-snapshotter/pull/814"}
spec:
  group: snapshot.storage.k8s.io
  scope: Cluster
  names: {plural: volumesnapshotclasses, singular: volumesnapshotclass, kind: VolumeSnapshotClass, shortNames: [vsclass]}
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Driver, type: string, jsonPath: .driver}
        - {name: DeletionPolicy, type: string, jsonPath: .deletionPolicy}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          required: [deletionPolicy, driver]
          properties:
            driver: {type: string}
            deletionPolicy: {type: string, enum: [Delete, Retain]}
            parameters: {type: object, additionalProperties: {type: string}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: snapshots, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: snapshots}
rules:
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, watch, update]}
  - {apiGroups: [""], resources: [events], verbs: [create, update, patch]}
  - apiGroups: [snapshot.storage.k8s.io]
    resources: ["*"]
    verbs: [get, list, watch, create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: snapshots}
subjects: [{kind: ServiceAccount, name: snapshots, namespace: kube-system}]
roleRef: {kind: ClusterRole, name: snapshots, apiGroup: rbac.authorization.k8s.io}
---
# The provisioner reads the snapshot that a claim names as its dataSource.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: snapshot-reader}
rules:
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots, volumesnapshotcontents], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: snapshot-reader}
subjects: [{kind: ServiceAccount, name: csi-provisioner, namespace: kube-system}]
roleRef: {kind: ClusterRole, name: snapshot-reader, apiGroup: rbac.authorization.k8s.io}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: snapshots, namespace: kube-system}
spec:
  selector: {matchLabels: {app: snapshots}}
  template:
    metadata: {labels: {app: snapshots}}
    spec:
      serviceAccountName: snapshots
      containers:
        - name: snapshot-controller
          image: registry.k8s.io/sig-storage/snapshot-controller:v8.4.0
        - name: csi-snapshotter
          image: registry.k8s.io/sig-storage/csi-snapshotter:v8.4.0
          args: [--driver-name=csi.orrery.dev]
        - name: csi-driver
          image: orrery.dev/csi-driver:v1.0.0
          args: [controller]
