"""Runs a network tool in a simulated process, without a container or a terminal around it."""

from collections.abc import Mapping, Sequence

from orrery.images.catalogue import Catalogue
from orrery.kernel import Process
from orrery.node.traffic.access import NetworkAccess
from orrery.node.traffic.network import PodNetwork
from orrery.userland.files.container import ContainerFiles
from orrery.userland.image import parse_reference
from orrery.userland.network import NetworkStack
from orrery.userland.program import Command, Execution
from orrery.userland.shell.context import Context, Io, Write
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.table import TOOLBOX

_IMAGES = Catalogue()


def shell_with(process: Process, network: NetworkStack, image: str, files: Mapping[str, str] | None = None) -> Shell:
    profile, host = _IMAGES.find(parse_reference(image)), process.host

    async def ask(name: str, *_: object) -> int:
        raise AssertionError(f"{name} was not expected")

    system = ContainerFiles(files, {}, profile.files)
    context = Context(host.kernel, host.name, host.ip, system, profile, host.wall_ns, ask, tools=TOOLBOX)
    context.network = network
    return Shell(context, {})


async def run_tool(
    network: PodNetwork, process: Process, words: Sequence[str], write: Write, *, pod_ip: str = "",
    image: str = "curlimages/curl", stdin: str = "",
) -> int:
    """In a Pod whose name server does not answer, or else on the machine."""
    ip, files = pod_ip or process.host.ip, {"/etc/resolv.conf": "nameserver 10.96.0.99\n"}

    async def start(words: Sequence[str], err: Write, command: Command) -> int:
        return await command(Execution(process, (), len, err, ip, "client" * bool(pod_ip), read=files.get))

    shell = shell_with(process, NetworkAccess(network, process.host, ip, start), image, files)
    return await shell.dispatch([*words], Io(write, write, LineInput(stdin)), last=False)
