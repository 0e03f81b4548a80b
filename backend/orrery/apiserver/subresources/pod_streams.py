"""``log``, ``exec``, ``attach`` and ``portforward`` of Pods: the server forwards them to the kubelet of the Pod's node.

A followed log and all others are streams: first the answer, then messages in both directions (see
`orrery.machinery.encoding.streams`).
"""

from __future__ import annotations

from typing import Any

from orrery.apiserver.admission import CONNECT
from orrery.apiserver.authorization.additional_checks import may_create
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.extensions.egress import is_tunnel_failure
from orrery.apiserver.extensions.remote import RemoteCaller
from orrery.apiserver.requests import is_true
from orrery.apiserver.storage.store import Storage
from orrery.apiserver.verbs import writing
from orrery.apiserver.verbs.reading import announce
from orrery.apiserver.verbs.writing import WritePath
from orrery.kernel import Address, Channel, RpcError, RpcFailure, Stream, StreamEnded, relay
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.streams import ERROR
from orrery.machinery.objects import Document, dig, name_of, namespace_of, node_name_of
from orrery.machinery.resources import NODES
from orrery.machinery.validation.causes import forbidden, not_supported
from orrery.machinery.wire import ApiResponse, StatusError

KUBELET_PORT = 10250
COMMANDS = ("exec", "attach", "portforward")
STREAMS = (*COMMANDS, "log")
TEXT = {"Content-Type": "text/plain"}
SPLIT_STREAMS_GATE = "PodLogsQuerySplitStreams"

_FLAGS = ("stdin", "stdout", "stderr", "tty")
_NUMBERS = ("sinceSeconds", "tailLines", "limitBytes")
_LOG_STREAMS = ("All", "Stderr", "Stdout")


async def log(writes: WritePath, caller: RemoteCaller, exchange: Exchange) -> ApiResponse:
    """``GET pods/NAME/log`` without follow. Raises StatusError 400, 404, 500."""
    address, body = await _kubelet_request(writes.registry.storage, writes.features, exchange)
    channel = caller.dial_kubelet(address)
    try:
        return ApiResponse(200, await channel.call(_title(address, "containerLogs", body), body), TEXT)
    except RpcError as error:
        raise _failure(address, "containerLogs", body, error) from None
    finally:
        channel.close()


async def refuse(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """A command needs a stream. The Pod is checked first, because kubectl prints the answer to its second attempt."""
    await _admit(writes, exchange)
    await _kubelet_request(writes.registry.storage, writes.features, exchange)
    raise StatusError.bad_request("Upgrade request required")


async def _admit(writes: WritePath, exchange: Exchange) -> None:
    """Admission sees a command as operation CONNECT, with its options. Raises StatusError 403."""
    await may_create(writes.authorizer, exchange)
    subresource, content = exchange.resource.subresource(exchange.info.subresource), exchange.request.body
    assert subresource is not None
    options: Document = {"kind": subresource.kind, "apiVersion": "v1"}
    if exchange.info.subresource == "portforward":
        ports = content.get("ports") if isinstance(content, dict) else None
        options |= {"ports": ports} if ports else {}
    else:
        options |= {flag: is_true(exchange.query(flag)) for flag in _FLAGS if exchange.query(flag)}
        if exchange.query("container"):
            options["container"] = exchange.query("container")
        if isinstance(content, dict) and content.get("command"):
            options["command"] = [str(word) for word in content["command"]]
    await writing.admit(writes.admission, exchange, CONNECT, options)


class PodStream:
    """An open stream from the kubelet to the client."""

    def __init__(self, channel: Channel, stream: Stream, first: Any) -> None:
        self._channel = channel
        self._stream = stream
        self._first = first

    async def relay(self, exchange: Exchange) -> None:
        """Forwards every message until the kubelet or the client ends the stream."""
        kind, call = exchange.info.subresource, exchange.call
        try:
            if kind in COMMANDS:
                await relay(exchange.process, call, self._stream, kind, quiet=is_true(exchange.query("tty")))
                return
            item = self._first
            while item is not None:
                call.push(kind, item)
                item = await self._stream.next()
        except RpcError as error:
            if kind in COMMANDS and not isinstance(error, StreamEnded):  # the kubelet is lost
                call.push(kind, {"channel": ERROR, "data": StatusError.internal_error(str(error)).status})
        finally:
            self._stream.close()
            self._channel.close()


async def begin(writes: WritePath, caller: RemoteCaller, exchange: Exchange) -> PodStream:
    """Opens the stream. Refusals of the kubelet are raised before the client gets an answer. Raises StatusError."""
    info = exchange.info
    resource = exchange.resource
    declared = resource.subresource(info.subresource)
    if declared is None or info.verb not in declared.verbs:
        raise StatusError.method_not_allowed(resource, info.verb)
    if info.subresource in COMMANDS:
        await _admit(writes, exchange)
    address, body = await _kubelet_request(writes.registry.storage, writes.features, exchange)
    kind = info.subresource
    verb = {"log": "containerLogs", "portforward": "portForward"}.get(kind, kind)
    if kind in COMMANDS:
        body |= {"stream": kind, "stdin": is_true(exchange.query("stdin")), "tty": is_true(exchange.query("tty"))}
    if kind == "exec":
        content = exchange.request.body
        command = content.get("command") if isinstance(content, dict) else None
        if not command:
            raise StatusError.bad_request("you must specify at least one command for the container")
        body["command"] = [str(word) for word in command]
    channel = caller.dial_kubelet(address)
    try:
        stream = await channel.stream(_title(address, verb, body), body)
        return PodStream(channel, stream, await stream.next())
    except StreamEnded:
        return PodStream(channel, stream, None)
    except RpcError as error:
        channel.close()
        raise _failure(address, verb, body, error) from None


async def _kubelet_request(
    storage: Storage, features: frozenset[str], exchange: Exchange
) -> tuple[Address, dict[str, Any]]:
    """The kubelet's address and the body of the request to it. Raises StatusError."""
    info = exchange.info
    announce(exchange, cached=False)
    only = _log_stream(features, exchange) if info.subresource == "log" else ""
    pod = await storage.get(exchange.resource, info.namespace, info.name)
    if pod is None:
        raise StatusError.not_found(exchange.resource, info.name)
    container = _container(exchange, pod)
    node_name = assigned_node(pod)
    node = await storage.get(NODES, "", node_name)
    if node is None:
        raise StatusError.not_found(NODES, node_name)
    addresses = dig(node, "status", "addresses", default=())
    ip = next((one["address"] for one in addresses if one.get("type") == "InternalIP"), node_name)
    body: dict[str, Any] = {"namespace": namespace_of(pod), "pod": name_of(pod), "container": container}
    for field in _NUMBERS:
        text = exchange.query(field)
        if text:
            if not is_decimal(text.lstrip("-")):
                raise StatusError.bad_request(f'strconv.ParseInt: parsing "{text}": invalid syntax')
            body[field] = int(text)
    for field in ("previous", "timestamps"):
        if is_true(exchange.query(field)):
            body[field] = True
    if only:
        body["logStream"] = only
    return Address(ip, KUBELET_PORT), body


def assigned_node(pod: Document) -> str:
    """The node whose kubelet answers for a Pod. Raises StatusError 400."""
    if name := node_name_of(pod):
        return name
    raise StatusError.bad_request(f"pod {name_of(pod)} does not have a host assigned")


def _log_stream(features: frozenset[str], exchange: Exchange) -> str:
    """The only stream whose lines the client wants, "stdout" or "stderr"; "" for both. Raises StatusError 422."""
    wanted = exchange.query("stream")
    if wanted in ("", "All") or SPLIT_STREAMS_GATE not in features:
        return ""
    causes = [] if wanted in _LOG_STREAMS else [not_supported("stream", wanted, _LOG_STREAMS)]
    if exchange.query("tailLines"):
        causes.append(forbidden("[]", "`tailLines` and specific `stream` are mutually exclusive for now"))
    if causes:
        raise StatusError.invalid_kind("", "PodLogOptions", exchange.info.name, causes)
    return wanted.lower()


def _container(exchange: Exchange, pod: Document) -> str:
    spec = pod.get("spec") or {}
    names = [str(one["name"]) for one in spec.get("containers") or ()]
    others = [*(spec.get("initContainers") or ()), *(spec.get("ephemeralContainers") or ())]
    every = [*names, *(str(one["name"]) for one in others)]
    wanted = exchange.query("container")
    if wanted:
        if wanted not in every:
            raise StatusError.bad_request(f"container {wanted} is not valid for pod {exchange.info.name}")
        return wanted
    if len(names) != 1 and exchange.info.subresource != "portforward":
        raise StatusError.bad_request(
            f"a container name must be specified for pod {exchange.info.name}, choose one of: [{' '.join(names)}]"
        )
    return names[0]


def _title(address: Address, verb: str, body: dict[str, Any]) -> str:
    method = "GET" if verb == "containerLogs" else "POST"
    return f"{method} /{verb}/{body['namespace']}/{body['pod']}/{body['container']}"


def _failure(address: Address, verb: str, body: dict[str, Any], error: RpcError) -> StatusError:
    if isinstance(error, RpcFailure) and not is_tunnel_failure(error):
        if error.code == "BadRequest":
            return StatusError.bad_request(error.message)
        if error.code == "Unauthorized" and verb == "containerLogs":
            why = f"the server has asked for the client to provide credentials ( pods/log {body['pod']})"
            return StatusError.of(401, "Unauthorized", why)
        if error.code == "Unauthorized":
            return StatusError.internal_error(f"unable to upgrade connection: {error.message}")
        return StatusError.internal_error(error.message)
    path = _title(address, verb, body).partition(" ")[2]
    method = "Get" if verb == "containerLogs" else "Post"
    why = f'{method} "https://{address.host}:{address.port}{path}": {error}'
    if is_tunnel_failure(error) and method == "Post":
        return StatusError.internal_error(f"error sending request: {why}")
    return StatusError.of(500, "", why)
