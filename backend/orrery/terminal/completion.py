"""Tab completion: commands, their flags and arguments, hosts and files. It only reads the session."""

from __future__ import annotations

from dataclasses import dataclass

from orrery.terminal.context import ShellState

MAX_ITEMS = 200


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
    words: list[str] = []
    current, quote, begun, i = "", "", False, 0
    while i < len(text):
        letter = text[i]
        if quote:
            if letter == quote:
                quote = ""
            else:
                current += letter
        elif letter in "'\"":
            quote, begun = letter, True
        elif letter == "\\" and i + 1 < len(text):
            current, begun, i = current + text[i + 1], True, i + 1
        elif letter in " \t":
            if begun:
                words.append(current)
            current, begun = "", False
        elif letter in "|;&\n":
            words, current, begun = [], "", False
        elif letter in "<>":
            current, begun = "", False
        else:
            current, begun = current + letter, True
        i += 1
    return words, current, quote


def paths(shell: ShellState, current: str) -> list[str]:
    """Files whose names begin with the typed text. Directories end with a slash."""
    head, slash, last = current.rpartition("/")
    directory = (head + slash) if slash else "."
    return [
        f"{head}{slash}{entry.name}{'/' if entry.is_directory else ''}"
        for entry in shell.files.entries(directory)
        if entry.name.startswith(last) and (last or not entry.name.startswith("."))
    ]
