"""How much memory there is, and how much of it branches and their checkpoints may use.

In a container its limit counts, not the memory of the machine.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

import psutil

from orrery.run.trials.forks import has_fork
from orrery.runner.process.checkpoints import SIZE

BRANCH_BYTES = 300 << 20  # what a new branch may soon need
STARTING_BYTES = 60 << 20  # what a branch that is being made takes within seconds
INTERPRETER_BYTES = 140 << 20  # and what it takes in addition if it cannot be forked
CHECKPOINT_BYTES = 1 << 30  # of all branches, unless --checkpoint-memory is given; less on small machines
LEAST_RUN_BYTES = 1 << 30

# In the second and in the first version of Linux' control groups: the folder, the files with what a container may use
# and what it uses, and the lines of memory.stat with the page cache, which the system frees when memory is needed.
CONTAINERS = (
    (Path("/sys/fs/cgroup"), "memory.max", "memory.current", ("active_file", "inactive_file")),
    (Path("/sys/fs/cgroup/memory"), "memory.limit_in_bytes", "memory.usage_in_bytes",
     ("total_active_file", "total_inactive_file")),
)


def checkpoint_bytes() -> int:
    return min(CHECKPOINT_BYTES, _total_bytes() // 4)


def run_bytes() -> int:
    """The memory at which a run is stopped, unless --run-memory is given: a quarter, on small machines up to half."""
    total = _total_bytes()
    return max(total // 4, min(LEAST_RUN_BYTES, total // 2)) >> 20 << 20


def checkpoint_shares(total: int, presented: Sequence[str], students: Sequence[str] = ()) -> dict[str, int]:
    """The memory for the checkpoints of the branches that get any. Up to half is for as many branches besides the first
    presented one as can keep a checkpoint with it; for those of students only if it is enough for all. The first gets
    the rest, so that a new branch ends few of the checkpoints from which the next one will begin. In a large class it
    gets only a quarter: such a class needs the memory for its runs."""
    first, *others = presented
    fitting = total // 2 // SIZE
    is_large = bool(students) and len(others) + len(students) > fitting
    sharing = others[:fitting] if is_large else [*others, *students][:fitting]
    shares = {branch: min(2 * SIZE, total // 2 // len(sharing)) for branch in sharing}
    return {first: total // 4 if is_large else total - sum(shares.values())} | shares


def is_enough_for_a_branch(starting: int = 0) -> bool:
    """Whether another branch fits. `starting`: how many are being made, and do not have their memory yet."""
    left = min([psutil.virtual_memory().available, *(limit - used for limit, used in _of_containers())])
    return left >= BRANCH_BYTES + starting * (STARTING_BYTES + (0 if has_fork() else INTERPRETER_BYTES))


def _total_bytes() -> int:
    return min([psutil.virtual_memory().total, *(limit for limit, _ in _of_containers())])


def _of_containers() -> Iterator[tuple[int, int]]:
    for folder, limit, used, cache in CONTAINERS:
        try:
            limit_bytes, used_bytes = int((folder / limit).read_text("utf-8")), int((folder / used).read_text("utf-8"))
        except (OSError, ValueError):  # no container, or "max": no limit
            continue
        with suppress(OSError, ValueError):
            lines = map(str.split, (folder / "memory.stat").read_text("utf-8").splitlines())
            used_bytes -= sum(int(size) for name, size in lines if name in cache)
        yield limit_bytes, used_bytes
