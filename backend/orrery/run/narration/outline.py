"""The outline of a flow: the Overview's messages one by one, the votes of an election, and what components decide.

Each entry is shown at the instant of its moment, so that it falls into the same step of a story as on the Overview.
"""

from collections import deque
from typing import NamedTuple

from orrery.etcd.events import RaftStateChanged
from orrery.kernel import (
    MessageSent,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
    localized,
)
from orrery.machinery.workloads.runtimes import PROCESSES
from orrery.node.events import ContainerChanged
from orrery.raft.messages import VoteRequest, VoteResponse
from orrery.records.base import ProtocolName
from orrery.records.sequence import OutlineEntry
from orrery.records.texts import localize
from orrery.run.events.titles import TITLES
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.messages.hops import API, CLIENT, ETCD, MANAGERS, SCHEDULER, Hop, Hops
from orrery.run.narration.moments.log import SPAN_NS, MomentLog
from orrery.run.words.states import NO_NODE_FITS
from orrery.scheduler.events import SchedulingDecision

ENTRIES_KEPT = 4_000
ROLES = (API, ETCD, SCHEDULER, *MANAGERS, "kubelet", "kube-proxy", *PROCESSES)
RUNTIME_LABELS = {
    "RunPodSandbox": localized("create sandbox"),
    "PullImage": localized("pull image"),
    "StartContainer": localized("start container"),
    "StopContainer": localized("stop container"),
}
PROCESS_EVENTS: tuple[type[TraceEvent], ...] = (ProcessStarted, ProcessExited, ProcessHung, ProcessResumed)


class _Entry(NamedTuple):
    flow: int
    event: int
    shown_ns: int
    source: str
    target: str
    protocol: ProtocolName | None
    label: str
    failed: bool = False
    is_answer: bool = False
    is_read: bool = False


class Outlines:
    """The last ENTRIES_KEPT entries of all flows."""

    def __init__(self, hops: Hops, moments: MomentLog) -> None:
        self._hops = hops
        self._moments = moments
        self._entries: deque[_Entry] = deque(maxlen=ENTRIES_KEPT)

    def handlers(self) -> Handlers:
        return {
            MessageSent: self._sent, SchedulingDecision: self._decided, RaftStateChanged: self._raft_changed,
            ContainerChanged: self._container_changed, **dict.fromkeys(PROCESS_EVENTS, self._process_changed),
        }

    def of(self, flow: int) -> tuple[OutlineEntry, ...]:
        """Returns a flow's entries in order."""
        return tuple(
            OutlineEntry(
                event=each.event, shown_ns=each.shown_ns, source=each.source, target=each.target,
                protocol=each.protocol, label=localize(each.label), failed=each.failed, is_answer=each.is_answer,
            )
            for each in _essential([each for each in self._entries if each.flow == flow])
        )

    def _sent(self, event: MessageSent) -> None:
        for hop in self._hops.added:
            self._add_hop(hop, event)
        if event.flow and isinstance(event.body, VoteRequest | VoteResponse):
            self._add_vote(event, event.body)

    def _add_hop(self, hop: Hop, event: MessageSent) -> None:
        flow, source, target, label = hop.key
        if label.endswith(" Endpoints"):  # they repeat what the EndpointSlices say
            return
        # A watch event is added together with the request that it has led to, and is never shown after it.
        shown_ns = min(self._shown_ns(each, event.time_ns) for each in (hop.event, event.id))
        self._entries.append(_Entry(
            flow, hop.event, shown_ns, source, target, hop.protocol, _label(hop, event), hop.failed,
            event.part in ("response", "error"), hop.is_read,
        ))

    def _add_vote(self, event: MessageSent, vote: VoteRequest | VoteResponse) -> None:
        is_answer = isinstance(vote, VoteResponse)
        if isinstance(vote, VoteResponse):
            label = localized("yes") if vote.granted else localized("no")
        elif "PreVote" in event.kind:
            label = localized("would you vote for me?")
        else:
            label = localized("vote for me in term {term}", term=vote.term)
        shown_ns = event.time_ns if is_answer else event.time_ns + SPAN_NS  # after the timeout that has caused it
        target = event.target if "/" in event.target else f"{event.target}/{ETCD}"  # a dead member is only a host
        self._entries.append(
            _Entry(event.flow, event.id, shown_ns, event.source, target, "raft", label, is_answer=is_answer)
        )

    def _decided(self, event: SchedulingDecision) -> None:
        fits = event.selected is not None
        label = localized("select node") if fits else NO_NODE_FITS
        self._note(event, SCHEDULER, label, self._shown_ns(event.id, event.time_ns), failed=not fits)

    def _raft_changed(self, event: RaftStateChanged) -> None:
        if event.role == "pre-candidate":
            self._note(event, event.source, localized("election timeout"), event.time_ns)
        elif event.role == "leader":
            label = localized("leader of term {term}", term=event.term)
            self._note(event, event.source, label, event.time_ns)

    def _container_changed(self, event: ContainerChanged) -> None:
        if event.state == "exited" and (event.reason == "OOMKilled" or event.error_line):
            label = localized("container exits: {reason}", reason=event.reason)
            self._note(event, event.source, label, event.time_ns, failed=True)

    def _process_changed(self, event: TraceEvent) -> None:
        if event.source.partition("/")[2] in ROLES:
            failed = isinstance(event, ProcessExited | ProcessHung)
            label = localized("goes down") if isinstance(event, ProcessExited) else TITLES[type(event)](event)
            self._note(event, event.source, label, event.time_ns, failed=failed)

    def _note(self, event: TraceEvent, who: str, label: str, shown_ns: int, *, failed: bool = False) -> None:
        if event.flow:
            self._entries.append(_Entry(event.flow, event.id, shown_ns, who, who, None, label, failed))

    def _shown_ns(self, event: int, now_ns: int) -> int:
        """Returns the beginning of the event's last moment. Without one, it is shown with the latest moment."""
        own = [each.from_ns for each in self._moments.since(now_ns) if each.event == event]
        return own[-1] if own else max(now_ns, self._moments.end_ns - 1)


def _label(hop: Hop, event: MessageSent) -> str:
    """The Overview has no room to say which call the runtime gets, or why a Pod is sent to a component."""
    if hop.protocol == "cri":
        return RUNTIME_LABELS.get(event.kind, event.kind)
    if hop.protocol != "watch" or not hop.key.target.endswith((SCHEDULER, "kubelet")):
        return hop.key.label
    if hop.key.target == SCHEDULER:
        return localized("watch: Pod without a node")
    if event.kind.startswith("ADDED"):
        return localized("watch: Pod assigned")
    return localized("watch: Pod terminating")


def _essential(entries: list[_Entry]) -> list[_Entry]:
    """Leaves out what kubectl reads around a write, and what etcd stores while kubectl is not waiting for it."""
    writes = any(each.source == CLIENT and not each.is_read for each in entries)
    kept = []
    commands = stores = 0  # that are not answered yet
    for each in entries:
        is_unasked = each.protocol == "etcd" and not (stores if each.is_answer else commands)
        if (each.is_read and writes) or (is_unasked and not each.failed):
            continue
        change = -1 if each.is_answer else 1
        if each.protocol == "etcd":
            stores = max(0, stores + change)
        elif each.protocol == "api" and CLIENT in (each.source, each.target):
            commands = max(0, commands + change)
        kept.append(each)
    return kept
