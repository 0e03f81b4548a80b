"""Tab completion: commands, their flags and arguments, hosts and files. It only reads the session."""

from __future__ import annotations

import re
from dataclasses import dataclass

from orrery.terminal.context import ShellState

MAX_ITEMS = 200
_RUNNERS = ("sudo", "time", "timeout", "watch", "xargs", "env", "nohup")  # a command follows them
_PIECE = re.compile(r"""(['"])(.*?)(\1|\Z)|\\?.""", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Completion:
    """Each of `items` can replace the text from `begin` on. An unfinished item (a directory, a flag that needs a value)
    gets no blank after it."""

    begin: int
    items: tuple[str, ...]


def complete(shell: ShellState, text: str) -> Completion:
    words, current, quote = split_words(text)
    begin = len(text) - len(current) - (1 if quote else 0)
    if not text.endswith(current):  # it holds quotes or escapes: not completed
        return Completion(len(text), ())
    if not words:
        items = [name for name in shell.commands if name.startswith(current)]
        return Completion(begin, tuple(items[:MAX_ITEMS]))
    tool = shell.commands.get(words[0])
    items = tool.complete(shell, words[1:], current) if tool is not None and tool.complete is not None else []
    if not items:
        items = paths(shell, current)
    return Completion(begin, tuple(items[:MAX_ITEMS]))


def words_to_ask(shell: ShellState, text: str) -> list[str] | None:
    """The words of the last command, if only its tool can complete them; None otherwise."""
    words, current, _ = split_words(text)
    tool = shell.commands.get(words[0]) if words else None
    asked = tool is not None and tool.ask is not None and text.endswith(current)
    return [*words, current] if asked else None


def split_words(text: str) -> tuple[list[str], str, str]:
    """For completion: (the finished words of the last command, the word that is being typed, its open quote). Never
    raises."""
    words, current, quote = list[str](), list[str](), ""
    for found in _PIECE.finditer(text):
        piece, quote = found[0], found[1] if found[1] and not found[3] else ""
        if piece in " \t|;&\n<>":
            words = [] if piece in "|;&\n" else [*words, "".join(current)] if current and piece in " \t" else words
            current = []
        else:
            current.append(found[2] if found[1] else piece[-1])
    is_run = False  # by one of the runners, whose options may have a number
    while words and (words[0] in _RUNNERS or re.match(r"\w+=|[-\d]" if is_run else r"\w+=", words[0])):
        is_run |= words.pop(0) in _RUNNERS
    return words, "".join(current), quote


def paths(shell: ShellState, current: str) -> list[str]:
    """Files whose names begin with the typed text. Directories end with a slash."""
    head, slash, last = current.rpartition("/")
    names = shell.files.system.entries(shell.files.resolve(head + slash))
    return [
        f"{head}{slash}{name}{'/' * shell.files.is_directory(head + slash + name)}"
        for name in names if name.startswith(last) and (last or not name.startswith("."))
    ]
