"""Taints and tolerations.

Source: the documentation page "Taints and Tolerations"; Kubernetes ``core/v1`` Toleration.ToleratesTaint.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from orrery.machinery.objects import Document

Toleration = Mapping[str, Any]

NO_SCHEDULE = "NoSchedule"
NO_EXECUTE = "NoExecute"
PREFER_NO_SCHEDULE = "PreferNoSchedule"
COMPARISONS = ("Lt", "Gt")
COMPARISON_GATE = "TaintTolerationComparisonOperators"
CANONICAL_INTEGER = re.compile("0|-?[1-9][0-9]*")


def tolerates(toleration: Document, taint: Document) -> bool:
    """True if one toleration covers the taint. An empty effect or key (with Exists) covers every one."""
    effect, key = toleration.get("effect"), toleration.get("key")
    if effect and effect != taint.get("effect"):
        return False
    if key and key != taint.get("key"):
        return False
    operator = toleration.get("operator") or "Equal"
    if operator == "Exists":
        return True
    if operator == "Equal":
        return (toleration.get("value") or "") == (taint.get("value") or "")
    limit, value = number_in(toleration.get("value")), number_in(taint.get("value"))
    if limit is None or value is None:
        return False
    return value > limit if operator == "Gt" else operator == "Lt" and value < limit


def in_effect(tolerations: list[Document], compares: bool) -> list[Document]:
    """The tolerations that a component knows: those with Gt and Lt only if it ``compares``, as its gate says."""
    return tolerations if compares else [each for each in tolerations if each.get("operator") not in COMPARISONS]


def number_in(text: object) -> int | None:
    """The value that Gt and Lt compare: an integer of 64 bits without plus sign or leading zeros. None for others."""
    if not isinstance(text, str) or len(text) > 20 or not CANONICAL_INTEGER.fullmatch(text):
        return None
    return int(text) if -(1 << 63) <= int(text) < 1 << 63 else None


def untolerated(taints: Iterable[Document], tolerations: list[Document], effects: tuple[str, ...]) -> Document | None:
    """The first taint with one of ``effects`` that no toleration covers."""
    for taint in taints:
        if taint.get("effect") in effects and not any(tolerates(each, taint) for each in tolerations):
            return taint
    return None


def merged(tolerations: list[Toleration]) -> list[Toleration]:
    """The tolerations without those that another one includes."""
    kept: list[Toleration] = []
    for index, one in enumerate(tolerations):
        later = tolerations[index + 1 :]
        if not any(includes(other, one) for other in (*kept, *(other for other in later if other != one))):
            kept.append(one)
    return kept


def includes(wide: Toleration, narrow: Toleration) -> bool:
    """Whether one toleration covers everything that another one does."""
    exists = wide.get("operator") == "Exists"
    if wide.get("key", "") != narrow.get("key", "") and (wide.get("key") or not exists):
        return False
    if wide.get("effect") and wide["effect"] != narrow.get("effect"):
        return False
    limit_s = wide.get("tolerationSeconds")
    if limit_s is not None and (narrow.get("tolerationSeconds") is None or narrow["tolerationSeconds"] > limit_s):
        return False
    same_operator = (wide.get("operator") or "Equal") == (narrow.get("operator") or "Equal")
    return exists or (same_operator and wide.get("value", "") == narrow.get("value", ""))
