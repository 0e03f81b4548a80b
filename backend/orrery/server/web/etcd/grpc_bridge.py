"""gRPC: a client's requests are passed on to the run, and the simulated member's answers back
(`orrery.runner.clients.etcd_requests`).
"""

import asyncio
import re
from collections.abc import AsyncIterator, Callable, Mapping
from typing import Any

import grpc

from orrery.etcd_api.calls import OK, CallMetadata
from orrery.etcd_api.messages import rpc_pb2
from orrery.etcd_api.methods import METHODS, Method
from orrery.etcd_api.wire import MalformedRequest
from orrery.server.branches.branch import Branch
from orrery.server.branches.connection import RunCall, RunLost
from orrery.server.web.access.log import note

MAX_REQUEST = (1536 + 512) << 10  # --max-request-bytes plus etcd's allowance for gRPC
CLUSTER = "/etcdserverpb.Cluster"
ETCD_CLIENT = "etcd client"  # etcd's ports ask nobody who they are
MAX_FRAME = 8 << 20  # larger than MAX_REQUEST, so that etcd's own error can be sent

_CODES = {re.sub(r"(?<!^)(?=[A-Z])", "_", name).upper(): name for name in (
    "Cancelled", "Unknown", "InvalidArgument", "DeadlineExceeded", "NotFound", "AlreadyExists", "PermissionDenied",
    "ResourceExhausted", "FailedPrecondition", "Aborted", "OutOfRange", "Unimplemented", "Internal", "Unavailable",
    "DataLoss", "Unauthenticated",
)}
CODES: Mapping[str, grpc.StatusCode] = {name: grpc.StatusCode[upper] for upper, name in _CODES.items()}

Message = Any
Context = Any


class GrpcBridge(grpc.GenericRpcHandler):  # type: ignore[misc]  # grpcio has no types
    """All methods of one member's server. `adapt` may change a message before it is sent."""

    def __init__(self, branch: Branch, member: str, adapt: Callable[[Message], object]) -> None:
        self._branch = branch
        self._member = member
        self._adapt = adapt

    def service(self, handler_call_details: Any) -> Any:
        name: str = handler_call_details.method
        sender = _sender(handler_call_details.invocation_metadata)
        method = METHODS.get(name)
        if method is None:
            return grpc.stream_stream_rpc_method_handler(_unknown(name))
        # grpc.aio checks whether a handler is a generator or a plain coroutine function.
        if method.shape == "both":

            async def stream(requests: AsyncIterator[bytes], context: Context) -> AsyncIterator[bytes]:
                async for item in self._stream(method, sender, requests, context):
                    yield item

            return grpc.stream_stream_rpc_method_handler(stream)

        async def answers(request: bytes, context: Context) -> AsyncIterator[bytes]:
            async for item in self._answers(method, sender, request, context):
                yield item

        async def answer(request: bytes, context: Context) -> bytes:
            found = [item async for item in answers(request, context)]
            return found[0]

        if method.shape == "answers":
            return grpc.unary_stream_rpc_method_handler(answers)
        return grpc.unary_unary_rpc_method_handler(answer)

    async def _answers(
        self, method: Method, sender: CallMetadata, request: bytes, context: Context
    ) -> AsyncIterator[bytes]:
        await _check(method, request, context, "grpc: error unmarshalling request: ")
        call = self._call(method, sender, request)
        try:
            async for item in self._relayed(method, call, context):
                yield item
        finally:
            call.cancel()

    async def _stream(
        self, method: Method, sender: CallMetadata, requests: AsyncIterator[bytes], context: Context
    ) -> AsyncIterator[bytes]:
        call = self._call(method, sender, None)

        async def take() -> None:
            async for request in requests:
                fault = _fault(method, request, "grpc: failed to unmarshal the received message ")
                if fault is not None:
                    call.give_up(list(fault))
                    return
                call.send(request)
            call.finish()

        taking = asyncio.ensure_future(take())
        try:
            async for item in self._relayed(method, call, context):
                yield item
        finally:
            taking.cancel()
            call.cancel()

    def _call(self, method: Method, sender: CallMetadata, request: bytes | None) -> RunCall:
        """`request`: None for a stream."""
        if method.writes:
            note(ETCD_CLIENT, f"{self._member} {method.name}")
        return self._branch.connection.call("etcd", {
            "member": self._member, "method": method.name, "request": request, "token": sender.token,
            "require_leader": sender.require_leader,
        }, ETCD_CLIENT)

    def _adapted(self, method: Method, data: bytes) -> bytes:
        """An answer for clients outside: those of the Cluster service contain addresses."""
        service, _, name = method.name.rpartition("/")
        if service != CLUSTER:
            return data
        message = getattr(rpc_pb2, f"{name}Response").FromString(data)
        self._adapt(message)
        adapted: bytes = message.SerializeToString()
        return adapted

    async def _relayed(self, method: Method, call: RunCall, context: Context) -> AsyncIterator[bytes]:
        try:
            async for data in call.items():
                yield self._adapted(method, data)
            code, text = call.ended.result()
        except RunLost:
            code, text = "Unavailable", "the simulated cluster is restarting"
        if code != OK:
            await context.abort(CODES.get(code, grpc.StatusCode.UNKNOWN), text)


async def _check(method: Method, request: bytes, context: Context, prefix: str) -> None:
    fault = _fault(method, request, prefix)
    if fault is not None:
        await context.abort(CODES[fault[0]], fault[1])


def _fault(method: Method, request: bytes, prefix: str) -> tuple[str, str] | None:
    """The error of a gRPC server in Go for bytes that it cannot read."""
    if len(request) > MAX_REQUEST:
        return "ResourceExhausted", f"grpc: received message larger than max ({len(request)} vs. {MAX_REQUEST})"
    try:
        method.parse(request)
    except MalformedRequest as error:
        return "Internal", f"{prefix}{error}"
    return None


def _sender(metadata: Any) -> CallMetadata:
    found = {key: value for key, value in metadata or () if isinstance(value, str)}
    return CallMetadata(found.get("token", ""), found.get("hasleader") == "true")


def _unknown(name: str) -> Callable[[Any, Context], Any]:
    service, slash, method = name.removeprefix("/").rpartition("/")
    known = any(each.startswith(f"/{service}/") for each in METHODS)
    code = grpc.StatusCode.UNIMPLEMENTED if slash else grpc.StatusCode.RESOURCE_EXHAUSTED
    text = f"unknown method {method} for service {service}" if known else f"unknown service {service}"
    if not slash:
        text = f'malformed method name: "{name}"'

    async def refuse(requests: Any, context: Context) -> AsyncIterator[bytes]:
        await context.abort(code, text)
        yield b""

    return refuse
