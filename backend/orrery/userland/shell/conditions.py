"""``test``, ``[`` and ``[[``. An invalid condition raises ShellError."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Mapping

from orrery.userland.files.identity import EXECUTE, READ, WRITE
from orrery.userland.regular import compile_pattern
from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.expansion import Expansion
from orrery.userland.shell.flow import ShellError
from orrery.userland.shell.grammar import Condition
from orrery.userland.shell.inputs import Io
from orrery.userland.shell.patterns import matches
from orrery.userland.shell.scope import ShellScope

_RIGHTS = {"-r": READ, "-w": WRITE, "-x": EXECUTE}
_KINDS = {"-e": "-db", "-a": "-db", "-f": "-", "-d": "d", "-b": "b", "-S": "", "-p": "", "-c": ""}
_NUMBERS: Mapping[str, Callable[[int, int], bool]] = {
    "-eq": operator.eq, "-ne": operator.ne, "-lt": operator.lt, "-le": operator.le, "-gt": operator.gt,
    "-ge": operator.ge,
}
_TEXTS: Mapping[str, Callable[[str, str], bool]] = {
    "=": operator.eq, "==": operator.eq, "!=": operator.ne, "<": operator.lt, ">": operator.gt,
}
_MAX_WORDS = 100


def holds(words: list[str], scope: ShellScope, io: Io) -> bool:
    """The condition of ``test``."""
    if len(words) > _MAX_WORDS:
        raise ShellError("too many arguments")
    if len(words) == 3 and words[1] in (*_NUMBERS, *_TEXTS, "-nt", "-ot"):
        return _compared(words[0], words[1], words[2], scope)
    for sign, join in (("-o", any), ("-a", all)):
        for place in range(1, len(words) - 1):
            if words[place] == sign and words[:place].count("(") == words[:place].count(")"):
                return join([holds(side, scope, io) for side in (words[:place], words[place + 1:])])
    if len(words) > 1 and words[0] == "!":
        return not holds(words[1:], scope, io)
    if len(words) > 2 and words[0] == "(" and words[-1] == ")":
        return holds(words[1:-1], scope, io)
    if len(words) > 2:
        raise ShellError(f"{words[1]}: binary operator expected" if len(words) == 3 else "too many arguments")
    return _asked(words[0], words[1], scope, io) if len(words) == 2 else any(words)


async def holds_in_brackets(condition: Condition, expansion: Expansion) -> bool:
    """The condition of ``[[``. Only what matters is expanded."""
    (sign, words, sides), scope = condition, expansion.scope
    if sides:
        for side in sides:
            if (result := await holds_in_brackets(side, expansion)) == (sign == "||"):
                break
        return result != (sign == "!")
    left = await expansion.text(words[0])
    if len(words) == 1:
        return _asked(sign, scope.assume(["[[", sign, left], expansion.io)[2], scope, expansion.io)
    if sign == "=~":
        return _finds(left, await expansion.pattern(words[1], is_regular=True), scope)
    if sign in ("=", "==", "!="):
        return matches(left, await expansion.pattern(words[1])) != (sign == "!=")
    right = await expansion.text(words[1])
    if sign in _NUMBERS:
        return _NUMBERS[sign](result_of(left, scope), result_of(right, scope))
    return _compared(left, sign, right, scope)


def _finds(text: str, pattern: str, scope: ShellScope) -> bool:
    try:
        found = compile_pattern(pattern, extended=True, dialect="sed").search(text)
    except ValueError as error:
        raise ShellError(str(error)) from None
    scope.fill("BASH_REMATCH", [] if found is None else [(None, each or "") for each in (found[0], *found.groups())])
    return found is not None


def _compared(left: str, sign: str, right: str, scope: ShellScope) -> bool:
    if sign in _NUMBERS:
        for text in (left, right):
            if not re.fullmatch(r"\s*[-+]?\d{1,19}\s*", text):
                raise ShellError(f"{text}: integer expression expected")
        return _NUMBERS[sign](int(left), int(right))
    if sign in ("-nt", "-ot"):
        first, second = (each.changed_ns if (each := scope.files.stat(scope.path(p))) else -1 for p in (left, right))
        return first > second if sign == "-nt" else first < second
    if sign not in _TEXTS:
        raise ShellError(f"{sign}: the operator is unknown or not simulated")
    return _TEXTS[sign](left, right)


def _asked(question: str, text: str, scope: ShellScope, io: Io) -> bool:
    if question in ("-z", "-n"):
        return bool(text) is (question == "-n")
    if question == "-v":
        return scope.get(text) is not None
    if question == "-t":
        return bool(io.columns) or io.stdin.terminal is not None
    if question in ("-h", "-L"):
        return scope.files.target(scope.path(text)) is not None
    if question not in (*_KINDS, *_RIGHTS, "-s"):
        is_real = re.fullmatch(r"-[gkouGNOR]", question)
        raise ShellError(f"{question}: {'this operator is not simulated' if is_real else 'unary operator expected'}")
    if text == "/dev/null":
        return question in ("-e", "-c", "-r", "-w")
    if not text or (status := scope.files.stat(scope.path(text))) is None:
        return False
    if question in _RIGHTS:
        return scope.files.can(scope.path(text), _RIGHTS[question])
    return status.size > 0 if question == "-s" else status.kind in _KINDS[question]
