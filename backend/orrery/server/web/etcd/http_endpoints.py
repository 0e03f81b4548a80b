"""Plain HTTP at a member's client port, as in etcd: /metrics, /health and /version."""

import re
from http import HTTPStatus

from orrery.runner.refusals import TEXT
from orrery.server.branches.branch import Branch
from orrery.server.branches.connection import RunLost

REQUEST_LINE = re.compile(rb"([A-Z]+) (\S+) HTTP/1\.[01]\r?\n")


class HttpEndpoints:
    """The HTTP endpoints of the member on one host."""

    def __init__(self, branch: Branch, host: str) -> None:
        self._branch = branch
        self._host = host

    async def answer(self, head: bytes) -> bytes:
        """The whole response to a request, of which `head` is everything but the body. The connection ends after it."""
        line = REQUEST_LINE.match(head)
        if line is None:
            return _packed(HTTPStatus.BAD_REQUEST, TEXT, "400 Bad Request")
        method = line[1].decode()
        asked = {"member": self._host, "method": method, "target": line[2].decode("latin-1")}
        try:
            status, kind, text = await self._branch.connection.ask("etcd-http", asked, "etcd client")
        except RunLost:
            status, kind, text = HTTPStatus.SERVICE_UNAVAILABLE, TEXT, "the cluster is restarting\n"
        return _packed(HTTPStatus(status), kind, text, body=method != "HEAD")


def _packed(status: HTTPStatus, kind: str, text: str, *, body: bool = True) -> bytes:
    data = text.encode()
    head = (
        f"HTTP/1.1 {status.value} {status.phrase}\r\nContent-Type: {kind}\r\nContent-Length: {len(data)}\r\n"
        "Connection: close\r\n\r\n"
    )
    return head.encode() + (data if body else b"")
