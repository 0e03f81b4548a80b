"""What a shell receives in order to run programs."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.machinery.digits import is_decimal
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.lookup import Toolbox
from orrery.userland.tools.applets import APPLETS, runs_in
from orrery.userland.tools.editors import EDITORS
from orrery.userland.tools.environment import ENVIRONMENT_TOOLS
from orrery.userland.tools.files.table import FILE_TOOLS
from orrery.userland.tools.network.netcat import why_not_connected
from orrery.userland.tools.network.table import NETWORK_TOOLS
from orrery.userland.tools.runners import RUNNERS
from orrery.userland.tools.servers import SERVERS
from orrery.userland.tools.system.table import SYSTEM_TOOLS
from orrery.userland.tools.text.streams import device_input
from orrery.userland.tools.text.table import TEXT_TOOLS
from orrery.userland.tools.tool import Tool

TOOLS: Mapping[str, Tool] = {
    **APPLETS, **SERVERS, **SYSTEM_TOOLS, **NETWORK_TOOLS, **RUNNERS, **FILE_TOOLS, **TEXT_TOOLS, **ENVIRONMENT_TOOLS,
    **EDITORS,
}


async def _open_device(shell: Shell, path: str) -> LineInput | None:
    """/dev/tcp/HOST/PORT is bash's way to check a port: the connection is opened, but carries no data."""
    host, _, port = path.removeprefix("/dev/tcp/").partition("/")
    if host and is_decimal(port) and shell.dialect != "dash" and runs_in(shell.context.image, "bash"):
        if problem := await why_not_connected(shell, host, port):
            raise OSError(problem)
        return LineInput()
    if path.startswith(("/dev/tcp/", "/dev/udp/")):
        raise OSError("no such file; only bash's /dev/tcp/HOST/PORT is simulated")
    return device_input(shell, path)


TOOLBOX = Toolbox(TOOLS, runs_in, _open_device)
