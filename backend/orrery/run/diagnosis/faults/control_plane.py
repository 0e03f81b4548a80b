"""Which components run but cannot serve, and which hosts cannot reach the API."""

from orrery.apiserver.server import ApiServer
from orrery.cluster import Cluster
from orrery.kernel import Process
from orrery.machinery.workloads.runtimes import kind_on
from orrery.records.consensus import QuorumRecord
from orrery.run.diagnosis.causes.cause import OutageCause
from orrery.run.diagnosis.faults.machines import MachineFaults
from orrery.run.events.labels import host_of
from orrery.run.facts.etcd.quorum import Quorum

API_SERVER, BALANCER, ETCD, KUBELET, REGISTRY = "kube-apiserver", "load-balancer", "etcd", "kubelet", "registry"
SCHEDULER, CONTROLLERS = LEADERS = ("kube-scheduler", "kube-controller-manager")  # each uses the local API server


class ControlPlane:
    def __init__(self, cluster: Cluster, quorum: Quorum, faults: MachineFaults) -> None:
        self._cluster = cluster
        self._quorum = quorum
        self._faults = faults
        self._hosts = [cluster.kernel.hosts[each.name] for each in cluster.config.control_planes]

    def processes(self, name: str) -> list[Process]:
        return [host.processes[name] for host in self._hosts if name in host.processes]

    def why_blocked(self, host: str, name: str) -> list[OutageCause]:
        """Why a component that runs cannot do its work."""
        if name == ETCD:
            return self._without_quorum(host)
        if name == API_SERVER:
            return self._without_etcd(host)
        return self._api_server(host) if name in LEADERS else []

    def why_idle(self, name: str, leader: str) -> list[OutageCause]:
        """Why no scheduler or no controller manager works. `leader`: the host of the one that holds the Lease."""
        hosts = [each.host.name for each in self.processes(name)]
        found = {host: self._faults.of_process(host, name) or self.why_blocked(host, name) for host in hosts}
        return [one for each in found.values() for one in each] if all(found.values()) else found.get(leader, [])

    def has_heartbeats(self, node: str) -> bool:
        """Whether a node's kubelet runs, and reaches the load balancer."""
        kubelet = self._cluster.kernel.find_process(f"{node}/{KUBELET}")
        entry = self._cluster.config.load_balancer.name
        return kubelet is not None and kubelet.state == "running" and not self._faults.between(node, entry)

    def why_silent(self, node: str) -> list[OutageCause]:
        """Why a node's heartbeats do not reach etcd."""
        return self._faults.of_process(node, KUBELET) or self.why_cut_off(node)

    def why_unwell(self, node: str) -> list[OutageCause]:
        """Why a node is silent, or cannot run containers."""
        host = self._cluster.kernel.hosts.get(node)
        return [] if host is None else self.why_silent(node) or self._faults.of_process(node, kind_on(host).process)

    def why_no_images(self, node: str) -> list[OutageCause]:
        """Why a node gets no answer from the registry."""
        registry = self._cluster.config.registry.name
        return self._faults.of_process(registry, REGISTRY) or self._faults.between(node, registry)

    def why_cut_off(self, host: str) -> list[OutageCause]:
        """Why the processes of a host get no answer through the load balancer."""
        entry = self._cluster.config.load_balancer.name
        if found := self._faults.of_process(entry, BALANCER) or self._faults.between(host, entry):
            return found
        for server in self.processes(API_SERVER):
            name = server.host.name
            if not (causes := self.why_unreached(name) or self._api_server(name)):
                return []
            found += causes
        return found

    def why_unreached(self, host: str) -> list[OutageCause]:
        """Why the load balancer cannot reach the API server on a host."""
        return self._faults.between(self._cluster.config.load_balancer.name, host)

    def _api_server(self, host: str) -> list[OutageCause]:
        return self._faults.of_process(host, API_SERVER) or self._without_etcd(host)

    def _without_etcd(self, host: str) -> list[OutageCause]:
        server, found = self._cluster.parts.get(f"{host}/{API_SERVER}"), []
        network = self._cluster.kernel.network
        for address in server.config.etcd_endpoints if isinstance(server, ApiServer) else ():
            member = network.resolve(address.host).name
            causes = self._faults.of_process(member, ETCD) or self._faults.between(host, member)
            if not (causes := causes or self._without_quorum(member)):
                return []
            found += causes
        return found

    def _without_quorum(self, host: str) -> list[OutageCause]:
        """A member serves if it reaches one that reaches a majority."""
        quorum = self._quorum.now()
        if quorum is None or (own := next((one for one in quorum.voters if host_of(one.member) == host), None)) is None:
            return []
        able = [each.member for each in quorum.voters if len(each.reaches) >= quorum.needed]
        if own.state != "running" or (quorum.state != "lost" and any(member in own.reaches for member in able)):
            return []
        causes = self._apart_from(host, quorum)
        return (
            causes
            if able and causes
            else [OutageCause("no-quorum", "", tuple(one for each in causes for one in each.inputs))]
        )

    def _apart_from(self, host: str, quorum: QuorumRecord) -> list[OutageCause]:
        others = (host_of(each.member) for each in quorum.voters)
        return [
            one for other in others for one in self._faults.of_process(other, ETCD) or self._faults.between(host, other)
        ]
