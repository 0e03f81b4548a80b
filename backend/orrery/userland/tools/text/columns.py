"""Programs that combine, split or show files: paste, comm, join, shuf, split, od, hexdump, xxd, strings, tree."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import zip_longest
from typing import TYPE_CHECKING

from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.userland.files.container import ContainerFiles
from orrery.userland.shell.context import Io
from orrery.userland.system.memory import KeptOutput, check_size
from orrery.userland.tools.clients.databases import options_of
from orrery.userland.tools.tool import Tool, text_at

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

MAX_ENTRIES = 1000  # that tree prints
_PRINTABLE = re.compile(r"[\t\x20-\x7e]{4,}")
_ESCAPES = {0: "\\0", 7: "\\a", 8: "\\b", 9: "\\t", 10: "\\n", 11: "\\v", 12: "\\f", 13: "\\r"}
_DELIMITERS = {"\\t": "\t", "\\n": "\n", "\\0": ""}
_Options = Mapping[str, str]


def _of_texts(work: Callable[[Shell, _Options, list[str]], str], valued: Mapping[str, str]) -> Tool:
    """A program that prints what it makes of the texts of its files, or of its input."""

    async def run(shell: Shell, words: list[str], io: Io) -> int:
        options, paths = options_of(words[1:], valued)
        texts: list[str] = []
        for path in paths or ["-"]:
            text = await text_at(shell, path, io)
            if text is None:
                io.err(f"{words[0]}: {path}: {shell.context.files.why_not(shell.path(path))}\n")
                return 1
            texts.append(text)
            check_size(sum(map(len, texts)))
        io.out(work(shell, options, texts))
        return 0

    return run


def _paste(shell: Shell, options: _Options, texts: list[str]) -> str:
    mark = _DELIMITERS.get(options.get("d", "\t"), options.get("d", "\t"))
    columns = [text.splitlines() for text in texts]
    check_size(len(mark) * len(columns) * max(map(len, columns)))
    rows: Iterable[Iterable[str]] = columns if "s" in options else zip_longest(*columns, fillvalue="")
    return "".join(mark.join(row) + "\n" for row in rows)


def _comm(shell: Shell, options: _Options, texts: list[str]) -> str:
    """Lines only in the first sorted file, only in the second, and in both, in three columns."""
    first, second, shown = texts[0].splitlines(), (texts[1:] or [""])[0].splitlines(), list[str]()
    while first or second:
        both = first[:1] == second[:1]
        column = 3 if both else 1 if not second or (first and first[0] < second[0]) else 2
        line = second.pop(0) if column == 2 else first.pop(0)
        if both:
            second.pop(0)
        if str(column) not in options:
            shown.append("\t" * sum(str(each) not in options for each in range(1, column)) + line + "\n")
    return "".join(shown)


def _join(shell: Shell, options: _Options, texts: list[str]) -> str:
    """Joins lines whose first words are equal."""
    others = [line.split() for line in (texts[1:] or [""])[0].splitlines()]
    pairs = ((line.split(), other) for line in texts[0].splitlines() for other in others)
    joined = KeptOutput()
    for line, other in pairs:
        if line[:1] == other[:1]:
            joined(" ".join([*line, *other[1:]]) + "\n")
    return joined.text


def _strings(shell: Shell, options: _Options, texts: list[str]) -> str:
    return "".join(f"{found}\n" for text in texts for found in _PRINTABLE.findall(text))


async def _shuf(shell: Shell, words: list[str], io: Io) -> int:
    """``shuf [-n COUNT] [-i FROM-TO | -e WORD… | FILE]``"""
    options, rest = options_of(words[1:], {"head-count": "n", "input-range": "i"})
    ends = re.fullmatch(r"(\d{1,9})-(\d{1,9})", options.get("i", ""))
    if ends is not None:
        lines = [str(number) for number in range(int(ends[1]), min(int(ends[2]), int(ends[1]) + 10_000) + 1)]
    elif "e" in options or "echo" in options:
        lines = rest
    else:
        text = await text_at(shell, next(iter(rest), "-"), io)
        if text is None:
            io.err(f"{words[0]}: {rest[0]}: No such file or directory\n")
            return 1
        lines = text.splitlines()
    random, drawn = shell.context.kernel.stream(f"shell/{shell.context.hostname}"), list[str]()
    count = int(options["n"]) if options.get("n", "").isdecimal() else len(lines)
    while lines and len(drawn) < count:
        drawn.append(lines.pop(random.below(len(lines))))
    io.out("".join(f"{line}\n" for line in drawn))
    return 0


async def _split(shell: Shell, words: list[str], io: Io) -> int:
    """``split [-l LINES | -b BYTES] [FILE [PREFIX]]``: writes the parts to ``xaa``, ``xab`` …"""
    options, rest = options_of(words[1:], {"lines": "l", "bytes": "b"})
    text, prefix = await text_at(shell, next(iter(rest), "-"), io), rest[1] if len(rest) > 1 else "x"
    if text is None:
        io.err(f"{words[0]}: cannot open '{rest[0]}' for reading: No such file or directory\n")
        return 1
    size = re.fullmatch(r"([1-9]\d{0,8})([kKmM]?)", options.get("b") or options.get("l") or "1000")
    if size is None:
        io.err(f"{words[0]}: invalid number\n")
        return 1
    step = int(size[1]) << {"": 0, "k": 10, "m": 20}[size[2].lower()]
    lines, data = text.splitlines(keepends=True), bytes_of(text)
    parts = [text_of(data[at:at + step]) for at in range(0, len(data), step)] if "b" in options else \
        ["".join(lines[at:at + step]) for at in range(0, len(lines), step)]
    if len(parts) > 26 * 26:
        io.err(f"{words[0]}: output file suffixes exhausted\n")
        return 1
    for number, part in enumerate(parts):
        path = f"{prefix}{chr(97 + number // 26)}{chr(97 + number % 26)}"
        if problem := shell.context.files.write(shell.path(path), part):
            io.err(f"{words[0]}: {path}: {problem}\n")
            return 1
    return 0


# -- bytes


def _rows(texts: list[str]) -> Iterator[tuple[int, bytes]]:
    data = bytes_of("".join(texts))
    return ((at, data[at:at + 16]) for at in range(0, len(data), 16))


def _shown(byte: int) -> str:
    return _ESCAPES.get(byte) or (chr(byte) if 32 <= byte < 127 else f"{byte:03o}")


def _readable(row: bytes) -> str:
    return "".join(chr(each) if 32 <= each < 127 else "." for each in row)


def _od(shell: Shell, options: _Options, texts: list[str]) -> str:
    """``-c``: characters; ``-x``: words; otherwise words in octal; ``-An``: without addresses."""
    end, shown, bare = 0, list[str](), options.get("A") == "n"
    for at, row in _rows(texts):
        if "c" in options:
            line = "".join(f"{_shown(each):>4}" for each in row)
        elif options.get("t", "").startswith("x1"):
            line = "".join(f" {each:02x}" for each in row)
        else:
            words = [int.from_bytes(row[place:place + 2], "little") for place in range(0, len(row), 2)]
            line = "".join(f" {word:04x}" if "x" in options else f" {word:06o}" for word in words)
        shown.append(line if bare else f"{at:07o}{line}")
        end = at + len(row)
    return "".join(f"{line}\n" for line in [*shown, *([] if bare else [f"{end:07o}"])])


def _hexdump(shell: Shell, options: _Options, texts: list[str]) -> str:
    """``-C`` adds the characters."""
    end, shown = 0, list[str]()
    for at, row in _rows(texts):
        if "C" in options:
            halves = "  ".join(" ".join(f"{each:02x}" for each in half) for half in (row[:8], row[8:]))
            shown.append(f"{at:08x}  {halves:<48}  |{_readable(row)}|\n")
        else:
            words = (int.from_bytes(row[place:place + 2], "little") for place in range(0, len(row), 2))
            shown.append(f"{at:07x}" + "".join(f" {word:04x}" for word in words) + "\n")
        end = at + len(row)
    return "".join(shown) + (f"{end:08x}\n" if "C" in options else f"{end:07x}\n") * bool(shown)


def _xxd(shell: Shell, options: _Options, texts: list[str]) -> str:
    """``-p``: only the digits."""
    if "p" in options:
        return "".join(f"{row.hex()}\n" for _, row in _rows(texts))
    return "".join(f"{at:08x}: {row.hex(' ', -2):<39}  {_readable(row)}\n" for at, row in _rows(texts))


# -- folders


async def _tree(shell: Shell, words: list[str], io: Io) -> int:
    """``tree [-L DEPTH] [-d] [FOLDER]``"""
    options, rest = options_of(words[1:], {"level": "L"})
    files, top = shell.context.files, next(iter(rest), ".")
    deepest = int(options["L"]) if options.get("L", "").isdecimal() else 99
    if not files.is_folder(shell.path(top)):
        io.out(f"{top} [error opening dir]\n\n0 directories, 0 files\n")
        return 2
    counts = [0, 0]
    io.out(f"{top}\n")
    for line in _branches(files, shell.path(top), "", deepest, counts, only_folders="d" in options):
        io.out(f"{line}\n")
    names = ("directory" if counts[0] == 1 else "directories"), ("file" if counts[1] == 1 else "files")
    io.out(f"\n{counts[0]} {names[0]}" + (f", {counts[1]} {names[1]}" if "d" not in options else "") + "\n")
    return 0


def _branches(
    files: ContainerFiles, path: str, before: str, left: int, counts: list[int], *, only_folders: bool
) -> Iterator[str]:
    every = [(name, f"{path.rstrip('/')}/{name}") for name in files.entries(path) if name[0] != "."]
    shown = [(name, where) for name, where in every if files.is_folder(where) or not only_folders]
    for at, (name, where) in enumerate(shown, start=1):
        if sum(counts) >= MAX_ENTRIES:
            return
        target, is_folder = files.target(where), files.is_folder(where)
        counts[not is_folder] += 1
        yield f"{before}{'└── ' if at == len(shown) else '├── '}{name}{f' -> {target}' if target else ''}"
        if is_folder and target is None and left > 1:
            inner = before + ("    " if at == len(shown) else "│   ")
            yield from _branches(files, where, inner, left - 1, counts, only_folders=only_folders)


COLUMN_TOOLS: Mapping[str, Tool] = {
    "paste": _of_texts(_paste, {"delimiters": "d"}), "comm": _of_texts(_comm, {}), "join": _of_texts(_join, {}),
    "strings": _of_texts(_strings, {"bytes": "n"}), "od": _of_texts(_od, {"address-radix": "A", "format": "t"}),
    "hexdump": _of_texts(_hexdump, {"length": "n"}), "xxd": _of_texts(_xxd, {}), "shuf": _shuf, "split": _split,
    "tree": _tree,
}
