"""Sends one HTTP request to a URL: to a Pod, or to a process such as the API server."""

from __future__ import annotations

from collections.abc import Callable
from urllib.parse import parse_qsl

import orjson

from orrery.client.tls import AlertReceived, shake_hands
from orrery.kernel import Address, ConnectionRefused, ConnectionReset, Host, Process, sleep
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.pki.tls import SUITES, ClientHello
from orrery.machinery.wire import ApiRequest, ApiResponse
from orrery.node.local_pages import HEALTHZ_PORT
from orrery.node.traffic.connection import PodConnection
from orrery.node.traffic.http_text import text_of
from orrery.node.traffic.names import look_up, routable
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.websites import ANSWER_NS, is_site, page_at
from orrery.userland.http import NO_TLS_VERSION, NOT_HTTP, HttpPage, Request, further_headers
from orrery.userland.http_client import HttpAnswer, HttpTarget, NoReply, NotHttp, NotTls, SelfSigned, UnknownAuthority
from orrery.userland.program import Execution
from orrery.userland.resolver import is_loopback

_SELF_SIGNED = ("kube-scheduler", "kube-controller-manager")
SPEAK_THE_API = ("kube-apiserver", "load-balancer", "kubelet", *_SELF_SIGNED)
_SPEAK_PLAIN_HTTP = ("kube-proxy", "etcd")
FORWARDER = "kubectl:"  # how the names of the processes of port-forward and proxy begin
_UNCHECKED = "[orrery] The certificate of a server in a Pod is not checked for its issuer or host names\n"
_INSIDE = (
    "[orrery] This request came from the node {node}, so externalTrafficPolicy: Local did not apply. To send it from "
    "outside the cluster, first run: ssh {client}\n"
)
_PLAIN = "Client sent an HTTP request to an HTTPS server.\n"


async def fetch(
    network: PodNetwork, execution: Execution, wanted: HttpTarget, *, trying: Callable[[str], object] = len,
    connected: Callable[[str], object] = len,
) -> HttpAnswer:
    """``trying`` is called with the resolved address, ``connected`` when connected to it. Raises Unresolved,
    ConnectionRefused, Unreachable, ConnectionReset, NoReply, NotHttp, NotTls, Untrusted."""
    ip = wanted.address or await look_up(network, execution, wanted.host, wanted.family)
    trying(ip)
    process = execution.process
    connection = PodConnection(network, process, execution.ip, routable(network, execution, ip), wanted.port)
    is_inside = not execution.pod and connection.bypasses_local_policy()
    target = connection.aim(loopback=is_loopback(ip))
    if target and connection.ip in target.ips and listens(target, connection.port) and connection.leaves():
        answer = await ask_process(process, wanted, target, connection.port, lambda: connected(ip))
        connection.answered_directly()
        return answer
    if is_site(ip) and connection.leaves():
        await sleep(ANSWER_NS)
        connected(ip)
        connection.answered_directly()
        front = page_at(ip, wanted.method, wanted.path_and_query)
        note = _unused_tls(wanted, front)
        return HttpAnswer(front.code, front.text, server=front.server, certificate=wanted.host, note=note)
    await connection.open(target)
    connected(ip)
    try:
        secure, path = wanted.url.scheme == "https", wanted.path_and_query
        page = await connection.request(
            Request(
                method=wanted.method, path=path, host=wanted.host_header, body=wanted.body, secure=secure,
                agent=wanted.headers.get("user-agent", wanted.agent), headers=further_headers(wanted.headers),
                tls_versions=(wanted.hello or ClientHello()).versions,
            )
        )
    finally:
        connection.close()
    if secure and (page is None or not page.certificate):
        raise NotTls(wanted.host)
    if secure and page is not None and page.code == NO_TLS_VERSION:
        raise AlertReceived("protocol version not supported")
    if secure and not wanted.trusting:
        raise UnknownAuthority(wanted.host)
    if page is None:
        raise NoReply(wanted.host)
    if page.code == NOT_HTTP:
        raise NotHttp(wanted.host)
    note = page.note + _UNCHECKED * bool(secure and wanted.trusted) + _unused_tls(wanted, page)
    if is_inside:
        client = next(host.name for host in process.kernel.hosts.values() if host.role == "client")
        note += _INSIDE.format(node=process.host.name, client=client)
    return HttpAnswer(
        page.code, page.text, "1.1", page.server, page.location, page.certificate, dict(page.headers), note
    )


def _unused_tls(wanted: HttpTarget, page: HttpPage) -> str:
    """A note that lists the client's TLS settings that had no effect, or ""."""
    hello = wanted.hello or ClientHello()
    unused = [name for name, is_unused in (
        ("the choice of TLS version", hello.versions != ClientHello().versions and not page.checks_tls),
        ("the choice of ciphers", not {*SUITES} <= {*hello.suites}), ("client certificates", wanted.certificate),
    ) if is_unused]
    return f"[orrery] Not simulated for this server: {', '.join(unused)}\n" if unused else ""


async def connect(
    network: PodNetwork, execution: Execution, ip: str, port: int, request: Request | None = None, once_ns: int = 0
) -> HttpPage | None:
    """Opens a connection and closes it; a server in a container may answer a request. Raises RpcError."""
    connection = PodConnection(network, execution.process, execution.ip, routable(network, execution, ip), port)
    target = connection.aim(loopback=is_loopback(ip))
    if target and connection.ip in target.ips and listens(target, connection.port) and connection.leaves():
        bound = target.listeners[connection.port].addresses
        if bound and all(map(is_loopback, bound)) and target is not execution.process.host:
            raise ConnectionRefused(f"dial tcp {ip}:{port}: connect: connection refused")
        (await execution.process.connect(Address(target.name, connection.port))).close()
    elif is_site(ip) and connection.leaves():
        await sleep(ANSWER_NS)
    else:
        await connection.open(target, once_ns)
        try:
            return await connection.request(request) if request is not None else None
        finally:
            connection.close()
    connection.answered_directly()
    return None


def listens(host: Host, port: int) -> bool:
    listener = host.listeners.get(port)
    return listener is not None and listener.acceptor is not None


async def ask_process(
    process: Process, wanted: HttpTarget, target: Host, port: int, connected: Callable[[], object]
) -> HttpAnswer:
    """Sends a request to a component, over the API's protocol if it speaks that. The user is anonymous without a
    certificate, or a token in the headers."""
    address = Address(target.name, port)
    server, is_https = target.listeners[port].process.name, wanted.url.scheme == "https"
    is_plain = server in _SPEAK_PLAIN_HTTP or port == HEALTHZ_PORT or server.startswith(FORWARDER)
    speaks = server in SPEAK_THE_API and not is_plain
    authority = cluster_authority(process.kernel.seed, process.kernel.epoch_s)
    trusts = wanted.trusting and not (server in _SELF_SIGNED and wanted.checks_name)
    trusts = trusts and (not wanted.trusted or authority.pem.strip() in wanted.trusted)
    if not (is_plain and not is_https) and not (speaks and is_https and trusts):
        end = await process.connect(address)
        connected()
        end.close()
        if not speaks:
            raise NoReply(wanted.host)
        if is_https:
            raise (SelfSigned if server in _SELF_SIGNED else UnknownAuthority)(wanted.host)
        return HttpAnswer(400, _PLAIN, "1.0")
    channel = process.dial(address, protocol="api")
    if wanted.hello is not None and speaks:
        await shake_hands(process, channel, wanted.hello, verify=wanted.checks_name)
    headers = {"accept": "*/*", "user-agent": wanted.agent, **wanted.headers}
    parameters = dict(parse_qsl(wanted.url.query, keep_blank_values=True))
    request = ApiRequest(
        wanted.method, wanted.path, parameters, headers, _document(wanted.body), certificate=wanted.certificate
    )
    try:
        response = await channel.call(f"{wanted.method} {wanted.path}", request)
    except ConnectionReset as error:
        if "connection refused" in str(error):  # nothing listens at this address of the machine
            raise ConnectionRefused(str(error)) from None
        if is_https or "tls: " not in str(error):
            raise
        return HttpAnswer(400, _PLAIN, "1.0")  # this port of etcd wants TLS
    finally:
        channel.close()
    if not isinstance(response, ApiResponse):
        raise ConnectionReset("no response from the API")
    connected()
    return HttpAnswer(
        response.code, text_of(response), "2" if is_https else "1.1", location=response.headers.get("location", ""),
        headers=response.headers,
    )


def _document(body: str) -> object:
    """The body as the API server gets it."""
    try:
        return orjson.loads(body) if body else None
    except orjson.JSONDecodeError:
        return body
