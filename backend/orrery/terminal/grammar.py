"""Parses command lines. Expansion is in `expand`.

    list      = pipeline { (";" | "&&" | "||") pipeline }
    pipeline  = command { "|" command }
    command   = { word | redirection }
    word      = pieces, quoted by '…', "…" or \\, or bare

Lines with more than that (loops, conditions, functions, `$(…)`) are left to the interpreter of `scripts`: NeedsScript.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from orrery.userland.system.memory import check_size

Quote = Literal["", "'", '"']
Joint = Literal[";", "&&", "||"]

_OPERATORS = (
    "<<-",
    "<<<",
    "2>&1",
    "1>&2",
    ">&2",
    "&>",
    "2>",
    "<<",
    ">>",
    "&&",
    "||",
    ";;",
    ";",
    "|",
    "&",
    "<",
    ">",
    "(",
    ")",
)
_BLANK = " \t"
_ENDS = "|&;<>() \t\n"
_COMPOUND = ("for", "while", "until", "if", "case", "function", "{", "!", "[[")
_EXPANSION = re.compile(r"(?<!\\)(?:\$\(|`|\$\{(?!\w+\}))")
_BASH_WORD = re.compile(r"\{-?\d+\.\.-?\d+\}|\$'")  # a range, or a text with escapes
_VARIABLE = re.compile(r"\$(?:(\w+|[?$#@!])|\{(\w+)\})")


class Unfinished(Exception):
    """The command continues on the next line: an open quote, a here-document, or an operator at the end."""


class Refused(ValueError):
    """A syntax error, or a feature that this shell does not have."""


class NeedsScript(Exception):
    """The line uses more than this grammar has."""


class Piece(NamedTuple):
    """A part of a word. Its quote decides whether variables and patterns in it are expanded."""

    text: str
    quote: Quote


Word = tuple[Piece, ...]


@dataclass(slots=True)
class Redirection:
    """`operator` is ">", ">>", "<", "<<" (its text is here), "2>", "2>&1", ">&2" or "&>"."""

    operator: str
    target: Word = ()
    text: str = ""
    expand: bool = True  # of a here-document: whether its variables are expanded


@dataclass(slots=True)
class Command:
    words: list[Word] = field(default_factory=list)
    redirections: list[Redirection] = field(default_factory=list)


@dataclass(slots=True)
class CommandPipeline:
    """Commands connected by pipes. `joint`: the operator before the pipeline."""

    joint: Joint
    commands: list[Command]


def parse(text: str) -> list[CommandPipeline]:
    """Parses a text into pipelines. Raises Unfinished, Refused or NeedsScript."""
    return _LineParser(text).script()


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
        elif letter in _BLANK:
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


class _LineParser:
    def __init__(self, text: str) -> None:
        self._text = text
        self._at = 0
        self._awaited: list[tuple[Redirection, str, bool]] = []  # here-documents that begin after this line

    def script(self) -> list[CommandPipeline]:
        pipelines: list[CommandPipeline] = []
        joint: Joint = ";"
        while True:
            self._skip()
            if self._at >= len(self._text):
                break
            pipelines.append(CommandPipeline(joint, self._pipeline()))
            operator = self._operator()
            if operator == "\n":
                self._here_documents()
                joint = ";"
            elif operator in ("&&", "||"):
                joint = operator  # type: ignore[assignment]
                self._skip(lines=True)
                if self._at >= len(self._text):
                    raise Unfinished
            elif operator == ";":
                joint = ";"
            elif operator == "&":
                raise Refused("there are no background jobs here: open another terminal")
            elif operator:
                raise Refused(f"syntax error near unexpected token `{operator}'")
        self._here_documents()
        return pipelines

    def _pipeline(self) -> list[Command]:
        commands = [self._command()]
        while self._peek() == "|":
            self._operator()
            self._skip(lines=True)
            if self._at >= len(self._text):
                raise Unfinished
            commands.append(self._command())
        return commands

    def _command(self) -> Command:
        command = Command()
        while True:
            self._skip()
            operator = self._peek()
            if self._text.startswith("<(", self._at):
                raise NeedsScript
            if operator in ("<<<", "1>&2", "(", ")", ";;"):
                raise NeedsScript
            if operator in ("2>&1", ">&2"):
                self._operator()
                command.redirections.append(Redirection(operator))
            elif operator in (">", ">>", "<", "2>", "&>", "<<", "<<-"):
                self._operator()
                command.redirections.append(self._redirection(operator))
            elif operator or self._at >= len(self._text):
                break
            else:
                command.words.append(self._word())
        if not command.words and not command.redirections:
            raise Refused(
                f"syntax error near unexpected token `{(self._peek() or 'newline').replace(chr(10), 'newline')}'"
            )
        if command.words:
            name = "".join(piece.text for piece in command.words[0] if not piece.quote)
            if name in _COMPOUND:
                raise NeedsScript
        return command

    def _redirection(self, operator: str) -> Redirection:
        self._skip()
        if self._text.startswith("<(", self._at):
            raise NeedsScript
        if self._at >= len(self._text) or self._peek():
            raise Refused("syntax error near unexpected token `newline'")
        word = self._word()
        if not operator.startswith("<<"):
            return Redirection(operator, word)
        end = "".join(piece.text for piece in word)
        here = Redirection("<<", word, "", not any(piece.quote for piece in word))
        self._awaited.append((here, end, operator == "<<-"))
        return here

    def _here_documents(self) -> None:
        """Reads the here-documents of the line that has just ended."""
        for here, end, tabs in self._awaited:
            lines: list[str] = []
            while True:
                if self._at >= len(self._text):
                    raise Unfinished
                line, _, _ = self._text[self._at :].partition("\n")
                self._at += len(line) + 1
                if here.expand and line.endswith("\\"):
                    raise NeedsScript
                line = line.lstrip("\t") if tabs else line
                if line == end:
                    break
                lines.append(line + "\n")
            here.text = "".join(lines)
            if here.expand and _EXPANSION.search(here.text):
                raise NeedsScript
        self._awaited = []

    def _word(self) -> Word:
        pieces: list[Piece] = []
        text = self._text
        while self._at < len(text) and text[self._at] not in _ENDS:
            letter = text[self._at]
            if letter in "'\"":
                pieces.append(self._quoted(letter))
            elif letter == "\\":
                if self._at + 1 >= len(text):
                    raise Unfinished
                if text[self._at + 1] != "\n":
                    pieces.append(Piece(text[self._at + 1], "'"))
                self._at += 2
            else:
                begin = self._at
                while self._at < len(text) and text[self._at] not in _ENDS + "'\"\\":
                    self._at += 1
                    if _EXPANSION.match(text, self._at - 1) or _BASH_WORD.match(text, self._at - 1):
                        raise NeedsScript
                pieces.append(Piece(text[begin : self._at], ""))
        return tuple(pieces)

    def _quoted(self, quote: Literal["'", '"'] | str) -> Piece:
        text = self._text
        self._at += 1
        kept: list[str] = []
        while self._at < len(text):
            letter = text[self._at]
            if letter == quote:
                self._at += 1
                return Piece("".join(kept), "'" if quote == "'" else '"')
            if quote == '"' and letter == "\\" and text[self._at + 1 : self._at + 2] in ('"', "\\", "$", "`", "\n"):
                # An escaped dollar sign becomes \0, so that `substitute` does not take it for a variable.
                escaped = text[self._at + 1]
                kept.append("\0" if escaped == "$" else escaped.replace("\n", ""))
                self._at += 2
                continue
            if quote == '"' and _EXPANSION.match(text, self._at):
                raise NeedsScript
            kept.append(letter)
            self._at += 1
        raise Unfinished

    def _skip(self, *, lines: bool = False) -> None:
        text = self._text
        while self._at < len(text):
            if text[self._at] in _BLANK:
                self._at += 1
            elif lines and text[self._at] == "\n":
                self._at += 1
                self._here_documents()
            elif text.startswith("\\\n", self._at):
                self._at += 2
            elif text[self._at] == "#" and (self._at == 0 or text[self._at - 1] in " \t\n;"):
                end = text.find("\n", self._at)
                self._at = len(text) if end < 0 else end
            else:
                return

    def _peek(self) -> str:
        """The next operator; "" if another token follows."""
        self._skip()
        if self._text.startswith("\n", self._at):
            return "\n"
        return next((operator for operator in _OPERATORS if self._text.startswith(operator, self._at)), "")

    def _operator(self) -> str:
        operator = self._peek()
        self._at += len(operator)
        return operator


def substitute(text: str, variables: dict[str, str]) -> str:
    """Replaces the variables in a text; unset ones are empty. Raises OutOfMemory."""
    check_size(sum(len(variables.get(match[1] or match[2], "")) for match in _VARIABLE.finditer(text)))
    return _VARIABLE.sub(lambda match: variables.get(match[1] or match[2], ""), text).replace("\0", "$")
