"""The ciphers of encryption at rest. A value that cannot be decrypted raises Unreadable with Kubernetes' message.

They come from ``cryptography`` and ``PyNaCl``, or from plain Python without these. Both give the same bytes.
"""

from functools import cache
from importlib import import_module
from typing import Protocol, cast

from orrery.apiserver.storage.encryption import AESCBC, NONCE_BYTES, SECRETBOX, Unreadable

BLOCK_BYTES = 16
TAG_BYTES = 16


class CipherEngine(Protocol):
    """The functions of library_ciphers.py and plain_ciphers.py. CBC takes whole blocks. None: the tag is wrong."""

    def encrypt_cbc(self, secret: bytes, iv: bytes, plain: bytes) -> bytes: ...
    def decrypt_cbc(self, secret: bytes, iv: bytes, data: bytes) -> bytes: ...
    def seal_gcm(self, secret: bytes, nonce: bytes, plain: bytes, associated: bytes) -> bytes: ...
    def open_gcm(self, secret: bytes, nonce: bytes, data: bytes, associated: bytes) -> bytes | None: ...
    def seal_box(self, secret: bytes, nonce: bytes, plain: bytes) -> bytes: ...
    def open_box(self, secret: bytes, nonce: bytes, data: bytes) -> bytes | None: ...


@cache
def engine() -> CipherEngine:
    try:
        return cast(CipherEngine, import_module("orrery.apiserver.storage.library_ciphers"))
    except ImportError:
        return cast(CipherEngine, import_module("orrery.apiserver.storage.plain_ciphers"))


def encrypted(kind: str, secret: bytes, nonce: bytes, plain: bytes, path: str) -> bytes:
    """`path`: the value's key in etcd."""
    if kind == SECRETBOX:
        return engine().seal_box(secret, nonce, plain)
    if kind != AESCBC:
        return engine().seal_gcm(secret, nonce, plain, path.encode())
    return engine().encrypt_cbc(secret, nonce, plain + _padding(BLOCK_BYTES - len(plain) % BLOCK_BYTES))


def decrypted(kind: str, secret: bytes, data: bytes, path: str) -> bytes:
    """`data` begins with the nonce."""
    nonce, rest = data[: NONCE_BYTES[kind]], data[NONCE_BYTES[kind] :]
    if len(nonce) < NONCE_BYTES[kind] or (kind == SECRETBOX and len(rest) < TAG_BYTES):
        raise Unreadable("the stored data was shorter than the required size")
    if kind == AESCBC:
        return _from_cbc(secret, nonce, rest)
    if kind == SECRETBOX:
        if (plain := engine().open_box(secret, nonce, rest)) is None:
            raise Unreadable("output array was not large enough for encryption")
    elif (plain := engine().open_gcm(secret, nonce, rest, path.encode())) is None:
        raise Unreadable("cipher: message authentication failed")
    return plain


def _from_cbc(secret: bytes, iv: bytes, data: bytes) -> bytes:
    if not data or len(data) % BLOCK_BYTES:
        raise Unreadable("the stored data is not a multiple of the block size")
    padded = engine().decrypt_cbc(secret, iv, data)
    count = padded[-1]
    if not 0 < count <= BLOCK_BYTES or not padded.endswith(_padding(count)):
        raise Unreadable("invalid padding on input")
    return padded[:-count]


def _padding(count: int) -> bytes:
    """PKCS#7."""
    return bytes([count]) * count
