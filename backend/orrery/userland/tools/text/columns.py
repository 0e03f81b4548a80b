"""Programs that count, cut and combine the parts of lines: wc, cut, tr, paste, column, split, envsubst."""

from __future__ import annotations

import re
from collections.abc import Mapping
from itertools import cycle, product, zip_longest
from string import ascii_lowercase, digits

from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.userland.options import UsageError
from orrery.userland.regular import CLASSES, CONTROLS
from orrery.userland.system.memory import check_size
from orrery.userland.tools.text.streams import TextJob, TextSource, bare, text_tool
from orrery.userland.tools.tool import Tool

_COUNTS = ("lines", "words", "chars", "bytes", "max-line-length")
_ALL = bytes(range(256))
_VARIABLE = re.compile(r"\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})", re.ASCII)


async def _counted(source: TextSource, *, by_lines: bool) -> dict[str, int]:
    counts, in_word = dict.fromkeys(_COUNTS, 0), False
    while text := await (source.line() if by_lines else source.piece()):
        data = bytes_of(text)
        more = text.count("\n"), len(data.split()) - (in_word and not data[:1].isspace()), len(text), len(data)
        counts |= {name: counts[name] + count for name, count in zip(_COUNTS, more, strict=False)}
        counts["max-line-length"] = max(counts["max-line-length"], by_lines and len(bare(text).expandtabs()))
        in_word = not data[-1:].isspace()
    return counts


@text_tool("-l|--lines -w|--words -c|--bytes -m|--chars -L|--max-line-length")
async def _wc(job: TextJob) -> None:
    wanted, paths = [name for name in _COUNTS if name in job.given] or ["lines", "words", "bytes"], job.given.rest
    rows, width = list[tuple[dict[str, int], str]](), 1
    for path in paths or ["-"]:
        if wanted == ["bytes"] and (size := job.files.size(job.shell.path(path))):
            rows.append((dict.fromkeys(_COUNTS, size), path))
        elif source := job.open(path):
            rows.append((await _counted(source, by_lines="max-line-length" in wanted), path if paths else ""))
            width = 7 if source.is_live else width
    total = {name: (max if "max" in name else sum)([0, *(row[name] for row, _ in rows)]) for name in _COUNTS}
    width = 1 if len(wanted) == 1 and len(paths) < 2 else 9 if job.is_busybox else max(width, len(str(total["bytes"])))
    for row, path in rows + [(total, "total")] * (len(paths) > 1):
        job.print(" ".join([*(f"{row[name]:{width}}" for name in wanted), *[path] * bool(path)]) + "\n")


def _ranges(text: str, *, complement: bool) -> list[slice]:
    """What a list such as 1,3-5 selects: in order, and nothing twice."""
    ends = [0]
    parts = [re.fullmatch(r"(?=.*\d)([1-9][0-9]{0,8})?(-?)([1-9][0-9]{0,8})?", part) for part in text.split(",")]
    spans = [(int(each[1] or 1) - 1, int(each[3] or 1 << 40) if each[2] else int(each[0])) for each in parts if each]
    if len(spans) < len(parts) or any(begin >= end for begin, end in spans):
        raise UsageError(f"invalid list of bytes, characters, or fields: '{text}'")
    for begin, end in sorted(spans):
        ends += [begin, end] if begin >= ends[-1] else [max(end, ends.pop())]
    ends = [*ends, 1 << 40] if complement else ends[1:]
    return [slice(begin, end) for begin, end in zip(ends[::2], ends[1::2], strict=True)]


@text_tool(
    "-f|--fields= -d|--delimiter= -b|--bytes|-c|--characters= -s|--only-delimited --complement --output-delimiter="
)
async def _cut(job: TextJob) -> None:
    given, mark = job.given, job.given.last("delimiter", "\t") or "\0"
    if len(given.all("fields") + given.all("characters")) != 1 or ("characters" in given and "delimiter" in given):
        raise UsageError("you must specify one list of bytes, characters, or fields")
    if len(mark) > 1 and not job.is_busybox:
        raise UsageError("the delimiter must be a single character")
    parts = _ranges(given.last("fields") or given.last("characters"), complement="complement" in given)
    between = given.last("output-delimiter", mark[0] * ("fields" in given))
    for source in job.sources():
        async for line in source:
            fields = bare(line).split(mark[0])
            check_size(len(between) * (len(fields) + len(parts)))
            if "characters" in given:
                data = bytes_of(bare(line))
                job.print(between.join(text_of(data[part]) for part in parts if data[part]) + "\n")
            elif len(fields) > 1:
                job.print(between.join(each for part in parts for each in fields[part]) + "\n")
            elif "only-delimited" not in given:
                job.print(f"{fields[0]}\n")


def _letters(text: str) -> bytes:
    """The bytes that an argument of ``tr`` stands for."""

    def byte(part: bytes) -> int:
        name = part[1:].decode("latin-1")
        return int(name, 8) % 256 if re.match("[0-7]", name) else ord({**CONTROLS, "b": "\b"}.get(name, chr(part[-1])))

    def spread(found: re.Match[bytes]) -> bytes:
        if found[1] and found[1].decode() in CLASSES:
            return b"".join(re.findall(f"[{CLASSES[found[1].decode()]}]".encode(), _ALL))
        if not found[2] or byte(found[2]) > byte(found[3] or found[2]):
            raise UsageError(f"'{text_of(found[0])}' is invalid or not simulated")
        return _ALL[byte(found[2]):byte(found[3] or found[2]) + 1]

    one = rb"\\[0-7]{1,3}|\\.|."
    check_size(256 * len(text))
    return re.sub(rb"(?s)\[:(\w+):\]|\[=.=\]|\[\\?.\*\d*\]|(%b)(?:-(%b))?" % (one, one), spread, bytes_of(text))


@text_tool("-d|--delete -s|--squeeze-repeats -c|-C|--complement", mixed=False)
async def _tr(job: TextJob) -> None:
    deletes, squeezes = "delete" in job.given, "squeeze-repeats" in job.given
    sets = [*map(_letters, job.operands(1 + (deletes == squeezes), 1 if deletes and not squeezes else 2))]
    sets[0] = _ALL.translate(None, sets[0]) if "complement" in job.given else sets[0]
    old, new = sets[0], sets[0] if deletes else sets[-1]
    if old and not new:
        raise UsageError("when not truncating set1, string2 must be non-empty")
    table, last = bytes.maketrans(old, new.ljust(len(old), new[-1:] or b" ")[:len(old)]), b""
    repeated = re.compile(rb"([%b])\1+" % re.escape(sets[-1])) if squeezes and sets[-1] else None
    for source in job.sources(()):
        while piece := await source.piece():
            data = bytes_of(piece).translate(table, old if deletes else b"")
            data = repeated.sub(rb"\1", last + data)[len(last):] if repeated else data
            last = data[-1:] or last
            job.print(text_of(data))


@text_tool("-s|--serial -d|--delimiters=")
async def _paste(job: TextJob) -> None:
    listed, sources = re.findall(r"(?s)\\.|.", job.given.last("delimiters", "\t")), [*job.sources()]
    marks = [{**CONTROLS, "0": ""}.get(each[1:], each[-1]) for each in listed] or [""]

    def show(row: list[str]) -> None:
        job.print("".join(text + mark for text, mark in zip(row[:-1], cycle(marks))) + "".join(row[-1:]) + "\n")

    for source in sources if "serial" in job.given else ():
        show(await source.lines())
    while not job.status and any(row := [await source.line() for source in sources]):
        show([*map(bare, row)])


@text_tool("-t|--table -s|--separator= -o|--output-separator=")
async def _column(job: TextJob) -> None:
    if "table" not in job.given:
        raise UsageError("only tables are simulated: add -t")
    marks, rows = re.escape(job.given.last("separator")), list[list[str]]()
    for source in job.sources():
        lines = filter(str.strip, await source.lines())
        rows += [re.split(f"[{marks}]", line) if marks else line.split() for line in lines]
    check_size(len(rows) * max(map(len, rows), default=0))
    widths = [max(map(len, column)) for column in zip_longest(*rows, fillvalue="")]
    between = job.given.last("output-separator", "  ")
    check_size(len(between) * len(widths))
    for row in rows:
        job.print(between.join(text.ljust(width or 0) for text, width in zip_longest(
            row + [""] * (len(widths) - len(row)), widths[:-1])) + "\n")


@text_tool("-l|--lines= -b|--bytes= -d|--numeric-suffixes", diagnostics="--verbose")
async def _split(job: TextJob) -> None:
    path, prefix = (*job.operands(0, 2), *("-", "x")[len(job.given.rest):])
    step = job.count("bytes" if "bytes" in job.given else "lines", 1000, 1)
    suffixes = product(digits if "numeric-suffixes" in job.given else ascii_lowercase, repeat=2)
    for source in job.sources([path]):
        data = await source.data()
        lines = None if "bytes" in job.given else re.findall(rb".*\n|.+", data)
        for at in range(0, len(data if lines is None else lines), step):
            if (suffix := next(suffixes, None)) is None:
                raise UsageError("output file suffixes exhausted")
            part = data[at:at + step] if lines is None else b"".join(lines[at:at + step])
            job.writer(prefix + "".join(suffix))(text_of(part))


@text_tool()
async def _envsubst(job: TextJob) -> None:
    values = job.shell.environment()
    only = [a or b for word in job.operands(0, 1) for a, b in _VARIABLE.findall(word)]
    for source in job.sources(()):
        async for line in source:
            at = 0
            for found in _VARIABLE.finditer(line):
                if (found[1] or found[2]) in only or not job.given.rest:
                    job.print(line[at:found.start()] + values.get(found[1] or found[2], ""))
                    at = found.end()
            job.print(line[at:])


COLUMN_TOOLS: Mapping[str, Tool] = {
    "wc": _wc, "cut": _cut, "tr": _tr, "paste": _paste, "column": _column, "split": _split, "envsubst": _envsubst,
}
