"""How much CPU time and memory programs use: by image, or by process for those of the machine itself."""

from __future__ import annotations

import hashlib
from typing import NamedTuple

from orrery.client.process_usage import PROCESSES, process_memory_bytes
from orrery.kernel import Host
from orrery.userland.image import MIB, ImageProfile


class ProgramLoad(NamedTuple):
    """``cpu_milli``: thousandths of a core, without requests. ``least_bytes``: a program that has less ends for lack of
    memory. ``request_ns``: CPU time for one HTTP request."""

    cpu_milli: int = 0
    memory_bytes: int = 0
    least_bytes: int = 0
    request_ns: int = 0


SHELL = ProgramLoad(0, MIB // 2)
PAUSE = ProgramLoad(0, MIB // 4)

# MiB usually and at least, CPU, microseconds for a request
_SERVERS: dict[str, tuple[int, int, int, int]] = {
    "nginx": (6, 3, 0, 150), "nginx-unprivileged": (6, 3, 0, 150), "httpd": (12, 5, 1, 250), "haproxy": (20, 8, 1, 100),
    "traefik": (40, 20, 2, 200), "redis": (8, 3, 2, 50), "memcached": (4, 2, 1, 50), "postgres": (45, 20, 3, 2000),
    "mysql": (390, 180, 8, 2000), "mariadb": (110, 60, 4, 2000), "mongo": (150, 80, 9, 2000),
    "rabbitmq": (140, 70, 12, 500), "wordpress": (60, 25, 1, 40_000), "tomcat": (220, 90, 3, 1500),
    "grafana": (85, 45, 4, 3000), "prometheus": (70, 35, 6, 3000), "alertmanager": (22, 14, 1, 500),
    "hpa-example": (12, 5, 1, 60_000),
}

_SYSTEM = ProgramLoad(8, 230 * MIB)  # the operating system


def load_of(profile: ImageProfile, memory_limit: int) -> ProgramLoad:
    """What the image's own server uses. The user's own images are assumed to fit in their memory limit."""
    name = profile.name.rpartition("/")[2]
    if name in _SERVERS:
        usual, least, cpu, request_us = _SERVERS[name]
        memory = max(least * MIB, min(usual * MIB, memory_limit * 8 // 10 or usual * MIB))
        return ProgramLoad(cpu, memory, least * MIB, request_us * 1000)
    draw = int.from_bytes(hashlib.sha256(profile.name.encode()).digest()[:2], "big")
    usual_bytes = (12 + draw % 40) * MIB
    memory_bytes = min(usual_bytes, memory_limit * 6 // 10 or usual_bytes)
    return ProgramLoad(1 + draw % 4, memory_bytes, 0, (500 + draw % 2000) * 1000)


def process_load(name: str) -> ProgramLoad:
    """What a process of the machine uses, such as a kubelet or a component of the control plane."""
    return ProgramLoad(PROCESSES.get(name, (0, 0))[0], process_memory_bytes(name))


def system_load(host: Host) -> ProgramLoad:
    """What the operating system and all processes of the machine use."""
    loads = [process_load(name) for name, process in host.processes.items() if name in PROCESSES and process.alive]
    return ProgramLoad(_SYSTEM.cpu_milli + sum(each.cpu_milli for each in loads),
                _SYSTEM.memory_bytes + sum(each.memory_bytes for each in loads))
