"""Certificates and signatures by the library ``cryptography``; see `engine.CryptoEngine`."""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from functools import lru_cache
from ipaddress import ip_address
from typing import Any

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_der_public_key
from cryptography.x509.oid import NameOID

from orrery.machinery.pki import plain
from orrery.machinery.pki.contents import ENCIPHERMENT, PURPOSES, SIGNATURE, CertificateSubject, X509Certificate
from orrery.machinery.portable import address_text, utc_time

try:
    _ECDSA = ec.ECDSA(hashes.SHA256(), deterministic_signing=True)
except UnsupportedAlgorithm as unsupported:  # it was built with an OpenSSL before 3.2
    raise ImportError("cryptography cannot sign as in RFC 6979") from unsupported

_Signed = x509.Certificate | x509.CertificateSigningRequest
_UNREADABLE = (
    UnsupportedAlgorithm, TypeError, KeyError, x509.InvalidVersion, x509.DuplicateExtension,
    x509.UnsupportedGeneralNameType,
)
_LONGEST_NAME = 64  # in bytes. The library refuses a longer common name, which Go accepts and Nodes can have.


@lru_cache(maxsize=256)
def _private(secret: int) -> ec.EllipticCurvePrivateKey:
    return ec.derive_private_key(secret, ec.SECP256R1())


def _written(key: Any) -> bytes:
    return bytes(key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo))


def public_key(secret: int) -> bytes:
    return _written(_private(secret).public_key())


def sign(secret: int, message: bytes) -> bytes:
    return _private(secret).sign(message, _ECDSA)


def verifies(key: bytes, signature: bytes, message: bytes) -> bool:
    try:
        public: Any = load_der_public_key(key)
        public.verify(signature, message, _ECDSA)
    except (InvalidSignature, ValueError):
        return False
    return True


# -- writing


def certificate(wanted: X509Certificate, secret: int) -> bytes:
    subject, issuer = wanted.subject, CertificateSubject(wanted.issuer)
    if _is_unusual(subject) or _is_unusual(issuer):
        return plain.certificate(wanted, secret)
    key: Any = load_der_public_key(wanted.key)
    builder = x509.CertificateBuilder(
        _name(issuer), _name(subject), key, wanted.serial, _moment(wanted.not_before_s), _moment(wanted.not_after_s)
    )
    if wanted.key_uses or wanted.is_authority:
        builder = builder.add_extension(x509.KeyUsage(
            digital_signature=SIGNATURE in wanted.key_uses, content_commitment=False,
            key_encipherment=ENCIPHERMENT in wanted.key_uses, data_encipherment=False, key_agreement=False,
            key_cert_sign=wanted.is_authority, crl_sign=False, encipher_only=False, decipher_only=False,
        ), critical=True)
    if wanted.purposes:
        purposes = [x509.ObjectIdentifier(PURPOSES[purpose]) for purpose in wanted.purposes]
        builder = builder.add_extension(x509.ExtendedKeyUsage(purposes), critical=False)
    builder = builder.add_extension(x509.BasicConstraints(wanted.is_authority, None), critical=True)
    names = [*map(x509.DNSName, subject.dns_names), *(x509.IPAddress(ip_address(ip)) for ip in subject.addresses)]
    if names:
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    return builder.sign(_private(secret), hashes.SHA256(), ecdsa_deterministic=True).public_bytes(Encoding.DER)


def request(subject: CertificateSubject, secret: int) -> bytes:
    if _is_unusual(subject):
        return plain.request(subject, secret)
    builder = x509.CertificateSigningRequestBuilder(_name(subject))
    return builder.sign(_private(secret), hashes.SHA256(), ecdsa_deterministic=True).public_bytes(Encoding.DER)


def ed25519_request(seed: bytes) -> bytes:
    key = ed25519.Ed25519PrivateKey.from_private_bytes(seed)
    return x509.CertificateSigningRequestBuilder(x509.Name([])).sign(key, None).public_bytes(Encoding.DER)


def _is_unusual(subject: CertificateSubject) -> bool:
    """Whether the library refuses to write these names."""
    return len(subject.common_name.encode()) > _LONGEST_NAME or not all(map(str.isascii, subject.dns_names))


def _name(subject: CertificateSubject) -> x509.Name:
    parts = [(NameOID.ORGANIZATION_NAME, name) for name in subject.organizations]
    parts.append((NameOID.COMMON_NAME, subject.common_name))
    return x509.Name([x509.NameAttribute(kind, text) for kind, text in parts if text])


def _moment(unix_s: int) -> datetime:
    return utc_time(unix_s).replace(tzinfo=None)


# -- reading


@contextmanager
def _reading() -> Iterator[None]:
    """Every failure is a ValueError. The library warns of long names and odd serial numbers, which Go accepts."""
    with warnings.catch_warnings(action="ignore"):
        try:
            yield
        except _UNREADABLE as error:
            raise ValueError(str(error)) from None


def read_certificate(data: bytes) -> X509Certificate:
    with _reading():
        found = x509.load_der_x509_certificate(data)
        listed = [one.dotted_string for one in _extension(found, x509.ExtendedKeyUsage) or ()]
        constraints = _extension(found, x509.BasicConstraints)
        usage = _extension(found, x509.KeyUsage)
        uses = {SIGNATURE: usage.digital_signature, ENCIPHERMENT: usage.key_encipherment} if usage else {}
        return X509Certificate(
            _subject(found), _common_name(found.issuer), found.serial_number,
            int(found.not_valid_before_utc.timestamp()), int(found.not_valid_after_utc.timestamp()),
            tuple(name for one in listed for name, known in PURPOSES.items() if one == known),
            _written(found.public_key()), constraints is not None and constraints.ca, data,
            tuple(use for use, is_set in uses.items() if is_set),
        )


def read_request(data: bytes) -> tuple[CertificateSubject, bytes]:
    with _reading():
        found = x509.load_der_x509_csr(data)
        return _subject(found), _written(found.public_key())


def _extension(found: _Signed, kind: type[x509.ExtensionType]) -> Any:
    return next((one.value for one in found.extensions if isinstance(one.value, kind)), None)


def _common_name(name: x509.Name) -> str:
    return next((str(one.value) for one in reversed(name.get_attributes_for_oid(NameOID.COMMON_NAME))), "")


def _subject(found: _Signed) -> CertificateSubject:
    names = _extension(found, x509.SubjectAlternativeName) or ()
    return CertificateSubject(
        _common_name(found.subject),
        tuple(str(one.value) for one in found.subject.get_attributes_for_oid(NameOID.ORGANIZATION_NAME)),
        tuple(one.value for one in names if isinstance(one, x509.DNSName)),
        tuple(address_text(ip_address(str(one.value))) for one in names if isinstance(one, x509.IPAddress)),
    )


def is_certificate_signed(data: bytes, key: bytes) -> bool:
    with _reading():
        found = x509.load_der_x509_certificate(data)
        return _is_signed(found, found.tbs_certificate_bytes, key, weak=("md5", "sha1"))


def is_request_signed(data: bytes, key: bytes) -> bool:
    with _reading():
        found = x509.load_der_x509_csr(data)
        return _is_signed(found, found.tbs_certrequest_bytes, key, weak=("md5",))


def _is_signed(found: _Signed, content: bytes, key: bytes, weak: tuple[str, ...]) -> bool:
    """With the types of keys that Go knows, and without the hashes that it refuses."""
    public = load_der_public_key(key)
    try:
        digest: Any = found.signature_hash_algorithm
        parameters: Any = found.signature_algorithm_parameters
        if digest is not None and digest.name in weak:
            return False
        if isinstance(public, rsa.RSAPublicKey):
            public.verify(found.signature, content, parameters, digest)
        elif isinstance(public, ec.EllipticCurvePublicKey):
            public.verify(found.signature, content, parameters)
        elif isinstance(public, ed25519.Ed25519PublicKey):
            public.verify(found.signature, content)
        else:
            return False
    except (InvalidSignature, UnsupportedAlgorithm, TypeError):  # also a signature for another type of key
        return False
    return True
