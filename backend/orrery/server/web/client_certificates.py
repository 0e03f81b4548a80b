"""Client certificates on the Kubernetes port, where clients need none.

Like kube-apiserver, the port accepts every certificate at first: if it is not valid, the request is answered 401. The
simulated API server decides that, at the cluster's time.

Python's ssl only accepts certificates of an authority that it trusts. So each connection has a context of its own,
which trusts the certificate that the client sends. The client still has to prove that it has the key.
"""

import ssl
from collections.abc import Callable
from typing import Any

import uvicorn

from orrery.server.web.idle_connections import IdleTimeoutProtocol

CERTIFICATE = "orrery.client_certificate"  # in the scope of a request, as PEM
_IGNORE_TIME, _ONLY_THIS_ONE = 0x200000, 0x80000  # X509_V_FLAG_NO_CHECK_TIME, X509_V_FLAG_PARTIAL_CHAIN
_CERTIFICATE_MESSAGE = 11  # of a TLS handshake (RFC 8446)
_OBSERVER = "_msg_callback"  # of an SSLContext, meant for debugging: sees each message before OpenSSL judges it


def accept_certificates(config: uvicorn.Config, make: Callable[[], ssl.SSLContext]) -> ssl.SSLContext:
    """The server's TLS settings, with client certificates."""

    def for_connection() -> ssl.SSLContext:
        context = make()
        if hasattr(context, _OBSERVER):
            context.verify_mode = ssl.CERT_OPTIONAL
            context.verify_flags = ssl.VerifyFlags(context.verify_flags | _IGNORE_TIME | _ONLY_THIS_ONE)
            setattr(context, _OBSERVER, _trust)
        return context

    def begin(connection: ssl.SSLObject, name: str | None, shared: ssl.SSLContext) -> None:
        connection.context = for_connection()

    context = for_connection()
    context.sni_callback = begin  # called when a client connects, before its certificate arrives
    return context


def _trust(connection: Any, direction: str, version: int, kind: int, message: int, data: bytes) -> None:
    """Trusts the first certificate in a client's message, in this connection."""
    if direction != "read" or message != _CERTIFICATE_MESSAGE or len(data) < 8:
        return
    start = 5 + data[4] if version >= ssl.TLSVersion.TLSv1_3 else 4  # after the header, and the request's context
    size = int.from_bytes(data[start + 3 : start + 6], "big")
    certificate = data[start + 6 : start + 6 + size]
    if certificate:
        try:
            connection.context.load_verify_locations(cadata=certificate)
        except ssl.SSLError:
            pass  # it is no certificate: OpenSSL ends the handshake


class CertificateProtocol(IdleTimeoutProtocol):
    """Gives the client's certificate to the application."""

    def connection_made(self, transport: Any) -> None:
        super().connection_made(transport)
        connection = transport.get_extra_info("ssl_object")
        found = connection.getpeercert(binary_form=True) if connection is not None else None
        if found:
            text, make_stream = ssl.DER_cert_to_PEM_cert(found), self.ws_protocol_class

            def stream(**options: Any) -> Any:
                protocol: Any = make_stream(**options)  # type: ignore[misc]
                protocol.app = _with_certificate(protocol.app, text)
                return protocol

            self.app = _with_certificate(self.app, text)
            self.ws_protocol_class = stream  # type: ignore[assignment]


def _with_certificate(application: Any, text: str) -> Any:
    async def call(scope: Any, receive: Any, send: Any) -> None:
        await application({**scope, CERTIFICATE: text}, receive, send)

    return call
