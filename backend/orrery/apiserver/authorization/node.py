"""The Node authorizer: a kubelet reads and writes only what belongs to its Node and to the Pods there.

Of Secrets, ConfigMaps, volumes, ResourceClaims and ServiceAccounts it sees those that a Pod on its Node uses
(``plugin/pkg/auth/authorizer/node``).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import lru_cache

from orrery.apiserver.authorization.decision import NO_OPINION, Attributes, AuthorizationDecision
from orrery.apiserver.authorization.rbac import PolicySource
from orrery.apiserver.policy.components import NODE_RULES
from orrery.machinery.indexes import by_node
from orrery.machinery.objects import Document, dig, name_of, namespace_of, node_name_of
from orrery.machinery.policies.rbac import RequestedAction, allows
from orrery.machinery.resources import PERSISTENTVOLUMES, PODS, RESOURCESLICES, VOLUMEATTACHMENTS
from orrery.machinery.selectors import Requirement
from orrery.machinery.storage.volumes import claims_of
from orrery.machinery.workloads.references import CONFIG_MAP, SECRET, config_references

NODE_LEASES = "kube-node-lease"
_READS = ("get", "list", "watch")
_VOLUME_SECRETS = ("secretRef", "nodeStageSecretRef", "nodePublishSecretRef", "nodeExpandSecretRef")
_OWN_WRITES = ("get", "create", "update", "patch", "delete")


@lru_cache(maxsize=1_000)  # an idle kubelet only renews its lease
def _is_allowed(action: RequestedAction) -> bool:
    return any(allows(rule, action) for rule in NODE_RULES)


class NodeAuthorizer:
    """Decides for one server, from the Pods in its watch cache."""

    def __init__(self, source: PolicySource) -> None:
        self._source = source
        self._limits: dict[str, Callable[[str, Attributes], str]] = {
            "secrets": self._referenced, "configmaps": self._referenced, "persistentvolumeclaims": self._claim,
            "persistentvolumes": self._single, "volumeattachments": self._single,
            "serviceaccounts": self._token, "leases": _lease, "csinodes": _csi_node, "pods": self._pod, "nodes": _node,
            "resourceclaims": self._single,
        }

    def decide(self, request: Attributes) -> AuthorizationDecision:
        """Allowed, or no opinion with the reason."""
        node = request.user.node
        if not node:
            return NO_OPINION
        if request.info.plural == RESOURCESLICES.plural and request.info.group == RESOURCESLICES.group:
            why = self._slice(node, request)
            return AuthorizationDecision(None, why) if why else AuthorizationDecision(True)
        limit = self._limits.get(request.info.plural)
        why = limit(node, request) if limit is not None else ""
        if why:
            return AuthorizationDecision(None, why)
        return AuthorizationDecision(True) if _is_allowed(request.action) else NO_OPINION

    def _referenced(self, node: str, request: Attributes) -> str:
        info = request.info
        if info.verb not in _READS:
            return "can only read resources of this type"
        if info.subresource:
            return "cannot read subresource"
        if not info.namespace:
            return "can only read namespaced object of this type"
        return self._related(node, request)

    def _claim(self, node: str, request: Attributes) -> str:
        if request.info.subresource == "status":
            allowed = request.info.verb in ("update", "patch")
            return self._related(node, request) if allowed else "can only update/patch status for this type"
        return self._single(node, request)

    def _single(self, node: str, request: Attributes) -> str:
        if request.info.verb != "get" or not request.info.name:
            return "can only get individual resources of this type"
        return "cannot get subresource" if request.info.subresource else self._related(node, request)

    def _token(self, node: str, request: Attributes) -> str:
        if request.info.subresource != "token":
            return self._single(node, request)
        if request.info.verb != "create" or not request.info.name:
            return "can only create tokens for individual service accounts"
        return self._related(node, request)

    def _pod(self, node: str, request: Attributes) -> str:
        info = request.info
        if info.subresource or info.verb not in _READS:
            return ""  # NodeRestriction checks writes
        if info.verb != "get":
            is_own = Requirement("spec.nodeName", "in", (node,)) in request.selectors.fields
            return "" if is_own else "can only list/watch pods with spec.nodeName field selector"
        return self._related(node, request)

    def _slice(self, node: str, request: Attributes) -> str:
        info = request.info
        if info.subresource:
            return "cannot authorize ResourceSlice subresources"
        if info.verb == "create":
            return ""  # NodeRestriction knows the content
        if info.name:
            return self._related(node, request)
        is_own = Requirement("spec.nodeName", "in", (node,)) in request.selectors.fields
        return "" if is_own else "can only list/watch/deletecollection resourceslices with nodeName field selector"

    def _related(self, node: str, request: Attributes) -> str:
        info = request.info
        if not info.name:
            return "No Object name found"
        if self._has_path(node, info.plural, info.namespace, info.name):
            return ""
        return f"no relationship found between node '{node}' and this object"

    def _has_path(self, node: str, plural: str, namespace: str, name: str) -> bool:
        if plural == "volumeattachments":
            attachment = self._source.find(VOLUMEATTACHMENTS, "", name)
            return attachment is not None and dig(attachment, "spec", "nodeName") == node
        if plural == RESOURCESLICES.plural:
            devices = self._source.find(RESOURCESLICES, "", name)
            return devices is not None and dig(devices, "spec", "nodeName") == node
        if plural == "persistentvolumes":
            volume = self._source.find(PERSISTENTVOLUMES, "", name)
            claim = (dig(volume, "spec", "claimRef") if volume is not None else None) or {}
            return self._has_path(node, "persistentvolumeclaims", claim.get("namespace", ""), claim.get("name", ""))
        if plural == "pods":
            pod = self._source.find(PODS, namespace, name)
            return pod is not None and node_name_of(pod) == node
        pods = (pod for pod in self._source.indexed(PODS, by_node, node) if namespace in ("", namespace_of(pod)))
        if any(name in used_by(pod, plural) for pod in pods):
            return True
        return plural == "secrets" and any(
            self._has_path(node, "persistentvolumes", "", name_of(volume))
            for volume in self._source.indexed(PERSISTENTVOLUMES, _by_secret, f"{namespace}/{name}")
        )


def _by_secret(volume: Document) -> list[str]:
    """The Secrets that a kubelet needs to mount a PersistentVolume, each with its namespace."""
    own = dig(volume, "spec", "claimRef", "namespace", default="")
    drivers = (driver for driver in (volume.get("spec") or {}).values() if isinstance(driver, dict))
    secrets = (driver[field] for driver in drivers for field in _VOLUME_SECRETS if driver.get(field))
    return [f"{secret.get('namespace') or own}/{secret.get('name', '')}" for secret in secrets]


def used_by(pod: Document, plural: str) -> Iterator[str]:
    """The names of the objects of a kind that a Pod uses."""
    spec = pod.get("spec") or {}
    if plural == "serviceaccounts":
        yield str(spec.get("serviceAccountName", ""))
    elif plural == "persistentvolumeclaims":
        yield from (name for name, _ in claims_of(pod))
    elif plural == "resourceclaims":
        for claim in (*(spec.get("resourceClaims") or ()), *dig(pod, "status", "resourceClaimStatuses", default=())):
            yield claim.get("resourceClaimName", "")
        yield dig(pod, "status", "extendedResourceClaimStatus", "resourceClaimName", default="")
    else:
        yield from _configuration(spec, plural == "secrets")


def _configuration(spec: Document, secrets: bool) -> Iterator[str]:
    """Secrets or ConfigMaps, in volumes and environment variables; also the Secrets of drivers and registries."""
    yield from (each.name for each in config_references(spec, SECRET if secrets else CONFIG_MAP))
    if secrets:
        drivers = (each for volume in spec.get("volumes") or () for each in volume.values() if isinstance(each, dict))
        named = (driver.get(field) or {} for driver in drivers for field in ("secretRef", "nodePublishSecretRef"))
        yield from (one.get("name", "") for one in (*named, *(spec.get("imagePullSecrets") or ())))


def _lease(node: str, request: Attributes) -> str:
    info = request.info
    if info.verb not in _OWN_WRITES:
        return "can only get, create, update, patch, or delete a node lease"
    if info.namespace != NODE_LEASES:
        return f'can only access leases in the "{NODE_LEASES}" system namespace'
    if info.verb != "create" and info.name != node:
        return "can only access node lease with the same name as the requesting node"
    return ""


def _csi_node(node: str, request: Attributes) -> str:
    info = request.info
    if info.verb not in _OWN_WRITES:
        return "can only get, create, update, patch, or delete a CSINode"
    if info.subresource:
        return "cannot authorize CSINode subresources"
    if info.verb != "create" and info.name != node:
        return "can only access CSINode with the same name as the requesting node"
    return ""


def _node(node: str, request: Attributes) -> str:
    info = request.info
    if info.verb not in _READS or info.name == node or info.subresource:
        return ""
    what = f"'{info.name}'" if info.name else "all nodes"
    return f"node '{node}' cannot read {what}, only its own Node object"
