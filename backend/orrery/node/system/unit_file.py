"""Reads a systemd unit with its drop-ins, and makes its command line (pure). Source: systemd.service(5)."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import lru_cache

from orrery.kernel import MILLISECOND, SECOND

UnitFiles = tuple[tuple[str, str], ...]
"""Paths and texts: the unit, then its drop-ins."""

_WITHOUT_EFFECT = {
    "Unit": ("Description", "Documentation", "Wants", "After", "StartLimitIntervalSec"),
    "Service": ("StartLimitInterval", "CPUAccounting", "MemoryAccounting"), "Install": ("WantedBy",),
}
_RESTARTS = {"always": True, "on-failure": True, "no": False, "on-success": False}
_SPAN = re.compile(r"([0-9]{1,6})\s*(ms|s|sec|m|min|)")
_SPANS_NS = {"ms": MILLISECOND, "m": 60 * SECOND, "min": 60 * SECOND}
_VARIABLE = re.compile(r"\$\{(\w+)\}")
_MAX_WORDS, _MAX_WORD = 256, 4096


@dataclass(slots=True)
class ServiceUnit:
    """``ignored``: a sentence for each line that has no effect."""

    commands: list[list[str]] = field(default_factory=list)
    environment: dict[str, str] = field(default_factory=dict)
    environment_files: list[str] = field(default_factory=list)  # those after "-" may be missing
    restarts: bool = False
    restart_ns: int = 100 * MILLISECOND
    ignored: list[str] = field(default_factory=list)

    @property
    def problem(self) -> str:
        """Why systemd refuses to start it; "" if it does not."""
        if len(self.commands) > 1:
            return ("Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. "
                    "Refusing.")
        return "" if self.commands else "Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing."

    def command(self, from_files: Mapping[str, str]) -> list[str]:
        """``$NAME`` as a word of its own becomes any number of words; ``${NAME}`` stays within its word. Raises
        ValueError if they are too many."""
        values, (program, *arguments) = {**self.environment, **from_files}, self.commands[0]
        words = [program]
        for word in arguments:
            if re.fullmatch(r"\$\w+", word):
                words += _words(values.get(word[1:], "")) or ()
            else:
                words.append(_VARIABLE.sub(lambda found: values.get(found[1], "")[:_MAX_WORD], word[:_MAX_WORD]))
            if len(words) > _MAX_WORDS:
                raise ValueError("Argument list too long")
        return words

    def take(self, key: str, value: str) -> str:
        """A line of the section Service; returns why it is ignored, or "". An empty value resets a list."""
        words = _words(value)
        if words is None:
            return "Invalid syntax, ignoring"
        if key == "ExecStart":
            self.commands = [*self.commands, words] if words else []
        elif key == "EnvironmentFile":
            self.environment_files = [*self.environment_files, value] if value else []
        elif key == "Environment":
            assigned = dict(word.split("=", 1) for word in words if re.match(r"\w+=", word))
            self.environment = self.environment | assigned if words else {}
            return "" if all(re.match(r"\w+=", word) for word in words) else "Invalid environment assignment, ignoring"
        elif key == "Restart" and value in _RESTARTS:
            self.restarts = _RESTARTS[value]
        elif key == "RestartSec" and (span := _SPAN.fullmatch(value)):
            self.restart_ns = int(span[1]) * _SPANS_NS.get(span[2], SECOND)
        else:
            return "Unknown or not simulated, ignoring"
        return ""


@lru_cache(maxsize=8)  # all nodes begin with the same files
def service_unit(files: UnitFiles) -> ServiceUnit:
    """Callers must not change the result."""
    unit = ServiceUnit()
    for path, text in files:
        section = ""
        for number, line in _lines(text):
            key, equals, value = (part.strip() for part in line.partition("="))
            why = ""
            if line.startswith("[") and line.endswith("]"):
                section = line[1:-1]
            elif not section:
                why = "Assignment outside of section, ignoring"
            elif not equals:
                why = "Missing '=', ignoring line"
            elif key not in _WITHOUT_EFFECT.get(section, ()):
                why = unit.take(key, value) if section == "Service" else "Unknown or not simulated, ignoring"
            if why:
                unit.ignored.append(f"{path}:{number}: {why}: {line[:200]}")
    return unit


def environment_in(text: str) -> dict[str, str]:
    """The variables of an ``EnvironmentFile``."""
    pairs = (line.partition("=") for _, line in _lines(text))
    return {name.strip(): _unquoted(value.strip()) for name, equals, value in pairs if equals}


def _unquoted(value: str) -> str:
    return " ".join(_words(value) or [value[1:]]).strip("\"'") if value[:1] in ("'", '"') else value


def _lines(text: str) -> Iterator[tuple[int, str]]:
    """Without comments. A backslash joins a line with the next."""
    begun = ""
    for number, line in enumerate(map(str.strip, [*text.split("\n"), ""]), 1):
        if line.endswith("\\") and line[0] not in "#;":
            begun += f"{line[:-1]} "
        elif not line.startswith(("#", ";")) and (begun or line):
            yield number, (begun + line).strip()
            begun = ""


def _words(text: str) -> list[str] | None:
    """None if a quote is not closed."""
    try:
        return shlex.split(text)
    except ValueError:
        return None
