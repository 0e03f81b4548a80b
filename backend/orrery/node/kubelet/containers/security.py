"""What a container's security context means for its processes and files."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig
from orrery.node.kubelet.view import Container, Pod

_WINDOWS_USER = ("windowsOptions", "runAsUserName")


def security_of(
    pod: Pod, container: Container, *, seccomp_default: bool = False, of_volumes: tuple[int, ...] = ()
) -> dict[str, Any]:
    """For the runtime: ``uid`` and ``gid`` are None where the image's apply. ``seccomp_default``: without a profile,
    the runtime's own applies. ``of_volumes``: further groups."""
    whole, own = _context(pod), container.get("securityContext") or {}
    merged = {**whole, **{key: value for key, value in own.items() if value is not None}}
    capabilities, groups = own.get("capabilities") or {}, whole.get("supplementalGroups") or ()
    profile, apparmor = merged.get("seccompProfile") or {}, merged.get("appArmorProfile") or {}
    spec, group = pod.get("spec") or {}, fs_group(pod)
    return {
        "uid": merged.get("runAsUser"), "gid": merged.get("runAsGroup"), "non_root": bool(merged.get("runAsNonRoot")),
        "groups": tuple(dict.fromkeys((*(() if group is None else (group,)), *groups, *of_volumes))),
        "add": tuple(capabilities.get("add") or ()), "drop": tuple(capabilities.get("drop") or ()),
        "privileged": bool(own.get("privileged")),
        "seccomp": str(profile.get("type") or ("RuntimeDefault" if seccomp_default else "Unconfined")),
        "seccomp_file": str(profile.get("localhostProfile") or ""),
        "escalates": own.get("allowPrivilegeEscalation") is not False,
        "apparmor": (str(apparmor.get("type") or ""), str(apparmor.get("localhostProfile") or "")),
        "unmasked": own.get("procMount") == "Unmasked",
        "strict_groups": whole.get("supplementalGroupsPolicy") == "Strict",
        "ipc": "node" if spec.get("hostIPC") else "pod", "network": "node" if spec.get("hostNetwork") else "pod",
        "read_only": bool(own.get("readOnlyRootFilesystem")),
        "windows_user": dig(own, *_WINDOWS_USER, default="") or dig(whole, *_WINDOWS_USER, default=""),
        "processes": _process_namespace(pod),
        "sysctls": sysctls_of(pod),
    }


def sysctls_of(pod: Pod) -> tuple[tuple[str, str], ...]:
    """The kernel parameters that a Pod sets, with their values."""
    given = dig(pod, "spec", "securityContext", "sysctls", default=())
    return tuple((str(each["name"]), str(each.get("value", ""))) for each in given)


def fs_group(pod: Pod) -> int | None:
    """The group that the Pod's volumes are given to, if it names one. That may be 0."""
    return _context(pod).get("fsGroup")


def _context(pod: Pod) -> Mapping[str, Any]:
    found: Mapping[str, Any] = dig(pod, "spec", "securityContext", default=None) or {}
    return found


def _process_namespace(pod: Pod) -> str:
    """Whose processes a container sees: its own, the Pod's, or the node's."""
    spec = pod.get("spec") or {}
    return "node" if spec.get("hostPID") else "pod" if spec.get("shareProcessNamespace") else "container"
