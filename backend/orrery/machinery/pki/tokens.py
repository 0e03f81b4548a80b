"""JSON Web Tokens that are signed with ES256 (RFC 7515, RFC 7519)."""

from __future__ import annotations

import base64
import binascii
import hashlib
from collections.abc import Mapping
from functools import lru_cache
from typing import Any

import orjson

from orrery.machinery.pki.p256 import PrivateKey, PublicKey
from orrery.machinery.portable import strict_base64

ALGORITHM = "ES256"
LONGEST = 16_384

Claims = dict[str, Any]


class InvalidToken(ValueError):
    """The text is no token, or its signature is wrong."""


def key_id(key: PublicKey) -> str:
    """The ``kid`` of a key: the hash of the key itself."""
    return base64url(hashlib.sha256(key.der).digest())


def signed(claims: Mapping[str, Any], key: PrivateKey) -> str:
    """A token with these claims."""
    head = base64url(orjson.dumps({"alg": ALGORITHM, "kid": key_id(key.public)}))
    text = f"{head}.{base64url(orjson.dumps(claims))}"
    return f"{text}.{base64url(key.sign(text.encode()))}"


@lru_cache(maxsize=1024)
def _verified(token: str, key: PublicKey) -> bytes:
    text, _, signature = token.rpartition(".")
    head, _, body = text.partition(".")
    header = _object(_decoded(head))
    if header.get("alg") != ALGORITHM or header.get("kid", key_id(key)) != key_id(key):
        raise InvalidToken("the token was signed with another key")
    if not key.verifies(_decoded(signature), text.encode()):
        raise InvalidToken("the token's signature is invalid")
    return _decoded(body)


def claims_of(token: str, key: PublicKey) -> Claims:
    """The claims of a token with a valid signature. Raises InvalidToken."""
    if len(token) > LONGEST or token.count(".") != 2:
        raise InvalidToken("it is not a JSON Web Token")
    return _object(_verified(token, key))


def unverified_claims(token: str) -> Claims:
    """The claims of a token whose signature has not been checked; for finding out who should check it. Raises
    InvalidToken."""
    if len(token) > LONGEST or token.count(".") != 2:
        raise InvalidToken("it is not a JSON Web Token")
    return _object(_decoded(token.split(".")[1]))


def key_set(*keys: PublicKey) -> dict[str, Any]:
    """The keys as a JSON Web Key Set, with which anybody can check tokens."""
    return {"keys": [{
        "use": "sig", "kty": "EC", "kid": key_id(key), "crv": "P-256", "alg": ALGORITHM,
        "x": base64url(key.x.to_bytes(32, "big")), "y": base64url(key.y.to_bytes(32, "big")),
    } for key in keys]}


def _object(data: bytes) -> Claims:
    try:
        found = orjson.loads(data)
    except orjson.JSONDecodeError:
        found = None
    if not isinstance(found, dict):
        raise InvalidToken("it is not a JSON Web Token")
    return found


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def _decoded(text: str) -> bytes:
    try:
        return strict_base64(text + "=" * (-len(text) % 4), altchars=b"-_")
    except (binascii.Error, ValueError):
        raise InvalidToken("it is not a JSON Web Token") from None
