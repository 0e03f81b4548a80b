"""Topology spread constraints."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from orrery.machinery.selectors import LabelSelector, Requirement, from_object
from orrery.machinery.workloads.tolerations import NO_EXECUTE, NO_SCHEDULE, in_effect, untolerated
from orrery.scheduler.pod_requirements.node_selector import pod_matches_node
from orrery.scheduler.state.default_selectors import DefaultSelectors
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

HOSTNAME = "kubernetes.io/hostname"
ZONE = "topology.kubernetes.io/zone"
MUST, SHOULD = "DoNotSchedule", "ScheduleAnyway"
SYSTEM_DEFAULTS: tuple[Mapping[str, Any], ...] = (
    {"topologyKey": HOSTNAME, "whenUnsatisfiable": SHOULD, "maxSkew": 3},
    {"topologyKey": ZONE, "whenUnsatisfiable": SHOULD, "maxSkew": 5},
)


@dataclass(frozen=True, slots=True)
class Constraint:
    """``honor_affinity``: only nodes that match the Pod's selector and affinity count; ``honor_taints``: only those
    whose taints it tolerates. With fewer than ``min_domains`` domains, the minimum counts as 0."""

    key: str
    max_skew: int
    selector: LabelSelector
    min_domains: int = 1
    honor_affinity: bool = True
    honor_taints: bool = False
    compares: bool = False  # tolerations with Gt and Lt count

    def includes(self, pod: PodInfo, node: NodeInfo) -> bool:
        """Whether the node counts."""
        if self.honor_affinity and not pod_matches_node(pod.spec, node.name, node.labels):
            return False
        if not self.honor_taints:
            return True
        return untolerated(node.taints, in_effect(pod.tolerations, self.compares), (NO_SCHEDULE, NO_EXECUTE)) is None

    def counts(self, pod: PodInfo) -> bool:
        """Whether a Pod of the same namespace matches. Terminating Pods do not count."""
        return not self.selector.is_empty and not pod.is_deleting and self.selector.matches(pod.labels)

    def count(self, node: NodeInfo, namespace: str) -> int:
        """The number of matching Pods on the node, without terminating ones and those of other namespaces."""
        selector = self.selector
        if selector.is_empty:
            return 0
        return sum(
            1 for pod in node.pods.values()
            if pod.namespace == namespace and not pod.is_deleting and selector.matches(pod.labels)
        )


def constraints_of(
    pod: PodInfo, selectors: DefaultSelectors | None, defaults: Sequence[Mapping[str, Any]], action: str,
    compares: bool = False,
) -> list[Constraint]:
    """The Pod's constraints of that ``action``; if it has none at all, the defaults with the selectors of its Services
    and owner (none without ``selectors``)."""
    own = pod.spec.get("topologySpreadConstraints")
    if own:
        chosen = (each for each in own if each.get("whenUnsatisfiable") == action)
        return [_read(each, _selector(each, pod.labels), compares) for each in chosen]
    wanted = [each for each in defaults if each.get("whenUnsatisfiable") == action]
    if not wanted or selectors is None:
        return []
    like = selectors.of_pod(pod.object, pod.namespace)
    return [] if like.is_empty else [_read(each, like, compares) for each in wanted]


def _read(constraint: Mapping[str, Any], selector: LabelSelector, compares: bool) -> Constraint:
    return Constraint(
        constraint.get("topologyKey") or "",
        constraint.get("maxSkew") or 1,
        selector,
        constraint.get("minDomains") or 1,
        constraint.get("nodeAffinityPolicy") != "Ignore",
        constraint.get("nodeTaintsPolicy") == "Honor",
        compares,
    )


def _selector(constraint: Mapping[str, Any], labels: Mapping[str, str]) -> LabelSelector:
    """The selector, with the Pod's own values for ``matchLabelKeys``."""
    selector = from_object(constraint.get("labelSelector"))
    keys = [key for key in constraint.get("matchLabelKeys") or () if key in labels]
    if selector.nothing or not keys:
        return selector
    return LabelSelector(tuple(Requirement(key, "in", (labels[key],)) for key in keys) + selector.requirements)
