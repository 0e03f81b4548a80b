"""The way of a request between Pods, Services and machines: each hop, and each rule that it matched, in order."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import TYPE_CHECKING

from orrery.kernel import MessageSent, TraceEvent
from orrery.node.events import PolicyDecided, ServiceRouted
from orrery.records import Fact

if TYPE_CHECKING:
    from orrery.run.events.history import EventHistory

NEAR = 16  # causes between a request and the first rule that it matched


def hops_and_rules(event: MessageSent, history: EventHistory) -> Iterator[Fact]:
    """The facts about a request, or about a connection that was dropped."""
    if event.protocol != "traffic" or event.part not in ("request", "syn"):
        return
    hops = [
        each for each in history.flow_events(event.flow)
        if isinstance(each, MessageSent) and each.call == event.call and each.part == "request"
    ] if event.call else [event]  # fmt: skip
    rules = [*_causes(hops[0] if hops else event, history)]
    rules.reverse()
    for hop in hops or [event]:
        sender = hop.source.partition("/")[0]
        here = [rule for rule in rules if rule.source == sender]
        rules = [rule for rule in rules if rule.source != sender]
        yield from (fact for rule in here for fact in _rule(rule))
        yield Fact(key="hop", text=f"{hop.source} → {hop.target}", event=hop.id)
    yield from (fact for rule in rules for fact in _rule(rule))


def _causes(event: MessageSent, history: EventHistory) -> Iterator[ServiceRouted | PolicyDecided]:
    """The decisions about this connection, the last one first."""
    for cause in islice(history.causes(event), NEAR):
        if isinstance(cause, ServiceRouted | PolicyDecided):
            yield cause
        elif isinstance(cause, MessageSent) and cause.part in ("request", "response"):
            return  # of an earlier request


def _rule(rule: TraceEvent) -> Iterator[Fact]:
    if isinstance(rule, ServiceRouted):
        yield Fact(key="service", text=f"{rule.service} ({rule.destination})")
        yield Fact(key="rule", text=f"{rule.chain} → {rule.endpoint_chain or rule.verdict}", event=rule.id)
        yield from (Fact(key="matched", text=line) for line in rule.rules)
        if rule.endpoint:
            yield Fact(key="chance", text="ClientIP" if rule.kept else f"1/{rule.among}")
            yield Fact(key="dnat", text=rule.endpoint)
    elif isinstance(rule, PolicyDecided):
        policies = f"{rule.policy} ({rule.rule})" if rule.policy else ", ".join(rule.missed)
        yield Fact(key="policy" if rule.policy else "refused", text=policies, event=rule.id)
