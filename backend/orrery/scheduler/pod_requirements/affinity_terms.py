"""Pod affinity and anti-affinity terms.

Source: the documentation page "Assigning Pods to Nodes"; kube-scheduler ``framework/types.go``. A term without
``namespaces`` and ``namespaceSelector`` applies to the Pod's own namespace; an empty ``namespaceSelector`` to all.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from orrery.machinery.objects import Document
from orrery.machinery.selectors import LabelSelector, from_object
from orrery.machinery.validation.names import label_value

NamespaceLabels = Mapping[str, Mapping[str, str]]
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


@dataclass(frozen=True, slots=True)
class AffinityTerm:
    """Selects Pods of these namespaces in one domain of ``topology_key``. ``weight`` is 0 for a required term."""

    topology_key: str
    selector: LabelSelector
    namespaces: tuple[str, ...]
    namespace_selector: LabelSelector | None
    weight: int = 0

    def picks(self, namespace: str, labels: Mapping[str, str], known: NamespaceLabels) -> bool:
        """Whether the term selects a Pod with these labels in that namespace."""
        if namespace not in self.namespaces:
            chosen = self.namespace_selector
            if chosen is None or not chosen.matches(known.get(namespace)):
                return False
        return self.selector.matches(labels)


@dataclass(frozen=True, slots=True)
class PodTerms:
    """All terms of one Pod. ``problem``: why they are invalid; then there are none."""

    required: tuple[AffinityTerm, ...] = ()
    required_anti: tuple[AffinityTerm, ...] = ()
    preferred: tuple[AffinityTerm, ...] = ()
    preferred_anti: tuple[AffinityTerm, ...] = ()
    problem: str = ""

    def __bool__(self) -> bool:
        return bool(self.required or self.required_anti or self.preferred or self.preferred_anti)


NONE = PodTerms()


def terms_of(spec: Document, namespace: str) -> PodTerms:
    """The terms of a Pod in that namespace."""
    affinity = spec.get("affinity") or {}
    near, far = affinity.get("podAffinity"), affinity.get("podAntiAffinity")
    if not near and not far:
        return NONE
    try:
        return PodTerms(
            _required(near, namespace), _required(far, namespace), _preferred(near, namespace),
            _preferred(far, namespace),
        )
    except ValueError as problem:
        return PodTerms(problem=str(problem))


def _required(part: Document | None, namespace: str) -> tuple[AffinityTerm, ...]:
    return tuple(_term(each, namespace) for each in (part or {}).get(_REQUIRED) or ())


def _preferred(part: Document | None, namespace: str) -> tuple[AffinityTerm, ...]:
    return tuple(
        _term(each.get("podAffinityTerm") or {}, namespace, each.get("weight") or 0)
        for each in (part or {}).get(_PREFERRED) or ()
    )


def _term(term: Document, namespace: str, weight: int = 0) -> AffinityTerm:
    namespaces = tuple(term.get("namespaces") or ())
    chosen = term.get("namespaceSelector")
    return AffinityTerm(
        term.get("topologyKey") or "",
        _selector(term.get("labelSelector")),
        namespaces if namespaces or chosen is not None else (namespace,),
        None if chosen is None else _selector(chosen),
        weight,
    )


def _selector(written: Document | None) -> LabelSelector:
    """Raises ValueError, in Kubernetes' words, for an invalid selector."""
    selector = from_object(written)
    for requirement in selector.requirements:
        for place, value in enumerate(requirement.values):
            for problem in label_value(value):
                raise ValueError(f'values[{place}][{requirement.key}]: Invalid value: "{value}": {problem}')
    return selector
