"""Reading and rewriting documents: metadata, owners, conditions.

Readers never fail on a missing field. Writers return a new document that shares unchanged parts.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.machinery.digits import is_decimal
from orrery.machinery.time import parse_time

Document = dict[str, Any]
Object = Mapping[str, Any]  # a document that is only read

_EMPTY: dict[str, Any] = {}


def meta(obj: Mapping[str, Any]) -> dict[str, Any]:
    """The object's ``metadata`` (not a copy; empty if absent)."""
    return obj.get("metadata") or {}


def name_of(obj: Mapping[str, Any]) -> str:
    """``metadata.name``."""
    return str((obj.get("metadata") or _EMPTY).get("name", ""))


def namespace_of(obj: Mapping[str, Any]) -> str:
    """``metadata.namespace``; ``""`` for cluster-scoped objects."""
    return str((obj.get("metadata") or _EMPTY).get("namespace", ""))


def uid_of(obj: Mapping[str, Any]) -> str:
    """``metadata.uid``."""
    return str((obj.get("metadata") or _EMPTY).get("uid", ""))


def key_of(obj: Mapping[str, Any]) -> str:
    """``namespace/name``, or only the name for cluster-scoped objects."""
    metadata = obj.get("metadata") or _EMPTY
    namespace, name = metadata.get("namespace", ""), metadata.get("name", "")
    return f"{name}" if namespace == "" else f"{namespace}/{name}"


def resource_version_of(obj: Mapping[str, Any]) -> int:
    """``metadata.resourceVersion`` as a number; 0 if it is absent or not a number."""
    version = str(meta(obj).get("resourceVersion", ""))
    return int(version) if is_decimal(version) else 0


def labels_of(obj: Mapping[str, Any]) -> dict[str, str]:
    """``metadata.labels`` (not a copy)."""
    return meta(obj).get("labels") or {}


def annotations_of(obj: Mapping[str, Any]) -> dict[str, str]:
    """``metadata.annotations`` (not a copy)."""
    return meta(obj).get("annotations") or {}


def is_deleting(obj: Mapping[str, Any]) -> bool:
    """Whether the object is being deleted."""
    return bool((obj.get("metadata") or _EMPTY).get("deletionTimestamp"))


def dig(obj: Any, *path: str | int, default: Any = None) -> Any:
    """The value at ``path``; ``default`` if a part of the path is missing or null."""
    for step in path:
        if type(obj) is dict or isinstance(obj, Mapping):
            obj = obj.get(step)
        elif isinstance(obj, Sequence) and isinstance(step, int) and -len(obj) <= step < len(obj):
            obj = obj[step]
        else:
            return default
        if obj is None:
            return default
    return obj


def put(obj: Mapping[str, Any], *path: str, value: Any) -> Document:
    """A copy of the object with ``value`` at ``path``; only the mappings along the path are copied."""
    head, *rest = path
    copy = dict(obj)
    copy[head] = put(obj.get(head) or _EMPTY, *rest, value=value) if rest else value
    return copy


def drop(obj: Mapping[str, Any], *path: str) -> Document:
    """A copy of the object without the field at ``path``."""
    head, *rest = path
    copy = dict(obj)
    if not rest:
        copy.pop(head, None)
    elif isinstance(obj.get(head), Mapping):
        copy[head] = drop(obj[head], *rest)
    return copy


def with_old(new: Mapping[str, Any], old: Mapping[str, Any], *fields: str) -> Document:
    """The new version with the old version's values of some fields; a field that the old one lacks is left out."""
    kept = {field: value for field, value in new.items() if field not in fields}
    return kept | {field: old[field] for field in fields if field in old}


def deep_copy(value: Any) -> Any:
    """A copy of a document that shares nothing; several times as fast as ``copy.deepcopy``."""
    if type(value) is dict:  # most values are text
        return {key: item if type(item) is str else deep_copy(item) for key, item in value.items()}
    if type(value) is list:
        return [deep_copy(item) for item in value]
    return value


# Owners


def owner_reference(owner: Mapping[str, Any], *, controller: bool = True) -> Document:
    """The ownerReference that makes ``owner`` the (controlling) owner of a new object."""
    reference: Document = {
        "apiVersion": owner["apiVersion"],
        "kind": owner["kind"],
        "name": name_of(owner),
        "uid": uid_of(owner),
    }
    if controller:
        reference["controller"] = True
        reference["blockOwnerDeletion"] = True
    return reference


def owners_of(obj: Mapping[str, Any]) -> list[Document]:
    """``metadata.ownerReferences`` (not a copy)."""
    return meta(obj).get("ownerReferences") or []


def controller_of(obj: Mapping[str, Any]) -> Document | None:
    """The ownerReference of the controller that manages this object, or None."""
    for reference in owners_of(obj):
        if reference.get("controller"):
            return reference
    return None


def is_controlled_by(obj: Mapping[str, Any], owner: Mapping[str, Any]) -> bool:
    """Whether ``owner``, by UID, is the controller of the object."""
    reference = controller_of(obj)
    return reference is not None and reference.get("uid") == uid_of(owner)


# Conditions


def conditions_of(obj: Mapping[str, Any]) -> list[Document]:
    """``status.conditions`` (not a copy)."""
    return (obj.get("status") or _EMPTY).get("conditions") or []


def find_condition(obj: Mapping[str, Any], kind: str) -> Document | None:
    """The condition of this type, or None."""
    for condition in conditions_of(obj):
        if condition.get("type") == kind:
            return condition
    return None


def condition_is_true(obj: Mapping[str, Any], kind: str) -> bool:
    """Whether the condition of this type says ``True``."""
    condition = find_condition(obj, kind)
    return condition is not None and condition.get("status") == "True"


def transition_ns(condition: Mapping[str, Any]) -> int:
    """When a condition last changed, in unix nanoseconds; 0 if it does not say."""
    return parse_time(condition["lastTransitionTime"]) if condition.get("lastTransitionTime") else 0


def set_condition(conditions: Sequence[Mapping[str, Any]], new: Mapping[str, Any], now: str) -> list[Document]:
    """The conditions with ``new`` in place of the old one of its type, or at the end.

    ``lastTransitionTime`` becomes ``now`` (RFC 3339) if the status changed.
    """
    result: list[Document] = []
    placed = False
    for old in conditions:
        if old.get("type") != new["type"]:
            result.append(dict(old))
            continue
        changed = old.get("status") != new.get("status")
        transition = now if changed else old.get("lastTransitionTime", now)
        result.append({"lastTransitionTime": transition} | dict(new) | {"lastTransitionTime": transition})
        placed = True
    if not placed:
        result.append({"lastTransitionTime": now} | dict(new))
    return result


# Pods and Nodes


def pod_phase(pod: Mapping[str, Any]) -> str:
    """``status.phase``; ``Pending`` if it is not set yet."""
    return str((pod.get("status") or _EMPTY).get("phase", "Pending"))


def pod_is_terminal(pod: Mapping[str, Any]) -> bool:
    """Whether the Pod has ended: Succeeded or Failed."""
    return pod_phase(pod) in ("Succeeded", "Failed")


def pod_is_active(pod: Mapping[str, Any]) -> bool:
    """Whether the Pod counts as a replica: it has not ended and is not being deleted."""
    return not pod_is_terminal(pod) and not is_deleting(pod)


def pod_is_ready(pod: Mapping[str, Any]) -> bool:
    """Whether the Pod's ``Ready`` condition is true."""
    return condition_is_true(pod, "Ready")


def node_name_of(pod: Mapping[str, Any]) -> str:
    """The node that the Pod is bound to; ``""`` if it has none."""
    return str((pod.get("spec") or _EMPTY).get("nodeName") or "")
