"""Closes connections that send no request: each uses a file descriptor, and a process has only a few thousand."""

import asyncio
from typing import Any

from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

FIRST_REQUEST_S = 30.0  # a client must have sent the headers of its first request by then


class IdleTimeoutProtocol(HttpToolsProtocol):
    """uvicorn's HTTP protocol with a timeout for the first request. For later requests uvicorn has its own: five
    seconds."""

    def connection_made(self, transport: Any) -> None:
        super().connection_made(transport)
        self._first: asyncio.TimerHandle = self.loop.call_later(FIRST_REQUEST_S, self._close_if_idle)

    def connection_lost(self, exc: Exception | None) -> None:
        self._first.cancel()
        super().connection_lost(exc)
        self._unset_keepalive_if_required()  # after a reset, uvicorn leaves its timer, which keeps the connection

    def handle_websocket_upgrade(self) -> None:
        self._first.cancel()  # another protocol takes over
        super().handle_websocket_upgrade()

    def _unsupported_upgrade_warning(self) -> None:
        """Logs nothing: the application answers `kubectl exec`, and uvicorn's advice to install a package is wrong."""

    def _close_if_idle(self) -> None:
        if self.cycle is None:
            self.transport.abort()
