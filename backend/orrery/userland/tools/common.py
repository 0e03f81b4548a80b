"""Common programs in containers, with the options that examples use."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping
from getopt import GetoptError
from typing import TYPE_CHECKING

from orrery.kernel import MILLISECOND, SECOND
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import Closed
from orrery.userland.system.memory import ALL_MEMORY, KeptOutput, OutOfMemory
from orrery.userland.tools.applets import APPLETS
from orrery.userland.tools.files.mounting import MOUNT_TOOLS
from orrery.userland.tools.files.paths import PATH_TOOLS
from orrery.userland.tools.files.table import FILE_TOOLS
from orrery.userland.tools.network.table import NETWORK_TOOLS
from orrery.userland.tools.packages import PACKAGE_TOOLS
from orrery.userland.tools.runners import RUNNERS
from orrery.userland.tools.servers import SERVERS
from orrery.userland.tools.stress import HOGS
from orrery.userland.tools.system.accounts import ACCOUNT_TOOLS
from orrery.userland.tools.system.host_tools import HOST_TOOLS
from orrery.userland.tools.system.kernel_tools import KERNEL_TOOLS
from orrery.userland.tools.system.machine import SYSTEM_TOOLS
from orrery.userland.tools.system.processes import PROCESS_TOOLS
from orrery.userland.tools.system.switching import SWITCHING_TOOLS
from orrery.userland.tools.text.columns import COLUMN_TOOLS
from orrery.userland.tools.text.filters import EDITORS, LineFilter, last
from orrery.userland.tools.text.jq import jq
from orrery.userland.tools.tool import RANDOM_DEVICES, Tool, each, prints, random_text

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

FOLLOW_NS = 1 * SECOND  # between two reads of a followed file


# -- files


async def _edit(shell: Shell, words: list[str], io: Io) -> int:
    """Runs cat, grep, sed and similar commands on files or the input."""
    name = words[0].rpartition("/")[2]
    if name == "tail" and any(re.fullmatch(r"-\w*[fF]\w*|--follow.*", word) for word in words[1:]):
        return await _follow(shell, words, io)
    try:
        editor = EDITORS[name](name, words[1:])
    except (GetoptError, ValueError) as error:
        io.err(f"{name}: {error}\n")
        return 2
    if name in ("head", "tail") and len(editor.files) > 1:
        return await _each_file(shell, words, editor.files, io)
    if name.endswith("grep") and len(editor.files) > 1:
        return await _grep_each(shell, words, editor.files, io)
    if name == "wc" and len(editor.files) > 1:
        return await _count_each(shell, words, editor.files, io)
    inside = name == "sed" and any(word.startswith("-i") for word in words)
    status, files, edited = 0, shell.context.files, LineFilter(editor, io.out)
    try:
        for path in editor.files or ["-"]:
            if path == "/dev/zero":
                shell.context.hold(0, ALL_MEMORY, 0)
            if path == "-" and io.stdin.is_live and not inside:
                while (piece := await io.stdin.piece()) is not None:
                    edited.write(piece)
                continue
            if path in RANDOM_DEVICES:
                edited.write(random_text(shell))
                continue
            text = await io.stdin.rest() if path == "-" else "" if path == "/dev/null" else files.read(shell.path(path))
            if text is None:
                io.err(f"{name}: can't open '{path}': {files.why_not(shell.path(path))}\n")
                status = 1
            elif inside:
                changed = KeptOutput()
                _through(LineFilter(editor, changed), text)
                files.write(shell.path(path), changed.text)
            else:
                await shell.handle(len(text))
                edited.write(text)
        edited.end()
    except Closed:
        pass
    return status or editor.status


async def _each_file(shell: Shell, words: list[str], paths: list[str], io: Io) -> int:
    """head and tail of several files, each below its name."""
    options, status = [word for word in words if word not in paths], 0
    for number, path in enumerate(paths):
        if shell.context.files.read(shell.path(path)) is not None and not {"-q", "-s"} & {*options}:
            io.out(f"{chr(10) * bool(number)}==> {path} <==\n")
        status |= await _edit(shell, [*options, path], io)
    return status


async def _grep_each(shell: Shell, words: list[str], paths: list[str], io: Io) -> int:
    """grep in several files: each line after the name of its file. It succeeds if one of them has a match."""
    options, statuses = words[::-1], []
    for path in paths:
        options.remove(path)  # from the end, because the pattern may be the same word
    options.reverse()
    is_named = not any(re.fullmatch(r"-[vqcinoEFwsh]*h[vqcinoEFwse]*", word) for word in options)
    for path in paths:
        found: list[str] = []
        statuses.append(await _edit(shell, [*options, path], io._replace(out=found.append)))
        io.out("".join(f"{path}:{line}" if is_named else line for line in found))
    return min(statuses)


async def _count_each(shell: Shell, words: list[str], paths: list[str], io: Io) -> int:
    """wc of several files: a line for each, and their total."""
    options, status, rows = [word for word in words if word not in paths], 0, list[list[int]]()
    for path in paths:
        found: list[str] = []
        if await _edit(shell, [*options, path], io._replace(out=found.append)):
            status = 1
            continue
        io.out("".join(found))
        rows.append([int(count) for count in "".join(found).removesuffix(f"{path}\n").split()])
    totals = [sum(column) for column in zip(*rows, strict=True)] or [0]
    io.out(f"{' '.join(map(str, totals))} total\n")
    return status


def _through(edited: LineFilter, text: str) -> None:
    edited.write(text)
    edited.end()


async def _follow(shell: Shell, words: list[str], io: Io) -> int:
    """``tail -f``: prints appended text until it is stopped; ``-F`` also waits for missing files."""
    arguments = [re.sub(r"^-n?([\d+]+)[fF]$", r"-n\1", each) for each in words[1:]]
    try:
        editor = EDITORS["tail"]("tail", arguments)
    except (GetoptError, ValueError) as error:
        io.err(f"tail: {error}\n")
        return 1
    count = next((found[1] for each in words for found in [re.fullmatch(r"-n?([-+]?\d+)[fF]?", each)] if found), "10")
    if "-n" in words[:-1]:
        count = words[words.index("-n") + 1]
    retries = any(re.fullmatch(r"-\w*F\w*|--follow=name", word) for word in words)
    files, seen = shell.context.files, dict[str, str]()
    for path in editor.files:
        text = "" if path == "/dev/null" else files.read(shell.path(path))
        if text is None:
            io.err(f"tail: can't open '{path}': No such file or directory\n")
            if not retries:
                return 1
        seen[path] = text or ""
        io.out("".join(last(seen[path].splitlines(keepends=True), count)))
    if all(path == "/dev/null" for path in editor.files):
        await shell.pause(None)
    while True:
        await shell.pause(FOLLOW_NS)
        for path, before in seen.items():
            text = files.read(shell.path(path)) or ""
            if text is not before and text != before:
                io.out(appended(before, text))
                seen[path] = text


def appended(before: str, after: str) -> str:
    """The text appended to a file, or all of it if the file was replaced."""
    if after.startswith(before):
        return after[len(before):]
    place = after.rfind(before[-200:])
    return after[place + len(before[-200:]):] if place >= 0 else after


async def _tee(shell: Shell, words: list[str], io: Io) -> int:
    text = await io.stdin.rest()
    io.out(text)
    return each(shell, words, io, lambda path: shell.context.files.write(path, text, append="-a" in words))


async def _digest(shell: Shell, words: list[str], io: Io) -> int:
    name = words[0].rpartition("/")[2].removesuffix("sum")
    for path in words[1:] or ["-"]:
        text = await io.stdin.rest() if path == "-" else shell.context.files.read(shell.path(path))
        if text is None:
            io.err(f"{words[0]}: can't open '{path}': {shell.context.files.why_not(shell.path(path))}\n")
            return 1
        io.out(f"{hashlib.new(name, bytes_of(text)).hexdigest()}  {path}\n")
    return 0


# -- the container


async def _env(shell: Shell, words: list[str], io: Io) -> int:
    """``env [-i] [-u NAME] [NAME=VALUE…] [COMMAND]``"""
    rest, given, other = words[1:], dict[str, str](), shell.copy()
    while rest and (rest[0][0:1] == "-" or "=" in rest[0]):
        name, equals, value = rest.pop(0).partition("=")
        if equals and name[:1] != "-":
            given[name] = value
        elif name in ("-i", "-", "--ignore-environment"):
            other.variables, other.exported = {}, {}
        elif name == "-u" and rest:
            other.variables.pop(rest.pop(0), None)
    if rest:
        other.variables |= given
        other.exported |= dict.fromkeys(given)
        return await other.dispatch(rest, io, last=True)
    io.out("".join(f"{name}={value}\n" for name, value in (other.environment() | given).items()))
    return 0


async def _printenv(shell: Shell, words: list[str], io: Io) -> int:
    around = shell.environment()
    if len(words) == 1:
        return await _env(shell, words, io)
    io.out("".join(f"{around[name]}\n" for name in words[1:] if name in around))
    return int(any(name not in around for name in words[1:]))


def _seq(shell: Shell, words: list[str]) -> str:
    separator, is_padded, numbers, rest = "\n", False, [], iter(words[1:])
    for word in rest:
        if word.startswith("-s"):
            separator = (word[2:] or next(rest, ""))[:20]
        elif re.fullmatch(r"-?\d{1,9}", word):
            numbers.append(int(word))
        is_padded |= word == "-w"
    first, step, end = (
        (1, 1, numbers[0]) if len(numbers) == 1 else (numbers[0], 1, numbers[1]) if len(numbers) == 2
        else (numbers[0], numbers[1] or 1, numbers[2]) if numbers else (1, 1, 0)
    )
    width = max(len(str(first)), len(str(end))) if is_padded else 0
    found = [str(each).zfill(width) for each in range(first, end + (1 if step > 0 else -1), step)[:10_000]]
    return f"{separator.join(found)}\n" if found else ""


def _expr(shell: Shell, words: list[str]) -> str:
    try:
        return f"{result_of(' '.join(words[1:]), {})}\n"
    except ValueError:
        return f"{' '.join(words[1:])}\n"


async def _yes(shell: Shell, words: list[str], io: Io) -> int:
    if isinstance(io.out, KeptOutput):
        raise OutOfMemory
    line = f"{' '.join(words[1:]) or 'y'}\n"
    while True:
        io.out(line * (1 + 4000 // len(line)))
        await shell.pause(SECOND)


async def _usleep(shell: Shell, words: list[str], io: Io) -> int:
    if len(words) != 2 or not re.fullmatch(r"\d{1,15}", words[1]):
        io.err("Usage: usleep N\n")
        return 1
    await shell.pause(int(words[1]) * 1000)
    return 0


async def _short(shell: Shell, words: list[str], io: Io) -> int:
    await shell.pause(2 * MILLISECOND)
    return 0


TOOLS: Mapping[str, Tool] = {
    **APPLETS, **dict.fromkeys(EDITORS, _edit), **SERVERS, **PROCESS_TOOLS, **PATH_TOOLS, **SYSTEM_TOOLS, **HOGS,
    **MOUNT_TOOLS, **NETWORK_TOOLS,
    **ACCOUNT_TOOLS, **COLUMN_TOOLS, **HOST_TOOLS, **PACKAGE_TOOLS, **KERNEL_TOOLS, **RUNNERS, **SWITCHING_TOOLS,
    **FILE_TOOLS, "clear": prints(lambda shell, words: "\x1b[H\x1b[J"), "env": _env, "expr": prints(_expr), "jq": jq,
    "md5sum": _digest, "printenv": _printenv, "seq": prints(_seq), "sha1sum": _digest, "sha256sum": _digest,
    "sha512sum": _digest, "sync": _short, "tee": _tee, "usleep": _usleep, "yes": _yes,
}
