"""Tools about the processes that a program can see: ps, top, lsof, kill, pgrep and the like."""

from __future__ import annotations

import re

from orrery.kernel import SECOND
from orrery.machinery.expressions.automaton import PatternTooComplex
from orrery.userland.files.users import user_name
from orrery.userland.options import UsageError
from orrery.userland.regular import compile_pattern
from orrery.userland.shell.context import Context, VisibleProcess
from orrery.userland.shell.signals import SIGNALS, signal_job, signal_named
from orrery.userland.system.clock import shown_time
from orrery.userland.tools.call import ToolCall, aligned, operand_tool

_COLUMNS = {  # of ps: title, side, smallest width
    "pid": "PID > 7", "ppid": "PPID > 7", "user": "USER < 8", "uid": "UID > 5", "%cpu": "%CPU > 4", "%mem": "%MEM > 4",
    "vsz": "VSZ > 6", "rss": "RSS > 5", "tty": "TTY < 8", "stat": "STAT < 4", "start_time": "START < 5",
    "stime": "STIME < 5", "bsdtime": "TIME > 6", "time": "TIME > 8", "etimes": "ELAPSED > 7", "c": "C > 2",
    "f": "F > 1", "s": "S < 1", "pri": "PRI > 3", "ni": "NI > 3", "addr": "ADDR < 1", "sz": "SZ > 2",
    "wchan": "WCHAN < 6", "comm": "COMMAND < 15", "args": "COMMAND < 27", "cmd": "CMD < 27",
}
_SYNONYMS = {"pcpu": "%cpu", "pmem": "%mem", "command": "args"}


def _processes(call: ToolCall) -> list[VisibleProcess]:
    """Those of the container or host, and the background jobs of its shells."""
    return sorted(call.context.processes() + [
        VisibleProcess(pid, job.shell.files.user.uid, 0, job.shell.title or job.shell.name, started_ns=job.started_ns)
        for pid, job in call.context.jobs.items() if job.shell and job.shell.context.hostname == call.context.hostname
    ])


def _facts(context: Context, each: VisibleProcess) -> dict[str, str | float]:
    age_s, size = max(1, (context.wall_ns() - each.started_ns) // SECOND), each.memory_bytes >> 10 or 3840
    minutes, seconds = divmod(each.cpu_s, 60)
    return {
        "pid": each.pid,
        "ppid": each.parent,
        "user": user_name(context.files, each.uid),
        "uid": each.uid,
        "etimes": age_s,
        "%cpu": round(min(100.0, 100 * each.cpu_s / age_s), 1),
        "vsz": size * 3,
        "rss": size,
        "sz": size >> 2,
        "%mem": round(100 * each.memory_bytes / max(1, context.hardware.memory_bytes), 1),
        "stat": "T" if each.is_stopped else "Ss",
        "s": "T" if each.is_stopped else "S",
        **dict.fromkeys(("start_time", "stime"), shown_time(each.started_ns, "%H:%M")),
        "bsdtime": f"{minutes}:{seconds:02}",
        "time": f"{minutes // 60:02}:{minutes % 60:02}:{seconds:02}",
        "tty": "?",
        "c": 0,
        "f": 4,
        "pri": 80,
        "ni": 0,
        "addr": "-",
        "wchan": "-",
        "comm": _name(each),
        "args": each.command,
        "cmd": each.command,
    }


def _name(process: VisibleProcess) -> str:
    """The program's name."""
    return process.command.partition(" ")[0].rpartition("/")[2].rstrip(":")


def _without_dash(words: list[str]) -> list[str]:
    """``ps aux`` as ``ps -aux``."""
    return [words[0], f"-{words[1]}", *words[2:]] if words[1:] and words[1].isalpha() else words


@operand_tool("-u -x -f -l -o|--format= -p|--pid= -C= --no-heading|--no-headers --sort=", harmless="-a -e -A -w",
              most=0, before=_without_dash)
async def ps(call: ToolCall) -> None:
    """Lists all that can be seen, and itself: no process has a terminal."""
    context, seen = call.context, _processes(call)
    flags = "".join(name for name, _ in call.given.order if len(name) == 1)
    pid, line = max((each.pid for each in seen), default=0) + 6, f"ps {'-' * ('x' not in flags)}{flags}".rstrip(" -")
    own = VisibleProcess(pid, call.files.user.uid, 0, line, started_ns=context.wall_ns())
    if call.shell.pid > 1 and str(call.shell.pid) in call.given.all("pid"):
        seen.append(own._replace(pid=call.shell.pid, command=call.shell.name))
    is_short = call.is_busybox or not context.image.described
    form = ",".join(call.given.all("format")) or (
        "pid,user,bsdtime,args" if is_short else
        "user,pid,%cpu,%mem,vsz,rss,tty,stat,start_time,bsdtime,args" if "u" in call else
        "f,s,user=UID,pid,ppid,c,pri,ni,addr,sz,wchan,stime,tty,time,cmd" if "l" in call else
        "user=UID,pid,ppid,c,stime,tty,time,cmd" if "f" in call else
        "pid,tty,stat,bsdtime,args" if "x" in call else "pid,tty,time,comm=CMD"
    )
    asked = [each.partition("=") for each in form.replace(" ", ",").split(",")]
    order = call.given.last("sort", "pid")
    *keys, by = (_SYNONYMS.get(name, name) for name in (*(each[0] for each in asked), order.lstrip("+-")))
    if unknown := [key for key in (*keys, by) if key not in _COLUMNS]:
        raise UsageError(f"the column {unknown[0]} is unknown or not simulated; supported: {' '.join(_COLUMNS)}")
    wanted = ",".join((*call.given.all("pid"), *call.given.all("C"))).split(",")
    found = [_facts(context, each) for each in (*seen, own)
             if wanted == [""] or {str(each.pid), _name(each)} & {*wanted}]
    titles, sides, widths = zip(*(_COLUMNS[key].split() for key in keys), strict=True)
    head = [title if equals else usual for (_, equals, title), usual in zip(asked, titles, strict=True)]
    rows = [[str(each[key]) for key in keys] for each in sorted(found, key=lambda each: each[by], reverse="-" in order)]
    rows, call.status = [head] * (any(head) and "no-headers" not in call) + rows, int(not found)
    if is_short and "format" not in call:
        call.out("".join("PID   USER     TIME  COMMAND\n" if row is head else "{:>5} {:<8} {:>5} {}\n".format(*row)
                         for row in rows))
    else:
        text = aligned([[*row, ""] for row in rows], "".join(sides), [*map(int, widths)])
        call.out("".join(f"{each.rstrip()}\n" for each in text.splitlines()))


@operand_tool("-n= -d=", harmless="-b", most=0)
async def top(call: ToolCall) -> None:
    context, left = call.context, call.given.number("n", -1)
    while left:
        total, used, seen = context.hardware.memory_bytes >> 10, context.memory_in_use() >> 10, _processes(call)
        load = (call.files.read("/proc/loadavg") or "0.00 0.00 0.00").split()[:3]
        call.out(
            f"Mem: {used}K used, {total - used}K free, 0K shrd, 0K buff, 0K cached\n"
            f"Load average: {' '.join(load)} 1/{len(seen)} 1\n  PID  PPID USER     STAT TIME COMMAND\n"
            + "".join("{pid:5} {ppid:5} {user:<8} {s}    {bsdtime} {args}\n".format_map(_facts(context, each))
                      for each in seen)
        )
        if left := left - 1:
            await call.shell.pause(max(1, call.given.number("d", 5)) * SECOND)


@operand_tool("-i", harmless="-n -P", most=1)
async def lsof(call: ToolCall) -> None:
    """Of each process its program, and of the first the open ports."""
    context, wanted = call.context, "".join(call.rest)
    if wanted and not ("i" in call and re.fullmatch(r":\d+", wanted)):
        raise UsageError("only lsof, lsof -i and lsof -i :PORT are simulated")
    call.out("COMMAND   PID     USER   FD   TYPE DEVICE SIZE/OFF NODE NAME\n")
    for number, each in enumerate(_processes(call)):
        begin = f"{_name(each)[:9]:<9} {each.pid:>3} {user_name(call.files, each.uid):>8}"
        if "i" not in call:
            call.out(f"{begin}  cwd    DIR   0,50     4096    2 {context.directory}\n"
                     f"{begin}  txt    REG   0,50        -    - /usr/bin/{_name(each)}\n")
        call.out("".join(
            f"{begin}  {at:>2}u  IPv4      -      0t0  TCP *:{port} (LISTEN)\n"
            for at, (port, _) in enumerate(context.open_ports(), start=6) if not number and wanted in ("", f":{port}")
        ))


def _with_signal(words: list[str]) -> list[str]:
    """``kill -9`` as ``kill --signal=9``."""
    is_signal = words[1:] and re.fullmatch(r"-(\d+|[A-Z]{3,}\d?)", words[1])
    return [words[0], f"--signal={words[1][1:]}", *words[2:]] if is_signal else words


def _send(call: ToolCall, processes: list[VisibleProcess]) -> None:
    given = call.given.last("signal", "TERM").upper().removeprefix("SIG")
    if (signal := SIGNALS.get(given, given)) not in SIGNALS.values() or signal in ("STOP", "CONT"):
        raise UsageError(f"the signal {given} is unknown or not simulated")
    for process in processes:
        if call.files.user.uid != process.uid and not call.files.user.can("KILL"):
            call.fail(f"cannot kill pid {process.pid}: Operation not permitted")
        elif not process.container and (job := call.context.jobs.get(process.pid)) and job.shell:
            signal_job(job, *signal_named(signal))
        elif signal != "0":
            call.context.signal(signal, process.pid)


@operand_tool("-s|--signal=", least=1, before=_with_signal)
async def kill(call: ToolCall) -> None:
    """Also killall."""
    for wanted in call.rest:
        found = [each for each in _processes(call)
                 if wanted == (str(each.pid) if call.name == "kill" else _name(each))]
        if not found:
            call.fail(f"cannot kill pid {wanted}: No such process" if call.name == "kill" else
                      f"{wanted}: no process found")
        _send(call, found)


@operand_tool("-f|--full -x|--exact -o|--oldest -n|--newest -l|--list-name -a|--list-full -c|--count --signal=",
              least=1, most=1, failure=2, before=_with_signal)
async def pgrep(call: ToolCall) -> None:
    """Also pkill."""
    pattern, seen = compile_pattern(call.rest[0], extended=True, whole_line="exact" in call), _processes(call)
    try:
        found = [each for each in seen if pattern.search(each.command if "full" in call else _name(each))]
    except PatternTooComplex as error:
        raise UsageError(str(error)) from None
    found = found[:1] if "oldest" in call else found[-1:] if "newest" in call else found
    call.status = int(not found)
    call.out(f"{len(found)}\n" * ("count" in call))
    if call.name == "pkill":
        _send(call, found)
    for each in found if call.name == "pgrep" and "count" not in call else ():
        more = f" {each.command}" if "list-full" in call else f" {_name(each)}" if "list-name" in call else ""
        call.out(f"{each.pid}{more}\n")


@operand_tool("-s")
async def pidof(call: ToolCall) -> None:
    found = [str(each.pid) for each in reversed(_processes(call)) if _name(each) in call.rest]
    call.out(f"{' '.join(found[:1] if 's' in call else found)}\n" if found else "")
    call.status = int(not found)
