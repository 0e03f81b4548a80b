"""The Node object that a kubelet registers, and the status that it reports: pure functions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from types import MappingProxyType
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, find_condition
from orrery.node.cri import Image, by_digest
from orrery.node.kubelet.config import KubeletConfig
from orrery.userland.system.hardware import PAGE_SIZES
from orrery.userland.system.kernel import LINUX

_HEALTHY = (
    ("MemoryPressure", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
    ("DiskPressure", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
    ("PIDPressure", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
)
_PRESSED = {
    "MemoryPressure": ("KubeletHasInsufficientMemory", "kubelet has insufficient memory available"),
    "DiskPressure": ("KubeletHasDiskPressure", "kubelet has disk pressure"),
    "PIDPressure": ("KubeletHasInsufficientPID", "kubelet has insufficient PID available"),
}

_RUNTIME = {"recursiveReadOnlyMounts": True, "userNamespaces": True}
_FEATURES: Document = {
    "features": {"supplementalGroupsPolicy": True},
    "runtimeHandlers": [{"features": _RUNTIME, "name": name} for name in ("", "runc", "runsc")],
}

# The event for a changed condition, by its new status.
NODE_EVENTS: dict[tuple[str, str], str] = {
    ("MemoryPressure", "True"): "NodeHasInsufficientMemory",
    ("MemoryPressure", "False"): "NodeHasSufficientMemory",
    ("DiskPressure", "True"): "NodeHasDiskPressure",
    ("DiskPressure", "False"): "NodeHasNoDiskPressure",
    ("PIDPressure", "True"): "NodeHasInsufficientPID",
    ("PIDPressure", "False"): "NodeHasSufficientPID",
    ("Ready", "True"): "NodeReady",
    ("Ready", "False"): "NodeNotReady",
}


def initial_node(config: KubeletConfig) -> Document:
    """The Node without its status."""
    name = config.node_name
    labels = {
        "beta.kubernetes.io/arch": "amd64",
        "beta.kubernetes.io/os": config.os,
        "kubernetes.io/arch": "amd64",
        "kubernetes.io/hostname": name,
        "kubernetes.io/os": config.os,
        **config.labels,
    }
    cidrs = [cidr for cidr in (config.pod_cidr, config.pod_cidr_ipv6) if cidr]
    spec: Document = {"podCIDR": cidrs[0], "podCIDRs": cidrs} if cidrs else {}
    if config.taints:
        spec["taints"] = [dict(taint) for taint in config.taints]
    annotations = {"volumes.kubernetes.io/controller-managed-attach-detach": "true"}
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels, "annotations": annotations},
        "spec": spec,
    }


def node_status(
    config: KubeletConfig, ips: Sequence[str], ids: tuple[str, str], images: Sequence[Image],
    pressure: Mapping[str, bool], errors: Sequence[str], old: Mapping[str, Any] | None, now: str,
) -> Document:
    """The current status. ``ids``: of the machine and of its boot; ``errors``: why the node is not ready; ``old``: the
    Node as last read."""
    storage, left, huge = quantity.units(config.storage), config.allocatable, config.huge_pages
    pods, listed = config.pod_capacity, None if config.status_images < 0 else config.status_images
    return {
        "addresses": [
            *({"type": "InternalIP", "address": ip} for ip in ips), {"type": "Hostname", "address": config.node_name},
        ],
        "allocatable": dict(_amounts(f"{left['cpu']}m", left["memory"], left["ephemeral-storage"], pods, huge)),
        "capacity": dict(_amounts(config.cpu, quantity.units(config.memory), storage, pods, huge)),
        "conditions": _conditions(pressure, errors, old or {}, now),
        "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
        **(_FEATURES if config.os == "linux" else {}),
        "images": [_image(image) for image in _largest_first(images)[:listed]],
        "nodeInfo": _node_info(config, *ids),
    }


def changes(old: Mapping[str, Any], new: Mapping[str, Any]) -> Document:
    """The status patch: the fields that differ, ignoring heartbeats; empty if none does."""
    result = {
        key: value for key, value in new.items()
        if key != "conditions" and (old.get(key) or None) != (value or None)  # the API server omits empty fields
    }
    if "allocatable" in result:  # a patch keeps what it does not name
        gone = [name for name in old.get("allocatable") or () if "/" in name and name not in new["allocatable"]]
        result["allocatable"] = {**new["allocatable"], **dict.fromkeys(gone)}
    addresses = result.pop("addresses", ())
    if any(each not in (old.get("addresses") or ()) for each in addresses):  # a cloud adds more, which stay
        result["addresses"] = [*addresses, {"$patch": "replace"}]  # a merge by type would mix up IPv4 and IPv6
    node = {"status": old}
    conditions = []
    for condition in new["conditions"]:
        before = find_condition(node, condition["type"]) or {}
        if any(before.get(key) != condition.get(key) for key in ("status", "reason", "message")):
            conditions.append(condition)
    if conditions:
        result["conditions"] = conditions
    return result


@lru_cache(maxsize=64)  # asked every ten seconds for each Node
def _amounts(
    cpu: str, memory_bytes: int, storage_bytes: int, pods: int, huge_pages: tuple[tuple[str, int], ...]
) -> MappingProxyType[str, str]:
    return MappingProxyType({
        "cpu": quantity.canonical(cpu),
        "ephemeral-storage": quantity.format_bytes(storage_bytes),
        "hugepages-1Gi": "0",
        "hugepages-2Mi": "0",
        **{name: quantity.format_bytes(PAGE_SIZES[name] * count) for name, count in huge_pages},
        "memory": quantity.format_bytes(memory_bytes),
        "pods": str(pods),
    })


def _conditions(
    pressure: Mapping[str, bool], errors: Sequence[str], old: Mapping[str, Any], now: str
) -> list[Document]:
    found: list[tuple[str, str, str, str]] = []
    for kind, reason, message in _HEALTHY:
        if pressure.get(kind):
            found.append((kind, "True", *_PRESSED[kind]))
        else:
            found.append((kind, "False", reason, message))
    if errors:
        found.append(("Ready", "False", "KubeletNotReady", _aggregate(errors)))
    else:
        found.append(("Ready", "True", "KubeletReady", "kubelet is posting ready status"))
    result = []
    for kind, status, reason, message in found:
        before = find_condition(old, kind) or {}
        since = before.get("lastTransitionTime", now) if before.get("status") == status else now
        result.append(
            {
                "type": kind, "status": status, "lastHeartbeatTime": now, "lastTransitionTime": since,
                "reason": reason, "message": message,
            }
        )
    return result


def _aggregate(errors: Sequence[str]) -> str:
    return errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"


def _largest_first(images: Sequence[Image]) -> list[Image]:
    return sorted(images, key=lambda image: (-image.size_bytes, image.reference))


def _image(image: Image) -> Document:
    names = dict.fromkeys((by_digest(image.reference, image.image_id), image.reference))
    return {"names": [*names], "sizeBytes": image.size_bytes}


def _node_info(config: KubeletConfig, machine_id: str, boot_id: str) -> Document:
    windows = config.os == "windows"
    return {
        "architecture": "amd64",
        "bootID": _uuid(boot_id),
        "containerRuntimeVersion": config.runtime_version,
        "kernelVersion": "10.0.20348.4294" if windows else LINUX.release,
        "kubeProxyVersion": "",
        "kubeletVersion": config.version,
        "machineID": machine_id,
        "operatingSystem": config.os,
        "osImage": "Windows Server 2022 Datacenter" if windows else "Debian GNU/Linux 13 (trixie)",
        "systemUUID": _uuid(machine_id),
    }


def _uuid(digits: str) -> str:
    """32 hexadecimal digits as a random UUID."""
    return f"{digits[:8]}-{digits[8:12]}-4{digits[13:16]}-8{digits[17:20]}-{digits[20:32]}"
