"""Password hashes, as they are written to the log.

etcd uses bcrypt, which is not among this project's dependencies; here it is scrypt from Python's own library (which
lacks it in browsers). The salt comes from the run's own random stream, so that the same run writes the same log. The
hashes protect nothing outside the simulation.
"""

from __future__ import annotations

import hashlib
from hmac import compare_digest

SALT_BYTES = 16
_COST = 1 << 10  # a few milliseconds of real time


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
    return hashlib.scrypt(password.encode(), salt=salt, n=_COST, r=8, p=1, dklen=32)
