"""Certificates as charts make them: an authority, and one that it signs, both with RSA keys."""

import base64
import datetime
from functools import cache

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from cryptography.x509.oid import NameOID

BEGIN = datetime.datetime(2025, 12, 31, tzinfo=datetime.UTC)


@cache
def _key(name: str) -> rsa.RSAPrivateKey:
    return rsa.generate_private_key(65537, 2048)


def private_key(name: str) -> bytes:
    return _key(name).private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())


def certificate(authority: str, host: str = "", *, begin: datetime.datetime = BEGIN, days: int = 365) -> str:
    """The authority's own certificate, or the one for a host, as base64 of PEM."""
    owner = host or authority
    subject, issuer = (x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)]) for name in (owner, authority))
    builder = (
        x509.CertificateBuilder().subject_name(subject).issuer_name(issuer).public_key(_key(owner).public_key())
        .serial_number(7).not_valid_before(begin).not_valid_after(begin + datetime.timedelta(days=days))
    )
    if host:
        builder = builder.add_extension(x509.SubjectAlternativeName([x509.DNSName(host)]), critical=False)
    made = builder.sign(_key(authority), hashes.SHA256())
    return base64.b64encode(made.public_bytes(Encoding.PEM)).decode()
