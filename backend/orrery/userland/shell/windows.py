"""PowerShell and cmd in containers on Windows. Their simple commands are translated, and run in the usual shell."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping

from orrery.userland.files.folders import posix_path
from orrery.userland.shell.context import Io, read_line
from orrery.userland.shell.conversation import is_valid
from orrery.userland.shell.flow import ShellExit
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.tool import Tool

_COMMANDS = {  # by their names on Windows
    "echo": "echo", "write-output": "echo", "write-host": "echo", "cat": "cat", "type": "cat", "get-content": "cat",
    "ls": "ls", "dir": "ls", "get-childitem": "ls", "mkdir": "mkdir", "del": "rm", "rm": "rm", "remove-item": "rm",
    "cd": "cd", "sleep": "sleep", "start-sleep": "sleep", "date": "date", "get-date": "date", "set": "env",
    "hostname": "hostname", "ping": "ping", "curl": "curl", "nslookup": "nslookup", "exit": "exit",
}
_WITH_PATHS = ("cat", "ls", "mkdir", "rm", "cd")
_OPTIONS = ("-path", "-s", "-seconds", "-force")  # that change nothing here
_TOKEN = re.compile(r"""(?i:while\s*\(\s*\$true\s*\)\s*\{)|>>|[;\n>}]|"[^"]*"|'[^']*'|[^\s;>}"']+|\S""")
_VARIABLES = {"powershell": re.compile(r"\$env:(\w+)", re.IGNORECASE), "cmd": re.compile(r"%(\w+)%")}
_PROMPTS = {"powershell": "PS C:{}> ", "cmd": "C:{}>"}


class _Unknown(Exception):
    """A command, or a part of the language, that is not simulated."""


async def _windows_shell(shell: Shell, words: list[str], io: Io) -> int:
    """With a command, or for a person. A main program that is not simple counts as a server."""
    name = words[0].rpartition("/")[2].removesuffix(".exe")
    script = " ".join(_after_options(words[1:]))
    try:
        return await (shell.include(_translated(shell, name, script), io) if script else _converse(shell, name, io))
    except _Unknown as part:
        io.err(_refusal(name, part))
        return await shell.serve(words) if shell.context.become is not None else 1


def _after_options(words: list[str]) -> list[str]:
    return next((words[at:] for at, word in enumerate(words) if not word.startswith(("-", "/"))), [])


def _refusal(name: str, part: _Unknown) -> str:
    return f"{name}: the simulation runs only simple commands, without {part}\n"


async def _converse(shell: Shell, name: str, io: Io) -> int:
    try:
        while (line := await read_line(io, _PROMPTS[name].format(shell.directory.replace("/", "\\")))) is not None:
            try:
                await shell.include(_translated(shell, name, line), io)
            except _Unknown as part:
                io.err(_refusal(name, part))
            await shell.settle()
    except ShellExit as end:
        return end.code
    return shell.status


def _translated(shell: Shell, name: str, script: str) -> str:
    """The script for the usual shell. Raises _Unknown."""
    made = "\n".join(_lines(name, script, {key.upper(): value for key, value in shell.environment().items()}))
    if not is_valid(made):
        raise _Unknown("this syntax")
    return made


def _lines(name: str, script: str, environment: Mapping[str, str]) -> Iterator[str]:
    words: list[str] = []
    for token in (*_TOKEN.findall(script), ";"):
        if token in (";", "\n", "}", "&&"):
            yield _command(words, environment) if words else ""
            yield "done" * (token == "}")
            words = []
        elif token.endswith("{") and token.lower().startswith("while"):
            yield "while true; do"
        elif token.startswith("'"):
            words.append(token[1:-1])
        else:
            if not words and (token.startswith('"') or _VARIABLES[name].fullmatch(token)):
                words.append("echo")  # a value alone is printed
            if token == "|" or re.match(r"\(|\$(?!env:)", token, re.IGNORECASE):
                raise _Unknown(token)
            words.append(_VARIABLES[name].sub(lambda found: environment.get(found[1].upper(), ""), token.strip('"')))


def _command(words: list[str], environment: Mapping[str, str]) -> str:
    """One command, with ``> FILE`` at its end if it has that."""
    target = ""
    if len(words) > 2 and words[-2] in (">", ">>"):
        words, target = words[:-2], f" {words[-2]} {shlex.quote(posix_path(words[-1]))}"
    name, rest = words[0].lower().removesuffix(".exe"), words[1:]
    if name == "whoami":
        return shlex.join(["printf", "%s\\n", f"user manager\\{environment.get('USERNAME', '').lower()}"]) + target
    command = _COMMANDS.get(name)
    if command is None:
        raise _Unknown(words[0])
    if command == "ping":
        rest = ["-c", "4"] * ("-t" not in rest) + ["-c" if word == "-n" else word for word in rest if word != "-t"]
    elif command in (*_WITH_PATHS, "sleep"):
        rest = [posix_path(word) for word in rest if word.lower() not in _OPTIONS]
    return ("env" if [command, *rest] == ["ls", "env:"] else shlex.join([command, *rest])) + target


WINDOWS_SHELLS: Mapping[str, Tool] = dict.fromkeys(("powershell", "powershell.exe", "cmd", "cmd.exe"), _windows_shell)
