"""The role of each controller: kube-controller-manager runs it as the ServiceAccount of this name in ``kube-system``,
with no other permissions (--use-service-account-credentials)."""

from __future__ import annotations

from orrery.apiserver.policy.rules import EVENTS, READ, READ_UPDATE, Rules, rule

_OWNED = "create delete get list patch update watch"
_PODS = rule("create delete list patch watch", "pods")
_BATCH, _CERTIFICATES, _STORAGE = "batch", "certificates.k8s.io", "storage.k8s.io"
_RBAC, _RESOURCES, _NETWORK = "rbac.authorization.k8s.io", "resource.k8s.io", "networking.k8s.io"
_ADMISSION, _REQUESTS, _SLICES = "admissionregistration.k8s.io", "certificatesigningrequests", "endpointslices"
_SIGNER_NAMES = (
    "kubernetes.io/kube-apiserver-client kubernetes.io/kube-apiserver-client-kubelet kubernetes.io/kubelet-serving "
    "kubernetes.io/legacy-unknown"
)


def _workload(plural: str, groups: str, verbs: str) -> Rules:
    """What the controller of a workload does with the objects themselves."""
    return (
        rule(verbs, plural, groups), rule("update", f"{plural}/status", groups),
        rule("update", f"{plural}/finalizers", groups),
    )


_WITHOUT_EVENTS: dict[str, Rules] = {
    "clusterrole-aggregation-controller": (rule("escalate get list patch update watch", "clusterroles", _RBAC),),
    "legacy-service-account-token-cleaner": (
        rule("get", "configmaps", names="kube-apiserver-legacy-service-account-token-tracking"),
        rule("delete patch", "secrets"),
    ),
    "podcertificaterequestcleaner": (rule("delete get list watch", "podcertificaterequests", _CERTIFICATES),),
    "storage-version-migrator-controller": (
        rule("list patch", "*", "*"),
        rule("get", "customresourcedefinitions", "apiextensions.k8s.io"),
        rule("patch", "customresourcedefinitions/status", "apiextensions.k8s.io"),
        rule("update", "storageversionmigrations/status", "storagemigration.k8s.io"),
    ),
    "namespace-controller": (
        rule("delete get list watch", "namespaces"),
        rule("update", "namespaces/finalize namespaces/status"),
        rule("delete deletecollection get list watch", "*", "*"),
    ),
    "pod-garbage-collector": (
        rule("delete list watch", "pods"), rule(READ, "nodes"), rule("patch", "pods/status"),
    ),
}

_WITH_EVENTS: dict[str, Rules] = {
    "attachdetach-controller": (
        rule("list watch", "persistentvolumeclaims persistentvolumes"),
        rule(READ, "nodes"),
        rule("patch update", "nodes/status"),
        rule("list watch", "pods"),
        rule("create delete get list watch", "volumeattachments", _STORAGE),
        rule(READ, "csidrivers", _STORAGE),
        rule(READ, "csinodes", _STORAGE),
    ),
    "certificate-controller": (
        rule("delete get list watch", _REQUESTS, _CERTIFICATES),
        rule("update", f"{_REQUESTS}/approval {_REQUESTS}/status", _CERTIFICATES),
        rule("approve", "signers", _CERTIFICATES, names="kubernetes.io/kube-apiserver-client-kubelet"),
        rule("sign", "signers", _CERTIFICATES, names=_SIGNER_NAMES),
        rule("create", "subjectaccessreviews", "authorization.k8s.io"),
    ),
    "cronjob-controller": (
        rule("get list update watch", "cronjobs", _BATCH),
        rule(_OWNED, "jobs", _BATCH),
        rule("update", "cronjobs/status", _BATCH),
        rule("update", "cronjobs/finalizers", _BATCH),
        rule("delete list watch", "pods"),
    ),
    "daemon-set-controller": (
        *_workload("daemonsets", "apps,extensions", READ),
        rule("list watch", "nodes"),
        _PODS,
        rule("create", "pods/binding"),
        rule(_OWNED, "controllerrevisions", "apps"),
    ),
    "deployment-controller": (
        *_workload("deployments", "apps,extensions", "get list update watch"),
        rule(_OWNED, "replicasets", "apps,extensions"),
        rule("get list update watch", "pods"),
    ),
    "device-taint-eviction-controller": (
        rule("delete get list watch", "pods"),
        rule("patch update", "pods/status"),
        rule(READ, "resourceclaims", _RESOURCES),
        rule(READ, "resourceslices", _RESOURCES),
        rule(READ, "deviceclasses", _RESOURCES),
        rule(READ, "devicetaintrules", _RESOURCES),
        rule("patch update", "devicetaintrules/status", _RESOURCES),
    ),
    "disruption-controller": (
        rule(READ, "deployments", "apps,extensions"),
        rule(READ, "replicasets", "apps,extensions"),
        rule(READ, "replicationcontrollers"),
        rule(READ, "poddisruptionbudgets", "policy"),
        rule(READ, "statefulsets", "apps"),
        rule("update", "poddisruptionbudgets/status", "policy"),
        rule("patch update", "pods/status"),
        rule("get", "*/scale", "*"),
    ),
    "endpoint-controller": (
        rule(READ, "pods services"),
        rule("create delete get list update watch", "endpoints"),
        rule("create", "endpoints/restricted"),
    ),
    "endpointslice-controller": (
        rule(READ, "nodes pods services"),
        rule("update", "services/finalizers"),
        rule("create delete get list update watch", _SLICES, "discovery.k8s.io"),
    ),
    "endpointslicemirroring-controller": (
        rule(READ, "endpoints services"),
        rule("update", "services/finalizers"),
        rule("update", "endpoints/finalizers"),
        rule("create delete get list update watch", _SLICES, "discovery.k8s.io"),
    ),
    "ephemeral-volume-controller": (
        rule(READ, "pods"), rule("update", "pods/finalizers"), rule("create get list watch", "persistentvolumeclaims"),
    ),
    "expand-controller": (
        rule(READ_UPDATE, "persistentvolumes"),
        rule("patch update", "persistentvolumeclaims/status"),
        rule(READ, "persistentvolumeclaims"),
    ),
    "generic-garbage-collector": (rule("delete get list patch update watch", "*", "*"),),
    "horizontal-pod-autoscaler": (
        rule(READ, "horizontalpodautoscalers", "autoscaling"),
        rule("update", "horizontalpodautoscalers/status", "autoscaling"),
        rule("get update", "*/scale", "*"),
        rule("list watch", "pods"),
        rule("list watch", "pods", "metrics.k8s.io"),
        rule(READ, "*", "custom.metrics.k8s.io"),
        rule(READ, "*", "external.metrics.k8s.io"),
    ),
    "job-controller": (*_workload("jobs", _BATCH, READ_UPDATE), _PODS),
    "kube-apiserver-serving-clustertrustbundle-publisher": (
        rule("attest", "signers", _CERTIFICATES, names="kubernetes.io/kube-apiserver-serving"),
        rule("create delete list update watch", "clustertrustbundles", _CERTIFICATES),
    ),
    "node-controller": (
        rule("delete get list patch update watch", "nodes"),
        rule("patch update", "nodes/status"),
        rule("patch update", "pods/status"),
        rule("delete get list watch", "pods"),
        rule(READ, "leases", "coordination.k8s.io"),
    ),
    "persistent-volume-binder": (
        rule("create delete get list update watch", "persistentvolumes"),
        rule("update", "persistentvolumes/status"),
        rule("get list update watch", "persistentvolumeclaims"),
        rule("update", "persistentvolumeclaims/status"),
        rule("create delete get list watch", "pods"),
        rule(READ, "storageclasses", _STORAGE),
        rule("list watch", "nodes"),
        rule("watch", "events"),
    ),
    "pv-protection-controller": (rule("get list update watch", "persistentvolumes"),),
    "pvc-protection-controller": (
        rule("get list update watch", "persistentvolumeclaims"), rule("update", "persistentvolumeclaims/status"),
        rule(READ, "pods"),
    ),
    "replicaset-controller": (*_workload("replicasets", "apps,extensions", "get list update watch"), _PODS),
    "replication-controller": (*_workload("replicationcontrollers", "", "get list update watch"), _PODS),
    "resource-claim-controller": (
        rule(READ, "pods"),
        rule("update", "pods/finalizers"),
        rule("create delete get list watch", "resourceclaims", _RESOURCES),
        rule("patch update", "resourceclaims resourceclaims/status", _RESOURCES),
        rule("patch update", "pods/status"),
        rule("patch update", "resourceclaims/binding", _RESOURCES),
    ),
    "resourcequota-controller": (rule("list watch", "*", "*"), rule("update", "resourcequotas/status")),
    "root-ca-cert-publisher": (rule("create update", "configmaps"),),
    "route-controller": (rule("list watch", "nodes"), rule("patch", "nodes/status")),
    "selinux-warning-controller": (
        rule(READ, "persistentvolumes"), rule(READ, "persistentvolumeclaims"), rule(READ, "pods"),
        rule(READ, "csidrivers", _STORAGE),
    ),
    "service-account-controller": (rule("create", "serviceaccounts"),),
    "service-cidrs-controller": (
        rule(READ_UPDATE, "servicecidrs", _NETWORK),
        rule("patch update", "servicecidrs/finalizers", _NETWORK),
        rule("patch update", "servicecidrs/status", _NETWORK),
        rule(READ, "ipaddresses", _NETWORK),
    ),
    "service-controller": (
        rule(READ, "services"), rule("patch update", "services/status"), rule("list watch", "nodes"),
    ),
    "statefulset-controller": (
        *_workload("statefulsets", "apps", READ),
        rule("list watch", "pods"),
        rule("create delete get patch update", "pods"),
        rule(_OWNED, "controllerrevisions", "apps"),
        rule("create get list watch", "persistentvolumeclaims"),
        rule("delete update", "persistentvolumeclaims"),
        rule("update", "pods/finalizers"),
    ),
    "ttl-after-finished-controller": (rule("delete get list watch", "jobs", _BATCH),),
    "ttl-controller": (rule("list patch update watch", "nodes"),),
    "validatingadmissionpolicy-status-controller": (
        rule(READ, "validatingadmissionpolicies", _ADMISSION),
        rule("get patch update", "validatingadmissionpolicies/status", _ADMISSION),
    ),
    "volumeattributesclass-protection-controller": (
        rule(READ, "persistentvolumeclaims"), rule(READ, "persistentvolumes"),
        rule("get list update watch", "volumeattributesclasses", _STORAGE),
    ),
}

CONTROLLER_ROLES: dict[str, Rules] = {
    **_WITHOUT_EVENTS, **{name: (*rules, EVENTS) for name, rules in _WITH_EVENTS.items()},
}
