"""Follows the Pods of each workload, and the warnings about them."""

from dataclasses import dataclass

from orrery.etcd.events import EtcdApplied
from orrery.machinery.objects import (
    Object,
    controller_of,
    dig,
    find_condition,
    is_deleting,
    node_name_of,
    pod_is_ready,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import EVENTS, PODS, by_kind
from orrery.run.facts.objects.stored import Objects, Stored, top_owner
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.outcome import PodStep, PodStepKind

MOST_STEPS = 60  # of one workload
_COMBINED = "(combined from similar events): "
_BY_REASON: dict[str, PodStepKind] = {
    "EvictionByEvictionAPI": "evicted", "DeletionByTaintManager": "given-up", "PreemptionByScheduler": "preempted",
}


@dataclass(slots=True)
class WorkloadPod:
    workload: str
    document: Object
    created_ns: int
    node: str = ""
    is_ready: bool = False
    is_leaving: bool = False
    was_ready: bool = False
    start_ns: int = 0  # from its creation until it was ready


class WorkloadPods:
    """`by_workload`: the Pods that have not ended, by UID; those of Jobs are left out. `progress_ns`: when one was last
    created, placed, ready for the first time, or deleted. `warnings`: the last one for each object, by its key."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self.by_workload: dict[str, dict[str, WorkloadPod]] = {}
        self.by_uid: dict[str, WorkloadPod] = {}
        self.steps: dict[str, list[PodStep]] = {}
        self.has_waited: dict[str, None] = {}
        self.all_stopped: dict[str, None] = {}  # workloads whose last ready Pod was told to stop
        self.warnings: dict[str, str] = {}
        self.progress_ns = 0
        self.changed_ns = 0
        objects.watch(self._changed)

    def forget_history(self) -> None:
        self.steps, self.has_waited, self.all_stopped, self.warnings = {}, {}, {}, {}

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is EVENTS and after is not None:
            self._warned(after.document)
        elif either.resource is PODS:
            if after is None or pod_is_terminal(after.document):
                self._ended(event.time_ns, either.document)
            else:
                self._updated(event.time_ns, after)

    def _warned(self, warning: Object) -> None:
        about = warning.get("involvedObject") or {}
        resource = by_kind(about.get("apiVersion", ""), about.get("kind", ""))
        if warning.get("type") != "Warning" or resource is None:
            return
        stored = self._objects.get(resource, about.get("namespace", ""), about.get("name", ""))
        if stored is not None:
            subject = stored if resource is PODS else top_owner(stored, self._objects) or stored
            self.warnings[key_with_kind(subject.document)] = str(warning.get("message")).removeprefix(_COMBINED)

    def _ended(self, t_ns: int, document: Object) -> None:
        if (pod := self.by_uid.pop(uid_of(document), None)) is not None:
            del self.by_workload[pod.workload][uid_of(document)]
            self.progress_ns = self.changed_ns = t_ns
            if not pod.is_leaving:
                self._note(t_ns, pod, "deleted")

    def _updated(self, t_ns: int, stored: Stored) -> None:
        document, uid = stored.document, uid_of(stored.document)
        if (pod := self.by_uid.get(uid)) is None:
            if (controller_of(document) or {}).get("kind") == "Job":
                return
            pod = self.by_uid[uid] = WorkloadPod(self._workload_of(stored), document, t_ns)
            self.by_workload.setdefault(pod.workload, {})[uid] = pod
            self._note(t_ns, pod, "created")
        pod.document, self.changed_ns = document, t_ns
        if not pod.node and (node := node_name_of(document)):
            pod.node = node
            self._note(t_ns, pod, "placed")
        elif not pod.node and find_condition(document, "PodScheduled") is not None:
            self.has_waited[pod.workload] = None
        if not pod.is_leaving and is_deleting(document):
            pod.is_leaving = True
            reason = dig(find_condition(document, "DisruptionTarget"), "reason", default="")
            self._note(t_ns, pod, _BY_REASON.get(reason, "deleted"))
        if pod.is_ready != pod_is_ready(document):
            pod.is_ready = not pod.is_ready
            if not pod.is_leaving:
                self._note(t_ns, pod, "ready" if pod.is_ready else "unready")
            pod.start_ns, pod.was_ready = pod.start_ns or t_ns - pod.created_ns, True

    def _workload_of(self, pod: Stored) -> str:
        """The last owner that the cluster has; or else the Pod's own owner, such as an operator's object."""
        top, owner = top_owner(pod, self._objects) or pod, controller_of(pod.document)
        if top is pod and owner is not None:
            return f"{pod.namespace}/{owner['kind']}/{owner['name']}"
        return key_with_kind(top.document)

    def _note(self, t_ns: int, pod: WorkloadPod, kind: PodStepKind) -> None:
        if not (pod.was_ready and kind in ("ready", "unready")):  # a Pod that crashes again and again is no progress
            self.progress_ns = t_ns
        others = self.by_workload[pod.workload].values()
        if kind == "deleted" and not any(each.is_ready and not each.is_leaving for each in others):
            self.all_stopped[pod.workload] = None
        steps = self.steps.setdefault(pod.workload, [])
        if len(steps) < MOST_STEPS:
            steps.append(PodStep(t_ns, kind, pod.document["metadata"]["name"], pod.node))
