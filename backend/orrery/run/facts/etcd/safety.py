"""Raft's safety properties, checked on the trace since the boot (`orrery.etcd.raft_checkers`).

A violation stays in the record, with a counter-example. The number of checks is updated only now and then.
"""

from dataclasses import dataclass, replace
from typing import Any

from orrery.etcd.events import EtcdRestored, RaftLogChanged, RaftSnapshotInstalled, RaftStateChanged
from orrery.etcd.invariants import RaftInvariants
from orrery.etcd.raft_checkers import Violation
from orrery.kernel import SECOND, Kernel, ProcessStarted, TraceEvent
from orrery.records.base import Words
from orrery.records.consensus import SafetyProperty, SafetyRecord
from orrery.records.texts import words
from orrery.run.events.labels import host_of
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore

UPDATE_EVERY_NS = 10 * SECOND
ENTRIES_KEPT = 6_000  # log entries, about as many as between two compactions


@dataclass(frozen=True, slots=True)
class _Violated:
    t_ns: int
    event: int
    violation: Violation


class Safety:
    """One record with the five properties."""

    def __init__(self, store: RecordStore, kernel: Kernel) -> None:
        self._store = store
        self._kernel = kernel
        self._invariants = RaftInvariants(keep=ENTRIES_KEPT)
        self._broken: dict[str, _Violated] = {}  # by property, the first time
        self._seen = 0
        self._updated_ns = -UPDATE_EVERY_NS
        store.polls.append(self._update_if_due)

    def handlers(self) -> Handlers:
        kinds = (RaftLogChanged, RaftStateChanged, RaftSnapshotInstalled, EtcdRestored, ProcessStarted)
        return dict.fromkeys(kinds, self._observe)

    def _observe(self, event: TraceEvent) -> None:
        self._invariants.observe(event)
        violations = self._invariants.violations
        if len(violations) > self._seen:
            for violation in violations[self._seen :]:
                self._broken.setdefault(violation.property, _Violated(event.time_ns, event.id, violation))
            self._seen = len(violations)
            self._update(event.time_ns)
        elif isinstance(event, RaftStateChanged) and event.role == "leader":
            self._update(event.time_ns)

    def _update_if_due(self) -> None:
        if self._kernel.now_ns - self._updated_ns >= UPDATE_EVERY_NS:
            self._update(self._kernel.now_ns)

    def _update(self, t_ns: int) -> None:
        self._updated_ns = t_ns
        self._store.touch(t_ns, "safety", self.record)

    def record(self) -> SafetyRecord:
        properties = [self._property(name, checks) for name, checks in self._invariants.checks.items()]
        return SafetyRecord(since_ns=0, told_ns=self._updated_ns, lamps=tuple(properties))

    def _property(self, name: str, checks: int) -> SafetyProperty:
        broken = self._broken.get(name)
        return SafetyProperty.model_validate({
            "property": name, "checks": checks, "broken_ns": broken.t_ns if broken else None,
            "event": broken.event if broken else None, "example": example(broken.violation) if broken else None,
        })


def example(violation: Violation) -> Words:
    """The counter-example, in words."""
    facts: dict[str, Any] = {
        key: host_of(value) if isinstance(value, str) and key in ("member", "other") else value
        for key, value in violation.facts.items()
    }
    return words(replace(violation, facts=facts).text)
