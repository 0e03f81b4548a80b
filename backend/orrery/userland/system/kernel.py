"""The version of the kernel of simulated machines, and of the one that gVisor gives a sandboxed container."""

from __future__ import annotations

from typing import NamedTuple

CGROUPS = "/sys/fs/cgroup"  # where control groups are mounted


class KernelVersion(NamedTuple):
    """``compiler``: what built it, as ``/proc/version`` has it."""

    release: str
    build: str
    compiler: str = ""

    @property
    def text(self) -> str:
        """``/proc/version``."""
        return " ".join(filter(None, ("Linux version", self.release, self.compiler, self.build))) + "\n"


LINUX = KernelVersion(
    "6.12.57+deb13-amd64", "#1 SMP PREEMPT_DYNAMIC Debian 6.12.57-1 (2025-11-05)",
    "(debian-kernel@lists.debian.org) (x86_64-linux-gnu-gcc-14 (Debian 14.2.0-19) 14.2.0, "
    "GNU ld (GNU Binutils for Debian) 2.44)",
)
GVISOR = KernelVersion("4.4.0", "#1 SMP Sun Jan 10 15:06:54 PST 2016")


def kernel_of(*, sandboxed: bool) -> KernelVersion:
    return GVISOR if sandboxed else LINUX
