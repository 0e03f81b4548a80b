"""Kernel parameters that Pods can set: their names, their Linux namespaces, and which are safe
(``k8s.io/component-helpers/node/util/sysctl``)."""

from __future__ import annotations

from collections.abc import Mapping

NET, IPC, UTS, USER = "Net", "IPC", "UTS", "User"

SAFE: Mapping[str, int] = {
    "kernel.shm_rmid_forced": 0, "net.ipv4.ip_local_port_range": 0, "net.ipv4.tcp_syncookies": 0,
    "net.ipv4.ping_group_range": 0, "net.ipv4.ip_unprivileged_port_start": 0, "net.ipv4.ip_local_reserved_ports": 27,
    "net.ipv4.tcp_keepalive_time": 29, "net.ipv4.tcp_fin_timeout": 29, "net.ipv4.tcp_keepalive_intvl": 29,
    "net.ipv4.tcp_keepalive_probes": 29, "net.ipv4.tcp_rmem": 32, "net.ipv4.tcp_wmem": 32,
    "net.ipv4.tcp_slow_start_after_idle": 37, "net.ipv4.tcp_notsent_lowat": 37,
}
"""Those that cannot affect other Pods, with the minor version since which Pod Security allows them."""

_BY_NAME = {"kernel.domainname": UTS} | {
    f"kernel.{name}": IPC
    for name in ("sem", "shm", "shmall", "shmmax", "shmmni", "shm_rmid_forced", "msg", "msgmax", "msgmnb", "msgmni")
}
_BY_PREFIX = {"net.": NET, "fs.mqueue.": IPC, "user.": USER}
_SWAP = str.maketrans("./", "/.")


def dotted(name: str) -> str:
    """The name with dots between its parts. In a name with slashes, a dot belongs to a part, as in ``eth0.100``."""
    return name.translate(_SWAP) if "/" in name.partition(".")[0] else name


def path_of(name: str) -> str:
    """Its file below ``/proc/sys``."""
    return dotted(name).translate(_SWAP)


def linux_namespace(pattern: str) -> str:
    """The namespace of a name, or of a pattern that ends with ``*``; "" if it applies to the whole machine."""
    name = dotted(pattern).partition("*")[0]
    return _BY_NAME.get(name) or next((kind for start, kind in _BY_PREFIX.items() if name.startswith(start)), "")


def matches(name: str, pattern: str) -> bool:
    start, star, _ = dotted(pattern).partition("*")
    return dotted(name).startswith(start) if star else dotted(name) == start
