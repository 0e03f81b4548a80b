"""Chaos: random faults, drawn from a seed, each repaired after a while, until somebody stops it.

It is part of the run: starting it is an input, and what it does follows from its seed alone. Gentle chaos leaves etcd
its majority, one API server and half of the workers; wild chaos spares only the clients and the load balancer.

It injects the faults whose definition says `in_chaos`.
"""

from typing import Any, NamedTuple

from orrery.kernel import NO_CAUSE, SECOND, Host, Kernel, Process, RandomStream, Task, sleep
from orrery.kernel.faults import FAULTS, Fault, undo_of
from orrery.records.machines import ChaosRecord
from orrery.run.record_store import RecordStore
from orrery.terminal.context import SHELL

BETWEEN_NS = (4 * SECOND, 20 * SECOND)  # from one fault to the next
BETWEEN_WILD_NS = (1 * SECOND, 6 * SECOND)
LASTS_NS = (8 * SECOND, 45 * SECOND)
AT_ONCE = 3  # the most faults at once
AT_ONCE_WILD = 8
REMOVED = "removed"  # why a removed worker is off; chaos leaves it alone
ROLES = ("control-plane", "etcd", "worker")

KINDS = tuple(fault for fault in FAULTS.values() if isinstance(fault, Fault) and fault.in_chaos)


class Injected(NamedTuple):
    """A fault that was injected, and when it is repaired."""

    until_ns: int
    fault: str
    arguments: dict[str, Any]


class Chaos:
    """The chaos of one run; at most one at a time."""

    def __init__(self, kernel: Kernel, store: RecordStore | None = None) -> None:
        self._kernel = kernel
        self._store = store
        self._task: Task | None = None
        self._cause = NO_CAUSE  # what started it
        self._injected: list[Injected] = []
        self._starts = 0
        self._faults = 0

    def start(self, seed: int, *, wild: bool) -> None:
        """Starts it; one that is running stops first."""
        self.stop()
        self._starts += 1
        self._faults = 0
        self._cause = self._kernel.cause
        random = self._kernel.stream(f"chaos/{seed}/{self._starts}")
        self._show(seed, wild)
        self._task = self._kernel.spawn(self._run(random, seed, wild), name="chaos")

    def stop(self) -> None:
        """Stops it and repairs what it broke."""
        if self._task is None:
            return
        self._task.cancel()
        self._task = None
        for injected in self._injected:
            self._repair(injected)
        self._injected = []
        self._put(None)

    async def _run(self, random: RandomStream, seed: int, wild: bool) -> None:
        next_ns = self._kernel.now_ns
        while True:
            now_ns = self._kernel.now_ns
            for injected in [each for each in self._injected if each.until_ns <= now_ns]:
                self._injected.remove(injected)
                self._repair(injected)
            if now_ns >= next_ns:
                if len(self._injected) < (AT_ONCE_WILD if wild else AT_ONCE):
                    self._inject(random, seed, wild)
                next_ns = now_ns + random.between(*(BETWEEN_WILD_NS if wild else BETWEEN_NS))
            until_ns = min([next_ns, *(injected.until_ns for injected in self._injected)])
            await sleep(max(1, until_ns - now_ns))

    def _inject(self, random: RandomStream, seed: int, wild: bool) -> None:
        fault = random.choice(KINDS)
        arguments = draw(self._kernel, random, fault, wild)
        if arguments is None:
            return
        self._kernel.cause = self._cause
        self._kernel.faults.apply(fault.name, **arguments)
        self._injected.append(Injected(self._kernel.now_ns + random.between(*LASTS_NS), fault.name, arguments))
        self._faults += 1
        self._show(seed, wild)

    def _repair(self, injected: Injected) -> None:
        self._kernel.cause = self._cause
        repair, arguments = undo_of(injected.fault, injected.arguments)
        try:
            self._kernel.faults.apply(repair, **arguments)
        except ValueError:
            pass  # somebody broke more around it: a process cannot start on a host that is down

    def _show(self, seed: int, wild: bool) -> None:
        self._put(ChaosRecord(seed=seed, wild=wild, faults=self._faults))

    def _put(self, record: ChaosRecord | None) -> None:
        if self._store is not None:
            self._store.touch(self._kernel.now_ns, "chaos", lambda: record)


def draw(kernel: Kernel, random: RandomStream, fault: Fault, wild: bool) -> dict[str, Any] | None:
    """The arguments of a fault that chaos injects now; None if nothing is there to break."""
    if fault.target == "process":
        target = _draw_process(kernel, random, wild)
    elif fault.target == "link":
        target = _draw_link(kernel, random)
    else:
        target = _draw_host(kernel, random, fault, wild)
    # The amount is drawn in any case, so that a seed means the same chaos in every release.
    amounts = {each.name: each.random(random, wild) for each in fault.arguments if each.random and each.steps}
    if target is None:
        return None
    rest = {each.name: each.random(random, wild) for each in fault.arguments if each.random and not each.steps}
    return {**target, **amounts, **rest}


def _hosts(kernel: Kernel, *roles: str) -> list[Host]:
    return [host for host in kernel.hosts.values() if host.role in (roles or ROLES) and host.off_by != REMOVED]


def _lasting(host: Host) -> list[Process]:
    """The processes of a host without people's shells and without commands in containers, which end by themselves."""
    return [process for process in host.processes.values() if process.name != SHELL and ":" not in process.name]


def _can_be_spared(kernel: Kernel, process: Process) -> bool:
    """Whether gentle chaos may stop a process."""
    same = [p for host in kernel.hosts.values() for p in host.processes.values() if p.name == process.name]
    running = sum(other.state == "running" for other in same)
    needed = {"etcd": len(same) // 2 + 1, "kubelet": (len(same) + 1) // 2}.get(process.name, 1)
    return running > needed


def _draw_process(kernel: Kernel, random: RandomStream, wild: bool) -> dict[str, Any] | None:
    found = [
        process.id for host in _hosts(kernel) for process in _lasting(host)
        if process.state == "running" and (wild or _can_be_spared(kernel, process))
    ]
    return {"component": random.choice(found)} if found else None


def _draw_link(kernel: Kernel, random: RandomStream) -> dict[str, Any] | None:
    """A link without any fault."""
    hosts = [*_hosts(kernel), *_hosts(kernel, "load-balancer")]
    if len(hosts) < 2:
        return None
    first = random.below(len(hosts))
    second = (first + 1 + random.below(len(hosts) - 1)) % len(hosts)
    a, b = hosts[first].name, hosts[second].name
    return {"a": a, "b": b} if kernel.network.link(a, b).healthy else None


def _draw_host(kernel: Kernel, random: RandomStream, fault: Fault, wild: bool) -> dict[str, Any] | None:
    """A host that is up and does not have this fault."""
    found = [
        host.name for host in _hosts(kernel)
        if host.up and not fault.present(host)
        and (wild or not fault.stops or all(_can_be_spared(kernel, process) for process in _lasting(host)))
    ]
    return {"host": random.choice(found)} if found else None
