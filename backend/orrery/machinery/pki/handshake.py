"""The messages of a TLS handshake (RFC 8446, RFC 5246), from the certificates and what both sides have chosen."""

from __future__ import annotations

from typing import NamedTuple

from orrery.machinery.pki import tls, x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.time import format_time

CLIENT, SERVER = "client", "server"
NO_CERTIFICATE = "tls: client didn't provide a certificate"
# By words in the reason: the alert's name, and Go's text for it.
_ALERTS = {
    "has expired": ("certificate_expired", "expired certificate"),
    "unknown authority": ("unknown_ca", "unknown certificate authority"),
    NO_CERTIFICATE: ("certificate_required", "certificate required"),
    "": ("bad_certificate", "bad certificate"),
}
_SIGNATURES = {
    x509.RSA: "rsa_pss_rsae_sha256", x509.ED25519: "ed25519", x509.P256: "ecdsa_secp256r1_sha256",
    x509.P384: "ecdsa_secp384r1_sha384", x509.P521: "ecdsa_secp521r1_sha512",
}
_SHARE = "key_share: x25519"


class HandshakeMessage(NamedTuple):
    """One message of a TLS handshake: who sent it, and what it says."""

    sender: str
    name: str
    content: tuple[str, ...] = ()


class Handshake(NamedTuple):
    """One handshake. ``server`` and ``client`` are their certificates as PEM, or "". ``authority``: the name of the one
    whose client certificates the server asks for. ``refused``: why ``refuser`` rejects the other side's certificate.
    ``subject``: the names in the client's certificate, where only they are known."""

    server: str
    client: str = ""
    authority: str = ""
    refused: str = ""
    refuser: str = SERVER
    hello: tls.ClientHello = tls.ClientHello()
    policy: tls.TlsPolicy = tls.TlsPolicy()
    subject: x509.CertificateSubject | None = None

    @property
    def chosen(self) -> tls.ServerHello | tls.TlsAlert:
        shown = readable(self.server)
        return tls.choose(self.policy, self.hello, x509.key_type(shown.key) if shown else x509.P256)

    @property
    def messages(self) -> tuple[HandshakeMessage, ...]:
        """Up to the last one, or to an alert."""
        hello, chosen = self.hello, self.chosen
        is_new = tls.VERSIONS[-1] in hello.versions
        first = HandshakeMessage(CLIENT, "ClientHello", (
            f"supported_versions: {', '.join(reversed(hello.versions))}", f"cipher_suites: {', '.join(hello.suites)}",
            *([f"server_name: {hello.host}"] if hello.host and not tls.is_address(hello.host) else []),
            *([_SHARE] if is_new else []),
        ))
        if isinstance(chosen, tls.TlsAlert):
            return first, HandshakeMessage(SERVER, "Alert", (chosen.text,))
        said = [first, *(self._of_tls13(chosen) if chosen.version == tls.VERSIONS[-1] else self._of_tls12(chosen))]
        if not self.refused:
            return tuple(said)
        last = SERVER if self.refuser == CLIENT else CLIENT
        end = next((n for n, one in enumerate(said) if one[:2] == (last, "Certificate")), len(said) - 1)
        name = alert(self.refused if self.refuser == SERVER else "")[0]  # a client of Go never says why
        return *said[: end + 1], HandshakeMessage(self.refuser, "Alert", (name,))

    def _of_tls13(self, chosen: tls.ServerHello) -> list[HandshakeMessage]:
        return [
            HandshakeMessage(SERVER, "ServerHello", (*_choice(chosen), _SHARE)), *self._request(),
            _certificate(SERVER, self.server), HandshakeMessage(SERVER, "CertificateVerify", _signature(self.server)),
            HandshakeMessage(SERVER, "Finished"), *self._answer(), *self._proof(), HandshakeMessage(CLIENT, "Finished"),
        ]

    def _of_tls12(self, chosen: tls.ServerHello) -> list[HandshakeMessage]:
        exchange = HandshakeMessage(SERVER, "ServerKeyExchange", ("named_curve: x25519", *_signature(self.server)))
        return [
            HandshakeMessage(SERVER, "ServerHello", _choice(chosen)), _certificate(SERVER, self.server),
            *([exchange] if "ECDHE" in chosen.suite else []), *self._request(),
            HandshakeMessage(SERVER, "ServerHelloDone"), *self._answer(), HandshakeMessage(CLIENT, "ClientKeyExchange"),
            *self._proof(), HandshakeMessage(CLIENT, "Finished"), HandshakeMessage(SERVER, "Finished"),
        ]

    def _request(self) -> list[HandshakeMessage]:
        content = (f"certificate_authorities: CN={self.authority}",)
        return [HandshakeMessage(SERVER, "CertificateRequest", content)] if self.authority else []

    def _answer(self) -> list[HandshakeMessage]:
        if self.subject is not None:
            return [HandshakeMessage(CLIENT, "Certificate", (_subject(self.subject), f"issuer: CN={self.authority}"))]
        return [_certificate(CLIENT, self.client)] if self.authority else []

    def _proof(self) -> list[HandshakeMessage]:
        is_shown = self.authority and (self.client or self.subject)
        return [HandshakeMessage(CLIENT, "CertificateVerify", _signature(self.client))] if is_shown else []


def alert(reason: str) -> tuple[str, str]:
    """How a server tells a client that it rejects its certificate: the alert's name, and Go's text."""
    return next(found for words, found in _ALERTS.items() if words in reason)


def readable(text: str) -> x509.X509Certificate | None:
    """The certificate in PEM; None if there is none."""
    try:
        return x509.certificate_in(text)
    except Malformed:
        return None


def _choice(chosen: tls.ServerHello) -> tuple[str, ...]:
    return f"version: {chosen.version}", f"cipher_suite: {chosen.suite}"


def _certificate(sender: str, text: str) -> HandshakeMessage:
    shown = readable(text)
    if shown is None:
        return HandshakeMessage(sender, "Certificate", ("certificate_list: " + ("[]" if sender == CLIENT else "?"),))
    subject = shown.subject
    return HandshakeMessage(sender, "Certificate", (
        _subject(subject), f"issuer: CN={shown.issuer}", f"key: {x509.key_type(shown.key)}",
        f"valid until: {format_time(shown.not_after_s * 10**9)}",
        *([f"names: {', '.join(subject.hosts)}"] if subject.hosts else []),
    ))


def _subject(subject: x509.CertificateSubject) -> str:
    return "subject: " + "".join(f"O={name}, " for name in subject.organizations) + f"CN={subject.common_name}"


def _signature(text: str) -> tuple[str, ...]:
    shown = readable(text)
    name = _SIGNATURES.get(x509.key_type(shown.key)) if shown else None
    return (f"algorithm: {name}",) if name else ()
