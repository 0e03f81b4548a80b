"""``kubectl port-forward`` and ``kubectl proxy``: they answer plain HTTP at a port of the shell's host."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from urllib.parse import urlencode

from orrery.client.api import JSON
from orrery.kernel import SECOND, Call, End, Host, RpcError, sleep
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.encoding.streams import CLOSE, ERROR, STDIN
from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resources import PODS, SERVICES
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError
from orrery.node.traffic.fetch import FORWARDER
from orrery.terminal.kubectl.errors import Failure, error, usage
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import parse_names
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.logs import pod_of

Answer = Callable[[ApiRequest], Awaitable[ApiResponse | None]]  # None closes the connection
MAX_PORTS = 16  # of one host
_FIRST_FREE = 40000
_LOCAL, _EVERYWHERE = ("localhost", "127.0.0.1"), "0.0.0.0"


def _host(kubectl: Kubectl) -> Host:
    return kubectl.invocation.shell_host or kubectl.process.host


def _free_port(kubectl: Kubectl) -> int:
    return next(port for port in range(_FIRST_FREE, 1 << 16) if port not in _host(kubectl).listeners)


def _address(kubectl: Kubectl) -> str:
    if (address := kubectl.flags["address"]) not in (*_LOCAL, _EVERYWHERE):
        raise error(f"--address={address} is not simulated; use 127.0.0.1 or {_EVERYWHERE}")
    return _EVERYWHERE if address == _EVERYWHERE else "127.0.0.1"


@contextmanager
def _listening(kubectl: Kubectl, port: int, answer: Answer) -> Iterator[str]:
    """Gives the address with the port. Raises Failure."""
    host, address = _host(kubectl), _address(kubectl)
    if port in host.listeners:
        raise error(f"listen tcp {address}:{port}: bind: address already in use")
    if not 0 < port < 1 << 16:
        raise error(f"listen tcp: address {port}: invalid port")
    if sum(name.startswith(FORWARDER) for name in host.processes) >= MAX_PORTS:
        raise error(f"a simulated host may forward at most {MAX_PORTS} ports")

    async def handle(call: Call) -> object:
        if not isinstance(call.body, ApiRequest) or not kubectl.process.alive:
            return None
        task = kubectl.process.spawn(_or_none(answer, call.body), name="forwarded request")
        try:
            await task.finished.wait()
        finally:
            task.cancel()
        return task.result

    def admit(end: End) -> str:
        return "" if address == _EVERYWHERE or end.peer.process.host is host else "connection refused"

    listener = host.add_process(f"{FORWARDER}{port}", lambda process: process.event().wait(), supervised=False)
    try:
        listener.serve(port, handle, protocol="api", admit=admit)
        yield f"{address}:{port}"
    finally:
        listener.end("exited")


async def _or_none(answer: Answer, request: ApiRequest) -> ApiResponse | None:
    try:
        return await answer(request)
    except RpcError:
        return None


async def proxy(kubectl: Kubectl) -> int:
    async def answer(request: ApiRequest) -> ApiResponse:
        return await kubectl.api.send(
            request.method, request.path, request.query, request.body, accept=request.headers.get("accept", JSON),
            content_type=request.headers.get("content-type", JSON),
        )

    with _listening(kubectl, kubectl.flags["port"] or _free_port(kubectl), answer) as address:
        kubectl.line(f"Starting to serve on {address}")
        await kubectl.process.event().wait()
    return 0


async def port_forward(kubectl: Kubectl) -> int:
    if len(kubectl.arguments) < 2:
        raise usage("port-forward", "TYPE/NAME and list of ports are required for port-forward")
    (word, *ports), service = kubectl.arguments, None
    pod = await pod_of(kubectl, word)
    if (phase := dig(pod, "status", "phase")) != "Running":
        raise error(f"unable to forward port because pod is not running. Current status={phase}")
    if "/" in word and (named := parse_names([word], kubectl.kinds.served)[0]).resource is SERVICES:
        service = await kubectl.api.get(SERVICES, named.name, kubectl.namespace)
    async with kubectl.api.connect("POST", _path(pod), {}):  # fails if the user may not, or the kubelet is away
        problems = kubectl.process.queue()

    async def answer(local: int, remote: int, request: ApiRequest) -> ApiResponse | None:
        kubectl.line(f"Handling connection for {local}")
        try:
            return await _exchange(kubectl, pod, remote, _request_text(request, local))
        except (StatusError, Failure, RpcError) as problem:
            problems.put(f"an error occurred forwarding {local} -> {remote}: {problem}\n")
            return None

    with ExitStack() as stack:
        for wanted, remote in [_ports(text, pod, service) for text in ports]:
            local = wanted or _free_port(kubectl)
            address = stack.enter_context(_listening(kubectl, local, partial(answer, local, remote)))
            kubectl.line(f"Forwarding from {address} -> {remote}")
        kubectl.err(await problems.get())
        await sleep(SECOND // 100)  # the client learns of it first
    raise error("lost connection to pod")


def _path(pod: Document) -> str:
    return PODS.path(pod["metadata"]["namespace"], name_of(pod), "portforward")


def _ports(text: str, pod: Document, service: Document | None) -> tuple[int, int]:
    """The local port (0: any) and the Pod's, for ``[LOCAL:]REMOTE``. Raises Failure."""
    local, colon, remote = text.rpartition(":")
    number = 0
    if service is not None:
        found = [each for each in service["spec"].get("ports") or () if remote in (str(each["port"]), each.get("name"))]
        if not found:
            raise error(f"Service {name_of(service)} does not have a service port {remote}")
        number, remote = found[0]["port"], str(found[0].get("targetPort") or found[0]["port"])
    declared = (each for container in pod["spec"]["containers"] for each in container.get("ports") or ())
    remote = next((str(each["containerPort"]) for each in declared if each.get("name") == remote), remote)
    if not is_decimal(remote):
        raise error(f"Pod '{name_of(pod)}' does not have a named port '{remote}'")
    if not all(is_decimal(each) and len(each) < 6 and int(each) < 1 << 16 for each in (local or "0", remote)):
        raise error(f"error parsing port '{text}'")
    return int(local or 0) if colon else number or int(remote), int(remote)


def _request_text(request: ApiRequest, port: int) -> str:
    body = request.body if isinstance(request.body, str) else "" if request.body is None else compact_json(request.body)
    headers = {"host": f"localhost:{port}", **request.headers, "connection": "close"}
    headers |= {"content-length": str(len(bytes_of(body)))} if body else {}
    target = f"{request.path}?{urlencode(request.query)}".removesuffix("?")
    lines = (f"{request.method} {target} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items()), "", body)
    return "\r\n".join(lines)


async def _exchange(kubectl: Kubectl, pod: Document, port: int, request: str) -> ApiResponse | None:
    """One request on a connection of its own. Raises Failure, StatusError, RpcError."""
    text = ""
    async with kubectl.api.connect("POST", _path(pod), {}) as stream:
        for item in ({"port": port}, {"channel": STDIN, "data": request}, {"channel": CLOSE, "half": True}):
            stream.send("portforward", {"connection": 1, **item})
        while (received := await stream.next())["channel"] != CLOSE:
            if received["channel"] == ERROR:
                raise Failure(str(received["data"]))
            text += received["data"] if received["channel"] == STDIN else ""
    head, _, body = text.partition("\r\n\r\n")
    status, *fields = head.split("\r\n")
    if not status.startswith("HTTP/1.1 ") or not is_decimal(status[9:12]):
        return None
    pairs = (field.partition(": ") for field in fields if not field.startswith("Connection:"))
    return ApiResponse(int(status[9:12]), body, {name.lower(): value for name, _, value in pairs})


_ADDRESS = Flag("address", "127.0.0.1", "The address to listen on: 127.0.0.1 or 0.0.0.0.")
PORT_FORWARD = Verb(
    "port-forward", "Forward one or more local ports to a pod", "TYPE/NAME [LOCAL_PORT:]REMOTE_PORT", port_forward,
    (_ADDRESS,), completes="pod",
    examples="# Forward in the background, and send a request\nkubectl port-forward service/web 8080:80 &\n"
             "curl localhost:8080",
)
PROXY = Verb(
    "proxy", "Run a proxy to the Kubernetes API server", "[--port=PORT]", proxy,
    (Flag("address", "127.0.0.1", "The address to listen on.", fixed=True),
     Flag("port", 8001, "The port on which to run the proxy. Set to 0 to pick a free port.", "int", "p")), takes=0,
)
