"""Backslash escapes, as ``echo -e``, ``printf`` and ``$'...'`` read them."""

from __future__ import annotations

import re

from orrery.machinery.encoding.byte_text import text_of

_ESCAPE = re.compile(r"\\(?:(0[0-7]{0,3}|[0-7]{1,3})|x([0-9a-fA-F]{1,2})|u([0-9a-cA-Ce-fE-F][0-9a-fA-F]{3})|(.))", re.S)
_ESCAPED = dict(zip("ntrabeEfv\\", "\n\t\r\a\b\x1b\x1b\f\v\\", strict=True))


def unescaped(text: str, *, quotes: bool = False) -> str:
    """A text with its backslash escapes replaced. ``quotes``: also those before quotation marks."""

    def one(found: re.Match[str]) -> str:
        octal, byte, code, letter = found.groups()
        if letter:
            return _ESCAPED.get(letter, letter if quotes and letter in "'\"" else found[0])
        return chr(int(code, 16)) if code else text_of(bytes([int(octal, 8) & 255 if octal else int(byte, 16)]))

    return _ESCAPE.sub(one, text)
