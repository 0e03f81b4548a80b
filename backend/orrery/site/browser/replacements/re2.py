"""`re2` for Python in a browser, for which PyPI has no wheel of it.

It has what `machinery.expressions.regex` and its users need, with the same results and error messages. A pattern is
rewritten in Python's syntax and matched by an `Automaton`. Where the result could differ from RE2's, compiling or
matching raises an `error` that says so.
"""

from __future__ import annotations

import re
import unicodedata
from collections import defaultdict
from collections.abc import Callable, Iterator
from functools import cache, lru_cache
from typing import NamedTuple, NoReturn

from orrery.machinery.expressions.automaton import Automaton, PatternTooComplex, Span
from orrery.machinery.expressions.regex import UnsupportedPattern

MAX_REPEAT = 1000  # RE2's limit, also for the product of nested counts
MAX_LENGTH, MAX_DEPTH = 10_000, 50
MAX_SIZE = 600_000  # RE2 refuses programs of somewhat more instructions

_POSIX = {  # the first and last characters of ranges
    "alnum": "09AZaz", "alpha": "AZaz", "ascii": "\0\x7f", "blank": "\t\t  ", "cntrl": "\0\x1f\x7f\x7f", "digit": "09",
    "graph": "!~", "lower": "az", "print": " ~", "punct": "!/:@[`{~", "space": "\t\r  ", "upper": "AZ",
    "word": "09AZaz__", "xdigit": "09AFaf",
}
_PERL = {"d": _POSIX["digit"], "s": "\t\n\f\r  ", "w": _POSIX["word"]}
_SCRIPTS = {
    "Any": "0-10ffff",
    "Cyrillic": "400-484 487-52f 1c80-1c88 1d2b 1d78 2de0-2dff a640-a69f fe2e-fe2f 1e030-1e06d 1e08f",
    "Greek": "370-373 375-377 37a-37d 37f 384 386 388-38a 38c 38e-3a1 3a3-3e1 3f0-3ff 1d26-1d2a 1d5d-1d61 1d66-1d6a "
    "1dbf 1f00-1f15 1f18-1f1d 1f20-1f45 1f48-1f4d 1f50-1f57 1f59 1f5b 1f5d 1f5f-1f7d 1f80-1fb4 1fb6-1fc4 1fc6-1fd3 "
    "1fd6-1fdb 1fdd-1fef 1ff2-1ff4 1ff6-1ffe 2126 ab65 10140-1018e 101a0 1d200-1d245",
    "Han": "2e80-2e99 2e9b-2ef3 2f00-2fd5 3005 3007 3021-3029 3038-303b 3400-4dbf 4e00-9fff f900-fa6d fa70-fad9 "
    "16fe2-16fe3 16ff0-16ff1 20000-2a6df 2a700-2b739 2b740-2b81d 2b820-2cea1 2ceb0-2ebe0 2ebf0-2ee5d 2f800-2fa1d "
    "30000-3134a 31350-323af",
    "Hangul": "1100-11ff 302e-302f 3131-318e 3200-321e 3260-327e a960-a97c ac00-d7a3 d7b0-d7c6 d7cb-d7fb ffa0-ffbe "
    "ffc2-ffc7 ffca-ffcf ffd2-ffd7 ffda-ffdc",
    "Hiragana": "3041-3096 309d-309f 1b001-1b11f 1b132 1b150-1b152 1f200",
    "Katakana": "30a1-30fa 30fd-30ff 31f0-31ff 32d0-32fe 3300-3357 ff66-ff6f ff71-ff9d 1aff0-1aff3 1aff5-1affb "
    "1affd-1affe 1b000 1b120-1b122 1b155 1b164-1b167",
    "Latin": "41-5a 61-7a aa ba c0-d6 d8-f6 f8-2b8 2e0-2e4 1d00-1d25 1d2c-1d5c 1d62-1d65 1d6b-1d77 1d79-1dbe "
    "1e00-1eff 2071 207f 2090-209c 212a-212b 2132 214e 2160-2188 2c60-2c7f a722-a787 a78b-a7ca a7d0-a7d1 a7d3 "
    "a7d5-a7d9 a7f2-a7ff ab30-ab5a ab5c-ab64 ab66-ab69 fb00-fb06 ff21-ff3a ff41-ff5a 10780-10785 10787-107b0 "
    "107b2-107ba 1df00-1df1e 1df25-1df2a",
}
_CATEGORY = re.compile("C[cfos]?|L[lmotu]?|M[cen]?|N[dlo]?|P[cdefios]?|S[ckmo]?|Z[lps]?")
_CONTROLS = {"a": "\a", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
_PLACES = {"^": r"\A", "$": r"\Z", r"\A": r"\A", r"\z": r"\Z", r"\b": r"\b", r"\B": r"(?!\b)"}
_LINE_PLACES = {"^": r"(?<![^\n])", "$": r"(?![^\n])"}
_COUNTS = {"*": (0, None), "+": (1, None), "?": (0, 1)}
_REPEAT = r"([*+?]|\{(0|[1-9]\d{0,8})(,(0|[1-9]\d{0,8})?)?\})(\??)"
_FOLDED_TO_ASCII = {"k": "\N{KELVIN SIGN}", "s": "\N{LATIN SMALL LETTER LONG S}"}
_ASCII = "".join(map(chr, range(128)))

_Test = Callable[[str], bool]  # whether a character is in a class


class error(Exception):
    pass


class _Unsupported(error, UnsupportedPattern):
    def __init__(self, reason: str) -> None:
        super().__init__(f"this pattern needs `orrery serve`: {reason} is not simulated in the browser")


class Options:
    log_errors = False


def _fail(problem: str, part: str = "") -> NoReturn:
    raise error(f"{problem}: {part}" if part else problem)


# -- classes of characters


def _within(ends: str) -> _Test:
    ranges = [*zip(ends[::2], ends[1::2], strict=True)]
    return lambda char: any(first <= char <= last for first, last in ranges)


def _category(char: str) -> str:
    """A character's category. Python and RE2 agree only on what has not changed since Unicode 3.2."""
    category = unicodedata.category(char)
    if category == "Cn" or category != unicodedata.ucd_3_2_0.category(char):
        raise _Unsupported(f"the class or case of U+{ord(char):04X}")
    return category


@cache
def _cases() -> dict[str, str]:
    """The characters with each folded form."""
    cases = defaultdict[str, str](str)
    for char in map(chr, range(0x20000)):
        if (folded := char.casefold()) != char:
            cases[folded] += char
    return {folded: chars + folded * (len(folded) == 1) for folded, chars in cases.items()}


def _in_any_case(test: _Test, char: str) -> bool:
    if test(char):
        return True
    if char.isascii():
        return any(map(test, char.swapcase() + _FOLDED_TO_ASCII.get(char.lower(), "")))
    other = next(filter(test, sorted(_cases().get(char.casefold(), ""))), None)
    return other is not None and all(map(_category, char + other))


# -- syntax


class _Piece(NamedTuple):
    """A part of a pattern. `template`: in Python's syntax, with a numbered field for each class. `size`: at least the
    number of RE2's instructions. `repeats`: the largest product of nested counts."""

    template: str
    may_be_empty: bool
    size: int = 1
    repeats: int = 1
    depth: int = 0


def _group(opening: str, branches: list[list[_Piece]]) -> _Piece:
    pieces = [_Piece("", True), *(piece for branch in branches for piece in branch)]
    depth = 1 + max(piece.depth for piece in pieces)
    if depth > MAX_DEPTH:
        raise _Unsupported("such deep nesting")
    return _Piece(
        opening + "|".join("".join(piece.template for piece in branch) for branch in branches) + ")",
        any(all(piece.may_be_empty for piece in branch) for branch in branches),
        sum(piece.size for piece in pieces) + 2 * len(branches),
        max(piece.repeats for piece in pieces),
        depth,
    )


class _Parser:
    def __init__(self, pattern: str) -> None:
        self._pattern, self._at, self._flags = pattern, 0, ""
        self._branches: list[list[_Piece]] = [[]]
        self._outer: list[tuple[str, str, list[list[_Piece]]]] = []  # of each open group: its opening, flags, branches
        self._fields: dict[tuple[str, str], int] = {}  # by a class as it was written, and the flags
        self.tests: list[_Test] = []
        self.groups = 0
        self.groupindex: dict[str, int] = {}
        self.has_empty_loop = self.has_non_boundary = False

    def parse(self) -> _Piece:
        repeat = None
        while self._at < len(self._pattern):
            previous, repeat = repeat, self._take(_REPEAT)
            if repeat and previous:
                _fail("bad repetition operator", previous[0] + repeat[0])
            elif repeat:
                self._repeat(repeat)
            else:
                self._element()
        if self._outer:
            _fail("missing )", self._pattern)
        return _group("(?:", self._branches)

    def _take(self, syntax: str) -> re.Match[str] | None:
        found = re.compile(syntax, re.ASCII | re.DOTALL).match(self._pattern, self._at)
        self._at = found.end() if found else self._at
        return found

    def _element(self) -> None:
        start = self._at
        if self._take(r"\("):
            self._open(start)
        elif self._take(r"\)"):
            if not self._outer:
                _fail("unexpected )", self._pattern)
            inner, (opening, self._flags, self._branches) = self._branches, self._outer.pop()
            self._branches[-1].append(_group(opening, inner))
        elif self._take(r"\|"):
            self._branches.append([])
        elif place := self._take(r"[$^]|\\[AzbB]"):
            self.has_non_boundary |= place[0] == r"\B"
            places = _PLACES | _LINE_PLACES if "m" in self._flags else _PLACES
            self._branches[-1].append(_Piece(places[place[0]], True))
        elif quoted := self._take(r"\\Q(.*?)(?:\\E|\Z)"):
            for char in quoted[1]:
                self._add(f"\\Q{char}", self._cased(char.__eq__))
        elif self._take(r"\\C"):
            raise _Unsupported("matching single bytes")
        elif self._take(r"\."):
            self._add(".", _within("\0\U0010ffff") if "s" in self._flags else "\n".__ne__)
        else:
            test = self._bracket(start) if self._take(r"\[") else self._named() or self._cased(self._char().__eq__)
            self._add(self._pattern[start : self._at], test)

    def _add(self, written: str, test: _Test) -> None:
        field = self._fields.setdefault((written, self._flags), len(self.tests))
        if field == len(self.tests):
            self.tests.append(test)
        categories = written.lower().count(r"\p")
        size = 12 * len(written) + (1600 + 300 * categories if categories else 200 * written.startswith("["))
        self._branches[-1].append(_Piece(f"{{{field}}}", False, size))

    def _open(self, start: int) -> None:
        opening, flags = "(", self._flags
        if self._take(r"\?<?[=!](?=.)"):
            _fail("invalid perl operator", self._pattern[start : self._at])
        elif named := self._take(r"\?P?<(?=.)([^>]*)(>?)"):
            allowed = all(re.fullmatch("L.|M[cn]|N[dl]|Pc", _category(char)) for char in named[1])
            if not (allowed and named[1] and named[2]):
                _fail("invalid named capture group", self._pattern[start : self._at])
            self.groupindex.setdefault(named[1], self.groups + 1)
        elif changed := self._take(r"\?([imsU]*)(-[imsU]*)?(.?)"):
            if changed[3] not in (":", ")") or changed[2] == "-":
                _fail("invalid perl operator", self._pattern[start : self._at])
            opening, self._flags = "(?:", "".join(sorted({*flags, *changed[1]} - set(changed[2] or "")))
            if changed[3] == ")":
                return
        self.groups += opening == "("
        self._outer.append((opening, flags, self._branches))
        self._branches = [[]]

    def _repeat(self, repeat: re.Match[str]) -> None:
        most: int | None
        if repeat[1] in _COUNTS:
            least, most = _COUNTS[repeat[1]]
        else:
            least, most = int(repeat[2]), None if repeat[3] == "," else int(repeat[4] or repeat[2])
        count = max(least, most or 1)
        if count > MAX_REPEAT or (most is not None and most < least):
            _fail("invalid repetition size", repeat[0])
        if not self._branches[-1]:
            _fail("no argument for repetition operator", repeat[0])
        inner = _group("(?:", [[self._branches[-1].pop()]])
        if inner.repeats * count > MAX_REPEAT:
            _fail("invalid repetition size", repeat[0])
        self.has_empty_loop |= inner.may_be_empty and most is None
        lazy = "?" if bool(repeat[5]) != ("U" in self._flags) else ""
        template = inner.template + "{{" + f"{least},{'' if most is None else most}" + "}}" + lazy
        size, repeats = inner.size * count, inner.repeats * count
        self._branches[-1].append(_Piece(template, inner.may_be_empty or not least, size, repeats, inner.depth))

    def _cased(self, test: _Test, is_negated: bool = False) -> _Test:
        if "i" in self._flags:
            return lambda char: _in_any_case(test, char) != is_negated
        return lambda char: test(char) != is_negated

    def _bracket(self, start: int) -> _Test:
        is_negated, tests = bool(self._take(r"\^")), list[_Test]()
        while not (tests and self._take("]")):
            begin = self._at
            if begin == len(self._pattern):
                _fail("missing ]", self._pattern[start:])
            if posix := self._take(r"\[:(\^?)(.*?):]"):
                if posix[2] not in _POSIX:
                    _fail("invalid character class range", posix[0])
                tests.append(self._cased(_within(_POSIX[posix[2]]), bool(posix[1])))
            elif self._pattern[begin:] not in (r"\p", r"\P") and (named := self._named()):
                tests.append(named)
            else:
                first = self._char()
                last = self._char() if self._take(r"-(?=[^]])") else first
                if last < first:
                    _fail("invalid character class range", self._pattern[begin : self._at])
                tests.append(self._cased(_within(first + last)))
        return lambda char: any(test(char) for test in tests) != is_negated

    def _named(self) -> _Test | None:
        """A Perl or Unicode class, if one comes next."""
        if perl := self._take(r"\\([dswDSW])"):
            return self._cased(_within(_PERL[perl[1].lower()]), perl[1].isupper())
        if not (found := self._take(r"\\([pP])(?:\{(\^?)([^}]*)\}|(\{.*|.?))")):
            return None
        name, is_negated = found[3] or found[4] or "", (found[1] == "P") != bool(found[2])
        if _CATEGORY.fullmatch(name):
            return self._cased(lambda char: _category(char).startswith(name), is_negated)
        if name in _SCRIPTS:
            ranges = (part.split("-") for part in _SCRIPTS[name].split())
            ends = "".join(chr(int(codes[at], 16)) for codes in ranges for at in (0, -1))
            return self._cased(_within(ends), is_negated)
        if re.fullmatch("Yi|[A-Z][a-z][A-Za-z_]+", name):
            raise _Unsupported(f"the class {found[0]}")
        _fail("invalid character class range", found[0])

    def _char(self) -> str:
        start = self._at
        if plain := self._take(r"([^\\])|\\([\0-/:-@\[-`{-\x7f])"):
            return plain[1] or plain[2]
        if control := self._take(r"\\([afnrtv])"):
            return _CONTROLS[control[1]]
        if octal := self._take(r"\\(0[0-7]{0,2}|[1-7][0-7]{1,2})"):
            return chr(int(octal[1], 8))
        if code := self._take(r"(?i)\\(?-i:x)(?:([\da-f]{2})|\{(0*(?:10[\da-f]{4}|[\da-f]{1,5}))\})"):
            return chr(int(code[1] or code[2], 16))
        if self._take(r"\\\Z"):
            _fail("trailing \\")
        if self._take(r"\\x\{\Z"):
            _fail("invalid UTF-8")
        self._take(r"\\x\{0*(?:10[\da-fA-F]{4}|[\da-fA-F]{0,5}).?|\\x.{0,2}|\\.")
        _fail("invalid escape sequence", self._pattern[start : self._at])


# -- matching


class _Match(NamedTuple):
    """A match. `found` is None if it is only certain that there is one."""

    text: str
    found: Span | None

    def group(self) -> str:
        return self.text[slice(*self._certain().span())]

    def groups(self) -> tuple[str | None, ...]:
        found = self._certain()
        spans = (found.span(number + 1) for number in range(len(found.groups())))
        return tuple(self.text[start:end] if start >= 0 else None for start, end in spans)

    def _certain(self) -> Span:
        if self.found is None:
            raise _Unsupported("the extent of a repeated part that can be empty")
        return self.found


class _Regexp:
    """A compiled pattern. Python's engine sees no Unicode classes: each character of a text outside ASCII is replaced
    by one that stands for all characters that are in the same classes of this pattern."""

    def __init__(self, pattern: str) -> None:
        if len(pattern) > MAX_LENGTH or re.search("[\ud800-\udfff]", pattern):
            raise _Unsupported("a very long pattern, or one with surrogates,")
        self._parser = _Parser(pattern)
        self._whole = self._parser.parse()
        self.groups, self.groupindex = self._parser.groups, self._parser.groupindex
        if self._whole.size > MAX_SIZE:
            raise _Unsupported("such a large pattern")
        self._ascii = ["".join(filter(test, _ASCII)) for test in self._parser.tests]
        self._automaton = lru_cache(maxsize=8)(self._build)
        self._automaton(())

    def _build(self, kinds: tuple[tuple[bool, ...], ...]) -> Automaton:
        """Compiles the pattern. `kinds`: for each character from U+0080 on, whether it is in each class."""
        classes = []
        for field, chars in enumerate(self._ascii):
            chars += "".join(chr(128 + number) for number, kind in enumerate(kinds) if kind[field])
            classes.append(f"[{re.escape(chars)}]" if chars else r"[^\s\S]")
        try:
            return Automaton(self._whole.template.format(*classes), re.ASCII, longest=False)
        except PatternTooComplex:
            raise _Unsupported("such a large pattern") from None

    def _kind(self, char: str) -> tuple[bool, ...]:
        """A character's classes. RE2 also finds \\B between its bytes, and may take the Kelvin sign for [Kk]."""
        if self._parser.has_non_boundary or char in _FOLDED_TO_ASCII.values() or "\ud800" <= char <= "\udfff":
            raise _Unsupported(f"matching it with U+{ord(char):04X}")
        return tuple(test(char) for test in self._parser.tests)

    def search(self, text: str) -> _Match | None:
        return next(self.finditer(text), None)

    def finditer(self, text: str) -> Iterator[_Match]:
        kinds = {ord(char): self._kind(char) for char in sorted({*text}) if not char.isascii()}
        codes = {kind: 128 + number for number, kind in enumerate(sorted({*kinds.values()}))}
        replaced, at = text.translate({char: codes[kind] for char, kind in kinds.items()}), 0
        try:
            for found in self._automaton(tuple(codes)).finditer(replaced):
                start, end = found.span()
                match = _Match(text, None if self._parser.has_empty_loop else found)
                yield from [match] * (2 if at < start == end else 1)  # re2 goes on at its end, and finds it again
                at = end + (start == end)
        except PatternTooComplex:
            raise _Unsupported("matching it in such a long text") from None


def compile(pattern: str, options: Options | None = None) -> _Regexp:
    return _Regexp(pattern)
