"""Converts the headers of the Kubernetes port, whose values may contain users' text. Go's clients use UTF-8."""

import re
from collections.abc import Iterable, Sequence

_CONTROL = re.compile(r"[\x00-\x1f\x7f]")


def packed(headers: Iterable[Sequence[str]]) -> list[tuple[bytes, bytes]]:
    """Encodes the headers of a response. A control character becomes a space, because HTTP forbids it."""
    return [(key.encode(), _CONTROL.sub(" ", value).strip().encode(errors="replace")) for key, value in headers]


def unpacked(headers: Iterable[tuple[bytes, bytes]]) -> list[list[str]]:
    """Decodes the headers of a request."""
    return [[key.decode(errors="replace"), value.decode(errors="replace")] for key, value in headers]
