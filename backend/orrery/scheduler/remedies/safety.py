"""Rules that keep fixes from doing harm. People do what a fix says, so it must not cost them a workload, data or a
protection.

- The Pod: what it requires of nodes may change, but not what it needs to work. No request goes below a limit or down by
  more than half; it keeps its host ports, its operating system and processor, and its distance from other copies of the
  same data. A Pod that belongs to its node (static, or of a DaemonSet) stays there.
- Other Pods are moved only where ``kubectl drain`` would do it without force and another node has room: the Pod has a
  controller, keeps no data on its node, is not in kube-system and not more important, and every PodDisruptionBudget
  allows it.
- Nodes may be repaired, and get labels that they lack. Taints and labels of Kubernetes and of cloud providers describe
  the node: they are not removed, changed or tolerated, except the control plane's by a Pod that is meant to run there.
  A node that is being drained stays cordoned.
- Nodes, volumes, claims and classes may be added.
- A fix that has a price (a rollout's downtime, a lower Pod Security level, a volume's data) says so in its sentence.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from orrery.machinery.objects import Document, annotations_of, dig
from orrery.machinery.selectors import from_object
from orrery.scheduler.changes import VOLUME
from orrery.scheduler.preemption.budgets import with_allowance
from orrery.scheduler.remedies.draft import GivenObjects
from orrery.scheduler.state.nodeinfo import PodInfo
from orrery.scheduler.storage.claims import existing_claims, has_claims

SYSTEM_NAMESPACE = "kube-system"
ROLE_PREFIX = "node-role.kubernetes.io/"
CONTROL_PLANE = (f"{ROLE_PREFIX}control-plane", f"{ROLE_PREFIX}master")
"""The key of its label and taint, and the former one."""
_MIRROR = "kubernetes.io/config.mirror"
_SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict"


def is_reserved(key: str) -> bool:
    """Whether a label or taint belongs to Kubernetes or a cloud provider."""
    domain = key.partition("/")[0] if "/" in key else ""
    return domain.endswith(("kubernetes.io", "k8s.io"))


def belongs_to_its_node(pod: Document) -> bool:
    """Whether it is a static Pod or of a DaemonSet: it would come back at once, and is no use elsewhere."""
    kinds = [owner.get("kind") for owner in pod["metadata"].get("ownerReferences") or ()]
    return "DaemonSet" in kinds or "Node" in kinds or _MIRROR in annotations_of(pod)


def keeps_data(pod: PodInfo) -> bool:
    """Whether it may be one of several copies of some data, which are kept apart so that not all are lost at once."""
    owners = pod.object["metadata"].get("ownerReferences") or ()
    return has_claims(pod) or any(owner.get("kind") == "StatefulSet" for owner in owners)


def may_leave(cluster: GivenObjects, pod: PodInfo, leaving: Sequence[PodInfo]) -> bool:
    """Whether all of these may be moved to make room for the Pod."""
    return bool(leaving) and all(_may_move(cluster, pod, each) for each in leaving) and _budgets_allow(cluster, leaving)


def _may_move(cluster: GivenObjects, pod: PodInfo, other: PodInfo) -> bool:
    owners = other.object["metadata"].get("ownerReferences") or ()
    return (
        any(owner.get("controller") for owner in owners)
        and not belongs_to_its_node(other.object)
        and other.namespace != SYSTEM_NAMESPACE
        and other.priority <= pod.priority
        and annotations_of(other.object).get(_SAFE_TO_EVICT) != "false"
        and not _has_local_data(cluster, other)
    )


def _has_local_data(cluster: GivenObjects, pod: PodInfo) -> bool:
    if any("emptyDir" in volume or "hostPath" in volume for volume in pod.spec.get("volumes") or ()):
        return True
    volumes = cluster.snapshot().volumes
    bound = [dig(claim, "spec", "volumeName") for claim in existing_claims(pod, volumes)]
    found = [volumes.get(VOLUME, name) for name in bound if name]
    return any(is_local(volume) for volume in found if volume is not None)


def is_local(volume: Document) -> bool:
    """Whether the volume is a part of one node."""
    spec = volume.get("spec") or {}
    return "local" in spec or "hostPath" in spec or bool(hosts_of(volume))


def hosts_of(volume: Document) -> list[str]:
    """The hostnames of the only nodes that can use the volume."""
    terms = dig(volume, "spec", "nodeAffinity", "required", "nodeSelectorTerms", default=None) or []
    return [
        value for term in terms for each in term.get("matchExpressions") or ()
        if each.get("key") == "kubernetes.io/hostname" and each.get("operator") == "In"
        for value in each.get("values") or ()
    ]


def _budgets_allow(cluster: GivenObjects, leaving: Iterable[PodInfo]) -> bool:
    pods = list(leaving)
    for (kind, namespace, _), budget in cluster.objects.items():
        if kind != "PodDisruptionBudget":
            continue
        selector = from_object(dig(budget, "spec", "selector"))
        counted = sum(1 for pod in pods if pod.namespace == namespace and selector.matches(pod.labels))
        if counted > int(dig(with_allowance(budget, cluster.pods), "status", "disruptionsAllowed", default=0)):
            return False
    return True
