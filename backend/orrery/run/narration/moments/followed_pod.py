"""The one Pod that an animation follows: the first that gets further in a flow, or the one that ends an outage."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND, Kernel, TraceEvent, localized
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import Object, controller_of, find_condition, node_name_of, uid_of
from orrery.node.events import ContainerChanged, SandboxChanged
from orrery.records.moments import MomentKind
from orrery.run.facts.messages.hops import API, ETCD
from orrery.run.facts.objects.stored import Stored
from orrery.run.narration.moments.decision import parts_of
from orrery.run.narration.moments.log import MomentLog
from orrery.run.words.names import cut, pod_name
from orrery.run.words.states import NO_NODE
from orrery.scheduler.events import SchedulingDecision

UNDER_WAY_NS = SECOND // 2  # for so long after its latest moment, no other Pod takes its place
FLOWS_KEPT = 50
LONGEST_NAME = 24
ON_ITS_WAY = ("Pending", "ContainerCreating", "PodInitializing")


@dataclass(slots=True)
class _Pod:
    uid: str
    key: str  # "namespace/name"
    flow: int
    last_ns: int
    node: str = ""
    has_preempted: bool = False
    told: dict[str, None] = field(default_factory=dict)  # its stages on the node, and the results of its decisions

    @property
    def subject(self) -> str:
        return f"Pod {cut(pod_name(self.key), LONGEST_NAME)}"


class _Missed(NamedTuple):
    """An evicted Pod whose Service is down. `owner`: the uid of its ReplicaSet."""

    flow: int
    owner: str
    time_ns: int


class FollowedPod:
    """`is_animated`: whether a flow has moments. `is_missed`: whether a Service is down without the Pod of a uid."""

    def __init__(
        self, log: MomentLog, kernel: Kernel, is_animated: Callable[[int], bool], is_missed: Callable[[str], bool]
    ) -> None:
        self._log = log
        self._kernel = kernel
        self._is_animated = is_animated
        self._is_missed = is_missed
        self._missed: _Missed | None = None
        self._flows: dict[int, None] = {}  # that have had their Pod
        self.pod: _Pod | None = None

    def has_had_one(self, flow: int) -> bool:
        return flow in self._flows

    def passes_over(self, event: TraceEvent, pod: Object) -> bool:
        """Whether another Pod is about to be created that matters more."""
        missed = self._missed
        if missed is None or missed.flow != event.flow or event.time_ns - missed.time_ns >= UNDER_WAY_NS:
            return False
        return (controller_of(pod) or {}).get("uid") != missed.owner

    def ends_preemption(self, event: SchedulingDecision) -> bool:
        return self.pod is not None and self.pod.uid == event.uid and bool(event.selected) and self.pod.has_preempted

    def stored(self, event: EtcdApplied, before: Stored | None, after: Stored) -> None:
        uid, key, node = uid_of(after.document), f"{after.namespace}/{after.name}", node_name_of(after.document)
        owner = controller_of(after.document) or {}
        is_evicted = owner.get("kind") == "ReplicaSet" and find_condition(after.document, "DisruptionTarget")
        if is_evicted and self._is_missed(uid):
            self._missed = _Missed(event.flow, owner["uid"], event.time_ns)
        if before is None and (pod := self._take(event, uid, key, node, after.document)):
            self._store(pod, event, _node_words(node))
        elif before is not None and (pod := self.pod) and pod.uid == uid:
            if node and not node_name_of(before.document):
                self._bound(pod, event, node)
            elif node:
                self._reported(pod, event, pod_status(after.document))

    def decided(self, event: SchedulingDecision) -> None:
        pod = self._take(event, event.uid, event.pod) if event.nodes and not event.failed else None
        result = event.selected or "no node"
        if pod is None or result in pod.told:
            return
        pod.told[result], pod.has_preempted = None, event.preemption is not None
        for kind, fields in parts_of(event, self._is_worker):
            self._add(pod, kind, event, **fields)

    def sandbox_changed(self, event: SandboxChanged) -> None:
        node = event.source.partition("/")[0]
        if event.state == "ready" and (pod := self._take(event, event.uid, event.pod, node)):
            self._on_node(pod, "sandbox", event, event.ip)

    def container_changed(self, event: ContainerChanged) -> None:
        if (pod := self.pod) is None or pod.uid != event.uid:
            return
        image, name = cut(event.image.rpartition("/")[2], 24), cut(event.container, 24)
        if event.state == "created":
            self._on_node(pod, "image", event, image)
        elif event.state == "running":
            self._on_node(pod, "container", event, name)

    def _take(self, event: TraceEvent, uid: str, key: str, node: str = "", new: Object | None = None) -> _Pod | None:
        """The followed Pod, if it is this one or this one takes its place."""
        if self.pod is not None and self.pod.uid == uid:
            if self._is_animated(event.flow) and event.flow > self.pod.flow:
                self.pod.flow, self._flows[event.flow] = event.flow, None
            return self.pod
        if event.flow in self._flows or not self._is_animated(event.flow) or key.startswith("kube-system/"):
            return None
        if self.passes_over(event, new or {}):
            return None
        self._flows = dict.fromkeys([*self._flows, event.flow][-FLOWS_KEPT:])
        if self.pod is not None and event.time_ns - self.pod.last_ns < UNDER_WAY_NS:
            return None
        self.pod = _Pod(uid, key, event.flow, event.time_ns, node)
        return self.pod

    def _bound(self, pod: _Pod, event: EtcdApplied, node: str) -> None:
        pod.node = node
        self._store(pod, event, _node_words(node))
        self._add(pod, "bound", event)

    def _reported(self, pod: _Pod, event: EtcdApplied, status: str) -> None:
        is_initializing = status.startswith("Init:") and status[5:6].isdigit()
        if status in ON_ITS_WAY or is_initializing or (status == "Running" and "container" not in pod.told):
            return
        self._store(pod, event, cut(status, 28), is_last=True)

    def _store(self, pod: _Pod, event: EtcdApplied, label: str, *, is_last: bool = False) -> None:
        self._add(pod, "stored", event, source=API, target=ETCD, protocol="etcd", label=label, is_last=is_last)

    def _on_node(self, pod: _Pod, kind: MomentKind, event: TraceEvent, label: str) -> None:
        if kind not in pod.told:
            pod.told[kind], pod.node = None, event.source.partition("/")[0]
            self._add(pod, kind, event, label=label, source=f"{pod.node}/kubelet", target=event.source, protocol="cri")

    def _add(self, pod: _Pod, kind: MomentKind, event: TraceEvent, **fields: Any) -> None:
        pod.last_ns = event.time_ns
        self._log.add(kind, event.id, flow=pod.flow, pod=pod.uid, subject=pod.subject, **{"node": pod.node, **fields})
        if fields.get("is_last"):
            self.pod = None

    def _is_worker(self, node: str) -> bool:
        return node in self._kernel.hosts and self._kernel.hosts[node].role == "worker"


def _node_words(node: str) -> str:
    return localized("node: {node}", node=cut(node, 20)) if node else NO_NODE
