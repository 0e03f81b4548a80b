"""Calls extenders over HTTP on the cluster's network, and lets an extender bind Pods.

Source: kube-scheduler ``extender.go`` (send, Bind); error texts are those of Go's HTTP client.
"""

from __future__ import annotations

from collections.abc import Sequence
from urllib.parse import urlsplit

from orrery.kernel import SECOND, Address, Channel, ConnectionRefused, DeadlineExceeded, Process, RpcError
from orrery.machinery.objects import node_name_of
from orrery.machinery.resources import PODS
from orrery.machinery.wire import ApiResponse
from orrery.scheduler.config import ExtenderConfig
from orrery.scheduler.extenders import ExtenderReply, ExtenderRequest, is_interested
from orrery.scheduler.framework import SKIP, SUCCESS, BindPlugin, Handle, Status, failure
from orrery.scheduler.state.nodeinfo import PodInfo

PROTOCOL = "traffic"  # as between Pods
BINDING_SEEN_NS = 30 * SECOND  # until the watch shows an extender's binding


class ExtenderClient:
    """Sends questions to extenders; ``ask`` never raises."""

    def __init__(self, process: Process) -> None:
        self._process = process
        self._channels: dict[Address, Channel] = {}

    async def ask(self, question: ExtenderRequest) -> ExtenderReply:
        url, extender = urlsplit(question.url), question.extender
        address = Address(url.hostname or "", url.port or (443 if url.scheme == "https" else 80))
        channel = self._channels.get(address)
        if channel is None:
            channel = self._channels[address] = self._process.dial(address, protocol=PROTOCOL)
        try:
            answer = await channel.call(f"POST {url.path}", question.body, timeout_ns=extender.timeout_ns)
        except DeadlineExceeded:
            late = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
            return ExtenderReply(error=f'Post "{question.url}": {late}')
        except ConnectionRefused:
            refused = f"dial tcp {address.host}:{address.port}: connect: connection refused"
            return ExtenderReply(error=f'Post "{question.url}": {refused}')
        except RpcError as error:
            return ExtenderReply(error=f'Post "{question.url}": {error}')
        if not isinstance(answer, ApiResponse):
            return ExtenderReply(document=answer)
        if not answer.ok:
            return ExtenderReply(
                error=f"failed {question.path} with extender at URL {question.url}, code {answer.code}"
            )
        return ExtenderReply(document=answer.body)


class ExtenderBinder(BindPlugin):
    """A Bind plugin for Pods that an extender binds."""

    name = "Extender"

    def __init__(self, extenders: Sequence[ExtenderConfig], client: ExtenderClient) -> None:
        self.extenders = [each for each in extenders if each.bind_verb]
        self._client = client

    async def bind(self, pod: PodInfo, node_name: str, handle: Handle) -> Status:
        for extender in self.extenders:
            if not is_interested(extender, pod):
                continue
            problem = await self._bind(extender, pod, node_name, handle)
            if not problem:
                return SUCCESS
            problem = f'extender "{extender.url_prefix}" did not bind it: {problem}'
            if not extender.ignorable:
                return failure(problem)
            handle.log(f"{problem}; it is ignorable, and was skipped", "warning")
        return SKIP

    async def _bind(self, extender: ExtenderConfig, pod: PodInfo, node_name: str, handle: Handle) -> str:
        """The error; "" if the Pod is bound."""
        body = {"PodName": pod.name, "PodNamespace": pod.namespace, "PodUID": pod.uid, "Node": node_name}
        reply = await self._client.ask(ExtenderRequest(extender, extender.bind_verb, body))
        if reply.error:
            return reply.error
        reply_body = reply.document if isinstance(reply.document, dict) else {}
        error = next((str(value) for key, value in reply_body.items() if key.lower() == "error" and value), "")
        if error:
            return error
        pods = handle.watch(PODS)

        def is_seen() -> bool:
            stored = pods.get(pod.namespace, pod.name)
            return stored is None or bool(node_name_of(stored))

        if await handle.until(is_seen, BINDING_SEEN_NS):
            return ""
        return f"it reported success, but {BINDING_SEEN_NS // SECOND} s later the Pod has no node"
