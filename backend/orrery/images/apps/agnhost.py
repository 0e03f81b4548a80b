"""The image of Kubernetes' own tests: ``netexec``, ``serve-hostname``, and ``liveness``, which soon fails."""

from __future__ import annotations

import re
from dataclasses import replace

from orrery.images.building import server_image, text_page
from orrery.kernel import SECOND
from orrery.userland.container_image import ServerContainer
from orrery.userland.files.container import ContainerFiles
from orrery.userland.http import Request
from orrery.userland.program import Behaviour

_LIVENESS_FAILS_NS = 10 * SECOND
_PORTS = re.compile(r"--(udp|http)-port[= ](\d{1,5})")


def _configure(behaviour: Behaviour, files: ContainerFiles) -> Behaviour:
    if "liveness" in behaviour.argv:
        return replace(behaviour, healthy_ns=_LIVENESS_FAILS_NS)
    if "netexec" not in behaviour.argv:
        return behaviour
    given = dict(_PORTS.findall(" ".join(behaviour.argv)))
    http, begin = int(given.get("http", 8080)), "{klog}       1 log.go:245] Started"
    log = f"{begin} HTTP server on port {http}", f"{begin} UDP server on port  {given.get('udp', 8081)}"
    return replace(behaviour, log=log, ports=(http,) if "http" in given else behaviour.ports)


def _page(container: ServerContainer, request: Request) -> str:
    if request.path == "/hostname" or "serve-hostname" in container.behaviour.argv:
        return container.launch.pod
    return request.source if request.path == "/clientip" else f"NOW: {container.launch.pod}"


IMAGES = (
    server_image(
        "registry.k8s.io/e2e-test-images/agnhost", 53, "agnhost pause", (80, 8080), 150, base="busybox",
        tools=("dig", "host"), tags="2.10-63+.0-2",
        account="user-defined-in-image 1000 1000 /home/user-defined-in-image /bin/ash",
        group="group-defined-in-image:50000=user-defined-in-image",
        imitation=text_page(_page, configure=_configure, grpc=lambda service: True, options=("--udp-port", "--http")),
    ),
)
