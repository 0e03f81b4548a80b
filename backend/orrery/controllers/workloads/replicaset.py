"""Keeps the number of Pods of each ReplicaSet, and of each ReplicationController.

Instead of client-go's "expectations", it waits until its own writes have reached its cache (``common.own_writes``).
Source: Kubernetes, pkg/controller/replicaset.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import claimable, controlled_by, orphans_for
from orrery.controllers.common.ownership import adoption, check_may_adopt, release, report_adoption, report_release
from orrery.controllers.controller import Controller, cached, follow_owned
from orrery.controllers.workloads import reasons
from orrery.controllers.workloads.pod_control import PodControl
from orrery.controllers.workloads.pod_tally import PodTallies, PodTally
from orrery.controllers.workloads.pods import deciding_rule, deletion_order, pod_from_template
from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    conditions_of,
    controller_of,
    dig,
    is_controlled_by,
    is_deleting,
    labels_of,
    meta,
    name_of,
    namespace_of,
    node_name_of,
    owners_of,
    pod_is_active,
    pod_is_terminal,
    set_condition,
    uid_of,
)
from orrery.machinery.resources import PODS, REPLICASETS, REPLICATIONCONTROLLERS, Resource
from orrery.machinery.selectors import of_workload
from orrery.machinery.wire import StatusError

BURST = 500  # Pods created or deleted in one sync
FAILURE = "ReplicaFailure"


class ReplicaSetController(Controller):
    """Keys are ReplicaSets."""

    name = "replicaset"
    compares = localized("a ReplicaSet's desired replicas vs. its actual Pods")
    resource: Resource = REPLICASETS

    def start(self) -> None:
        self._sets = self.informers.of(self.resource, owner=lambda rs: [owner["uid"] for owner in owners_of(rs)])
        self._pods = self.informers.of(PODS)
        self._control = PodControl(self, self._pods)
        self._tallies = PodTallies(self._pods)
        self._sets.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self.enqueue)
        follow_owned(self._pods, self._pod_changed)

    # -- which sets to sync

    def _pod_changed(self, pod: Document) -> None:
        self.enqueue_owner(pod, self.resource.kind, self._sets.cache)

    # -- one set

    async def sync(self, key: str) -> None:
        replica_set = cached(self._sets.cache, key)
        if replica_set is None:
            return
        if not self._control.written.are_seen(key):
            self.look_again(key)
            return
        tally, active = await self._claim(replica_set)
        failure: Exception | None = None
        if not is_deleting(replica_set):
            failure = await self._manage(key, replica_set, tally.active.total(), active)
            self.waits(key, ObjectRef.of(self.resource, replica_set), self._holdup(replica_set, tally, failure))
        await self._update_status(key, replica_set, tally, failure)
        if failure is not None:
            raise failure

    def _holdup(self, replica_set: Document, tally: PodTally, failure: Exception | None) -> Reason | None:
        wanted, least_s = dig(replica_set, "spec", "replicas", default=1), _min_ready_s(replica_set)
        if isinstance(failure, StatusError) and tally.active.total() < wanted:
            return reasons.CreationRefused(PODS.kind, brief(failure))
        available, _ = tally.availability(least_s, self.process.wall_ns())
        return reasons.PodsAwaited(wanted, tally.ready.total(), available, least_s) if available < wanted else None

    async def _claim(self, replica_set: Document) -> tuple[PodTally, list[Document]]:
        """The numbers of this set's Pods; and, at least if there are too many, the active Pods themselves.

        The set adopts active orphans that match its selector, and releases Pods that no longer match.
        """
        tally = self._tallies.of(replica_set)
        if self._needs_only_numbers(replica_set, tally):
            return tally, []
        selector = of_workload(replica_set)
        going = is_deleting(replica_set)
        active: list[Document] = []
        terminating: list[Document] = []
        adopts = False
        for pod in claimable(self._pods.cache, replica_set):
            matches = selector.matches(labels_of(pod))
            ours = is_controlled_by(pod, replica_set)
            if ours and matches and is_deleting(pod) and not pod_is_terminal(pod):
                terminating.append(pod)
            if not pod_is_active(pod) or uid_of(pod) in self._control.deleted:
                continue
            if ours and matches:
                active.append(pod)
            elif ours and not going:
                await self._release(replica_set, pod)
            elif matches and controller_of(pod) is None and not going:
                if not adopts:
                    await check_may_adopt(self.api, self.resource, replica_set)
                    adopts = True
                active.append(await self._adopt(replica_set, pod))
        return PodTally.of([*active, *terminating]), active

    def _needs_only_numbers(self, replica_set: Document, tally: PodTally) -> bool:
        """Whether no Pod must be adopted, released or deleted, and the cache knows of every deletion."""
        selector = of_workload(replica_set)
        return (
            not self._control.deleted
            and tally.active.total() <= dig(replica_set, "spec", "replicas", default=1)
            and all(selector.matches(dict(labels)) for labels in (*tally.active, *tally.terminating))
            and not any(map(pod_is_active, orphans_for(self._pods.cache, replica_set)))
        )

    async def _adopt(self, replica_set: Document, pod: Document) -> Document:
        report_adoption(self, replica_set, pod)
        patch = adoption(pod, self._typed(replica_set))
        return await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="strategic")

    async def _release(self, replica_set: Document, pod: Document) -> None:
        report_release(self, replica_set, pod)
        patch = release(pod, replica_set)
        await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="strategic")

    async def _manage(self, key: str, replica_set: Document, there: int, active: list[Document]) -> Exception | None:
        wanted = dig(replica_set, "spec", "replicas", default=1)
        difference = wanted - there
        if difference == 0:
            return None
        count = min(abs(difference), BURST)
        owner, observed, needed = self._typed(replica_set), reports.has_pods(there), reports.needs(wanted)
        if difference > 0:
            lacking = reasons.TooFewPods(wanted, there)
            self.acted(key, observed=observed, difference=needed, actions=[reports.creates(count)], reason=lacking)
            return await self._control.create(key, owner, [pod_from_template(owner)] * count)
        ranks, now_ns = self._ranks(replica_set, active), self.process.wall_ns()
        order = deletion_order(active, ranks, now_ns)
        rule = deciding_rule(order[count - 1], order[count], ranks, now_ns) if count < len(order) else ""
        surplus = reasons.TooManyPods(wanted, there, rule)
        self.acted(key, observed=observed, difference=needed, actions=[reports.deletes(count)], reason=surplus)
        return await self._control.delete(owner, order[:count])

    def _ranks(self, replica_set: Document, active: list[Document]) -> dict[str, int]:
        """By Pod uid: how many Pods of the same owner's sets run on its node. As in Kubernetes, a set without an owner
        ranks no Pod."""
        owner = controller_of(replica_set)
        related = self._sets.cache.by_index("owner", owner["uid"]) if owner is not None else []
        per_node: dict[str, int] = {}
        for other in related:
            for pod in controlled_by(self._pods.cache, other):
                if pod_is_active(pod):
                    per_node[node_name_of(pod)] = per_node.get(node_name_of(pod), 0) + 1
        return {uid_of(pod): per_node.get(node_name_of(pod), 0) for pod in active}

    def _typed(self, replica_set: Document) -> Document:
        return {"apiVersion": self.resource.api_version, "kind": self.resource.kind, **replica_set}

    # -- status

    async def _update_status(
        self, key: str, replica_set: Document, tally: PodTally, failure: Exception | None
    ) -> None:
        now_ns = self.process.wall_ns()
        status = status_of(replica_set, tally, now_ns, self.process.timestamp(), failure)
        if self.resource is REPLICATIONCONTROLLERS:
            del status["terminatingReplicas"]
        if status != replica_set.get("status"):
            await self.api.update(self.resource, {**replica_set, "status": status}, "status")
        _, wait_ns = tally.availability(_min_ready_s(replica_set), now_ns)
        if wait_ns is not None:
            self.queue.add_after(key, wait_ns)


class ReplicationController(ReplicaSetController):
    """The ReplicaSet controller, applied to the older kind. Keys are ReplicationControllers."""

    name = "replication"
    compares = localized("a ReplicationController's desired replicas vs. its actual Pods")
    resource = REPLICATIONCONTROLLERS


def status_of(replica_set: Document, tally: PodTally, now_ns: int, now: str, failure: Exception | None) -> Document:
    """The set's new status. Zero counts are omitted, as in Kubernetes, except ``replicas`` and the terminating ones.
    ``now_ns`` is unix time."""
    template = labels_of(dig(replica_set, "spec", "template", default={}))
    counts = {
        "fullyLabeledReplicas": sum(
            count for labels, count in tally.active.items() if template.items() <= dict(labels).items()
        ),
        "readyReplicas": tally.ready.total(),
        "availableReplicas": tally.availability(_min_ready_s(replica_set), now_ns)[0],
    }
    conditions = conditions_of(replica_set)
    known = any(condition["type"] == FAILURE for condition in conditions)
    if failure is None and known:
        conditions = [condition for condition in conditions if condition["type"] != FAILURE]
    elif failure is not None and not known:  # keep the first failure: a write for each would cause another sync
        short = tally.active.total() < dig(replica_set, "spec", "replicas", default=1)
        conditions = set_condition(conditions, {
            "type": FAILURE, "status": "True", "reason": "FailedCreate" if short else "FailedDelete",
            "message": str(failure),
        }, now)
    return {
        "replicas": tally.active.total(), **{name: count for name, count in counts.items() if count},
        "terminatingReplicas": tally.terminating.total(), "observedGeneration": meta(replica_set).get("generation", 0),
        **({"conditions": conditions} if conditions else {}),
    }


def _min_ready_s(replica_set: Document) -> int:
    return int(dig(replica_set, "spec", "minReadySeconds", default=0))
