"""The running Pods that need a Service, and the imagined client of a Service that has none."""

from collections import Counter
from collections.abc import Collection, Mapping
from typing import NamedTuple

from orrery.cluster import Cluster
from orrery.machinery.objects import dig, is_deleting, labels_of, node_name_of
from orrery.node.containerd.running import Running
from orrery.node.traffic.connection import PROXY
from orrery.node.traffic.name_forecast import ReadFile
from orrery.run.facts.objects.stored import Stored
from orrery.run.facts.traffic.dependencies import Dependencies, ServiceNeed

DNS = "kube-system/kube-dns"  # a Pod that needs a Service by its name needs this one too


class Caller(NamedTuple):
    """`kind`: the callers on one node that have the same kind fare alike. `pod` "": it is imagined."""

    node: str
    kind: tuple[object, ...]
    ip: str
    pod: str
    uid: str
    read: ReadFile
    variables: Mapping[str, str]


def caller_in(container: Running, pod: Stored, group: str) -> Caller:
    kind = (group, *labels_of(pod.document).items())
    read, variables = container.files.read, container.launch.environment
    return Caller(container.host.name, kind, container.ip, pod.name, container.pod_uid, read, variables)


class Callers:
    """A Pod that is being deleted is no client any more, even if it still runs on a node that is cut off."""

    def __init__(self, cluster: Cluster, dependencies: Dependencies) -> None:
        self._cluster = cluster
        self._dependencies = dependencies
        self._known: dict[str, dict[str, Caller | None]] = {}  # by group and uid
        self._places: list[str] | None = None

    def of(self, service: str) -> list[tuple[Caller, ServiceNeed]]:
        """One of each kind on each node."""
        needing = self._dependencies.needing
        groups = needing.get(service, {})
        if service == DNS:
            every = (each for of_one in needing.values() for each in of_one.items())
            groups = {group: ServiceNeed(DNS, "", 0, need.is_assumed) for group, need in every if need.host}
        return [(caller, need) for group, need in groups.items() for caller in self.in_group(group)]

    def nodes_of(self, service: str) -> list[str]:
        """Where the Pods that need it are, whether they run or not."""
        groups = map(self._dependencies.pods_of, self._dependencies.needing.get(service, ()))
        pods = (pod.document for group in groups for pod in group.values() if not is_deleting(pod.document))
        return [*dict.fromkeys(filter(None, map(node_name_of, pods)))]

    def in_group(self, group: str) -> list[Caller]:
        if (known := self._known.get(group)) is None:
            pods = self._dependencies.pods_of(group)
            known = self._known[group] = {uid: self._running(uid, pod, group) for uid, pod in pods.items()}
        return [*{(each.node, each.kind): each for each in reversed(known.values()) if each is not None}.values()]

    def pod_of(self, caller: Caller) -> Stored | None:
        return self._dependencies.pods_of(str(caller.kind[0])).get(caller.uid) if caller.pod else None

    def look_again(self, uid: str, group: str) -> bool:
        """Whether a Pod has become a caller, or is none any more, or one of another kind."""
        pods, known = self._dependencies.pods_of(group), self._known.get(group)
        if known is None:
            return True
        before, now = known.pop(uid, None), self._running(uid, pods[uid], group) if uid in pods else None
        if uid in pods:
            known[uid] = now
        elif not pods:
            del self._known[group]
        return (before and before[:3]) != (now and now[:3])

    def forget(self) -> None:
        self._known, self._places = {}, None

    def _running(self, uid: str, pod: Stored, group: str) -> Caller | None:
        node = self._cluster.pods.nodes.get(node_name_of(pod.document))
        if node is None or is_deleting(pod.document) or not dig(pod.document, "status", "podIP"):
            return None
        awake = (each for each in node.machine.containers_of(uid) if not each.is_hung)
        working = (each for each in awake if not each.process or each.process.state != "hung")
        return next((caller_in(container, pod, group) for container in working), None)

    def imagined(self, namespace: str, preferred: Collection[str]) -> Caller | None:
        """A Pod on one of the nodes that have the fewest faults, if possible on a preferred one. None: all are off."""
        places = self._places = self._healthiest() if self._places is None else self._places
        if not places:
            return None
        node = self._cluster.pods.nodes[next((name for name in places if name in preferred), places[0])]
        dns = self._cluster.config.dns
        files = {"/etc/resolv.conf": f"search {namespace}.svc.{dns.domain}\nnameserver {dns.server}\n"}
        return Caller(node.host.name, (), str(node.pods[-2]), "", "", files.get, {})

    def _healthiest(self) -> list[str]:
        """Workers come first."""
        links = Counter(
            end for each in self._cluster.kernel.network.links() if not each.healthy for end in (each.a, each.b)
        )
        faults = {}
        for name, node in self._cluster.pods.nodes.items():
            if node.host.up and node.pods.num_addresses > 1:
                proxy = node.host.processes.get(PROXY)
                is_stopped = proxy is None or proxy.state != "running"
                hangs = any(each.state == "hung" for each in node.host.processes.values())
                faults[name] = (is_stopped, links[name], hangs, node.host.boots, node.host.role != "worker")
        least = min(faults.values(), default=None)
        return [name for name, found in faults.items() if found == least]
