"""The nodes that a Pod's selector and affinity admit. What is wrong with other nodes explains nothing about it."""

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig, labels_of, name_of
from orrery.machinery.selectors import node_selector

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def wants(pod: Mapping[str, Any], node: Mapping[str, Any]) -> bool:
    labels = labels_of(node)
    required = dig(pod, "spec", "affinity", "nodeAffinity", REQUIRED)
    is_selected = (dig(pod, "spec", "nodeSelector") or {}).items() <= labels.items()
    return is_selected and (not required or node_selector(required).matches(labels, name_of(node)))
