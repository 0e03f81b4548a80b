"""Kubernetes quantities: ``100m`` of CPU, ``1Gi`` of memory, as exact integers.

A quantity is kept as an integer count of 1e-9, Kubernetes' smallest unit; smaller fractions are rounded up.
``milli`` and ``units`` round up as Kubernetes' ``MilliValue`` and ``Value`` do.
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Literal

Format = Literal["DecimalSI", "BinarySI", "DecimalExponent"]

_NANO = 10**9
_LONGEST = 128  # characters; the canonical form of every value fits
_LARGEST = 10**100 * _NANO  # a larger quantity is refused, and a sum stops here
_FARTHEST = 2 * _LONGEST  # beyond this power of ten, any digits are too large or are rounded up to 1n
_LARGEST_BINARY = (2**63 - 1) * _NANO
_PATTERN = re.compile(r"([+-]?)([0-9]*\.?[0-9]*)([eEinumkKMGTP]*)([+-]?[0-9]*)")
_DECIMAL_POWERS = {"n": -9, "u": -6, "m": -3, "": 0, "k": 3, "M": 6, "G": 9, "T": 12, "P": 15, "E": 18}
_BINARY_POWERS = {"Ki": 10, "Mi": 20, "Gi": 30, "Ti": 40, "Pi": 50, "Ei": 60}
_DECIMAL_SUFFIXES = {power: suffix for suffix, power in _DECIMAL_POWERS.items()}
_BINARY_SUFFIXES = ("", *_BINARY_POWERS)

FORMAT_ERROR = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
NUMBER_ERROR = "unable to parse numeric part of quantity"
SUFFIX_ERROR = "unable to parse quantity's suffix"
SIZE_ERROR = "quantities above 1e100 are not simulated"


@lru_cache(maxsize=4096)
def _parse(text: str) -> tuple[int, Format]:
    match = _PATTERN.fullmatch(text) if 0 < len(text) <= _LONGEST else None
    if match is None:
        raise ValueError(FORMAT_ERROR)
    sign, number, suffix, exponent = match.groups()
    whole, _, fraction = number.partition(".")
    digits = int((whole + fraction) or "0")
    power, shift, form = -len(fraction), 0, "DecimalSI"
    if suffix in ("e", "E") and exponent not in ("", "+", "-"):
        power += int(exponent)
        form = "DecimalExponent"
    elif exponent:
        raise ValueError(SUFFIX_ERROR)
    elif suffix in _BINARY_POWERS:
        shift = _BINARY_POWERS[suffix]
        form = "BinarySI"
    elif suffix in _DECIMAL_POWERS:
        power += _DECIMAL_POWERS[suffix]
    else:
        raise ValueError(SUFFIX_ERROR)
    if not whole and not fraction and (power < -9 or shift > 40):  # without digits it is 0, except beyond 64 bits
        raise ValueError(NUMBER_ERROR)
    if abs(power) >= 2**63:
        raise ValueError(SUFFIX_ERROR)
    power = max(-_FARTHEST, min(power, _FARTHEST))
    scaled = (digits << shift) * _NANO
    value = scaled * 10**power if power >= 0 else _ceil_div(scaled, 10**-power)
    if form == "BinarySI":
        value = min(value, _LARGEST_BINARY)
    if value > _LARGEST:
        raise ValueError(SIZE_ERROR)
    return (-value if sign == "-" else value), form  # type: ignore[return-value]


def _ceil_div(value: int, divisor: int) -> int:
    return -(-value // divisor)


def _away_from_zero(value: int, divisor: int) -> int:
    return _ceil_div(value, divisor) if value >= 0 else -_ceil_div(-value, divisor)


def _text(quantity: str | int | float) -> str:
    if isinstance(quantity, str):
        return quantity
    return str(quantity) if isinstance(quantity, int) else repr(quantity)


def is_canonical(text: str) -> bool:
    """Whether this is a quantity in canonical form."""
    return is_valid(text) and canonical(text) == text


@lru_cache(maxsize=4096)
def is_stored(text: str) -> bool:
    """Whether this is a quantity in the form in which it is stored."""
    return is_valid(text) and stored(text) == text


def nano(quantity: str | int | float) -> int:
    """The quantity in units of 1e-9. Raises ValueError, with Kubernetes' message, if it is invalid."""
    return _parse(quantity if type(quantity) is str else _text(quantity))[0]


def milli(quantity: str | int | float) -> int:
    """The quantity in thousandths, rounded up: the unit for CPU."""
    return _away_from_zero(_parse(_text(quantity))[0], 10**6)


def units(quantity: str | int | float) -> int:
    """The quantity in whole units, rounded up: bytes of memory, a number of Pods."""
    return _away_from_zero(_parse(_text(quantity))[0], _NANO)


def is_valid(quantity: object) -> bool:
    """Whether this is a valid quantity."""
    if isinstance(quantity, bool) or not isinstance(quantity, (str, int, float)):
        return False
    try:
        _parse(_text(quantity))
    except ValueError:
        return False
    return True


@lru_cache(maxsize=4096)
def _canonical(text: str) -> str:
    return _format(*_parse(text))


def canonical(quantity: str | int | float) -> str:
    """The canonical form of a quantity: ``0.5`` is ``500m``, ``1024Mi`` is ``1Gi``."""
    return _canonical(_text(quantity))


def stored(quantity: str | int | float) -> str:
    """The form that Kubernetes stores: the canonical one, unless the text looks canonical to its parser, as
    ``12.345M`` and ``+1`` do."""
    text = _text(quantity)
    usual = _canonical(text)
    return text if usual != text and _looks_canonical(text) else usual


def _looks_canonical(text: str) -> bool:
    """Whether a valid quantity fits 64 bits, and its digits need neither another suffix nor a shift of the point."""
    match = _PATTERN.fullmatch(text)
    assert match is not None
    _, number, suffix, exponent = match.groups()
    whole, _, fraction = number.partition(".")
    digits = (whole.lstrip("0") or "0") + fraction
    if suffix in _BINARY_POWERS:
        return not fraction and len(digits) + _BINARY_POWERS[suffix] * 3 // 10 < 15 and int(digits) % 8 != 0
    power = (int(exponent) if exponent else _DECIMAL_POWERS[suffix]) - len(fraction)
    return len(digits) <= 18 and power >= -9 and power % 3 == 0 and digits[0] != "0" and not digits.endswith("000")


def rounded(quantity: str | int | float) -> str:
    """The canonical form, rounded up to thousandths as in lists of resources: ``100u`` is ``1m``."""
    return _format(milli(quantity) * 10**6, _parse(_text(quantity))[1])


def compare(one: str | int | float, other: str | int | float) -> int:
    """-1, 0 or 1 as ``one`` is less than, equal to or more than ``other``."""
    difference = nano(one) - nano(other)
    return (difference > 0) - (difference < 0)


def add(one: str | int | float, other: str | int | float) -> str:
    """The sum, written in the format of ``one`` (of ``other`` if ``one`` is zero)."""
    value, form = _parse(_text(one))
    more, other_form = _parse(_text(other))
    return _format(value + more, form if value else other_form)


def subtract(one: str | int | float, other: str | int | float) -> str:
    """The difference, written in the format of ``one``."""
    value, form = _parse(_text(one))
    return _format(value - nano(other), form)


def format_milli(value: int) -> str:
    """Thousandths as a decimal quantity: 1500 is ``1500m``, 2000 is ``2``."""
    return _format(value * 10**6, "DecimalSI")


def format_units(value: int) -> str:
    """A whole number as a decimal quantity: 110 is ``110``, 5000 is ``5k``."""
    return _format(value * _NANO, "DecimalSI")


def format_bytes(value: int) -> str:
    """Bytes as a binary quantity: 1073741824 is ``1Gi``."""
    return _format(value * _NANO, "BinarySI")


@lru_cache(maxsize=4096)
def _format(value: int, form: Format) -> str:
    if value == 0:
        return "0"
    sign, rest = "-" if value < 0 else "", min(abs(value), _LARGEST)
    if form == "BinarySI" and rest >= 1024 * _NANO and rest % _NANO == 0:  # otherwise it would be rounded
        amount, level = rest // _NANO, 0
        while amount % 1024 == 0 and level < len(_BINARY_SUFFIXES) - 1:
            amount, level = amount // 1024, level + 1
        return f"{sign}{amount}{_BINARY_SUFFIXES[level]}"
    power = -9
    while rest % 1000 == 0 and (power < 18 or form == "DecimalExponent"):
        rest, power = rest // 1000, power + 3
    if form == "DecimalExponent":
        return f"{sign}{rest}" if power == 0 else f"{sign}{rest}e{power}"
    return f"{sign}{rest}{_DECIMAL_SUFFIXES[power]}"
