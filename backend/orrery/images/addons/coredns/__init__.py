"""CoreDNS: the name server of the cluster, with the plugins that kubeadm's configuration uses.

server      the program: receives queries, and runs the plugins on each
corefile    its configuration file
plugins     what each plugin does with a query, in the order of CoreDNS
forward     the plugin that asks other name servers
metrics     what it counts
services    the records of Services, endpoints and Pods: the plugin ``kubernetes``

It follows Services, EndpointSlices and Namespaces with watches, so a query never causes a request to the API.
"""

from __future__ import annotations

from orrery.images.addons.coredns.forward import READ_NS, Question
from orrery.images.addons.coredns.server import CoreDns
from orrery.images.building import program_image
from orrery.kernel import SECOND, Process
from orrery.node.traffic.datagram import ask_name_server
from orrery.node.traffic.network import PodNetwork
from orrery.userland.container_image import Executable
from orrery.userland.dns import DnsAnswer, DnsQuery
from orrery.userland.program import Launch


async def _main(process: Process, launch: Launch) -> int:
    async def ask(server: str, question: Question) -> DnsAnswer | None:
        query = DnsQuery(question.name, (question.kind,))
        ip = launch.ip if server.startswith("127.") else server
        return await ask_name_server(launch.parts[PodNetwork], process, launch.ip, ip, query, READ_NS)

    await CoreDns(process, launch.client(process, "coredns"), launch, ask).run()
    return 0


IMAGES = (
    program_image(
        "registry.k8s.io/coredns/coredns", 19, Executable("coredns", _main, flags="conf"), stop_ns=5 * SECOND,
        tags="v1.6-14+.0-10",
    ),
)
