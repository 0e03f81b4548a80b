"""Default ClusterRoles of the cluster's components."""

from __future__ import annotations

from orrery.apiserver.policy.rules import EVENTS, READ, READ_UPDATE, READ_WRITE, REVIEWS, Rules, rule

_CERTIFICATES = "certificates.k8s.io"
_REQUESTS = "certificatesigningrequests"
_LEASES = "coordination.k8s.io"
_STORAGE, _DEVICES = "storage.k8s.io", "resource.k8s.io"
_SIGNERS = {
    "legacy-unknown": "kubernetes.io/legacy-unknown", "kubelet-serving": "kubernetes.io/kubelet-serving",
    "kube-apiserver-client": "kubernetes.io/kube-apiserver-client",
    "kube-apiserver-client-kubelet": "kubernetes.io/kube-apiserver-client-kubelet",
}

# What the Node authorizer allows a kubelet, within the limits of ``authorization/node.py``.
NODE_RULES: Rules = (
    *REVIEWS,
    rule("create", "localsubjectaccessreviews", "authorization.k8s.io"),
    rule(READ, "services"),
    rule("create get list watch", "nodes"),
    rule("patch update", "nodes/status"),
    rule("patch update", "nodes"),
    EVENTS,
    rule(READ, "pods"),
    rule("create delete", "pods"),
    rule("patch update", "pods/status"),
    rule("create", "pods/eviction"),
    rule(READ, "configmaps secrets"),
    rule("get", "persistentvolumeclaims persistentvolumes"),
    rule("get", "endpoints"),
    rule("create get list watch", _REQUESTS, _CERTIFICATES),
    rule("create delete get patch update", "leases", _LEASES),
    rule("get", "volumeattachments", _STORAGE),
    rule("get patch update", "persistentvolumeclaims/status"),
    rule("create", "serviceaccounts/token"),
    rule(READ, "csidrivers", _STORAGE),
    rule("create delete get patch update", "csinodes", _STORAGE),
    rule(READ, "runtimeclasses", "node.k8s.io"),
    rule("get", "resourceclaims", "resource.k8s.io"),
    rule("deletecollection", "resourceslices", "resource.k8s.io"),
    rule(READ, "clustertrustbundles", _CERTIFICATES),
    rule("get", "serviceaccounts"),
    rule("create get list watch", "podcertificaterequests", _CERTIFICATES),
)

_SCHEDULER: Rules = (
    EVENTS,
    rule("create", "leases", _LEASES),
    rule("get list update watch", "leases", _LEASES, names="kube-scheduler"),
    rule(READ_WRITE, "leasecandidates", _LEASES),
    rule(READ, "nodes"),
    rule("delete get list watch", "pods"),
    rule("create", "bindings pods/binding"),
    rule("patch update", "pods/status"),
    rule(READ, "replicationcontrollers services"),
    rule(READ, "replicasets", "apps,extensions"),
    rule(READ, "statefulsets", "apps"),
    rule(READ, "poddisruptionbudgets", "policy"),
    rule(READ, "persistentvolumeclaims persistentvolumes"),
    *REVIEWS,
    rule(READ, "csinodes", _STORAGE),
    rule(READ, "namespaces"),
    rule(READ, "csidrivers", _STORAGE),
    rule(READ, "csistoragecapacities", _STORAGE),
    rule(READ, "volumeattachments", _STORAGE),
    rule(READ, "deviceclasses", _DEVICES),
    rule(READ, "devicetaintrules", _DEVICES),
    rule(READ_UPDATE, "resourceclaims", _DEVICES),
    rule(READ_UPDATE, "resourceclaims/status", _DEVICES),
    rule("update", "pods/finalizers"),
    rule(READ, "resourceslices", _DEVICES),
    rule("create delete", "resourceclaims", _DEVICES),
    rule("patch update", "resourceclaims/binding", _DEVICES),
)

_CONTROLLER_MANAGER: Rules = (
    EVENTS,
    rule("create", "leases", _LEASES),
    rule("get update", "leases", _LEASES, names="kube-controller-manager"),
    rule("create", "secrets serviceaccounts"),
    rule("delete", "secrets"),
    rule("get", "configmaps namespaces secrets serviceaccounts"),
    rule("update", "secrets serviceaccounts"),
    *REVIEWS,
    rule("list watch", "*", "*"),
    rule("create", "serviceaccounts/token"),
)

COMPONENTS: dict[str, Rules] = {
    "system:heapster": (rule(READ, "events namespaces nodes pods"), rule(READ, "deployments", "extensions")),
    "system:node": NODE_RULES,
    "system:node-problem-detector": (rule("get", "nodes"), rule("patch", "nodes/status"), EVENTS),
    "system:kubelet-api-admin": (
        rule(READ, "nodes"),
        rule("proxy", "nodes"),
        rule("*", "nodes/log nodes/metrics nodes/proxy nodes/stats"),
        rule("*", "nodes/configz nodes/healthz nodes/pods"),
    ),
    "system:node-bootstrapper": (rule("create get list watch", _REQUESTS, _CERTIFICATES),),
    "system:auth-delegator": REVIEWS,
    "system:kube-aggregator": (rule(READ, "endpoints services"),),
    "system:kube-controller-manager": _CONTROLLER_MANAGER,
    "system:kube-dns": (rule("list watch", "endpoints services"),),
    "system:persistent-volume-provisioner": (
        rule("create delete get list watch", "persistentvolumes"),
        rule("get list update watch", "persistentvolumeclaims"),
        rule(READ, "storageclasses", _STORAGE),
        rule("watch", "events"),
        EVENTS,
    ),
    "system:certificates.k8s.io:certificatesigningrequests:nodeclient": (
        rule("create", f"{_REQUESTS}/nodeclient", _CERTIFICATES),
    ),
    "system:certificates.k8s.io:certificatesigningrequests:selfnodeclient": (
        rule("create", f"{_REQUESTS}/selfnodeclient", _CERTIFICATES),
    ),
    "system:volume-scheduler": (
        rule(READ_UPDATE, "persistentvolumes"),
        rule(READ, "storageclasses", _STORAGE),
        rule(READ_UPDATE, "persistentvolumeclaims"),
    ),
    **{
        f"system:certificates.k8s.io:{name}-approver": (rule("approve", "signers", _CERTIFICATES, names=signer),)
        for name, signer in _SIGNERS.items()
    },
    "system:node-proxier": (
        rule("list watch", "endpoints services"),
        rule(READ, "nodes"),
        EVENTS,
        rule("list watch", "endpointslices", "discovery.k8s.io"),
        rule("list watch", "servicecidrs", "networking.k8s.io"),
    ),
    "system:kube-scheduler": _SCHEDULER,
    "system:cluster-trust-bundle-discovery": (rule(READ, "clustertrustbundles", _CERTIFICATES),),
}

