"""Parses flags as kubectl does (spf13/pflag): anywhere in the line, as ``--name=value``, ``--name value`` or ``-n
value``."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Literal

from orrery.machinery.expressions.numbers import parse_int
from orrery.machinery.time import parse_go_duration
from orrery.terminal.go_flags import GoSyntax, parse_bool, parse_csv
from orrery.userland.options import UsageError

Kind = Literal["string", "bool", "int", "duration", "strings", "array", "pairs"]
_LISTS = ("strings", "array", "pairs")


@dataclass(frozen=True, slots=True)
class Flag:
    """One flag. A value of ``strings`` is a line of CSV, one of an ``array`` is taken as it is, and one of ``pairs``
    is CSV if it has several equals signs; all three may be repeated.
    ``without`` is the value of a flag that is given without one (None: it needs one). ``harmless``: real kubectl
    gives the same result here without it. ``fixed``: only its default is simulated. ``diagnostic``: another
    value only adds output, which is not simulated."""

    name: str
    default: Any
    help: str
    kind: Kind = "string"
    short: str = ""
    without: str | None = None
    harmless: bool = False
    fixed: bool = False
    diagnostic: bool = False

    @property
    def label(self) -> str:
        """Its name in error messages."""
        return f"-{self.short}, --{self.name}" if self.short else f"--{self.name}"


class Flags:
    """The values of all flags by name: ``flags["namespace"]``. ``given`` tells whether a value was set or is the
    default. Of two known flags with the same name, the later one counts. ``absent``: real flags that are not
    simulated."""

    def __init__(self, known: Sequence[Flag], absent: str = "") -> None:
        self._known = {flag.name: flag for flag in known}
        self.syntax = GoSyntax(" ".join(
            flag.label.replace(", ", "|") + ("[=]" if flag.kind == "bool" or flag.without else "=") for flag in known
        ), absent=absent)
        self._values: dict[str, Any] = {}
        self.arguments: list[str] = []
        self.dash_at = -1  # number of arguments before ``--``; -1 without one

    def __getitem__(self, name: str) -> Any:
        return self._values[name] if name in self._values else self._known[name].default

    def get(self, name: str) -> Any:
        """The value of a flag, None if the command has no such flag."""
        return self[name] if name in self._known else None

    def given(self, name: str) -> bool:
        """Whether the flag was set on the command line."""
        return name in self._values

    def written(self) -> list[str]:
        """The given flags as ``--name=value``, by name, without a secret."""
        given = {**self._values, "token": "CLASSIFIED"} if self.given("token") else self._values
        return [
            f"--{name}={str(each).lower() if isinstance(each, bool) else each}"
            for name, value in sorted(given.items()) for each in (value if isinstance(value, list) else [value])
        ]

    def diagnostics(self) -> list[str]:
        """The flags that ask for output which is not simulated."""
        asking = (flag for flag in self._known.values() if flag.diagnostic and self[flag.name] != flag.default)
        return [flag.label.partition(",")[0] for flag in asking]

    def imply(self, name: str, text: str) -> None:
        """Sets a flag that follows from another one."""
        self._set(self._known[name], text)

    def parse(self, words: Sequence[str]) -> bool:
        """Separates flags from arguments; False if they ask for help. Raises UsageError."""
        given = self.syntax.read(["kubectl", *words])
        self.arguments, self.dash_at = given.rest, given.dashes_at
        for name, text in () if "help" in given else given.order:
            if flag := self._known.get(name):
                self._set(flag, text or flag.without or ("true" if flag.kind == "bool" else ""))
        return "help" not in given

    def _set(self, flag: Flag, text: str) -> None:
        try:
            value = _value(flag, text)
        except ValueError as error:
            quoted = json.dumps(text, ensure_ascii=False)
            raise UsageError(f'invalid argument {quoted} for "{flag.label}" flag: {error}') from None
        if flag.fixed and value != flag.default:
            raise UsageError(f"flag --{flag.name}={text} is not simulated")
        if flag.kind in _LISTS:
            value = [*self._values.get(flag.name, ()), *value]
        self._values[flag.name] = value


def _value(flag: Flag, text: str) -> Any:
    if flag.kind == "bool":
        return parse_bool(text)
    if flag.kind == "int":
        return parse_int(text)
    if flag.kind == "duration":
        return parse_go_duration(text)
    if flag.kind == "strings":
        return parse_csv(text)
    if flag.kind == "pairs":
        return parse_csv(text) if text.count("=") > 1 else [text.strip('"')]
    return [text] if flag.kind == "array" else text


GLOBAL: tuple[Flag, ...] = (
    Flag("as", "", "Username to impersonate for the operation."),
    Flag("as-group", (), "Group to impersonate for the operation.", "array"),
    Flag("as-uid", "", "UID to impersonate for the operation."),
    Flag("certificate-authority", "", "Path to a cert file for the certificate authority"),
    Flag("client-certificate", "", "Path to a client certificate file for TLS"),
    Flag("client-key", "", "Path to a client key file for TLS"),
    Flag("cluster", "", "The name of the kubeconfig cluster to use"),
    Flag("context", "", "The name of the kubeconfig context to use"),
    Flag("insecure-skip-tls-verify", False, "If true, the server's certificate will not be checked for validity. This "
         "will make your HTTPS connections insecure", "bool"),
    Flag("kubeconfig", "", "Path to the kubeconfig file to use for CLI requests."),
    Flag("log-flush-frequency", 5 * 10**9, "Maximum number of seconds between log flushes", "duration", harmless=True),
    Flag("namespace", "", "If present, the namespace scope for this CLI request", short="n"),
    Flag("profile", "none", "Name of profile to capture.", diagnostic=True),
    Flag("profile-output", "profile.pprof", "Name of the file to write the profile to", harmless=True),
    Flag("request-timeout", "0", "The length of time to wait before giving up on a single server request."),
    Flag("server", "", "The address and port of the Kubernetes API server", short="s"),
    Flag("tls-server-name", "", "Server name to use for server certificate validation. If it is not provided, the "
         "hostname used to contact the server is used"),
    Flag("token", "", "Bearer token for authentication to the API server"),
    Flag("user", "", "The name of the kubeconfig user to use"),
    Flag("v", "0", "number for the log level verbosity", short="v", diagnostic=True),
    Flag("vmodule", "", "comma-separated list of pattern=N settings for file-filtered logging", diagnostic=True),
    Flag("warnings-as-errors", False, "Treat warnings received from the server as errors", "bool"),
)


def described(flags: Sequence[Flag]) -> str:
    """The flags as ``--help`` lists them."""
    lines = []
    for flag in sorted(flags, key=lambda flag: flag.name):
        lines.append(f"    {flag.label}={_shown(flag)}:\n\t{flag.help}\n")
    return "\n".join(lines)


def _shown(flag: Flag) -> str:
    if flag.kind in _LISTS:
        return f"[{','.join(flag.default)}]"
    if flag.kind == "bool":
        return "true" if flag.default else "false"
    if flag.kind == "duration":
        return f"{flag.default // 10**9}s"
    return f"'{flag.default}'" if flag.kind == "string" else str(flag.default)
