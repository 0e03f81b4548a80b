"""The projections that stories are built from."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from orrery.cluster import Cluster
from orrery.kernel import MILLISECOND
from orrery.machinery.objects import Object, find_condition, name_of, node_name_of, pod_is_ready, uid_of
from orrery.machinery.resources import NODES, PODS
from orrery.node.kubelet.manifests.static_pods import uid_on_node
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.faults.control_plane import ControlPlane
from orrery.run.diagnosis.services.availability import Availability
from orrery.run.diagnosis.stalls.outages import Outages
from orrery.run.facts.causal.log import FactLog
from orrery.run.facts.etcd.quorum import Quorum
from orrery.run.facts.objects.reports import Reports
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.traffic.dependencies import Dependencies
from orrery.run.facts.workloads.pod_processes import PodProcesses
from orrery.run.narration.moments.log import MomentLog

FEW_PODS = 60  # up to here, tellers look after each change; above, they rest for REST_NS for each further Pod
REST_NS = MILLISECOND


@dataclass(slots=True)
class StorySources:
    cluster: Cluster
    objects: Objects
    facts: FactLog
    moments: MomentLog
    inquire: Callable[[], WhyInquiry]
    reports: Reports
    availability: Availability
    outages: Outages
    quorum: Quorum
    control_plane: ControlPlane
    dependencies: Dependencies
    _earlier_ns: int | None = None

    @property
    def now_ns(self) -> int:
        return self.cluster.kernel.now_ns if self._earlier_ns is None else self._earlier_ns

    @contextmanager
    def as_of(self, time_ns: int) -> Iterator[None]:
        """Dates what is told meanwhile to an earlier instant, since which nothing has happened."""
        self._earlier_ns = time_ns
        try:
            yield
        finally:
            self._earlier_ns = None

    @property
    def rest_ns(self) -> int:
        """The least time between two looks at the cluster."""
        return REST_NS * max(0, self.objects.count_of(PODS) - FEW_PODS)

    def node(self, name: str) -> Object | None:
        stored = self.objects.get(NODES, "", name)
        return stored.document if stored is not None else None

    def pods_on(self, *nodes: str) -> list[Object]:
        return [pod.document for pod in self.objects.all_of(PODS) if node_name_of(pod.document) in nodes]

    def unschedulable_pods(self) -> set[str]:
        """Returns the uids of the Pods that the scheduler has found no node for."""
        pods = (each.document for each in self.objects.all_of(PODS) if not node_name_of(each.document))
        return {uid_of(pod) for pod in pods if find_condition(pod, "PodScheduled") is not None}

    def is_on(self, host: str) -> bool:
        found = self.cluster.kernel.hosts.get(host)
        return found is not None and found.up

    def is_ready(self, pod: Object) -> bool:
        """Whether a Pod is ready and really runs. A silent kubelet leaves its stored status outdated."""
        if not pod_is_ready(pod):
            return False
        _, running = PodProcesses(self.cluster).look(node_name_of(pod), name_of(pod), uid_on_node(pod))
        return running > 0

    def is_worker(self, host: str) -> bool:
        found = self.cluster.kernel.hosts.get(host)
        return found is not None and found.role == "worker"
