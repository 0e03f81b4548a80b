"""The programs of ingress-nginx and of Gateway API by the name of their executable."""

from __future__ import annotations

from orrery.images.addons.ingress.certgen import certgen
from orrery.images.addons.ingress.controller import IngressController
from orrery.images.addons.ingress.gateway import PROGRAM, GatewayController
from orrery.kernel import Address, Process
from orrery.node.traffic.network import PodNetwork
from orrery.userland.program import Launch, Program, account_client

AGENT = "nginx-ingress-controller"


def ingress_programs(endpoint: Address, network: PodNetwork) -> dict[str, Program]:
    """For the containers of one host. ``endpoint`` is the address of the API."""

    async def controller(process: Process, launch: Launch) -> int:
        api = account_client(process, endpoint, launch, AGENT)
        await IngressController(process, api, launch, network).run()
        return 0

    async def webhook_certgen(process: Process, launch: Launch) -> int:
        return await certgen(process, account_client(process, endpoint, launch, AGENT), launch)

    async def gateways(process: Process, launch: Launch) -> int:
        await GatewayController(process, account_client(process, endpoint, launch, PROGRAM), launch, network).run()
        return 0

    return {"nginx-ingress-controller": controller, "kube-webhook-certgen": webhook_certgen, PROGRAM: gateways}
