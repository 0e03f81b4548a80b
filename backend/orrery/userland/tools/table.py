"""What a shell receives in order to run programs."""

from __future__ import annotations

from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.lookup import Toolbox
from orrery.userland.tools.applets import runs_in
from orrery.userland.tools.common import TOOLS
from orrery.userland.tools.network.netcat import why_not_connected
from orrery.userland.tools.tool import RANDOM_DEVICES, random_text


async def _open_device(shell: Shell, path: str) -> str | None:
    """/dev/tcp/HOST/PORT is bash's way to check a port: the connection is opened, but carries no data."""
    host, _, port = path.removeprefix("/dev/tcp/").partition("/")
    if host and port.isdecimal() and not shell.is_dash and runs_in(shell.context.image, "bash"):
        if problem := await why_not_connected(shell, host, port):
            raise OSError(problem)
        return ""
    return random_text(shell) if path in RANDOM_DEVICES else None


TOOLBOX = Toolbox(TOOLS, runs_in, _open_device)
