"""The arguments and the output of a command.

Redirected output keeps the system's code page, because that is how PowerShell decodes it.
"""

import codecs
import errno
import glob
import io
import os
import re
import shlex
import sys
from collections.abc import Sequence


def expanded(arguments: Sequence[str]) -> list[str]:
    """Expands `~` and patterns such as `*.json` on Windows, whose shells leave that to each program."""
    if sys.platform != "win32":
        return list(arguments)
    result = []
    for argument in arguments:
        path = os.path.expanduser(argument) if argument.startswith(("~/", "~\\")) else argument
        matches = glob.glob(path.replace("[", "[[]")) if "*" in path or "?" in path else []
        result += sorted(matches) or [path]
    return result


def quoted(argument: str) -> str:
    """Quotes an argument for a suggested command: in double quotes, which cmd needs, unless a shell would expand it."""
    if re.fullmatch(r"[\w./:-]+", argument):
        return argument
    return shlex.quote(argument) if re.search(r'[$`"!]', argument) else f'"{argument}"'


def escape_unprintable_output() -> None:
    """Makes standard output escape the characters that its encoding lacks, instead of failing."""
    if isinstance(sys.stdout, io.TextIOWrapper) and not writes_utf8():
        sys.stdout.reconfigure(errors="backslashreplace")


def writes_utf8() -> bool:
    """Returns whether standard output is UTF-8. If not, JSON and YAML must stick to ASCII to be valid."""
    return codecs.lookup(sys.stdout.encoding or "utf-8").name == "utf-8"


def is_closed_pipe(error: OSError) -> bool:
    """Returns whether an error means that the program reading the output has exited."""
    if sys.platform == "win32" and error.errno == errno.EINVAL:
        return error.filename is None and error.winerror is None
    return isinstance(error, BrokenPipeError)
