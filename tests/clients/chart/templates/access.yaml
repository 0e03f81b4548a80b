apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list, watch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{kind: ServiceAccount, name: {{ .Release.Name }}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ .Release.Name }}-nodes}
rules: [{apiGroups: [""], resources: [nodes], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ .Release.Name }}-nodes}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .Release.Name }}-nodes}
subjects: [{kind: ServiceAccount, name: {{ .Release.Name }}, namespace: {{ .Release.Namespace }}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: {{ .Release.Name }}}
webhooks:
- name: check.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  clientConfig: {service: {name: missing, namespace: {{ .Release.Namespace }}}}
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [gardens]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: {{ .Release.Name }}}
webhooks:
- name: change.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  clientConfig: {service: {name: missing, namespace: {{ .Release.Namespace }}}}
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [UPDATE], resources: [gardens]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: {{ .Release.Name }}}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [gardens]}]}
  validations: [{expression: "object.spec.size < 10", message: "a small garden, please"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: {{ .Release.Name }}}
spec: {policyName: {{ .Release.Name }}, validationActions: [Deny]}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: {{ .Release.Name }}}
handler: runsc
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: {{ .Release.Name }}}
spec: {type: Limited, limited: {nominalConcurrencyShares: 5, limitResponse: {type: Reject}}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: {{ .Release.Name }}}
spec:
  matchingPrecedence: 5000
  priorityLevelConfiguration: {name: {{ .Release.Name }}}
  rules:
  - subjects: [{kind: ServiceAccount, serviceAccount: {name: {{ .Release.Name }}, namespace: {{ .Release.Namespace }}}}]
    resourceRules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"], namespaces: ["*"]}]
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: {{ .Release.Name }}}
spec: {selectors: [{cel: {expression: 'device.driver == "gpu.example.com"'}}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: gpu}
spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: {{ .Release.Name }}}}]}}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: gpu}
spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: {{ .Release.Name }}}}]}}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: {{ .Release.Name }}}
spec:
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIT01IVUNBUUF3RXpFUk1BOEdBMVVFQXd3SVoyRnlaR1Z1WlhJd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqTwpQUU1CQndOQ0FBUnc4Yml3bTB0bVY4SXBEYVhuN0QrL3hXejlVNTJEZXJBT2tpMDhuZlg3cE1VV3UwZEVvTU1sCnV5LzBBVWo5M0ZRYXJhbGNrWDF2YmRyVjNyYm8wWGgrb0FBd0NnWUlLb1pJemowRUF3SURTUUF3UmdJaEFNYlgKNTVaOXdFMmZuelMwRURNblRHT0xmandIUVA3d2xndHdjRmRUWHRUV0FpRUF3NllzS3pmR0EzeHYxelRYYmNRbwpYcml0VVFUNTVQSVk4YWR1RFpEVlRmYz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: flavours}
spec:
  selector: {matchLabels: {app: flavours}}
  template:
    metadata: {labels: {app: flavours}}
    spec:
      containers:
      - {name: server, image: orrery/extension-apiserver, args: [--group=ice.example.com, --kind=Flavour, --object=mint]}
---
apiVersion: v1
kind: Service
metadata: {name: flavours}
spec: {selector: {app: flavours}, ports: [{port: 443, targetPort: 8443}]}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.ice.example.com}
spec:
  group: ice.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 10
  insecureSkipTLSVerify: true
  service: {name: flavours, namespace: {{ .Release.Namespace }}}
