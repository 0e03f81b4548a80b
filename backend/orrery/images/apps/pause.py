"""The image of a Pod's sandbox: it only holds the namespaces."""

from __future__ import annotations

from orrery.userland.container_image import ContainerImage, Imitation
from orrery.userland.program import Behaviour

PAUSE = "registry.k8s.io/pause:3.10.1"

IMAGES = (
    ContainerImage(
        PAUSE.partition(":")[0], 320 * 1024, entrypoint=("/pause",), ready_ns=0, user="65535", base="scratch",
        tags="0.8.0 1.0 2.0 3.0-10+.0-2",
        imitation=Imitation(configure=lambda behaviour, files: Behaviour(behaviour.argv)),
    ),
)
