"""scrypt (RFC 7914) with p=1 and a result of 32 bytes, for a Python whose `hashlib` lacks it. It takes seconds."""

import hmac
import struct
from functools import lru_cache
from operator import xor

_WORD = 0xFFFFFFFF
_QUARTERS = (
    (0, 4, 8, 12), (5, 9, 13, 1), (10, 14, 2, 6), (15, 3, 7, 11),  # columns
    (0, 1, 2, 3), (5, 6, 7, 4), (10, 11, 8, 9), (15, 12, 13, 14),  # rows
)
# Each step of Salsa20/8: the word that changes, the two that are added, and by how many bits their sum is rotated.
_STEPS = 4 * [step for a, b, c, d in _QUARTERS for step in ((b, a, d, 7), (c, b, a, 9), (d, c, b, 13), (a, d, c, 18))]


@lru_cache(maxsize=64)  # every login checks the password again
def plain_scrypt(password: bytes, salt: bytes, n: int, r: int) -> bytes:
    layout = struct.Struct(f"<{32 * r}I")
    words = list(layout.unpack(b"".join(_block(password, salt, number + 1) for number in range(4 * r))))
    earlier = []
    for _ in range(n):
        earlier.append(words)
        words = _mixed(words)
    for _ in range(n):
        words = _mixed(list(map(xor, words, earlier[words[-16] % n], strict=False)))
    return _block(password, layout.pack(*words), 1)


def _block(password: bytes, salt: bytes, number: int) -> bytes:
    """Of PBKDF2 with one round."""
    return hmac.digest(password, salt + number.to_bytes(4, "big"), "sha256")


def _mixed(words: list[int]) -> list[int]:
    blocks = [words[-16:]]
    for at in range(0, len(words), 16):
        given = list(map(xor, blocks[-1], words[at : at + 16], strict=False))
        state = given.copy()
        for target, first, second, bits in _STEPS:
            total = (state[first] + state[second]) & _WORD
            state[target] ^= (total << bits) & _WORD | total >> (32 - bits)
        blocks.append([(one + other) & _WORD for one, other in zip(state, given, strict=True)])
    return [word for block in (*blocks[1::2], *blocks[2::2]) for word in block]
