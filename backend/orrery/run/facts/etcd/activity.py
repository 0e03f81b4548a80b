"""What recently happened in etcd, for its pictures: calls with their answers, changes of keys, leases, and restores.

It makes no records, and keeps a fixed number of each.
"""

from collections import deque
from dataclasses import dataclass, field

from orrery.etcd.events import EtcdApplied, EtcdRestored, LeaseChanged
from orrery.etcd.invariants import RestoredClusters
from orrery.etcd.requests.kv import DeleteRange, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseKeepAlive
from orrery.etcd.requests.maintenance import HashKv
from orrery.kernel import MessageSent, ProcessExited, ProcessHung, ProcessResumed, ProcessStarted
from orrery.kernel.bounded import BoundedDict
from orrery.run.facts.handlers import Handlers

CALLS_KEPT = 200
CHANGES_KEPT = 1_000
LEASES_KEPT = 64
RENEWALS_KEPT = 32
VALUE_KEPT = 60  # characters


@dataclass(slots=True)
class ClientCall:
    """A request of a client such as "cp-1/kube-apiserver". It has an `answer` or an `error` once the member replied."""

    time_ns: int
    client: str
    member: str
    request: Range | Put | DeleteRange | Txn | HashKv
    answer: object = None
    error: str = ""


@dataclass(frozen=True, slots=True)
class KeyChange:
    """A put with the beginning of its value, or a deletion (None). `index`: its place in the Raft log."""

    time_ns: int
    revision: int
    index: int
    key: str
    value: str | None


@dataclass(slots=True)
class LeaseLife:
    """`holder` is the client that renewed it last. `ended_ns` is 0 while it exists."""

    granted_ns: int
    ttl_s: int
    holder: str = ""
    renewals_ns: deque[int] = field(default_factory=lambda: deque(maxlen=RENEWALS_KEPT))
    ended_ns: int = 0


@dataclass(slots=True)
class ClientOutage:
    """A holder of a lease hung, or did not run. `end_ns` is 0 while that lasts."""

    client: str
    hung: bool
    start_ns: int
    end_ns: int = 0


@dataclass(frozen=True, slots=True)
class ClusterRestore:
    """The old cluster had reached the revision `reached`, and the snapshot had everything up to `kept`. The new cluster
    began at `revision`."""

    time_ns: int
    reached: int
    kept: int
    revision: int


class EtcdActivity:
    def __init__(self) -> None:
        self.calls = BoundedDict[int, ClientCall](CALLS_KEPT)
        self.changes: deque[KeyChange] = deque(maxlen=CHANGES_KEPT)
        self.leases: dict[int, LeaseLife] = {}
        self.outages: deque[ClientOutage] = deque(maxlen=LEASES_KEPT)
        self.restore: ClusterRestore | None = None  # the last one
        self._revision = 0
        self._beginnings = RestoredClusters()

    def handlers(self) -> Handlers:
        return {
            MessageSent: self._sent, EtcdApplied: self._applied, EtcdRestored: self._restored,
            LeaseChanged: self._lease_changed, ProcessHung: self._stopped, ProcessExited: self._stopped,
            ProcessResumed: self._continued, ProcessStarted: self._continued,
        }

    def _sent(self, event: MessageSent) -> None:
        if event.protocol != "etcd":
            return
        body = event.body
        if event.part != "request":
            if (call := self.calls.get(event.call)) is None:
                return
            if event.part == "response":
                call.answer = body
            elif event.part == "error":
                call.error = str(getattr(body, "message", event.kind))
        elif isinstance(body, LeaseKeepAlive):
            life = self.leases.get(body.id)
            if life is not None and not body.forwarded and not life.ended_ns:
                life.holder = event.source
                life.renewals_ns.append(event.time_ns)
        elif isinstance(body, Range | Put | DeleteRange | Txn | HashKv):
            if isinstance(body, Put) and body.lease in self.leases:
                self.leases[body.lease].holder = event.source
            if not event.quiet:
                self.calls[event.call] = ClientCall(event.time_ns, event.source, event.target, body)

    def _applied(self, event: EtcdApplied) -> None:
        if event.revision <= self._revision:
            return  # another member has applied it already
        self._revision = event.revision
        for key, value, _, version in event.puts:
            if version == 1 or not event.quiet:  # not the heartbeats of nodes and leaders
                self.changes.append(KeyChange(event.time_ns, event.revision, event.index, key, value[:VALUE_KEPT]))
        self.changes.extend(KeyChange(event.time_ns, event.revision, event.index, key, None) for key in event.deletes)

    def _restored(self, event: EtcdRestored) -> None:
        if self._beginnings.note(event) != "cluster":
            return
        revisions = {key: revision for key, _, _, _, revision in event.puts}
        kept = max(revisions.values(), default=1)
        for change in self.changes:  # the snapshot's last revisions may be deletions
            if change.revision == kept + 1 and change.value is None and change.key not in revisions:
                kept += 1
        self.restore = ClusterRestore(event.time_ns, self._revision, min(kept, event.revision), event.revision)
        self._revision = event.revision

    def _lease_changed(self, event: LeaseChanged) -> None:
        lease = int(event.lease, 16)
        if event.change == "granted":
            self.leases.setdefault(lease, LeaseLife(event.time_ns, event.ttl_s))
            if len(self.leases) > LEASES_KEPT:
                ended = (number for number, life in self.leases.items() if life.ended_ns)
                del self.leases[next(ended, next(iter(self.leases)))]
        elif (life := self.leases.get(lease)) is not None:
            life.ended_ns = life.ended_ns or event.time_ns

    def _stopped(self, event: ProcessHung | ProcessExited) -> None:
        self._continued(event)
        if any(life.holder == event.source for life in self.leases.values()):
            self.outages.append(ClientOutage(event.source, isinstance(event, ProcessHung), event.time_ns))

    def _continued(self, event: ProcessResumed | ProcessStarted | ProcessHung | ProcessExited) -> None:
        for outage in self.outages:
            if outage.client == event.source and not outage.end_ns:
                outage.end_ns = event.time_ns
