"""Password hashes, as they are written to the log.

etcd uses bcrypt, which is not among this project's dependencies; here it is scrypt. The salt comes from the run's own
random stream, so that the same run writes the same log. The hashes protect nothing outside the simulation.
"""

from __future__ import annotations

import hashlib
from hmac import compare_digest

from orrery.etcd.auth.scrypt import plain_scrypt

SALT_BYTES = 16
_COST, _BLOCK = 1 << 10, 8  # a few milliseconds of real time


def hashed(password: str, salt: bytes) -> str:
    """The hash of a password."""
    return f"$scrypt${salt.hex()}${_derived(password, salt).hex()}"


def matches(password: str, kept: str) -> bool:
    """Whether a password matches the hash `kept`. Hashes of another kind match nothing."""
    parts = kept.split("$")
    if len(parts) != 4 or parts[1] != "scrypt":
        return False
    try:
        salt, digest = bytes.fromhex(parts[2]), bytes.fromhex(parts[3])
    except ValueError:
        return False
    return compare_digest(_derived(password, salt), digest)


def _derived(password: str, salt: bytes) -> bytes:
    if not hasattr(hashlib, "scrypt"):  # in a browser
        return plain_scrypt(password.encode(), salt, _COST, _BLOCK)
    return hashlib.scrypt(password.encode(), salt=salt, n=_COST, r=_BLOCK, p=1, dklen=32)
