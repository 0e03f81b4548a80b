"""HTTP requests that an API server sends: for a client of ``proxy``, to webhooks, and to servers of aggregated APIs."""

from __future__ import annotations

import orjson

from orrery.apiserver.extensions.remote import HttpRequest
from orrery.client.tls import Untrusted
from orrery.kernel import ConnectionReset, Process
from orrery.machinery.ip_families import with_port
from orrery.machinery.pki.handshake import CLIENT
from orrery.machinery.pki.tls import UNVERIFIED
from orrery.machinery.wire import ApiResponse, StatusError
from orrery.node.traffic.connection import PodConnection
from orrery.node.traffic.http_text import media_type
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.serving_certificate import shake_hands
from orrery.userland.http import NOT_HTTP, Request


async def fetch_from_pod(network: PodNetwork, process: Process, wanted: HttpRequest, source: str = "") -> ApiResponse:
    """The Pod's answer. ``source``: the client's address, if not its machine's. Raises RpcError. A control plane that
    is no node reaches Pods through a tunnel."""
    connection = PodConnection(network, process, source or process.host.ip, wanted.ip, wanted.port)
    await connection.open(connection.aim() or network.owner_of(wanted.ip))
    try:
        host = wanted.host or with_port(wanted.ip, wanted.port)
        if wanted.on_handshake is not None and connection.server is not None:
            handshake = shake_hands(process, connection.server, host, wanted.trusted, wanted.certificate)
            wanted.on_handshake(handshake)
            if handshake.refuser == CLIENT:
                raise Untrusted(f"{UNVERIFIED}: {handshake.refused}")
            if handshake.refused:
                connection.server.log.write(f'"Unable to authenticate the request" err="{handshake.refused}"\n')
                status = orjson.dumps(StatusError.unauthorized().status).decode()
                return ApiResponse(401, status, {"Content-Type": media_type(status)})
        page = await connection.request(Request(method=wanted.method, path=wanted.path, host=host, body=wanted.body))
    finally:
        connection.close()
    if page is None or page.code == NOT_HTTP:
        raise ConnectionReset("EOF")
    return ApiResponse(page.code, page.text, {"Content-Type": media_type(page.text)})
