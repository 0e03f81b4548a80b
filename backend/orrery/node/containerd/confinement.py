"""Finds the AppArmor and seccomp profiles of a container."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from orrery.kernel import RpcFailure
from orrery.userland.files.profiles import SECCOMP_FOLDER, UNCONFINED, Profile, blocked_calls, logged_calls

# System calls by name: their numbers on x86-64.
AT_START = {"execve": 59, "mmap": 9, "rt_sigaction": 13, "openat": 257, "read": 0, "close": 3}
FOR_REQUEST = {"accept4": 288, "getsockname": 51, "setsockopt": 54, "futex": 202, "read": 0, "write": 1}


class Confinement(NamedTuple):
    """``blocked``: what seccomp prevents, such as chmod; ``logged``: the system calls that it logs."""

    profile: Profile = UNCONFINED
    blocked: frozenset[str] = frozenset()
    logged: frozenset[str] = frozenset()


def confinement_of(
    loaded: Mapping[str, Profile], read: Callable[[str], str | None], security: Mapping[str, Any], usual_profile: str
) -> Confinement:
    """``loaded``: AppArmor's profiles; ``read`` gives a file of the machine; ``usual_profile``: the runtime's own.
    Raises RpcFailure if a profile does not exist."""
    kind, name = security.get("apparmor") or ("", "")
    if security.get("privileged") and kind != "Localhost":
        kind = "Unconfined"
    profile = UNCONFINED if kind == "Unconfined" else Profile(f"{usual_profile} (enforce)")
    if kind == "Localhost":
        found = loaded.get(name)
        if found is None:
            raise RpcFailure("Unknown", "failed to get container spec opts: failed to generate apparmor spec opts: "
                                        f"apparmor profile not found {name}")
        profile = found
    if security.get("seccomp") != "Localhost" or security.get("privileged"):
        return Confinement(profile)
    path = f"{SECCOMP_FOLDER}/{security.get('seccomp_file')}"
    text = read(path)
    begin = f'failed to create containerd container: cannot load seccomp profile "{path}"'
    if text is None:
        raise RpcFailure("Unknown", f"{begin}: open {path}: no such file or directory")
    try:
        return Confinement(profile, blocked_calls(text), logged_calls(text, (*AT_START, *FOR_REQUEST)))
    except ValueError as error:
        raise RpcFailure("Unknown", f"{begin}: decoding seccomp profile failed: {error}") from None
