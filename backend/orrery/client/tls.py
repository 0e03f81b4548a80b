"""TLS between components: a client that checks a server, and a server that checks its clients.

A client that wants to know the server, such as curl, sends a ``ClientHello`` and gets its answer. Components begin with
their first request, which names the host that they expect. To save them a round trip, the server's endpoint computes
their verdict on its certificate. A handshake is traced when the server sees a new certificate or verdict.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from orrery.client.events import TlsHandshake
from orrery.kernel import SECOND, Channel, Host, Process, RpcError, RpcFailure
from orrery.machinery.pki import tls, x509
from orrery.machinery.pki.authority import NAME, cluster_authority, self_signed
from orrery.machinery.pki.handshake import CLIENT, Handshake, readable
from orrery.machinery.time import format_time
from orrery.machinery.wire import ApiRequest

MAX_SEEN = 256  # handshakes that are not traced again
UNTRUSTED = "TLS handshake failed"  # the code of a call whose client does not accept the server's certificate


class TlsError(RpcError):
    """The handshake has failed. The text is that of a client written in Go."""


class AlertReceived(TlsError):
    """The server has ended the handshake; ``alert`` is what it says."""

    def __init__(self, alert: str) -> None:
        super().__init__(f"remote error: tls: {alert}")
        self.alert = alert


class Untrusted(TlsError):
    """The client does not accept the server's certificate."""


def untrusted(error: RpcFailure) -> RpcError:
    """The error of a failed call: Untrusted if the server's certificate was the reason."""
    return Untrusted(error.message) if error.code == UNTRUSTED else error


async def shake_hands(
    process: Process, channel: Channel, hello: tls.ClientHello, *, verify: bool = True
) -> tls.ServerHello:
    """Agrees on a version and a suite, and checks the server's certificate with the cluster's authority. Raises
    TlsError, and RpcError without an answer."""
    answer = await channel.call("TLS ClientHello", hello)
    if isinstance(answer, tls.TlsAlert):
        raise AlertReceived(answer.text)
    assert isinstance(answer, tls.ServerHello)
    if verify and (problem := _problem(process, answer.certificate, x509.SERVER_AUTH, hello.host)):
        raise Untrusted(f"{tls.UNVERIFIED}: {problem}")
    return answer


def client_problem(process: Process, certificate: str, authority: str = NAME) -> str:
    """Why a server does not accept a client's certificate (PEM) now, as its log says it; "" if it does."""
    shown, why = readable(certificate), _problem(process, certificate, x509.CLIENT_AUTH, authority=authority)
    if shown is None:
        return why
    why = why or ("" if shown.subject.common_name else "x509: certificate has no common name")
    return why and f"verifying certificate SN={shown.serial}, SKID=, AKID= failed: {why}"


def _problem(process: Process, certificate: str, purpose: str, host: str = "", authority: str = NAME) -> str:
    trusted = cluster_authority(process.kernel.seed, process.kernel.epoch_s, authority).pem
    return certificate_problem(process.host, certificate, trusted, purpose, host)


def certificate_problem(checker: Host, shown: str, trusted: str, purpose: str, host: str = "") -> str:
    """Why a machine does not accept a certificate now; "" if it does. See ``tls.problem``."""
    ahead_ns = checker.kernel.outside_ahead_ns
    return tls.problem(shown, trusted, checker.wall_ns(), purpose, host, outside_ahead_ns=ahead_ns)


class TlsEndpoint:
    """The TLS of a process that serves clients of the cluster's authority. ``certificate`` gives its own as PEM, when
    it is first needed; by default it signs one itself."""

    def __init__(
        self, process: Process, certificate: Callable[[], str] | None = None, policy: tls.TlsPolicy | None = None
    ) -> None:
        self._process = process
        self.certificate = certificate or partial(self_signed, process.kernel.seed, process.wall_ns() // SECOND)
        self._policy = policy or tls.TlsPolicy()
        self._seen: dict[str, tuple[str, ...]] = {}
        self._trusted_until_ns: dict[str, int] = {}  # by the name that clients expect
        self._events: dict[str | x509.CertificateSubject, int] = {}  # the last handshake, by what the client showed
        self._greetings: dict[str, int] = {}  # by peer: the handshake of a ClientHello that no request has followed

    def check_trust(self, peer: str, host: str) -> None:
        """Raises RpcFailure if a client that expects this host rejects the server's certificate. Clients are assumed
        to know the right time."""
        kernel = self._process.kernel
        if kernel.now_ns <= self._trusted_until_ns.get(host, -1):
            return
        epoch_ns, own = kernel.epoch_s * SECOND, self.certificate()
        trusted = cluster_authority(kernel.seed, kernel.epoch_s).pem
        ahead_ns = kernel.outside_ahead_ns
        why = tls.problem(own, trusted, epoch_ns + kernel.now_ns, x509.SERVER_AUTH, host, outside_ahead_ns=ahead_ns)
        if not why:
            shown = x509.certificate_in(own)
            until_ns = shown.not_after_s * SECOND - x509.clock_ahead_ns(shown, ahead_ns)
            _remember(self._trusted_until_ns, host, until_ns - epoch_ns)
            return
        why = f"{tls.UNVERIFIED}: {why}"
        if self._is_new(f"{peer} to {host}", own, why):
            self._process.log(f"http: TLS handshake error from {peer}: remote error: tls: bad certificate", "error")
            self._emit(Handshake(own, "", NAME, why, CLIENT, tls.ClientHello(host), self._policy))
        raise RpcFailure(UNTRUSTED, why)

    def handshake_of(self, peer: str, shown: str | x509.CertificateSubject) -> int:
        """The trace event of a request's handshake. ``shown``: the client's certificate as PEM, only the names in it,
        or "". All clients without a certificate have the same handshake, unless they began with a ClientHello."""
        if self._greetings and peer in self._greetings:
            greeting = self._greetings.pop(peer)
            if not shown:
                return greeting
        if shown not in self._events:
            certificate, subject = (shown, None) if isinstance(shown, str) else ("", shown)
            handshake = Handshake(self.certificate(), certificate, NAME, policy=self._policy, subject=subject)
            _remember(self._events, shown, self._emit(handshake))
        return self._events[shown]

    def answer(self, hello: tls.ClientHello, peer: str = "") -> tls.ServerHello | tls.TlsAlert:
        """Answers a client that has not shown a certificate."""
        handshake = Handshake(self.certificate(), authority=NAME, hello=hello, policy=self._policy)
        event = self._emit(handshake)
        chosen = handshake.chosen
        if isinstance(chosen, tls.TlsAlert):
            self._process.log(f"http: TLS handshake error: {chosen.reason}", "error")
            return chosen
        _remember(self._greetings, peer, event)
        return chosen._replace(certificate=handshake.server)

    def refusal(self, peer: str, certificate: str) -> str:
        """Why the certificate of a client is rejected; "" if it is accepted, or if the client has none."""
        why = client_problem(self._process, certificate) if certificate else ""
        if self._is_new(peer, certificate, why):
            self.trace(certificate, why)
        if why:
            self._process.log(f'"Unable to authenticate the request due to an error" err="{why}"', "error")
        return why

    def identified(self, peer: str, request: ApiRequest) -> ApiRequest:
        """The request with the user that its certificate names; with none if that is rejected."""
        if self.refusal(peer, request.certificate):
            return replace(request, user="", groups=())
        if not request.certificate:
            return request
        subject = x509.certificate_in(request.certificate).subject
        return replace(request, user=subject.common_name, groups=subject.organizations)

    def trace(self, certificate: str, refused: str = "") -> None:
        """Traces the handshake in which a client showed this certificate. It succeeds also if that is ``refused``:
        servers of Kubernetes check it afterwards, and answer 401."""
        if self._process.tracing and (not certificate or readable(certificate)):
            handshake = Handshake(self.certificate(), certificate, NAME, policy=self._policy)
            _remember(self._events, certificate, self._emit(handshake, unauthorized=refused))

    def trace_call(self, handshake: Handshake) -> None:
        """Traces a handshake in which this process was the client, unless it is as the last one with that host."""
        host = handshake.hello.host
        if self._is_new(f"{host} {handshake.authority}", handshake.server, handshake.refused):
            self._emit(handshake, host)

    def _is_new(self, peer: str, certificate: str, refused: str) -> bool:
        """Connections are kept open, so only another certificate or verdict means another handshake."""
        now = (certificate, refused.partition(": current time")[0])
        if self._seen.get(peer) == now:
            return False
        _remember(self._seen, peer, now)
        return True

    def _emit(self, handshake: Handshake, server: str = "", unauthorized: str = "") -> int:
        if not self._process.tracing:
            return 0
        shown, chosen = readable(handshake.client), handshake.chosen
        version, suite, refused = (
            ("", "", chosen.reason) if isinstance(chosen, tls.TlsAlert) else (*chosen[:2], handshake.refused)
        )
        subject = shown.subject if shown else handshake.subject
        event = TlsHandshake(
            client=subject.common_name if subject else "", authority=shown.issuer if shown else "",
            expires=format_time(shown.not_after_s * SECOND) if shown else "", version=version, cipher=suite,
            refused=refused or unauthorized, messages=handshake.messages, server=server,
        )
        return self._process.emit(event, follow=False)


def _remember[K, V](known: dict[K, V], key: K, value: V) -> None:
    if len(known) >= MAX_SEEN:
        known.clear()
    known[key] = value
