# Rights and a share of the API server for the account of a Pod that calls it.
apiVersion: v1
kind: ServiceAccount
metadata: {name: NAME}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: NAME}
rules: [{apiGroups: [""], resources: [configmaps], verbs: [list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: NAME}
subjects: [{kind: ServiceAccount, name: NAME, namespace: default}]
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: NAME}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: NAME}
spec:
  type: Limited
  limited: {nominalConcurrencyShares: 5, limitResponse: {type: Queue, queuing: {queues: 8, handSize: 2, queueLengthLimit: 10}}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: NAME}
spec:
  priorityLevelConfiguration: {name: NAME}
  distinguisherMethod: {type: ByUser}
  rules:
    - subjects: [{kind: ServiceAccount, serviceAccount: {name: NAME, namespace: default}}]
      resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: NAME}
spec:
  serviceAccountName: NAME
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: curlimages/curl
      command:
        - sh
        - -c
        - |
          while sleep 10; do
            curl -sk -m 5 -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" \
              "https://kubernetes/api/v1/namespaces/default/configmaps?limit=1"
          done
---
apiVersion: v1
kind: Event
metadata: {name: NAME}
involvedObject: {apiVersion: v1, kind: Pod, namespace: default, name: NAME}
type: Warning
reason: Note
message: written by hand
count: 1
lastTimestamp: "2026-01-01T00:00:00Z"
