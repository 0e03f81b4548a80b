# A Pod with each kind of volume that needs no storage.
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME}
data: {level: "1"}
---
apiVersion: v1
kind: Secret
metadata: {name: NAME}
stringData: {password: secret}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: NAME}
---
apiVersion: v1
kind: Pod
metadata: {name: NAME, labels: {app: NAME}, annotations: {note: hello}}
spec:
  serviceAccountName: NAME
  terminationGracePeriodSeconds: 2
  containers:
    - name: reader
      image: busybox:1.36
      command: [sh, -c, "ls -l /config /projected; cat /config/* /facts/*; df -h; free; dd if=/dev/zero of=/cache/a bs=1M count=2; sleep 3600"]
      resources:
        requests: {cpu: 10m, memory: 16Mi, ephemeral-storage: 1Mi}
        limits: {cpu: 100m, memory: 32Mi, ephemeral-storage: 100Mi}
      envFrom: [{prefix: A_, configMapRef: {name: NAME}}]
      env:
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: NAME, key: password}}}
        - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
      volumeMounts:
        - {name: config, mountPath: /config}
        - {name: secret, mountPath: /secret}
        - {name: cache, mountPath: /cache}
        - {name: scratch, mountPath: /scratch}
        - {name: facts, mountPath: /facts}
        - {name: projected, mountPath: /projected}
        - {name: host, mountPath: /host}
  volumes:
    - {name: config, configMap: {name: NAME, items: [{key: level, path: level}]}}
    - {name: secret, secret: {secretName: NAME}}
    - {name: cache, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
    - {name: scratch, emptyDir: {sizeLimit: 8Mi}}
    - {name: facts, downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: reader, resource: requests.cpu, divisor: 1m}}]}}
    - {name: projected, projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 3600}}]}}
    - {name: host, hostPath: {path: /var/NAME, type: DirectoryOrCreate}}
