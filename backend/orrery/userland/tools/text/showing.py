"""Programs that pass text on, or its beginning or end: cat, head, tail, tee, tac, rev, nl, fold, less."""

from __future__ import annotations

import re
from bisect import bisect
from collections import deque
from collections.abc import Callable, Iterator, Mapping
from functools import partial

from orrery.kernel import SECOND
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.userland.options import UsageError
from orrery.userland.shell.inputs import TerminalOutput
from orrery.userland.system.memory import check_size
from orrery.userland.tools.text.streams import TextJob, TextSource, bare, text_tool
from orrery.userland.tools.tool import Tool

_ENDS = "-n|--lines= -c|--bytes= -q|--silent|--quiet -v|--verbose"


async def _copy(job: TextJob, source: TextSource) -> None:
    while piece := await source.piece():
        await job.shell.handle(len(piece) if not source.is_live else 0)
        job.print(piece)


def _visible(byte: int) -> str:
    low = byte & 127
    return "M-" * (byte > 127) + (chr(low) if 32 <= low < 127 or byte in b"\t\n" else f"^{chr(low ^ 64)}")


@text_tool(
    "-n|--number -b|--number-nonblank -s|--squeeze-blank -E|--show-ends -T|--show-tabs -v|--show-nonprinting"
    " -A|--show-all -e -t", harmless="-u",
)
async def _cat(job: TextJob) -> None:
    given, number, before = job.given, 0, "x\n"
    ends, tabs, others = (
        any(name in given for name in ("show-all", *names))
        for names in (("show-ends", "e"), ("show-tabs", "t"), ("show-nonprinting", "e", "t"))
    )
    for source in job.sources():
        if not given.values:
            await _copy(job, source)
        async for line in source:
            if "squeeze-blank" in given and line == before == "\n":
                continue
            if before[-1] == "\n" and (line != "\n" if "number-nonblank" in given else "number" in given):
                number += 1
                job.print(f"{number:6}\t")
            before, line = line, "".join(map(_visible, bytes_of(line))) if others else line
            job.print(line.replace("\t", "^I" if tabs else "\t").replace("\n", "$\n" if ends else "\n"))


@text_tool(harmless="-R -r -S -F -X")
async def _pager(job: TextJob) -> None:
    """less and more end with their input. The page shows that in a pager, which the simulation does not know of."""
    if any(path.startswith("+") for path in job.given.rest):
        raise UsageError("commands with + are not simulated")
    if isinstance(job.io.out, TerminalOutput):
        job.out = partial(job.io.out.show, "page")
    for source in job.sources():
        await _copy(job, source)


@text_tool("-a|--append")
async def _tee(job: TextJob) -> None:
    writers = []
    for path in job.given.rest:
        await job.shell.visit_files()
        writers.append(job.writer(path, append="append" in job.given))
    for source in job.sources(()):
        while piece := await source.piece():
            job.print(piece)
            for write in writers:
                await job.shell.visit_files()
                write(piece)


def _has_titles(job: TextJob) -> bool:
    return "verbose" in job.given or (len(job.given.rest) > 1 and "quiet" not in job.given)


def _titled(job: TextJob, *, only_end: bool = False) -> Iterator[TextSource]:
    """The files of head or tail, each below its name."""
    sources = (job.open(path, only_end=only_end) for path in job.given.rest or "-")
    for number, source in enumerate(filter(None, sources)):
        if _has_titles(job):
            job.print("\n" * bool(number) + f"==> {'standard input' if source.name == '-' else source.name} <==\n")
        yield source


async def _last(source: TextSource, count: int, earlier: Callable[[str], object], *, by_lines: bool) -> str:
    """The last lines or bytes; ``earlier`` gets what comes before them."""
    lines, size, data = deque[str](), 0, b""
    while by_lines and (line := await source.line()):
        lines.append(line)
        size += len(line)
        if len(lines) > count:
            size -= len(lines[0])
            earlier(lines.popleft())
        check_size(size + len(lines))
    while piece := await source.piece():
        data += bytes_of(piece)
        earlier(text_of(data[:max(0, len(data) - count)]))
        data = data[max(0, len(data) - count):]
        check_size(len(data))
    return "".join(lines) + text_of(data)


async def _first(source: TextSource, count: int, take: Callable[[str], object], *, by_lines: bool) -> str:
    """Gives the first lines or bytes to ``take``; returns what it has read beyond them."""
    while count > 0 and (text := await (source.line() if by_lines else source.piece())):
        data = b"" if by_lines else bytes_of(text)
        if len(data) > count:
            take(text_of(data[:count]))
            return text_of(data[count:])
        take(text)
        count -= len(data) or 1
    return ""


@text_tool(_ENDS, number="lines")
async def _head(job: TextJob) -> None:
    unit = "bytes" if "bytes" in job.given else "lines"
    count, part = job.count(unit, 10), _last if job.given.last(unit).startswith("-") else _first
    for source in _titled(job):
        source.stop = "\n" * (source.name == "-" and not source.is_live and count < 1000)
        await part(source, count, job.print, by_lines=unit == "lines")


def _old_counts(words: list[str]) -> list[str]:
    """-20f and +2 as first argument."""
    found = re.fullmatch(r"(?:-|(?=\+))(\+?\d+)([fF]?)", "".join(words[:1]))
    return [f"-{found[2]}n{found[1]}", *words[1:]] if found else words


@text_tool(f"{_ENDS} -f|--follow[=] -F --retry -s|--sleep-interval=", number="lines", respell=_old_counts)
async def _tail(job: TextJob) -> None:
    given, unit = job.given, "bytes" if "bytes" in job.given else "lines"
    count, from_start, every_ns = job.count(unit, 10), given.last(unit).startswith("+"), job.count("sleep-interval", 0)
    paths = [path for path in given.rest if path != "-" and ("follow" in given or "F" in given)]
    if "F" not in given and "retry" not in given:
        paths = [path for path in paths if path == "/dev/null" or job.files.exists(job.shell.path(path))]
    followers = {path: job.files.follower(job.shell.path(path)) for path in paths if path != "/dev/null"}
    for source in _titled(job, only_end=not from_start):
        if from_start:
            job.print(await _first(source, count - 1, len, by_lines=unit == "lines"))
            await _copy(job, source)
        else:
            job.print(await _last(source, count, len, by_lines=unit == "lines"))
    shown = paths[-1:]
    while paths:
        await job.flush()
        await job.shell.pause((every_ns * SECOND or job.files.follow_ns) if followers else None)
        for path, news in followers.items():
            if text := news():
                job.print(f"\n==> {path} <==\n" * (_has_titles(job) and shown != [path]) + text)
                shown = [path]


@text_tool()
async def _tac(job: TextJob) -> None:
    for source in job.sources():
        job.print("".join(reversed(re.findall(r".*\n|.+", text_of(await source.data())))))


@text_tool()
async def _rev(job: TextJob) -> None:
    for source in job.sources():
        async for line in source:
            job.print(bare(line)[::-1] + "\n" * line.endswith("\n"))


@text_tool("-b|--body-numbering= -w|--number-width= -s|--number-separator= -v|--starting-line-number=")
async def _nl(job: TextJob) -> None:
    style, mark = job.given.last("body-numbering", "t"), job.given.last("number-separator", "\t")
    width, number = job.count("number-width", 6, 1), job.given.number("starting-line-number", 1)
    check_size(width)
    if style not in ("a", "t"):
        raise UsageError(f"the numbering style '{style}' is not simulated")
    for source in job.sources():
        async for line in source:
            counts = style == "a" or line != "\n"
            job.print((f"{number:{width}}{mark}" if counts else " " * (width + len(mark))) + f"{bare(line)}\n")
            number += counts


@text_tool("-w|--width= -s|--spaces -b|--bytes", number="width")
async def _fold(job: TextJob) -> None:
    width, tab = job.count("width", 80, 1), 1 if "bytes" in job.given else 8
    for source in job.sources():
        async for line in source:
            at, text = 0, bare(line)
            while True:
                part = text[at:at + width]
                part = part[:max(1, bisect(range(len(part)), width, key=lambda n: len(part[:n + 1].expandtabs(tab))))]
                if at + len(part) >= len(text):
                    break
                part = part[:max(part.rfind(" "), part.rfind("\t")) + 1 or None] if "spaces" in job.given else part
                job.print(f"{part}\n")
                at += len(part)
            job.print(line[at:])


SHOWING_TOOLS: Mapping[str, Tool] = {
    "cat": _cat, "less": _pager, "more": _pager, "tee": _tee, "head": _head, "tail": _tail, "tac": _tac, "rev": _rev,
    "nl": _nl, "fold": _fold,
}
