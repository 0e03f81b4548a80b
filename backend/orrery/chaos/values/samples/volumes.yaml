# A volume that exists beforehand, and one that can grow.
apiVersion: v1
kind: PersistentVolume
metadata: {name: NAME}
spec: {storageClassName: NAME, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/NAME}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME}
spec: {storageClassName: NAME, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME-disk}
spec: {storageClassName: zonal, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: NAME}
spec:
  template:
    metadata: {labels: {app: NAME}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: writer
          image: busybox:1.36
          command: [sh, -c, "date > /a/now; date > /b/now; df -h; sleep 3600"]
          volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]
      volumes:
        - {name: a, persistentVolumeClaim: {claimName: NAME}}
        - {name: b, persistentVolumeClaim: {claimName: NAME-disk}}
