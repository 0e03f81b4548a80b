# Bytes that components read: a token, a registry's password, variables, files, and an Ingress's certificate.
apiVersion: v1
kind: Secret
metadata: {name: NAME-token, annotations: {kubernetes.io/service-account.name: default}}
type: kubernetes.io/service-account-token
data: {token: YQ==}
---
apiVersion: v1
kind: Secret
metadata: {name: NAME-tls}
type: kubernetes.io/tls
data: {tls.crt: YQ==, tls.key: YQ==}
---
apiVersion: v1
kind: Secret
metadata: {name: NAME-registry}
type: kubernetes.io/dockerconfigjson
data: {.dockerconfigjson: e30=}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME}
binaryData: {default.conf: IyBh}
---
apiVersion: v1
kind: Pod
metadata: {name: NAME}
spec:
  imagePullSecrets: [{name: NAME-registry}]
  containers:
    - name: web
      image: nginx:1.27
      envFrom: [{secretRef: {name: NAME-token}}]
      volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]
      readinessProbe: {exec: {command: [sh, -c, "env; cat /etc/nginx/conf.d/*; false"]}}
  volumes: [{name: site, configMap: {name: NAME}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: NAME}
spec:
  ingressClassName: nginx
  tls: [{hosts: [NAME.example.com], secretName: NAME-tls}]
  defaultBackend: {service: {name: NAME, port: {number: 80}}}
