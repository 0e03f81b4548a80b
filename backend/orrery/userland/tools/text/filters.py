"""Line filters: grep, sed, awk and similar commands. In a pipe they process each line as soon as it arrives.

Lines include their newline; the last one may have none. Of sed and awk, the common forms work: ``s/a/b/``, ``/a/d``,
``-n Np``, ``{print $1, $NF}``.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from getopt import GetoptError, gnu_getopt
from string import ascii_letters, ascii_lowercase, ascii_uppercase, digits, punctuation

from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.expressions.automaton import Pattern
from orrery.userland.shell.context import Write
from orrery.userland.shell.flow import Closed
from orrery.userland.system.memory import SMALL, check_size
from orrery.userland.tools.text.patterns import MAX_LINE, compile_pattern

MAX_KEPT = 10_000  # lines that sort, tail and similar commands keep


class Editor:
    """A line filter. ``files``: read instead of the input."""

    status = 0
    is_full = False  # it needs no more lines

    def __init__(self, files: Iterable[str] = ()) -> None:
        self.files = [*files]

    def line(self, line: str) -> str:
        """Processes a line. Raises Closed if no more lines are needed."""
        return line

    def end(self) -> str:
        """The output at the end of the input."""
        return ""


class _Each(Editor):
    """``closes``: the last line gets a newline even if its input has none."""

    def __init__(self, edit: Callable[[str], str | None], files: Iterable[str] = (), *, closes: bool = False) -> None:
        super().__init__(files)
        self._edit = edit
        self._closes = closes

    def line(self, line: str) -> str:
        bare = line.removesuffix("\n")
        edited = self._edit(bare)
        return "" if edited is None else edited + ("\n" if self._closes else line[len(bare):])


class _All(Editor):
    """A filter that needs all lines: ``settle`` receives them at the end."""

    def __init__(self, settle: Callable[[list[str]], str], files: Iterable[str] = (), most: int = MAX_KEPT) -> None:
        super().__init__(files)
        self._settle = settle
        self._lines: list[str] = []
        self._most = most
        self._size = 0

    def line(self, line: str) -> str:
        self._lines.append(line)
        self._size += len(line)
        if len(self._lines) > self._most:
            self._size -= len(self._lines.pop(0))
        check_size(self._size)
        return ""

    def end(self) -> str:
        return self._settle(self._lines)


class _Head(Editor):
    """The first lines, or without ``by_lines`` bytes."""

    def __init__(self, count: int, files: Iterable[str], *, by_lines: bool) -> None:
        super().__init__(files)
        self._left = count
        self._by_lines = by_lines
        self.is_full = count <= 0

    def line(self, line: str) -> str:
        data = b"" if self._by_lines else bytes_of(line)[:self._left]
        self._left -= 1 if self._by_lines else len(data)
        self.is_full = self._left <= 0
        return line if self._by_lines else text_of(data)


class _Grep(Editor):
    def __init__(self, pattern: Pattern, flags: Mapping[str, str], files: Iterable[str]) -> None:
        super().__init__(files)
        self._pattern = pattern
        self._flags = flags
        self._found = self._seen = 0

    @property
    def status(self) -> int:  # type: ignore[override]
        return int(not self._found)

    def line(self, line: str) -> str:
        self._seen += 1
        bare = line.removesuffix("\n")[:MAX_LINE]
        hit = self._pattern.search(bare)
        if (hit is None) is not ("-v" in self._flags):
            return ""
        self._found += 1
        if "-q" in self._flags or "-c" in self._flags:
            return ""
        shown = f"{hit[0] if hit is not None and '-o' in self._flags else line.removesuffix(chr(10))}\n"
        return f"{self._seen}:{shown}" if "-n" in self._flags else shown

    def end(self) -> str:
        return f"{self._found}\n" if "-c" in self._flags else ""


def _grep(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "vqcinoEFGPwhHse:A:B:m:", ["quiet", "color=", "line-buffered"])
    flags = dict(found)
    wanted = flags.get("-e")
    if wanted is None:
        if not rest:
            raise GetoptError("usage: grep [OPTION]... PATTERNS [FILE]...")
        wanted, rest = rest[0], rest[1:]
    pattern = compile_pattern(
        wanted, extended=name == "egrep" or "-E" in flags or "-P" in flags, fixed=name == "fgrep" or "-F" in flags,
        ignore_case="-i" in flags, whole_word="-w" in flags,
    )
    return _Grep(pattern, flags | ({"-q": ""} if "--quiet" in flags else {}), rest)


def _cat(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "nuvetAbsE")
    if "-n" not in dict(found):
        return Editor(rest)
    numbers = iter(range(1, 1 << 60))
    return _Each(lambda line: f"{next(numbers):6}\t{line}", rest)


def _count(name: str, arguments: list[str]) -> tuple[str, list[str]]:
    """``-n 5``, ``-5`` and ``-n+1``: how many lines, and the files."""
    arguments = [f"-n{each[1:]}" if re.fullmatch(r"-\d+", each) else each for each in arguments]
    found, rest = gnu_getopt(arguments, "n:c:fFqvs:", ["lines=", "bytes=", "follow", "retry"])
    flags = dict(found)
    count = flags.get("-n", flags.get("--lines", "10"))
    if not re.fullmatch(r"[-+]?\d{1,9}", count):
        raise GetoptError(f"invalid number '{count}'")
    return count, rest


def _head(name: str, arguments: list[str]) -> Editor:
    sizes = re.findall(r" (?:-c ?|--bytes=)(\d{1,9})\b", f" {' '.join(arguments)}")
    count, rest = _count(name, arguments)
    return _Head(int(sizes[0] if sizes else count.lstrip("+-")), rest, by_lines=not sizes)


def _tail(name: str, arguments: list[str]) -> Editor:
    count, rest = _count(name, arguments)
    return _All(lambda lines: "".join(last(lines, count)), rest)


def last(lines: list[str], count: str) -> list[str]:
    """The last lines; with ``+N`` the lines from the Nth on."""
    number = int(count.lstrip("+-"))
    return lines[max(0, number - 1):] if count[0] == "+" else lines[len(lines) - min(number, len(lines)):]


def _wc(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "lwcm")
    flags = [flag for flag, _ in found] or ["-l", "-w", "-c"]

    def settle(lines: list[str]) -> str:
        text = "".join(lines)
        counts = {"-l": text.count("\n"), "-w": len(text.split()), "-c": len(text.encode()), "-m": len(text)}
        shown = [str(counts[flag]) for flag in ("-l", "-w", "-c", "-m") if flag in flags]
        return " ".join([*shown, *rest]) + "\n"

    return _All(settle, rest)


def _sort(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "nrubfk:t:h")
    flags = dict(found)

    def settle(lines: list[str]) -> str:
        bare = [line.removesuffix("\n") for line in lines]
        found = sorted(bare, key=_number if "-n" in flags else None, reverse="-r" in flags)
        return "".join(f"{line}\n" for line in (dict.fromkeys(found) if "-u" in flags else found))

    return _All(settle, rest)


def _number(line: str) -> tuple[float, str]:
    match = re.match(r"\s*(-?\d+(?:\.\d+)?)", line[:40])
    return (float(match[1]) if match else 0.0), line


def _uniq(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "cdu")
    counted = "-c" in dict(found)

    def settle(lines: list[str]) -> str:
        groups: list[list[str]] = []
        for line in lines:
            if groups and groups[-1][0] == line:
                groups[-1].append(line)
            else:
                groups.append([line])
        return "".join(f"{len(group):7} {group[0]}" if counted else group[0] for group in groups)

    return _All(settle, rest)


def _cut(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "d:f:c:s")
    flags = dict(found)
    mark, wanted = flags.get("-d", "\t"), flags.get("-f") or flags.get("-c") or ""
    places: list[tuple[int, int | None]] = []
    for part in wanted.split(","):
        if not re.fullmatch(r"\d+|\d+-\d*|-\d+", part):
            raise GetoptError("you must specify a list of bytes, characters, or fields")
        first, dash, end = part.partition("-")
        places.append((int(first or 1) - 1, (int(end) if end else None) if dash else int(first)))

    def edit(line: str) -> str:
        check_size(len(line) * sum(end is None or end - begin > 1 or "-f" in flags for begin, end in places))
        if "-c" in flags:
            return "".join(line[begin:end] for begin, end in places)
        fields = line.split(mark)
        return line if len(fields) == 1 else mark.join(each for begin, end in places for each in fields[begin:end])

    return _Each(edit, rest, closes=True)


_SETS = {
    "[:upper:]": ascii_uppercase, "[:lower:]": ascii_lowercase, "[:digit:]": digits, "[:alpha:]": ascii_letters,
    "[:alnum:]": digits + ascii_letters, "[:space:]": " \t\n\r\v\f", "[:blank:]": " \t", "[:punct:]": punctuation,
}
_ESCAPED = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "f": "\f", "v": "\v"}


def _letters(text: str) -> str:
    """The characters that an argument of ``tr`` stands for."""

    def letter(part: str) -> str:
        if part[0] != "\\":
            return part
        return chr(int(part[1:], 8)) if part[1:].isdecimal() else _ESCAPED.get(part[1], part[1])

    def spread(found: re.Match[str]) -> str:
        if found[1]:
            return _SETS.get(found[1], found[1])
        first, end = ord(letter(found[2])), ord(letter(found[3] or found[2]))
        return "".join(map(chr, range(first, min(end, first + 256) + 1)))

    one = r"\\[0-7]{1,3}|\\.|[^\\]"
    return re.sub(rf"(\[:\w+:\])|({one})(?:-({one}))?", spread, text, flags=re.DOTALL)


class _Tr(Editor):
    """``tr [-c] [-d] [-s] OLD [NEW]``. ``-c``: all characters that are not in OLD; ``-s``: each only once in a row."""

    def __init__(self, flags: str, old: str, new: str) -> None:
        super().__init__()
        self._flags, self._old, self._new = flags, old, new
        self._once = (new or old) if "s" in flags else ""
        self._last = ""

    def line(self, line: str) -> str:
        return "".join(map(self._one, line))

    def _one(self, letter: str) -> str:
        place = self._old.find(letter)
        meant = (place < 0) is ("c" in self._flags)
        if meant and "d" in self._flags:
            return ""
        if meant and self._new:
            letter = self._new[-1 if place < 0 else min(place, len(self._new) - 1)]
        is_again = letter == self._last and ((letter in self._once) or (meant and not self._new and self._once != ""))
        self._last = letter
        return "" if is_again else letter


def _tr(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "dscC")
    if not rest:
        raise GetoptError("missing operand")
    flags = "".join(flag[1] for flag, _ in found).lower()
    return _Tr(flags, _letters(rest[0]), _letters(rest[1]) if len(rest) > 1 else "")


_SUBSTITUTE = re.compile(r"s(.)((?:\\.|(?!\1).)*)\1((?:\\.|(?!\1).)*)\1([gIip]*)")
_ADDRESSED = re.compile(r"(?:(\d+|\$)(?:,(\d+|\$))?|/((?:\\.|[^/])*)/)\s*([dp])")


def _sed(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "nEre:i", ["expression="])
    flags = [flag for flag, _ in found]
    scripts = [value for flag, value in found if flag in ("-e", "--expression")]
    if not scripts:
        scripts, rest = rest[:1], rest[1:]
    extended = "-E" in flags or "-r" in flags
    steps = [_sed_step(step.strip(), extended) for script in scripts for step in re.split(r";(?=\s*[\ds/$])", script)]
    seen = iter(range(1, 1 << 60))

    def edit(line: str) -> str | None:
        shown: list[str] = []
        number = next(seen)
        text: str | None = line[:MAX_LINE]
        for step in steps:
            if text is not None:
                text = step(text, number, shown)
        if text is not None and "-n" not in flags:
            shown.append(text)
        return "\n".join(shown) if shown else None

    return _Each(edit, rest)


_Step = Callable[[str, int, list[str]], str | None]


def _sed_step(step: str, extended: bool) -> _Step:
    found = _SUBSTITUTE.fullmatch(step)
    if found is not None:
        flags = found[4]
        pattern = compile_pattern(
            found[2], extended=extended, fixed=False, ignore_case="i" in flags.lower(), whole_word=False
        )
        new = re.sub(r"(?<!\\)&", r"\\g<0>", found[3])

        def substitute(line: str, number: int, shown: list[str]) -> str:
            count = 0 if "g" in flags else 1
            if len(line) * len(new) > SMALL:
                matches = len(pattern.sub(r"x\g<0>", line, count=count)) - len(line)
                check_size(matches * len(new) + (1 + new.count("\\")) * len(line) + sum(map(len, shown)))
            try:
                after = pattern.sub(new, line, count=count)
            except (re.error, IndexError):
                after = line
            if "p" in flags and after != line:
                shown.append(after)
            return after

        return substitute
    found = _ADDRESSED.fullmatch(step)
    if found is None:
        raise GetoptError(f"-e expression #1, char 1: unknown command: `{step[:1]}'")
    begin, end = found[1], found[2] or found[1]
    wanted = None if found[3] is None else compile_pattern(
        found[3], extended=extended, fixed=False, ignore_case=False, whole_word=False
    )

    def addressed(line: str, number: int, shown: list[str]) -> str | None:
        if wanted is not None:
            meant = wanted.search(line) is not None
        else:
            meant = begin != "$" and int(begin) <= number and (end == "$" or number <= int(end))
        if meant and found[4] == "p":
            shown.append(line)
        return None if meant and found[4] == "d" else line

    return addressed


_AWK = re.compile(r"\s*(?:/((?:\\.|[^/])*)/)?\s*(?:\{\s*(print\s*[^{}]*?);?\s*\})?\s*")


def _awk(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "F:v:")
    mark = dict(found).get("-F")
    program = _AWK.fullmatch(rest[0] if rest else "{")
    if program is None:
        raise GetoptError("this awk knows no more than /pattern/ {print ...}")
    wanted = None if program[1] is None else compile_pattern(
        program[1], extended=True, fixed=False, ignore_case=False, whole_word=False
    )
    prints = [each.strip().removeprefix("print") or "$0" for each in (program[2] or "print").split(";")]
    shown = [re.findall(r'"[^"]*"|\$\w+|,', each) or ["$0"] for each in prints]

    def edit(line: str) -> str | None:
        if wanted is not None and wanted.search(line[:MAX_LINE]) is None:
            return None
        fields = line.split(mark)

        def value(word: str) -> str:
            if word == ",":
                return " "
            if word[0] == '"':
                return word[1:-1]
            number = len(fields) if word == "$NF" else int(word[1:]) if word[1:].isdecimal() else -1
            return line if number == 0 else fields[number - 1] if 0 < number <= len(fields) else ""

        rows = [[*map(value, words)] for words in shown]
        check_size(sum(len(each) for row in rows for each in row))
        return "\n".join(map("".join, rows))

    return _Each(edit, rest[1:], closes=True)


def _turned(name: str, arguments: list[str]) -> Editor:
    if name == "rev":
        return _Each(lambda line: line[::-1], arguments)
    return _All(lambda lines: "".join(reversed(lines)), arguments)


def _pager(name: str, arguments: list[str]) -> Editor:
    """less and more: print everything, without stopping after each page."""
    return Editor(each for each in arguments if each == "-" or not each.startswith(("-", "+")))


def _numbered(name: str, arguments: list[str]) -> Editor:
    numbers = iter(range(1, 1 << 60))
    return _Each(lambda line: f"{next(numbers):6}\t{line}" if line else f"{'':6}\t", arguments)


def _folded(name: str, arguments: list[str]) -> Editor:
    found, rest = gnu_getopt(arguments, "w:s")
    width = dict(found).get("-w", "80")
    if not re.fullmatch(r"[1-9]\d{0,5}", width):
        raise GetoptError(f"invalid number '{width}'")
    return _Each(lambda line: "\n".join(line[at:at + int(width)] for at in range(0, len(line) or 1, int(width))), rest)


EDITORS: Mapping[str, Callable[[str, list[str]], Editor]] = {
    "cat": _cat, "grep": _grep, "egrep": _grep, "fgrep": _grep, "head": _head, "tail": _tail, "wc": _wc, "sort": _sort,
    "uniq": _uniq, "cut": _cut, "tr": _tr, "sed": _sed, "awk": _awk, "less": _pager,
    "more": _pager, "nl": _numbered, "fold": _folded, "tac": _turned, "rev": _turned,
}


class LineFilter:
    """A line filter in a pipe."""

    def __init__(self, editor: Editor, out: Write) -> None:
        self.editor = editor
        self._out = out
        self._begun = ""

    def write(self, text: str) -> None:
        *lines, self._begun = (self._begun + text).split("\n")
        check_size(len(self._begun))
        for line in lines:
            self._next(f"{line}\n")

    def end(self) -> None:
        if self._begun:
            self._next(self._begun)
        self._pass(self.editor.end())

    def _next(self, line: str) -> None:
        """Raises Closed if the filter needs no more lines."""
        if not self.editor.is_full:
            self._pass(self.editor.line(line))
        if self.editor.is_full:
            raise Closed

    def _pass(self, text: str) -> None:
        if text:
            self._out(text)
