"""A shell in a container created only for the test."""

from collections.abc import Mapping
from typing import Any

from orrery.images.catalogue import Catalogue
from orrery.kernel import SECOND, Kernel
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import Folder
from orrery.userland.image import parse_reference
from orrery.userland.shell.context import Context, Io, VisibleProcess
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.table import TOOLBOX


class ShellLab:
    """`run` runs a script to its end, and returns its exit code and output."""

    def __init__(self, image: str = "busybox", files: Mapping[str, str] | None = None, **context: Any) -> None:
        self.kernel = Kernel(1)
        self.host = self.kernel.add_host("worker-1", ip="10.0.0.21", role="worker")
        images = Catalogue()
        profile = images.find(parse_reference(image))
        self.files = ContainerFiles(files, {"/shared": Folder()}, profile.files)
        self.took_s = 0.0

        async def ask(name: str, *_: object) -> int:
            raise AssertionError(f"{name} was not expected")

        self.context = Context(
            self.kernel, "web", "10.244.1.2", self.files, profile, self.host.wall_ns, ask, tools=TOOLBOX,
            processes=lambda: [VisibleProcess(1, 0, 0, " ".join(self.context.argv))],
            image_tools=images.tools, packages=images.packages, **context,
        )

    def shell(self, **environment: str) -> Shell:
        return Shell(self.context, {"HOSTNAME": "web", **environment})

    def run(self, script: str, *arguments: str, limit_s: int = 3600, **environment: str) -> tuple[int, str]:
        written: list[str] = []
        io, begin_ns = Io(written.append, written.append, LineInput()), self.kernel.now_ns
        code = self.kernel.run(self.shell(**environment).run(script, io, arguments), limit_ns=limit_s * SECOND)
        self.took_s = (self.kernel.now_ns - begin_ns) / SECOND
        return code, "".join(written)
