"""Parts of Python's library whose results differ between its versions or between systems, with one result everywhere.

A run uses these, so that its digest does not depend on where it is computed.
Time zones are in `expressions.cron`.
"""

from __future__ import annotations

import base64
import re
import zlib
from bisect import bisect_right
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from functools import cache
from http import HTTPStatus
from importlib.resources import files
from ipaddress import IPv4Address, IPv6Address
from typing import Any

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_GZIP_HEADER = b"\x1f\x8b\x08\0\0\0\0\0\x02\x03"  # no name and time, best compression, Unix
_RENAMED_STATUSES = {
    413: "Request Entity Too Large", 414: "Request-URI Too Long", 416: "Requested Range Not Satisfiable",
    422: "Unprocessable Entity",
}


def gzipped(data: bytes) -> bytes:
    return _GZIP_HEADER + zlib.compress(data, 9, wbits=31)[len(_GZIP_HEADER):]


def utc_time(unix_s: float) -> datetime:
    """Converts Unix seconds, including those before 1970 and after 3000, which Windows refuses. Raises ValueError."""
    try:
        return _EPOCH + timedelta(seconds=unix_s)
    except OverflowError:
        raise ValueError("the year is out of range") from None


def float_sum(values: Iterable[Any], /, start: Any = 0) -> Any:
    """Adds from left to right, as Go does. Python's `sum` corrects the rounding errors of floats."""
    for value in values:
        start = start + value
    return start


def http_phrase(code: int) -> str:
    """The words after a status code. Raises ValueError for an unknown one."""
    return _RENAMED_STATUSES.get(code) or HTTPStatus(code).phrase


def is_printable(text: str) -> bool:
    """`str.isprintable` with the characters of Unicode 14."""
    if text.isascii():
        return text.isprintable()
    return all(bisect_right(_printable_bounds(), ord(sign)) % 2 for sign in text)


@cache
def _printable_bounds() -> list[int]:
    lines = files(__package__).joinpath("printable.txt").read_text(encoding="ascii").splitlines()
    return [int(bound, 16) for line in lines if not line.startswith("#") for bound in line.split()]


def address_text(address: IPv4Address | IPv6Address) -> str:
    """An address that contains an IPv4 address is written in hexadecimal too: ``::ffff:102:304``."""
    if isinstance(address, IPv6Address) and address.ipv4_mapped is not None:
        high, low = divmod(int(address.ipv4_mapped), 1 << 16)
        return f"::ffff:{high:x}:{low:x}" + (f"%{address.scope_id}" if address.scope_id else "")
    return str(address)


def strict_base64(text: str, altchars: bytes | None = None) -> bytes:
    """Raises ValueError if the text has anything but base64. Padding after a complete group is ignored."""
    bare = text.rstrip("=")
    return base64.b64decode(bare if bare and len(bare) % 4 == 0 else text, altchars, validate=True)


_COMPOSED = {
    "c": "%a %b %e %H:%M:%S %Y", "D": "%m/%d/%y", "x": "%m/%d/%y", "F": "%Y-%m-%d", "T": "%H:%M:%S", "X": "%H:%M:%S",
    "R": "%H:%M", "r": "%I:%M:%S %p",
}
_DIGITS = {"Y": 1, "G": 1, "u": 1, "w": 1, "j": 3, **dict.fromkeys("CdgHImMSUVWy", 2)}
_SPACED = {"e": "d", "k": "H", "l": "I"}


def formatted_time(moment: datetime, form: str) -> str:
    """A time in UTC in a format from a user. Only the GNU C library has flags, widths, `%k` and `%P`, and it takes
    `%s` from the machine's time zone."""

    def converted(found: re.Match[str]) -> str:
        flags, width, letter = found[1], int(found[2] or 0), found[3]
        padding = flags.replace("^", "")[-1:]
        if letter in _DIGITS or letter in _SPACED:
            number = int(moment.strftime(f"%{_SPACED.get(letter, letter)}"))
            digits = max(width, 0 if padding == "-" else _DIGITS.get(letter, 2))
            return str(number).rjust(digits, "0" if padding == "0" or not (padding or letter in _SPACED) else " ")
        if letter in _COMPOSED:
            text = formatted_time(moment, _COMPOSED[letter])
        elif letter in "aAbBhp":
            text = moment.strftime(f"%{letter}")
        else:
            text = {
                "s": str(int(moment.timestamp())), "P": "am" if moment.hour < 12 else "pm", "z": "+0000", "Z": "UTC",
                "f": f"{moment.microsecond:06}", "n": "\n", "t": "\t", "%": "%",
            }.get(letter, found[0])
        return (text.upper() if "^" in flags else text).rjust(width, "0" if padding == "0" else " ")

    return re.sub(r"%([-_0^]{0,4})([0-9]{0,2})[EO]?(.)", converted, form)
