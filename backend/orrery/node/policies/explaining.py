"""Says in a sentence which rule of which NetworkPolicy let a connection through, or why none did."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from orrery.kernel import LocalizedText, localized
from orrery.node.policies.rules import PORT, PolicyDecision


def explain(decision: PolicyDecision) -> LocalizedText:
    """The reason for a decision."""
    return explained(decision.direction, decision.pod, decision.policy, decision.rule, decision.missed)


def explained(
    direction: str, pod: str, policy: str, rule: int, missed: Mapping[str, Sequence[str]]
) -> LocalizedText:
    """Says why NetworkPolicies allowed or denied a connection, from the fields of a trace event."""
    if policy:
        return localized("allowed by NetworkPolicy {policy}, rule {rule}", policy=policy, rule=rule)
    reasons = [_why(direction, name, found) for name, found in missed.items()]
    if direction == "Ingress":
        return localized("no NetworkPolicy allows this connection to {pod} ({reasons})", pod=pod, reasons=reasons)
    return localized("no NetworkPolicy allows this connection from {pod} ({reasons})", pod=pod, reasons=reasons)


def _why(direction: str, policy: str, missed: Sequence[str]) -> LocalizedText:
    if not missed:
        return localized("{policy} has no rules", policy=policy)
    rules = [_miss(direction, number, found) for number, found in enumerate(missed, start=1)]
    return localized("{policy}: {rules}", policy=policy, rules=rules)


def _miss(direction: str, number: int, found: str) -> LocalizedText:
    if found == PORT:
        return localized("rule {number} is for other ports", number=number)
    if direction == "Ingress":
        return localized("rule {number} is for other clients", number=number)
    return localized("rule {number} is for other destinations", number=number)
