"""X.509 certificates and requests for them (RFC 5280, RFC 2986), as far as Kubernetes uses them."""

from __future__ import annotations

import base64
import binascii
import hashlib
from collections.abc import Iterable
from ipaddress import ip_address
from typing import NamedTuple

from orrery.machinery.pki import der, p256
from orrery.machinery.pki.der import Element, Malformed, identifier

CERTIFICATE, REQUEST, PUBLIC_KEY, PRIVATE_KEY = (
    "CERTIFICATE", "CERTIFICATE REQUEST", "PUBLIC KEY", "EC PRIVATE KEY",
)  # fmt: skip
SERVER_AUTH, CLIENT_AUTH = "server auth", "client auth"

_COMMON_NAME, _ORGANIZATION = identifier("2.5.4.3"), identifier("2.5.4.10")
_ECDSA_SHA256 = der.sequence(identifier("1.2.840.10045.4.3.2"))
_RSA_SHA256 = identifier("1.2.840.113549.1.1.11")
_RSA = identifier("1.2.840.113549.1.1.1")
_SHA256_PREFIX = bytes.fromhex("3031300d060960864801650304020105000420")
_ASKED_EXTENSIONS = identifier("1.2.840.113549.1.9.14")
_KEY_USAGE, _ALT_NAMES, _CONSTRAINTS, _PURPOSES = (identifier(f"2.5.29.{number}") for number in (15, 17, 19, 37))
_PURPOSE = {SERVER_AUTH: identifier("1.3.6.1.5.5.7.3.1"), CLIENT_AUTH: identifier("1.3.6.1.5.5.7.3.2")}
_DNS, _IP = 0x82, 0x87


class CertificateSubject(NamedTuple):
    """Whose key it is, and for which hosts it is valid."""

    common_name: str
    organizations: tuple[str, ...] = ()
    dns_names: tuple[str, ...] = ()
    addresses: tuple[str, ...] = ()


class X509Certificate(NamedTuple):
    """A certificate that was read. ``is_authority``: it may sign others."""

    subject: CertificateSubject
    issuer: str
    serial: int
    not_before_s: int
    not_after_s: int
    purposes: tuple[str, ...]
    key: bytes
    signed: bytes
    signature: bytes
    is_authority: bool

    def is_signed_by(self, authority: p256.PublicKey) -> bool:
        """Whether the signature is the authority's."""
        return authority.verifies(self.signature, self.signed)


class CertificateRequest(NamedTuple):
    """A request for a certificate. ``is_valid``: it was signed with the key that it contains."""

    subject: CertificateSubject
    key: bytes
    is_valid: bool


def issue(
    subject: CertificateSubject, key: bytes, issuer: str, authority: p256.PrivateKey, *, not_before_s: int,
    not_after_s: int, purposes: Iterable[str] = (), is_authority: bool = False,
) -> bytes:
    """A certificate for a public key (SubjectPublicKeyInfo), in DER."""
    validity = der.sequence(der.moment(not_before_s), der.moment(not_after_s))
    named = [_name(CertificateSubject(issuer)), validity, _name(subject), key]
    serial = int.from_bytes(hashlib.sha256(b"".join(named)).digest()[:8], "big") >> 1
    extensions = der.element(0xA3, der.sequence(*_extensions(subject, tuple(purposes), is_authority)))
    version = der.element(0xA0, der.integer(2))
    content = der.sequence(version, der.integer(serial), _ECDSA_SHA256, *named, extensions)
    return der.sequence(content, _ECDSA_SHA256, der.bits(_written(authority.sign(content))))


def request(subject: CertificateSubject, key: p256.PrivateKey) -> bytes:
    """A request for a certificate, in DER."""
    content = der.sequence(der.integer(0), _name(subject), key.public.der, der.element(0xA0))
    return der.sequence(content, _ECDSA_SHA256, der.bits(_written(key.sign(content))))


def _written(signature: bytes) -> bytes:
    """A signature as certificates have it."""
    return der.sequence(*(der.integer(int.from_bytes(half, "big")) for half in (signature[:32], signature[32:])))


def _name(subject: CertificateSubject) -> bytes:
    parts = [(_ORGANIZATION, name) for name in subject.organizations] + [(_COMMON_NAME, subject.common_name)]
    texts = ((kind, der.element(der.UTF8, text.encode())) for kind, text in parts if text)
    return der.sequence(*(der.element(der.SET, der.sequence(kind, text)) for kind, text in texts))


def _extensions(subject: CertificateSubject, purposes: tuple[str, ...], is_authority: bool) -> Iterable[bytes]:
    critical = der.element(der.BOOLEAN, b"\xff")
    usage = der.bits(b"\xa4", 2) if is_authority else der.bits(b"\xa0", 5)
    yield _extension(_KEY_USAGE, usage, critical)
    if purposes:
        yield _extension(_PURPOSES, der.sequence(*(_PURPOSE[purpose] for purpose in purposes)))
    yield _extension(_CONSTRAINTS, der.sequence(critical if is_authority else b""), critical)
    names = [der.element(_DNS, name.encode()) for name in subject.dns_names]
    names += [der.element(_IP, ip_address(address).packed) for address in subject.addresses]
    if names:
        yield _extension(_ALT_NAMES, der.sequence(*names))


def _extension(kind: bytes, content: bytes, critical: bytes = b"") -> bytes:
    return der.sequence(kind, critical, der.element(der.OCTET_STRING, content))


# -- reading


def read_certificate(data: bytes) -> X509Certificate:
    """Parses a certificate in DER. Raises Malformed."""
    try:
        content, _, signature = der.read(data).parts
        fields = [part for part in content.parts if part.tag != 0xA0]
        serial, _, issuer, validity, subject, key, *others = fields
        extensions = {one[0]: one[1] for part in others if part.tag == 0xA3 for one in _listed(part.parts[0])}
        purposes = {der_id: name for name, der_id in _PURPOSE.items()}
        listed = extensions[_PURPOSES].parts if _PURPOSES in extensions else ()
        start, end = validity.parts
        constraints = extensions[_CONSTRAINTS].parts if _CONSTRAINTS in extensions else ()
        return X509Certificate(
            _subject(subject, extensions), _subject(issuer, {}).common_name, serial.number, start.unix_s, end.unix_s,
            tuple(purposes[one.whole] for one in listed if one.whole in purposes), key.whole, content.whole,
            _pair(signature.content[1:]), any(one.tag == der.BOOLEAN and one.content != b"\0" for one in constraints),
        )
    except (IndexError, KeyError) as error:
        raise Malformed("it is no certificate") from error
    except ValueError as error:
        raise Malformed(str(error)) from None


def is_issued_with(data: bytes, key: bytes) -> bool:
    """Whether a certificate was signed with the key that belongs to this public one (SubjectPublicKeyInfo)."""
    content, algorithm, signature = der.read(data).parts
    return _is_signed_with(key, algorithm, content.whole, signature.content[1:])


def read_request(data: bytes) -> CertificateRequest:
    """Parses a certificate signing request in DER. Raises Malformed."""
    try:
        content, algorithm, signature = der.read(data).parts
        _, subject, key, *others = content.parts
        extensions: dict[bytes, Element] = {}
        for attribute in others[0].parts if others else ():
            kind, values = attribute.parts
            if kind.whole == _ASKED_EXTENSIONS:
                extensions = dict(_listed(values.parts[0]))
        is_valid = _is_signed_with(key.whole, algorithm, content.whole, signature.content[1:])
        return CertificateRequest(_subject(subject, extensions), key.whole, is_valid)
    except (IndexError, KeyError) as error:
        raise Malformed("it is no certificate request") from error
    except ValueError as error:
        raise Malformed(str(error)) from None


def _listed(extensions: Element) -> Iterable[tuple[bytes, Element]]:
    for extension in extensions.parts:
        parts = extension.parts
        yield parts[0].whole, der.read(parts[-1].content)


def _subject(name: Element, extensions: dict[bytes, Element]) -> CertificateSubject:
    pairs = [one.parts for group in name.parts for one in group.parts]
    common = [value.text for kind, value in pairs if kind.whole == _COMMON_NAME]
    alternatives = extensions[_ALT_NAMES].parts if _ALT_NAMES in extensions else []
    return CertificateSubject(
        common[-1] if common else "", tuple(value.text for kind, value in pairs if kind.whole == _ORGANIZATION),
        tuple(one.text for one in alternatives if one.tag == _DNS),
        tuple(str(ip_address(one.content)) for one in alternatives if one.tag == _IP),
    )


def _pair(signature: bytes) -> bytes:
    """An ECDSA signature as r and s, 32 bytes each; empty if it is of another kind."""
    try:
        return b"".join(part.number.to_bytes(32, "big") for part in der.read(signature).parts)
    except (Malformed, OverflowError):
        return b""


def _is_signed_with(key: bytes, algorithm: Element, content: bytes, signature: bytes) -> bool:
    """Whether a signature of one of the two usual kinds is valid: ECDSA with P-256, or RSA, both with SHA-256."""
    point = p256.public_key(key)
    if point is not None:
        return algorithm.whole == _ECDSA_SHA256 and point.verifies(_pair(signature), content)
    kind, value = der.read(key).parts
    if kind.parts[0].whole != _RSA or algorithm.parts[0].whole != _RSA_SHA256:
        return False
    modulus, exponent = (part.number for part in der.read(value.content[1:]).parts)
    size = (modulus.bit_length() + 7) // 8
    if not 128 <= size <= 1024:  # larger keys would take too long
        return False
    digest = _SHA256_PREFIX + hashlib.sha256(content).digest()
    expected = b"\x00\x01" + b"\xff" * (size - len(digest) - 3) + b"\x00" + digest
    found = pow(int.from_bytes(signature, "big"), min(exponent, 1 << 32), modulus)
    return found == int.from_bytes(expected, "big")


# -- PEM


def pem(kind: str, data: bytes) -> str:
    """DER as text."""
    text = base64.b64encode(data).decode()
    lines = "\n".join(text[start : start + 64] for start in range(0, len(text), 64))
    return f"-----BEGIN {kind}-----\n{lines}\n-----END {kind}-----\n"


def from_pem(kind: str, text: str) -> bytes:
    """The first block of a kind. Raises Malformed."""
    start, end = f"-----BEGIN {kind}-----", f"-----END {kind}-----"
    _, found, rest = text.partition(start)
    body, closed, _ = rest.partition(end)
    if not found or not closed:
        raise Malformed(f"PEM block type must be {kind}")
    try:
        return base64.b64decode("".join(body.split()), validate=True)
    except binascii.Error:
        raise Malformed("it is no base64") from None


def private_key_der(key: p256.PrivateKey) -> bytes:
    """A key as ``openssl`` writes it (RFC 5915)."""
    curve = der.element(0xA0, identifier("1.2.840.10045.3.1.7"))
    public = der.element(0xA1, der.bits(key.public.der[-65:]))
    return der.sequence(der.integer(1), der.element(der.OCTET_STRING, key.secret.to_bytes(32, "big")), curve, public)


def read_private_key(text: str) -> p256.PrivateKey:
    """The key in PEM that `private_key_der` has written. Raises Malformed."""
    parts = der.read(from_pem(PRIVATE_KEY, text)).parts
    if len(parts) < 2 or len(parts[1].content) != 32:
        raise Malformed("this is no key of the curve P-256")
    return p256.PrivateKey(int.from_bytes(parts[1].content, "big"))
