"""Mutual TLS: a member accepts only connections with a valid X.509 certificate of its trusted authority.

A client's certificate (--client-cert-auth, --trusted-ca-file) also names its user, if authentication is enabled and the
request has no token. A peer's certificate (--peer-client-cert-auth) must be valid for the host that it connects from. A
rejected caller only sees the alert, as in TLS; the member's log and the trace give the reason
(client/pkg/transport/listener.go). Open connections stay open when a certificate expires.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from orrery.etcd.events import EtcdHandshake
from orrery.kernel import SECOND, Certificate, End, Process
from orrery.machinery.pki import tls, x509
from orrery.machinery.pki.handshake import CLIENT, NO_CERTIFICATE, SERVER, Handshake, alert, readable

PLAINTEXT = Certificate("", "")  # for a client that does not use TLS
NOT_TLS = "tls: first record does not look like a TLS handshake"
CLOSED = "error reading server preface: EOF"  # what such a client sees
UNKNOWN_AUTHORITY = f"{tls.UNVERIFIED}: {tls.UNKNOWN_AUTHORITY}"
RETRY_NS = SECOND  # until a rejected peer connects again


@dataclass(frozen=True, slots=True)
class MemberTls:
    """The authorities that a member trusts for clients and for peers, as PEM. ``serving`` reads --cert-file, which
    etcd does for each connection. The certificate for peers is that of the member's process."""

    clients: str
    peers: str
    serving: Callable[[], str]


def certificate_of(pem: str, trusted: str = "") -> Certificate:
    """What a process with this certificate shows. ``trusted``: the authorities with which it checks servers."""
    shown = readable(pem)
    if shown is None:
        return Certificate("", "", pem=pem, trusted=trusted)
    subject = shown.subject
    return Certificate(subject.common_name, shown.issuer, subject.organizations, subject.hosts, pem, trusted)


class CertificateVerifier:
    """Checks the connections to the member on `process`. Without `trust` (http) all are accepted."""

    def __init__(self, process: Process, trust: MemberTls | None) -> None:
        self._process = process
        self._trust = trust
        # each peer with its last certificate, the error that it sees, and until when that holds
        self._peers: dict[str, tuple[Process, Certificate | None, str, int]] = {}

    def admit(self, end: End) -> str:
        """Check a client's connection; returns the error that it sees, or ""."""
        if self._trust is None:
            return ""
        peer = end.peer
        if peer.certificate is PLAINTEXT:
            self._trace("client", peer.process, Handshake("", refused=NOT_TLS))
            return CLOSED
        handshake = self._shake_hands(peer.process, peer.certificate, self._trust.serving(), self._trust.clients)
        self._trace("client", peer.process, handshake)
        return _error(handshake)

    def admit_peer(self, end: End) -> str:
        """Check a peer's connection; returns the error that it sees, or ""."""
        source = end.peer.process.id
        return "" if self.knows(source) else self._peers[source][2]

    def knows(self, source: str) -> bool:
        """Whether a peer's messages are accepted. An accepted one is checked again when it or this member restarts."""
        if self._trust is None:
            return True
        known = self._peers.get(source)
        if known is not None and known[0].certificate is known[1]:
            if not known[2]:
                return True
            if self._process.now_ns < known[3]:
                return False
        host, _, name = source.partition("/")
        process, own = self._process.kernel.hosts[host].processes[name], self._process.certificate
        certificate = process.certificate
        handshake = self._shake_hands(process, certificate, own.pem if own else "", self._trust.peers)
        if certificate is not None and not handshake.refused and not {host, process.host.ip} & {*certificate.names}:
            names = " ".join(f'"{one}"' for one in certificate.names if not tls.is_address(one))
            handshake = handshake._replace(refused=f'tls: "{process.host.ip}" does not match any of DNSNames [{names}]')
        error = _error(handshake)
        if known is None or known[1] is not certificate or bool(error) != bool(known[2]):
            self._trace("peer", process, handshake)
        self._peers[source] = process, certificate, error, self._process.now_ns + RETRY_NS
        return not error

    def _shake_hands(self, caller: Process, shown: Certificate | None, own: str, trusted: str) -> Handshake:
        """First the caller checks the member's certificate, then the member the caller's, each by its own clock."""
        handshake = Handshake(own, shown.pem if shown else "", x509.certificate_in(trusted).subject.common_name)
        problem = partial(tls.problem, outside_ahead_ns=caller.kernel.outside_ahead_ns)
        if shown is not None and shown.trusted:
            why = problem(own, shown.trusted, caller.wall_ns(), x509.SERVER_AUTH, self._process.host.ip)
            if why:
                return handshake._replace(refused=f"{tls.UNVERIFIED}: {why}", refuser=CLIENT)
        if not handshake.client:
            return handshake._replace(refused=NO_CERTIFICATE)
        why = problem(handshake.client, trusted, self._process.wall_ns(), x509.CLIENT_AUTH)
        return handshake._replace(refused=f"{tls.UNVERIFIED}: {why}") if why else handshake

    def _trace(self, role: str, caller: Process, handshake: Handshake) -> None:
        if self._process.tracing:
            shown, chosen, is_tls = readable(handshake.client), handshake.chosen, handshake.refused != NOT_TLS
            self._process.emit(EtcdHandshake(
                member=self._process.id, role=role, peer=caller.id, refused=handshake.refused,
                common_name=shown.subject.common_name if shown else "", authority=shown.issuer if shown else "",
                version=chosen.version if is_tls and isinstance(chosen, tls.ServerHello) else "",
                messages=handshake.messages if is_tls else (),
            ), follow=False)
        if handshake.refused:
            reason = handshake.refused if handshake.refuser == SERVER else _remote("")
            self._process.log(f'rejected connection from "{caller.id}" (error "{reason}", ServerName "")', "warning")


def _error(handshake: Handshake) -> str:
    """What the caller sees; "" if it is connected."""
    return handshake.refused if handshake.refuser == CLIENT or not handshake.refused else _remote(handshake.refused)


def _remote(reason: str) -> str:
    return f"remote error: tls: {alert(reason)[1]}"
