"""Pods that are meant to go are in the way: the old replicas of a rollout, and Pods that are terminating."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from orrery.kernel import localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Document, dig
from orrery.scheduler.causes.diagnosis import Diagnosis, few
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.remedies import remedy
from orrery.scheduler.remedies.workloads import deployment_of, is_old_replica
from orrery.scheduler.state.nodeinfo import PodInfo

MAX_REPLICAS = 6
"""How many old replicas are tried as the one that goes first."""


def old_replicas(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """A rolling update whose new Pod needs what an old one holds: a node, a port, room, a volume or quota."""
    pod, name = inquiry.pod, deployment_of(inquiry.pod)
    if not name:
        return
    running = [
        other for _, other in inquiry.placed()
        if other.namespace == pod.namespace and not other.is_deleting and deployment_of(other) == name
    ]
    old = [other for other in running if is_old_replica(other, pod)]
    if not old:
        return
    deployment = inquiry.cluster.objects.get(("Deployment", pod.namespace, name))
    replicas = dig(deployment, "spec", "replicas", default=len(running))
    down = max(0, replicas - len(running))
    spare = 0 if deployment is None else _may_be_unavailable(deployment, replicas, len(old) + down) - down
    old.sort(key=lambda other: _count_obstacles(inquiry, other))
    groups = [old[first : first + max(spare, 1)] for first in range(min(len(old), MAX_REPLICAS))]

    def without(pods: Sequence[PodInfo]) -> dict[str, str]:
        return {"namespace": pod.namespace, "deployment": name, "pods": ", ".join(each.key for each in pods)}

    keys = few(each.key for each in old)
    if spare > 0:
        sentence = localized(
            "Old Pods of the Deployment {name} are in the way ({pods}). The rollout will remove old Pods without "
            "waiting for the new Pod.",
            name=name, pods=keys,
        )
        waiting = tuple(remedy("await-rollout", **without(each)) for each in groups)
        yield Diagnosis("rollout-proceeds", sentence, waiting, tentative=True)
        return
    sentence = localized(
        "The rolling update of the Deployment {name} is deadlocked. The old Pods ({pods}) stay until the new Pod is "
        "ready. However, the new Pod cannot be scheduled until an old one is gone.",
        name=name, pods=keys,
    )
    one_by_one = [remedy("replace-old-first", **without(each), count=down + 1) for each in groups]
    yield Diagnosis("rollout", sentence, (*one_by_one, remedy("recreate", **without(old))), tentative=True)


def _count_obstacles(inquiry: Inquiry, other: PodInfo) -> int:
    node = inquiry.snapshot.node(other.node_name)
    return 0 if node is None else len(inquiry.obstacles(node))


def _may_be_unavailable(deployment: Document, replicas: int, every: int) -> int:
    """How many Pods the Deployment's strategy takes down before a new one is ready."""
    if dig(deployment, "spec", "strategy", "type") == "Recreate":
        return every
    surge, most = (
        str(dig(deployment, "spec", "strategy", "rollingUpdate", field, default="25%"))
        for field in ("maxSurge", "maxUnavailable")
    )
    number = int(most.removesuffix("%")) if is_decimal(most.removesuffix("%")) and len(most) < 12 else 0
    return max(number * replicas // 100 if most.endswith("%") else number, 1 if surge in ("0", "0%") else 0)


def terminating_pods(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """Pods keep their place until they are gone. Preemption says itself which Pods it waits for."""
    if inquiry.decision.preemption is not None:
        return
    leaving = [other.key for _, other in inquiry.placed() if other.is_deleting]
    if leaving:
        sentence = localized("Terminating Pods still take up room until they are gone: {pods}.", pods=few(leaving))
        yield Diagnosis("terminating", sentence, (remedy("await-termination", pods=", ".join(leaving)),), True)
