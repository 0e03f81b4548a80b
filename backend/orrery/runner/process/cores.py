"""The number of cores that Orrery can use, which decides how many processes it runs in parallel.

A container usually sees every core of its machine, but may only use the CPU time that its control group (cgroup)
allows. Processes beyond that quota take more memory without finishing any sooner.
"""

import math
import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path, PurePosixPath


def usable_cores(root: Path = Path("/")) -> int:
    """Returns the number of cores that this process may run on, limited by its CPU quota.

    A fractional quota is rounded up, so that all of it can be used. `root` is the directory that holds /proc and /sys.
    """
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    return min([cores, *(math.ceil(quota) for group in _cpu_groups(root) if (quota := _quota(group)) is not None)])


def _cpu_groups(root: Path) -> Iterator[Path]:
    """Yields the directories of this process's cgroup and of its visible ancestors, whose quotas apply as well."""
    own_groups = {}
    for line in _read(root / "proc/self/cgroup").splitlines():
        controllers, _, group = line.partition(":")[2].partition(":")
        if not controllers or "cpu" in controllers.split(","):
            own_groups["cgroup" if controllers else "cgroup2"] = PurePosixPath(group)
    for line in _read(root / "proc/self/mountinfo").splitlines():
        with suppress(KeyError, ValueError):  # the mount does not contain this process's group
            _, _, _, mounted_group, mount_point, *_, file_system, _, _ = line.split()
            below = own_groups[file_system].relative_to(mounted_group.replace(r"\040", " ").replace(r"\134", "\\"))
            if ".." not in below.parts:
                yield from (root / mount_point.lstrip("/") / each for each in (below, *below.parents))


def _quota(group: Path) -> float | None:
    """Returns the quota of a cgroup (v2 or v1) in cores, or None if it is unlimited or cannot be read."""
    fields = _read(group / "cpu.max").split() or [_read(group / "cpu.cfs_quota_us"), _read(group / "cpu.cfs_period_us")]
    try:
        quota_us, period_us = map(int, fields)
    except ValueError:
        return None
    return quota_us / period_us if quota_us > 0 and period_us > 0 else None


def _read(file: Path) -> str:
    """Returns the text of a file, or an empty string if it cannot be read."""
    try:
        return os.fsdecode(file.read_bytes())
    except OSError:
        return ""
