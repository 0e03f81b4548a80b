"""Applies a test's faults to a cluster, while a client writes and reads. Everything is an input of the run, so that the
run can be replayed."""

from __future__ import annotations

import heapq
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from orrery.chaos.etcd.admin_requests import ADMIN_REQUESTS
from orrery.chaos.etcd.clients import KEYS
from orrery.chaos.etcd.random_faults import FAULTS_NS
from orrery.chaos.replay.checks import FailureChecker
from orrery.chaos.replay.faults import CHANGE, CRASH_AT, REMOVE, Step
from orrery.etcd.disk.storage import DATA_DIRECTORY
from orrery.etcd.events import EtcdApplied, EtcdMembershipChanged, RaftLogChanged
from orrery.etcd.member import EtcdMember
from orrery.etcd.requests.cluster import Member
from orrery.etcd.server.membership import peer_url
from orrery.etcd_api.calls import CallListener, CallMetadata
from orrery.etcd_api.messages import rpc_pb2
from orrery.kernel import MICROSECOND, MILLISECOND, SECOND, Disk, MessageSent, TraceEvent
from orrery.raft.messages import InstallSnapshot
from orrery.run.simulation import Simulation

WRITE_EVERY_NS = 700 * MILLISECOND
READ_AFTER_NS = 150 * MILLISECOND
AFTER_NS = 5 * SECOND
CHECK_EVERY_NS = 200 * MICROSECOND  # while a crash waits for its condition; a sync takes a millisecond
CRASH_WAIT_NS = 5 * SECOND
WAL, SNAP = f"{DATA_DIRECTORY}/member/wal/", f"{DATA_DIRECTORY}/member/snap/"


@dataclass(slots=True)
class _PendingCrash:
    """A crash that waits until its member does a certain thing."""

    host: str
    condition: str
    for_ns: int
    torn: bool
    until_ns: int
    was_seen: bool = False  # an event has shown that the member does it


class FaultPlayer:
    """Plays the steps of one failure."""

    def __init__(self, simulation: Simulation, checker: FailureChecker, steps: list[Step]) -> None:
        self._simulation = simulation
        self._kernel = simulation.kernel
        self._checker = checker
        self._hosts = tuple(host.name for host in simulation.config.etcd_hosts)
        self._begun_ns = simulation.kernel.now_ns
        self._due: list[tuple[int, int, Callable[[], object]]] = []
        self._count = self._writes = 0
        self._crashes: list[_PendingCrash] = []
        self._hosts_of_spares: dict[str, str] = {}  # spare machines of the test, and the hosts that joined for them
        for at_ns, name, arguments in steps:
            self._schedule(at_ns, lambda name=name, arguments=arguments: self._play_step(name, arguments))  # type: ignore[misc]
        ends_ns = max([FAULTS_NS, *(at_ns for at_ns, _, _ in steps)]) + AFTER_NS
        for at_ns in range(WRITE_EVERY_NS, ends_ns, WRITE_EVERY_NS):
            self._schedule(at_ns, self._write)
            self._schedule(at_ns + READ_AFTER_NS, self._read)
        self._schedule(ends_ns, lambda: self._play_step("heal-all", {}))

    def run(self) -> None:
        """Plays all steps, and a few seconds more without faults."""
        stop = self._kernel.trace.subscribe(self._on_event)
        while self._due:
            if self._run_until(self._due[0][0]):
                heapq.heappop(self._due)[2]()
        stop()
        self._kernel.run_for(AFTER_NS)

    def _schedule(self, at_ns: int, act: Callable[[], object]) -> None:
        self._count += 1
        heapq.heappush(self._due, (self._begun_ns + at_ns, self._count, act))

    def _run_until(self, time_ns: int) -> bool:
        """Runs until then; False if a crash happened first, because other steps may be due earlier now."""
        kernel = self._kernel
        while self._crashes and kernel.now_ns < time_ns:
            kernel.run_until(min(time_ns, kernel.now_ns + CHECK_EVERY_NS))
            for crash in self._crashes:
                if kernel.now_ns > crash.until_ns or self._condition_is_met(crash):
                    self._crashes.remove(crash)
                    if kernel.now_ns <= crash.until_ns:
                        self._crash_host(crash)
                    return False
        if time_ns > kernel.now_ns:  # nothing happens between two inputs at the same time
            kernel.run_until(time_ns)
        return True

    def _play_step(self, name: str, arguments: dict[str, Any]) -> None:
        try:
            if name == CRASH_AT:
                until_ns = self._kernel.now_ns + CRASH_WAIT_NS
                self._crashes.append(_PendingCrash(until_ns=until_ns, **arguments))
            elif name == CHANGE:
                self._change(arguments["member"])
            elif name == REMOVE:
                self._call(self._leader(), "Cluster/MemberRemove",
                           rpc_pb2.MemberRemoveRequest(ID=self._part(arguments["host"]).id))
            elif name in ADMIN_REQUESTS:
                self._send_admin_request(name, str(arguments["host"]))
            else:
                self._simulation.actions.fault(name, **arguments)
        except ValueError:
            pass  # it is also refused when the run is replayed

    # -------------------------------------------------------------------------------------------- crashes that wait for
    # a condition

    def _on_event(self, event: TraceEvent) -> None:
        for crash in self._crashes:
            if not crash.was_seen:
                crash.was_seen = CONDITIONS.get(crash.condition, _never)(event, f"{crash.host}/etcd")

    def _condition_is_met(self, crash: _PendingCrash) -> bool:
        is_met = DISK_CONDITIONS.get(crash.condition)
        return crash.was_seen or (is_met is not None and is_met(self._kernel.hosts[crash.host].disk))

    def _crash_host(self, crash: _PendingCrash) -> None:
        if crash.torn:
            self._play_step("tear-disk", {"host": crash.host})
        self._play_step("crash-host", {"host": crash.host})
        back_ns = self._kernel.now_ns - self._begun_ns + crash.for_ns
        self._schedule(back_ns, lambda: self._play_step("heal-disk", {"host": crash.host}))
        self._schedule(back_ns, lambda: self._play_step("restart-host", {"host": crash.host}))

    # -------------------------------------------------------------------------------------------- clients

    def _write(self) -> None:
        """Writes a key and its copy in one transaction."""
        self._writes += 1
        key, value = KEYS[self._writes % len(KEYS)], str(self._writes)
        puts = [rpc_pb2.PutRequest(key=each.encode(), value=value.encode()) for each in (key, f"{key}/copy")]
        request = rpc_pb2.TxnRequest(success=[rpc_pb2.RequestOp(request_put=put) for put in puts])
        host = self._hosts[self._writes % len(self._hosts)]
        self._call(host, "KV/Txn", request, self._checker.start_operation("write", key, value))

    def _read(self) -> None:
        """Reads the last written key from another member."""
        key = KEYS[self._writes % len(KEYS)]
        ranges = [rpc_pb2.RangeRequest(key=each.encode()) for each in (key, f"{key}/copy")]
        request = rpc_pb2.TxnRequest(success=[rpc_pb2.RequestOp(request_range=each) for each in ranges])
        host = self._hosts[(self._writes + 1) % len(self._hosts)]
        self._call(host, "KV/Txn", request, self._checker.start_operation("read", key))

    def _send_admin_request(self, name: str, host: str) -> None:
        """Sends an admin request of the tests. A transfer of leadership is sent to all members: the leader does it."""
        if name == "ask-compact":
            self._call(host, "KV/Compact", rpc_pb2.CompactionRequest(revision=max(self._writes, 1)))
        elif name == "ask-defragment":
            self._call(host, "Maintenance/Defragment", rpc_pb2.DefragmentRequest())
        elif name == "ask-move-leader":
            target = self._part(host).id
            for other in self._hosts:
                if other != host:
                    self._call(other, "Maintenance/MoveLeader", rpc_pb2.MoveLeaderRequest(targetID=target))
        elif name == "ask-grow":
            self._join(f"spare {len(self._hosts_of_spares) + 1}", host)
        else:
            spares = [member for member in map(self._member, self._hosts_of_spares.values()) if member is not None]
            chosen = next((member for member in spares if member.is_learner or name == "ask-shrink"), None)
            if chosen is not None:
                self._promote_or_remove(chosen, host, promote=name == "ask-promote")

    def _change(self, spare: str) -> None:
        """Adds, promotes or removes a spare machine, whichever is next."""
        if spare not in self._hosts_of_spares:
            self._join(spare, self._leader())
            return
        member = self._member(self._hosts_of_spares[spare])
        if member is not None:
            self._promote_or_remove(member, self._leader(), promote=member.is_learner)

    def _join(self, spare: str, endpoint: str) -> None:
        _, joined = self._simulation.etcd_hosts.add()
        self._hosts_of_spares[spare] = joined
        url = peer_url(self._simulation.kernel.hosts[joined].ip)
        self._call(endpoint, "Cluster/MemberAdd", rpc_pb2.MemberAddRequest(peerURLs=[url], isLearner=True))

    def _promote_or_remove(self, member: Member, endpoint: str, *, promote: bool) -> None:
        if promote:
            self._call(endpoint, "Cluster/MemberPromote", rpc_pb2.MemberPromoteRequest(ID=member.id))
        else:
            self._call(endpoint, "Cluster/MemberRemove", rpc_pb2.MemberRemoveRequest(ID=member.id))

    def _member(self, host: str) -> Member | None:
        """A machine that joined, as a member in the leader's state."""
        known = self._part(self._leader()).state.cluster
        return known.get(known.id_of(f"{host}/etcd"))

    def _part(self, host: str) -> EtcdMember:
        part = self._simulation.cluster.parts[f"{host}/etcd"]
        assert isinstance(part, EtcdMember)
        return part

    def _leader(self) -> str:
        """The host of the leader, or of the first member if there is none."""
        parts = self._simulation.cluster.parts
        for host in self._hosts:
            part = parts[f"{host}/etcd"]
            if isinstance(part, EtcdMember) and part.is_up and part.raft.role.name == "leader":
                return host
        return self._hosts[0]

    def _call(self, host: str, method: str, request: Any, listener: CallListener | None = None) -> None:
        listener = listener or CallListener(lambda item: None, lambda code, text: None)
        self._simulation.etcd_calls.call(
            host, f"/etcdserverpb.{method}", request.SerializeToString(), CallMetadata(), listener
        )


# ------------------------------------------------------------------------------------------------ conditions


def _never(event: TraceEvent, member: str) -> bool:
    return False


def _is_event(kind: type[TraceEvent]) -> Callable[[TraceEvent, str], bool]:
    return lambda event, member: isinstance(event, kind) and event.source == member


def _has_written(event: TraceEvent, member: str) -> bool:
    return isinstance(event, RaftLogChanged) and event.source == member and bool(event.entries)


def _is_sent_a_snapshot(event: TraceEvent, member: str) -> bool:
    return isinstance(event, MessageSent) and event.target == member and isinstance(event.body, InstallSnapshot)


def _is_writing(disk: Disk) -> bool:
    """Whether the log contains data that is not synced yet."""
    return any(disk.size_bytes(path) > len(disk.durable(path)) for path in disk.list(WAL)[-1:])


CONDITIONS: dict[str, Callable[[TraceEvent, str], bool]] = {
    "after-write": _has_written,
    "before-apply": _is_event(EtcdApplied),
    "at-change": _is_event(EtcdMembershipChanged),
    "at-snapshot": _is_sent_a_snapshot,
}
"""Conditions that an event shows."""

DISK_CONDITIONS: dict[str, Callable[[Disk], bool]] = {
    "in-write": _is_writing,
    "in-snapshot": lambda disk: any(path.endswith(".snap.db") for path in disk.list(SNAP)),
}
"""Conditions that the disk shows."""
