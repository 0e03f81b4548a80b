"""``matchLabelKeys`` and ``mismatchLabelKeys``: adds the values of a Pod's own labels to its selectors.

The API server does this once, when the Pod is created, so that schedulers only need the selectors. Source: Kubernetes
``pkg/registry/core/pod/strategy.go`` (for Pod affinity since v1.31, for topology spread since v1.34).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from orrery.machinery.objects import Document

_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def with_label_keys(pod: Document, *, unless_written: bool = False) -> Document:
    """The Pod with the values of these labels in its selectors; the same object if it has no such keys.

    ``unless_written``: for Pods that may come from an API server, which has already changed their selectors.
    """
    spec = pod.get("spec") or {}
    labels = (pod.get("metadata") or {}).get("labels") or {}
    affinity, constraints = spec.get("affinity"), spec.get("topologySpreadConstraints")
    changed: Document = {}
    if affinity and (merged := _affinity(affinity, labels, unless_written)) != affinity:
        changed["affinity"] = merged
    if constraints and (spread := [_merged(each, labels, unless_written) for each in constraints]) != constraints:
        changed["topologySpreadConstraints"] = spread
    return {**pod, "spec": {**spec, **changed}} if changed else pod


def _affinity(affinity: Document, labels: Mapping[str, str], unless_written: bool) -> Document:
    result = dict(affinity)
    for side in ("podAffinity", "podAntiAffinity"):
        part = affinity.get(side)
        if not part:
            continue
        result[side] = dict(part)
        if part.get(_REQUIRED):
            result[side][_REQUIRED] = [_merged(term, labels, unless_written) for term in part[_REQUIRED]]
        if part.get(_PREFERRED):
            result[side][_PREFERRED] = [
                {**each, "podAffinityTerm": _merged(each["podAffinityTerm"], labels, unless_written)}
                if each.get("podAffinityTerm") else each
                for each in part[_PREFERRED]
            ]
    return result


def _merged(term: Document, labels: Mapping[str, str], unless_written: bool) -> Document:
    """A term or constraint with the requirements from its keys. An absent selector matches nothing and stays absent."""
    selector = term.get("labelSelector")
    if selector is None:
        return term
    written = selector.get("matchExpressions") or []
    added = [
        requirement
        for requirement in (
            *_requirements(term.get("matchLabelKeys") or (), "In", labels),
            *_requirements(term.get("mismatchLabelKeys") or (), "NotIn", labels),
        )
        if not (unless_written and requirement in written)
    ]
    return {**term, "labelSelector": {**selector, "matchExpressions": [*written, *added]}} if added else term


def _requirements(keys: Sequence[str], operator: str, labels: Mapping[str, str]) -> list[Document]:
    return [{"key": key, "operator": operator, "values": [labels[key]]} for key in keys if key in labels]
