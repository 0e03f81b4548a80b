"""A checksum inside a JSON object or array, so that a changed byte is noticed.

The CRC-32 stands before the closing bracket as 32 spaces and tabs. So the text stays the same JSON for every other
reader, such as `jq` or an earlier release, and a text that one of those has written is read without the check.
"""

import zlib

BITS = 32
_AS_SPACE = bytes.maketrans(b"01", b" \t")


def with_checksum(text: bytes) -> bytes:
    return text[:-1] + format(zlib.crc32(text), f"0{BITS}b").encode().translate(_AS_SPACE) + text[-1:]


def has_checksum(text: bytes) -> bool:
    spaces = text[-BITS - 1 : -1]
    return spaces.count(b"\t") + spaces.count(b" ") >= BITS - 1  # one of them may be the changed byte


def checked(text: bytes) -> bytes:
    """The text without its checksum. Raises ValueError if it does not match."""
    if not has_checksum(text):
        return text
    plain = text[: -BITS - 1] + text[-1:]
    if with_checksum(plain) != text:
        raise ValueError("the checksum does not match")
    return plain
