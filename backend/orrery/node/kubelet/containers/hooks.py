"""Runs postStart and preStop hooks (``pkg/kubelet/lifecycle/handlers.go``)."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from orrery.kernel import SECOND, RpcError, sleep
from orrery.node.cri import ContainerStatus
from orrery.node.kubelet.runtime import Runtime
from orrery.node.kubelet.view import Container, Pod

Get = Callable[[Pod, Container, Mapping[str, Any]], Awaitable[str]]


class HookFailed(Exception):
    """The message is what the kubelet logs."""


class Hooks:
    """``get`` sends an HTTP request to a container and returns why there was no answer; "" if there was one."""

    def __init__(self, runtime: Runtime, get: Get) -> None:
        self._runtime = runtime
        self._get = get

    async def run(self, pod: Pod, container: Container, status: ContainerStatus, hook: Mapping[str, Any]) -> None:
        """Runs a ``postStart`` or ``preStop`` hook. Raises HookFailed."""
        if hook.get("sleep") is not None:
            await sleep(int(hook["sleep"].get("seconds") or 0) * SECOND)
        elif hook.get("exec"):
            await self._exec(status, [str(word) for word in hook["exec"].get("command") or ()])
        elif hook.get("httpGet"):
            if problem := await self._get(pod, container, hook["httpGet"]):
                raise HookFailed(problem)
        else:  # the API accepts tcpSocket
            raise HookFailed("invalid handler: tcpSocket")

    async def _exec(self, status: ContainerStatus, command: list[str]) -> None:
        try:
            reply = await self._runtime.call("ExecSync", timeout_ns=None, container_id=status.id, command=command)
        except RpcError as error:
            raise HookFailed(str(error)) from None
        if reply["exit_code"]:
            raise HookFailed(f"command '{' '.join(command)}' exited with {reply['exit_code']}: {reply['errors']}")
