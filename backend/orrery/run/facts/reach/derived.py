"""The rules that kube-proxy and the network plugin would write for the objects that are stored now."""

from collections.abc import Callable, Iterable

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.kernel import Host
from orrery.machinery.ip_families import cluster_ips, family_of, pod_ips
from orrery.machinery.objects import Object, dig, labels_of, namespace_of, pod_is_terminal
from orrery.machinery.resources import NAMESPACES, NETWORKPOLICIES, NODES, PODS, SERVICES
from orrery.node.policies.rules import (
    Direction,
    IsolationPolicy,
    NewConnection,
    PolicyDecision,
    PolicyPeer,
    decide,
    isolates,
    parse_policy,
)
from orrery.node.proxy.proxy import ZONE
from orrery.node.proxy.rules import BuiltRules, RuleTable, build_rules
from orrery.node.traffic.forecast import Daemons
from orrery.node.traffic.network import NodeNetwork
from orrery.run.facts.objects.stored import Objects, Stored


class DerivedDaemons(Daemons):
    """`slices_of` gives the EndpointSlices of a Service."""

    def __init__(self, cluster: Cluster, objects: Objects, slices_of: Callable[[str], Iterable[Object]]) -> None:
        super().__init__(cluster.pods)
        self._objects = objects
        self._slices_of = slices_of
        self._enforces = cluster.config.network_plugin == "kindnet"
        self._services: dict[str, Stored] = {}  # by cluster IP
        self._built: dict[str, dict[str, BuiltRules]] = {}  # the same
        self._policies: dict[str, IsolationPolicy] = {}
        self._pods: dict[str, Object] | None = None  # by address

    def is_same_everywhere(self, service: Object, key: str) -> bool:
        """Whether its clients on all nodes get the same endpoints, and no policy could refuse one."""
        return not self._policies and not self._depends_on_node(service, key)

    def _depends_on_node(self, service: Object, key: str) -> bool:
        has_hints = any("hints" in each for one in self._slices_of(key) for each in one.get("endpoints") or ())
        return has_hints or dig(service, "spec", "internalTrafficPolicy") == "Local"

    def rules(self, node: NodeNetwork, ip: str) -> RuleTable:
        if (service := self._services.get(ip)) is None:
            return RuleTable()
        key, name, zone = f"{service.namespace}/{service.name}", "", ""
        if self._depends_on_node(service.document, key):
            stored = self._objects.get(NODES, "", name := node.host.name)
            zone = labels_of(stored.document).get(ZONE, "") if stored is not None else ""
        built = self._built.setdefault(ip, {})
        return build_rules([service.document], self._slices_of(key), name, zone, family_of(ip), built)

    def may_filter(self, host: Host, direction: Direction, ip: str) -> bool:
        return bool(self._policies) and isolates(self._policies.values(), direction, self._peer(ip))

    def hung_plugin(self, host: Host) -> str:
        return ""

    def decision(self, host: Host, direction: Direction, flow: NewConnection) -> PolicyDecision | None:
        if not self._policies:
            return None
        return decide(self._policies.values(), direction, flow, self._peer(flow.source), self._peer(flow.target))

    def _peer(self, ip: str) -> PolicyPeer:
        if self._pods is None:
            self._pods = {each: pod.document for pod in self._objects.all_of(PODS) for each in _own_ips(pod)}
        if (pod := self._pods.get(ip)) is None:
            return PolicyPeer(ip)
        namespace = self._objects.get(NAMESPACES, "", namespace_of(pod))
        return PolicyPeer(ip, pod, labels_of(namespace.document) if namespace is not None else {})

    def changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is PODS and self._pods is not None:
            for ip in _own_ips(before):
                if before is not None and self._pods.get(ip) is before.document:
                    del self._pods[ip]
            self._pods |= dict.fromkeys(_own_ips(after), either.document)
        elif either.resource is SERVICES:
            for ip in cluster_ips(before.document.get("spec") or {}) if before is not None else ():
                self._services.pop(ip, None)
                self._built.pop(ip, None)
            if after is not None:
                self._services |= dict.fromkeys(cluster_ips(after.document.get("spec") or {}), after)
        elif either.resource is NETWORKPOLICIES and self._enforces:
            self._policies.pop(either.id, None)
            if after is not None:
                self._policies[after.id] = parse_policy(after.document)


def _own_ips(pod: Stored | None) -> list[str]:
    if pod is None or dig(pod.document, "spec", "hostNetwork") or pod_is_terminal(pod.document):
        return []
    return pod_ips(pod.document)
