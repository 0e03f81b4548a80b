"""Deletes Pods that no other component deletes: those of missing Nodes, those deleted before they had a Node or whose
Node is out of service, and the oldest of too many ended ones.

Source: Kubernetes, pkg/controller/podgc.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef
from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.controllers.garbage import reasons
from orrery.controllers.nodes.node_taints import is_out_of_service
from orrery.kernel import NO_CAUSE, SECOND, localized
from orrery.machinery.indexes import by_node
from orrery.machinery.objects import (
    Document,
    condition_is_true,
    conditions_of,
    dig,
    is_deleting,
    key_of,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_terminal,
    set_condition,
    uid_of,
)
from orrery.machinery.resources import NODES, PODS
from orrery.machinery.wire import StatusError

PERIOD_NS = 20 * SECOND
QUARANTINE_NS = 40 * SECOND  # minimum time that a Node must be missing

ENDED = localized("too many Pods have terminated")
STRANDED = localized("its node is out of service")
UNSCHEDULED = localized("it was deleted before it was scheduled")


class PodGarbageCollector(Controller):
    """Keys are Pods to delete at once."""

    name = "pod-garbage-collector"
    resource = PODS
    compares = localized("Pods' assigned nodes vs. existing Nodes, and the number of terminated Pods vs. the limit")
    account = "pod-garbage-collector"
    workers = 1

    def start(self) -> None:
        self._pods = self.informers.of(PODS, node=by_node)
        self._nodes = self.informers.of(NODES)
        self._missing_since_ns: dict[str, int] = {}
        self._reasons: dict[str, str] = {}  # by uid
        self._search_ns = 0  # the next search
        self._orphaned: dict[str, int] = {}  # since when Nodes with Pods are known to be missing
        self._nodes.add_handlers(self._node_added, None, lambda node: self._report_orphans(name_of(node)))

    def run(self) -> None:
        super().run()
        self._plan_search()

    def _plan_search(self) -> None:
        self._search_ns = self.process.now_ns + PERIOD_NS
        self.process.call_later(PERIOD_NS, self._find_garbage)

    def _node_added(self, node: Document) -> None:
        if name_of(node) in self._orphaned:
            self._report_orphans(name_of(node))

    def _report_orphans(self, node: str) -> None:
        """Reports when the Pods of a missing Node are deleted: its quarantine begins with the next search."""
        about = ObjectRef(NODES.kind, "", node)
        if self._nodes.cache.get("", node) is not None or not self._pods.cache.by_index("node", node):
            self._orphaned.pop(node, None)
            self.reporter.report(about, None)
            return
        from_ns = self._orphaned.setdefault(node, self.process.now_ns)
        due_ns = self._missing_since_ns.get(node, self._search_ns) + QUARANTINE_NS
        awaited = reasons.OrphansAwaited(QUARANTINE_NS // SECOND, from_ns, due_ns)
        self.reporter.report(about, awaited if due_ns > self.process.now_ns else None)

    def _find_garbage(self) -> None:
        self.process.kernel.cause = NO_CAUSE
        pods = self._suspects() if self.process.kernel.parking.is_on else self._pods.cache.list()
        self._watch_nodes(pods)
        self._reasons = {uid_of(pod): ENDED for pod in surplus(pods, self.config.terminated_pod_gc_threshold)}
        for pod in pods:
            if self._reason(pod):
                self.queue.add(key_of(pod))
        self._plan_search()
        for node in self._orphaned | self._missing_since_ns:
            self._report_orphans(node)

    def _suspects(self) -> list[Document]:
        """The Pods without a Node. A run that parks is too short for a surplus, and nobody taints a Node there."""
        cache = self._pods.cache
        gone = [node for node in cache.index_keys("node") if self._nodes.cache.get("", node) is None]
        return [pod for node in gone for pod in cache.by_index("node", node)]

    def _watch_nodes(self, pods: list[Document]) -> None:
        """Records since when Nodes of Pods have been missing."""
        named = [node for pod in pods if (node := node_name_of(pod))]
        missing = [node for node in dict.fromkeys(named) if self._nodes.cache.get("", node) is None]
        now_ns = self.process.now_ns
        self._missing_since_ns = {node: self._missing_since_ns.get(node, now_ns) for node in missing}

    def _reason(self, pod: Document) -> str:
        """Why the Pod must be deleted; empty if it need not be."""
        node = node_name_of(pod)
        since_ns = self._missing_since_ns.get(node)
        if since_ns is not None and self.process.now_ns - since_ns >= QUARANTINE_NS:
            return localized("its node, {node}, is gone", node=node)
        if is_deleting(pod) and not node:
            return UNSCHEDULED
        if is_deleting(pod) and self._is_stranded(node):
            return STRANDED
        return self._reasons.get(uid_of(pod), "")

    def _is_stranded(self, name: str) -> bool:
        """Whether no kubelet will confirm deletions on this Node."""
        node = self._nodes.cache.get("", name)
        return node is not None and is_out_of_service(node) and not condition_is_true(node, "Ready")

    async def sync(self, key: str) -> None:
        pod = cached(self._pods.cache, key)
        reason = self._reason(pod) if pod is not None else ""
        if pod is None or not reason:
            return
        node = node_name_of(pod)
        orphan = node in self._missing_since_ns
        if orphan and await self._node_exists(node):
            return
        lost = reasons.NodeLost(node, not orphan) if orphan or reason == STRANDED else None
        self.acted(key, observed=reason, difference=reports.MUST_BE_DELETED, actions=[reports.DELETED_IT], reason=lost)
        if not pod_is_terminal(pod):
            await self._fail(pod, orphan)
        await self.api.delete(PODS, name_of(pod), namespace_of(pod), grace_period_s=0, uid=uid_of(pod))

    async def _node_exists(self, node: str) -> bool:
        """Asks the server: the cache may be behind."""
        try:
            await self.api.get(NODES, node)
        except StatusError as error:
            if error.code != 404:
                raise
            return False
        return True

    async def _fail(self, pod: Document, orphan: bool) -> None:
        """Sets the phase Failed, for controllers that count ended Pods."""
        generation = dig(pod, "metadata", "generation", default=0)
        status: Document = {"phase": "Failed", "observedGeneration": generation}
        if orphan:
            status["conditions"] = set_condition(conditions_of(pod), {
                "type": "DisruptionTarget", "status": "True", "reason": "DeletionByPodGC",
                "message": "PodGC: node no longer exists", "observedGeneration": generation,
            }, self.process.timestamp())
        patch = {"metadata": {"uid": uid_of(pod)}, "status": status}
        await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="strategic", subresource="status")


def surplus(pods: list[Document], most: int) -> list[Document]:
    """The ended Pods beyond the limit: first the evicted ones, then the oldest. A limit of 0 or less is no limit."""
    if most <= 0:
        return []
    ended = sorted(
        (pod for pod in pods if pod_is_terminal(pod)),
        key=lambda pod: (not _is_evicted(pod), pod["metadata"].get("creationTimestamp", ""), name_of(pod)),
    )
    return ended[: max(0, len(ended) - most)]


def _is_evicted(pod: Document) -> bool:
    return (dig(pod, "status", "phase"), dig(pod, "status", "reason")) == ("Failed", "Evicted")
