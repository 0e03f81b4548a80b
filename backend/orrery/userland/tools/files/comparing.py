"""diff and cmp."""

from __future__ import annotations

import re
from collections.abc import Iterator
from difflib import SequenceMatcher
from os.path import commonprefix

from orrery.machinery.encoding.byte_text import bytes_of
from orrery.userland.options import UsageError
from orrery.userland.system.clock import shown_time
from orrery.userland.tools.call import ToolCall, operand_tool

MAX_COMPARED = 2_000  # lines of a file, from its first difference to its last

_Change = tuple[int, int, int, int]  # from and to, in the old lines and in the new


@operand_tool(
    "-u -U|--unified= -q|--brief -s|--report-identical-files -r|--recursive -N|--new-file -i|--ignore-case "
    "-w|--ignore-all-space -b|--ignore-space-change", least=2, most=2, failure=2, busybox=2,
)
async def diff(call: ToolCall) -> None:
    one, other = call.rest
    is_folder = [call.files.is_folder(call.path(name)) for name in call.rest]
    if is_folder == [True, False]:
        one = f"{one}/{other.rpartition('/')[2]}"
    elif is_folder == [False, True]:
        other = f"{other}/{one.rpartition('/')[2]}"
    await (_folders if all(is_folder) else _files)(call, one, other)


async def _folders(call: ToolCall, one: str, other: str) -> None:
    files, tops = call.files, (one.rstrip("/"), other.rstrip("/"))
    left, right = (files.entries(call.path(name)) for name in (one, other))
    for name in sorted({*left, *right}):
        old, new = (f"{top}/{name}" for top in tops)
        if (name not in left or name not in right) and "new-file" not in call:
            call.out(f"Only in {one if name in left else other}: {name}\n")
            call.status = call.status or 1
        elif not files.is_tree(call.path(old)) and not files.is_tree(call.path(new)):
            flags = "".join(f" -{each[0]}" for each in call.given.values if each in ("recursive", "u"))
            await _files(call, old, new, "" if call.is_busybox else f"diff{flags} {old} {new}\n")
        elif "recursive" in call:
            await _folders(call, old, new)
        else:
            call.out(f"Common subdirectories: {old} and {new}\n")


async def _files(call: ToolCall, one: str, other: str, title: str = "") -> None:
    texts = ["" if "new-file" in call and name != "-" and not call.files.exists(call.path(name))
             else await call.read(name) for name in (one, other)]
    if None in texts:
        return
    old, new = (re.findall(r"[^\n]*\n|[^\n]+", text or "") for text in texts)
    keys = [[_compared(call, line) for line in lines] for lines in (old, new)]
    if keys[0] == keys[1]:
        call.out(f"Files {one} and {other} are identical\n" * ("report-identical-files" in call))
        return
    call.status = call.status or 1
    if "brief" in call or any("\0" in (text or "") for text in texts):
        call.out(f"{'Files' if 'brief' in call or call.is_busybox else 'Binary files'} {one} and {other} differ\n")
    elif "u" in call or "unified" in call or call.is_busybox:
        head = "".join(
            f"{sign} {name}" + ("" if call.is_busybox else
                                shown_time(call.changed_ns(call.path(name)), "\t%Y-%m-%d %H:%M:%S.%N +0000")) + "\n"
            for sign, name in (("---", one), ("+++", other))
        )
        call.out(title + head + "".join(_unified(old, new, _changes(*keys), call.given.number("unified", 3))))
    else:
        call.out(title + "".join(
            f"{_range(a, b)}{'a' if a == b else 'd' if c == d else 'c'}{_range(c, d)}\n"
            + _marked("< ", old[a:b]) + "---\n" * (a != b and c != d) + _marked("> ", new[c:d])
            for a, b, c, d in _changes(*keys)
        ))


def _compared(call: ToolCall, line: str) -> str:
    line = line.lower() if "ignore-case" in call else line
    if "ignore-all-space" in call or "ignore-space-change" in call:
        return re.sub(r"\s+", "" if "ignore-all-space" in call else " ", line.rstrip())
    return line


def _changes(old: list[str], new: list[str]) -> list[_Change]:
    begin = len(commonprefix([old, new]))
    end = len(commonprefix([old[begin:][::-1], new[begin:][::-1]]))
    old, new = old[begin:len(old) - end], new[begin:len(new) - end]
    if max(len(old), len(new)) > MAX_COMPARED:
        raise UsageError(f"the files differ, but comparing more than {MAX_COMPARED:,} lines is not simulated; use -q")
    steps = SequenceMatcher(None, old, new, autojunk=len(new) > MAX_COMPARED // 4).get_opcodes()
    return [(begin + a, begin + b, begin + c, begin + d) for kind, a, b, c, d in steps if kind != "equal"]


def _range(first: int, end: int) -> str:
    return f"{first + 1},{end}" if end - first > 1 else str(end)


def _marked(mark: str, lines: list[str]) -> str:
    return "".join(mark + line + "\n\\ No newline at end of file\n" * (line[-1] != "\n") for line in lines)


def _unified(old: list[str], new: list[str], changes: list[_Change], around: int) -> Iterator[str]:
    def span(first: int, end: int) -> str:
        return str(end) if end - first == 1 else f"{first + (end > first)},{end - first}"

    hunks = [[changes[0]]]
    for change in changes[1:]:
        if change[0] - hunks[-1][-1][1] > 2 * around:
            hunks.append([])
        hunks[-1].append(change)
    for hunk in hunks:
        before, after = min(around, hunk[0][0]), min(around, len(old) - hunk[-1][1])
        at, end = hunk[0][0] - before, hunk[-1][1] + after
        yield f"@@ -{span(at, end)} +{span(hunk[0][2] - before, hunk[-1][3] + after)} @@\n"
        for a, b, c, d in hunk:
            yield _marked(" ", old[at:a]) + _marked("-", old[a:b]) + _marked("+", new[c:d])
            at = b
        yield _marked(" ", old[at:end])


@operand_tool("-s|--quiet|--silent", least=1, most=2, failure=2, busybox=2)
async def cmp(call: ToolCall) -> None:
    names = [*call.rest, "-"][:2]
    one, other = [bytes_of(await call.read(name) or "") for name in names]
    if call.status or one == other:
        return
    call.status, same = 1, len(commonprefix([one, other]))
    if "silent" not in call and same == min(len(one), len(other)):
        call.io.err(f"cmp: EOF on {names[len(one) > len(other)]}\n")
    elif "silent" not in call:
        call.out(f"{names[0]} {names[1]} differ: char {same + 1}, line {one.count(10, 0, same) + 1}\n")
