"""Reads a Corefile: server blocks, each with the plugins for its zones."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from orrery.machinery.digits import is_decimal

PLUGINS = frozenset("""
acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug dns64 dnssec dnstap erratic errors etcd file
forward geoip grpc header health hosts import k8s_external kubernetes loadbalance local log loop metadata minimal
multisocket nomad nsid prometheus quic ready reload rewrite root route53 secondary sign template timeouts tls trace
transfer tsig view whoami
""".split())  # noqa: SIM905
_TOKEN = re.compile(r'"((?:[^"\\]|\\.)*)"|(\S+)')


class CorefileError(Exception):
    """What is wrong, in CoreDNS' words."""


class _Token(NamedTuple):
    text: str
    line: int


@dataclass(frozen=True, slots=True)
class Directive:
    """A plugin or one of its options: the words of a line, and the lines in the block behind it."""

    name: str
    arguments: tuple[str, ...] = ()
    options: tuple[Directive, ...] = ()
    place: str = ""  # file and line

    def option(self, name: str) -> Directive | None:
        return next((one for one in self.options if one.name == name), None)

    def check_options(self, known: Collection[str]) -> None:
        """Raises CorefileError if the block has another option."""
        for option in self.options:
            if option.name not in known:
                raise self.error(f"unknown property '{option.name}'", option)

    def value(self, name: str) -> str | None:
        """The only argument of an option; None without the option. Raises CorefileError."""
        option = self.option(name)
        if option is not None and len(option.arguments) != 1:
            raise self.wrong_count(option)
        return None if option is None else option.arguments[0]

    def number(self, name: str) -> int | None:
        """The number that an option has; None without the option. Raises CorefileError."""
        text = self.value(name)
        if text is not None and not re.fullmatch("[0-9]{1,18}", text):
            raise self.error(f'strconv.Atoi: parsing "{text}": invalid syntax')
        return None if text is None else int(text)

    def wrong_count(self, line: Directive) -> CorefileError:
        last = (line.name, *line.arguments)[-1]
        return self.error(f"Wrong argument count or unexpected line ending after '{last}'", line)

    def error(self, message: str, line: Directive | None = None) -> CorefileError:
        """A complaint of this plugin, about one of its lines or about none."""
        where = "" if line is None else f"{line.place} - Error during parsing: "
        return CorefileError(f"plugin/{self.name}: {where}{message}")


@dataclass(frozen=True, slots=True)
class ServerBlock:
    """``zones`` end with a dot; "." is the root. Among the ``directives``, a plugin may come several times."""

    zones: tuple[str, ...]
    port: int = 53
    plugins: dict[str, Directive] = field(default_factory=dict)
    directives: tuple[Directive, ...] = ()


def parse(text: str, path: str) -> list[ServerBlock]:
    """The server blocks of a file. Raises CorefileError."""
    reader, blocks = _Reader(text, path), list[ServerBlock]()
    while reader.lines:
        words = reader.take()
        if words[-1].text != "{":
            raise reader.error(words[-1], f"Expected '{{' after {words[-1].text!r}")
        keys = [key for word in words[:-1] for key in word.text.split(",") if key]
        ports = {int(port) for key in keys for _, colon, port in [key.rpartition(":")] if colon and is_decimal(port)}
        directives = []
        for directive, token in reader.block(words[-1]):
            if directive.name not in PLUGINS:
                raise reader.error(token, f"Unknown directive '{directive.name}'")
            directives.append(directive)
        plugins = {one.name: one for one in directives}
        zones = tuple(zone_of(key.removeprefix("dns://").rpartition(":")[0] if ":" in key else key) for key in keys)
        blocks.append(ServerBlock(zones, ports.pop() if ports else 53, plugins, tuple(directives)))
    return blocks


def zone_of(name: str) -> str:
    """A name in lower case with a dot at its end."""
    return f"{name.lower().rstrip('.')}."


def covers(zone: str, name: str) -> bool:
    """Whether a name belongs to a zone."""
    return zone == "." or name == zone or name.endswith(f".{zone}")


class _Reader:
    """The file as lines of words."""

    def __init__(self, text: str, path: str) -> None:
        self._path = path
        self.lines: list[list[_Token]] = []
        for number, line in enumerate(text.splitlines(), start=1):
            words = []
            for match in _TOKEN.finditer(line):
                if match[2] is not None and match[2].startswith("#"):
                    break
                words.append(_Token(match[2] if match[2] is not None else match[1], number))
            if words:
                self.lines.append(words)

    def take(self) -> list[_Token]:
        return self.lines.pop(0)

    def error(self, token: _Token, message: str) -> CorefileError:
        return CorefileError(f"{self._path}:{token.line} - Error during parsing: {message}")

    def block(self, begin: _Token) -> Iterator[tuple[Directive, _Token]]:
        """The directives up to the closing brace."""
        while self.lines:
            words = self.take()
            if words[0].text == "}":
                return
            opens = words[-1].text == "{"
            name, *arguments = [word.text for word in (words[:-1] if opens else words)]
            options = tuple(one for one, _ in self.block(words[-1])) if opens else ()
            yield Directive(name, tuple(arguments), options, f"{self._path}:{words[0].line}"), words[0]
        raise self.error(begin, "Unexpected EOF, expecting '}'")
