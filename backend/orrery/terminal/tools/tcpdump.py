"""tcpdump on a host."""

from __future__ import annotations

from orrery.kernel import localized
from orrery.node.traffic.capture import CaptureRequest, PacketCapture
from orrery.node.traffic.capture_filter import FilterError
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.tools.interfaces import interfaces
from orrery.userland.options import UsageError, read

_FLAGS = {
    "interface": True,
    "numeric": False,
    "count": True,
    "verbose": False,
    "quick": False,
    "ascii": False,
    "hex": False,
    "line": False,
    "time": False,
    "ether": False,
    "snapshot": True,
    "quiet": False,
}
_SHORT = {
    "i": "interface",
    "n": "numeric",
    "c": "count",
    "v": "verbose",
    "q": "quick",
    "A": "ascii",
    "X": "hex",
    "l": "line",
    "t": "time",
    "e": "ether",
    "s": "snapshot",
}


async def tcpdump(shell: ShellState, invocation: Invocation) -> int:
    options = read(invocation.arguments, _FLAGS, _SHORT)
    interface = options.last("interface", "eth0")
    if interface not in ("any", *(each.name for each in interfaces(shell.host, shell.services.pods))):
        raise UsageError(f"{interface}: No such device exists")
    asked = CaptureRequest(interface, "numeric" in options, options.rest, options.number("count", 0))
    try:
        capture = PacketCapture(shell.host, shell.services.pods, asked, invocation.stdout)
    except FilterError as error:
        raise UsageError(str(error)) from None
    if "ascii" in options or "hex" in options:
        invocation.stderr(
            shell.translated(localized(
                "(the content is encrypted with TLS: click a message on the stage to read it)",
                "(내용은 TLS로 암호화되어 보이지 않습니다. 무대에서 메시지를 클릭하면 볼 수 있습니다)",
            ))
            + "\n"
        )
    invocation.stderr(capture.greeting)
    stop = shell.services.kernel.trace.subscribe(capture.on_event)
    try:
        await capture.enough.wait()
    finally:
        stop()
        invocation.stderr(capture.summary)
    return 0
