"""The frames of SPDY/3.1, as far as Kubernetes uses them: streams, data and pings, without flow control."""

import struct
import zlib
from collections.abc import Iterator, Mapping
from typing import NamedTuple

SYN_STREAM, SYN_REPLY, RST_STREAM, PING, GOAWAY = 1, 2, 3, 6, 7
FIN = 1
MAX_FRAME = 1 << 20  # bytes

_WORDS = (
    "options|head|post|put|delete|trace|accept|accept-charset|accept-encoding|accept-language|accept-ranges|age|"
    "allow|authorization|cache-control|connection|content-base|content-encoding|content-language|content-length|"
    "content-location|content-md5|content-range|content-type|date|etag|expect|expires|from|host|if-match|"
    "if-modified-since|if-none-match|if-range|if-unmodified-since|last-modified|location|max-forwards|pragma|"
    "proxy-authenticate|proxy-authorization|range|referer|retry-after|server|te|trailer|transfer-encoding|upgrade|"
    "user-agent|vary|via|warning|www-authenticate|method|get|status|200 OK|version|HTTP/1.1|url|public|set-cookie|"
    "keep-alive|origin"
)
_REST = (
    "100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505203 Non-Authoritative "
    "Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized403 Forbidden404 Not Found500 "
    "Internal Server Error501 Not Implemented503 Service UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec "
    "00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,application/xml,"
    "application/xhtml+xml,text/plain,text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset="
    "iso-8859-1,utf-,*,enq=0."
)


def _text(value: bytes) -> bytes:
    return struct.pack(">I", len(value)) + value


DICTIONARY = b"".join(_text(word.encode()) for word in _WORDS.split("|")) + _REST.encode()
"""The text with which both sides begin to compress headers: part of the protocol."""


class SpdyFrame(NamedTuple):
    """A frame. `kind` 0: data."""

    kind: int
    stream: int
    data: bytes = b""
    headers: Mapping[str, str] = {}
    is_last: bool = False


class SpdyError(ValueError):
    """The peer does not speak SPDY/3.1."""


class SpdyConnection:
    """One side's encoding and decoding."""

    def __init__(self) -> None:
        self._received = b""
        self._reading = zlib.decompressobj(zdict=DICTIONARY)
        self._writing = zlib.compressobj(zdict=DICTIONARY)

    def feed(self, data: bytes) -> Iterator[SpdyFrame]:
        """The frames that are complete. Raises SpdyError."""
        self._received += data
        while len(self._received) >= 8:
            first, second = struct.unpack_from(">II", self._received)
            size = second & 0xFFFFFF
            if size > MAX_FRAME:
                raise SpdyError(f"a frame is larger than the limit of {MAX_FRAME} bytes")
            if len(self._received) < 8 + size:
                return
            content, self._received = self._received[8:8 + size], self._received[8 + size:]
            is_last = bool(second >> 24 & FIN)
            if not first >> 31:
                yield SpdyFrame(0, first, content, is_last=is_last)
            else:
                yield self._control(first & 0xFFFF, content, is_last)

    def data(self, stream: int, data: bytes, *, is_last: bool = False) -> bytes:
        return struct.pack(">II", stream, len(data) | is_last << 24) + data

    def opened(self, stream: int, headers: Mapping[str, str] | None = None) -> bytes:
        """The answer to SYN_STREAM."""
        return _control(SYN_REPLY, struct.pack(">I", stream) + self._packed(headers or {}))

    def open(self, stream: int, headers: Mapping[str, str]) -> bytes:
        """SYN_STREAM."""
        return _control(SYN_STREAM, struct.pack(">IIH", stream, 0, 0) + self._packed(headers))

    def pong(self, ping: SpdyFrame) -> bytes:
        return _control(PING, ping.data)

    def _control(self, kind: int, content: bytes, is_last: bool) -> SpdyFrame:
        if kind in (SYN_STREAM, SYN_REPLY):
            begin = 10 if kind == SYN_STREAM else 4
            if len(content) < begin:
                raise SpdyError("a frame is too short")
            return SpdyFrame(kind, _number(content), b"", self._unpacked(content[begin:]), is_last)
        return SpdyFrame(kind, _number(content), content)

    def _packed(self, headers: Mapping[str, str]) -> bytes:
        pairs = b"".join(_text(name.lower().encode()) + _text(value.encode()) for name, value in headers.items())
        block = struct.pack(">I", len(headers)) + pairs
        return self._writing.compress(block) + self._writing.flush(zlib.Z_SYNC_FLUSH)

    def _unpacked(self, data: bytes) -> dict[str, str]:
        try:
            block = self._reading.decompress(data, MAX_FRAME)
            (count,), at, words = struct.unpack_from(">I", block), 4, list[str]()
            for _ in range(2 * min(count, 100)):
                (size,) = struct.unpack_from(">I", block, at)
                words.append(block[at + 4:at + 4 + size].decode("latin-1"))
                at += 4 + size
        except (zlib.error, struct.error) as error:
            raise SpdyError(f"headers cannot be read: {error}") from None
        return dict(zip(words[::2], words[1::2], strict=True))


def _control(kind: int, content: bytes) -> bytes:
    return struct.pack(">HHI", 0x8003, kind, len(content)) + content


def _number(content: bytes) -> int:
    return int.from_bytes(content[:4]) & 0x7FFFFFFF
