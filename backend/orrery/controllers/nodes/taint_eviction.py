"""Evicts Pods from nodes with NoExecute taints that they do not tolerate, or no longer.

A Pod that tolerates all such taints for a limited time is deleted after the shortest of these; if the taints disappear
before, it stays. Once that time runs, other limited tolerations neither shorten nor lengthen it. Source: Kubernetes,
pkg/controller/tainteviction.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, deadline
from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.controllers.nodes import reasons
from orrery.kernel import SECOND, localized
from orrery.machinery.indexes import by_node
from orrery.machinery.objects import (
    Document,
    conditions_of,
    dig,
    key_of,
    meta,
    name_of,
    namespace_of,
    node_name_of,
    set_condition,
    uid_of,
)
from orrery.machinery.resources import NODES, PODS
from orrery.machinery.time import parse_time
from orrery.machinery.workloads.tolerations import NO_EXECUTE, tolerates, untolerated


class TaintEvictionController(Controller):
    """Keys are Pods. ``_planned``: by Pod uid, when it is evicted, and after how many seconds that is."""

    name = "taint-eviction"
    resource = PODS
    compares = localized("a node's NoExecute taints vs. the tolerations of its Pods")
    account = "node-controller"

    def start(self) -> None:
        self._nodes = self.informers.of(NODES)
        self._pods = self.informers.of(PODS, node=by_node)
        self._planned: dict[str, tuple[int, int]] = {}
        self._evicted: dict[str, None] = {}  # uids; until the taints or tolerations change
        self._started_ns = self.process.wall_ns()
        self._nodes.add_handlers(self._node_added, self._node_updated)
        self._pods.add_handlers(self._pod_changed, self._pod_updated, self._pod_deleted)

    def _node_added(self, node: Document) -> None:
        if no_execute_taints(node):
            self._enqueue_all(node)

    def _node_updated(self, old: Document, new: Document) -> None:
        if no_execute_taints(old) != no_execute_taints(new):
            self._enqueue_all(new)

    def _enqueue_all(self, node: Document) -> None:
        for pod in self._pods.cache.by_index("node", name_of(node)):
            self._review(pod)

    def _review(self, pod: Document) -> None:
        self._evicted.pop(uid_of(pod), None)
        self.enqueue(pod)

    def _pod_changed(self, pod: Document) -> None:
        node = self._nodes.cache.get("", node_name_of(pod))
        if node is not None and no_execute_taints(node):
            self._review(pod)

    def _pod_updated(self, old: Document, new: Document) -> None:
        if node_name_of(old) != node_name_of(new) or dig(old, "spec", "tolerations") != dig(new, "spec", "tolerations"):
            self._pod_changed(new)

    def _pod_deleted(self, pod: Document) -> None:
        self._evicted.pop(uid_of(pod), None)
        self._cancel(pod)
        self.withdraw(pod)

    def _cancel(self, pod: Document) -> None:
        due_ns, _ = self._planned.pop(uid_of(pod), (0, 0))
        if due_ns > self.process.now_ns:
            self.recorder.event(pod, "Normal", "TaintManagerEviction", f"Cancelling deletion of Pod {key_of(pod)}")

    async def sync(self, key: str) -> None:
        pod = cached(self._pods.cache, key)
        if pod is None or uid_of(pod) in self._evicted:
            return
        node = self._nodes.cache.get("", node_name_of(pod))
        taints = no_execute_taints(node) if node is not None else []
        seconds = tolerated_seconds(pod, taints)
        if seconds is None or untolerated(taints, dig(pod, "spec", "tolerations", default=()), (NO_EXECUTE,)):
            self._cancel(pod)
        about, taint = ObjectRef.of(PODS, pod), _decisive(pod, taints, seconds)
        if seconds is None:
            self.waits(key, about, reasons.TaintTolerated(node_name_of(pod), taint["key"]) if taint else None)
            return
        due_ns, seconds = self._planned.setdefault(uid_of(pod), (self.process.now_ns + seconds * SECOND, seconds))
        left_ns = due_ns - self.process.now_ns
        if left_ns > 0:
            self.waits(key, about, reasons.EvictionAwaited(
                node_name_of(pod), taint["key"], seconds, due_ns - seconds * SECOND, deadline(due_ns),
                self._is_inherited(pod, taint),
            ))
            self.queue.add_after(key, left_ns)
            return
        await self._evict(pod, key, seconds, taint["key"])
        self._planned.pop(uid_of(pod), None)
        if cached(self._pods.cache, key) is not None:
            self._evicted[uid_of(pod)] = None

    def _is_inherited(self, pod: Document, taint: Document) -> bool:
        """Whether the Pod has been under the taint since before this controller started."""
        times = (taint.get("timeAdded"), meta(pod).get("creationTimestamp"))
        return all(each and parse_time(each) + SECOND < self._started_ns for each in times)

    async def _evict(self, pod: Document, key: str, seconds: int, taint: str) -> None:
        node = node_name_of(pod)
        self.acted(
            key,
            observed=localized("on {node}, which is tainted NoExecute", node=node),
            difference=localized("its toleration of {seconds} s has expired", seconds=seconds)
            if seconds
            else localized("not tolerated"),
            actions=[reports.DELETED_IT],
            reason=reasons.TolerationOver(node, taint, seconds),
        )
        self.recorder.event(pod, "Normal", "TaintManagerEviction", f"Marking for deletion Pod {key_of(pod)}")
        conditions = set_condition(conditions_of(pod), {
            "type": "DisruptionTarget", "status": "True", "reason": "DeletionByTaintManager",
            "message": "Taint manager: deleting due to NoExecute taint",
            "observedGeneration": meta(pod).get("generation", 0),
        }, self.process.timestamp())
        patch = {"metadata": {"uid": uid_of(pod)}, "status": {"conditions": conditions}}
        await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="strategic", subresource="status")
        await self.api.delete(PODS, name_of(pod), namespace_of(pod), uid=uid_of(pod))


def no_execute_taints(node: Document) -> list[Document]:
    """The node's NoExecute taints."""
    return [taint for taint in dig(node, "spec", "taints", default=[]) if taint.get("effect") == NO_EXECUTE]


def _decisive(pod: Document, taints: list[Document], seconds: int | None) -> Document:
    """Returns the taint that the Pod tolerates for this long; nothing without taints."""
    return next((taint for taint in taints if tolerated_seconds(pod, [taint]) == seconds), {})


def tolerated_seconds(pod: Document, taints: list[Document]) -> int | None:
    """How long the Pod may stay despite these taints: 0 for not at all, None for ever. The first matching toleration of
    each taint counts."""
    tolerations = dig(pod, "spec", "tolerations", default=[])
    limits: list[int] = []
    for taint in taints:
        toleration = next((one for one in tolerations if tolerates(one, taint)), None)
        if toleration is None:
            return 0
        if toleration.get("tolerationSeconds") is not None:
            limits.append(max(0, toleration["tolerationSeconds"]))
    return min(limits, default=None)
