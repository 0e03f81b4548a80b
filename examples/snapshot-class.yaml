# The default class of snapshots for the driver in examples/storage.yaml: apply examples/snapshots.yaml first.
#
#   kubectl apply -f examples/snapshot-class.yaml
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: usual
  annotations: {snapshot.storage.kubernetes.io/is-default-class: "true"}
driver: csi.orrery.dev
deletionPolicy: Delete
