"""What the clients of databases share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

import orjson

from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import AssumedToWork

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

QUERY = "query database"  # the command of the machines that sends a query
LOCAL = ("localhost", "127.0.0.1", "")
UNRESOLVED, _OTHER_PROTOCOL = 6, 52


async def send(shell: Shell, host: str, port: str, summary: str, body: Mapping[str, Any]) -> tuple[int, Any]:
    """The exit code of the request, and the answer. Raises AssumedToWork."""
    answers: list[str] = []
    await shell.settle()
    shown = " ".join(summary.split())[:80]
    code = await shell.context.ask(QUERY, (host, port, shown, orjson.dumps(body).decode()), answers.append, len)
    if not shell.context.image.described and (code == _OTHER_PROTOCOL or (code and host in LOCAL)):
        raise AssumedToWork
    return code, orjson.loads("".join(answers)) if code == 0 else None


async def read_line(io: Io, prompt: str) -> str | None:
    """A line that a person types, or one of a file; None at the end."""
    terminal = io.stdin.terminal
    if terminal is None:
        return await io.stdin.line()
    io.err(prompt)
    terminal.edits = True
    try:
        return await io.stdin.line()
    finally:
        terminal.edits = False


def options_of(words: Sequence[str], valued: Mapping[str, str]) -> tuple[dict[str, str], list[str]]:
    """Options by their short letter, and the other arguments. ``valued``: letters by the long names of options with a
    value."""
    found, rest, left = dict[str, str](), list[str](), [*words]
    while left:
        word = left.pop(0)
        name, equals, value = word.partition("=")
        if name.startswith("--") and name[2:] in valued:
            found[valued[name[2:]]] = value if equals else (left.pop(0) if left else "")
        elif word.startswith("--") or len(word) < 2 or word[0] != "-":
            rest += [word] if not word.startswith("--") else []
        else:
            _letters(word[1:], left, valued, found)
    return found, rest


def _letters(letters: str, left: list[str], valued: Mapping[str, str], found: dict[str, str]) -> None:
    """Short options that are written together; the last one may have a value, which may be the next word."""
    for at, letter in enumerate(letters, start=1):
        if letter == "p" and "password" in valued:  # its value follows without a space
            found["p"] = letters[at:]
            return
        if letter in valued.values():
            found[letter] = letters[at:] or (left.pop(0) if left else "")
            return
        found[letter] = ""
