"""The values that the kernel accepts for the parameters that Pods usually set (pure)."""

from __future__ import annotations

import re
from collections.abc import Iterable

from orrery.machinery.workloads.sysctls import dotted, path_of

_INT, _PORT = 2**31 - 1, 65535
_PORTS = re.compile(r"(\d{1,5}(-\d{1,5})?(,|$))*")

# How many numbers it has, and the lowest and highest.
_RANGES = {
    "kernel.msgmax": (1, 0, _INT), "kernel.msgmnb": (1, 0, _INT), "kernel.msgmni": (1, 0, 32768),
    "kernel.sem": (4, 0, _INT), "kernel.shm_rmid_forced": (1, 0, 1), "kernel.shmall": (1, 0, 2**64 - 1),
    "kernel.shmmax": (1, 0, 2**64 - 1), "kernel.shmmni": (1, 0, 32768), "fs.mqueue.msg_max": (1, 1, 65536),
    "net.core.somaxconn": (1, 0, _INT), "net.ipv4.ip_forward": (1, 0, 255),
    "net.ipv4.ip_local_port_range": (2, 1, _PORT), "net.ipv4.ip_unprivileged_port_start": (1, 0, _PORT),
    "net.ipv4.ping_group_range": (2, 0, 2**32 - 2), "net.ipv4.tcp_fin_timeout": (1, -_INT, _INT),
    "net.ipv4.tcp_keepalive_intvl": (1, -_INT, _INT), "net.ipv4.tcp_keepalive_probes": (1, 0, 255),
    "net.ipv4.tcp_keepalive_time": (1, -_INT, _INT), "net.ipv4.tcp_rmem": (3, 1, _INT),
    "net.ipv4.tcp_syncookies": (1, 0, 255), "net.ipv4.tcp_wmem": (3, 1, _INT),
    "vm.max_map_count": (1, 0, _INT), "vm.overcommit_memory": (1, 0, 2), "vm.swappiness": (1, 0, 200),
}


def accepts(name: str, value: str) -> bool:
    """Whether writing the value succeeds. Numbers beyond those that a parameter has are ignored."""
    if name == "net.ipv4.ip_local_reserved_ports":
        ranges = [[int(port) for port in each.split("-")] for each in re.findall(r"\d{1,5}(?:-\d{1,5})?", value)]
        return bool(_PORTS.fullmatch(value.strip())) and all(each[0] <= each[-1] <= _PORT for each in ranges)
    if name not in _RANGES:
        return True
    count, low, high = _RANGES[name]
    words = value.split()[:count]
    if not all(re.fullmatch(r"-?[0-9]{1,20}", word) and low <= int(word) <= high for word in words):
        return False
    return name != "net.ipv4.ip_local_port_range" or len(words) < 2 or int(words[0]) <= int(words[1])


def sysctl_problem(sysctls: Iterable[tuple[str, str]]) -> str:
    """runc's message for the first parameter that it cannot set; "" if there is none."""
    wrong = [name for name, value in sysctls if not accepts(dotted(name), value)]
    return f"write /proc/sys/{path_of(wrong[0])}: invalid argument" if wrong else ""
