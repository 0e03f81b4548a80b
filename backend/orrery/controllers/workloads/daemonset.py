"""Runs one Pod of a DaemonSet on every matching node.

Each Pod is created for its node by name, and the scheduler binds it. ``daemonset_plan`` decides, ``revisions`` keeps
the templates. Source: Kubernetes, pkg/controller/daemon.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import claimable
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.common.ownership import claim
from orrery.controllers.controller import Controller, cached, follow_owned
from orrery.controllers.workloads import daemonset_plan as plan
from orrery.controllers.workloads import reasons, revisions
from orrery.controllers.workloads.pod_control import PodControl
from orrery.controllers.workloads.pods import available_in_ns
from orrery.kernel import SECOND, localized
from orrery.machinery.indexes import by_node
from orrery.machinery.objects import (
    Document,
    dig,
    is_controlled_by,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    uid_of,
)
from orrery.machinery.resources import CONTROLLERREVISIONS, DAEMONSETS, NODES, PODS
from orrery.machinery.wire import StatusError

BURST = 250  # Pods created or deleted in one sync
BACKOFF_FIRST_NS, MAX_BACKOFF_NS = SECOND, 15 * 60 * SECOND


class DaemonSetController(Controller):
    """Keys are DaemonSets."""

    name = "daemonset"
    resource = DAEMONSETS
    compares = localized("the nodes that need a DaemonSet's Pod vs. the nodes that have one")
    workers = 2
    account = "daemon-set-controller"

    def start(self) -> None:
        self._sets = self.informers.of(DAEMONSETS)
        self._pods = self.informers.of(PODS, node=by_node)
        self._nodes = self.informers.of(NODES)
        self._revisions = self.informers.of(CONTROLLERREVISIONS)
        self._control = PodControl(self, self._pods)
        self._written_sets = OwnWrites(self._sets)
        self._written_revisions = OwnWrites(self._revisions)
        self._failed: dict[tuple[str, str], tuple[int, int]] = {}  # by set and node: (when, delay)
        self._sets.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self.enqueue)
        follow_owned(self._pods, self._of_a_set)
        self._revisions.add_handlers(self._of_a_set, lambda _, new: self._of_a_set(new), self._of_a_set)
        self._nodes.add_handlers(self._node_changed, self._node_updated, self._node_changed)

    # -- which sets to sync

    def _of_a_set(self, obj: Document) -> None:
        if len(self._sets.cache):
            self.enqueue_owner(obj, "DaemonSet", self._sets.cache)

    def _node_changed(self, node: Document) -> None:
        for daemon_set in self._sets.cache.list():
            self.enqueue(daemon_set)

    def _node_updated(self, old: Document, new: Document) -> None:
        """Only labels and taints matter, not heartbeats. As in Kubernetes, a taint that lets the Pod stay is counted
        in the status only at the set's next sync."""
        if labels_of(old) == labels_of(new) and dig(old, "spec", "taints") == dig(new, "spec", "taints"):
            return
        there = self._pods.cache.by_index("node", name_of(new))
        for daemon_set in self._sets.cache.list():
            has_pod = any(is_controlled_by(pod, daemon_set) for pod in there)
            places = plan.NodeMatcher(daemon_set)
            wanted, may_stay = places.judge(new)
            if has_pod:
                is_due = not may_stay or bool(dig(daemon_set, "status", "numberMisscheduled"))
            else:
                is_due = wanted or places.judge(old) != (wanted, may_stay)
            if is_due:
                self.enqueue(daemon_set)

    # -- one set

    async def sync(self, key: str) -> None:
        daemon_set = cached(self._sets.cache, key)
        if daemon_set is None or is_deleting(daemon_set):
            return
        daemon_set = {"apiVersion": "apps/v1", "kind": "DaemonSet", **daemon_set}
        if not all(each.are_seen(key) for each in (self._control.written, self._written_sets, self._written_revisions)):
            self.look_again(key)
            return
        pods = await claim(self, DAEMONSETS, daemon_set, PODS, claimable(self._pods.cache, daemon_set))
        if any(uid_of(pod) in self._control.deleted for pod in pods):
            self.look_again(key)
            return
        kept = claimable(self._revisions.cache, daemon_set)
        known = await claim(self, DAEMONSETS, daemon_set, CONTROLLERREVISIONS, kept)
        present = await revisions.keep(self, DAEMONSETS, daemon_set, known)
        self._written_revisions.note(key, present)
        digest = labels_of(present).get(plan.HASH, "")
        failure = await self._manage(key, daemon_set, pods, digest)
        if failure is None:
            used = {f"{name_of(daemon_set)}-{labels_of(pod).get(plan.HASH)}" for pod in pods}
            await revisions.forget(self, daemon_set, known, used)
        await self._update_status(key, daemon_set, pods, digest, failure)
        if failure is not None:
            raise failure

    async def _manage(self, key: str, daemon_set: Document, pods: list[Document], digest: str) -> Exception | None:
        nodes, there, now_ns = self._nodes.cache.list(), plan.by_node(pods), self.process.wall_ns()
        steps = plan.steps(daemon_set, nodes, there, digest, now_ns)
        going = [*steps.delete, *(pod for pod, node in steps.ended if self._may_end(key, daemon_set, pod, node))]
        why: Reason | None = None
        if not steps.create and not going and plan.is_rolling(daemon_set):
            steps = plan.rolling_steps(daemon_set, nodes, there, digest, now_ns)
            going, why = steps.delete, reasons.TemplateChanged()
        create, going = steps.create[:BURST], going[:BURST]
        if not create and not going:
            return None
        actions: list[str] = []
        if create:
            actions.append(reports.creates(len(create)))
        if going:
            actions.append(reports.deletes(len(going)))
        self.acted(
            key,
            observed=reports.has_pods(len(pods)),
            difference=localized("each matching node needs an up-to-date Pod"),
            actions=actions,
            reason=why,
        )
        made = [plan.pod_for(daemon_set, node, digest) for node in create]
        return await self._control.create(key, daemon_set, made) or await self._control.delete(daemon_set, going)

    def _may_end(self, key: str, daemon_set: Document, pod: Document, node: str) -> bool:
        """Whether a Pod that has ended is replaced now. The delay doubles with each failure."""
        where = f"{namespace_of(pod)}/{name_of(pod)} on node {node}"
        if not plan.has_failed(pod):
            message = f"Found succeeded daemon pod {where}, will try to delete it"
            self.recorder.event(daemon_set, "Normal", "SucceededDaemonPod", message)
            return True
        now_ns = self.process.now_ns
        since_ns, wait_ns = self._failed.get((key, node), (0, 0))
        if now_ns - since_ns < wait_ns:
            self.queue.add_after(key, wait_ns)
            return False
        forgotten = not wait_ns or now_ns - since_ns > 2 * MAX_BACKOFF_NS
        self._failed[key, node] = now_ns, BACKOFF_FIRST_NS if forgotten else min(2 * wait_ns, MAX_BACKOFF_NS)
        message = f"Found failed daemon pod {where}, will try to kill it"
        self.recorder.event(daemon_set, "Warning", "FailedDaemonPod", message)
        return True

    def _back_off(self, key: str, there: plan.ByNode) -> Reason | None:
        """Returns the first failed Pod whose replacement `_may_end` delays."""
        for node, pods in there.items():
            due_ns = sum(self._failed.get((key, node), (0, 0)))
            if due_ns > self.process.now_ns and plan.has_failed(pods[0]):
                return reasons.FailedPodKept(name_of(pods[0]), due_ns)
        return None

    async def _update_status(
        self, key: str, daemon_set: Document, pods: list[Document], digest: str, failure: Exception | None
    ) -> None:
        nodes, there, now_ns = self._nodes.cache.list(), plan.by_node(pods), self.process.wall_ns()
        status = plan.status_of(daemon_set, nodes, there, digest, now_ns)
        about = ObjectRef.of(DAEMONSETS, daemon_set)
        is_short = status["currentNumberScheduled"] < status["desiredNumberScheduled"]
        if isinstance(failure, StatusError) and is_short:
            self.waits(key, about, reasons.CreationRefused(PODS.kind, brief(failure)))
        elif self.process.tracing:
            self.waits(key, about, self._back_off(key, there) or plan.holdup(daemon_set, nodes, there, status))
        if status != daemon_set.get("status"):
            written = await self.api.update(DAEMONSETS, {**daemon_set, "status": status}, "status")
            self._written_sets.note(key, written)
        least_s = int(dig(daemon_set, "spec", "minReadySeconds", default=0))
        waits_ns = [wait_ns for pod in pods if (wait_ns := available_in_ns(pod, least_s, now_ns))]
        if waits_ns:
            self.queue.add_after(key, min(waits_ns))
