"""The built-in commands for signals and background jobs: trap, wait, jobs, kill and disown."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.userland.options import OptionSyntax, UsageError
from orrery.userland.shell.context import Io, Tool
from orrery.userland.shell.execution import ShellJob
from orrery.userland.shell.expansion import quoted
from orrery.userland.shell.flow import ShellError, ShellExit
from orrery.userland.shell.interpreter import Shell

SIGNALS = {
    "0": "0", "1": "HUP", "2": "INT", "3": "QUIT", "6": "ABRT", "9": "KILL", "10": "USR1", "11": "SEGV", "12": "USR2",
    "13": "PIPE", "14": "ALRM", "15": "TERM", "18": "CONT", "19": "STOP", "28": "WINCH",
}
_IGNORED = ("CHLD", "WINCH")  # without a trap
_NUMBERS = {"EXIT": 0, "ERR": -1, "CHLD": 17} | {name: int(number) for number, name in SIGNALS.items()}


def signal_named(text: str) -> tuple[str, int]:
    """The name and number of a signal. Raises UsageError."""
    for name, number in _NUMBERS.items():
        if text.upper().removeprefix("SIG") in (name, str(number)) and name not in ("STOP", "CONT"):
            return name, number
    raise UsageError(f"{text}: the signal is unknown or not simulated")


async def _trap(shell: Shell, words: list[str], io: Io) -> int:
    options = OptionSyntax("-p", mixed=False).read(words)
    if "p" in options or not options.rest:
        io.out("".join(f"trap -- {quoted(script)} {name}\n" for name, script in shell.traps.items()))
        return 0
    script, *signals = options.rest if options.rest[1:] else ("-", *options.rest)
    for name, _ in map(signal_named, signals):
        shell.traps.pop(name, None)
        shell.traps |= {} if script == "-" else {name: script}
    return 0


def _pid(shell: Shell, word: str) -> int | None:
    """That of a job, by its own or by ``%NUMBER``."""
    named = (pid for pid, job in reversed(shell.jobs.items()) if word in (str(pid), f"%{job.number}", "%", "%%", "%+"))
    return next(named, None)


async def _wait(shell: Shell, words: list[str], io: Io) -> int:
    """Waits until background jobs are done, or a signal arrives."""
    options = OptionSyntax("-n").read(words)
    pids = [pid for word in options.rest if (pid := _pid(shell, word))] if options.rest else [*shell.jobs]
    jobs = {pid: shell.jobs[pid] for pid in pids if shell.jobs[pid].woken is shell.woken}
    if len(jobs) < max(len(options.rest), "n" in options):
        io.err(f"{shell.name}: wait: no such child of this shell\n")
        return 127
    await shell.settle()
    while len(done := [pid for pid in jobs if jobs[pid].task.done]) < (1 if "n" in options else len(jobs)):
        if shell.signals:
            return 128 + _NUMBERS.get(shell.signals[0], 0)
        shell.woken.clear()
        await shell.woken.wait()
    statuses = [shell.jobs.pop(pid).status for pid in (done[:1] if "n" in options else done)]
    return statuses[-1] if options.rest or "n" in options else 0


async def _jobs(shell: Shell, words: list[str], io: Io) -> int:
    only_pids = "p" in OptionSyntax("-p", harmless="-r").read(words)
    running = [(pid, job) for pid, job in shell.jobs.items() if not job.task.done]
    for at, (pid, job) in enumerate(running, 1 - len(running)):
        io.out(f"{pid}\n" if only_pids else f"[{job.number}]{'+- '[min(-at, 2)]}  {'Running':<24}{job.text}\n")
    return 0


async def _disown(shell: Shell, words: list[str], io: Io) -> int:
    for word in OptionSyntax().read(words).rest or ["%"]:
        if shell.jobs.pop(_pid(shell, word) or 0, None) is None:
            raise ShellError(f"{word}: no such job")
    return 0


def is_for_jobs(shell: Shell, words: list[str]) -> bool:
    """Whether it is a ``kill`` that the shell does itself."""
    is_own = words[-1] == str(shell.pid) and (shell.pid > 1 or bool((shell.owner or shell).traps.keys() - {"EXIT"}))
    return words[0] == "kill" and (is_own or words[-1][:1] == "%" or _pid(shell, words[-1]) is not None)


async def kill_jobs(shell: Shell, words: list[str], io: Io) -> int:
    at = 3 if words[1] in ("-s", "-n") else 2 if words[1][:1] == "-" else 1
    if at >= len(words):
        raise UsageError("usage: kill [-s SIGNAL | -SIGNAL] PID | %JOB ...")
    name, number = signal_named(words[at - 1].lstrip("-") if at > 1 else "TERM")
    for word in words[at:]:
        job = shell.jobs.get(_pid(shell, word) or 0)
        if word == str(shell.pid):
            _signal_itself(shell, name, number)
        elif job is None or job.shell is None:
            raise ShellError(f"({word}) - No such process")
        else:
            signal_job(job, name, number)
    return 0


def signal_job(job: ShellJob, name: str, number: int) -> None:
    if job.shell and number > 0 and (name == "KILL" or not job.shell.take(name)) and name not in _IGNORED:
        job.status = 128 + number
        job.task.kill()


def _signal_itself(shell: Shell, name: str, number: int) -> None:
    """``kill $$``. Process 1 gets only the signals that it has a trap for."""
    owner = shell.owner or shell
    is_ignored = name in _IGNORED or shell.pid == 1 or (owner.is_interactive and name in ("TERM", "INT", "QUIT"))
    if number > 0 and name in owner.traps and name != "KILL":
        owner.signals.append(name)
        owner.woken.set()
    elif number > 0 and not is_ignored:
        if owner is not shell:
            raise UsageError(f"ending a shell from its subshell is not simulated; give it a trap: trap exit {name}")
        if name == "KILL" or shell.dialect != "bash":
            shell.traps.pop("EXIT", None)
        raise ShellExit(128 + number)


SIGNAL_BUILTINS: Mapping[str, Tool] = {"trap": _trap, "wait": _wait, "jobs": _jobs, "disown": _disown}
