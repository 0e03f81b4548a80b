"""Splits a script into words and operators (POSIX.1-2024, Shell Command Language, and the manual of bash)."""

from __future__ import annotations

import re
from typing import NamedTuple

from orrery.userland.shell.escapes import unescaped

_MAX_DEPTH = 20  # of expansions inside each other
_BLANK = re.compile(r"(?:[ \t\r]|\\\n|#[^\n]*)+")
_OPERATOR = re.compile(r"(\d{1,3}(?=[<>]))?(&&|\|[|&]|;;&?|;&|<<[<-]?|&?>>|&>|[<>]&|<>|>\||[<>;&|()\n])")
_PLAIN, _IN_DOCUMENT = re.compile(r"[\w.=-]+|.", re.DOTALL), re.compile(r"[^\\$`]+")
_SINGLE = re.compile(r"'([^']*)'|\$'((?:[^'\\]|\\.)*)'", re.DOTALL)
_BACKQUOTES = re.compile(r"`((?:[^`\\]|\\.)*)`", re.DOTALL)
_NAME = re.compile(r"[A-Za-z_]\w*|[\d?#@*$!-]", re.ASCII)
_BRACED = re.compile(r"([#!](?=[\w@*]))?([A-Za-z_]\w*|\d{1,9}|[?#@*$!-])", re.ASCII)
_CHANGE = re.compile(r":?[-=+?]|%%?|##?|/[/#%]?|\^\^?|,,?|[:@*]|(?=\})")
_BEFORE_COMMAND = ("", "\n", ";", "&&", "||", "|", "(", ")", "{", "do", "then", "else", ";;")


class ShellSyntaxError(Exception):
    """Invalid syntax; the message is what a shell prints after its name."""

    @property
    def is_incomplete(self) -> bool:
        """Whether more text could make it valid."""
        return "end of file" in str(self)


class Part(NamedTuple):
    """A piece of a word. ``kind`` says what its ``text`` and ``words`` are:

    text      itself
    variable  its name; its subscript and the arguments of its ``operator``. ``prefix`` is the # or ! of ``${#a}``
    command   the script of ``$(...)``; process: that of ``<(...)``
    sum       the expressions of ``$((...))``
    array     the elements of ``a=(...)``
    """

    kind: str
    text: str
    quoted: bool
    words: tuple[tuple[Part, ...], ...] = ()
    operator: str = ""
    prefix: str = ""


Word = tuple[Part, ...]


class Token(NamedTuple):
    """An operator, or a word with its original text."""

    text: str
    word: Word | None = None
    document: Word | None = None  # of ``<<`` and ``((``
    channel: int | None = None  # of ``2>``


class Lexer:
    """Reads one script."""

    def __init__(self, script: str, depth: int = 0) -> None:
        self._script, self._at, self._depth = script, 0, depth
        self.in_document = False  # the script ends inside a here-document

    def _take(self, pattern: re.Pattern[str]) -> re.Match[str] | None:
        if found := pattern.match(self._script, self._at):
            self._at = found.end()
        return found

    def _skip(self, text: str) -> bool:
        found = self._script.startswith(text, self._at)
        self._at += len(text) * found
        return found

    def _expect(self, text: str) -> None:
        if not self._skip(text):
            shown = self._script[self._at:self._at + 1] or "end of file"
            raise ShellSyntaxError(f'syntax error: unexpected {shown} (expecting "{text}")')

    def tokens(self, *, inside: bool = False) -> list[Token]:
        """``inside``: up to the ``)`` that closes a bracket which is open already."""
        tokens, documents, brackets, cases = list[Token](), list[int](), 0, 0
        while True:
            self._take(_BLANK)
            begin, before = self._at, tokens[-1].text if tokens else ""
            if begin >= len(self._script) or (inside and not brackets and not cases and self._script[begin] == ")"):
                break
            if before == "=~" and (word := self._parts(" \t\r\n;&)", nests="()")):
                tokens.append(Token(self._script[begin:self._at], word))
            elif self._skip("(("):
                tokens.append(Token("((", document=(self._sum(quoted=False),)))
            elif self._skip(">("):
                raise ShellSyntaxError("the process substitution >(...) is not simulated; use a pipe")
            elif self._skip("<("):
                tokens.append(Token("<(...)", (self._command("process", quoted=True),)))
            elif found := self._take(_OPERATOR):
                tokens.append(Token(found[2], channel=int(found[1]) if found[1] else None))
                brackets = max(0, brackets + (found[2] == "(") - (found[2] == ")"))
                while found[2] == "\n" and documents:
                    self._read_document(tokens, documents.pop(0))
            else:
                word = self._parts(" \t\r\n;&|<>()")
                if self._script.startswith("=(", self._at - 1):
                    word += self._array()
                elif self._skip("<("):
                    word += (self._command("process", quoted=True),)
                documents += [len(tokens) - 1] * (before in ("<<", "<<-"))
                tokens.append(Token(self._script[begin:self._at], word))
                cases += {"case": 1, "esac": -bool(cases)}.get(tokens[-1].text, 0) * (before in _BEFORE_COMMAND)
        if inside:
            self._expect(")")
        return tokens

    def _read_document(self, tokens: list[Token], place: int) -> None:
        mark, text = tokens[place + 1].word or (), ""
        self.in_document = True
        while self.in_document and self._at < len(self._script):
            end = self._script.find("\n", self._at) % (len(self._script) + 1)
            line, self._at = self._script[self._at:end], end + 1
            self.in_document = line.strip("\t") != "".join(part.text for part in mark)
            text += (line.lstrip("\t" * (tokens[place].text == "<<-")) + "\n") * self.in_document
        inner, is_literal = Lexer(text, self._depth + 1), any(part.quoted for part in mark)
        try:
            document = (Part("text", text, True),) if is_literal else inner._parts("", quoted=True)
        except ShellSyntaxError as error:
            if self.in_document:
                raise
            raise ShellSyntaxError(str(error).replace("end of file", "end of the here-document")) from None
        tokens[place] = tokens[place]._replace(document=document)

    def _inner(self) -> list[Token]:
        self._depth += 1
        tokens = self.tokens(inside=True)
        self._depth -= 1
        return tokens

    def _array(self) -> Word:
        self._expect("(")
        return (Part("array", "", False, tuple(token.word for token in self._inner() if token.word is not None)),)

    def _command(self, kind: str, *, quoted: bool) -> Part:
        begin = self._at
        self._check_depth()
        self._inner()
        return Part(kind, self._script[begin:self._at - 1], quoted)

    def _sum(self, *, quoted: bool) -> Part:
        words = [self._parts(";)", quoted=True, nests="()")]
        while self._skip(";"):
            words.append(self._parts(";)", quoted=True, nests="()"))
        if self._script.startswith(")", self._at) and not self._script.startswith("))", self._at):
            raise ShellSyntaxError('syntax error: (( always begins arithmetic here; write "( (" for subshells')
        self._expect("))")
        return Part("sum", "", quoted, tuple(words))

    def _check_depth(self) -> None:
        if self._depth > _MAX_DEPTH:
            raise ShellSyntaxError("syntax error: too deeply nested")

    def _parts(self, ends: str, *, quoted: bool = False, nests: str = "  ") -> Word:
        """The pieces up to one of ``ends`` outside the brackets ``nests``. ``quoted``: as in double quotes."""
        self._check_depth()
        self._depth += 1
        script, parts, brackets = self._script, list[Part](), 0
        while self._at < len(script) and ((letter := script[self._at]) not in ends or brackets):
            brackets += (letter == nests[0]) - (letter == nests[1])
            if self._skip("\\\n"):
                continue
            if letter == "\\":
                after, self._at = script[self._at + 1:self._at + 2], self._at + 2
                is_kept = not after or (quoted and after not in "$`\\" + (ends and f'"{ends}'))
                new = [Part("text", "\\" * is_kept + after, True)]
            elif not quoted and script.startswith(("'", "$'"), self._at):
                if (found := self._take(_SINGLE)) is None:
                    raise ShellSyntaxError("syntax error: unexpected end of file in a quoted string")
                new = [Part("text", unescaped(found[2], quotes=True) if found[2] else found[1] or "", True)]
            elif ends and self._skip('"'):
                new = [*self._parts('"', quoted=True)] or [Part("text", "", True)]
                self._expect('"')
            elif letter in "$`":
                new = [self._expansion(quoted=quoted)]
            else:
                new = [Part("text", (self._take(_PLAIN if ends else _IN_DOCUMENT) or letter)[0], quoted)]
            if parts and parts[-1].kind == new[0].kind == "text" and parts[-1].quoted == new[0].quoted:
                new[0] = Part("text", parts.pop().text + new[0].text, new[0].quoted)
            parts += new
        self._depth -= 1
        return tuple(parts)

    def _expansion(self, *, quoted: bool) -> Part:
        """What begins with ``$`` or a backquote."""
        if self._skip("$(("):
            return self._sum(quoted=quoted)
        if self._skip("$("):
            return self._command("command", quoted=quoted)
        if self._skip("${"):
            return self._variable(quoted=quoted)
        if self._skip("$"):
            name = self._take(_NAME)
            return Part("variable", name[0], quoted, ((),)) if name else Part("text", "$", quoted)
        if (found := self._take(_BACKQUOTES)) is None:
            raise ShellSyntaxError("syntax error: unexpected end of file in a backquote substitution")
        return Part("command", re.sub(r'\\([$`\\"])' if quoted else r"\\([$`\\])", r"\1", found[1]), quoted)

    def _variable(self, *, quoted: bool) -> Part:
        """One that is invalid has no name, and fails when it is expanded."""
        name, words = self._take(_BRACED), list[Word]([()])
        if self._skip("["):
            words[0] = self._parts("]", nests="[]")
            self._expect("]")
        change = self._take(_CHANGE)
        operator = change[0] if change else ""
        if operator == ":" or operator[:1] == "/":
            words.append(self._parts(operator[0] + "}"))
        if len(words) == 1 or self._skip(operator[0]):
            words.append(self._parts("}", quoted=quoted and operator[-1:] in tuple("-=+?")))
        self._expect("}")
        if name is None or change is None:
            return Part("variable", "", quoted, ((),))
        return Part("variable", name[2], quoted, tuple(words), operator, name[1] or "")
