"""ingress-nginx: an ingress controller, which runs as a Deployment from its own manifest or Helm chart. And a
controller for Gateway API.

routing     which backend a request is for (pure functions)
controller  the program: follows Ingresses, and forwards requests to the Pods of their Services
backends    how both controllers reach these Pods
metrics     what it counts
certgen     kube-webhook-certgen, the Jobs that create the certificate of the controller's admission webhook
gateway     the program for Gateways; gateway_routes has its rules (pure functions)
"""

from __future__ import annotations

from orrery.images.addons.ingress.certgen import certgen
from orrery.images.addons.ingress.controller import IngressController
from orrery.images.addons.ingress.gateway import PROGRAM, GatewayController
from orrery.images.building import program_image
from orrery.kernel import Process
from orrery.node.traffic.network import PodNetwork
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch

_AGENT = "nginx-ingress-controller"


async def _controller(process: Process, launch: Launch) -> int:
    await IngressController(process, launch.client(process, _AGENT), launch, launch.parts[PodNetwork]).run()
    return 0


async def _certgen(process: Process, launch: Launch) -> int:
    return await certgen(process, launch.client(process, _AGENT), launch)


async def _gateways(process: Process, launch: Launch) -> int:
    await GatewayController(process, launch.client(process, PROGRAM), launch, launch.parts[PodNetwork]).run()
    return 0


_CONTROLLER = Executable(_AGENT, _controller, (10254,), (443, 8443), flags=(
    "controller-class ingress-class watch-ingress-without-class publish-service enable-metrics election-id "
    "configmap validating-webhook validating-webhook-certificate validating-webhook-key"
))
_CERTGEN = Executable(
    "kube-webhook-certgen", _certgen, flags="secret-name namespace host webhook-name patch-validating patch-mutating"
)
IMAGES = (
    program_image(
        "registry.k8s.io/ingress-nginx/controller", 105, _CONTROLLER,
        entrypoint=(), cmd=(f"/{_AGENT}",), base="busybox", user="www-data",
        account="www-data 101 101 /usr/local/nginx /sbin/nologin",
    ),
    program_image(
        "registry.k8s.io/ingress-nginx/kube-webhook-certgen", 23, _CERTGEN,
        user="65532",
    ),
    program_image(f"orrery.dev/{PROGRAM}", 12, Executable(PROGRAM, _gateways, flags="controller-name")),
)
