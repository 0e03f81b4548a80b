"""In which zone, or on which node, the external-provisioner creates a volume (pure)."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence

from orrery.machinery.objects import Object, annotations_of, labels_of, name_of
from orrery.machinery.storage.csi_migration import BY_NAME, OLD_ZONE, ZONE, zone_key_of
from orrery.machinery.storage.volumes import SELECTED_NODE_ANNOTATION

HOSTNAME = "kubernetes.io/hostname"
_UNPLACED = "error generating accessibility requirements"


def in_tree_parameters(storage_class: Object) -> dict[str, str]:
    """The parameters of a class of an in-tree plugin, whose names may be in any case; empty for other classes."""
    given = storage_class.get("parameters") or {} if storage_class.get("provisioner") in BY_NAME else {}
    return {name.lower(): value for name, value in given.items()}


def place(claim: Object, storage_class: Object, nodes: Sequence[Object], driver: str) -> tuple[str, str] | None:
    """The label and value of the nodes that can reach the volume; None for all nodes. Raises LookupError if there are
    none. A volume of an in-tree plugin has Kubernetes' own label for zones, not its driver's."""
    chosen, allowed = annotations_of(claim).get(SELECTED_NODE_ANNOTATION), _allowed_zones(storage_class, driver)
    key = ZONE if storage_class.get("provisioner") in BY_NAME else zone_key_of(driver)
    if chosen is not None:
        node = next((each for each in nodes if name_of(each) == chosen), None)
        if node is None:
            raise LookupError(f'{_UNPLACED}: node "{chosen}" not found')
        zone = labels_of(node).get(ZONE)
        if zone is None:
            return HOSTNAME, labels_of(node).get(HOSTNAME, chosen)
        if allowed and zone not in allowed:
            raise LookupError(f"{_UNPLACED}: selected node is not in allowed topologies")
        return key, zone
    zones = allowed or sorted({zone for node in nodes if (zone := labels_of(node).get(ZONE))})
    if not zones:
        return None
    draw = int.from_bytes(hashlib.sha256(name_of(claim).encode()).digest()[:4], "big")
    return key, zones[draw % len(zones)]


def _allowed_zones(storage_class: Object, driver: str) -> list[str]:
    """Raises LookupError."""
    parameters, terms = in_tree_parameters(storage_class), storage_class.get("allowedTopologies") or ()
    if named := parameters.get("zones") or parameters.get("zone"):
        if terms:
            raise LookupError(
                "failed to translate storage class: cannot simultaneously set allowed topologies and zone/zones "
                "parameters"
            )
        return [zone.strip() for zone in named.split(",")]
    return [
        zone for term in terms for each in term.get("matchLabelExpressions") or ()
        if each.get("key") in (ZONE, OLD_ZONE, zone_key_of(driver)) for zone in each.get("values") or ()
    ]
