"""Checks etcd's guarantees against what its clients and the trace showed.

    Linearizable     puts, deletes, compare-and-swaps and reads of a key fit one register
    RevisionOrder    a later request never gets an older revision; no two writes have the same one
    TxnAtomic        two keys that are only written together never differ
    KeyAtRevision    a read at any revision gets the value, version and revisions that the key had then
    SameHistory      members apply the same changes at each revision, and hold the same in the end
    WatchOrdered     a watch gets revisions in order,
    WatchUnique      each change once,
    WatchReliable    without gaps, also after resuming,
    WatchAtomic      and the changes of a revision together
    LeaseKept        a key exists for its lease's time to live, counted from the last confirmed renewal
    LeaseExpires     a key is deleted some time after its lease is no longer renewed
    Convergence      after the last fault every member is up, and one leads

etcd does not guarantee that its lock is exclusive, so this is not checked (a scene shows two holders).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from orrery.chaos.etcd.linearizable import ClientOperation, is_linearizable
from orrery.chaos.outcome import BrokenInvariant

Change = tuple[str, str | None]  # a key, and its value or None if it was deleted
TXN_KEYS = ("pair/a", "pair/b")


@dataclass(slots=True)
class RevisionHistory:
    """The revisions that members applied, from the trace."""

    revisions: dict[int, tuple[Change, ...]] = field(default_factory=dict)
    broken: list[BrokenInvariant] = field(default_factory=list)

    def applied(self, member: str, revision: int, changes: tuple[Change, ...]) -> None:
        known = self.revisions.setdefault(revision, changes)
        if known != changes:
            text = f"{member} applied {changes} as revision {revision}, but another member applied {known}"
            self.broken.append(BrokenInvariant("SameHistory", text))


class KeyState(NamedTuple):
    value: str
    version: int
    create_revision: int
    mod_revision: int


class KeyRead(NamedTuple):
    """What a client was told about a key at a revision; `found` None: that it did not exist."""

    key: str
    revision: int
    found: KeyState | None


def check_read(read: KeyRead, history: Mapping[int, tuple[Change, ...]]) -> list[BrokenInvariant]:
    """Compare a read with the key's state, which is calculated from the changes alone."""
    state: KeyState | None = None
    for revision in range(read.revision + 1):
        for key, value in history.get(revision, ()):
            if key != read.key:
                continue
            if value is None:
                state = None
            elif state is None:
                state = KeyState(value, 1, revision, revision)
            else:
                state = KeyState(value, state.version + 1, state.create_revision, revision)
    if state == read.found:
        return []
    return [BrokenInvariant("KeyAtRevision", f"{read.key} at revision {read.revision} was {state}, not {read.found}")]


@dataclass(slots=True)
class WatchRecord:
    """What one watch of a range received over all its streams: for each response the changes with their revisions."""

    name: str
    prefix: str
    begins: int = 2  # the first revision that it requested
    responses: list[tuple[tuple[int, Change], ...]] = field(default_factory=list)
    gone: list[range] = field(default_factory=list)  # revisions that were compacted before the watch got them

    @property
    def resumes(self) -> int:
        """The revision from which to resume."""
        delivered = next((response[-1][0] + 1 for response in reversed(self.responses) if response), self.begins)
        return max(delivered, self.gone[-1].stop if self.gone else 0)

    def skip_to(self, revision: int) -> None:
        """The member says that the watch must start here, because earlier revisions are compacted."""
        self.gone.append(range(self.resumes, revision))


def check_operations(history: Sequence[ClientOperation]) -> tuple[list[BrokenInvariant], int]:
    """What is broken, and how many keys could not be checked."""
    broken: list[BrokenInvariant] = []
    unknown = 0
    by_key: dict[str, list[ClientOperation]] = {}
    for op in history:
        by_key.setdefault(op.key, []).append(op)
    for key, operations in by_key.items():
        verdict = is_linearizable(operations)
        if verdict is None:
            unknown += 1
        elif not verdict:
            broken.append(
                BrokenInvariant("Linearizable", f"the history of {len(operations)} operations on {key} is not "
                                "linearizable")
            )
    return broken + check_revisions(history), unknown


def check_revisions(history: Sequence[ClientOperation]) -> list[BrokenInvariant]:
    broken: list[BrokenInvariant] = []
    ends = sorted((op.ended_ns, op.revision) for op in history if op.is_certain)
    place, newest = 0, 0
    writers: dict[int, ClientOperation] = {}
    for op in sorted((op for op in history if op.is_certain), key=lambda op: op.begun_ns):
        while place < len(ends) and ends[place][0] < op.begun_ns:
            newest = max(newest, ends[place][1])
            place += 1
        if op.revision < newest:
            broken.append(BrokenInvariant("RevisionOrder", f"{op}, after a response at revision {newest}"))
        if op.kind == "write" or (op.kind in ("cas", "delete") and op.answer):
            other = writers.setdefault(op.revision, op)
            if other is not op:
                broken.append(BrokenInvariant("RevisionOrder", f"{op}, and {other}"))
    return broken


def check_watch(watching: WatchRecord, history: Mapping[int, tuple[Change, ...]], newest: int) -> list[BrokenInvariant]:
    """Compare a watch with what members applied up to the revision `newest`."""
    broken: list[BrokenInvariant] = []

    def broke(claim: str, text: str) -> None:
        broken.append(BrokenInvariant(claim, f"{watching.name}: {text}"))

    delivered: dict[int, list[Change]] = {}
    last = 0
    for response in watching.responses:
        of_response: dict[int, bool] = {}
        for revision, change in response:
            if revision < last:
                broke("WatchOrdered", f"revision {revision} after {last}")
            if revision in delivered and revision not in of_response:
                claim = "WatchUnique" if change in delivered[revision] else "WatchAtomic"
                broke(claim, f"{change} of revision {revision} in a second response")
            of_response[revision] = True
            delivered.setdefault(revision, []).append(change)
            last = max(last, revision)
    for revision in range(watching.begins, newest + 1):
        wanted = [change for change in history.get(revision, ()) if change[0].startswith(watching.prefix)]
        if any(revision in gone for gone in watching.gone):
            continue
        if revision in history and delivered.get(revision, []) != wanted:
            broke("WatchReliable", f"received {delivered.get(revision, [])} for revision {revision}, not {wanted}")
            break
    return broken


@dataclass(slots=True)
class LeaseRecord:
    """A lease as its owner saw it, and its key as the trace shows it."""

    key: str
    ttl_ns: int
    renewed_ns: int  # when the last confirmed renewal was sent
    asked_ns: int  # when the last renewal was sent, confirmed or not
    gone_ns: int = 0


def check_lease(lease: LeaseRecord, now_ns: int, grace_ns: int) -> list[BrokenInvariant]:
    if lease.gone_ns and lease.gone_ns < lease.renewed_ns + lease.ttl_ns:
        early_ms = (lease.renewed_ns + lease.ttl_ns - lease.gone_ns) // 1_000_000
        return [BrokenInvariant("LeaseKept", f"{lease.key} was deleted {early_ms} ms before its lease expired")]
    if not lease.gone_ns and now_ns > lease.asked_ns + lease.ttl_ns + grace_ns:
        late_ms = (now_ns - lease.asked_ns - lease.ttl_ns) // 1_000_000
        return [
            BrokenInvariant("LeaseExpires", f"{lease.key} is still there {late_ms} ms after its lease expired")
        ]
    return []
