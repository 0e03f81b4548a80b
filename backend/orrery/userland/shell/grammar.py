"""Parses a script into a syntax tree. Pure functions; source: POSIX.1-2024, Shell Command Language.

Not supported, because few scripts need them: expansion in here-documents, and aliases.
"""

from __future__ import annotations

from functools import lru_cache
from typing import NamedTuple

from orrery.userland.shell.tokens import Lexer, Part, ShellSyntaxError, Token, Word

MAX_SCRIPT = 64 * 1024  # characters in a script
_MAX_DEPTH = 40  # levels of nested commands

_CLOSING = frozenset(("then", "elif", "else", "fi", "do", "done", "esac", "}", ")", ";;"))


class Redirect(NamedTuple):
    """``channel`` 1 or 2; ``mode`` ``>``, ``>>``, ``<``, ``>&`` or ``<<``."""

    channel: int
    mode: str
    target: Word


class Simple(NamedTuple):
    """``arrays``: assignments such as ``names=(a b)``. A name with a final ``+`` is extended."""

    assignments: tuple[tuple[str, Word], ...]
    words: tuple[Word, ...]
    arrays: tuple[tuple[str, tuple[Word, ...]], ...] = ()


class Pipeline(NamedTuple):
    commands: tuple[Redirected, ...]
    negated: bool


class Chain(NamedTuple):
    """``rest``: pipelines that follow ``&&`` or ``||``."""

    first: Pipeline
    rest: tuple[tuple[str, Pipeline], ...]
    background: bool


class Block(NamedTuple):
    chains: tuple[Chain, ...]
    subshell: bool = False


class If(NamedTuple):
    branches: tuple[tuple[Block, Block], ...]
    otherwise: Block


class Loop(NamedTuple):
    condition: Block
    body: Block
    until: bool


class For(NamedTuple):
    name: str
    words: tuple[Word, ...] | None
    body: Block


class Case(NamedTuple):
    word: Word
    items: tuple[tuple[tuple[Word, ...], Block], ...]


class Function(NamedTuple):
    name: str
    body: Redirected


Command = Simple | Block | If | Loop | For | Case | Function


class Redirected(NamedTuple):
    command: Command
    redirects: tuple[Redirect, ...]


@lru_cache(maxsize=256)
def parse(script: str) -> Block:
    """The commands of a script. Raises ScriptError."""
    parser = _ScriptParser(Lexer(script[:MAX_SCRIPT]).tokens())
    block = parser.block()
    if parser.here.text:
        raise ShellSyntaxError(f'syntax error: unexpected "{_shown(parser.here.text)}"')
    return block


def _shown(text: str) -> str:
    return "newline" if text == "\n" else text or "end of file"


class _ScriptParser:
    def __init__(self, tokens: list[Token]) -> None:
        self._tokens = [*tokens, Token("")]
        self._at = 0
        self._depth = 0

    @property
    def here(self) -> Token:
        return self._tokens[self._at]

    def _take(self, *expected: str) -> Token:
        token = self.here
        if expected and token.text not in expected:
            raise ShellSyntaxError(f'syntax error: unexpected "{_shown(token.text)}" (expecting "{expected[0]}")')
        self._at += token.text != "" or token.word is not None
        return token

    def _skip_lines(self) -> None:
        while self.here.text == "\n":
            self._at += 1

    def block(self, *, subshell: bool = False) -> Block:
        """Commands up to a word that ends the block."""
        self._depth += 1
        if self._depth > _MAX_DEPTH:
            raise ShellSyntaxError("syntax error: too deeply nested")
        chains: list[Chain] = []
        while True:
            while self.here.text in ("\n", ";") and self.here.word is None:
                self._at += 1
            if self.here.text == "" and self.here.word is None or self.here.text in _CLOSING:
                self._depth -= 1
                return Block(tuple(chains), subshell)
            chains.append(self._chain())

    def _chain(self) -> Chain:
        first = self._pipeline()
        rest: list[tuple[str, Pipeline]] = []
        while self.here.text in ("&&", "||"):
            operator = self._take().text
            self._skip_lines()
            rest.append((operator, self._pipeline()))
        background = self.here.text == "&"
        if background or self.here.text in (";", "\n"):
            self._at += 1
        return Chain(first, tuple(rest), background)

    def _pipeline(self) -> Pipeline:
        negated = self.here.text == "!"
        if negated:
            self._at += 1
        commands = [self._command()]
        while self.here.text == "|":
            self._at += 1
            self._skip_lines()
            commands.append(self._command())
        return Pipeline(tuple(commands), negated)

    def _command(self) -> Redirected:
        compound = {
            "if": self._if, "while": self._loop, "until": self._loop, "for": self._for, "case": self._case,
            "{": self._braces, "(": self._braces,
        }.get(self.here.text)
        if compound is None:
            return self._simple()
        command = compound()
        redirects: list[Redirect] = []
        while (redirect := self._redirect()) is not None:
            redirects += redirect
        return Redirected(command, tuple(redirects))

    def _braces(self) -> Command:
        subshell = self._take().text == "("
        block = self.block(subshell=subshell)
        self._take(")" if subshell else "}")
        return block

    def _if(self) -> Command:
        branches = []
        while self.here.text in ("if", "elif"):
            self._at += 1
            condition = self.block()
            self._take("then")
            branches.append((condition, self.block()))
        otherwise = Block(())
        if self.here.text == "else":
            self._at += 1
            otherwise = self.block()
        self._take("fi")
        return If(tuple(branches), otherwise)

    def _body(self) -> Block:
        self._take("do")
        body = self.block()
        self._take("done")
        return body

    def _loop(self) -> Command:
        until = self._take().text == "until"
        condition = self.block()
        return Loop(condition, self._body(), until)

    def _for(self) -> Command:
        self._at += 1
        name, words = self._take().text, None
        self._skip_lines()
        if self.here.text == "in":
            self._at += 1
            found = []
            while self.here.word is not None:
                found.append(self._take().word or ())
            words = tuple(found)
        while self.here.text in (";", "\n"):
            self._at += 1
        return For(name, words, self._body())

    def _case(self) -> Command:
        self._at += 1
        word, items = self._take().word or (), []
        self._skip_lines()
        self._take("in")
        self._skip_lines()
        while self.here.text != "esac":
            if self.here.text == "(":
                self._at += 1
            patterns = [self._take().word or ()]
            while self.here.text == "|":
                self._at += 1
                patterns.append(self._take().word or ())
            self._take(")")
            items.append((tuple(patterns), self.block()))
            if self.here.text == ";;":
                self._at += 1
            self._skip_lines()
        self._at += 1
        return Case(word, tuple(items))

    def _simple(self) -> Redirected:
        assignments: list[tuple[str, Word]] = []
        arrays: list[tuple[str, tuple[Word, ...]]] = []
        words: list[Word] = []
        redirects: list[Redirect] = []
        while True:
            if (redirect := self._redirect()) is not None:
                redirects += redirect
                continue
            token = self.here
            if token.word is None:
                if words and words[0] == (Part("text", "[[", False),) and words[-1] != (Part("text", "]]", False),) \
                        and token.text not in ("", "\n", ";"):
                    words.append((Part("text", token.text, True),))  # an operator of [[ ]]
                    self._at += 1
                    continue
                break
            self._at += 1
            name, equals, value = token.text.partition("=")
            bare = name.removesuffix("+").replace("_", "a")
            if equals and not words and bare.isalnum() and not name[:1].isdigit():
                if not value and self.here.text == "(":
                    arrays.append((name, self._array()))
                else:
                    assignments.append((name, _without(token.word, len(name) + 1)))
            else:
                words.append(token.word)
                if len(words) == 1 and self.here.text == "(" and self._tokens[self._at + 1].text == ")":
                    self._at += 2
                    self._skip_lines()
                    return Redirected(Function(token.text, self._command()), ())
        if not (assignments or arrays or words or redirects):
            raise ShellSyntaxError(f'syntax error: unexpected "{_shown(self.here.text)}"')
        simple = Simple(tuple(assignments), tuple(words), tuple(arrays))
        return Redirected(_in_turn(simple) or simple, tuple(redirects))

    def _array(self) -> tuple[Word, ...]:
        """The words of ``(a b)``."""
        self._take("(")
        words: list[Word] = []
        while self.here.text != ")" or self.here.word is not None:
            self._skip_lines()
            if self.here.word is None:
                break
            words.append(self._take().word or ())
        self._skip_lines()
        self._take(")")
        return tuple(words)

    def _redirect(self) -> list[Redirect] | None:
        token = self.here
        if token.word is not None or token.text not in ("<", ">", ">>", ">&", "<&", "<>", "&>", "<<", "<<-", "<<<"):
            return None
        self._at += 1
        target = self._take().word
        if target is None:
            raise ShellSyntaxError(f'syntax error: unexpected "{_shown(self._tokens[self._at - 1].text)}"')
        if token.text == "&>":
            return [Redirect(1, ">", target), Redirect(2, ">&", (Part("text", "1", False),))]
        if token.document is not None:
            return [Redirect(0, "<<", token.document)]
        channel = token.channel if token.channel is not None else int(token.text[0] == ">")
        return [Redirect(channel, token.text, target)]


_OPENS, _CLOSES = (Part("text", "[[", False),), (Part("text", "]]", False),)


def _in_turn(command: Simple) -> Block | None:
    """``[[ a && b ]]`` as ``[[ a ]] && [[ b ]]``, so that b is only expanded if it matters; None for other commands."""
    signs = {part.text for word in command.words for part in word[:1] if part.text in ("&&", "||", "(") and part.quoted}
    if command.words[:1] != (_OPENS,) or len(signs) != 1 or "(" in signs:
        return None
    operator, sides = signs.pop(), list[list[Word]]()
    for word in (_OPENS, *command.words[1:-1]):
        if word == (Part("text", operator, True),) or not sides:
            sides.append([_OPENS])
        else:
            sides[-1].append(word)
    parts = [Pipeline((Redirected(Simple((), (*side, _CLOSES)), ()),), False) for side in sides]
    return Block((Chain(parts[0], tuple((operator, part) for part in parts[1:]), False),))


def _without(word: Word, characters: int) -> Word:
    """An assignment's value: the word without ``NAME=``."""
    first, *others = word
    return tuple(part for part in (first._replace(text=first.text[characters:]), *others) if part.text or part.quoted)
