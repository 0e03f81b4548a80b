"""The gateway's certificate authority, its server certificate, and the administrator's token.

They are kept in a folder of the user, so that a kubeconfig still works after a restart of the server.
"""

import datetime
import ipaddress
import logging
import os
import re
import secrets
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from orrery.runner.storage.private_files import replace_file

log = logging.getLogger("orrery.server.web")

REPLACED = "%s was damaged and has been regenerated: clients need a new file from 'orrery kubeconfig'."
VALID_DAYS = 365
RENEW_DAYS = 30  # before the end
MAX_NAMES = 50  # in a certificate


@dataclass(frozen=True, slots=True)
class Credentials:
    """The gateway's certificates, and the token that clients need."""

    ca_pem: bytes
    certificate_file: Path
    key_file: Path
    token: str


def state_folder() -> Path:
    """The folder of the credentials: $ORRERY_STATE, or below the user's state folder."""
    chosen = os.environ.get("ORRERY_STATE")
    if chosen:
        return Path(chosen)
    base = os.environ.get("XDG_STATE_HOME")
    return (Path(base) if base else Path.home() / ".local" / "state") / "orrery"


def credentials(folder: Path, names: list[str]) -> Credentials:
    """The credentials in a folder. New ones are made if they are missing, damaged, about to expire, or do not cover all
    `names` (DNS names and IP addresses); they also cover the earlier names, which kubeconfigs may contain. Raises
    OSError if the folder cannot be written."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    ca_key, ca_certificate = _authority(folder)
    certificate_file, key_file = folder / "server.crt", folder / "server.key"
    if not _is_good(certificate_file, key_file, ca_certificate, names):
        earlier = [name for name in _names_in(certificate_file, key_file) if name not in names]
        _issue(ca_key, ca_certificate, certificate_file, key_file, [*names, *earlier][:MAX_NAMES])
    token = _token(folder / "token")
    return Credentials(ca_certificate.public_bytes(serialization.Encoding.PEM), certificate_file, key_file, token)


def person_certificate(folder: Path, name: str) -> tuple[bytes, bytes]:
    """A client certificate of our authority with this common name, and its key, as PEM."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    ca_key, ca = _authority(folder)
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)])
    certificate = (
        _builder(subject, ca.subject, key.public_key(), VALID_DAYS)
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.CLIENT_AUTH]), critical=False)
        .sign(ca_key, hashes.SHA256())
    )
    return certificate.public_bytes(serialization.Encoding.PEM), _key_bytes(key)


def self_signed(name: str) -> tuple[bytes, bytes]:
    """Returns a new self-signed certificate for a name or address, and its key, as PEM."""
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)])
    certificate = (
        _builder(subject, subject, key.public_key(), 10 * VALID_DAYS)
        .add_extension(x509.SubjectAlternativeName([_general_name(name)]), critical=False)
        .sign(key, hashes.SHA256())
    )
    return certificate.public_bytes(serialization.Encoding.PEM), _key_bytes(key)


@lru_cache(maxsize=256)
def name_in(certificate: str, ca_pem: bytes) -> str:
    """The common name in a client certificate of our authority; "" if it is of another one, or has expired."""
    try:
        found = x509.load_pem_x509_certificate(certificate.encode())
        found.verify_directly_issued_by(x509.load_pem_x509_certificate(ca_pem))
        purposes = found.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value
    except Exception:  # any defect means that it is not ours
        return ""
    if ExtendedKeyUsageOID.CLIENT_AUTH not in purposes or _days_left(found) <= 0:
        return ""
    return str(found.subject.get_attributes_for_oid(NameOID.COMMON_NAME)[0].value)


def _token(file: Path) -> str:
    """Replaces a damaged token: with an empty one, which a full disk leaves, everybody could connect."""
    known = file.read_bytes().strip() if file.exists() else b""
    if not re.fullmatch(rb"[\w-]{43,}", known):
        if file.exists():
            log.warning(REPLACED, file)
        known = secrets.token_urlsafe(32).encode()
        replace_file(file, known)
    return known.decode()


def _authority(folder: Path) -> tuple[ec.EllipticCurvePrivateKey, x509.Certificate]:
    key_file, certificate_file = folder / "ca.key", folder / "ca.crt"
    kept = _pair(key_file, certificate_file)
    if kept is not None and _days_left(kept[1]) > RENEW_DAYS:
        return kept
    if kept is None and certificate_file.exists():
        log.warning(REPLACED, certificate_file)
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "orrery")])
    certificate = (
        _builder(name, name, key.public_key(), 10 * VALID_DAYS)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(_key_usage(sign=True), critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .sign(key, hashes.SHA256())
    )
    replace_file(key_file, _key_bytes(key))
    replace_file(certificate_file, certificate.public_bytes(serialization.Encoding.PEM))
    return key, certificate


def _pair(key_file: Path, certificate_file: Path) -> tuple[ec.EllipticCurvePrivateKey, x509.Certificate] | None:
    """A key and its certificate; None if one is missing or damaged, or if they do not match."""
    if not (key_file.exists() and certificate_file.exists()):
        return None
    try:
        key = serialization.load_pem_private_key(key_file.read_bytes(), None)
        certificate = x509.load_pem_x509_certificate(certificate_file.read_bytes())
    except (ValueError, TypeError):
        return None
    ours = isinstance(key, ec.EllipticCurvePrivateKey) and key.public_key() == certificate.public_key()
    return (key, certificate) if ours else None  # type: ignore[return-value]


def _issue(
    ca_key: ec.EllipticCurvePrivateKey, ca: x509.Certificate, certificate_file: Path, key_file: Path, names: list[str]
) -> None:
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "kube-apiserver")])
    certificate = (
        _builder(subject, ca.subject, key.public_key(), VALID_DAYS)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(x509.SubjectAlternativeName([_general_name(name) for name in names]), critical=False)
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), critical=False)
        .add_extension(_key_usage(sign=False), critical=True)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(ca_key.public_key()), critical=False)
        .sign(ca_key, hashes.SHA256())
    )
    replace_file(key_file, _key_bytes(key))
    replace_file(certificate_file, certificate.public_bytes(serialization.Encoding.PEM))


def _is_good(certificate_file: Path, key_file: Path, ca: x509.Certificate, names: list[str]) -> bool:
    kept = _pair(key_file, certificate_file)
    if kept is None:
        return False
    certificate = kept[1]
    try:
        certificate.verify_directly_issued_by(ca)
        there = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except Exception:  # any defect means that a new one is needed
        return False
    return _days_left(certificate) > RENEW_DAYS and all(_general_name(name) in there for name in names)


def _names_in(certificate_file: Path, key_file: Path) -> list[str]:
    """The names that a certificate covers; none if it is missing or damaged."""
    kept = _pair(key_file, certificate_file)
    try:
        there = kept[1].extensions.get_extension_for_class(x509.SubjectAlternativeName).value if kept else ()
    except (ValueError, x509.ExtensionNotFound):
        return []
    return [str(name.value) for name in there]


def _builder(
    subject: x509.Name, issuer: x509.Name, key: ec.EllipticCurvePublicKey, days: int
) -> x509.CertificateBuilder:
    now = datetime.datetime.now(datetime.UTC)
    return (
        x509.CertificateBuilder().subject_name(subject).issuer_name(issuer).public_key(key)
        .serial_number(x509.random_serial_number()).not_valid_before(now - datetime.timedelta(hours=1))
        .not_valid_after(now + datetime.timedelta(days=days))
    )


def _key_usage(*, sign: bool) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=True, content_commitment=False, key_encipherment=not sign, data_encipherment=False,
        key_agreement=False, key_cert_sign=sign, crl_sign=sign, encipher_only=False, decipher_only=False,
    )


def _general_name(name: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(name))
    except ValueError:
        return x509.DNSName(name)


def _days_left(certificate: x509.Certificate) -> float:
    left = certificate.not_valid_after_utc - datetime.datetime.now(datetime.UTC)
    return left.total_seconds() / 86_400


def _key_bytes(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
