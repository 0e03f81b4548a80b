"""``echo`` and ``printf``."""

from __future__ import annotations

import re

from orrery.kernel import SECOND
from orrery.machinery.portable import formatted_time, utc_time
from orrery.userland.options import OptionSyntax, UsageError
from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.escapes import unescaped
from orrery.userland.shell.flow import ShellError
from orrery.userland.shell.inputs import Io
from orrery.userland.shell.interpreter import Shell
from orrery.userland.system.memory import KeptOutput, check_size

_FORMAT = re.compile(r"%([-0 +#]*)(\*|\d{0,9})(\.\*|\.\d{0,9})?l*(?:\(([^)]*)\))?(.?)|[^%]+", re.DOTALL | re.ASCII)
_INTEGER = re.compile(r"\s*[-+]?(0[xX][0-9a-fA-F]{1,16}|0[0-7]{0,22}|[1-9]\d{0,18})", re.ASCII)
_DECIMAL = re.compile(r"\s*[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d\d?)?", re.ASCII)


async def echo(shell: Shell, words: list[str], io: Io) -> int:
    """dash knows only ``-n``, and always replaces escapes."""
    rest, flags = words[1:], "e" * (shell.dialect == "dash")
    while rest and re.fullmatch(r"-n" if shell.dialect == "dash" else r"-[neE]+", rest[0]):
        flags += rest.pop(0)
    text = " ".join(rest) + "\n" * ("n" not in flags)
    if flags.rfind("e") > flags.rfind("E"):
        text = unescaped(re.split(r"(?<!\\)\\c", text)[0])
    io.out(text)
    return 0


async def printf(shell: Shell, words: list[str], io: Io) -> int:
    is_plain = words[1:2] != ["-v"] and words[1:2] != ["--"]
    options = OptionSyntax("-v=", mixed=False).read([words[0], *["--"] * is_plain, *words[1:]])
    if not options.rest:
        raise UsageError("usage: printf [-v var] format [arguments]")
    left, kept, invalid = options.rest[:0:-1], KeptOutput(), list[str]()

    def number(pattern: re.Pattern[str]) -> str:
        text = left.pop() if left else ""
        if text[:1] in ("'", '"'):
            return str(ord(text[1:2] or "\0"))
        found = pattern.match(text)
        invalid.extend([text] * (text != (found[0] if found else "")))
        return found[0] if found else "0"

    def one(flags: str, width: str, precision: str | None, time: str | None, kind: str) -> str:
        width = str(result_of(number(_INTEGER), {})) if width == "*" else width
        precision = f".{abs(result_of(number(_INTEGER), {}))}" if precision == ".*" else precision or ""
        check_size(abs(int(width or 0)) + int(precision[1:] or 0))
        form = f"%{flags}{width}{precision}"
        if kind in ("d", "i", "u", "x", "X", "o"):
            return (form + kind) % (result_of(number(_INTEGER), {}) & (-1 if kind in "di" else (1 << 64) - 1))
        if kind in ("f", "e", "E", "g", "G"):
            return (form + kind) % float(number(_DECIMAL))
        if kind == "T" and time is not None:
            seconds = result_of(number(_INTEGER), {}) if left else -1
            when = utc_time(seconds if 0 <= seconds < 1 << 36 else shell.context.wall_ns() // SECOND)
            return f"{form}s" % formatted_time(when, time)
        if kind not in ("s", "b", "c", "q"):
            raise ShellError(f"%{kind}: the format is invalid or not simulated")
        text = left.pop() if left else ""
        if kind == "q":
            text = re.sub(r"[^\w@%+=:./-]", r"\\\g<0>", text).replace("\\\n", "$'\\n'") or "''"
        return f"{form}s" % (unescaped(text) if kind == "b" else text[:1] if kind == "c" else text)

    count = len(left) + 1
    while count > len(left) and (left or count > len(options.rest) - 1):  # again while it uses up arguments
        count = len(left)
        for found in _FORMAT.finditer(options.rest[0]):
            is_text = found[0][0] != "%"
            kept(unescaped(found[0], quotes=True) if is_text else "%" if found[5] == "%" else one(*found.groups()))
    if "v" in options:
        shell[options.last("v")] = kept.text
    else:
        io.out(kept.text)
    if invalid:
        raise ShellError(f"{invalid[0]}: invalid number")
    return 0
