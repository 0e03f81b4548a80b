"""Node selectors and node affinity terms.

Source: the documentation page "Assigning Pods to Nodes"; Kubernetes
``component-helpers/scheduling/corev1/nodeaffinity``. One term has to match, and all requirements in it. An empty or
invalid term matches nothing.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from orrery.machinery.objects import Document
from orrery.machinery.selectors import is_well_formed
from orrery.machinery.validation.names import label_value

_INTEGER = re.compile(r"[+-]?[0-9]+\Z")


def term_is_empty(term: Document) -> bool:
    """Whether the term has no requirements."""
    return not term.get("matchExpressions") and not term.get("matchFields")


def term_matches(term: Document, name: str, labels: Mapping[str, str]) -> bool:
    """Whether the node of that name and labels meets every requirement of ``term``."""
    if term_is_empty(term):
        return False
    if not all(holds(requirement, labels) for requirement in term.get("matchExpressions") or ()):
        return False
    return all(field_holds(requirement, name) for requirement in term.get("matchFields") or ())


def required_terms(spec: Document) -> list[Document] | None:
    """The terms of the required node affinity; None if the Pod has none."""
    selector = ((spec.get("affinity") or {}).get("nodeAffinity") or {}).get(
        "requiredDuringSchedulingIgnoredDuringExecution"
    )
    return None if selector is None else selector.get("nodeSelectorTerms") or []


def preferred_terms(spec: Document) -> list[tuple[int, Document]]:
    """(weight, term) of each preference with a positive weight and a requirement."""
    preferences = ((spec.get("affinity") or {}).get("nodeAffinity") or {}).get(
        "preferredDuringSchedulingIgnoredDuringExecution"
    )
    pairs = ((each.get("weight") or 0, each.get("preference") or {}) for each in preferences or ())
    return [(weight, term) for weight, term in pairs if weight and not term_is_empty(term)]


def preference_problem(spec: Document) -> str:
    """The first value in a preference that no label can have; "" if there is none. Validation allows it."""
    for _, term in preferred_terms(spec):
        for requirement in term.get("matchExpressions") or ():
            for value in requirement.get("values") or ():
                if problems := label_value(value):
                    return f'preference for {requirement.get("key")}: Invalid value: "{value}": {"; ".join(problems)}'
    return ""


def pod_matches_node(spec: Document, name: str, labels: Mapping[str, str]) -> bool:
    """Whether the node matches ``nodeSelector`` and the required node affinity."""
    if any(labels.get(key) != value for key, value in (spec.get("nodeSelector") or {}).items()):
        return False
    terms = required_terms(spec)
    return terms is None or any(term_matches(term, name, labels) for term in terms)


def holds(requirement: Document, labels: Mapping[str, str]) -> bool:
    key, operator = requirement.get("key") or "", requirement.get("operator")
    values: list[str] = requirement.get("values") or []
    if not is_well_formed(key, tuple(values)):
        return False
    present = key in labels
    match operator:
        case "In":
            return present and labels[key] in values
        case "NotIn":
            return bool(values) and (not present or labels[key] not in values)
        case "Exists":
            return present and not values
        case "DoesNotExist":
            return not present and not values
        case "Gt" | "Lt":
            if not present or len(values) != 1 or not (_INTEGER.match(labels[key]) and _INTEGER.match(values[0])):
                return False
            left, right = int(labels[key]), int(values[0])
            return left > right if operator == "Gt" else left < right
    return False


def field_holds(requirement: Document, name: str) -> bool:
    values: list[str] = requirement.get("values") or []
    if requirement.get("key") != "metadata.name" or len(values) != 1:
        return False
    match requirement.get("operator"):
        case "In":
            return name == values[0]
        case "NotIn":
            return name != values[0]
    return False
