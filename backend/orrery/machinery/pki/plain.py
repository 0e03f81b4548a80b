"""Certificates and signatures in plain Python, where ``cryptography`` is missing; see `engine.CryptoEngine`.

It writes the same bytes as library.py. Of others' signatures it accepts only Ed25519, and P-256 and RSA (PKCS #1 v1.5)
with SHA-256.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from ipaddress import ip_address

from orrery.machinery.pki import curve, der, ed25519
from orrery.machinery.pki.contents import ENCIPHERMENT, PURPOSES, SIGNATURE, CertificateSubject, X509Certificate
from orrery.machinery.pki.der import Element, identifier
from orrery.machinery.portable import address_text

_SPKI = bytes.fromhex("3059301306072a8648ce3d020106082a8648ce3d030107034200")  # before the point, in DER
_COMMON_NAME, _ORGANIZATION = identifier("2.5.4.3"), identifier("2.5.4.10")
_ECDSA_SHA256 = der.sequence(identifier("1.2.840.10045.4.3.2"))
_RSA_SHA256 = identifier("1.2.840.113549.1.1.11")
_RSA = identifier("1.2.840.113549.1.1.1")
_SHA256_PREFIX = bytes.fromhex("3031300d060960864801650304020105000420")
_ASKED_EXTENSIONS = identifier("1.2.840.113549.1.9.14")
_KEY_USAGE, _ALT_NAMES, _CONSTRAINTS, _PURPOSES = (identifier(f"2.5.29.{number}") for number in (15, 17, 19, 37))
_PURPOSE = {name: identifier(dotted) for name, dotted in PURPOSES.items()}
_DNS, _IP = 0x82, 0x87
_USE_BITS, _SIGNS_CERTIFICATES = {SIGNATURE: 0x80, ENCIPHERMENT: 0x20}, 0x04


def key_of(point: curve.Point) -> bytes:
    """A point of P-256 as SubjectPublicKeyInfo."""
    return _SPKI + b"\x04" + point[0].to_bytes(32, "big") + point[1].to_bytes(32, "big")


def point_in(key: bytes) -> curve.Point | None:
    """The point in a SubjectPublicKeyInfo; None if it has none of P-256."""
    point = int.from_bytes(key[-64:-32], "big"), int.from_bytes(key[-32:], "big")
    return point if key == key_of(point) and curve.has(point) else None


def public_key(secret: int) -> bytes:
    return key_of(curve.public_point(secret))


def sign(secret: int, message: bytes) -> bytes:
    return der.sequence(*map(der.integer, curve.sign(secret, message)))


def verifies(key: bytes, signature: bytes, message: bytes) -> bool:
    point = point_in(key)
    try:
        r, s = (part.number for part in der.read(signature).parts)
    except ValueError:
        return False
    return point is not None and curve.verifies(point, r, s, message)


# -- writing


def certificate(wanted: X509Certificate, secret: int) -> bytes:
    extensions = _extensions(wanted)
    return _signed(secret, der.sequence(
        der.element(0xA0, der.integer(2)), der.integer(wanted.serial), _ECDSA_SHA256,
        _name(CertificateSubject(wanted.issuer)),
        der.sequence(der.moment(wanted.not_before_s), der.moment(wanted.not_after_s)), _name(wanted.subject),
        wanted.key, der.element(0xA3, der.sequence(*extensions)),
    ))


def request(subject: CertificateSubject, secret: int) -> bytes:
    return _signed(secret, der.sequence(der.integer(0), _name(subject), public_key(secret), der.element(0xA0)))


def ed25519_request(seed: bytes) -> bytes:
    return ed25519.request(seed)


def _signed(secret: int, content: bytes) -> bytes:
    return der.sequence(content, _ECDSA_SHA256, der.bits(sign(secret, content)))


def _name(subject: CertificateSubject) -> bytes:
    parts = [(_ORGANIZATION, name) for name in subject.organizations] + [(_COMMON_NAME, subject.common_name)]
    texts = ((kind, der.element(der.UTF8, text.encode())) for kind, text in parts if text)
    return der.sequence(*(der.element(der.SET, der.sequence(kind, text)) for kind, text in texts))


def _extensions(wanted: X509Certificate) -> Iterable[bytes]:
    subject, purposes, is_authority = wanted.subject, wanted.purposes, wanted.is_authority
    critical = der.element(der.BOOLEAN, b"\xff")
    usage = sum(bit for use, bit in _USE_BITS.items() if use in wanted.key_uses) + is_authority * _SIGNS_CERTIFICATES
    if usage:
        trailing_zeros = (usage & -usage).bit_length() - 1
        yield _extension(_KEY_USAGE, der.bits(bytes((usage,)), trailing_zeros), critical)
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
    content, _, _ = der.read(data).parts
    serial, _, issuer, validity, subject, key, *others = (part for part in content.parts if part.tag != 0xA0)
    extensions = {one[0]: one[1] for part in others if part.tag == 0xA3 for one in _listed(part.parts[0])}
    listed = extensions[_PURPOSES].parts if _PURPOSES in extensions else ()
    constraints = extensions[_CONSTRAINTS].parts if _CONSTRAINTS in extensions else ()
    usage = sum(extensions[_KEY_USAGE].content[1:2]) if _KEY_USAGE in extensions else 0
    start, end = validity.parts
    return X509Certificate(
        _subject(subject, extensions), _subject(issuer, {}).common_name, serial.number, start.unix_s, end.unix_s,
        tuple(name for one in listed for name, known in _PURPOSE.items() if one.whole == known), key.whole,
        any(one.tag == der.BOOLEAN and one.content != b"\0" for one in constraints), data,
        tuple(use for use, bit in _USE_BITS.items() if usage & bit),
    )


def read_request(data: bytes) -> tuple[CertificateSubject, bytes]:
    content, _, _ = der.read(data).parts
    _, subject, key, *others = content.parts
    extensions: dict[bytes, Element] = {}
    for attribute in others[0].parts if others else ():
        kind, values = attribute.parts
        if kind.whole == _ASKED_EXTENSIONS:
            extensions = dict(_listed(values.parts[0]))
    return _subject(subject, extensions), key.whole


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
        tuple(address_text(ip_address(one.content)) for one in alternatives if one.tag == _IP),
    )


def is_certificate_signed(data: bytes, key: bytes) -> bool:
    signed, algorithm, value = der.read(data).parts
    content, signature = signed.whole, value.content[1:]
    if algorithm.whole == _ECDSA_SHA256:
        return verifies(key, signature, content)
    kind, value = der.read(key).parts
    if algorithm.whole == kind.whole == ed25519.ALGORITHM:
        return ed25519.verifies(value.content[1:], signature, content)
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


is_request_signed = is_certificate_signed
