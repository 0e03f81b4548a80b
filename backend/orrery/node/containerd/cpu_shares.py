"""Divides the CPU of a busy machine among its containers, in proportion to their requests (``cpu.weight``)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from orrery.node.usage import system_load

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Machine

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

    def __init__(self, machine: Machine) -> None:
        self._machine = machine
        self._is_busy = False

    def containers_changed(self) -> None:
        """One has started or ended."""
        if self._is_busy:
            self.divide()

    def divide(self) -> None:
        machine = self._machine
        every, now_ns = machine.every(), machine.host.kernel.now_ns
        wishes = [(each.meter.wanted_milli, max(_LEAST_MILLI, each.interior.cpu_request_milli)) for each in every]
        found = shares(1000 * machine.hardware.cpus - system_load(machine.host).cpu_milli, wishes)
        if found is not None or self._is_busy:
            for number, each in enumerate(every):
                each.meter.share(now_ns, None if found is None else found[number])
        self._is_busy = found is not None
