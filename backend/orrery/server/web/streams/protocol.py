"""uvicorn's websocket protocol, with what kubectl needs."""

from typing import Any

from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol


class StreamProtocol(WebSocketsSansIOProtocol):
    """The library `websockets` refuses `SPDY/3.1+portforward.k8s.io`, because a subprotocol must not contain a slash.
    And uvicorn logs an error for each websocket that is refused with an answer, as if there had been none."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.conn.process_subprotocol = lambda headers: None  # type: ignore[method-assign]  # the application chooses

    async def send(self, message: Any) -> None:
        await super().send(message)
        if message["type"] == "websocket.http.response.body" and not message.get("more_body"):
            self.handshake_complete = True
