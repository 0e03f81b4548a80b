"""The reasons for waiting that components have given, each with the time for which it held."""

from collections import deque
from dataclasses import dataclass
from itertools import takewhile
from typing import Generic, TypeVar, cast

from orrery.client.events import WaitReported
from orrery.client.reasons import ObjectRef, Reason
from orrery.etcd.events import EtcdApplied
from orrery.kernel import ProcessExited
from orrery.machinery.objects import uid_of
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored

ENDED_KEPT = 10_000

R = TypeVar("R", bound=Reason, covariant=True)
Name = tuple[str, str, str]  # kind, namespace and name


@dataclass(eq=False, slots=True)
class Report(Generic[R]):  # noqa: UP046 (inferred, R would be invariant)
    """One reason of one control loop in the process `source`."""

    source: str
    controller: str
    about: ObjectRef
    reason: R
    from_ns: int
    until_ns: int | None = None


class Reports:
    """A report ends when its loop gives another one, its process ends, or its object is deleted. Reports that ended
    before `whole_from_ns` have been dropped."""

    def __init__(self, objects: Objects) -> None:
        self._open: dict[Name, list[Report[Reason]]] = {}
        self._open_by_type: dict[type[Reason], dict[Report[Reason], None]] = {}
        self._ended: dict[Name, list[Report[Reason]]] = {}  # in the order of their ends
        self._ends: deque[Name] = deque()
        self.whole_from_ns = 0
        self.changes = 0
        objects.watch(self._changed)

    def handlers(self) -> Handlers:
        return {WaitReported: self._reported, ProcessExited: self._exited}

    def about(self, ref: ObjectRef, at_ns: int) -> list[Report[Reason]]:
        """Returns the reports about an object that held at an instant."""
        ended = takewhile(lambda each: (each.until_ns or 0) > at_ns, reversed(self._ended.get(ref[:3], ())))
        found = (*self._open.get(ref[:3], ()), *ended)
        return [each for each in found if each.from_ns <= at_ns and each.about.uid in ("", ref.uid)]

    def current(self, kind: type[R]) -> list[Report[R]]:
        """Returns the reports with a type of reason that hold now."""
        return cast("list[Report[R]]", [*self._open_by_type.get(kind, ())])

    def _reported(self, event: WaitReported) -> None:
        name = event.about[:3]
        for each in [*self._open.get(name, ())]:
            if (each.source, each.controller, each.about) == (event.source, event.controller, event.about):
                self._end(each, event.time_ns)
        if event.reason is not None:
            report = Report(event.source, event.controller, event.about, event.reason, event.time_ns)
            self._open.setdefault(name, []).append(report)
            self._open_by_type.setdefault(type(event.reason), {})[report] = None
            self.changes += 1

    def _exited(self, event: ProcessExited) -> None:
        if ":" not in event.source:  # commands in containers give no reasons
            for report in [one for each in self._open.values() for one in each if one.source == event.source]:
                self._end(report, event.time_ns)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if before is not None and after is None:
            for report in [*self._open.get((before.resource.kind, before.namespace, before.name), ())]:
                if report.about.uid == uid_of(before.document):
                    self._end(report, event.time_ns)

    def _end(self, report: Report[Reason], time_ns: int) -> None:
        name, report.until_ns = report.about[:3], time_ns
        self.changes += 1
        del self._open_by_type[type(report.reason)][report]
        self._open[name].remove(report)
        if not self._open[name]:
            del self._open[name]
        self._ended.setdefault(name, []).append(report)
        self._ends.append(name)
        if len(self._ends) > ENDED_KEPT:
            oldest = self._ends.popleft()
            self.whole_from_ns = self._ended[oldest].pop(0).until_ns or 0
            if not self._ended[oldest]:
                del self._ended[oldest]
