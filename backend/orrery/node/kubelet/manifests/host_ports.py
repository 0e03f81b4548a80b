"""``kubectl port-forward`` to a static Pod: it is in the host's network, so its ports are those of the host."""

from __future__ import annotations

from orrery.kernel import Process, RpcError
from orrery.node.containerd.forwarding import LOCALHOST, Connect, Connection, HttpConnection, Write
from orrery.node.traffic.fetch import ask_process, listens
from orrery.node.traffic.http_text import ReceivedRequest
from orrery.userland.http import HttpPage
from orrery.userland.http_client import HttpTarget, parse


def to_host(process: Process) -> Connect:
    """Connects to the components on the host of this process."""

    def connect(number: int, port: int, write: Write) -> Connection | None:
        async def answer(request: ReceivedRequest) -> HttpPage | None:
            if not listens(process.host, port):
                return None
            url = parse(f"http://{LOCALHOST}:{port}/{request.path.removeprefix('/')}")
            wanted = HttpTarget(url, request.method, body=request.body)
            try:
                found = await ask_process(process, wanted, process.host, port, lambda: None)
            except RpcError:
                return None
            return HttpPage(code=found.code, text=found.text)

        return HttpConnection(answer, write, process.wall_ns).take if listens(process.host, port) else None

    return connect
