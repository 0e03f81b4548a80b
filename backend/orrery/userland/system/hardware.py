"""What a machine has, and how the kernel writes sets of its CPUs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import groupby

PAGE_SIZES = {"hugepages-2Mi": 2 << 20, "hugepages-1Gi": 1 << 30}  # by the name of their resource


@dataclass(frozen=True, slots=True)
class Hardware:
    """Each NUMA node is a socket, with an equal part of the CPUs and the memory. CPUs are numbered as Linux does it:
    the first thread of every core, then the second ones. ``huge_pages``: how many there are, by resource; they are a
    part of the memory."""

    cpus: int = 4
    memory_bytes: int = 8 << 30
    disk_bytes: int = 40 << 30
    pids: int = 32768
    numa_nodes: int = 1
    threads: int = 1  # of each core
    huge_pages: tuple[tuple[str, int], ...] = ()

    @property
    def inodes(self) -> int:
        """How many files and folders the disk can have: ext4 has one inode for each 16 KiB."""
        return self.disk_bytes >> 14

    @property
    def cores(self) -> int:
        return self.cpus // self.threads

    def core_of(self, cpu: int) -> int:
        return cpu % self.cores

    def node_of(self, cpu: int) -> int:
        """The NUMA node of a CPU."""
        return self.core_of(cpu) * self.numa_nodes // self.cores

    def cpus_of(self, *nodes: int) -> frozenset[int]:
        """The CPUs of these NUMA nodes."""
        return frozenset(cpu for cpu in range(self.cpus) if self.node_of(cpu) in nodes)

    @property
    def huge_bytes(self) -> int:
        """The memory that is set aside as huge pages."""
        return sum(PAGE_SIZES[name] * count for name, count in self.huge_pages)

    def pages(self, resource: str, node: int | None = None) -> int:
        """The huge pages of one size. The kernel deals them out to the NUMA nodes in turn."""
        count = dict(self.huge_pages).get(resource, 0)
        return count if node is None else len(range(node, count, self.numa_nodes))


class HugePageUse:
    """The huge pages of one container. ``limits`` and ``used`` are bytes, by the size of a page."""

    __slots__ = ("limits", "used")

    def __init__(self, limits: Mapping[int, int]) -> None:
        self.limits = limits
        self.used: dict[int, int] = {}

    def take(self, page_bytes: int, more: int) -> bool:
        """Returns whether its limit allows that many bytes more. A negative amount gives them back."""
        after = max(0, self.used.get(page_bytes, 0) + more)
        if after > self.limits.get(page_bytes, 0):
            return False
        self.used[page_bytes] = after
        return True


def list_text(numbers: Iterable[int]) -> str:
    """CPUs or NUMA nodes as a list such as 0-1,3."""
    if isinstance(numbers, range) and len(numbers) > 1:  # all CPUs of a machine, however large
        return f"{numbers[0]}-{numbers[-1]}"
    runs = [[number for _, number in run] for _, run in groupby(enumerate(sorted(numbers)), lambda at: at[1] - at[0])]
    return ",".join(f"{run[0]}-{run[-1]}" if len(run) > 1 else str(run[0]) for run in runs)


def parse_list(text: str) -> frozenset[int]:
    """The numbers in a list such as 0-1,3."""
    ranges = [part.partition("-") for part in text.split(",") if part]
    return frozenset(number for first, _, last in ranges for number in range(int(first), int(last or first) + 1))
