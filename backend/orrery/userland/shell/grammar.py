"""Parses a script into a syntax tree (POSIX.1-2024, Shell Command Language, and the manual of bash)."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

from orrery.userland.shell.tokens import Lexer, Part, ShellSyntaxError, Token, Word

MAX_SCRIPT = 64 * 1024  # characters in a script
_MAX_DEPTH = 40  # levels of nested commands

_CLOSING = frozenset(("then", "elif", "else", "fi", "do", "done", "esac", "}", ")", ";;", ";&", ";;&", ""))
_REDIRECTS = ("<", ">", ">>", ">|", ">&", "<&", "<>", "&>", "&>>", "<<", "<<-", "<<<")
_DECLARING = ("declare", "typeset", "local", "export", "readonly")
_ASSIGNED = re.compile(r"([A-Za-z_]\w*|(?=\[))(\[|\+?=)", re.ASCII)


class Redirect(NamedTuple):
    """``mode`` is its operator. The ``target`` of ``<<`` is the document."""

    channel: int
    mode: str
    target: Word


_ERRORS_TOO = Redirect(2, ">&", (Part("text", "1", False),))


class Assignment(NamedTuple):
    """``name[subscript]=value``, or with ``appends`` ``+=``."""

    name: str
    subscript: Word
    appends: bool
    value: Word


class Simple(NamedTuple):
    """``words`` contain assignments after ``export`` and the like. ``written``: their texts."""

    assignments: tuple[Assignment, ...]
    words: tuple[Word | Assignment, ...]
    written: tuple[str, ...]
    line: int


class Condition(NamedTuple):
    """Of ``[[``: an operator with its ``words``, or ``!``, ``&&`` or ``||`` with their ``sides``."""

    operator: str
    words: tuple[Word, ...] = ()
    sides: tuple[Condition, ...] = ()


class Pipeline(NamedTuple):
    commands: tuple[Redirected, ...]
    negated: bool


class Chain(NamedTuple):
    """``rest``: pipelines that follow ``&&`` or ``||``."""

    first: Pipeline
    rest: tuple[tuple[str, Pipeline], ...]
    job: str = ""  # its text, if it runs in the background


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
    step: Block = Block(())  # of ``for ((...))``


class For(NamedTuple):
    name: str
    words: tuple[Word, ...] | None
    body: Block


class Case(NamedTuple):
    """``items``: patterns, commands, and the operator after them."""

    word: Word
    items: tuple[tuple[tuple[Word, ...], Block, str], ...]


class Function(NamedTuple):
    name: str
    body: Redirected


Command = Simple | Block | If | Loop | For | Case | Function | Condition


class Redirected(NamedTuple):
    command: Command
    redirects: tuple[Redirect, ...]


@lru_cache(maxsize=256)
def parse(script: str) -> Block:
    """The commands of a script. Raises ShellSyntaxError."""
    if len(script) > MAX_SCRIPT:
        raise ShellSyntaxError(
            f"a simulated script may have at most {MAX_SCRIPT} characters; split it into several files"
        )
    parser = _ScriptParser(Lexer(script).tokens())
    block = parser.block(may_be_empty=True)
    if parser.here.text:
        raise parser.unexpected()
    return block


def assignment(word: Word) -> Assignment | None:
    """The word as an assignment, if it is one. In an array, ``[key]=value`` has no name."""
    found = _ASSIGNED.match(word[0].text) if word and word[0].kind == "text" and not word[0].quoted else None
    if found is None:
        return None
    rest = (word[0]._replace(text=word[0].text[found.end():]), *word[1:])
    if found[2] != "[":
        return Assignment(found[1], (), found[2] == "+=", rest)
    for at, part in enumerate(rest):
        if part.kind == "text" and not part.quoted and (end := re.search(r"\](\+?)=", part.text)):
            before, after = (part._replace(text=text) for text in (part.text[:end.start()], part.text[end.end():]))
            return Assignment(found[1], (*rest[:at], before), bool(end[1]), (after, *rest[at + 1:]))
    return None


def _alone(*commands: Command) -> Block:
    return Block(tuple(Chain(Pipeline((Redirected(command, ()),), False), ()) for command in commands))


def _let(expression: Word) -> Simple:
    """``((expression))`` as a command; an empty one is true."""
    is_empty = all(part.kind == "text" and part.text.isspace() for part in expression)
    return Simple((), ((Part("text", ":" if is_empty else "let", True),), expression), (), 0)


class _ScriptParser:
    def __init__(self, tokens: list[Token]) -> None:
        self._tokens = [*tokens, Token(""), Token("")]
        self._at = self._depth = 0
        self._line = 1

    @property
    def here(self) -> Token:
        return self._tokens[self._at]

    def unexpected(self, expected: str = "") -> ShellSyntaxError:
        shown = "newline" if self.here.text == "\n" else self.here.text or "end of file"
        return ShellSyntaxError(f'syntax error: unexpected "{shown}"' + (expected and f' (expecting "{expected}")'))

    def _skip(self, *texts: str) -> str:
        """Takes the next token if it is one of these."""
        text = self.here.text if self.here.text in texts else ""
        self._at += bool(text)
        self._line += text.count("\n")
        return text

    def _expect(self, text: str) -> None:
        if not self._skip(text):
            raise self.unexpected(text)

    def _skip_lines(self, *others: str) -> None:
        while self._skip("\n", *others):
            pass

    def _word(self) -> Word:
        if (word := self.here.word) is None:
            raise self.unexpected()
        self._skip(self.here.text)
        return word

    def _descend(self) -> None:
        self._depth += 1
        if self._depth > _MAX_DEPTH:
            raise ShellSyntaxError("syntax error: too deeply nested")

    def block(self, end: str = "", *, may_be_empty: bool = False) -> Block:
        """Commands up to a word that ends the block, which is taken if it is given as ``end``."""
        chains: list[Chain] = []
        self._skip_lines()
        while self.here.text not in _CLOSING or not (chains or may_be_empty):
            chains.append(self._chain())
            self._skip_lines()
        if end:
            self._expect(end)
        return Block(tuple(chains), end == ")")

    def _chain(self) -> Chain:
        begin, first, rest = self._at, self._pipeline(), list[tuple[str, Pipeline]]()
        while operator := self._skip("&&", "||"):
            self._skip_lines()
            rest.append((operator, self._pipeline()))
        end = self._skip("&", ";", "\n")
        if not end and self.here.text not in _CLOSING:
            raise self.unexpected()
        job = " ".join(token.text for token in self._tokens[begin:self._at]) if end == "&" else ""
        return Chain(first, tuple(rest), job)

    def _pipeline(self) -> Pipeline:
        negated, commands = bool(self._skip("!")), [self._command()]
        while operator := self._skip("|", "|&"):
            if operator == "|&":
                commands[-1] = commands[-1]._replace(redirects=(*commands[-1].redirects, _ERRORS_TOO))
            self._skip_lines()
            commands.append(self._command())
        return Pipeline(tuple(commands), negated)

    def _command(self) -> Redirected:
        token, after = self.here, [each.text for each in self._tokens[self._at + 1:self._at + 3]]
        if token.text in ("select", "coproc") or (token.text == "time" and after[0] in ("{", "(", "for", "while")):
            raise ShellSyntaxError(f"{token.text} {after[0]}: this syntax is not simulated")
        if token.text in _CLOSING:
            raise self.unexpected()
        compound = {
            "if": self._if, "while": self._loop, "until": self._loop, "for": self._for, "case": self._case,
            "{": lambda: self.block("}"), "(": lambda: self.block(")"), "[[": self._brackets,
            "((": lambda: _let((token.document or ())[0].words[0]), "function": self._function,
        }.get(token.text)
        if compound is None and (token.word is None or after != ["(", ")"]):
            return self._simple()
        self._descend()
        self._at += compound is not None
        command, redirects = (compound or self._function)(), list[Redirect]()
        self._depth -= 1
        while self.here.text in _REDIRECTS:
            redirects += self._redirect()
        return Redirected(command, tuple(redirects))

    def _function(self) -> Command:
        name = self.here.text
        self._word()
        if self._skip("("):
            self._expect(")")
        self._skip_lines()
        return Function(name, self._command())

    def _if(self) -> Command:
        branches = [(self.block("then"), self.block())]
        while self._skip("elif"):
            branches.append((self.block("then"), self.block()))
        otherwise = self.block() if self._skip("else") else Block(())
        self._expect("fi")
        return If(tuple(branches), otherwise)

    def _loop(self) -> Command:
        until = self._tokens[self._at - 1].text == "until"
        return Loop(self.block("do"), self.block("done"), until)

    def _body(self) -> Block:
        self._skip_lines(";")
        if self._skip("{"):
            return self.block("}")
        self._expect("do")
        return self.block("done")

    def _for(self) -> Command:
        token = self.here
        if token.document is not None and len(token.document[0].words) == 3 and self._skip("(("):
            first, condition, step = map(_let, token.document[0].words)
            once, again = (If(((_alone(each), Block(())),), Block(())) for each in (first, step))  # these never fail
            return _alone(once, Loop(_alone(condition), self._body(), False, _alone(again)))
        self._word()
        self._skip_lines()
        words = list[Word]() if self._skip("in") else None
        while words is not None and self.here.word is not None:
            words.append(self._word())
        return For(token.text, None if words is None else tuple(words), self._body())

    def _case(self) -> Command:
        word, items = self._word(), []
        self._skip_lines()
        self._expect("in")
        self._skip_lines()
        while not self._skip("esac"):
            self._skip("(")
            patterns = [self._word()]
            while self._skip("|"):
                patterns.append(self._word())
            self._expect(")")
            items.append((tuple(patterns), self.block(may_be_empty=True), self._skip(";;", ";&", ";;&")))
            self._skip_lines()
        return Case(word, tuple(items))

    def _brackets(self) -> Command:
        condition = self._joined("||")
        self._expect("]]")
        return condition

    def _joined(self, operator: str) -> Condition:
        sides: list[Condition] = []
        while not sides or self._skip(operator):
            self._skip_lines()
            sides.append(self._joined("&&") if operator == "||" else self._condition())
            self._skip_lines()
        return Condition(operator, sides=tuple(sides)) if sides[1:] else sides[0]

    def _condition(self) -> Condition:
        if sign := self._skip("!", "("):
            self._descend()
            inner = Condition("!", sides=(self._condition(),)) if sign == "!" else self._joined("||")
            self._depth -= 1
            if sign == "(":
                self._expect(")")
            return inner
        first, word = self.here.text, self._word()
        if self.here.text in ("]]", "&&", "||", ")", "\n", ""):
            return Condition("-n", (word,))
        if re.fullmatch(r"-[A-Za-z]", first):
            return Condition(first, (self._word(),))
        return Condition(self._skip(self.here.text), (word, self._word()))

    def _simple(self) -> Redirected:
        assignments, words, written = list[Assignment](), list[Word | Assignment](), list[str]()
        redirects, line = list[Redirect](), self._line
        while self.here.word is not None or self.here.text in _REDIRECTS:
            if self.here.word is None:
                redirects += self._redirect()
                continue
            text, word = self.here.text, self._word()
            found = assignment(word) if text[0] != "[" and (not words or written[0] in _DECLARING) else None
            if found is not None and not words:
                assignments.append(found)
            elif found is None and word and word[-1].kind == "array":
                raise ShellSyntaxError('syntax error: unexpected "("')
            else:
                words.append(found or word)
                written.append(text)
        if not (assignments or words or redirects):
            raise self.unexpected()
        return Redirected(Simple(tuple(assignments), tuple(words), tuple(written), line), tuple(redirects))

    def _redirect(self) -> list[Redirect]:
        token, mode, target = self.here, self._skip(*_REDIRECTS), self._word()
        if mode[0] == "&":
            return [Redirect(1, mode[1:], target), _ERRORS_TOO]
        channel = int(mode[0] == ">") if token.channel is None else token.channel
        if mode in ("<<", "<<-"):
            self._line += sum(part.text.count("\n") for part in token.document or ()) + 1
            return [Redirect(channel, "<<", token.document or ())]
        return [Redirect(channel, mode, target)]
