"""Raft's five safety properties, checked on the trace.

Subscribe `RaftInvariants.observe` to a run's trace; it passes what the events show to the `raft_checkers`. Members
that start from a restored snapshot form a new group with a new log, which is checked separately.
"""

from __future__ import annotations

from typing import Literal

from orrery.etcd.events import EtcdRestored, RaftLogChanged, RaftSnapshotInstalled, RaftStateChanged
from orrery.etcd.raft_checkers import PROPERTIES, RaftCheckers, Violation
from orrery.kernel import ProcessStarted, TraceEvent


class RestoredClusters:
    """Which members were restored from a snapshot, and which of them belong together, as `EtcdRestored` events tell."""

    def __init__(self) -> None:
        self._cluster = ("", 0)
        self._made: dict[str, str] = {}  # member of the newest restored cluster -> its directory

    def note(self, event: EtcdRestored) -> Literal["", "member", "cluster"]:
        """What starts with this event: a new cluster (its first member), another member of that cluster, or nothing,
        because the member started on this directory before."""
        if self._made.get(event.member) == event.made:
            return ""
        known = (event.cluster, event.revision) == self._cluster and event.member not in self._made
        if not known:
            self._cluster, self._made = (event.cluster, event.revision), {}
        self._made[event.member] = event.made
        return "member" if known else "cluster"


class RaftInvariants:
    """The invariants of one cluster. `violations` lists what was broken; `keep` limits how much of the log is
    remembered."""

    def __init__(self, *, keep: int = 20_000) -> None:
        self._keep = keep
        # the first group, and one for each restored cluster
        self._groups: list[RaftCheckers] = [RaftCheckers(keep=keep)]
        self._group: dict[str, RaftCheckers] = {}  # member -> its group, unless it is the first
        self._beginnings = RestoredClusters()
        self._applied: dict[str, int] = {}  # member -> index
        self._restarted: dict[str, bool] = {}

    @property
    def violations(self) -> list[Violation]:
        return [violation for group in self._groups for violation in group.violations]

    @property
    def checks(self) -> dict[str, int]:
        """How many times each property was checked."""
        return {name: sum(group.checks[name] for group in self._groups) for name in PROPERTIES}

    @property
    def held(self) -> dict[str, bool]:
        """Whether each property has held so far."""
        broken = [violation.property for violation in self.violations]
        return {name: name not in broken for name in PROPERTIES}

    def observe(self, event: TraceEvent) -> None:
        if isinstance(event, RaftLogChanged):
            self._log_changed(event)
        elif isinstance(event, RaftStateChanged):
            self._of(event.member).saw_role(event.member, event.role, event.term)
        elif isinstance(event, RaftSnapshotInstalled):
            self._of(event.member).saw_snapshot(event.member, event.index)
            self._applied[event.member] = event.index
        elif isinstance(event, EtcdRestored):
            self._restored(event)
        elif isinstance(event, ProcessStarted) and event.source in self._applied:
            self._restarted[event.source] = True

    def _of(self, member: str) -> RaftCheckers:
        return self._group.get(member, self._groups[0])

    def _restored(self, event: EtcdRestored) -> None:
        begun = self._beginnings.note(event)
        if begun == "cluster":
            self._groups.append(RaftCheckers(keep=self._keep))
        if begun:
            self._group[event.member] = self._groups[-1]
            self._restarted.pop(event.member, None)
            self._applied.pop(event.member, None)

    def _log_changed(self, event: RaftLogChanged) -> None:
        member = event.member
        if not event.last_index:  # it has no entries yet: it joins the present cluster
            self._group[member] = self._groups[-1]
        checkers = self._of(member)
        if self._restarted.pop(member, False):
            kept = [entry for entry in checkers.log_of(member) if event.first_index <= entry[0] <= event.last_index]
            checkers.saw_restart(member, kept, first_index=event.first_index)
            self._applied[member] = event.applied
        checkers.saw_log(member, event.entries, truncate_from=event.truncated_from)
        for index in range(self._applied.get(member, 0) + 1, event.applied + 1):
            entry = checkers.entry_of(member, index)
            if entry is not None:
                checkers.saw_applied(member, entry)
        self._applied[member] = event.applied
        checkers.saw_compaction(member, event.first_index)
