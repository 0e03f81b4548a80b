"""The server's event loop, and the check that its ports are free."""

import asyncio
import socket
import sys
from typing import Any

if sys.platform == "win32":
    CLIENT_HAS_LEFT = (64, 121, 1236, 10053, 10054)  # Windows' codes for a reset, timed-out or aborted connection

    def _has_client_left(error: object) -> bool:
        return isinstance(error, OSError) and error.winerror in CLIENT_HAS_LEFT

    class _PersistentProactor(asyncio.IocpProactor):
        """Keeps accepting if a client leaves while it is being accepted. asyncio would close the listening port."""

        def accept(self, listener: socket.socket) -> asyncio.Future[Any]:
            return asyncio.ensure_future(self._accept_next(listener))

        async def _accept_next(self, listener: socket.socket) -> Any:
            while True:
                try:
                    return await super().accept(listener)
                except OSError as error:
                    if not _has_client_left(error):
                        raise

    def _report(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
        if not _has_client_left(context.get("exception")):
            loop.default_exception_handler(context)

    def new_event_loop() -> asyncio.AbstractEventLoop:
        """Returns a loop that treats a vanished client as routine, as it is when phones join over Wi-Fi."""
        loop = asyncio.ProactorEventLoop(_PersistentProactor())
        loop.set_exception_handler(_report)
        return loop
else:
    new_event_loop = asyncio.new_event_loop


def check_free(host: str, port: int) -> None:
    """Raises OSError if a server cannot listen at this address, and socket.gaierror if the host is unknown."""
    # Windows and macOS allow 0.0.0.0 while another program has 127.0.0.1, but that program would get the local browser.
    for name in (host, "127.0.0.1") if host == "0.0.0.0" else (host,):
        family, kind, protocol, _, address = socket.getaddrinfo(name, port, type=socket.SOCK_STREAM)[0]
        with socket.socket(family, kind, protocol) as probe:
            if sys.platform != "win32":  # there, the option would allow a port that is in use
                probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind(address)
