"""What the cluster currently does not do, and why. Nothing else on the page shows that a Pod is *not* evicted.

It is found from the processes, etcd's quorum and the reasons, after one of them has changed, and each second while
something is wrong. Only the root cause is reported: without an API server, it does not add that nothing is scheduled.
"""

from collections import deque
from collections.abc import Callable, Iterator, Sequence
from functools import partial

from orrery.cluster import Cluster
from orrery.controllers.nodes.reasons import EvictionsStopped
from orrery.kernel import SECOND, Process, localized
from orrery.records.consensus import QuorumRecord
from orrery.records.machines import OutageKind, OutageRecord
from orrery.records.texts import words
from orrery.run.diagnosis.causes.cause import LOSSES, OutageCause, distinct
from orrery.run.diagnosis.causes.sentences import with_causes
from orrery.run.diagnosis.causes.texts import STALLS
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.faults.control_plane import API_SERVER, ETCD, LEADERS, ControlPlane
from orrery.run.diagnosis.stalls.evictions import blocked_drain, stopped_evictions
from orrery.run.facts.etcd.members import CHANGES_OF_MEMBERS
from orrery.run.facts.etcd.quorum import Quorum
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.machines.hosts import Machines
from orrery.run.facts.objects.reports import Reports
from orrery.run.facts.staleness import Staleness
from orrery.run.record_store import RecordStore

LEADERLESS_NS = 5 * SECOND  # long enough for an election to succeed
KINDS: tuple[OutageKind, ...] = ("api", "entry", "quorum", "scheduler", "controllers", "eviction")
STALLS_KEPT = 500
_WITHOUT_API = ("api", "quorum", "entry")
_WITHOUT_CONTROLLERS = ("api", "quorum", "controllers")
_REPLACED = ("deleted", "evicted", "preempted", "starting", "not-scheduled", "not-created", "workers-off")
_NO_API = localized("The cluster cannot be read or changed: no Pods are scheduled or replaced.")
_CANNOT_SERVE = localized("It cannot serve requests")
_WITHOUT_SERVER = localized("It depends on the API server on its own host, which is not responding")
_UNREACHED = localized("The load balancer cannot reach it")
_NO_ENTRY = localized("The load balancer is not forwarding any traffic")
_NOT_EVICTED = localized("So many nodes are NotReady that Kubernetes starts no further evictions.")


class Outages:
    """One record for each thing that does not work."""

    def __init__(
        self, store: RecordStore, cluster: Cluster, machines: Machines, quorum: Quorum,
        control_plane: ControlPlane, reports: Reports, inquire: Callable[[], WhyInquiry],
    ) -> None:
        self._store = store
        self._kernel = cluster.kernel
        self._config = cluster.config
        self._reports, self._inquire = reports, inquire
        self._machines = machines
        self._quorum = quorum
        self._control_plane = control_plane
        self._staleness = Staleness()
        self._examined = (0, 0)  # the second and the count of reasons at the last look
        self._of_components: list[OutageRecord] = []
        self._is_troubled = False
        self._found: dict[OutageKind, OutageRecord] = {}
        self._stalls: deque[tuple[int, str]] = deque(maxlen=STALLS_KEPT)  # since when, and why nothing heals
        self._leaderless_since_ns: int | None = None
        self.on_change: Callable[[int], object] = lambda t_ns: None
        machines.on_leader_changed = self._staleness.note_at
        store.polls.append(self.update)

    def handlers(self) -> Handlers:
        return dict.fromkeys(CHANGES_OF_MEMBERS, self._staleness.note)

    def stall_at(self, at_ns: int) -> str:
        """Why no controller could act at an instant; "" if they could."""
        return next((why for from_ns, why in reversed(self._stalls) if from_ns <= at_ns), "")

    def lasting(self) -> list[OutageRecord]:
        """Returns what does not work now."""
        self.update()
        return [*self._found.values()]

    def outlook(self, causes: Sequence[OutageCause]) -> str:
        """Why the cluster cannot replace the Pods that were lost to these causes; "" if it can, or need not."""
        if not any(each.effect in LOSSES or each.kind in _REPLACED for each in causes):
            return ""
        if "eviction" in self._found and not self._found["eviction"].is_of_drain:
            lost = [each for each in causes if each.effect in LOSSES and not each.is_past]
            return _NOT_EVICTED if any(map(self._is_untainted, lost)) else ""
        return next((why for kind, why in STALLS.items() if kind in self._found), "")

    def _is_untainted(self, cause: OutageCause) -> bool:
        """Whether the node controller holds back the taint of the node that a cause names, or it names none."""
        stopped = {each.about.name for each in self._reports.current(EvictionsStopped)}
        return cause.subject in stopped or cause.subject not in self._kernel.hosts

    def update(self) -> None:
        now_ns, before = self._kernel.now_ns, self._found
        examined, self._examined = self._examined, (now_ns // SECOND, self._reports.changes)
        if self._staleness.take(now_ns) or (self._is_troubled and examined[0] != self._examined[0]):
            self._examine_components(now_ns)
        elif examined == self._examined:
            return
        self._found = {each.kind: each for each in (*self._of_components, *self._evictions())}
        if before == self._found:
            return
        self._stalls.append((now_ns, next((STALLS[kind] for kind in self._found if kind in _WITHOUT_CONTROLLERS), "")))
        self.on_change(now_ns)
        for kind in KINDS:
            self._store.touch(now_ns, f"outage/{kind}", partial(self._record, kind))

    def _examine_components(self, now_ns: int) -> None:
        self._of_components, blocked, quorum = [*self._find()], dict(self._blocked()), self._quorum.now()
        self._is_troubled = bool(self._of_components or blocked) or (quorum is not None and quorum.state != "held")
        self._machines.set_blocked(now_ns, blocked)

    def _record(self, kind: OutageKind) -> OutageRecord | None:
        return self._found.get(kind)

    def _blocked(self) -> Iterator[tuple[str, str]]:
        for name in (ETCD, API_SERVER, *LEADERS):
            statement = _WITHOUT_SERVER if name in LEADERS else _CANNOT_SERVE
            for process in (each for each in self._control_plane.processes(name) if each.host.up):
                if causes := self._control_plane.why_blocked(process.host.name, name):
                    yield process.id, with_causes(statement, distinct(causes))
                elif name == API_SERVER and (causes := self._control_plane.why_unreached(process.host.name)):
                    yield process.id, with_causes(_UNREACHED, distinct(causes))

    def _find(self) -> Iterator[OutageRecord]:
        servers = self._control_plane.processes(API_SERVER)
        if servers and not any(map(_works, servers)):
            yield _record("api", _NO_API, localized(
                "None of the {count} API servers is working. Running Pods keep running, and CoreDNS and kube-proxy use "
                "their last copy, but the Pods of a worker that reboots cannot return.",
                count=len(servers),
            ))
            return
        if (no_writes := self._no_writes(self._quorum.now())) is not None:
            yield _record(
                "quorum",
                localized("Nothing can be written, so no Pods are scheduled or replaced."),
                no_writes,
            )
            return
        blocked = [self._control_plane.why_blocked(each.host.name, API_SERVER) for each in servers if _works(each)]
        if blocked and all(blocked):
            statement = localized("No API server can use etcd")
            yield _record("api", _NO_API, with_causes(statement, distinct(one for each in blocked for one in each)))
            return
        entry = self._config.load_balancer.name
        closed = self._control_plane.why_cut_off(entry)
        if closed:
            yield _record(
                "entry",
                localized("kubectl and the kubelets cannot reach the API server, and no Pods are evicted."),
                localized(
                    "{cause} After {grace} s without heartbeats, all Nodes become NotReady at once. The node "
                    "lifecycle controller treats this as a network problem and evicts nothing (full disruption).",
                    cause=with_causes(_NO_ENTRY, distinct(closed)),
                    grace=self._config.node_monitor_grace_period_ns // SECOND,
                ),
            )
        if (reason := self._no_leader("kube-scheduler")) is not None:
            yield _record(
                "scheduler", localized("New Pods are not scheduled."), reason
            )
        if (reason := self._no_leader("kube-controller-manager")) is not None:
            yield _record(
                "controllers",
                localized("Pods are not replaced, Nodes are not monitored, and nothing is evicted."),
                reason,
            )

    def _no_writes(self, quorum: QuorumRecord | None) -> str | None:
        """Why etcd accepts no writes; None if it does."""
        if quorum is None:
            return None
        if quorum.state == "lost":
            return localized(
                "etcd has no quorum: a majority of its members is {needed} out of {size}, but the largest working "
                "group has {together}. Running Pods keep running.",
                needed=quorum.needed, together=quorum.together, size=len(quorum.voters),
            )
        if self._elections_fail(quorum):
            return localized(
                "etcd has no leader: its members can reach one another, but every election fails. Either slow disks "
                "or links are delaying the votes, or the election timeout is too short. Running Pods keep running.",
            )
        return None

    def _elections_fail(self, quorum: QuorumRecord) -> bool:
        """Whether etcd has had no leader for a while, although a member could be elected."""
        if quorum.state != "open":
            self._leaderless_since_ns = None
            return False
        if self._leaderless_since_ns is None:
            self._leaderless_since_ns = self._kernel.now_ns
        return self._kernel.now_ns - self._leaderless_since_ns >= LEADERLESS_NS

    def _no_leader(self, name: str) -> str | None:
        """Why no process of this name does its work; None if one does. Only the holder of the lease works."""
        processes = self._control_plane.processes(name)
        holder = next((each for each in processes if self._machines.leads.get(each.id)), None)
        if not any(map(_works, processes)):
            return localized("No {name} is working.", name=name)
        if holder is None:
            return localized("No {name} holds the leader lease.", name=name)
        if not _works(holder):
            return localized(
                "{name} on {host} holds the leader lease but is not working. Another instance will take over when the "
                "lease expires.",
                name=name, host=holder.host.name,
            )
        if self._control_plane.why_blocked(holder.host.name, name):
            return localized(
                "{name} on {host} is the leader, but its API server is not responding. Another instance will take "
                "over when the lease expires.",
                name=name, host=holder.host.name,
            )
        return None

    def _evictions(self) -> Iterator[OutageRecord]:
        if not any(each.kind in _WITHOUT_API for each in self._of_components):
            inquiry = self._inquire()
            if found := stopped_evictions(inquiry, self._reports) or blocked_drain(inquiry, self._reports):
                yield found


def _works(process: Process) -> bool:
    return process.state == "running" and process.host.up


def _record(kind: OutageKind, what: str, why: str) -> OutageRecord:
    return OutageRecord(id=f"outage/{kind}", kind=kind, what=words(what), why=words(why))
