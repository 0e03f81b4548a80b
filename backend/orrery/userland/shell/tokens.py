"""Splits a script into words and operators (POSIX.1-2024, Shell Command Language)."""

from __future__ import annotations

import re
from typing import NamedTuple

from orrery.userland.shell.escapes import unescaped

_OPERATORS = (
    "&&", "||", ";;", "<<<", "<<-", "<<", ">>", "&>", ">&", "<&", "<>", "<", ">", ";", "&", "|", "(", ")", "\n",
)
_WITH_ESCAPES = re.compile(r"\$'((?:[^'\\]|\\.)*)'", re.DOTALL)


class ShellSyntaxError(Exception):
    """Invalid syntax; the message is what a shell prints after its name."""

    @property
    def is_incomplete(self) -> bool:
        """Whether more text could make it valid."""
        return any(words in str(self) for words in ("unterminated", "end of file", "EOF"))


class Part(NamedTuple):
    """A piece of a word: text, a variable (``${...}`` as written), a command substitution, an arithmetic expression,
    or ``<(...)``, a file with the output of a command."""

    kind: str  # "text", "variable", "command", "sum", "process"
    text: str
    quoted: bool


Word = tuple[Part, ...]


class Token(NamedTuple):
    """An operator, or a word with its original text."""

    text: str
    word: Word | None = None
    document: Word | None = None  # of ``<<``
    channel: int | None = None  # of ``2>``


class Lexer:
    """Reads one script."""

    def __init__(self, script: str) -> None:
        self._script = script
        self._at = 0
        self.in_document = False  # the script ends inside a here-document
        self._documents: list[tuple[int, str, bool]] = []  # (index of the token, end marker, whether it was quoted)
        self._tokens: list[Token] = []

    def tokens(self) -> list[Token]:
        script, end = self._script, len(self._script)
        while self._at < end:
            letter, channel = script[self._at], None
            if letter in "0123456789" and script[self._at + 1:self._at + 2] in ("<", ">"):
                channel, self._at = int(letter), self._at + 1
            if letter in " \t\r":
                self._at += 1
            elif script.startswith("\\\n", self._at):
                self._at += 2
            elif self._tokens and self._tokens[-1].text == "=~" and letter != "\n":
                self._word(pattern=True)
            elif letter == "#":
                self._at = (script.find("\n", self._at) + 1 or end + 1) - 1
            elif script.startswith("<(", self._at):
                end_at = _closing(script, self._at + 1)
                part = Part("process", script[self._at + 2:end_at], True)
                self._tokens.append(Token(script[self._at:end_at + 1], (part,)))
                self._at = end_at + 1
            elif operator := next((each for each in _OPERATORS if script.startswith(each, self._at)), ""):
                self._at += len(operator)
                self._tokens.append(Token(operator, channel=channel))
                if operator == "\n":
                    self._read_documents()
            else:
                self._word()
        return self._tokens

    def _word(self, *, pattern: bool = False) -> None:
        begin = self._at
        word = tuple(self._parts(pattern=pattern))
        written = self._script[begin:self._at]
        if self._tokens and self._tokens[-1].text in ("<<", "<<-") and self._tokens[-1].word is None:
            ends = "".join(part.text for part in word)
            self._documents.append((len(self._tokens) - 1, ends, any(part.quoted for part in word)))
        self._tokens.append(Token(written, word))

    def _read_documents(self) -> None:
        for place, ends, quoted in self._documents:
            lines: list[str] = []
            self.in_document = True
            while self._at < len(self._script):
                line, _, _ = self._script[self._at:].partition("\n")
                self._at += len(line) + 1
                if line.strip("\t") == ends:
                    self.in_document = False
                    break
                lines.append(line.lstrip("\t") if self._tokens[place].text == "<<-" else line)
            text = "".join(f"{line}\n" for line in lines)
            document = (Part("text", text, True),) if quoted else tuple(inside_quotes(text))
            self._tokens[place] = self._tokens[place]._replace(document=document)
        self._documents = []

    def _parts(self, *, pattern: bool = False) -> list[Part]:
        """The pieces of one word. ``pattern``: a regular expression, which may contain brackets and ``|``."""
        script, plain = self._script, ""
        parts: list[Part] = []
        ends = " \t\r\n" if pattern else " \t\r\n;&|<>()"
        while self._at < len(script):
            letter = script[self._at]
            if letter in ends:
                break
            if script.startswith("\\\n", self._at):
                self._at += 2
            elif letter == "\\":
                parts += [Part("text", plain, False), Part("text", script[self._at + 1:self._at + 2], True)]
                plain, self._at = "", self._at + 2
            elif letter == "'":
                end = script.find("'", self._at + 1)
                if end < 0:
                    raise ShellSyntaxError("syntax error: unterminated quoted string")
                parts += [Part("text", plain, False), Part("text", script[self._at + 1:end], True)]
                plain, self._at = "", end + 1
            elif letter == '"':
                end = _end_of_quotes(script, self._at + 1)
                inner = inside_quotes(script[self._at + 1:end]) or [Part("text", "", True)]
                parts += [Part("text", plain, False), *inner]
                plain, self._at = "", end + 1
            elif script.startswith("$'", self._at) and (found := _WITH_ESCAPES.match(script, self._at)):
                parts += [Part("text", plain, False), Part("text", unescaped(found[1].replace("\\'", "'")), True)]
                plain, self._at = "", found.end()
            elif letter in "$`":
                part, self._at = _expansion(script, self._at, quoted=False)
                parts += [Part("text", plain, False), part]
                plain = ""
            else:
                plain, self._at = plain + letter, self._at + 1
        parts.append(Part("text", plain, False))
        return [part for part in parts if part.text or part.quoted]


def _end_of_quotes(script: str, at: int) -> int:
    while at < len(script):
        if script[at] == "\\":
            at += 2
        elif script[at] == '"':
            return at
        elif script[at] in "$`":
            _, at = _expansion(script, at, quoted=True)
        else:
            at += 1
    raise ShellSyntaxError("syntax error: unterminated quoted string")


def inside_quotes(text: str) -> list[Part]:
    """The pieces of a double-quoted text."""
    parts: list[Part] = []
    plain, at = "", 0
    while at < len(text):
        if text[at] == "\\" and text[at + 1:at + 2] in ("$", "`", '"', "\\", "\n"):
            plain, at = plain + text[at + 1].replace("\n", ""), at + 2
        elif text[at] in "$`":
            part, at = _expansion(text, at, quoted=True)
            parts += [Part("text", plain, True), part]
            plain = ""
        else:
            plain, at = plain + text[at], at + 1
    parts.append(Part("text", plain, True))
    return [part for part in parts if part.text]


def _expansion(text: str, at: int, *, quoted: bool) -> tuple[Part, int]:
    """The expansion that begins with ``$`` or a backquote, and its end."""
    if text[at] == "`":
        end = text.find("`", at + 1)
        if end < 0:
            raise ShellSyntaxError("syntax error: EOF in backquote substitution")
        return Part("command", text[at + 1:end].replace("\\`", "`"), quoted), end + 1
    if text.startswith("$((", at) and (end := _closing(text, at + 1)) and text[end - 1] == ")":
        return Part("sum", text[at + 3:end - 1], quoted), end + 1
    if text.startswith("$(", at):
        end = _closing(text, at + 1)
        return Part("command", text[at + 2:end], quoted), end + 1
    if text.startswith("${", at):
        end = _closing(text, at + 1)
        return Part("variable", text[at + 2:end], quoted), end + 1
    end = at + 1
    if text[end:end + 1] in ("?", "#", "@", "*", "$", "!", "-") or text[end:end + 1].isdigit():
        return Part("variable", text[end], quoted), end + 1
    while end < len(text) and (text[end].isalnum() or text[end] == "_"):
        end += 1
    if end == at + 1:
        return Part("text", "$", quoted), end
    return Part("variable", text[at + 1:end], quoted), end


def _closing(text: str, at: int) -> int:
    """The position of the closing bracket, ignoring quoted text."""
    opening, closing = text[at], {"(": ")", "{": "}"}[text[at]]
    depth, quote = 0, ""
    while at < len(text):
        letter = text[at]
        if letter == "\\":
            at += 1
        elif quote:
            quote = "" if letter == quote else quote
        elif letter in "'\"":
            quote = letter
        elif letter == opening:
            depth += 1
        elif letter == closing:
            depth -= 1
            if depth == 0:
                return at
        at += 1
    raise ShellSyntaxError(f'syntax error: unexpected end of file (expecting "{closing}")')
