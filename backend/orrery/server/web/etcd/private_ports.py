"""The private connections between the members' ports and their gRPC servers.

They are Unix sockets in a private folder. Without those, they are loopback ports with mutual TLS, so that gRPC decodes
nothing from a client that lacks this process's key.
"""

import asyncio
import ssl
import tempfile
from functools import cached_property
from pathlib import Path
from typing import Any

import grpc

from orrery.server.web.etcd.protocol_mux import Connect
from orrery.server.web.pki import self_signed
from orrery.system import connections
from orrery.system.connections import LOOPBACK


class PrivatePorts:
    def __init__(self) -> None:
        self._folder: tempfile.TemporaryDirectory[str] | None = None

    def add(self, server: Any, name: str) -> Connect:
        """Gives a gRPC server a private port, and returns the function that connects to it."""
        loop = asyncio.get_running_loop()
        if connections.HAS_UNIX_SOCKETS:
            self._folder = self._folder or tempfile.TemporaryDirectory(prefix="orrery-etcd-")
            path = f"{self._folder.name}/{name}"
            server.add_insecure_port(f"unix:{path}")
            return lambda protocol: loop.create_unix_connection(lambda: protocol, path)
        credentials, context = self._tls
        port = server.add_secure_port(f"{LOOPBACK}:0", credentials)
        return lambda protocol: loop.create_connection(lambda: protocol, LOOPBACK, port, ssl=context)

    def close(self) -> None:
        if self._folder is not None:
            self._folder.cleanup()

    @cached_property
    def _tls(self) -> tuple[Any, ssl.SSLContext]:
        """The server's credentials and the client's context, which share one certificate and trust no other."""
        certificate, key = self_signed(LOOPBACK)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(cadata=certificate.decode())
        context.set_alpn_protocols(["h2"])
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:  # ssl reads keys only from files
            file = Path(folder, "client.pem")
            file.write_bytes(certificate + key)
            context.load_cert_chain(file)
        return grpc.ssl_server_credentials([(key, certificate)], certificate, require_client_auth=True), context
