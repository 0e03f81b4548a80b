"""The base class of controllers that call the cloud's API."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.cluster.cloud.provider import PORT, PROTOCOL
from orrery.controllers.controller import Controller
from orrery.kernel import SECOND, Address
from orrery.machinery.objects import name_of, uid_of

HOST = "cloud"
_LIMIT_NS = 30 * SECOND


class CloudController(Controller):
    """Has the permissions of the manager itself."""

    account = None
    workers = 1

    def start(self) -> None:
        self._channel = self.process.dial(Address(HOST, PORT), protocol=PROTOCOL)

    async def call(self, kind: str, *, quiet: bool = False, **body: Any) -> Any:
        """Raises RpcFailure with the cloud's error, or another RpcError."""
        return await self._channel.call(kind, body, quiet=quiet, timeout_ns=_LIMIT_NS)

    def node_event(self, node: Mapping[str, Any], kind: str, reason: str, message: str) -> None:
        """Records an event about a Node."""
        reference = {"kind": "Node", "apiVersion": "v1", "name": name_of(node), "uid": uid_of(node)}
        self.recorder.event(reference, kind, reason, message)
