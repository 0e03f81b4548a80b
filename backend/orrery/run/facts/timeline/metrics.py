"""Metrics from the trace: rates, durations, queue lengths and states, sampled once a virtual second.

Nearly all trace events are messages. They are only collected at first, which is cheap, and read before the next event
of another kind or the next request for metrics.
"""

from orrery.apiserver.events import RequestAudited
from orrery.controllers.events import WorkChanged
from orrery.etcd.events import EtcdApplied, RaftLogChanged, RaftStateChanged
from orrery.kernel import SECOND, MessageDropped, MessageSent
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES, PODS
from orrery.node.events import RequestEnded
from orrery.raft.messages import AppendEntries
from orrery.records.metrics import MetricsReply
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.machines.hosts import Machines
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.timeline.time_series import TimeSeries, TimeSeriesSample
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.scheduler.events import QueueChanged

QUEUES = ("active", "backoff", "unschedulable")
MAX_APPENDED = 10_000  # entries that wait for their commit


class MetricSamples:
    """Collects one sample at a time; `series` has the finished ones."""

    def __init__(self, objects: Objects, machines: Machines) -> None:
        self.series = TimeSeries()
        self._objects = objects
        self._machines = machines
        self._sample = TimeSeriesSample()
        self._unread: list[MessageSent] = []
        self._messages: dict[str, int] = {}  # by protocol
        self._next_ns = SECOND
        self._states_changed = True
        self._states: dict[str, int] = {}
        self._queues: dict[str, tuple[int, int, int]] = {}  # by scheduler
        self._commit = 0
        self._appended = 0
        self._appended_ns = BoundedDict[int, int](MAX_APPENDED)  # by index: when the leader first sent the entry
        self._beats: dict[tuple[str, str], int] = {}  # leader and follower: when the last heartbeat was sent
        self._answers: dict[int, tuple[int, int]] = {}  # message on its way back: when it arrives, the round trip
        objects.watch(self._changed)

    def handlers(self) -> Handlers:
        return {
            MessageSent: self._unread.append,
            MessageDropped: self._dropped,
            RaftStateChanged: self._raft_changed,
            RaftLogChanged: self._log_changed,
            RequestAudited: self._audited,
            RequestEnded: self._request_ended,
            QueueChanged: self._queue_changed,
            WorkChanged: self._work_changed,
        }

    def between(self, from_ns: int, to_ns: int, points: int) -> MetricsReply:
        """Every series between two instants, in about `points` steps at most."""
        self._catch_up(0)
        return self.series.between(from_ns, to_ns, points)

    # -- sampling

    def _catch_up(self, now_ns: int) -> None:
        """Reads the collected messages, and closes the sample if its second is over."""
        unread, counts = self._unread, self._messages
        for event in unread:
            if event.time_ns >= self._next_ns:
                self._close(event.time_ns)
                counts = self._messages
            protocol = event.protocol
            counts[protocol] = counts.get(protocol, 0) + 1
            if protocol == "raft":
                self._raft_sent(event)
        unread.clear()
        if now_ns >= self._next_ns:
            self._close(now_ns)

    def _close(self, now_ns: int) -> None:
        """Closes the sample of the current second."""
        sample, self._sample = self._sample, TimeSeriesSample()
        sample.counts.update({f"messages/{protocol}": many for protocol, many in self._messages.items()})
        self._messages = {}
        for message, (arrives_ns, round_trip_ns) in [*self._answers.items()]:
            if arrives_ns <= now_ns:
                del self._answers[message]
                sample.took("raft", round_trip_ns)
        for scheduler, depths in self._queues.items():
            self._deepest(sample, scheduler, depths)
        if self._states_changed:
            self._states, self._states_changed = self._count_states(), False
        sample.states = dict(self._states)
        self.series.add(self._next_ns // SECOND - 1, sample)
        self._next_ns = now_ns - now_ns % SECOND + SECOND

    def _count_states(self) -> dict[str, int]:
        states = dict.fromkeys(("pods/Pending", "pods/Running", "nodes/True", "nodes/False", "nodes/Unknown"), 0)
        for pod in self._objects.all_of(PODS):
            name = f"pods/{dig(pod.document, 'status', 'phase', default='Pending')}"
            states[name] = states.get(name, 0) + 1
        for node in self._objects.all_of(NODES):
            states[f"nodes/{readiness(node.document)}"] += 1
        return states

    # -- messages

    def _raft_sent(self, event: MessageSent) -> None:
        kind, body = event.kind, event.body
        if kind == "Heartbeat":
            self._beats[event.source, event.target] = event.time_ns
        elif kind == "HeartbeatReply":
            sent_ns = self._beats.pop((event.target, event.source), None)
            if sent_ns is not None:
                self._answers[event.message] = (event.arrives_ns, event.arrives_ns - sent_ns)
        elif isinstance(body, AppendEntries) and body.entries and body.entries[-1].index > self._appended:
            for entry in body.entries:
                self._appended_ns.setdefault(entry.index, event.time_ns)
            self._appended = body.entries[-1].index

    def _dropped(self, event: MessageDropped) -> None:
        self._catch_up(event.time_ns)
        self._answers.pop(event.message, None)

    def _request_ended(self, event: RequestEnded) -> None:
        self._catch_up(event.time_ns)
        self._sample.count(f"requests/{event.outcome}")
        self._sample.took("request", event.duration_ns)

    # -- consensus

    def _raft_changed(self, event: RaftStateChanged) -> None:
        self._catch_up(event.time_ns)
        if event.role == "leader":  # entries of earlier leaders may be sent again
            self._appended = self._commit
            self._appended_ns.clear()

    def _log_changed(self, event: RaftLogChanged) -> None:
        if event.commit <= self._commit:
            return
        self._catch_up(event.time_ns)
        self._sample.count("commits", event.commit - self._commit)
        for index in range(self._commit + 1, event.commit + 1):
            sent_ns = self._appended_ns.pop(index, None)
            if sent_ns is not None:
                self._sample.took("commit", event.time_ns - sent_ns)
        self._commit = event.commit

    # -- API, scheduler, controllers

    def _audited(self, event: RequestAudited) -> None:
        self._catch_up(event.time_ns)
        sample = self._sample
        sample.count(f"verb/{event.verb}")
        sample.count(f"code/{event.code}")
        if event.verb != "watch":  # a watch lasts as long as its client wants
            sample.took("api", event.latency_ns)

    def _queue_changed(self, event: QueueChanged) -> None:
        self._catch_up(event.time_ns)
        self._queues[event.source] = event.counts
        self._deepest(self._sample, event.source, event.counts)

    def _deepest(self, sample: TimeSeriesSample, scheduler: str, depths: tuple[int, int, int]) -> None:
        if self._machines.leads.get(scheduler) is not False:  # only the leader schedules
            for name, depth in zip(QUEUES, depths, strict=True):
                sample.peak(f"queue/{name}", depth)

    def _work_changed(self, event: WorkChanged) -> None:
        self._catch_up(event.time_ns)
        self._sample.peak(f"work/{event.controller}", event.waiting + (event.change == "taken"))

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is PODS or either.resource is NODES:
            self._states_changed = True
        placed = either.resource is PODS and before is not None and after is not None and _node(after) != ""
        if placed and before is not None and _node(before) == "":
            self._sample.took("scheduling", event.time_ns - before.created_ns)


def _node(pod: Stored) -> str:
    return str(dig(pod.document, "spec", "nodeName", default=""))
