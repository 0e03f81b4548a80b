"""The boundary values of each type."""

import re
from collections.abc import Iterator

INT32 = (0, -1, 1, 100, 65_535, 65_536, 2**31 - 1, -(2**31), 2**31)
INT64 = (0, -1, 1, 2**31, 2**53 + 1, 2**63 - 1, -(2**63), 2**63, 10**40, 9_223_372_036, 10**12)
NUMBERS = (0, -1, 0.5, 1, 5e-324, 1e-9, 1e308, -1e308, 2**63, 10**40, 10**400)
QUANTITIES = (
    "0", "-1", "1", "1n", "1m", "1e-100", "0.0001", "99999999T", "8Ei", "9999999Ei", "9223372036854775807",
    "9223372036854775807m", "9223372036854776", "9" * 40, "1e100", "1000E", "1Pi", 2**63 - 1, 1e300,
)
PERCENTAGES = ("0%", "1%", "100%", "101%", "-1%", "2147483647%", "9" * 40 + "%")
TIMES = ("0001-01-01T00:00:00Z", "1969-12-31T23:59:59Z", "9999-12-31T23:59:59Z", "9999-12-31T23:59:59-23:59")
TEXTS = (
    "", " ", "0", "a" * 63, "a" * 253, "a" * 5_000, "한글 값", "가" * 300, "１２３", "²", "a\nb", "a\0b", "🙂",
    "{a}%s\\", "'\"$(A)`", "../..", "/", "*", "-", "a:b/c@d", "\u00a0a\u3000",
)
BYTES = ("", "AA==", "sPrBpg==", "7aCA", "////" * 2_000, "한글")  # in base64: NUL, CP949, half a surrogate pair, 0xff
_DIGITS = ("0", "-1", "2147483647", "9223372036854775807", "9" * 40, "9" * 5_000, "1e999", "0.000000001", "３")
_NUMBER = re.compile(r"(?<![A-Za-z_])[0-9]+")


def like(text: str) -> Iterator[str]:
    """Yields the text with each of its numbers in turn replaced by boundary values, as in `sleep 1e999`."""
    for number in _NUMBER.finditer(text):
        for digits in _DIGITS:
            yield text[:number.start()] + digits + text[number.end():]
