"""Ed25519 in plain Python (RFC 8032), for the keys of Pods where ``cryptography`` is missing.

Not for real secrets: its time depends on the key.
"""

from __future__ import annotations

import hashlib

from orrery.machinery.pki import der

ALGORITHM = der.sequence(der.identifier("1.3.101.112"))
_PRIME = 2**255 - 19
_ORDER = 2**252 + 27742317777372353535851937790883648493
_D = -121665 * pow(121666, -1, _PRIME) % _PRIME
_Point = tuple[int, int, int]  # x and y, both to be divided by the third


def _add(one: _Point, other: _Point) -> _Point:
    scale = one[2] * other[2] % _PRIME
    xx, yy = one[0] * other[0] % _PRIME, one[1] * other[1] % _PRIME
    curved = _D * xx * yy
    less, more = (scale * scale - curved) % _PRIME, (scale * scale + curved) % _PRIME
    mixed = one[0] * other[1] + one[1] * other[0]
    return scale * less * mixed % _PRIME, scale * more * (yy + xx) % _PRIME, less * more % _PRIME


def _times(number: int, point: _Point) -> _Point:
    result = (0, 1, 1)
    for bit in f"{number:b}":
        result = _add(result, result)
        if bit == "1":
            result = _add(result, point)
    return result


def _encoded(point: _Point) -> bytes:
    inverse = pow(point[2], -1, _PRIME)
    return (point[1] * inverse % _PRIME | (point[0] * inverse % _PRIME & 1) << 255).to_bytes(32, "little")


def _decoded(data: bytes) -> _Point:
    """Raises ValueError if the bytes are no point of the curve."""
    is_odd, y = divmod(int.from_bytes(data, "little"), 1 << 255)
    square = (y * y - 1) * pow(_D * y * y + 1, -1, _PRIME) % _PRIME
    x = pow(square, (_PRIME + 3) // 8, _PRIME)
    if x * x % _PRIME != square:
        x = x * pow(2, (_PRIME - 1) // 4, _PRIME) % _PRIME
    if len(data) != 32 or x * x % _PRIME != square:
        raise ValueError("not a point of the curve")
    return x if x & 1 == is_odd else _PRIME - x, y, 1


def _base() -> _Point:
    return _decoded((4 * pow(5, -1, _PRIME) % _PRIME).to_bytes(32, "little"))


def _hashed(*parts: bytes) -> int:
    return int.from_bytes(hashlib.sha512(b"".join(parts)).digest(), "little") % _ORDER


def request(seed: bytes) -> bytes:
    """A certificate signing request without a subject, in DER. ``seed``: the 32 bytes of a private key."""
    digest, base = hashlib.sha512(seed).digest(), _base()
    secret = int.from_bytes(digest[:32], "little") & (1 << 254) - 8 | 1 << 254
    public = _encoded(_times(secret, base))
    key = der.sequence(ALGORITHM, der.bits(public))
    content = der.sequence(der.integer(0), der.sequence(), key, der.element(0xA0))
    nonce = _hashed(digest[32:], content)
    commitment = _encoded(_times(nonce, base))
    proof = (nonce + _hashed(commitment, public, content) * secret) % _ORDER
    return der.sequence(content, ALGORITHM, der.bits(commitment + proof.to_bytes(32, "little")))


def private_key_info(seed: bytes) -> bytes:
    """A private key as PKCS #8 (RFC 8410)."""
    return der.sequence(der.integer(0), ALGORITHM, der.element(der.OCTET_STRING, der.element(der.OCTET_STRING, seed)))


def verifies(public: bytes, signature: bytes, message: bytes) -> bool:
    """Whether the signature was made with the private key of these 32 bytes."""
    commitment, proof = signature[:32], int.from_bytes(signature[32:], "little")
    try:
        x, y, scale = _times(_hashed(commitment, public, message), _decoded(public))
    except ValueError:
        return False
    found = _add(_times(proof % _ORDER, _base()), (-x, y, scale))
    return len(signature) == 64 and proof < _ORDER and _encoded(found) == commitment
