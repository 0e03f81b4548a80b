"""Finds the volumes for a Pod's claims on a node: those to bind, those to provision, or what is missing.

Source: kube-scheduler ``plugins/volumebinding/binder.go``, FindPodVolumes.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, annotations_of, dig, name_of
from orrery.machinery.selectors import from_object
from orrery.machinery.storage.volumes import (
    NO_PROVISIONER,
    SELECTED_NODE_ANNOTATION,
    class_of,
    requested_by,
    volume_name_of,
)
from orrery.scheduler.changes import CSI_CAPACITY, CSI_DRIVER, STORAGE_CLASS, VOLUME
from orrery.scheduler.state.nodeinfo import NodeInfo
from orrery.scheduler.state.objects import ObjectsByKind
from orrery.scheduler.storage.claims import PodClaims
from orrery.scheduler.storage.volume_candidates import VolumeCandidates, keys_of, reaches

NODE_CONFLICT = "node(s) didn't match PersistentVolume's node affinity"
BIND_CONFLICT = "node(s) didn't find available persistent volumes to bind"
NOT_ENOUGH_SPACE = "node(s) did not have enough free storage"
VOLUME_MISSING = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"


@dataclass(frozen=True, slots=True, eq=False)
class PodVolumes:
    """``bindings``: (claim, volume) to bind. ``provisions``: (claim, storage) to provision; the storage is None if its
    driver does not report capacity. ``blamed``: the claim behind each reason."""

    reasons: tuple[str, ...] = ()
    blamed: Mapping[str, Document] | None = None
    bindings: tuple[tuple[Document, Document], ...] = ()
    provisions: tuple[tuple[Document, Document | None], ...] = ()


class VolumeSearch:
    """Finds the claims of one Pod on many nodes. The result depends only on some labels, so nodes with equal values
    share it."""

    __slots__ = ("_bound", "_by_labels", "_candidates", "_claims", "_keys", "_volumes")

    def __init__(self, claims: PodClaims, volumes: ObjectsByKind) -> None:
        self._claims = claims
        self._volumes = volumes
        self._bound = [(claim, volumes.get(VOLUME, volume_name_of(claim))) for claim in claims.bound]
        loose = [claim for claim in claims.delayed if SELECTED_NODE_ANNOTATION not in annotations_of(claim)]
        loose.sort(key=lambda claim: quantity.nano(requested_by(claim)))
        self._candidates = [(claim, VolumeCandidates(claim, _of_class(volumes, class_of(claim)))) for claim in loose]
        self._by_labels: dict[tuple[str | None, ...], PodVolumes] = {}
        self._keys = None if len(loose) < len(claims.delayed) else self._asked_for()

    def _asked_for(self) -> tuple[str, ...]:
        """The keys of all labels that the result depends on."""
        keys: dict[str, None] = {}
        for _, volume in self._bound:
            keys.update(keys_of(volume) if volume is not None else {})
        for claim, candidates in self._candidates:
            keys.update(candidates.keys)
            storage_class = self._volumes.get(STORAGE_CLASS, class_of(claim)) or {}
            for term in storage_class.get("allowedTopologies") or ():
                keys.update({each.get("key", ""): None for each in term.get("matchLabelExpressions") or ()})
        for storage in self._volumes.all(CSI_CAPACITY) if self._candidates else ():
            topology = storage.get("nodeTopology") or {}
            keys.update(dict.fromkeys(topology.get("matchLabels") or ()))
            keys.update({each.get("key", ""): None for each in topology.get("matchExpressions") or ()})
        return tuple(keys)

    @property
    def all_bound(self) -> bool:
        """Whether no claim has to be bound."""
        return not self._claims.delayed

    def on(self, node: NodeInfo) -> PodVolumes:
        """The volumes on this node."""
        if self._keys is None:  # a claim names its node
            return self._find(node)
        values = tuple([node.labels.get(key) for key in self._keys])
        found = self._by_labels.get(values)
        if found is None:
            found = self._by_labels[values] = self._find(node)
        return found

    def _find(self, node: NodeInfo) -> PodVolumes:
        blamed: dict[str, Document] = {}
        for claim, volume in self._bound:
            if volume is None:
                blamed[VOLUME_MISSING] = claim
                break
            if not reaches(volume, node.labels):
                blamed[NODE_CONFLICT] = claim
                break
        for claim in self._claims.delayed:
            if annotations_of(claim).get(SELECTED_NODE_ANNOTATION, node.name) != node.name:
                return self._refused({**blamed, BIND_CONFLICT: claim})
        bindings: list[tuple[Document, Document]] = []
        missing = [claim for claim in self._claims.delayed if SELECTED_NODE_ANNOTATION in annotations_of(claim)]
        taken: dict[str, None] = {}
        for claim, candidates in self._candidates:
            volume = candidates.find(node.labels, taken)
            if volume is None:
                missing.append(claim)
            else:
                taken[name_of(volume)] = None
                bindings.append((claim, volume))
        provisions: list[tuple[Document, Document | None]] = []
        for claim in missing:
            storage_class = self._volumes.get(STORAGE_CLASS, class_of(claim)) or {}
            if not _may_provision(storage_class, node):
                return self._refused({**blamed, BIND_CONFLICT: claim})
            enough, storage = self._storage_for(claim, storage_class, node)
            if not enough:
                return self._refused({**blamed, NOT_ENOUGH_SPACE: claim})
            provisions.append((claim, storage))
        if blamed:
            return self._refused(blamed)
        return PodVolumes(bindings=tuple(bindings), provisions=tuple(provisions))

    @staticmethod
    def _refused(blamed: dict[str, Document]) -> PodVolumes:
        order = (NODE_CONFLICT, BIND_CONFLICT, NOT_ENOUGH_SPACE, VOLUME_MISSING)
        return PodVolumes(tuple(reason for reason in order if reason in blamed), blamed)

    def _storage_for(self, claim: Document, storage_class: Document, node: NodeInfo) -> tuple[bool, Document | None]:
        """Whether the node can reach storage with enough capacity, and which (CSIStorageCapacity). Drivers that do not
        report capacity always have enough."""
        driver = self._volumes.get(CSI_DRIVER, storage_class.get("provisioner", ""))
        if driver is None or not dig(driver, "spec", "storageCapacity"):
            return True, None
        wanted = quantity.nano(requested_by(claim))
        for storage in self._volumes.all(CSI_CAPACITY):
            if storage.get("storageClassName") != name_of(storage_class) or not _has_access(node, storage):
                continue
            limit = storage.get("maximumVolumeSize") or storage.get("capacity")
            if limit is not None and quantity.nano(limit) >= wanted:
                return True, storage
        return False, None


def _of_class(volumes: ObjectsByKind, name: str) -> list[Document]:
    return [
        volume for volume in volumes.all(VOLUME)
        if (volume["spec"].get("storageClassName") == name or not name or volume["metadata"].get("annotations"))
        and class_of(volume) == name
    ]


def _may_provision(storage_class: Document, node: NodeInfo) -> bool:
    """Whether volumes of the class can be provisioned for the node."""
    if storage_class.get("provisioner", "") in ("", NO_PROVISIONER):
        return False
    terms: list[Any] = storage_class.get("allowedTopologies") or []
    return not terms or any(_matches(term, node.labels) for term in terms)


def _matches(term: Document, labels: Mapping[str, str]) -> bool:
    expressions = term.get("matchLabelExpressions") or ()
    return bool(expressions) and all(
        labels.get(each.get("key", "")) in (each.get("values") or ()) for each in expressions
    )


def _has_access(node: NodeInfo, storage: Document) -> bool:
    topology = storage.get("nodeTopology")
    return topology is not None and from_object(topology).matches(node.labels)
