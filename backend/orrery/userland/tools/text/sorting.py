"""Programs that order lines, or need them in order: sort, shuf, uniq, comm, join."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Mapping
from decimal import Decimal
from itertools import groupby, pairwise, product
from typing import Any

from orrery.userland.options import UsageError
from orrery.userland.system.memory import check_size
from orrery.userland.tools.text.streams import TextJob, bare, text_tool
from orrery.userland.tools.tool import Tool

_ORDERS = {
    "n": "numeric-sort", "g": "general-numeric-sort", "h": "human-numeric-sort", "V": "version-sort", "r": "reverse",
    "f": "ignore-case", "b": "ignore-leading-blanks",
}
_PLACE = rf"([1-9][0-9]{{0,8}})(?:\.([0-9]{{1,9}}))?([{''.join(_ORDERS)}]*)"
_NUMBER = re.compile(r"[ \t]*(-?(?:[0-9]+\.?[0-9]*|\.[0-9]+))([eE][-+]?[0-9]+)?([kKMGTPE]?)")


def _version(text: str) -> list[tuple[list[int], Decimal]]:
    """A tilde comes before the end, that before letters, and those before other characters."""
    return [
        ([-1 if each == "~" else ord(each) + 256 * (not each.isalpha()) for each in word] + [0], Decimal(digits or 0))
        for word, digits in re.findall(r"([^0-9]*)([0-9]*)", text)
    ]


def _rank(text: str, letters: str) -> Any:
    if "V" in letters:
        parts = text.split(".")
        while len(parts) > 1 and re.fullmatch(r"[A-Za-z~][A-Za-z0-9~]*", parts[-1]):  # suffixes count last
            parts.pop()
        return _version(".".join(parts)), _version(text)
    if not {*letters} & {*"ngh"}:
        return text.upper() if "f" in letters else text
    found = _NUMBER.match(text)
    if "g" in letters:
        return (1, float(found[1] + (found[2] or ""))) if found else (-1, 0)
    number = Decimal(found[1] if found else 0)
    unit = " KMGTPE".index(found[3].upper() or " ") if found and "h" in letters else 0
    return unit * number.compare(0), number


def _sort_key(job: TextJob, spec: str) -> tuple[Callable[[str], Any], bool]:
    """What ``-k`` compares, and whether in reverse."""
    found, mark = re.fullmatch(rf"{_PLACE}(?:,{_PLACE})?", spec), job.given.last("field-separator")
    if found is None or len(mark) > 1:
        raise UsageError(f"multi-character tab '{mark}'" if found else f"the key '{spec}' is invalid or not simulated")
    own = found[3] + (found[6] or "")
    letters = own or "".join(letter for letter, name in _ORDERS.items() if name in job.given)
    field = re.compile(f"(?:^|(?<={re.escape(mark)}))[^{re.escape(mark)}]*" if mark else r"[ \t]*[^ \t]+|[ \t]+")

    def key(line: str) -> Any:
        spans = [each.span() for each in field.finditer(line)] if spec != "1" else [(0, 0)]

        def place(number: str, offset: int | None, flags: str) -> int:
            begin, end = spans[int(number) - 1] if int(number) <= len(spans) else (len(line), len(line))
            blanks = len(line) - begin - len(line[begin:].lstrip(" \t")) if "b" in (flags if own else letters) else 0
            return end if offset is None else begin + blanks + offset

        end = place(found[4], int(found[5] or 0) or None, found[6]) if found[4] else None
        return _rank(line[place(found[1], int(found[2] or 1) - 1, found[3]):end], letters)

    return key, "r" in letters


@text_tool(
    "-k|--key= -t|--field-separator= -u|--unique -s|--stable -o|--output= -c|--check "
    + " ".join(f"-{letter}|--{name}" for letter, name in _ORDERS.items()), diagnostics="--debug", status=2,
)
async def _sort(job: TextJob) -> None:
    given, lines, job.failure = job.given, list[str](), 2
    keys = [_sort_key(job, spec) for spec in given.all("key") or ["1"]]
    for source in job.sources():
        lines += await source.lines()
        check_size(sum(map(len, lines)))
    if job.status:
        return
    await job.work(len(lines))
    ordered = [*lines] if "unique" in given or "stable" in given else sorted(lines, reverse="reverse" in given)
    for key, reverse in reversed(keys):
        ordered.sort(key=key, reverse=reverse)
    if "unique" in given:
        ordered = [next(same) for _, same in groupby(ordered, lambda line: [key(line) for key, _ in keys])]
    if "check" not in given:
        (job.writer(given.last("output")) if "output" in given else job.print)("".join(f"{each}\n" for each in ordered))
    elif ordered != lines:
        job.warn("sort: disorder\n")
        job.status = 1


@text_tool("-n|--head-count= -i|--input-range= -e|--echo")
async def _shuf(job: TextJob) -> None:
    lines, numbers = job.given.rest if "echo" in job.given else [], None
    if "input-range" in job.given:
        if not (ends := re.fullmatch(r"([0-9]{1,15})-([0-9]{1,15})", job.given.last("input-range"))):
            raise UsageError(f"invalid input range: '{job.given.last('input-range')}'")
        numbers = range(int(ends[1]), int(ends[2]) + 1)
    for source in job.sources(job.operands(0, 1)) if numbers is None and "echo" not in job.given else ():
        lines = await source.lines()
    items, moved = lines if numbers is None else numbers, dict[int, int]()
    random = job.shell.context.kernel.stream(f"shell/{job.shell.context.hostname}")
    for at in range(min(len(items), job.count("head-count", len(items)))):
        other = at + random.below(len(items) - at)
        job.print(f"{items[moved.get(other, other)]}\n")
        moved[other] = moved.get(at, at)
        check_size(8 * len(moved))


@text_tool("-c|--count -d|--repeated -u|--unique -i|--ignore-case -f|--skip-fields= -s|--skip-chars= -w|--check-chars=")
async def _uniq(job: TextJob) -> None:
    given, paths, waits = job.given, job.operands(0, 2), {"count", "repeated", "unique"} & {*job.given.values}
    fields = re.compile(rf"(?:[ \t]*+[^ \t]*+){{{min(job.count('skip-fields', 0), 9999)}}}")
    skipped, most = job.count("skip-chars", 0), job.count("check-chars", 1 << 50)
    write, first, count = job.writer(paths[1]) if paths[1:] else job.print, "", 0

    def key(line: str) -> str:
        text = fields.sub("", bare(line), count=1)[skipped:skipped + most]
        return text.lower() if "ignore-case" in given else text

    for source in job.sources(paths[:1]):
        while (line := await source.line()) or count:
            if line and count and key(line) == key(first):
                count += 1
                continue
            if count and waits and ("unique" if count > 1 else "repeated") not in given:
                write(f"{count:7} " * ("count" in given) + f"{bare(first)}\n")
            first, count = line, int(bool(line))
            if line and not waits:
                write(f"{bare(line)}\n")


async def _two_files(job: TextJob) -> list[list[str]]:
    files = [await source.lines() for source in job.sources(job.operands(2, 2))]
    return files if len(files) == 2 else [[], []]


def _merged(job: TextJob, *sides: list[tuple[str, Any]]) -> list[tuple[Any, Any]]:
    """Pairs the values that have the same key; None stands for a missing one."""
    (left, right), pairs = map(deque, sides), list[tuple[Any, Any]]()
    while left or right:
        key = min(side[0][0] for side in (left, right) if side)
        one, other = (side.popleft()[1] if side and side[0][0] == key else None for side in (left, right))
        pairs.append((one, other))
    if any(None in pair for pair in pairs) and any(a[0] > b[0] for side in sides for a, b in pairwise(side)):
        job.complain("input is not in sorted order")
    return pairs


@text_tool("-1 -2 -3")
async def _comm(job: TextJob) -> None:
    for one, other in _merged(job, *([(line, line) for line in lines] for lines in await _two_files(job))):
        column = 1 if other is None else 2 if one is None else 3
        if str(column) not in job.given:
            job.print("\t" * sum(str(each) not in job.given for each in range(1, column)) + f"{one or other or ''}\n")


@text_tool("-t= -1= -2= -j= -a= -v=")
async def _join(job: TextJob) -> None:
    mark, sides = job.given.last("t") or None, list[list[tuple[str, Any]]]()
    for number, lines in zip("12", await _two_files(job), strict=True):
        at = job.count(number, job.count("j", 1, 1), 1) - 1
        rows = (("".join(row[at:at + 1]), row[:at] + row[at + 1:]) for row in (line.split(mark) for line in lines))
        sides.append([(key, [*same]) for key, same in groupby(rows, lambda row: row[0])])
    alone = job.given.all("a") + job.given.all("v")
    for one, other in _merged(job, *sides):
        if ("v" not in job.given) if one and other else ("1" if one else "2") in alone:
            for rows_of_key in product(*filter(None, (one, other))):
                words = [rows_of_key[0][0], *(word for _, rest in rows_of_key for word in rest)]
                job.print((mark or " ").join(words) + "\n")


SORTING_TOOLS: Mapping[str, Tool] = {"sort": _sort, "shuf": _shuf, "uniq": _uniq, "comm": _comm, "join": _join}
