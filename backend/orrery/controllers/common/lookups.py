"""Finds the objects that concern a controller through indexes, without reading all objects of their kind.

Results are in the order of ``InformerCache.list``.
"""

from __future__ import annotations

from collections.abc import Callable

from orrery.client import InformerCache
from orrery.machinery.indexes import IndexFunction, by_label, label_choices
from orrery.machinery.objects import Document, controller_of, labels_of, namespace_of, uid_of
from orrery.machinery.selectors import LabelSelector, of_workload
from orrery.machinery.storage.volumes import claims_of


def controlled_by(cache: InformerCache, owner: Document) -> list[Document]:
    """The objects in the owner's namespace whose controller it is."""
    return cache.find(_by_controller, [_as_controller(owner)])


def orphans_for(cache: InformerCache, owner: Document) -> list[Document]:
    """The objects without a controller that the owner's selector matches."""
    return _matching(cache, _by_controller, namespace_of(owner), of_workload(owner))


def claimable(cache: InformerCache, owner: Document) -> list[Document]:
    """What the owner controls, and at least the orphans that its selector matches."""
    orphans = _narrowest(cache, _by_controller, namespace_of(owner), of_workload(owner))
    return cache.find(_by_controller, [_as_controller(owner), *orphans])


def selected(cache: InformerCache, namespace: str, selector: LabelSelector) -> list[Document]:
    """The objects of a namespace that a selector matches."""
    return _matching(cache, by_label, namespace, selector)


def users_of(pods: InformerCache, claim: Document) -> list[Document]:
    """The Pods that have a volume of this PersistentVolumeClaim."""
    return pods.find(_by_claim, [f"{namespace_of(claim)}/{claim['metadata']['name']}"])


class SelectorIndex:
    """Finds the objects of one kind that select a Pod or another object. ``selector_of`` reads their selector."""

    def __init__(self, selector_of: Callable[[Document], LabelSelector]) -> None:
        self._selector_of = selector_of

    def selecting(self, cache: InformerCache, obj: Document) -> list[Document]:
        """Those in the object's namespace whose selector matches its labels."""
        if not len(cache):
            return []
        labels = labels_of(obj)
        return [one for one in cache.find(self._values, by_label(obj)) if self._selector_of(one).matches(labels)]

    def _values(self, obj: Document) -> list[str]:
        return label_choices(namespace_of(obj), self._selector_of(obj))[0]


WORKLOADS = SelectorIndex(of_workload)


def _matching(cache: InformerCache, function: IndexFunction, namespace: str, selector: LabelSelector) -> list[Document]:
    found = cache.find(function, _narrowest(cache, function, namespace, selector))
    return [obj for obj in found if selector.matches(labels_of(obj))]


def _narrowest(cache: InformerCache, function: IndexFunction, namespace: str, selector: LabelSelector) -> list[str]:
    return min(label_choices(namespace, selector), key=lambda values: cache.count(function, values))


def _as_controller(owner: Document) -> str:
    return f"{namespace_of(owner)}:{uid_of(owner)}"


def _by_controller(obj: Document) -> list[str]:
    """An orphan is found by its labels."""
    owner = controller_of(obj)
    return by_label(obj) if owner is None else [f"{namespace_of(obj)}:{owner.get('uid')}"]


def _by_claim(pod: Document) -> list[str]:
    return [f"{namespace_of(pod)}/{name}" for name, _ in claims_of(pod)]
