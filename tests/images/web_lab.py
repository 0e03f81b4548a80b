"""A web server in a container created only for the test."""

from typing import Any

from orrery.images.catalogue import Catalogue
from orrery.kernel import SECOND, Kernel
from orrery.node.behaviour import behaviour_of
from orrery.node.containerd.contents import ContainerContents
from orrery.node.containerd.machine import Machine
from orrery.node.traffic.pages import page
from orrery.userland.files.container import ContainerFiles
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch


class Web:
    """One container on a machine."""

    def __init__(self, image: str, *command: str, files: dict[str, str] | None = None) -> None:
        self.kernel = Kernel(1)
        machine = self.machine = Machine(self.kernel.add_host("worker-1", ip="10.0.0.21", role="worker"), Catalogue())
        found = machine.image(image)
        self.files = ContainerFiles(None, None, {**found.files, **(files or {})})
        behaviour, launch = behaviour_of(found, command, (), files=self.files), Launch((), "default", "web", "main")
        machine.start("id", "uid", "10.244.1.2", behaviour, launch, ContainerContents(found, files=self.files))
        (self.running,) = machine.every()
        self.kernel.run_for(2 * SECOND)

    def get(self, path: str, port: int = 80, **more: Any) -> HttpPage:
        answer = page(self.running, port, Request(**{"method": "GET", "path": path, "host": "web", **more}))
        assert answer is not None
        return answer
