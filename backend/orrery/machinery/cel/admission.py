"""The types of the variables in expressions about writes: webhooks' conditions and admission policies.

``object``, ``oldObject`` and ``params`` are of any type. Source: ``apiserver/pkg/admission/plugin/cel/compile.go``.
"""

from __future__ import annotations

from collections.abc import Mapping

from orrery.machinery.cel.types import BOOL, DYN, INT, STRING, TIMESTAMP, CelType, list_of, map_of, object_of

_TEXTS = list_of(STRING)
_LABELS = map_of(STRING)


def _texts(name: str, *fields: str, **others: CelType) -> CelType:
    return object_of(name, {**dict.fromkeys(fields, STRING), **others})


_KIND = _texts("kubernetes.GroupVersionKind", "group", "version", "kind")
_RESOURCE = _texts("kubernetes.GroupVersionResource", "group", "version", "resource")
_USER = _texts("kubernetes.UserInfo", "username", "uid", groups=_TEXTS, extra=map_of(_TEXTS))
_REQUEST = _texts(
    "kubernetes.AdmissionRequest", "subResource", "requestSubResource", "name", "namespace", "operation", kind=_KIND,
    resource=_RESOURCE, requestKind=_KIND, requestResource=_RESOURCE, userInfo=_USER, dryRun=BOOL, options=DYN,
)
_METADATA = _texts(
    "kubernetes.NamespaceMetadata", "name", "generateName", "namespace", "UID", "resourceVersion", labels=_LABELS,
    annotations=_LABELS, creationTimestamp=TIMESTAMP, deletionTimestamp=TIMESTAMP, deletionGracePeriodSeconds=INT,
    generation=INT, finalizers=_TEXTS,
)
_CONDITION = _texts(
    "kubernetes.NamespaceCondition", "status", "type", "message", "reason", lastTransitionTime=TIMESTAMP
)
_NAMESPACE = object_of("kubernetes.Namespace", {
    "metadata": _METADATA, "spec": object_of("kubernetes.NamespaceSpec", {"finalizers": _TEXTS}),
    "status": _texts("kubernetes.NamespaceStatus", "phase", conditions=list_of(_CONDITION)),
})
_AUTHORIZER = object_of(
    "kubernetes.authorization.Authorizer", {"requestResource": CelType("kubernetes.authorization.ResourceCheck")}
)

NAMES: Mapping[str, CelType] = {
    "object": DYN, "oldObject": DYN, "request": _REQUEST, "namespaceObject": _NAMESPACE, "authorizer": _AUTHORIZER,
}
