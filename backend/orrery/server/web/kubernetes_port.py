"""The server of the Kubernetes port, and its certificate."""

import socket
from collections.abc import Sequence

import uvicorn

from orrery.server.web.access.hosts import EVERY_ADDRESS, LOOPBACK_NAMES
from orrery.server.web.client_certificates import CertificateProtocol, accept_certificates
from orrery.server.web.entrance import PlainServer, WaitingApp
from orrery.server.web.pki import Credentials, credentials, state_folder
from orrery.server.web.streams.protocol import StreamProtocol

CLUSTER_NAMES = ("kubernetes", "kubernetes.default", "kubernetes.default.svc")
MAX_STREAM = 1 << 20  # bytes of one frame of `kubectl exec` and `port-forward`
STREAM_PONG_S = 60.0  # kubectl does not answer while its output waits, for example for `less`


class ServerCertificate:
    """The certificate of the Kubernetes port. It is renewed when a client needs another name in it."""

    def __init__(self, names: list[str]) -> None:
        self._names = names
        self._config: uvicorn.Config | None = None
        self.credentials: Credentials = credentials(state_folder(), names)

    def used_by(self, config: uvicorn.Config) -> uvicorn.Config:
        self._config = config
        return config

    def cover(self, name: str) -> None:
        if name in self._names:
            return
        self._names = [*self._names, name]
        made = credentials(state_folder(), self._names)
        if self._config is not None and self._config.ssl is not None:
            self._config.ssl.load_cert_chain(made.certificate_file, made.key_file)  # for connections from now on


def kubernetes_server(app: WaitingApp, certificate: ServerCertificate) -> PlainServer:
    return PlainServer(certificate.used_by(uvicorn.Config(
        app, http=CertificateProtocol, interface="asgi3",
        log_level="warning", access_log=False, lifespan="off", ws=StreamProtocol, ws_max_size=MAX_STREAM,
        ws_per_message_deflate=False, ws_ping_timeout=STREAM_PONG_S,
        ssl_certfile=certificate.credentials.certificate_file, ssl_keyfile=certificate.credentials.key_file,
        timeout_graceful_shutdown=1, ssl_context_factory=accept_certificates,
    )))


def certificate_names(host: str, allowed_hosts: Sequence[str]) -> list[str]:
    """Returns this server's names. A certificate cannot contain a computer's name if that is in Hangul."""
    named = (*LOOPBACK_NAMES, *CLUSTER_NAMES, host, socket.gethostname(), *allowed_hosts)
    return [name for name in dict.fromkeys(named) if name.isascii() and name not in ("", *EVERY_ADDRESS)]
