"""Programs that use CPU time, memory and process IDs on purpose: stress, stress-ng, and that of vish/stress."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING

from orrery.kernel import SECOND
from orrery.userland.shell.context import Io
from orrery.userland.tools.tool import Tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_UNITS = {"": 0, "k": 10, "m": 20, "g": 30}
_SPANS = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86400}
_CORE = 1000  # thousandths


def _options(words: list[str]) -> dict[str, str]:
    """The values by option, without dashes: ``--vm 1``, ``--vm=1`` and ``-vm 1`` are the same."""
    found: dict[str, str] = {}
    for at, word in enumerate(words):
        if word.startswith("-"):
            name, equals, value = word.lstrip("-").partition("=")
            after = words[at + 1] if at + 1 < len(words) and not words[at + 1].startswith("-") else ""
            found[name] = value if equals else after
    return found


def _number(text: str, units: Mapping[str, int]) -> tuple[int, int]:
    """A number and what its unit stands for; (0, 0) if it is invalid."""
    found = re.fullmatch(r"(\d{1,9})([a-z]?)(?:i?b?)", text.lower())
    return (int(found[1]), units[found[2]]) if found is not None and found[2] in units else (0, 0)


def _bytes(text: str) -> int:
    number, shift = _number(text, _UNITS)
    return number << shift


def _count(options: Mapping[str, str], *names: str) -> int:
    """How many of a kind; 0 of stress-ng means one for each core, here one."""
    given = next((options[name] for name in names if name in options), None)
    return 0 if given is None else max(1, int(given)) if given.isdecimal() and len(given) < 5 else 0


async def _stress(shell: Shell, words: list[str], io: Io) -> int:
    options = _options(words[1:])
    cpus, vms = _count(options, "cpu", "c", "cpus"), _count(options, "vm", "m")
    heaps = _count(options, "bigheap")
    share = min(100, _number(options.get("cpu-load", ""), {"": 0})[0] or 100)
    memory = vms * _bytes(options.get("vm-bytes") or "256M") + _bytes(options.get("mem-total", ""))
    growth = heaps * _bytes(options.get("bigheap-growth") or "64K")
    io.err(f"stress: info: [1] dispatching hogs: {cpus} cpu, 0 io, {vms} vm, 0 hdd\n")
    busy = 0 if "vm-hang" in options or "vm-keep" in options else vms
    held = (cpus * _CORE * share // 100 + busy * _CORE, memory, growth)
    number, span = _number(options.get("timeout") or options.get("t") or "", _SPANS)
    shell.context.hold(*held)
    wanted = _number(options.get("fork", ""), {"": 0})[0]
    forked = shell.context.fork(wanted) if wanted else 0
    if forked < wanted:
        io.err("stress: WARN: [1] fork failed: Resource temporarily unavailable\n")
    try:
        await shell.pause(number * span * SECOND if number else None)
    finally:
        shell.context.hold(*(-amount for amount in held))
        if forked:
            shell.context.fork(-forked)
    io.err(f"stress: info: [1] successful run completed in {number * span}s\n")
    return 0


HOGS: Mapping[str, Tool] = {"stress": _stress, "stress-ng": _stress}
