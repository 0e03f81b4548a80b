"""The gaps in which a container has stopped while requests are still routed to its Pod."""

import re
from collections.abc import Iterable, Iterator, Sequence

from orrery.cluster import Cluster
from orrery.kernel import SECOND
from orrery.machinery.objects import Object, uid_of
from orrery.machinery.workloads.commands import command_line, has_opaque_prestop
from orrery.node.containerd.running import Running
from orrery.run.facts.traffic.named_services import addresses_in, variable_texts
from orrery.run.facts.workloads.open_ports import running_in
from orrery.run.trials.outcome import Gap, OutageStretch
from orrery.run.trials.pods import WorkloadPod
from orrery.run.trials.services import PlacedService
from orrery.userland.resolver import is_loopback

HEALTH_CHECK_S = 10  # until an external load balancer notices that a node has no endpoint; many take longer


class ShutdownGaps:
    """Collects the `gaps` of each Service. Times are counted from the start of the failure."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._routed: dict[tuple[str, str], tuple[WorkloadPod, Sequence[Running]]] = {}  # by Service and UID
        self._possible: dict[str, list[tuple[str, OutageStretch]]] = {}  # by container, if it stopped immediately
        self.gaps: dict[str, list[OutageStretch]] = {}

    def routed(self, service: str, pod: WorkloadPod, servers: Sequence[Running]) -> None:
        """Notes that these containers of a Pod now get a Service's requests."""
        self._routed[service, uid_of(pod.document)] = pod, servers

    def forget(self, service: str, uid: str) -> None:
        self._routed.pop((service, uid), None)

    def unrouted(self, service: PlacedService, uid: str, now_ns: int, nodes_left: Iterable[str]) -> None:
        """Notes that a Pod has lost its endpoint. `nodes_left` are the nodes of the remaining endpoints."""
        pod, servers = self._routed.pop((service.key, uid), (None, ()))
        if pod is None or service.spec.get("clusterIP") == "None":  # a headless Service has no routes
            return
        is_local = (service.spec.get("type"), service.spec.get("externalTrafficPolicy")) == ("LoadBalancer", "Local")
        gap: Gap = "balanced" if is_local and pod.node not in nodes_left else "stopping"
        lag_ns = HEALTH_CHECK_S * SECOND if gap == "balanced" else self._cluster.config.proxy.min_sync_period_ns
        specs = {each["name"]: each for each in pod.document["spec"]["containers"]}
        for container in (*servers, *self._called_sidecars(pod, servers, specs)):
            name = container.launch.container
            if not has_opaque_prestop(specs.get(name, {})):
                sidecar = "" if container in servers else name
                stretch = OutageStretch(now_ns, now_ns + lag_ns, False, gap, (pod.workload,), sidecar)
                self._possible.setdefault(container.id, []).append((service.key, stretch))

    def exited(self, container: str, now_ns: int) -> None:
        for service, stretch in self._possible.pop(container, ()):
            if now_ns < (stretch.until_ns or 0):
                self.gaps.setdefault(service, []).append(stretch._replace(from_ns=now_ns))

    def _called_sidecars(
        self, pod: WorkloadPod, servers: Sequence[Running], specs: dict[str, Object]
    ) -> Iterator[Running]:
        """Yields the Pod's other containers that its servers address through localhost."""
        if len(specs) < 2:
            return
        ports: set[str] = set()
        for launch in (each.launch for each in servers):
            own = specs.get(launch.container, {})
            texts = (command_line(own), *variable_texts(launch.environment), *launch.files.values())
            named = {str(each.port) for text in texts for each in addresses_in(text) if is_loopback(each.host)}
            ports |= named - {"0", *_declared_ports(own)}
        for other in running_in(self._cluster, pod.document, self._cluster.kernel.now_ns):
            spec = specs.get(other.launch.container, {})
            offered = _declared_ports(spec) or re.findall(r"\d+", command_line(spec))
            if other not in servers and not ports.isdisjoint(offered):
                yield other


def _declared_ports(container: Object) -> list[str]:
    return [str(each["containerPort"]) for each in container.get("ports") or ()]
