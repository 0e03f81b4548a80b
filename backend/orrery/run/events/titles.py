"""Titles of trace events: one short line, such as "web-5 → worker-2" or "term 3: leader". Messages have `labels`.

To add a title, write a function and add it to TITLES. A title with words of ours is `localized`; one that consists of
names, or of output of Kubernetes and etcd, is a plain string.
"""

from collections.abc import Callable
from dataclasses import fields
from typing import Any

from orrery.apiserver.events import (
    AccessRefused,
    BudgetExceeded,
    PriorityLevelChanged,
    RequestAudited,
    RequestAuthorized,
    RequestQueued,
    RequestReceived,
    WatchCacheChanged,
    WatchChanged,
)
from orrery.client.events import CacheSynced, LeadershipChanged, TlsHandshake, WaitReported
from orrery.cluster.events import BackendChanged
from orrery.controllers.events import LoopStarted, Reconciled, WorkChanged, ZonesChanged
from orrery.kernel import (
    MILLISECOND,
    SECOND,
    ClockChanged,
    DiskChanged,
    DiskDamaged,
    FlowStarted,
    HostCrashed,
    HostDeleted,
    HostStarted,
    InputTaken,
    LinkChanged,
    LogLine,
    MessageDelayed,
    MessageDropped,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
    localized,
    localized_as,
)
from orrery.kernel.process import EXITED
from orrery.node.events import (
    ClientCertificateLoaded,
    ContainerChanged,
    ContainersMeasured,
    DevicesChanged,
    DraDevicesChanged,
    ImagePulled,
    KubeletAnswered,
    NetworkPluginCalled,
    PodWorkerChanged,
    PolicyDecided,
    ProbeResult,
    ProgramFaultChanged,
    ProxyRulesChanged,
    ProxyRulesDeleted,
    RequestEnded,
    SandboxChanged,
    ServiceRouted,
    VolumeChanged,
)
from orrery.node.ignored import SettingsIgnored, ignored_line
from orrery.node.policies.explaining import explained
from orrery.node.proxy.netfilter import CONNTRACK, DIRECT
from orrery.records.base import DisplayText
from orrery.records.texts import localize
from orrery.run.events.addon_titles import ADDON_TITLES
from orrery.run.events.cloud_titles import CLOUD_TITLES
from orrery.run.events.etcd_titles import ETCD_TITLES, Parts, some, watch_title
from orrery.run.words.states import CREATED
from orrery.scheduler.events import (
    BindingEnded,
    BindingPhase,
    BindingRequested,
    PreemptionPhase,
    QueueChanged,
    SchedulerStarted,
    SchedulingDecision,
)

STAMP = ("id", "time_ns", "flow", "parent", "source")
LONGEST = 160

PodEvent = PodWorkerChanged | SandboxChanged | ContainerChanged | ProbeResult

# Words in the fields of events.
_WORDS: dict[str, str] = {
    word: word
    for word in (
        localized("taken"),
        localized_as("title of an event", "done"),
        localized("failed"),
        localized("ready"),
        localized_as("title of an event", "stopped"),
        CREATED,
        localized("running"),
        EXITED,
        localized("removed"),
        localized("staged"),
        localized("published"),
        localized("unpublished"),
        localized("unstaged"),
    )
}


def title(event: TraceEvent) -> DisplayText:
    """The event in one line."""
    make = TITLES.get(type(event))
    return localize(make(event) if make is not None else _fields(event), LONGEST)


def pod_state(event: PodEvent) -> str:
    """What the event says about its Pod."""
    if isinstance(event, PodWorkerChanged):
        return event.state
    if isinstance(event, SandboxChanged):
        return localized("sandbox {state}", state=_word(event.state))
    if isinstance(event, ProbeResult):
        if event.success:
            return localized("{container}: {probe} probe succeeds", container=event.container, probe=event.probe)
        return localized("{container}: {probe} probe fails", container=event.container, probe=event.probe)
    state = _word(event.state)
    if event.reason:
        return localized("{container} {state} ({reason})", container=event.container, state=state, reason=event.reason)
    return localized("{container} {state}", container=event.container, state=state)


def _of_pod(event: PodEvent) -> str:
    return localized("{pod}: {state}", pod=event.pod, state=pod_state(event))


def _fields(event: TraceEvent) -> str:
    values = ((field.name, getattr(event, field.name)) for field in fields(event) if field.name not in STAMP)
    set_ = [f"{name}={value}" for name, value in values if isinstance(value, str | int) and value not in ("", 0, False)]
    return f"{event.TYPE} {' '.join(set_)}".strip()


def _word(text: str) -> str:
    return _WORDS.get(text, text)


def _request(event: RequestReceived | RequestAuthorized | RequestAudited) -> str:
    """The request in short: "create pods web-1"."""
    what = "/".join(filter(None, (event.resource, event.subresource))) or getattr(event, "path", "")
    return " ".join(filter(None, (event.verb, what, event.name)))


def _received(event: RequestReceived) -> str:
    if not event.user:
        return localized("receives {request} without authentication", request=_request(event))
    return localized("receives {request} from {user}", request=_request(event), user=event.user)


def _authorized(event: RequestAuthorized) -> str:
    denied = [f"{v.stage}: {v.reason}" for v in event.stages if v.verdict == "deny"]
    return f"{event.user}: {denied[0]}" if denied else localized(
        "{user} may {request}", user=event.user, request=_request(event),
    )


def _leadership(event: LeadershipChanged) -> str:
    return (
        localized("holds {lease}", lease=event.lease)
        if event.leads
        else localized("loses {lease}", lease=event.lease)
    )


def _backend(event: BackendChanged) -> str:
    if event.up:
        return localized("{backend} is up", backend=event.backend)
    return localized("{backend} is down", backend=event.backend)


def _reconciled(event: Reconciled) -> str:
    return localized(
        "{key}: {observed}; {difference}; {actions}",
        key=event.key, observed=event.observed, difference=event.difference, actions=some(event.actions),
    )


def _waiting(event: WaitReported) -> str:
    """Leaves the reason out, because an exercise may have locked it."""
    parts = {"controller": event.controller, "kind": event.about.kind, "name": event.about.name}
    if event.reason is None:
        return localized("{controller}: no longer waits for {kind} {name}", **parts)
    return localized("{controller}: gives a reason for {kind} {name}", **parts)


def _decided(event: SchedulingDecision) -> str:
    return f"{event.pod} → {event.selected}" if event.selected else f"{event.pod}: {event.message}"


def _phase(event: BindingPhase) -> str:
    plugin = event.plugin or ", ".join(plugin for plugin, _ in event.plugins)
    reasons = f" ({', '.join(event.reasons)})" if event.reasons else ""
    facts = {"pod": event.pod, "node": event.node, "point": event.point,
             "verdict": f"{event.code.lower()}{reasons}" if event.code else localized("begins")}
    if plugin:
        return localized("{pod} → {node}: {point} of {plugin}: {verdict}", plugin=plugin, **facts)
    return localized("{pod} → {node}: {point}: {verdict}", **facts)


def _makes_room(event: PreemptionPhase) -> str:
    if event.state == "failed":
        return localized("no room for {pod} on {node}: {reason}", pod=event.pod, node=event.node, reason=event.reason)
    facts: Parts = {"plugin": event.plugin, "victims": some(event.victims), "node": event.node, "pod": event.pod}
    if event.state == "begun":
        return localized("{plugin} evicts {victims} from {node} for {pod}", **facts)
    return localized("{plugin} has evicted {victims} from {node} for {pod}", **facts)


def _bound(event: BindingEnded) -> str:
    if event.error:
        return f"{event.pod} → {event.node}: {event.error}"
    return localized("{pod} → {node}: bound", pod=event.pod, node=event.node)


def _queue(event: QueueChanged) -> str:
    active, backoff, unschedulable = event.counts
    return localized(
        "queue: {active} active, {backoff} backing off, {unschedulable} unschedulable",
        active=active, backoff=backoff, unschedulable=unschedulable,
    )


def _link(event: LinkChanged) -> str:
    ends = {"a": event.a, "b": event.b}
    if event.cut_a_to_b and event.cut_b_to_a:
        return localized("link {a} – {b} is cut", **ends)
    if event.cut_a_to_b:
        return localized("link {a} – {b} is cut one way: nothing reaches {b}", **ends)
    if event.cut_b_to_a:
        return localized("link {a} – {b} is cut one way: nothing reaches {a}", **ends)
    if event.slow_ns or event.drop:
        return localized(
            "link {a} – {b}: {slow:g} ms slower, {loss:.0f} % packet loss",
            slow=event.slow_ns / MILLISECOND, loss=event.drop * 100, **ends,
        )
    return localized("link {a} – {b} is working again", **ends)


def _routed(event: ServiceRouted) -> str:
    if event.chain == DIRECT:
        return localized("{destination}: a Pod's address, not translated", destination=event.destination)
    if not event.service:
        return localized("{destination}: no Service has this address and port", destination=event.destination)
    if event.chain == CONNTRACK:
        return f"{event.service} → {event.endpoint or event.destination} ({CONNTRACK})"
    if event.verdict == "DROP" and event.among:
        return localized(
            "{service}: DROP, {client} is not in loadBalancerSourceRanges", service=event.service, client=event.client,
        )
    if event.verdict != "DNAT":
        return localized("{service}: {verdict}, no endpoint", service=event.service, verdict=event.verdict)
    chosen = (
        localized("session affinity")
        if event.kept
        else localized("one of {count}", count=event.among)
    )
    return localized("{service} → {endpoint} ({chosen})", service=event.service, endpoint=event.endpoint, chosen=chosen)


def _disk(event: DiskChanged) -> str:
    if event.full:
        return localized("disk full")
    if event.lies:
        return localized("disk acknowledges writes without saving them")
    if event.tears:
        return localized("disk writes may be torn on power loss")
    if event.slow_ns:
        return localized("disk slower by {slow:g} ms", slow=event.slow_ns / MILLISECOND)
    return localized("disk damaged") if event.damaged else localized("disk is healthy")


TITLES: dict[type[TraceEvent], Callable[[Any], str]] = {
    **ETCD_TITLES,
    FlowStarted: lambda e: e.title,
    LogLine: lambda e: e.text,
    SettingsIgnored: lambda e: ignored_line(e.program, e.names or ["-"]),
    InputTaken: lambda e: localized("input: {kind}", kind=e.kind),
    MessageDelayed: lambda e: localized("delayed: {reason}", reason=e.reason),
    MessageDropped: lambda e: localized("dropped: {reason}", reason=e.reason),
    ProcessStarted: lambda e: localized_as("title of an event", "starts"),
    ProcessExited: lambda e: localized("exits: {reason}", reason=e.reason),
    ProcessHung: lambda e: localized("hangs"),
    ProcessResumed: lambda e: localized("resumes"),
    HostDeleted: lambda e: localized("is deleted"),
    HostCrashed: lambda e: localized("loses power"),
    HostStarted: lambda e: localized("boots"),
    LinkChanged: _link,
    DiskChanged: _disk,
    DiskDamaged: lambda e: localized("a bit flips in {path}", path=e.path),
    ClockChanged: lambda e: (
        localized("clock off by {skew:+g} s", skew=e.skew_ns / SECOND)
        if e.skew_ns
        else localized("clock is correct again")
    ),
    RequestReceived: _received,
    RequestQueued: lambda e: localized("a request waits for a free seat"),
    BudgetExceeded: lambda e: localized("rejected by the run's budget: {what}={limit}", what=e.what, limit=e.limit),
    PriorityLevelChanged: lambda e: localized(
        "priority level {level}: {waiting} waiting, {rejected} rejected",
        level=e.level, waiting=e.waiting, rejected=e.rejected,
    ),
    RequestAuthorized: _authorized,
    RequestAudited: lambda e: localized(
        "returns {code} for {request} from {user}", code=e.code, request=_request(e), user=e.user,
    ),
    CacheSynced: lambda e: localized("{count} {resource} listed", count=e.objects, resource=e.resource),
    LeadershipChanged: _leadership,
    BackendChanged: _backend,
    TlsHandshake: lambda e: localized(
        "TLS with {server}: {outcome}", server=e.server, outcome=e.refused or e.version,
    ) if e.server else localized("TLS: {outcome}", outcome=e.refused or e.version) if not e.client else localized(
        "TLS: rejects the certificate from {client}: {reason}", client=e.client, reason=e.refused,
    ) if e.refused else localized("TLS: accepts the certificate from {client}", client=e.client),
    AccessRefused: lambda e: localized("{user} needs {rule}", user=e.user, rule=e.rule),
    WatchChanged: lambda e: watch_title(e.open, e.resource, e.user),
    WatchCacheChanged: lambda e: localized(
        "watch cache holds {count} {resource}", count=e.objects, resource=e.resource,
    ),
    WorkChanged: lambda e: localized(
        "{controller}: {key} {change}", controller=e.controller, key=e.key, change=_word(e.change)
    ),
    Reconciled: _reconciled,
    WaitReported: _waiting,
    LoopStarted: lambda e: localized("started the {name} loop", name=e.controller),
    ZonesChanged: lambda e: localized(
        "{normal} of {count} zones are normal", count=len(e.zones),
        normal=sum(state == "Normal" for _, _, _, state, _ in e.zones),
    ),
    **ADDON_TITLES,
    **CLOUD_TITLES,
    SchedulerStarted: lambda e: localized("schedules Pods with profile {profile}", profile=e.profile),
    SchedulingDecision: _decided,
    BindingRequested: lambda e: localized("asks to bind {pod} to {node}", pod=e.pod, node=e.node),
    BindingPhase: _phase,
    PreemptionPhase: _makes_room,
    BindingEnded: _bound,
    QueueChanged: _queue,
    PodWorkerChanged: _of_pod,
    SandboxChanged: _of_pod,
    ContainerChanged: _of_pod,
    ContainersMeasured: lambda e: localized(
        "{pod} uses cpu {cpu}m, memory {memory}Mi", pod=e.pod,
        cpu=sum(cpu for cpu, _ in e.used.values()), memory=sum(memory for _, memory in e.used.values()) or "<1",
    ),
    KubeletAnswered: lambda e: localized("{path} (lines: {lines})", path=e.path, lines=e.lines),
    ClientCertificateLoaded: lambda e: localized("uses the certificate of {user}", user=e.user),
    **dict.fromkeys((DevicesChanged, DraDevicesChanged), lambda e: localized(
        "{healthy} of {count} devices are healthy", count=len(e.devices),
        healthy=sum(bool(healthy) for _, _, healthy, _ in e.devices),
    )),
    RequestEnded: lambda e: localized("request to {server}: {outcome}", server=e.server, outcome=e.outcome),
    VolumeChanged: lambda e: localized("{pod}: {volume} {state}", pod=e.pod, volume=e.volume, state=_word(e.state)),
    NetworkPluginCalled: lambda e: f"CNI {e.command} {e.pod}",
    ImagePulled: lambda e: localized(
        "{image} pulled in {seconds:.1f} s", image=e.image, seconds=e.duration_ns / SECOND,
    ),
    ProbeResult: _of_pod,
    ProgramFaultChanged: lambda e: (
        localized("{pod}: {fault} begins") if e.is_present
        else localized("{pod}: {fault} ends")
    ).filled({"pod": e.pod, "fault": e.fault}),
    ServiceRouted: _routed,
    PolicyDecided: lambda e: explained(e.direction, e.pod, e.policy, e.rule, e.missed),
    ProxyRulesDeleted: lambda e: localized("rules for {family} deleted", family=e.family),
    ProxyRulesChanged: lambda e: localized("rules for {services}", services=some([*e.services])),
}
