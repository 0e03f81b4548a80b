"""Programs that show bytes in another form: base64, checksums, od, hexdump, xxd, strings."""

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Callable, Mapping

from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.userland.options import UsageError
from orrery.userland.system.memory import check_size
from orrery.userland.tools.text.streams import TextJob, text_tool
from orrery.userland.tools.tool import Tool

_ESCAPES = {0: "\\0", 7: "\\a", 8: "\\b", 9: "\\t", 10: "\\n", 11: "\\v", 12: "\\f", 13: "\\r"}
_LISTED = re.compile(r"([0-9a-fA-F]{32,}) [ *]?(.+)")
_TYPES = {"c": "c", "b": "o1", "o": "o2", "x": "x2", "d": "u2", "i": "d4"}  # the options of od that stand for one


@text_tool("-d|--decode -w|--wrap= -i|--ignore-garbage")
async def _base64(job: TextJob) -> None:
    width = job.count("wrap", 76)
    for source in job.sources(job.operands(0, 1)):
        if "decode" in job.given:
            garbage = rb"[^A-Za-z0-9+/=]" if "ignore-garbage" in job.given or job.is_busybox else rb"\n"
            data = re.sub(garbage, b"", await source.data())
            good = re.split(rb"[^A-Za-z0-9+/=]", data, maxsplit=1)[0]  # what comes before a mistake is printed
            parts = (part[:-1] if len(part) % 4 == 1 else part for part in good.split(b"="))
            job.print(text_of(b"".join(base64.b64decode(part + b"==") for part in parts)))
            if good != data or len(data) % 4:
                job.complain("invalid input")
            return
        data, is_over = b"", False
        while not is_over:
            piece = await source.piece()
            data, is_over = data + bytes_of(piece), not piece
            ready = len(data) if is_over else len(data) - len(data) % (3 * width or 3)
            text, data = base64.b64encode(data[:ready]).decode(), data[ready:]
            check_size(len(data))
            job.print("".join(f"{text[at:at + width]}\n" for at in range(0, len(text), width)) if width else text)


async def _digest(job: TextJob, path: str) -> str | None:
    source, digest = job.open(path), hashlib.new(job.given.command.removesuffix("sum"))
    while source and (piece := await source.piece()):
        digest.update(bytes_of(piece))
    return digest.hexdigest() if source else None


@text_tool("-c|--check -s|--status --quiet", harmless="-t|--text")
async def _checksum(job: TextJob) -> None:
    if "check" not in job.given:
        for path in job.given.rest or "-":
            if digest := await _digest(job, path):
                job.print(f"{digest}  {path}\n")
        return
    for source in job.sources():
        listed, wrong = [*filter(None, map(_LISTED.fullmatch, await source.lines()))], 0
        for found in listed:
            is_right = await _digest(job, found[2]) == found[1].lower()
            wrong += not is_right
            if "status" not in job.given and not (is_right and "quiet" in job.given):
                job.print(f"{found[2]}: {'OK' if is_right else 'FAILED'}\n")
        job.status |= bool(wrong)
        if not listed:
            job.complain(f"{source.name}: no properly formatted checksum lines found")
        elif wrong and "status" not in job.given:
            job.complain(f"WARNING: {wrong} computed checksum{'s' * (wrong > 1)} did NOT match")


async def _data(job: TextJob, limit: str) -> bytes:
    """The bytes of all files, up to the number in an option."""
    data, most = b"", job.count(limit, 1 << 50)
    for source in job.sources():
        data += await source.data(most - len(data))
        check_size(len(data))
    return data


async def _dump(job: TextJob, data: bytes, width: int, shown: Callable[[int, bytes], str], *, every: bool) -> None:
    """Without ``every``, a star stands for rows that repeat the one before."""
    repeats = 0
    for at in range(0, len(data), width):
        row = data[at:at + width]
        repeats = repeats + 1 if at and not every and row == data[at - width:at] else 0
        job.print("*\n" * (repeats == 1) if repeats else f"{shown(at, row)}\n")
        await job.work()


def _numbers(row: bytes, kind: str, size: int) -> str:
    form = {"x": f"0{2 * size}x", "o": f"0{(8 * size + 2) // 3}o", "u": f"{len(str(256 ** size))}"}.get(
        kind, f"{len(str(256 ** size // 2)) + 1}")
    return "".join(
        f" {int.from_bytes(row[at:at + size].ljust(size, bytes(1)), 'little', signed=kind == 'd'):{form}}"
        for at in range(0, len(row), size)
    )


def _readable(row: bytes) -> str:
    return "".join(chr(each) if 32 <= each < 127 else "." for each in row)


@text_tool("-A|--address-radix= -t|--format= -N|--read-bytes= -v|--output-duplicates -w|--width= -c -b -o -x -d -i")
async def _od(job: TextJob) -> None:
    types = job.given.all("format") + [kind for name, kind in _TYPES.items() if name in job.given] or ["o2"]
    address = {"o": "{:07o}", "d": "{:07}", "x": "{:06x}", "n": ""}.get(job.given.last("address-radix", "o"))
    if address is None or not re.fullmatch(r"c|[xoud][1248]?", " ".join(types)):
        raise UsageError("this radix or type, or more than one type, is not simulated")

    def shown(at: int, row: bytes) -> str:
        letters = (_ESCAPES.get(each) or (chr(each) if 32 <= each < 127 else f"{each:03o}") for each in row)
        return address.format(at) + ("".join(f"{each:>4}" for each in letters) if types == ["c"] else _numbers(
            row, types[0][0], int(types[0][1:] or 4)))

    data = await _data(job, "read-bytes")
    await _dump(job, data, job.count("width", 16, 1), shown, every="output-duplicates" in job.given)
    job.print(address and f"{address.format(len(data))}\n")


@text_tool("-C|--canonical -n|--length= -v|--no-squeezing")
async def _hexdump(job: TextJob) -> None:
    data, is_canonical = await _data(job, "length"), "canonical" in job.given
    await _dump(job, data, 16, lambda at, row: (
        f"{at:08x}  {row[:8].hex(' '):<23}  {row[8:].hex(' '):<23}  |{_readable(row)}|" if is_canonical
        else f"{at:07x}{_numbers(row, 'x', 2):<40}"
    ), every="no-squeezing" in job.given)
    job.print(f"{len(data):0{7 + is_canonical}x}\n" * bool(data))


@text_tool("-p|-ps|-plain -r -l= -c=")
async def _xxd(job: TextJob) -> None:
    job.operands(0, 1)
    data, is_plain = await _data(job, "l"), "plain" in job.given
    if "r" in job.given:
        if not is_plain:
            raise UsageError("-r without -p is not simulated")
        return job.print(text_of(bytes.fromhex("".join(re.findall("[0-9a-fA-F]{2}", text_of(data))))))
    width = job.count("c", 30 if is_plain else 16, 1)
    check_size(width)
    await _dump(job, data, width, lambda at, row: (
        row.hex() if is_plain else f"{at:08x}: {row.hex(' ', -2):<{(5 * width - 1) // 2}}  {_readable(row)}"
    ), every=True)


@text_tool("-n|--bytes=", harmless="-a|--all")
async def _strings(job: TextJob) -> None:
    least = job.count("bytes", 4, 1)
    for source in job.sources():
        async for line in source:
            job.print("".join(f"{each}\n" for each in re.findall(r"[\t -~]+", line) if len(each) >= least))


ENCODING_TOOLS: Mapping[str, Tool] = {
    "base64": _base64, "od": _od, "hexdump": _hexdump, "xxd": _xxd, "strings": _strings,
    **dict.fromkeys(("md5sum", "sha1sum", "sha256sum", "sha512sum"), _checksum),
}
