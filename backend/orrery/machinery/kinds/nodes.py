"""Nodes."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.objects import Document, annotations_of, dig, find_condition, labels_of, name_of
from orrery.machinery.resource import PROXY_VERBS, Resource, Subresource, status_of
from orrery.machinery.serving.columns import AGE, NAME, NONE, UNKNOWN, Cells, Column, age
from orrery.machinery.validation import addresses, names
from orrery.machinery.validation.amounts import amount_of
from orrery.machinery.validation.causes import by_rule, duplicate, forbidden, internal_error, invalid, required
from orrery.machinery.validation.json_annotations import TAINTS, checked, list_of
from orrery.machinery.validation.placement import TAINT_EFFECTS, value_of_taint
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_texts, round_amounts
from orrery.machinery.writing.strategy import Strategy

_ROLE_PREFIX = "node-role.kubernetes.io/"
_ROLE_LABEL = "kubernetes.io/role"
_FEATURE = re.compile(r"[A-Z][a-zA-Z0-9]*(/[a-zA-Z][a-zA-Z0-9]*)*")
_FEATURE_RULE = (
    "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or "
    "MyFeature/mySubFeature), and contain only alphanumeric characters and slashes"
)
_FEATURE_LONGEST = 253
_TAINTS = list_of("Taint")
_AVOID = "scheduler.alpha.kubernetes.io/preferAvoidPods"
_SIGNATURE = {"type": "object", "properties": {
    "podController": {"type": "object", "properties": {"controller": {"type": "boolean"}}},
}}
_AVOIDED = {"type": "object", "properties": {
    "preferAvoidPods": {"type": "array", "items": {"type": "object", "properties": {"podSignature": _SIGNATURE}}},
}}


def _fill_defaults(node: Document) -> None:
    spec, status = node.get("spec") or {}, node.get("status") or {}
    first, listed = spec.get("podCIDR"), spec.get("podCIDRs") or []
    if first and listed[:1] != [first]:  # of a client that knows no podCIDRs
        spec["podCIDRs"] = [first]
    elif listed:
        spec["podCIDR"] = listed[0]
    fill_texts(status.get("conditions"), "type", "status")
    fill_texts(status.get("addresses"), "type", "address")
    round_amounts(status, "capacity", "allocatable")
    if status.get("capacity") and status.get("allocatable") is None:
        status["allocatable"] = dict(status["capacity"])


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    causes = _annotations(annotations_of(obj)) + _taints(spec.get("taints") or (), "metadata.taints") + _amounts(status)
    swap = dig(status, "nodeInfo", "swap", "capacity")
    if swap is not None and swap <= 0:
        causes.append(invalid("metadata.nodeSwapStatus.capacity", swap, "must be greater than zero"))
    return causes + _features(status.get("declaredFeatures") or ()) + _pod_networks(spec.get("podCIDRs") or ())


def _amounts(status: Mapping[str, Any]) -> list[StatusCause]:
    return [
        cause for kind in ("capacity", "allocatable") for name, amount in (status.get(kind) or {}).items()
        for cause in amount_of(name, amount, f"status.{kind}.{name}")
    ]


def _annotations(given: Mapping[str, str]) -> list[StatusCause]:
    path = "metadata.annotations"
    causes = checked(given, TAINTS, _TAINTS, _taints, path)
    return causes + checked(given, _AVOID, _AVOIDED, _avoided, path, f"{path}.AvoidPods")


def _avoided(given: Mapping[str, Any], field: str) -> list[StatusCause]:
    """The controllers whose Pods should run elsewhere."""
    causes: list[StatusCause] = []
    for index, entry in enumerate(given.get("preferAvoidPods") or ()):
        path, owner = f"{field}[{index}].PodSignature", dig(entry, "podSignature", "podController")
        if owner is None:
            causes.append(required(path))
        elif not owner.get("controller"):
            causes.append(invalid(f"{path}.PodController.Controller", False, "must point to a controller"))
    return causes


def _taints(taints: Sequence[Mapping[str, Any]], field: str) -> list[StatusCause]:
    """Kubernetes' errors name ``metadata.taints`` too, where taints never were."""
    causes: list[StatusCause] = []
    taken: list[tuple[str, str]] = []
    for index, taint in enumerate(taints):
        path = f"{field}[{index}]"
        key, value, effect = (taint.get(name) or "" for name in ("key", "value", "effect"))
        causes += by_rule(f"{path}.key", key, names.qualified) + value_of_taint(f"{path}.value", value)
        causes += choice(effect, TAINT_EFFECTS, f"{path}.effect")
        if (key, effect) in taken:
            shown = {"Key": key, "Value": value, "Effect": effect, "TimeAdded": taint.get("timeAdded")}
            twice = duplicate(path, shown)
            causes.append(twice._replace(message=f"{twice.message}: taints must be unique by key and effect pair"))
        taken.append((key, effect))
    return causes


def _features(listed: Sequence[str]) -> list[StatusCause]:
    """``declaredFeatures``: sorted names."""
    causes: list[StatusCause] = []
    for index, name in enumerate(listed):
        path, before = f"status.declaredFeatures[{index}]", listed[index - 1] if index else ""
        if name == before:
            causes.append(duplicate(path, name))
        elif name < before:
            causes.append(invalid(path, name, "list must be sorted alphabetically"))
        if len(name) > _FEATURE_LONGEST:
            detail = f'invalid feature name "{name}": must be no more than {_FEATURE_LONGEST} characters'
            causes.append(invalid(path, name, detail))
        elif not _FEATURE.fullmatch(name):
            causes.append(invalid(path, name, f'invalid feature name "{name}": {_FEATURE_RULE}'))
    return causes


def _pod_networks(networks: Sequence[str]) -> list[StatusCause]:
    causes: list[StatusCause] = []
    for index, text in enumerate(networks):
        causes += by_rule(f"spec.podCIDRs[{index}]", text, addresses.network)
    if len(networks) < 2:
        return causes
    families = [addresses.version(text.partition("/")[0]) if "/" in text else None for text in networks]
    if None in families:
        at = families.index(None)
        why = f"invalid CIDR[{at}]: <nil> (invalid CIDR address: {networks[at]})"
        detail = f"invalid PodCIDRs. failed to check with dual stack with error:{why}"
        causes.append(internal_error("spec.podCIDRs", detail))
    if families not in ([4, 6], [6, 4]):
        causes.append(invalid("spec.podCIDRs", [*networks], "may specify no more than one CIDR for each IP family"))
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """``podCIDRs`` and ``providerID`` are immutable once set."""
    fresh, stored = new.get("spec") or {}, old.get("spec") or {}
    causes = _addresses(new)
    if any(stored.get(field) and fresh.get(field) != stored[field] for field in ("podCIDR", "podCIDRs")):
        detail = 'node updates may not change podCIDR except from "" to valid'
        causes.append(forbidden("spec.podCIDRs", detail))
    if stored.get("providerID") and fresh.get("providerID") != stored["providerID"]:
        word = "modified" if fresh.get("providerID") else "cleared"
        causes.append(invalid("spec.providerID", None, f"field cannot be {word} once set"))
    if (fresh.get("externalID") or "") != (stored.get("externalID") or ""):
        causes.append(forbidden("spec.externalID", "may not be updated"))
    return causes


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """What a write to the status changes."""
    status, before, causes = new.get("status") or {}, old.get("status") or {}, list[StatusCause]()
    if annotations_of(new) != annotations_of(old):
        causes += _annotations(annotations_of(new))
    if any(status.get(kind) != before.get(kind) for kind in ("capacity", "allocatable")):
        causes += _amounts(status)
    if status.get("declaredFeatures") != before.get("declaredFeatures"):
        causes += _features(status.get("declaredFeatures") or ())
    return causes + _addresses(new)


def _addresses(new: Mapping[str, Any]) -> list[StatusCause]:
    """A Node has no address twice."""
    listed = dig(new, "status", "addresses", default=())
    return [
        duplicate(f"status.addresses[{index}]", {"Type": address.get("type"), "Address": address.get("address")})
        for index, address in enumerate(listed) if address in listed[:index]
    ]


def node_status(node: Mapping[str, Any]) -> str:
    """The STATUS of a Node: ``Ready``, ``NotReady``, with ``SchedulingDisabled`` if it is cordoned."""
    ready = find_condition(node, "Ready")
    status = "Unknown" if ready is None else "Ready" if ready.get("status") == "True" else "NotReady"
    return f"{status},SchedulingDisabled" if dig(node, "spec", "unschedulable") else status


def node_roles(node: Mapping[str, Any]) -> list[str]:
    """The roles that a Node's labels give it, sorted."""
    roles: dict[str, None] = {}
    for label, value in labels_of(node).items():
        if label.startswith(_ROLE_PREFIX) and len(label) > len(_ROLE_PREFIX):
            roles[label.removeprefix(_ROLE_PREFIX)] = None
        elif label == _ROLE_LABEL and value:
            roles[value] = None
    return sorted(roles)


def _address(node: Mapping[str, Any], kind: str) -> str:
    for address in dig(node, "status", "addresses", default=()):
        if address.get("type") == kind:
            return str(address.get("address"))
    return NONE


def _cells(node: Mapping[str, Any], now_s: int) -> Cells:
    info = dig(node, "status", "nodeInfo", default={})
    return [
        name_of(node),
        node_status(node),
        ",".join(node_roles(node)) or NONE,
        age(node, now_s),
        info.get("kubeletVersion", ""),
        _address(node, "InternalIP"),
        _address(node, "ExternalIP"),
        info.get("osImage") or UNKNOWN,
        info.get("kernelVersion") or UNKNOWN,
        info.get("containerRuntimeVersion") or UNKNOWN,
    ]


_COLUMNS = (
    NAME,
    Column("Status", "Whether the node is ready and accepts new Pods."),
    Column("Roles", "The node's roles, from its labels."),
    AGE,
    Column("Version", "The version of the node's kubelet."),
    Column("Internal-IP", "The node's address inside the cluster.", priority=1),
    Column("External-IP", "The node's address outside the cluster.", priority=1),
    Column("OS-Image", "The operating system.", priority=1),
    Column("Kernel-Version", "The kernel's version.", priority=1),
    Column("Container-Runtime", "The container runtime and its version.", priority=1),
)


class NodeStrategy(Strategy):
    """A new Node keeps the status that it is created with."""

    def initial_status(self, obj: Document) -> Document:
        return obj if "spec" in obj and "status" in obj else {"spec": {}, "status": {}} | obj

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        new = super().prepare_for_status(new, old)
        status = new["status"]
        if status.get("capacity") and status.get("allocatable") is None:
            return {**new, "status": {**status, "allocatable": status["capacity"]}}
        return new


NODES = Resource(
    group="",
    version="v1",
    plural="nodes",
    singular="node",
    kind="Node",
    namespaced=False,
    storage_prefix="minions",
    short_names=("no",),
    subresources=(Subresource("proxy", "NodeProxyOptions", PROXY_VERBS), status_of("Node")),
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    validate_status=_validate_status,
    columns=_COLUMNS,
    cells=_cells,
    selectable_fields=readers("spec.unschedulable", unschedulable="false"),
    strategy=NodeStrategy,
)
