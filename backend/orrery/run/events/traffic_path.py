"""The way of a request between Pods, Services and machines: each hop, and each rule that it matched, in order."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import TYPE_CHECKING

from orrery.kernel import MessageSent, TraceEvent
from orrery.node.events import PolicyDecided, ServiceRouted
from orrery.node.proxy.netfilter import CONNTRACK
from orrery.records.event_details import Fact

if TYPE_CHECKING:
    from orrery.run.events.history import EventHistory

NEAR = 16  # causes between a request and the first rule that it matched


def hops_and_rules(event: MessageSent, history: EventHistory) -> Iterator[Fact]:
    """The facts about a request or a DNS query, or about a connection that was dropped."""
    if event.protocol not in ("traffic", "dns") or event.part not in ("request", "syn"):
        return
    hops = [
        each for each in history.flow_events(event.flow)
        if isinstance(each, MessageSent) and each.call == event.call and each.part == "request"
    ] if event.call else [event]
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


def service_rules(event: ServiceRouted, *, linked: bool = True) -> Iterator[Fact]:
    """What kube-proxy's rules did with a packet on one node. ``linked``: with a link to the event."""
    link = event.id if linked else None
    if event.service:
        yield Fact(key="service", text=f"{event.service} ({event.destination})")
        outcome = event.endpoint_chain or event.verdict
        yield Fact(key="tracked" if event.chain == CONNTRACK else "rule", text=f"{event.chain} → {outcome}", event=link)
    else:
        yield Fact(key="noService", text=f"{event.destination} → {event.verdict}", event=link)
    if event.endpoint and event.chain != CONNTRACK:
        yield Fact(key="chance", text="ClientIP" if event.kept else f"1/{event.among}")
    if event.endpoint:
        yield Fact(key="dnat", text=event.endpoint)
    yield from (Fact(key="matched", text=line) for line in event.rules)
    if not event.rules:
        yield Fact(key="unmatched", text=event.destination)


def _rule(rule: TraceEvent) -> Iterator[Fact]:
    if isinstance(rule, ServiceRouted):
        yield from service_rules(rule)
    elif isinstance(rule, PolicyDecided):
        policies = f"{rule.policy} ({rule.rule})" if rule.policy else ", ".join(rule.missed)
        yield Fact(key="policy" if rule.policy else "refused", text=policies, event=rule.id)
