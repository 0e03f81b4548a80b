"""How much CPU time and memory programs use: by image, or by process for those of the machine itself."""

from __future__ import annotations

import hashlib
from typing import NamedTuple

from orrery.client.process_usage import PROCESSES, process_memory_bytes
from orrery.kernel import Host
from orrery.userland.container_image import ContainerImage
from orrery.userland.image import MIB


class ProgramLoad(NamedTuple):
    """``cpu_milli``: thousandths of a core, without requests. ``least_bytes``: a program that has less ends for lack of
    memory. ``request_ns``: CPU time for one HTTP request."""

    cpu_milli: int = 0
    memory_bytes: int = 0
    least_bytes: int = 0
    request_ns: int = 0


SHELL = ProgramLoad(0, MIB // 2)
SANDBOX = ProgramLoad(0, MIB // 4)

_SYSTEM = ProgramLoad(8, 230 * MIB)  # the operating system


def load_of(profile: ContainerImage, memory_limit: int) -> ProgramLoad:
    """What the image's own server uses. The user's own images are assumed to fit in their memory limit."""
    if profile.imitation.usage is not None:
        usual, least, cpu, request_us = profile.imitation.usage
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
