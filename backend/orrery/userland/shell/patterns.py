"""Patterns with ``*``, ``?`` and ``[...]``, and words with braces."""

from __future__ import annotations

import re
from functools import lru_cache

from orrery.userland.regular import CLASSES
from orrery.userland.shell.flow import ShellError
from orrery.userland.shell.tokens import Part, Word
from orrery.userland.system.memory import ITEM, check_size

_ATOM = re.compile(r"\[([!^]?+)(\]?+(?:\[:\w+:\]|\\.|[^]])*+)\]|\\?(.)", re.DOTALL)
_MEMBER = re.compile(r"\[:(\w+):\]|\\?(.)(?:-\\?(.))?", re.DOTALL)
_RANGE = re.compile(r"(?:(-?\d{1,18})\.\.(-?\d{1,18})|([A-Za-z])\.\.([A-Za-z]))(?:\.\.-?(\d{1,18}))?")
_LONGEST = 10_000  # of a pattern with wildcards, and of a text in which one with * is searched


def literal(text: str) -> str:
    """A pattern that matches only this text."""
    return re.sub(r"([][*?\\!^-])", r"\\\1", text)


def _atom(found: re.Match[str]) -> str:
    if found[3]:
        return {"*": "*", "?": "."}.get(found[0], re.escape(found[3]))
    members = _MEMBER.sub(_member, found[2])
    if not members:
        return "." if found[1] else "(?!)"
    return f"[{'^' * bool(found[1])}{members}]"


def _member(found: re.Match[str]) -> str:
    """Translates a class, a character or a range in brackets. An unknown class and a reversed range are empty."""
    name, first, last = found.groups()
    if name:
        return CLASSES.get(name, "")
    if last is None:
        return re.escape(first)
    return f"{re.escape(first)}-{re.escape(last)}" if first <= last else ""


@lru_cache(maxsize=64)
def _compiled(pattern: str, *, longest: bool = True, backwards: bool = False, end: str = "") -> re.Pattern[str]:
    """Only the last ``*`` ever goes back, so that matching is fast."""
    if len(pattern) > _LONGEST:
        raise ShellError(f"a simulated pattern may have at most {_LONGEST} characters")
    pieces = [""]
    for atom in [*map(_atom, _ATOM.finditer(pattern))][::-1 if backwards else 1]:
        pieces[-1:] = [pieces[-1], ""] if atom == "*" else [pieces[-1] + atom]
    last = f".*{'' if longest else '?'}{pieces.pop()}" if pieces[1:] else ""
    return re.compile(pieces[0] + "".join(f"(?>.*?{piece})" for piece in pieces[1:]) + last + end, re.DOTALL)


def matches(text: str, pattern: str) -> bool:
    """Whether a text matches a shell pattern."""
    return pattern == literal(text) or _compiled(pattern, end=r"\Z").match(text) is not None


def without(text: str, pattern: str, *, at_end: bool, longest: bool) -> str | None:
    """A text without the beginning or end that matches; None if none does."""
    found = _compiled(pattern, longest=longest, backwards=at_end).match(text[::-1] if at_end else text)
    return None if found is None else text[:len(text) - found.end()] if at_end else text[found.end():]


def replaced(text: str, pattern: str, new: str, *, every: bool) -> str:
    if "*" in pattern and len(text) > _LONGEST:
        raise ShellError(f"replacing a pattern with * in over {_LONGEST} characters is not simulated; use sed")
    if not pattern:
        return text
    compiled, most = _compiled(pattern), 0 if every and pattern.strip("*") else 1
    check_size(len(new) * compiled.subn("", text, most)[1])
    return compiled.sub(new.replace("\\", "\\\\"), text, most)


def spread(word: Word) -> list[Word]:
    """The words that ``{a,b}`` and ``{1..9}`` stand for. Raises OutOfMemory."""
    if not any(part.kind == "text" and not part.quoted and "{" in part.text for part in word):
        return [word]
    done, size = list[Word](), 0
    todo = [tuple(
        part._replace(text=text) for part in word
        for text in ([part.text] if part.quoted or part.kind != "text" else re.findall(r"[{,}]|[^{,}]+", part.text))
    )]
    while todo:
        word = todo.pop()
        begin, end, choices = _braces(word)
        size += len(choices) * (2 * ITEM + len(word) - end + begin)
        check_size(size)
        todo += [word[:begin] + choice + word[end + 1:] for choice in reversed(choices)]
        done += [] if choices else [word]
    return done


def _braces(word: Word) -> tuple[int, int, list[Word]]:
    """The places of the first braces that stand for several words, and what they contain."""
    opened, best = list[list[int]](), list[int]()  # the places of a brace and its commas
    for at, part in enumerate(word):
        sign = "" if part.quoted or part.kind != "text" else part.text
        if sign == "{":
            opened.append([at])
        elif opened and sign in (",", "}"):
            opened[-1].append(at)
            places = opened.pop() if sign == "}" else []
            is_range = places == [at - 2, at] and not word[at - 1].quoted and _RANGE.fullmatch(word[at - 1].text)
            if (len(places) > 2 or is_range) and (not best or places < best):
                best = places
    if len(best) != 2:
        choices = [word[begin + 1:end] for begin, end in zip(best, best[1:], strict=False)]
        return min(best, default=0), max(best, default=0), choices
    first, last, first_letter, last_letter, step = _RANGE.findall(word[best[0] + 1].text)[0]
    begin, end = (int(first), int(last)) if first else (ord(first_letter), ord(last_letter))
    way, width = 1 if begin <= end else -1, max(len(first), len(last)) * bool(re.search(r" -?0\d", f" {first} {last}"))
    numbers = range(begin, end + way, way * (int(step or 1) or 1))
    check_size((end - begin) // numbers.step * 2 * ITEM)
    return best[0], best[1], [(Part("text", f"{n:0{width}}" if first else chr(n), False),) for n in numbers]
