"""Finds the AppArmor and seccomp profiles of a container."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from orrery.kernel import RpcFailure
from orrery.node.containerd.seccomp_log import AT_START, FOR_REQUEST
from orrery.userland.files.profiles import SECCOMP_FOLDER, UNCONFINED, Profile, blocked_calls, logged_calls

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Machine


class Confinement(NamedTuple):
    """``blocked``: what seccomp prevents, such as chmod; ``logged``: the system calls that it logs."""

    profile: Profile = UNCONFINED
    blocked: frozenset[str] = frozenset()
    logged: frozenset[str] = frozenset()


def confinement_of(machine: Machine, security: Mapping[str, Any], usual_profile: str) -> Confinement:
    """``usual_profile``: the runtime's own. Raises RpcFailure if a profile does not exist."""
    kind, name = security.get("apparmor") or ("", "")
    if security.get("privileged") and kind != "Localhost":
        kind = "Unconfined"
    profile = UNCONFINED if kind == "Unconfined" else Profile(f"{usual_profile} (enforce)")
    if kind == "Localhost":
        found = machine.profiles.get(name)
        if found is None:
            raise RpcFailure("Unknown", "failed to get container spec opts: failed to generate apparmor spec opts: "
                                        f"apparmor profile not found {name}")
        profile = found
    if security.get("seccomp") != "Localhost" or security.get("privileged"):
        return Confinement(profile)
    path = f"{SECCOMP_FOLDER}/{security.get('seccomp_file')}"
    text = machine.host_file(path)
    begin = f'failed to create containerd container: cannot load seccomp profile "{path}"'
    if text is None:
        raise RpcFailure("Unknown", f"{begin}: open {path}: no such file or directory")
    try:
        return Confinement(profile, blocked_calls(text), logged_calls(text, (*AT_START, *FOR_REQUEST)))
    except ValueError as error:
        raise RpcFailure("Unknown", f"{begin}: decoding seccomp profile failed: {error}") from None
