"""tcpdump: the packets of a Pod, or those of a machine."""

from orrery.userland.network import CaptureRequest
from orrery.userland.options import UsageError
from orrery.userland.tools.network.client import ClientCall, client, network_of


@client("-i|--interface= -c= -n -t", harmless="-l -p -s|--snapshot-length=")
async def tcpdump(call: ClientCall) -> int:
    given = call.given
    interface = given.last("interface", "eth0")
    if not call.shell.context.files.user.can("NET_RAW"):
        raise UsageError(f"{interface}: You don't have permission to perform this capture on that device")
    if interface not in ("any", *(each.name for each in network_of(call.shell).interfaces())):
        raise UsageError(f"{interface}: No such device exists")
    if given.number("c", 1) < 1:
        raise UsageError(f"invalid packet count {given.last('c')}")
    if len(given.all("t")) > 1:
        raise UsageError("other formats of the time (-tt) are not simulated")
    asked = CaptureRequest(interface, "n" in given, given.rest, given.number("c", 0), "t" not in given)
    await call.sockets.capture(asked, call.io.out, call.io.err)
    return 0
