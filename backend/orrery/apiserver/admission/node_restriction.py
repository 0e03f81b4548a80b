"""NodeRestriction: a kubelet may write only its own Node, the Pods bound to it, and mirror Pods."""

from __future__ import annotations

from orrery.apiserver.admission.node_objects import HANDLED, refusal
from orrery.apiserver.admission.plugin import CREATE, DELETE, UPDATE, AdmissionPlugin, Write
from orrery.apiserver.authorization.node import used_by
from orrery.machinery.objects import Document, annotations_of, dig, labels_of, name_of, node_name_of, owners_of, uid_of
from orrery.machinery.resources import NODES, PODCERTIFICATEREQUESTS, PODS, SERVICEACCOUNTS
from orrery.machinery.wire import StatusError

MIRROR = "kubernetes.io/config.mirror"
_WATCHED = ("nodes", "nodes/status", "pods", "pods/status", "pods/eviction")
_RESTRICTED = "node-restriction.kubernetes.io"
_OF_KUBELETS = (
    "kubernetes.io/hostname", "kubernetes.io/arch", "kubernetes.io/os", "topology.kubernetes.io/zone",
    "topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region", "beta.kubernetes.io/instance-type", "beta.kubernetes.io/os",
    "beta.kubernetes.io/arch",
)

_OF_OTHERS = {
    "resourceClaimStatuses": "resource claim statues",  # as Kubernetes spells it
    "extendedResourceClaimStatus": "extended resource claim status",
    "nodeAllocatableResourceClaimStatuses": "node allocatable resource claim statuses",
}


async def _admit(write: Write) -> None:
    exchange = write.exchange
    node = exchange.identity.node
    if not node:
        return
    why = await refusal(write, node) if exchange.info.admitted in HANDLED else _why_not(write, node)
    if why:
        name = exchange.info.name or (name_of(write.new) if write.new is not None else "")
        raise StatusError.forbidden(exchange.resource, name, why)


def _why_not(write: Write, node: str) -> str:
    what = write.exchange.resource.plural
    if what == "nodes":
        wanted = write.exchange.info.name or name_of(write.obj)
        if wanted != node:
            return f'node "{node}" is not allowed to modify node "{wanted}"'
        if write.operation == UPDATE and _taints(write.old) != _taints(write.new):
            return f'node "{node}" is not allowed to modify taints'
        if write.operation == UPDATE and owners_of(write.old or {}) != owners_of(write.obj):
            return f'node "{node}" is not allowed to modify ownerReferences'
        refused = _refused_labels(write)
        why = f'node "{node}" is not allowed to set the following labels'
        why = "is not allowed to modify labels" if write.operation == UPDATE else why
        return f"{why}: {', '.join(refused)}" if refused else ""
    if what == PODCERTIFICATEREQUESTS.plural:
        return _foreign_certificate(write, node)
    if what != "pods":
        return ""
    if write.operation == CREATE and not write.exchange.info.subresource:
        if MIRROR not in annotations_of(write.obj):
            return f'pod does not have "{MIRROR}" annotation, node "{node}" can only create mirror pods'
        if node_name_of(write.obj) != node:
            return f'node "{node}" can only create pods with spec.nodeName set to itself'
        return _wrong_owner(write, node) or _reference(write.obj, node)
    if write.exchange.info.subresource == "eviction":
        info = write.exchange.info
        pod = write.cacher.find(PODS, info.namespace, info.name)
        own = pod is None or node_name_of(pod) == node
        return "" if own else f"node {node} can only evict pods with spec.nodeName set to itself"
    if write.old is not None and node_name_of(write.old) != node:
        verb = "delete" if write.operation == DELETE else "update"
        subject = "pods with" if verb == "delete" else "pod status for pods with"
        return f'node "{node}" can only {verb} {subject} spec.nodeName set to itself'
    if write.operation == UPDATE and labels_of(write.old or {}) != labels_of(write.obj):
        return f'node "{node}" cannot update labels through pod status'
    if write.operation == UPDATE:
        changed = (why for field, why in _OF_OTHERS.items() if dig(write.old, "status", field) != dig(
            write.new, "status", field
        ))
        return next((f'node "{node}" cannot update {why}' for why in changed), "")
    return ""


def _foreign_certificate(write: Write, node: str) -> str:
    """Why the Node may not ask for this certificate: it must be for a Pod that runs there, under its ServiceAccount."""
    spec, find = write.obj.get("spec") or {}, write.cacher.find
    namespace, name = write.exchange.info.namespace, str(spec.get("podName", ""))
    if spec.get("nodeName") != node:
        named = f'PodCertificateRequest.Spec.NodeName="{spec.get("nodeName")}"'
        return f'{named}, which is not the requesting node "{node}"'
    pod = find(PODS, namespace, name)
    if pod is None:
        return f'while retrieving pod "{name}" named in the PodCertificateRequest: pod "{name}" not found'
    if uid_of(pod) != spec.get("podUID"):
        return f'PodCertificateRequest for pod "{name}" contains pod UID ("{spec.get("podUID")}") which differs from ' \
               f'running pod "{uid_of(pod)}"'
    if MIRROR in annotations_of(pod):
        return f'pod "{name}" is a mirror pod, which cannot use PodCertificateRequests'
    if node_name_of(pod) != node:
        return f'PodCertificateRequest for pod "{name}" is not assigned to the requesting node "{node}"'
    account = str(dig(pod, "spec", "serviceAccountName", default=""))
    known = find(SERVICEACCOUNTS, namespace, account)
    if account != spec.get("serviceAccountName") or (known and uid_of(known) != spec.get("serviceAccountUID")):
        return f'PodCertificateRequest for pod "{name}" names another service account than the running pod "{account}"'
    return ""


def _wrong_owner(write: Write, node: str) -> str:
    """Why the mirror Pod does not belong to the Node as it must."""
    owners = write.obj["metadata"].get("ownerReferences") or ()
    if len(owners) > 1:
        return f'node "{node}" can only create pods with a single owner reference set to itself'
    owner = owners[0] if owners else {}
    if (owner.get("apiVersion"), owner.get("kind"), owner.get("name")) != ("v1", "Node", node):
        return f'node "{node}" can only create pods with an owner reference set to itself'
    if not owner.get("controller"):
        return f'node "{node}" can only create pods with a controller owner reference set to itself'
    if owner.get("blockOwnerDeletion"):
        return f'node "{node}" must not set blockOwnerDeletion on an owner reference'
    known = write.cacher.find(NODES, "", node)
    if known is not None and uid_of(known) != owner.get("uid"):
        return f"node {node} UID mismatch: expected {owner.get('uid')} got {uid_of(known)}"
    return ""


def _reference(pod: Document, node: str) -> str:
    """Why the mirror Pod may not be created: with a reference, the Node could read what it names."""
    spec = pod.get("spec") or {}
    sources = [part for one in spec.get("volumes") or () for part in (one.get("projected") or {}).get("sources") or ()]
    found = {
        "a service account": spec.get("serviceAccountName") or any("serviceAccountToken" in one for one in sources),
        "secrets": any(used_by(pod, "secrets")), "configmaps": any(used_by(pod, "configmaps")),
        "clustertrustbundles": any("clusterTrustBundle" in one for one in sources),
        "persistentvolumeclaims": any(used_by(pod, "persistentvolumeclaims")),
        "resourceclaims": spec.get("resourceClaims"),
    }
    what = next((what for what, used in found.items() if used), "")
    return f'node "{node}" can not create pods that reference {what}' if what else ""


def _refused_labels(write: Write) -> list[str]:
    """Changed labels that a kubelet may not choose, since others rely on them to keep Pods apart."""
    new, old = labels_of(write.new or {}), labels_of(write.old or {})
    changed = sorted(key for key in {**new, **old} if new.get(key) != old.get(key))
    if write.operation == CREATE:  # kubeadm or an administrator gives Nodes such labels; here they register with them
        configured = write.tools.node_labels
        changed = [key for key in changed if (name_of(write.obj), key) not in configured]
    return [key for key in changed if _is_reserved(key)]


def _is_reserved(key: str) -> bool:
    domain = key.partition("/")[0] if "/" in key else ""
    if domain == _RESTRICTED or domain.endswith(f".{_RESTRICTED}"):
        return True
    if not any(domain == own or domain.endswith(f".{own}") for own in ("kubernetes.io", "k8s.io")):
        return False
    free = any(domain == own or domain.endswith(f".{own}") for own in ("kubelet.kubernetes.io", "node.kubernetes.io"))
    return not free and key not in _OF_KUBELETS


def _taints(node: object) -> object:
    return (node.get("spec") or {}).get("taints") or [] if isinstance(node, dict) else []


def _handles(operation: str, what: str) -> bool:
    created = what == PODCERTIFICATEREQUESTS.plural and operation == CREATE
    return what in _WATCHED or created or operation in HANDLED.get(what, ())


PLUGIN = AdmissionPlugin("NodeRestriction", _handles, admit=_admit, default=False)
