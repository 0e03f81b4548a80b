"""journalctl: a host's journal."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import UTC, datetime
from functools import partial
from itertools import pairwise

import orjson

from orrery.kernel import SECOND, localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.portable import utc_time
from orrery.machinery.workloads.runtimes import process_of, unit_of
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.journal import MAX_LINES, JournalEntry
from orrery.terminal.tools.old_units import note_old_units
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError, pattern_of

JOURNALCTL = OptionSyntax(
    "-u|--unit= -f|--follow -n|--lines= -S|--since= -U|--until= -o|--output= -r|--reverse -b|--boot -e|--pager-end "
    "-p|--priority= -g|--grep= -k|--dmesg -t|--identifier= -m|--merge -q|--quiet --no-hostname",
    harmless="--no-pager -x|--catalog --utc -a|--all -l|--full",
)
_LEVELS = ("emerg", "alert", "crit", "err", "warning", "notice", "info", "debug")
_OUTPUTS = ("short", "short-iso", "short-precise", "short-full", "cat", "json")
_AGO = re.compile(r"-?(\d+)\s*(s|sec|seconds?|m|min|minutes?|h|hours?|d|days?)(?:\s+ago)?")
_SPANS_S = {"s": 1, "m": 60, "h": 3600, "d": 86400}
BOLD_RED, _BOLD, _YELLOW, PLAIN = "\x1b[0;1;31m", "\x1b[0;1;39m", "\x1b[0;1;38;5;185m", "\x1b[0m"
_KLOG = {2: "F", 3: "E", 4: "W", 6: "I", 7: "I"}


async def journalctl(shell: ShellState, invocation: Invocation) -> int:
    words = ["journalctl", *invocation.arguments]
    options = JOURNALCTL.read([  # the number of -n may be left out
        "-n10" if word in ("-n", "--lines") and after[:1] in "-" else word for word, after in pairwise([*words, ""])
    ])
    options.at_most(0)
    output = options.last("output", "short")
    if output not in _OUTPUTS:
        raise UsageError(f"output '{output}' is unknown or not simulated; supported: {', '.join(_OUTPUTS)}")
    journal = shell.services.journal
    units = [process_of(unit) for unit in options.all("unit")]
    note_old_units(shell, invocation, units)
    hosts = _hosts(shell, invocation, options, units)
    keeps = _filter(shell, options, units)
    found = [entry for entry in journal.entries(hosts) if keeps(entry)]
    most = 1000 if "pager-end" in options else 10 if "follow" in options and "since" not in options else len(found)
    most = len(found) if options.last("lines") == "all" else options.number("lines", most)
    if most >= len(found) and "since" not in options and any(len(journal.entries([h])) >= MAX_LINES for h in hosts):
        invocation.stderr(f"-- Older entries are gone: a host's journal keeps {MAX_LINES} lines --\n")
    found, last = found[max(0, len(found) - most) :], journal.last
    line = partial(line_of, output=output, coloured=invocation.is_terminal, host="no-hostname" not in options)
    for entry in reversed(found) if "reverse" in options else found:
        invocation.stdout(line(entry) + "\n")
    if "follow" not in options:
        if not found and "quiet" not in options:
            invocation.stdout("-- No entries --\n")
        return 0
    news = journal.follow()
    try:
        while True:
            await news.wait()
            news.clear()
            for entry in journal.since(hosts, last):
                last = max(last, entry.number)
                if keeps(entry):
                    invocation.stdout(line(entry) + "\n")
    finally:
        journal.leave(news)


def _hosts(shell: ShellState, invocation: Invocation, options: ParsedOptions, units: list[str]) -> list[str]:
    """The hosts whose journals are read: this host. If it has none of the units, all hosts that have one, as with
    `--merge`, and a notice says so."""
    everywhere = [host.name for host in shell.services.kernel.hosts.values()]
    if "merge" in options:
        return everywhere
    here = shell.host
    if not units or any(unit in here.processes for unit in units):
        return [here.name]
    others = [name for name in everywhere if any(unit in shell.services.kernel.hosts[name].processes for unit in units)]
    if not others:
        return [here.name]
    invocation.stderr(
        shell.translated(
            localized(
                "-- {host} does not run {units}: showing the journals of {others} (to see just one: ssh {first}) --",
                host=here.name,
                units=units,
                others=others,
                first=others[0],
            )
        )
        + "\n"
    )
    return others


def _filter(shell: ShellState, options: ParsedOptions, units: list[str]) -> Callable[[JournalEntry], bool]:
    priority = options.last("priority", "debug")
    most = _LEVELS.index(priority) if priority in _LEVELS else int(priority) if is_decimal(priority) else -1
    if most < 0:
        raise UsageError(f"Unknown log level {priority}")
    now_ns = shell.host.wall_ns()
    since_ns = _instant(options.last("since"), now_ns) if "since" in options else None
    until_ns = _instant(options.last("until"), now_ns) if "until" in options else None
    grep = options.last("grep")
    pattern = pattern_of(grep, re.IGNORECASE if grep.islower() else 0)
    kernel = shell.services.kernel
    boots = {name: host.wall_ns() - kernel.now_ns + host.booted_ns for name, host in kernel.hosts.items()}
    identifiers = options.all("identifier")

    def keeps(entry: JournalEntry) -> bool:
        return (
            (not units or entry.unit in units)
            and entry.priority <= most
            and (since_ns is None or entry.wall_ns >= since_ns)
            and (until_ns is None or entry.wall_ns <= until_ns)
            and (not grep or pattern.search(entry.text) is not None)
            and ("boot" not in options or entry.wall_ns >= boots[entry.host])
            and (not identifiers or entry.identifier in identifiers)
            and ("dmesg" not in options or entry.identifier == "kernel")
        )

    return keeps


def _instant(text: str, now_ns: int) -> int:
    """The argument of --since in Unix nanoseconds. Raises UsageError."""
    now = utc_time(now_ns // SECOND)
    text = text.strip()
    if text == "now":
        return now_ns
    if text in ("today", "yesterday"):
        midnight = now.replace(hour=0, minute=0, second=0)
        return (int(midnight.timestamp()) - (86400 if text == "yesterday" else 0)) * SECOND
    match = _AGO.fullmatch(text)
    if match is not None and (text.startswith("-") or text.endswith("ago")):
        return now_ns - int(match[1]) * _SPANS_S[match[2][0]] * SECOND
    for form in ("%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d", "%H:%M:%S", "%H:%M"):
        try:
            found = datetime.strptime(text, form).replace(tzinfo=UTC)
        except ValueError:
            continue
        if "%Y" not in form:
            found = found.replace(year=now.year, month=now.month, day=now.day)
        return int(found.timestamp()) * SECOND
    raise UsageError(f"Failed to parse timestamp: {text}")


def line_of(entry: JournalEntry, output: str = "short", *, coloured: bool = False, host: bool = True) -> str:
    """One entry as journalctl prints it. Lines of Kubernetes components have klog's header."""
    text = _message(entry)
    if output == "cat":
        return text
    seconds, rest_ns = divmod(entry.wall_ns, SECOND)
    when = utc_time(seconds)
    if output == "json":
        return orjson.dumps(
            {
                "__REALTIME_TIMESTAMP": str(entry.wall_ns // 1000),
                "_HOSTNAME": entry.host,
                "PRIORITY": str(entry.priority),
                "SYSLOG_IDENTIFIER": entry.identifier,
                "_PID": str(entry.pid),
                "MESSAGE": text,
                "_SYSTEMD_UNIT": f"{unit_of(entry.unit)}.service",
            }
        ).decode()
    stamps = {
        "short": f"{when:%b %d %H:%M:%S}",
        "short-precise": f"{when:%b %d %H:%M:%S}.{rest_ns // 1000:06d}",
        "short-iso": f"{when:%Y-%m-%dT%H:%M:%S}+0000",
        "short-full": f"{when:%a %Y-%m-%d %H:%M:%S} UTC",
    }
    if coloured and entry.priority <= 5:
        hue = BOLD_RED if entry.priority <= 3 else _YELLOW if entry.priority == 4 else _BOLD
        text = f"{hue}{text}{PLAIN}"
    owner = entry.identifier if entry.identifier == "kernel" else f"{entry.identifier}[{entry.pid}]"
    return f"{stamps[output]} {entry.host + ' ' if host else ''}{owner}: {text}"


def _message(entry: JournalEntry) -> str:
    if entry.identifier != entry.unit or not (entry.unit.startswith("kube-") or entry.unit == "kubelet"):
        return entry.text
    if entry.text.startswith(f"{entry.unit}.service: "):  # systemd has written it before the program began
        return entry.text
    seconds, rest_ns = divmod(entry.wall_ns, SECOND)
    when = utc_time(seconds)
    level = "E" if entry.text.startswith('"command failed"') else _KLOG[entry.priority]
    return f"{level}{when:%m%d %H:%M:%S}.{rest_ns // 1000:06d} {entry.pid:>7}] {entry.text}"
