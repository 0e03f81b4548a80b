"""Requests and constraints of a Pod in a few words."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery import quantity
from orrery.machinery.objects import Document
from orrery.scheduler.pod_requirements.node_selector import preferred_terms, required_terms
from orrery.scheduler.pod_requirements.requests import CPU, EPHEMERAL_STORAGE, MEMORY
from orrery.scheduler.state.nodeinfo import PodInfo

Pair = tuple[str, str]

_BYTES = (MEMORY, EPHEMERAL_STORAGE)
_FIRST = (CPU, MEMORY)
_GIVEN = ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")


def requests_of(pod: PodInfo) -> tuple[Pair, ...]:
    """(resource, quantity) of all requests, cpu and memory first."""
    names = [name for name in _FIRST if pod.requests.get(name)]
    names += sorted(name for name, amount in pod.requests.items() if amount and name not in _FIRST)
    return tuple((name, amount_text(name, pod.requests[name])) for name in names)


def amount_text(resource: str, amount: int) -> str:
    """The amount as a Kubernetes quantity. Bytes get the shorter spelling: 100G, not 97656250Ki."""
    if resource == CPU:
        return quantity.format_milli(amount)
    if resource in _BYTES or resource.startswith("hugepages-"):
        return min(quantity.format_bytes(amount), quantity.format_units(amount), key=len)
    return str(amount)


def more_text(resource: str, amount: int) -> str:
    """A difference for people: bytes in whole Mi, rounded up."""
    if resource in _BYTES:
        return f"{-(-amount // (1 << 20)):,}Mi"
    return f"{amount:,}m" if resource == CPU else f"{amount:,}"


def constraints_of(pod: PodInfo) -> tuple[Pair, ...]:
    """(field, text) of each constraint on nodes, without the tolerations that every Pod gets."""
    found = [("nodeSelector", f"{key}={value}") for key, value in (pod.spec.get("nodeSelector") or {}).items()]
    terms = required_terms(pod.spec) or []
    if terms:
        found.append(("required", " | ".join(term_text(term) for term in terms)))
    found += [("preferred", f"{term_text(term)} (+{weight})") for weight, term in preferred_terms(pod.spec)]
    found += [
        ("toleration", toleration_text(each))
        for each in pod.tolerations
        if each.get("key") not in _GIVEN or each.get("tolerationSeconds") is None
    ]
    found += [
        ("devices", str(each.get("resourceClaimName") or each.get("resourceClaimTemplateName") or ""))
        for each in pod.spec.get("resourceClaims") or ()
    ]
    return tuple(found)


def term_text(term: Document) -> str:
    """``zone in (a, b) & disk exists``."""
    requirements = (term.get("matchExpressions") or []) + (term.get("matchFields") or [])
    return " & ".join(_requirement(each) for each in requirements)


def _requirement(requirement: Document) -> str:
    key, operator = requirement.get("key", ""), requirement.get("operator", "")
    values = ", ".join(requirement.get("values") or ())
    match operator:
        case "In":
            return f"{key} in ({values})"
        case "NotIn":
            return f"{key} not in ({values})"
        case "Exists":
            return f"{key} exists"
        case "DoesNotExist":
            return f"no {key}"
        case "Gt":
            return f"{key} > {values}"
        case "Lt":
            return f"{key} < {values}"
    return f"{key} {operator} {values}".strip()


def toleration_text(toleration: Document) -> str:
    """``key=value:Effect``, with an asterisk for missing parts."""
    key = toleration.get("key") or "*"
    sign = {"Gt": ">", "Lt": "<"}.get(toleration.get("operator") or "", "=")
    value = f"{sign}{toleration['value']}" if toleration.get("value") else ""
    return f"{key}{value}:{toleration.get('effect') or '*'}"


def taint_text(taint: Document) -> str:
    """``key=value:Effect``, as in ``kubectl taint``."""
    value = f"={taint['value']}" if taint.get("value") else ""
    return f"{taint.get('key', '')}{value}:{taint.get('effect', '')}"


def common_end(names: Sequence[str]) -> str:
    """The domain that all node names end in (".eu-central-1.compute.internal"), which need not be shown each time."""
    shared = [list(reversed(name.split("."))) for name in names]
    count = 0
    while len(names) > 1 and all(len(parts) > count + 1 and parts[count] == shared[0][count] for parts in shared):
        count += 1
    return "." + ".".join(reversed(shared[0][:count])) if count else ""
