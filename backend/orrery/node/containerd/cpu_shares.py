"""Divides the CPU of a busy machine among its containers, in proportion to their requests (``cpu.weight``). Only those
that may use the same CPUs (``cpuset.cpus``) compete."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.node.containerd.machine_state import MachineState
from orrery.node.containerd.running import Running
from orrery.node.usage import system_load

_LEAST_MILLI = 25  # a smaller request, or none, has the same weight


def shares(available: int, wishes: Sequence[tuple[int, int]]) -> list[int] | None:
    """The most CPU that each container can get, given what each wants and its weight; None if there is enough for all.
    What one does not want goes to the others."""
    left, weights = available, sum(weight for _, weight in wishes)
    for wanted, weight in sorted(wishes, key=lambda each: each[0] / each[1]):
        if wanted * weights > left * weight:
            return [max(1, left * each // weights) for _, each in wishes]
        left, weights = left - wanted, weights - weight
    return None


class CpuSharing:
    """``divide`` is called when a container wants more or less CPU."""

    def __init__(self, machine: MachineState) -> None:
        self._machine = machine
        self._is_busy = False

    def containers_changed(self, running: Running) -> None:
        """One has started or ended."""
        if self._is_busy or running.interior.cpuset.cpus:
            self.divide()

    def divide(self) -> None:
        machine = self._machine
        every, now_ns = machine.every(), machine.host.kernel.now_ns
        most: dict[str, int] = {}  # by container, if it does not get all it could use
        for uid in dict.fromkeys(each.pod_uid for each in every if each.interior.pod_cpu_milli):
            _limit_pod(machine.containers_of(uid), most)
        self._limit_sets(every, most)
        if most or self._is_busy:
            for each in every:
                each.meter.share(now_ns, most.get(each.id))
        self._is_busy = bool(most)

    def _limit_sets(self, every: list[Running], most: dict[str, int]) -> None:
        """Divides each set of CPUs. Containers with a larger set, and the machine's own processes, get what those with
        exclusive CPUs leave."""
        hardware, system = self._machine.hardware, system_load(self._machine.host).cpu_milli
        sets: dict[frozenset[int], list[Running]] = {}
        for each in every:
            sets.setdefault(each.interior.cpuset.cpus, []).append(each)
        used: dict[frozenset[int], int] = {}
        for cpus in sorted(sets, key=lambda cpus: len(cpus) or hardware.cpus + 1):
            group, whole = sets[cpus], 1000 * (len(cpus) or hardware.cpus)
            taken = sum(milli for others, milli in used.items() if not cpus or others <= cpus)
            if cpus:
                most |= {each.id: min(whole, most.get(each.id, whole)) for each in group}
            _limit(group, whole - taken - (0 if group[0].interior.cpuset.owner else system), most)
            used[cpus] = sum(_wanted(each, most) for each in group)


def _wanted(running: Running, most: dict[str, int]) -> int:
    return min(running.meter.wanted_milli, most.get(running.id, running.meter.wanted_milli))


def _limit(group: list[Running], available: int, most: dict[str, int]) -> None:
    """Notes the shares of containers that want more than is available to them together."""
    wishes = [(_wanted(each, most), max(_LEAST_MILLI, each.interior.cpu_request_milli)) for each in group]
    for each, share in zip(group, shares(available, wishes) or (), strict=False):
        most[each.id] = min(share, most.get(each.id, share))


def _limit_pod(group: list[Running], most: dict[str, int]) -> None:
    """The limit of a whole Pod holds for its containers together; those with exclusive CPUs come first."""
    owners = [each for each in group if each.interior.cpuset.owner == "container"]
    taken = sum(min(each.meter.wanted_milli, 1000 * len(each.interior.cpuset.cpus)) for each in owners)
    limit = max((each.interior.pod_cpu_milli for each in group), default=0)
    _limit([each for each in group if each not in owners], limit - taken, most)
