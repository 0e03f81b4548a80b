"""X.509 certificates and requests for them (RFC 5280, RFC 2986), as far as Kubernetes uses them."""

from __future__ import annotations

import base64
import binascii
import hashlib
import re
from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

from orrery.machinery.pki import curve, der, p256
from orrery.machinery.pki.contents import CLIENT_AUTH as CLIENT_AUTH
from orrery.machinery.pki.contents import KEY_USES as KEY_USES
from orrery.machinery.pki.contents import SERVER_AUTH as SERVER_AUTH
from orrery.machinery.pki.contents import SIGNATURE as SIGNATURE
from orrery.machinery.pki.contents import CertificateSubject as CertificateSubject
from orrery.machinery.pki.contents import X509Certificate as X509Certificate
from orrery.machinery.pki.der import Malformed, identifier
from orrery.machinery.pki.engine import engine
from orrery.machinery.portable import strict_base64

CERTIFICATE, REQUEST, PUBLIC_KEY, PRIVATE_KEY = (
    "CERTIFICATE", "CERTIFICATE REQUEST", "PUBLIC KEY", "EC PRIVATE KEY",
)
RSA, ED25519, P256, P384, P521 = "RSA", "Ed25519", "P-256", "P-384", "P-521"
_KEY_TYPES = {
    identifier("1.2.840.113549.1.1.1"): RSA, identifier("1.3.101.112"): ED25519,
    identifier("1.2.840.10045.3.1.7"): P256, identifier("1.3.132.0.34"): P384, identifier("1.3.132.0.35"): P521,
}
_WRONG_SIGNATURE = {
    RSA: "crypto/rsa: verification error", ED25519: "x509: Ed25519 verification failure",
    **dict.fromkeys((P256, P384, P521), "x509: ECDSA verification failure"),
}


class CertificateRequest(NamedTuple):
    """A request for a certificate. ``is_valid``: it was signed with the key that it contains."""

    subject: CertificateSubject
    key: bytes
    is_valid: bool

    @property
    def problem(self) -> str:
        """What Go says about its signature; "" if it is valid."""
        return "" if self.is_valid else wrong_signature(self.key)


def wrong_signature(key: bytes) -> str:
    """What Go says about a signature that was not made with this key."""
    return _WRONG_SIGNATURE.get(key_type(key), "x509: cannot verify signature: algorithm unimplemented")


def key_type(key: bytes) -> str:
    """The algorithm or curve of a SubjectPublicKeyInfo; "" for one that Go cannot use in TLS."""
    return next((name for known, name in _KEY_TYPES.items() if known in key[:32]), "")


def modulus_bits(key: bytes) -> int:
    """The size of an RSA key (SubjectPublicKeyInfo), in whole bytes as Go counts it. Raises Malformed."""
    modulus = der.read(der.read(key).parts[1].content[1:]).parts[0].number
    return (modulus.bit_length() + 7) // 8 * 8


def issue(
    subject: CertificateSubject, key: bytes, issuer: str, authority: p256.PrivateKey, *, not_before_s: int,
    not_after_s: int, purposes: Iterable[str] = (), is_authority: bool = False, key_uses: tuple[str, ...] = KEY_USES,
) -> bytes:
    """A certificate for a public key (SubjectPublicKeyInfo), in DER."""
    wanted = X509Certificate(subject, issuer, 0, not_before_s, not_after_s, tuple(purposes), key, is_authority)
    return engine().certificate(wanted._replace(serial=_serial(wanted), key_uses=key_uses), authority.secret)


def _serial(wanted: X509Certificate) -> int:
    named = ascii((*wanted.subject, wanted.issuer, wanted.not_before_s, wanted.not_after_s, wanted.key.hex())).encode()
    return int.from_bytes(hashlib.sha256(named).digest()[:8], "big") >> 1 or 1


def is_from_outside(certificate: X509Certificate) -> bool:
    """Whether a real program has made it, and not ``issue``, whose serial numbers follow from the contents."""
    return certificate.serial != _serial(certificate)


def clock_ahead_ns(certificate: X509Certificate, outside_ahead_ns: int) -> int:
    """How far the clock that has dated a certificate is ahead of the run's."""
    return outside_ahead_ns if outside_ahead_ns and is_from_outside(certificate) else 0


def request(subject: CertificateSubject, key: p256.PrivateKey) -> bytes:
    """A request for a certificate, in DER."""
    return engine().request(subject, key.secret)


# -- reading


@lru_cache(maxsize=256)
def read_certificate(data: bytes) -> X509Certificate:
    """Parses a certificate in DER. Raises Malformed."""
    try:
        return engine().read_certificate(data)
    except (IndexError, ValueError):
        raise Malformed("x509: malformed certificate") from None


@lru_cache(maxsize=256)
def certificate_in(text: str) -> X509Certificate:
    """The first certificate in PEM. Raises Malformed."""
    return read_certificate(from_pem(CERTIFICATE, text))


@lru_cache(maxsize=256)
def is_issued_with(data: bytes, key: bytes) -> bool:
    """Whether a certificate was signed with the key that belongs to this public one (SubjectPublicKeyInfo)."""
    try:
        return engine().is_certificate_signed(data, key)
    except (IndexError, ValueError):
        return False


def read_request(data: bytes) -> CertificateRequest:
    """Parses a certificate signing request in DER. Raises Malformed."""
    try:
        subject, key = engine().read_request(data)
        return CertificateRequest(subject, key, bool(key_type(key)) and engine().is_request_signed(data, key))
    except (IndexError, ValueError):
        raise Malformed("asn1: structure error: it is not a certificate request") from None


# -- PEM


def pem(kind: str, data: bytes) -> str:
    """DER as text."""
    text = base64.b64encode(data).decode()
    lines = "\n".join(text[start : start + 64] for start in range(0, len(text), 64))
    return f"-----BEGIN {kind}-----\n{lines}\n-----END {kind}-----\n"


class PemBlock(NamedTuple):
    """One block of a text in PEM."""

    kind: str
    has_headers: bool
    data: bytes


def pem_blocks(text: str) -> list[PemBlock]:
    """All blocks of a text, without those that cannot be decoded, which Go skips."""
    found: list[PemBlock] = []
    for part in re.split("^-----BEGIN ", text, flags=re.MULTILINE)[1:]:
        kind, _, rest = part.partition("-----")
        body, closed, _ = rest.partition(f"-----END {kind}-----")
        lines = [line for line in body.splitlines() if ":" not in line]
        try:
            data = strict_base64("".join("".join(lines).split()))
        except ValueError:
            continue
        found += [PemBlock(kind, ":" in body, data)] if closed else []
    return found


def from_pem(kind: str, text: str) -> bytes:
    """The first block of a kind. Raises Malformed."""
    start, end = f"-----BEGIN {kind}-----", f"-----END {kind}-----"
    _, found, rest = text.partition(start)
    body, closed, _ = rest.partition(end)
    if not found or not closed:
        raise Malformed(f"PEM block type must be {kind}")
    try:
        return strict_base64("".join(body.split()))
    except binascii.Error:
        raise Malformed("it is not base64") from None


def private_key_der(key: p256.PrivateKey) -> bytes:
    """A key as ``openssl`` writes it (RFC 5915)."""
    named = der.element(0xA0, identifier("1.2.840.10045.3.1.7"))
    public = der.element(0xA1, der.bits(key.public.der[-65:]))
    return der.sequence(der.integer(1), der.element(der.OCTET_STRING, key.secret.to_bytes(32, "big")), named, public)


def read_private_key(text: str) -> p256.PrivateKey:
    """The key in PEM that `private_key_der` has written. Raises Malformed."""
    parts = der.read(from_pem(PRIVATE_KEY, text)).parts
    if len(parts) < 2 or len(parts[1].content) != 32 or not 0 < parts[1].number < curve.ORDER:
        raise Malformed("this is not a P-256 key")
    return p256.PrivateKey(parts[1].number)
