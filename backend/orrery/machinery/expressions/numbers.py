"""Numbers as Go and C read and compute them: integers have 64 bits, and a float becomes infinite or NaN where Python
would raise an error."""

from __future__ import annotations

import math
import re

LARGEST = 2**63 - 1
_INTEGER = re.compile(r"([-+]?)(?=[0-9])0*+([0-9]*)")


def parse_int(text: str) -> int:
    """Reads a decimal integer of 64 bits. Raises ValueError with Go's message."""
    found = _INTEGER.fullmatch(text)
    if found is None:
        raise ValueError(f'strconv.ParseInt: parsing "{text}": invalid syntax')
    value = int(f"{found[1]}0{found[2][:20]}")  # twenty digits are already too many
    if not -LARGEST - 1 <= value <= LARGEST:
        raise ValueError(f'strconv.ParseInt: parsing "{text}": value out of range')
    return value


def parse_hex(text: str, *, is_signed: bool = True) -> int:
    """Reads a hexadecimal integer of 64 bits. Raises ValueError with Go's message."""
    function, least = ("ParseInt", -LARGEST - 1) if is_signed else ("ParseUint", 0)
    if not re.fullmatch("[-+]?[0-9a-fA-F]+" if is_signed else "[0-9a-fA-F]+", text):
        raise ValueError(f'strconv.{function}: parsing "{text}": invalid syntax')
    if not least <= int(text, 16) < least + 2**64:
        raise ValueError(f'strconv.{function}: parsing "{text}": value out of range')
    return int(text, 16)


def integer_of(value: float) -> int:
    """Truncates a float to an integer. An infinite one becomes the nearest integer of 64 bits, and NaN becomes 0."""
    if math.isfinite(value):
        return int(value)
    return 0 if math.isnan(value) else LARGEST if value > 0 else -LARGEST - 1


def floor(value: float) -> float:
    return float(math.floor(value)) if math.isfinite(value) else value


def ceil(value: float) -> float:
    return float(math.ceil(value)) if math.isfinite(value) else value


def truncated(value: float) -> float:
    return float(int(value)) if math.isfinite(value) else value


def divided(left: float, right: float) -> float:
    if right:
        return left / right
    return math.nan if not left or math.isnan(left) else math.copysign(math.inf, left)


def remainder(left: float, right: float) -> float:
    return math.fmod(left, right) if right and not math.isinf(left) else math.nan


def power(base: float, exponent: float) -> float:
    if -math.inf < base < 0 and math.isfinite(exponent) and exponent % 1:
        return math.nan
    try:
        return math.pow(base, exponent)
    except (OverflowError, ValueError):  # the result is too large, or the base is 0 and the exponent is negative
        return math.copysign(math.inf, base) if exponent % 2 == 1 else math.inf


def sqrt(value: float) -> float:
    return math.nan if value < 0 else math.sqrt(value)


def exp(value: float) -> float:
    try:
        return math.exp(value)
    except OverflowError:
        return math.inf


def log(value: float) -> float:
    return math.log(value) if value > 0 else -math.inf if value == 0 else math.nan
