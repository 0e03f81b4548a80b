"""Tools that write a number of bytes: dd, fallocate, truncate. Of large files of zeros only the size is kept."""

from __future__ import annotations

import re

from orrery.kernel import SECOND
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.userland.files.folders import MAX_FILE, PartialText, partial_text, size_of, zeros
from orrery.userland.files.interface import BLOCK, NO_SPACE, NOT_KEPT
from orrery.userland.options import UsageError
from orrery.userland.tools.call import ToolCall, operand_tool
from orrery.userland.tools.files.mounting import capacity_of
from orrery.userland.tools.tool import RANDOM_DEVICES

MAX_RANDOM = 64 << 10  # bytes that dd really takes from /dev/urandom; of more, the file has only the size

_BYTES_A_SECOND = 200 << 20
_WORDS = {
    "status": ("none", "noxfer", "progress"), "conv": ("notrunc", "fsync", "fdatasync"),
    "iflag": ("fullblock", "direct"), "oflag": ("append", "direct", "dsync", "sync"),
}


def _bytes(text: str) -> int:
    """10M, 10MiB and 10MB. Raises UsageError."""
    found = re.fullmatch(r"(\d{1,15})(?:([cb])|([kKmMgGT])(B|iB)?)?", text)
    if found is None:
        raise UsageError(f"invalid number '{text}'")
    power = " KMGT".index((found[3] or " ").upper())
    return int(int(found[1]) * (512 if found[2] == "b" else (1000 if found[4] == "B" else 1024) ** power))


def _zeros(size: int) -> str:
    return zeros(size) if size > MAX_FILE else "\0" * size


@operand_tool()
async def dd(call: ToolCall) -> None:
    given, context = dict(word.partition("=")[::2] for word in call.rest), call.context
    for name, value in given.items():
        is_known = {*value.split(",")} <= {*_WORDS[name]} if name in _WORDS else False
        if not is_known and name not in ("if", "of", "bs", "count", "skip", "seek"):
            raise UsageError(f"operand '{name}={value}' is unknown or not simulated")
    block, skip, seek = map(_bytes, (given.get("bs", "512"), given.get("skip", "0"), given.get("seek", "0")))
    source, target, begin_ns = given.get("if", "-"), given.get("of", "-"), context.kernel.now_ns
    wanted, room = block * _bytes(given["count"]) if "count" in given else None, capacity_of(call, call.path(target))
    if not block:
        raise UsageError("invalid number '0'")
    is_endless = source in ("/dev/zero", *RANDOM_DEVICES)
    if is_endless and wanted is None and target == "/dev/null":
        context.hold(1000, 0, 0)
        try:
            await call.shell.pause(None)
        finally:
            context.hold(-1000, 0, 0)
    data = _generated(call, source, room + BLOCK if wanted is None else wanted) if is_endless else (
        await _part(call, source, skip * block, wanted)
    )
    if data is None:
        return
    size = size_of(data)
    await call.shell.pause(min(size, room) * SECOND // _BYTES_A_SECOND)
    if target in ("-", "/dev/stdout"):
        if call.check(NOT_KEPT if isinstance(data, PartialText) else "", "standard output"):
            call.out(data)
    else:
        size = _put(call, target, data, seek * block, given)
    if given.get("status") != "none":
        whole, part = divmod(size, block)
        call.io.err(f"{whole}+{int(part > 0)} records in\n{whole}+{int(part > 0)} records out\n")
    if given.get("status") not in ("none", "noxfer") and not call.is_busybox:
        seconds = max(context.kernel.now_ns - begin_ns, 1000) / SECOND
        call.io.err(f"{size} bytes copied, {seconds:g} s, {size / seconds / 1e6:.0f} MB/s\n")


def _generated(call: ToolCall, device: str, size: int) -> str:
    if device == "/dev/zero":
        return _zeros(size)
    count = size if size <= MAX_RANDOM else BLOCK
    stream = call.context.kernel.stream(f"shell/{call.context.hostname}")
    text = text_of(stream.bits(8 * count).to_bytes(count)) if count else ""
    return text if count == size else partial_text(text, size)


async def _part(call: ToolCall, source: str, first: int, size: int | None) -> str | None:
    kept = call.files.kept(call.path(source))
    if isinstance(kept, PartialText) and not first and (size is None or size >= kept.size):
        return kept
    text = await call.read(source)
    return None if text is None else text_of(bytes_of(text)[first:][:size])


def _put(call: ToolCall, name: str, data: str, at: int, given: dict[str, str]) -> int:
    """Writes at a place in a file, as much as fits; returns how much that is."""
    files, path, size = call.files, call.path(name), size_of(data)
    keeps = "notrunc" in given.get("conv", "")
    at = files.size(path) if keeps and "append" in given.get("oflag", "") else at
    end = bytes_of(files.read(path) or "")[at + size:] if keeps else b""
    if keeps and files.size(path) > at + size + len(end):
        call.check(NOT_KEPT, name)
        return 0
    if not call.check(_resize(call, path, at), f"failed to open '{name}'", f"can't open '{name}'"):
        return 0
    problem = files.write(path, data, append=True) or (files.write(path, text_of(end), append=True) if end else "")
    if call.check(problem, f"error writing '{name}'"):
        return size
    for power in range(size.bit_length() - 1, 11, -1) if problem == NO_SPACE and isinstance(data, PartialText) else ():
        files.write(path, partial_text(data, 1 << power), append=True)  # the parts that do not fit are reported above
    return files.size(path) - at


def _resize(call: ToolCall, path: str, size: int) -> str:
    files = call.files
    if size and size >= files.size(path):
        return files.write(path, _zeros(size - files.size(path)), append=True)
    if not size or files.kept(path) == "":
        return files.write(path, _zeros(size))
    text = files.read(path)
    return files.why_not(path) if text is None else files.write(path, text_of(bytes_of(text)[:size]))


@operand_tool("-s|-l|--length|--size= -c|--no-create", least=1)
async def truncate(call: ToolCall) -> None:
    """Also fallocate, which never shortens a file."""
    if not (text := call.given.last("size")):
        raise UsageError("you must specify a size")
    for name in call.rest:
        await call.shell.visit_files()
        path, size = call.path(name), _bytes(text.lstrip("+-"))
        now = call.files.size(path)
        least = now if call.name == "fallocate" else 0
        size = max(least, {"+": now + size, "-": now - size}.get(text[0], size))
        if call.files.exists(path) or "no-create" not in call:
            call.check(_resize(call, path, size), name)
