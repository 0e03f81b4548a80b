"""Inside a controller manager or a Pod: each control loop with its queue, current keys and last reconciliations."""

from collections import deque
from dataclasses import dataclass, field

from orrery.controllers.events import LoopStarted, Reconciled, WorkChanged, ZonesChanged
from orrery.kernel import ProcessExited
from orrery.kernel.bounded import BoundedDict
from orrery.records.interiors import ControllerPart, LoopsPart, LoopView, ReconciledView, ZonesPart, ZoneView
from orrery.records.texts import localize
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.interior import InteriorProjection
from orrery.run.record_store import RecordStore

ACTS_KEPT = 5
FAILURE_LONGEST = 300
FAILURES_KEPT = 8
ACTIONS_SHOWN = 6


@dataclass(slots=True)
class _Loop:
    waiting: int = 0
    working: dict[str, None] = field(default_factory=dict)
    synced: int = 0
    failed: int = 0
    last_key: str = ""
    last_ns: int = 0
    acted: int = 0
    failures: BoundedDict[str, str] = field(default_factory=lambda: BoundedDict(FAILURES_KEPT))  # by key
    actions: deque[ReconciledView] = field(default_factory=lambda: deque(maxlen=ACTS_KEPT))


class ControllerManagers(InteriorProjection):
    """A process of any name can have control loops, because those in Pods are named after their Pod."""

    def __init__(self, store: RecordStore) -> None:
        super().__init__(store)
        self._loops: dict[str, dict[str, _Loop]] = {}  # by component, by controller
        self._started: dict[str, dict[str, LoopView]] = {}  # the same

    def handlers(self) -> Handlers:
        return {
            LoopStarted: self._loop_started, WorkChanged: self._work_changed, Reconciled: self._reconciled,
            ZonesChanged: self._zones_changed,
        }

    def exited(self, event: ProcessExited) -> None:
        for name in self._loops.pop(event.source, {}):
            self._touch(event.time_ns, event.source, name, lambda: None)
        if self._started.pop(event.source, None):
            for item in ("loops", "zones"):
                self._touch(event.time_ns, event.source, item, lambda: None)

    def _loop_started(self, event: LoopStarted) -> None:
        started, name = self._started.setdefault(event.source, {}), event.controller
        started[name] = LoopView(name=name, watches=tuple(event.watches), compares=localize(event.compares))
        self._touch(event.time_ns, event.source, "loops", lambda: LoopsPart(loops=tuple(started.values())))

    def _zones_changed(self, event: ZonesChanged) -> None:
        self._touch(event.time_ns, event.source, "zones", lambda: ZonesPart(controller=event.controller, zones=tuple(
            ZoneView(name=name.strip("/"), ready=ready, not_ready=not_ready, state=state, eviction_period_ns=period_ns)
            for name, ready, not_ready, state, period_ns in event.zones
        )))

    def _work_changed(self, event: WorkChanged) -> None:
        loop = self._loop(event.time_ns, event.source, event.controller)
        loop.waiting = event.waiting
        loop.last_key, loop.last_ns = event.key, event.time_ns
        if event.change == "taken":
            loop.working[event.key] = None
            return
        loop.working.pop(event.key, None)
        loop.synced += event.change == "done"
        loop.failures.pop(event.key, None)
        if event.change == "failed":
            loop.failed += 1
            loop.failures[event.key] = f"{event.key}: {event.reason}"[:FAILURE_LONGEST]

    def _reconciled(self, event: Reconciled) -> None:
        loop = self._loop(event.time_ns, event.source, event.controller)
        loop.acted += 1
        loop.actions.appendleft(ReconciledView(
            event=event.id, flow=event.flow, t_ns=event.time_ns, key=event.key, observed=localize(event.observed),
            difference=localize(event.difference), actions=tuple(map(localize, event.actions[:ACTIONS_SHOWN])),
            acted=len(event.actions),
        ))

    def _loop(self, t_ns: int, component: str, name: str) -> _Loop:
        """The loop of a controller. Also marks its item as changed."""
        loop = self._loops.setdefault(component, {}).setdefault(name, _Loop())
        self._touch(t_ns, component, name, lambda: ControllerPart(
            name=name, waiting=loop.waiting, working=tuple(loop.working), synced=loop.synced, failed=loop.failed,
            last_key=loop.last_key, last_ns=loop.last_ns, acts=tuple(loop.actions), acted=loop.acted,
            failure=next(reversed(loop.failures.values()), ""),
        ))
        return loop
