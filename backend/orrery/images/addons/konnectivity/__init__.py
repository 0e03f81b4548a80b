"""Konnectivity: agents in the cluster connect to a server beside each API server, and carry its requests.

packets  what server and agent send each other, and the flags that both read
server   proxy-server: admits agents, and gives each of the API server's connections to one of them
agent    proxy-agent: opens these connections from its Pod

The API server's side is ``orrery.apiserver.extensions.egress``. Source: kubernetes-sigs/apiserver-network-proxy.
"""

from __future__ import annotations

from orrery.client import ApiClient
from orrery.images.addons.konnectivity.agent import ProxyAgent
from orrery.images.addons.konnectivity.server import ProxyServer
from orrery.images.building import anywhere
from orrery.kernel import Address, Fatal, Process
from orrery.machinery.pki.kubeconfigs import certificate_in
from orrery.node.traffic.network import PodNetwork
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch


def _client(process: Process, launch: Launch) -> ApiClient:
    path = launch.flag("kubeconfig")
    if not path:
        return launch.client(process, "proxy-server")
    api = ApiClient(process, launch.parts[Address], user="system:anonymous", user_agent="proxy-server")
    api.certificate = certificate_in((launch.read(path) or "").encode(errors="replace"))
    if not api.certificate and launch.flag("agent-namespace"):
        why = "invalid configuration: no configuration has been provided"
        raise Fatal(f"error: failed to load kubernetes client config: {why}")
    return api


async def _server(process: Process, launch: Launch) -> int:
    await ProxyServer(process, _client(process, launch), launch).run()
    return 0


async def _agent(process: Process, launch: Launch) -> int:
    await ProxyAgent(process, launch, launch.parts[PodNetwork]).run()
    return 0


IMAGES = (
    anywhere("proxy-server", executable=Executable("proxy-server", _server, flags=(
        "kubeconfig mode uds-name server-port server-count agent-port health-port agent-namespace "
        "agent-service-account authentication-audience"
    ))),
    anywhere("proxy-agent", executable=Executable(
        "proxy-agent", _agent, flags="proxy-server-host proxy-server-port health-server-port service-account-token-path"
    )),
)
