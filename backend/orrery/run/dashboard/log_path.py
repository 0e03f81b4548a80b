"""Follows the path of `kubectl logs` without sending anything: from the client to an API server, and on to the kubelet.

Hosts, processes and links are judged by `orrery.run.diagnosis`. The kubelet itself picks the container or refuses.
"""

from collections.abc import Sequence

from orrery.apiserver.extensions.egress import socket_port
from orrery.apiserver.server import ApiServer
from orrery.client.tls import certificate_problem
from orrery.kernel import RpcFailure, localized
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.node.containerd.log import Log
from orrery.node.kubelet.api.server import PORT, ContainerTarget
from orrery.node.kubelet.kubelet import Kubelet
from orrery.run.diagnosis.causes.cause import OutageCause
from orrery.run.diagnosis.causes.sentences import with_causes
from orrery.run.diagnosis.faults.control_plane import API_SERVER, KUBELET
from orrery.run.simulation import CLIENT, Simulation

NO_PREVIOUS = localized("There is no previous container because this one has not restarted.")
NOT_STARTED = localized("The container has not started yet.")
_NO_API = localized("kubectl gets no response from the API server")
_UNTRUSTED = localized("kubectl does not accept the API server's certificate.")
_REFUSED = localized("The kubelet refuses the API server's request.")


class NoLog(Exception):
    """`reason` is shown to the user. `message` is the original Kubernetes error, if there is one."""

    def __init__(self, reason: str, message: str = "") -> None:
        super().__init__(reason)
        self.reason, self.message = reason, message


class LogPath:
    """The path as it is now. Raises NoLog if no API server would answer. Without `names_causes`, a failure says only
    where the path ends."""

    def __init__(self, simulation: Simulation, *, names_causes: bool) -> None:
        self._cluster, self._kernel = simulation.cluster, simulation.kernel
        self._plane = simulation.projections.control_plane
        self._faults = simulation.projections.machine_faults
        self._names_causes = names_causes
        self._client = self._kernel.process(CLIENT).host
        causes, servers = self._plane.why_cut_off(self._client.name), self._serving()
        if causes or not servers:
            raise self._failure(_NO_API, causes)
        problems = {host: self._certificate_problem(server) for host, server in servers.items()}
        self._servers = {host: server for host, server in servers.items() if not problems[host]}
        if not self._servers:
            raise NoLog(_UNTRUSTED, next(iter(problems.values())))

    def log(self, node: str, wanted: ContainerTarget) -> Log | None:
        """The log, if any of the API servers would get it. Raises NoLog."""
        failures = []
        for host, server in self._servers.items():
            try:
                return self._kubelet(host, server, node).server.peek_log(wanted, server.config.kubelet_certificate)
            except RpcFailure as refusal:
                missing = NO_PREVIOUS if wanted.previous else NOT_STARTED
                is_missing = refusal.code in ("BadRequest", "NotFound")
                failures.append(NoLog(missing if is_missing else _REFUSED, refusal.message))
            except NoLog as failure:
                failures.append(failure)
        raise failures[0]

    def _serving(self) -> dict[str, ApiServer]:
        """The API servers behind the load balancer that can answer, by host."""
        found = {}
        for process in self._plane.processes(API_SERVER):
            host, server = process.host.name, self._cluster.parts.get(process.id)
            is_blocked = self._plane.why_unreached(host) or self._plane.why_blocked(host, API_SERVER)
            if process.state == "running" and isinstance(server, ApiServer) and not is_blocked:
                found[host] = server
        return found

    def _certificate_problem(self, server: ApiServer) -> str:
        shown, trusted = server.config.certificate, cluster_authority(self._kernel.seed, self._kernel.epoch_s).pem
        name = self._cluster.api_address.host
        return shown and certificate_problem(self._client, shown, trusted, x509.SERVER_AUTH, name)

    def _kubelet(self, host: str, server: ApiServer, node: str) -> Kubelet:
        kubelet, egress = self._cluster.parts.get(f"{node}/{KUBELET}"), server.config.egress
        # A Konnectivity agent dials from the cluster's side, so its tunnel does not need the direct link.
        link = self._plane.why_cut_off(node) if egress else self._faults.between(host, node)
        causes = self._faults.of_process(node, KUBELET) or link
        lacks_tunnel = egress and egress.socket and not self._listens(host, socket_port(egress.socket))
        if causes or lacks_tunnel or not isinstance(kubelet, Kubelet) or not self._listens(node, PORT):
            statement = localized("The API server cannot reach the kubelet on {node}", node=node)
            raise self._failure(statement, causes)
        return kubelet

    def _listens(self, host: str, port: int) -> bool:
        return host in self._kernel.hosts and port in self._kernel.hosts[host].listeners

    def _failure(self, statement: str, causes: Sequence[OutageCause]) -> NoLog:
        return NoLog(with_causes(statement, list(dict.fromkeys(causes)) if self._names_causes else ()))
