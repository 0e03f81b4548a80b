"""``tcpdump`` in a container: the packets of its Pod, or with ``hostNetwork`` those of its node."""

from __future__ import annotations

from getopt import GetoptError, gnu_getopt

from orrery.kernel import SECOND, sleep
from orrery.node.traffic.capture import BRIDGE, TUNNEL, CaptureRequest, PacketCapture
from orrery.node.traffic.capture_filter import FilterError
from orrery.node.traffic.network import PodNetwork
from orrery.userland.program import Command, Execution

_FLUSH_NS = SECOND // 4


def tcpdump(network: PodNetwork) -> Command:
    """The command for machines of this Pod network."""

    async def run(execution: Execution) -> int:
        host, lines = execution.process.host, list[str]()
        try:
            capture = PacketCapture(host, network, _request(network, execution), lines.append)
        except (GetoptError, FilterError) as error:
            execution.stderr(f"tcpdump: {error}\n")
            return 1
        execution.stderr(capture.greeting)
        stop = host.kernel.trace.subscribe(capture.on_event)
        try:
            while not capture.enough.is_set():
                await sleep(_FLUSH_NS)  # its output is traffic, too: line by line, each line would cause more
                text, lines[:] = "".join(lines), ()
                if text:
                    execution.stdout(text)
        finally:
            stop()
        execution.stdout("".join(lines))
        execution.stderr(capture.summary)
        return 0

    return run


def _request(network: PodNetwork, execution: Execution) -> CaptureRequest:
    """Raises GetoptError."""
    found, words = gnu_getopt([*execution.arguments], "i:c:s:nvqltepAX", ["interface="])
    options = {name.lstrip("-")[0]: value for name, value in found}
    interface, count = options.get("i", "eth0"), options.get("c", "0")
    pod_ip = "" if execution.ip in execution.process.host.ips else execution.ip
    of_node = () if pod_ip else (BRIDGE, TUNNEL) if network.overlay else (BRIDGE,)
    if not execution.user.can("NET_RAW"):
        raise GetoptError(f"{interface}: You don't have permission to perform this capture on that device")
    if interface not in ("any", "lo", "eth0", *of_node):
        raise GetoptError(f"{interface}: No such device exists")
    if not count.isdecimal() or len(count) > 9:
        raise GetoptError(f"invalid packet count {count}")
    return CaptureRequest(interface, "n" in options, words, int(count), pod_ip)
