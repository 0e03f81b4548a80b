"""A probe or hook whose ``host`` is not on this machine. The kubelet connects like any program of the node: with the
node's name server, and through kube-proxy's rules."""

from __future__ import annotations

from urllib.parse import SplitResult

from orrery.kernel import ConnectionRefused, Process, RpcError, Unreachable
from orrery.machinery.ip_families import with_port
from orrery.node.traffic.fetch import connect, fetch
from orrery.node.traffic.names import address_of
from orrery.node.traffic.network import PodNetwork
from orrery.userland.dns import DNS_PORT, MACHINE_SERVER
from orrery.userland.http import NOT_HTTP, HttpPage, Request
from orrery.userland.http_client import HttpTarget, NoReply, NotHttp, NotTls
from orrery.userland.program import Execution
from orrery.userland.resolver import Unresolved

FAILED = -1  # in place of a status: the text says why there is no answer
ACCEPTED = HttpPage(code=200, text="")
CLOSED = HttpPage(code=FAILED, text="EOF")  # the server has closed the connection without an answer
NOT_TLS = "http: server gave HTTP response to HTTPS client"


async def send_remotely(
    network: PodNetwork, process: Process, host: str, port: int, request: Request | None
) -> HttpPage | None:
    """Connects, and sends the request if there is one; None: the connection is refused."""
    execution = Execution(process, (), len, len, process.host.ip)
    try:
        ip = await address_of(network, execution, host)
    except Unresolved:
        return HttpPage(code=FAILED, text=f"dial tcp: lookup {host} on {MACHINE_SERVER}:{DNS_PORT}: no such host")
    try:
        if request is None:
            await connect(network, execution, ip, port)
            return ACCEPTED
        path, _, query = request.path.partition("?")
        url = SplitResult("https" if request.secure else "http", with_port(host, port), path, query, "")
        wanted = HttpTarget(url, agent=request.agent, trusting=True, address=ip, headers=request.all_headers)
        answer = await fetch(network, execution, wanted)
    except ConnectionRefused:
        return None
    except Unreachable as error:
        return HttpPage(code=FAILED, text=f"dial tcp {with_port(ip, port)}: connect: {error}")
    except NotHttp:
        return HttpPage(code=NOT_HTTP, text="")
    except NoReply:
        return CLOSED
    except RpcError as error:
        return HttpPage(code=FAILED, text=NOT_TLS if isinstance(error, NotTls) else str(error))
    return HttpPage(code=answer.code, text=answer.text, location=answer.location)
