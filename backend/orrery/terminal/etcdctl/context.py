"""What every subcommand of etcdctl receives."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field

from orrery.cluster import pki
from orrery.etcd import errors
from orrery.etcd.auth.errors import auth_not_enabled
from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.auth import Authenticate
from orrery.etcd.requests.header import Secret
from orrery.etcd.server.membership import LOOPBACK
from orrery.etcd.server.tls import CLOSED, PLAINTEXT, certificate_of
from orrery.kernel import Address, Certificate
from orrery.machinery.digits import is_decimal
from orrery.machinery.etcd_ports import CLIENT_PORT
from orrery.machinery.pki.handshake import readable
from orrery.machinery.pki.pem_files import is_key_of
from orrery.terminal.command import Invocation
from orrery.terminal.go_flags import duration_ns
from orrery.terminal.host_files import HostFiles
from orrery.userland.options import ParsedOptions, UsageError

ERROR, INVALID_INPUT, BAD_FEATURE, INTERRUPTED, BAD_ARGUMENTS = 1, 3, 4, 5, 128  # exit codes of etcdctl
PASSING = (errors.UNAVAILABLE, errors.UNKNOWN, errors.DEADLINE_EXCEEDED)  # a watch tries again after these errors
ReadPem = Callable[[str], str | None]
"""The text of a file with a certificate or a key; None if there is none."""


class CommandError(Exception):
    """Ends the command with this exit code and error."""

    def __init__(self, code: int, text: str) -> None:
        super().__init__(text)
        self.code = code


@dataclass(frozen=True, slots=True)
class EtcdEndpoint:
    """One endpoint: its text, and its address."""

    text: str
    address: Address


@dataclass(slots=True)
class EtcdctlContext:
    invocation: Invocation
    options: ParsedOptions
    endpoints: tuple[EtcdEndpoint, ...]
    arguments: list[str]  # after the subcommand
    files: HostFiles
    read_pem: ReadPem
    name: str = ""  # of the subcommand
    _token: str = ""
    _clients: list[Client] = field(default_factory=list)

    @property
    def timeout_ns(self) -> int:
        return duration_ns(self.options, "command-timeout", "5s")

    @property
    def output(self) -> str:
        return self.options.last("write-out", "simple")

    def client(self, endpoint: EtcdEndpoint | None = None) -> Client:
        """A client for all endpoints, or for one. It is closed with the command."""
        client = self.client_of_its_own(endpoint)
        self._clients.append(client)
        return client

    def client_of_its_own(self, endpoint: EtcdEndpoint | None = None) -> Client:
        """A client that the caller must close."""
        endpoints, certificate = self.endpoints if endpoint is None else (endpoint,), self._certificate()
        is_plain = endpoints[0].text.startswith("http://")  # the first one decides for all
        return Client(
            self.invocation.process, [each.address for each in endpoints], request_timeout_ns=self.timeout_ns,
            certificate=PLAINTEXT if is_plain else certificate, token=self._token,
        )

    async def log_in(self) -> None:
        """With --user, gets the token that all later requests carry. Raises UsageError, EtcdError."""
        user, password = self.options.last("user"), self.options.last("password")
        name, _, password = (user, "", password) if password else user.partition(":")
        if name and not password:
            raise UsageError("asking for a password is not simulated: use --user NAME:PASSWORD")
        try:
            self._token = (await self.client().ask(Authenticate(name, Secret(password)))).token if name else ""
        except EtcdError as error:
            if error.message != auth_not_enabled().message:
                raise

    def _certificate(self) -> Certificate | None:
        """The certificate that --cert names; with --cacert alone none; without both that of the terminal. Raises
        UsageError if the files do not fit."""
        path, key, authority = (self.options.last(flag) for flag in ("cert", "key", "cacert"))
        if bool(path) != bool(key):
            raise UsageError(f"KeyFile and CertFile must both be present[key: {key}, cert: {path}]")
        if not path and not authority:
            is_plain = "insecure-transport" in self.options
            return PLAINTEXT if is_plain else pki.terminal_certificate(self.invocation.process.kernel)
        text, key_text, trusted = (self._pem(given) if given else "" for given in (path, key, authority))
        shown = readable(text)
        if (path and shown is None) or (authority and readable(trusted) is None):
            raise UsageError("tls: failed to find any PEM data in certificate input")
        if shown is not None and not is_key_of(shown, key_text):
            raise UsageError("tls: private key does not match public key")
        return certificate_of(text, "" if "insecure-skip-tls-verify" in self.options else trusted)

    def _pem(self, path: str) -> str:
        text = self.read_pem(path)
        if text is None:
            raise UsageError(f"open {path}: no such file or directory")
        return text

    def close(self) -> None:
        """Close all connections of the command."""
        for client in self._clients:
            client.close()

    def print(self, text: str) -> None:
        self.invocation.stdout(text + "\n")

    def flow(self, kind: str, title: str, subject: str) -> None:
        """Start a flow for the request; the page follows writes, but not reads."""
        self.invocation.process.start_flow(kind=kind, title=title, subject=subject)


def endpoints_of(options: ParsedOptions, host: str) -> tuple[EtcdEndpoint, ...]:
    """The given endpoints; without any, the member on this host."""
    given = ",".join(options.all("endpoints")).strip(", ") or f"127.0.0.1:{CLIENT_PORT}"
    return tuple(endpoint_of(text.strip(), host) for text in given.split(",") if text.strip())


def endpoint_of(text: str, host: str) -> EtcdEndpoint:
    bare = text.partition("://")[2] or text
    name, _, port = bare.rstrip("/").partition(":")
    if port and not is_decimal(port):
        raise UsageError(f"invalid endpoint {text!r}")
    where = host if name in (*LOOPBACK, "0.0.0.0") else name
    return EtcdEndpoint(text, Address(where, int(port or CLIENT_PORT)))


def error_text(error: EtcdError) -> str:
    """How etcdctl reports an error: an unreachable member is an exceeded deadline."""
    reason = error.message.partition("desc = ")[2]
    if reason == CLOSED:
        return f'context deadline exceeded: latest balancer error: connection error: desc = "{reason}"'
    if "tls: " in error.message:
        return _handshake_failed(reason)
    if "desc = " in error.message and "etcdserver" not in error.message:
        return "context deadline exceeded"
    return error.message


def _handshake_failed(reason: str) -> str:
    return (
        'context deadline exceeded: latest balancer error: connection error: desc = "transport: authentication '
        f'handshake failed: {reason}"'
    )
