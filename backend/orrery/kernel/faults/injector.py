"""Applies faults and repairs by name."""
from __future__ import annotations

from collections import deque
from typing import TYPE_CHECKING, Any, NamedTuple

from orrery.kernel.faults.catalog import find_fault, undo_of
from orrery.kernel.faults.cluster_targets import ClusterTargets
from orrery.kernel.faults.definition import Fault
from orrery.kernel.faults.targets import find_target

if TYPE_CHECKING:
    from orrery.kernel.kernel import Kernel
    from orrery.kernel.process import Process

APPLIED_KEPT = 500


class AppliedFault(NamedTuple):
    """A fault or a repair."""

    time_ns: int
    flow: int
    name: str
    arguments: dict[str, Any]


class FaultInjector:
    """Applies faults to a kernel. Each begins a flow of its own, so that its consequences can be told from the rest."""

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self.targets = ClusterTargets()
        self.applied: deque[AppliedFault] = deque(maxlen=APPLIED_KEPT)
        self.bugs: list[tuple[str, BaseException]] = []  # (component, error): crashes by a bug, for tests to look at

    def apply(self, name: str, **arguments: Any) -> int:
        """Applies a fault or a repair now; returns the number of its flow. Raises ValueError with a sentence."""
        kernel = self._kernel
        does = find_fault(name)
        values = does.read(arguments)
        if isinstance(does, Fault) and does.amount is not None and values[does.amount.name] == 0:
            repair, where = undo_of(name, values)
            return self.apply(repair, **where)
        subject, target = find_target(kernel, does.target, values)
        rest = {each.name: values.get(each.name, each.default) for each in does.arguments}
        refusal = does.refusal(target, **rest) if does.refusal is not None else ""
        if refusal:
            raise ValueError(refusal)
        title = f"{name} {subject}".strip()
        flow = kernel.trace.start_flow(kind="fault", title=title, subject=subject, source="outside")
        self.applied.append(AppliedFault(kernel.now_ns, flow, name, values))
        does.run(target, **rest)
        return flow

    def note_bug(self, process: Process, error: BaseException) -> None:
        self.bugs.append((process.id, error))
        del self.bugs[:-100]
