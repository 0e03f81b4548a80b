"""``test``, ``[`` and ``[[``."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Mapping
from typing import Protocol

from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.identity import EXECUTE, READ, WRITE

_RIGHTS = {"-r": READ, "-w": WRITE, "-x": EXECUTE}
_NUMBERS: Mapping[str, Callable[[int, int], bool]] = {
    "-eq": operator.eq, "-ne": operator.ne, "-lt": operator.lt, "-le": operator.le, "-gt": operator.gt,
    "-ge": operator.ge,
}


class Comparison(Protocol):
    """How ``[[`` compares."""

    def fits(self, text: str, pattern: str) -> bool:
        """``==``."""

    def finds(self, text: str, pattern: str) -> bool:
        """``=~``. Raises ValueError if the pattern is invalid."""

    def number(self, text: str) -> int:
        """The value of an expression. Raises ValueError if it is invalid."""


def holds(
    words: list[str], files: ContainerFiles, path: Callable[[str], str], inside: Comparison | None
) -> bool:
    """Whether a condition is true. ``inside``: that of ``[[``. Raises ValueError if it is invalid."""
    for signs, join in ((("-o", "||"), any), (("-a", "&&"), all)):
        for place in range(1, len(words) - 1):
            if words[place] in signs:
                sides = (words[:place], words[place + 1:])
                return join(holds(side, files, path, inside) for side in sides)
    if words and words[0] == "!":
        return not holds(words[1:], files, path, inside)
    if len(words) > 2 and words[0] == "(" and words[-1] == ")":
        return holds(words[1:-1], files, path, inside)
    if len(words) == 3:
        return _compared(words[0], words[1], words[2], inside)
    if len(words) == 2:
        return _evaluate(words[0], words[1], files, path)
    if len(words) > 3:
        raise ValueError(f"{words[3]}: unexpected operator")
    return bool(words and words[0])


def _compared(left: str, sign: str, right: str, inside: Comparison | None) -> bool:
    if sign in _NUMBERS:
        number = inside.number if inside is not None else _number
        return _NUMBERS[sign](number(left), number(right))
    if sign in ("=", "=="):
        return left == right if inside is None else inside.fits(left, right)
    if sign == "!=":
        return left != right if inside is None else not inside.fits(left, right)
    if sign in ("<", ">"):
        return left < right if sign == "<" else left > right
    if sign == "=~" and inside is not None:
        return inside.finds(left, right)
    raise ValueError(f"{sign}: unknown operand")


def _number(text: str) -> int:
    if not re.fullmatch(r"\s*[-+]?\d+\s*", text):
        raise ValueError(f"bad number '{text}'")
    return int(text)


def _evaluate(question: str, text: str, files: ContainerFiles, path: Callable[[str], str]) -> bool:
    if question in ("-z", "-n"):
        return bool(text) is (question == "-n")
    where = path(text)
    if question == "-d":
        return files.is_folder(where)
    if question in ("-f", "-s"):
        return files.exists(where) and not files.is_folder(where) and (question == "-f" or files.size(where) > 0)
    if question in ("-e", "-a"):
        return files.exists(where)
    if question in _RIGHTS:
        return files.exists(where) and files.can(where, _RIGHTS[question])
    if question in ("-h", "-L", "-S", "-p", "-b", "-c", "-t"):
        return False
    raise ValueError(f"{question}: unknown operand")
