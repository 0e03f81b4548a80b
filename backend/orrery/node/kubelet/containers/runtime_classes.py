"""Finds the handler of a Pod's RuntimeClass: the runtime that starts its containers."""

from __future__ import annotations

from orrery.client import ApiClient
from orrery.kernel import RpcFailure
from orrery.machinery.objects import dig
from orrery.machinery.resources import RUNTIMECLASSES
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.view import Pod


async def handler_of(api: ApiClient, pod: Pod) -> str:
    """"" for a Pod without a RuntimeClass. Raises RpcError."""
    name = dig(pod, "spec", "runtimeClassName")
    if not name:
        return ""
    try:
        return str((await api.get(RUNTIMECLASSES, name)).get("handler") or "")
    except StatusError as error:
        raise RpcFailure("NotFound", f'RuntimeClass "{name}": {error}') from None
