"""The story of a flow: what led to it and what followed from it, with facts of one kind in one line."""

from collections.abc import Iterator

from orrery.apiserver.events import RequestAudited
from orrery.etcd.events import EtcdApplied
from orrery.images.addons.events import NameAnswered
from orrery.kernel import FlowStarted, MessageSent, TraceEvent, localized
from orrery.node.events import PolicyDecided, RequestEnded, ServiceRouted
from orrery.records.event_details import EventBrief
from orrery.records.stories import Story
from orrery.run.events.history import EventHistory, is_quiet
from orrery.run.events.titles import TITLES
from orrery.run.facts.causal.actions import action_fact
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.narration.flows.lines import joined, story_of
from orrery.run.words.names import API_SERVER

MOST_MESSAGES = 60
# What a request leaves behind if it changes no object: a read, a request to a Service, a command for etcd.
_OUTCOMES: dict[type[TraceEvent], str] = {
    RequestAudited: API_SERVER,
    EtcdApplied: "etcd",
    NameAnswered: "CoreDNS",
    ServiceRouted: localized("kube-proxy's rules"),
    PolicyDecided: "NetworkPolicy",
    RequestEnded: localized("The client"),
}


def group_of(fact: CausalFact) -> tuple[str, str]:
    """Facts of one group are one line."""
    is_stored = fact.actor == API_SERVER and fact.kind.startswith("created")
    return ("stored" if is_stored else fact.kind, fact.part if fact.kind == "endpoints" else fact.actor)


def flow_story(log: FactLog, history: EventHistory, flow: int, at_ns: int) -> Story | None:
    """As far as it had come at an instant. None: nothing of the flow is kept."""
    start = history.event(flow)
    facts = log.of_flow(flow, at_ns)
    if not facts and (not isinstance(start, FlowStarted) or start.kind == "eviction"):
        return None if start is None else story_of("", ())
    if isinstance(start, FlowStarted) and len(facts) <= 1 and start.kind in ("request", "other"):
        return story_of(start.title, list(_outcomes(history, start, at_ns)))
    earlier = sorted(log.chain(facts[0]), key=lambda fact: fact.number)[:-1] if facts else []
    groups: dict[tuple[str, str], list[CausalFact]] = {}
    for fact in (*earlier, *facts):
        groups.setdefault(group_of(fact), []).append(fact)
    title = start.title if isinstance(start, FlowStarted) else ""
    lines = (joined(group, kind) for (kind, _), group in groups.items())
    return story_of(title, sorted(lines, key=lambda fact: fact.number))


def _outcomes(history: EventHistory, start: FlowStarted, at_ns: int) -> Iterator[CausalFact]:
    """The action, and the last event of each type that tells how it ended."""
    previous = action_fact(start)
    previous.event, previous.began_ns, previous.time_ns, previous.flows = (
        start.id,
        start.time_ns,
        start.time_ns,
        (start.id,),
    )
    yield previous
    last = {type(event): event for event in history.all_of_flow(start.id) if event.time_ns <= at_ns}
    for event in sorted((last[kind] for kind in _OUTCOMES if kind in last), key=lambda event: event.id):
        fails = isinstance(event, RequestAudited) and event.code >= 400
        previous = CausalFact(
            event.TYPE,
            "",
            _OUTCOMES[type(event)],
            TITLES[type(event)](event),
            "bad" if fails or getattr(event, "outcome", "ok") != "ok" else "blue",
            event=event.id,
            after=previous.event,
            began_ns=previous.time_ns,
            time_ns=event.time_ns,
            flows=previous.flows,
        )
        yield previous


def messages_of(history: EventHistory, number: int, after: int) -> list[EventBrief] | None:
    """The messages that led to an event since another, oldest first, and the event. None: it is no longer kept."""
    event = history.event(number)
    if event is None:
        return None
    found = [event]
    for cause in history.causes(event):
        if cause.id <= after or len(found) >= MOST_MESSAGES:
            break
        if isinstance(cause, MessageSent) and not is_quiet(cause):
            found.append(cause)
    return [history.brief(each) for each in reversed(found)]
