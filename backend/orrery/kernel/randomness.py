"""The run's randomness: named streams, each determined by the seed and its name.

No two components share a stream, so an additional draw in one does not affect the others. Only integer draws of the
Mersenne Twister are used, which are the same on every machine and Python version.
"""

import hashlib
import random
from collections.abc import Sequence

# The letters of generated names: no vowels, and no letters that look alike (apimachinery's util/rand).
NAME_ALPHABET = "bcdfghjklmnpqrstvwxz2456789"


class RandomStream:
    """One random stream. `bits(count)` is an integer with so many random bits."""

    __slots__ = ("bits",)

    def __init__(self, seed: int, name: str) -> None:
        digest = hashlib.sha256(f"{seed}\0{name}".encode()).digest()
        self.bits = random.Random(int.from_bytes(digest, "big")).getrandbits

    def unit(self) -> float:
        """A float in [0, 1) with 53 bits."""
        return self.bits(53) / (1 << 53)

    def below(self, bound: int) -> int:
        """An integer in [0, bound), each equally likely."""
        if bound <= 0:
            raise ValueError(f"bound must be positive, not {bound}")
        width = bound.bit_length()
        draw = self.bits(width)
        while draw >= bound:
            draw = self.bits(width)
        return draw

    def between(self, low: int, high: int) -> int:
        """An integer in [low, high]."""
        return low + self.below(high - low + 1)

    def jittered(self, span: int, percent: int) -> int:
        """A duration, longer by up to so many percent (apimachinery's ``wait.Jitter``)."""
        return span + self.below(span * percent // 100 + 1)

    def chance(self, probability: float) -> bool:
        """True with the given probability; 0 and 1 use no draw."""
        if probability <= 0.0:
            return False
        if probability >= 1.0:
            return True
        return self.unit() < probability

    def choice[T](self, options: Sequence[T]) -> T:
        return options[self.below(len(options))]

    def hex(self, digits: int) -> str:
        return f"{self.bits(4 * digits):0{digits}x}"

    def suffix(self, length: int = 5) -> str:
        """The random suffix of a generated name, in Kubernetes' alphabet."""
        return "".join([NAME_ALPHABET[self.below(len(NAME_ALPHABET))] for _ in range(length)])

    def uuid(self) -> str:
        """A version 4 UUID (RFC 9562)."""
        value = self.bits(128) & ~(0xF << 76) | 4 << 76
        value = value & ~(0x3 << 62) | 2 << 62
        text = f"{value:032x}"
        return f"{text[:8]}-{text[8:12]}-{text[12:16]}-{text[16:20]}-{text[20:]}"
