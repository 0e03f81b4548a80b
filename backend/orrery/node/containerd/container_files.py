"""What the kernel shows about one running container: its main program in /proc/1, and its control group."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from functools import partial
from typing import TYPE_CHECKING

from orrery.node.containerd.machine_files import CONTROLLERS, memory_statistics
from orrery.node.containerd.meter import PERIOD_NS
from orrery.node.containerd.process_list import main_user, title_of
from orrery.userland.files.identity import Identity
from orrery.userland.system.hardware import PAGE_SIZES, Hardware, HugePageUse, list_text
from orrery.userland.system.kernel import CGROUPS

if TYPE_CHECKING:
    from orrery.node.containerd.running import Running

_MICROSECOND = 1000
_LIMITS = (
    ("Max cpu time", "unlimited", "unlimited", "seconds"), ("Max file size", "unlimited", "unlimited", "bytes"),
    ("Max data size", "unlimited", "unlimited", "bytes"), ("Max stack size", "8388608", "unlimited", "bytes"),
    ("Max core file size", "unlimited", "unlimited", "bytes"),
    ("Max processes", "unlimited", "unlimited", "processes"), ("Max open files", "1048576", "1048576", "files"),
    ("Max locked memory", "8388608", "8388608", "bytes"), ("Max address space", "unlimited", "unlimited", "bytes"),
)


def container_files(running: Running, hardware: Hardware) -> Mapping[str, Callable[[], str]]:
    """By path: the text at the time when somebody reads it."""
    def cpus() -> str:
        return list_text(running.interior.cpuset.cpus or range(hardware.cpus))

    def nodes() -> str:
        return list_text(running.interior.cpuset.nodes or range(hardware.numa_nodes))

    def status(user: Identity) -> str:
        return f"{user.process_status}Cpus_allowed_list:\t{cpus()}\nMems_allowed_list:\t{nodes()}\n"

    def argv() -> tuple[str, ...]:
        first = running.child.parent if running.child is not None else running.behaviour
        return first.argv or running.interior.image.programs[:1] or ("sh",)

    def name() -> str:
        return argv()[0].rpartition("/")[2][:15]

    def now_ns() -> int:
        return running.host.kernel.now_ns

    def memory() -> int:
        return running.meter.memory_bytes(now_ns())

    environment = "".join(f"{key}={value}\0" for key, value in running.interior.variables().items())
    limits = "".join(f"{what:<25} {soft:<20} {hard:<20} {unit}\n" for what, soft, hard, unit in _LIMITS)
    group = {
        "cpu.max": lambda: _cpu_limit(running.meter.limit_milli, hardware.cpus),
        "cpuset.cpus": lambda: f"{list_text(running.interior.cpuset.cpus)}\n",
        "cpuset.mems": lambda: f"{list_text(running.interior.cpuset.nodes)}\n",
        "cpuset.cpus.effective": lambda: f"{cpus()}\n", "cpuset.mems.effective": lambda: f"{nodes()}\n",
        **(_huge_pages(running.interior.files.huge_pages) if hardware.huge_pages else {}),
        "cpu.stat": lambda: _cpu(running, now_ns()), "memory.current": lambda: f"{memory()}\n",
        "memory.max": lambda: f"{running.interior.memory_bytes or 'max'}\n",
        "memory.stat": lambda: memory_statistics(memory()), "memory.swap.max": lambda: "0\n",
        "cpu.weight": lambda: f"{_weight(running.interior.cpu_request_milli)}\n",
        "cgroup.controllers": lambda: CONTROLLERS,
        "pids.current": lambda: f"{1 + sum(not task.done for task in running.tasks[1:])}\n",
    }
    return {
        "/proc/1/cmdline": lambda: _command(running, argv()), "/proc/1/comm": lambda: f"{name()}\n",
        "/proc/1/environ": lambda: environment, "/proc/1/limits": lambda: limits, "/proc/self/limits": lambda: limits,
        "/proc/1/maps": lambda: _maps(argv()[0], memory()), "/proc/1/status": lambda: status(main_user(running)),
        "/proc/self/status": lambda: status(running.interior.files.user),
        "/proc/1/oom_score_adj": lambda: f"{running.interior.oom_score}\n",
        **dict.fromkeys(("/proc/1/cgroup", "/proc/self/cgroup"), lambda: "0::/\n"),
        **{f"{CGROUPS}/{file}": read for file, read in group.items()},
    }


def _huge_pages(use: HugePageUse) -> dict[str, Callable[[], str]]:
    def text(amounts: Mapping[int, int], page_bytes: int) -> str:
        return f"{amounts.get(page_bytes, 0)}\n"

    return {
        f"hugetlb.{name.removeprefix('hugepages-')[:-1]}B.{file}": partial(text, amounts, size)
        for name, size in PAGE_SIZES.items() for file, amounts in (("max", use.limits), ("current", use.used))
    }


def _command(running: Running, argv: tuple[str, ...]) -> str:
    """Its words, or the title that it has given itself."""
    title = title_of(running, argv)
    return f"{title}\0" if title != " ".join(argv) else "".join(f"{word}\0" for word in argv)


def _cpu_limit(milli: int, cpus: int) -> str:
    """How long it may run in each period, in microseconds."""
    period = PERIOD_NS // _MICROSECOND
    return f"{'max' if milli >= 1000 * cpus else milli * period // 1000} {period}\n"


def _weight(request_milli: int) -> int:
    """The kubelet's shares on runc's scale, on which 2, 1024 and 262144 are 1, 100 and 10000."""
    power = math.log2(min(262144, max(2, request_milli * 1024 // 1000)))
    return math.ceil(round(math.pow(10, (power * power + 125 * power) / 612 - 7 / 34), 6))


def _cpu(running: Running, now_ns: int) -> str:
    used = running.meter.cpu_ns(now_ns) // _MICROSECOND
    ran, stopped = running.meter.periods(now_ns)
    values = {"usage_usec": used, "user_usec": used, "system_usec": 0, "nr_periods": ran, "nr_throttled": stopped,
              "throttled_usec": stopped * PERIOD_NS // _MICROSECOND}
    return "".join(f"{name} {value}\n" for name, value in values.items())


def _maps(program: str, memory_bytes: int) -> str:
    """The program's code, what it has allocated, the C library and the stack."""
    path = program if program.startswith("/") else f"/usr/bin/{program}"
    heap = 0x55D0C0A00000
    parts = (
        (heap - 0x300000, heap - 0x100000, "r-xp", path),
        (heap, heap + (memory_bytes + 4095 & ~4095), "rw-p", "[heap]"),
        (0x7F2A40000000, 0x7F2A401D8000, "r-xp", "/usr/lib/x86_64-linux-gnu/libc.so.6"),
        (0x7FFD10000000, 0x7FFD10021000, "rw-p", "[stack]"), (0x7FFD101F0000, 0x7FFD101F2000, "r-xp", "[vdso]"),
    )
    lines = ((f"{begin:x}-{end:x} {rights} 00000000 00:00 0", what) for begin, end, rights, what in parts)
    return "".join(f"{place:<72} {what}\n" for place, what in lines)
