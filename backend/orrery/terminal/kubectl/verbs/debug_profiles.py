"""The profiles of ``kubectl debug``: what they change in the new container, and in a Pod that is made for it (pure)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal

from orrery.machinery.objects import Document

Target = Literal["node", "copy", "ephemeral"]

PROFILES = ("legacy", "general", "baseline", "netadmin", "restricted", "sysadmin")
KEEPS = ("labels", "annotations", "liveness", "readiness", "startup", "init-containers")

_ROOT = "host-root"
_CAPABILITIES = {"general": ["SYS_PTRACE"], "netadmin": ["NET_ADMIN", "NET_RAW"]}
_RESTRICTED: Document = {
    "allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}, "runAsNonRoot": True,
    "seccompProfile": {"type": "RuntimeDefault"},
}


def container_of(profile: str, container: Document, target: Target) -> Document:
    """The container with the profile's security context, and the node's files in /host."""
    context: Document | None = container.get("securityContext")
    if profile == "restricted":
        context = _RESTRICTED
    elif profile == "sysadmin":
        context = {**(context or {}), "privileged": True}
    elif profile == "baseline" or (profile == "general" and target == "node"):
        context = None
    elif profile in _CAPABILITIES:
        capabilities = (context or {}).get("capabilities") or {}
        added = [*(capabilities.get("add") or ()), *_CAPABILITIES[profile]]
        context = {**(context or {}), "capabilities": {**capabilities, "add": list(dict.fromkeys(added))}}
    changed = {name: value for name, value in container.items() if name != "securityContext"}
    if context:
        changed["securityContext"] = context
    if target == "node" and profile in ("legacy", "general", "sysadmin"):
        mounts = [*(container.get("volumeMounts") or ()), {"mountPath": "/host", "name": _ROOT}]
        changed["volumeMounts"] = mounts
    return changed


def node_pod(profile: str) -> Document:
    """What the specification of a node's debugging Pod gets."""
    spec: Document = {}
    if profile in ("legacy", "general", "sysadmin"):
        spec["volumes"] = [{"name": _ROOT, "hostPath": {"path": "/"}}]
    if profile in ("legacy", "general", "netadmin", "sysadmin"):
        spec |= {"hostNetwork": True, "hostPID": True, "hostIPC": True}
    return spec


def copied_pod(profile: str, pod: Document, keeps: Mapping[str, bool]) -> Document:
    """A copy of a Pod without what would disturb the debugging: labels that a Service selects, probes."""
    metadata, spec = dict(pod["metadata"]), dict(pod["spec"])
    if profile == "legacy":
        metadata.pop("labels", None)
        return {**pod, "metadata": metadata}
    for name in ("labels", "annotations"):
        if not keeps[name]:
            metadata.pop(name, None)
    if not keeps["init-containers"]:
        spec.pop("initContainers", None)
    probes = {f"{name}Probe" for name in ("liveness", "readiness", "startup") if not keeps[name]}
    spec["containers"] = [
        {name: value for name, value in each.items() if name not in probes} for each in spec["containers"]
    ]
    return {**pod, "metadata": metadata, "spec": {"shareProcessNamespace": True, **spec}}
