"""Chooses the implementation of certificates and signatures: ``cryptography``, or plain Python without it.

Both give the same bytes, so a run does not depend on the choice (docs/decisions/0013-tls.md).
"""

from __future__ import annotations

from functools import cache
from importlib import import_module
from typing import Protocol, cast

from orrery.machinery.pki.contents import CertificateSubject, X509Certificate


class CryptoEngine(Protocol):
    """The functions of library.py and plain.py. A ``secret`` is a private key of the curve P-256, a ``key`` any public
    key as SubjectPublicKeyInfo. Signatures, certificates and requests are in DER. Bad data raises ValueError."""

    def public_key(self, secret: int) -> bytes: ...
    def sign(self, secret: int, message: bytes) -> bytes: ...
    def verifies(self, key: bytes, signature: bytes, message: bytes) -> bool: ...
    def certificate(self, wanted: X509Certificate, secret: int) -> bytes: ...
    def request(self, subject: CertificateSubject, secret: int) -> bytes: ...
    def ed25519_request(self, seed: bytes) -> bytes: ...
    def read_certificate(self, data: bytes) -> X509Certificate: ...
    def read_request(self, data: bytes) -> tuple[CertificateSubject, bytes]: ...
    def is_certificate_signed(self, data: bytes, key: bytes) -> bool: ...
    def is_request_signed(self, data: bytes, key: bytes) -> bool: ...


@cache
def engine() -> CryptoEngine:
    """Loaded at its first use: many commands need no certificates."""
    try:
        return cast(CryptoEngine, import_module("orrery.machinery.pki.library"))
    except ImportError:
        return cast(CryptoEngine, import_module("orrery.machinery.pki.plain"))
