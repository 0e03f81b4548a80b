"""The volumes that a claim could be bound to, searched for many nodes.

Which volumes fit the claim is the same for all nodes; which of them a node can use is not. Volumes that depend on one
label (a zone, a host) are indexed by its value. Source: FindMatchingVolume in
``component-helpers/storage/volume/pv_helpers.go``.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping

from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.storage.volumes import fitting
from orrery.scheduler.pod_requirements.node_selector import term_matches

Labels = Mapping[str, str]


def reaches(volume: Document, labels: Labels) -> bool:
    """Whether a node with these labels can use the volume. The node's name does not count."""
    terms = _terms(volume)
    return terms is None or any(term_matches(term, "", labels) for term in terms)


def keys_of(volume: Document) -> dict[str, None]:
    """The keys of the labels that this depends on."""
    return {
        each.get("key") or "": None
        for term in _terms(volume) or () for each in term.get("matchExpressions") or ()
    }


def _terms(volume: Document) -> list[Document] | None:
    required = dig(volume, "spec", "nodeAffinity", "required")
    return None if required is None else required.get("nodeSelectorTerms") or []


class VolumeCandidates:
    """The volumes for a claim, best first: one that already names it, or free ones."""

    __slots__ = ("_anywhere", "_by_label", "_free", "_others", "meant")

    def __init__(self, claim: Document, volumes: Iterable[Document]) -> None:
        meant, self._free = fitting(claim, volumes)
        self.meant: Document | None = meant[0] if meant else None
        self._anywhere: list[int] = []
        self._by_label: dict[str, dict[str, list[int]]] = {}
        self._others: list[int] = []
        for rank, volume in enumerate(self._free):
            terms = _terms(volume)
            if terms is None:
                self._anywhere.append(rank)
            elif (tie := _tie(terms)) is not None:
                values = self._by_label.setdefault(tie[0], {})
                for value in tie[1]:
                    values.setdefault(value, []).append(rank)
            else:
                self._others.append(rank)

    @property
    def keys(self) -> dict[str, None]:
        """The keys of the labels that ``find`` depends on."""
        keys = dict.fromkeys(self._by_label)
        for volume in (*([self.meant] if self.meant is not None else ()), *(self._free[rank] for rank in self._others)):
            keys.update(keys_of(volume))
        return keys

    def find(self, labels: Labels, taken: Container[str]) -> Document | None:
        """The best volume on a node with these labels; ``taken``: names of volumes for other claims."""
        if self.meant is not None and name_of(self.meant) not in taken:
            return self.meant if reaches(self.meant, labels) else None
        ranks = [self._first(self._anywhere, taken)]
        for key, by_value in self._by_label.items():
            if key in labels:
                ranks.append(self._first(by_value.get(labels[key], ()), taken))
        best = min((rank for rank in ranks if rank is not None), default=None)
        for rank in self._others:
            if best is not None and rank > best:
                break
            if name_of(self._free[rank]) not in taken and reaches(self._free[rank], labels):
                best = rank
                break
        return None if best is None else self._free[best]

    def _first(self, ranks: Iterable[int], taken: Container[str]) -> int | None:
        return next((rank for rank in ranks if name_of(self._free[rank]) not in taken), None)


def _tie(terms: list[Document]) -> tuple[str, list[str]] | None:
    """(label, values) if the volume's affinity is only about one label."""
    if len(terms) != 1 or terms[0].get("matchFields"):
        return None
    expressions: list[Document] = terms[0].get("matchExpressions") or []
    if len(expressions) != 1 or expressions[0].get("operator") != "In":
        return None
    values = list(dict.fromkeys(expressions[0].get("values") or ()))
    return (expressions[0].get("key") or "", values)
