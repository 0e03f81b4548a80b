"""Konnectivity: agents in the cluster connect to a server beside each API server, and carry its requests.

packets  what server and agent send each other, and the flags that both read
server   proxy-server: admits agents, and gives each of the API server's connections to one of them
agent    proxy-agent: opens these connections from its Pod

The API server's side is ``orrery.apiserver.extensions.egress``. Source: kubernetes-sigs/apiserver-network-proxy.
"""

from __future__ import annotations

from collections.abc import Callable

from orrery.client import ApiClient
from orrery.images.addons.konnectivity.agent import ProxyAgent
from orrery.images.addons.konnectivity.server import ProxyServer
from orrery.kernel import Address, Fatal, Process
from orrery.node import PodNetwork
from orrery.userland.program import Launch, Program, account_client

__all__ = ["konnectivity_programs"]


def konnectivity_programs(
    endpoint: Address, network: PodNetwork, certificate_in: Callable[[bytes], str]
) -> dict[str, Program]:
    """For the containers of one host. ``endpoint`` is the address of the API; ``certificate_in`` reads a kubeconfig."""

    def client(process: Process, launch: Launch) -> ApiClient:
        path = launch.flag("kubeconfig")
        if not path:
            return account_client(process, endpoint, launch, "proxy-server")
        api = ApiClient(process, endpoint, user="system:anonymous", user_agent="proxy-server")
        api.certificate = certificate_in((launch.read(path) or "").encode(errors="replace"))
        if not api.certificate and launch.flag("agent-namespace"):
            why = "invalid configuration: no configuration has been provided"
            raise Fatal(f"error: failed to load kubernetes client config: {why}")
        return api

    async def server(process: Process, launch: Launch) -> int:
        await ProxyServer(process, client(process, launch), launch).run()
        return 0

    async def agent(process: Process, launch: Launch) -> int:
        await ProxyAgent(process, launch, network).run()
        return 0

    return {"proxy-server": server, "proxy-agent": agent}
