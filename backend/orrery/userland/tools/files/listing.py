"""Tools that describe files: ls, stat, du, realpath, readlink, basename, dirname, which."""

from __future__ import annotations

import re
from collections.abc import Mapping

from orrery.userland.files.folders import normal, parent_of
from orrery.userland.files.identity import READ, shown_mode
from orrery.userland.files.interface import DENIED, MISSING, FileStatus
from orrery.userland.files.users import group_name, user_name
from orrery.userland.options import UsageError
from orrery.userland.system.clock import shown_time
from orrery.userland.system.kernel import CGROUPS
from orrery.userland.tools.call import ToolCall, aligned, operand_tool

_HALF_YEAR_S = 15_778_476
_COLOURS = {"d": "01;34", "l": "01;36"}
_KINDS = {"d": "directory", "l": "symbolic link", "b": "block special file", "-": "regular file"}
_STATUS = (
    "  File: %n\n  Size: %-10s\tBlocks: %-10b IO Block: 4096   %F\n"
    "Access: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\nModify: %y"
)

Listed = tuple[str, str, FileStatus]  # name, path, status


@operand_tool(
    "-l -n -a|--all -A|--almost-all -h|--human-readable -1 -R|--recursive -t -S -r|--reverse -d|--directory -F -p "
    "-L|--dereference --color[=]", failure=2,
)
async def ls(call: ToolCall) -> None:
    files, single, folders = call.files, list[Listed](), list[Listed]()
    for name in call.rest or ["."]:
        path = call.path(name)
        follows = "dereference" in call or name.endswith("/") or not {"l", "n", "directory", "F"} & {*call.given.values}
        status = files.stat(path, follow=follows) or files.stat(path, follow=False)
        if status is None:
            call.check(files.why_not(path), f"cannot access '{name}'", name)
        else:
            (folders if status.kind == "d" and "directory" not in call else single).append((name, path, status))
    await _show(call, single)
    todo, is_first, seen = _sorted(call, folders)[::-1], not single, set[str]()
    while todo:
        name, path, _ = todo.pop()
        await call.inspect(path)
        if not call.check("" if files.can(path, READ) else DENIED, f"cannot open directory '{name}'",
                          f"can't open '{name}'"):
            continue
        if len(call.rest) > 1 or "recursive" in call:
            call.out("\n" * (not is_first) + f"{name}:\n")
        is_first, shows_all = False, "all" in call or "almost-all" in call
        names = [each for each in files.entries(path, hidden=True) if shows_all or each[0] != "."]
        inside = [(each, f"{path}/{each}", status) for each in ([".", ".."] * ("all" in call) + names)
                  if (status := files.stat(f"{path}/{each}", follow="dereference" in call or each in (".", "..")))]
        if "l" in call or "n" in call:
            total = sum(status.disk_bytes for _, _, status in inside)
            call.out(f"total {call.human(total) if 'human-readable' in call else total >> 10}\n")
        await _show(call, inside)
        seen.add(files.real(path))
        todo += [(f"{name.rstrip('/')}/{each}", inner, status) for each, inner, status in _sorted(call, inside)[::-1]
                 if "recursive" in call and status.kind == "d" and each not in (".", "..")
                 and ("dereference" not in call or files.real(inner) not in seen)]


def _sorted(call: ToolCall, listed: list[Listed]) -> list[Listed]:
    def key(each: Listed) -> tuple[int, str]:
        return -(each[2].size if "S" in call else call.changed_ns(each[1]) if "t" in call else 0), each[0]

    return sorted(listed, key=key, reverse="reverse" in call)


async def _show(call: ToolCall, listed: list[Listed]) -> None:
    colour, is_long = call.given.last("color", "auto") or "always", "l" in call or "n" in call
    rows, cells = list[list[str]](), list[tuple[str, int]]()
    for name, path, (kind, size, (uid, gid, mode), _) in _sorted(call, listed):
        await call.inspect(path)
        mark = {"d": "/", "l": "@" * (not is_long)}.get(kind, "*" * bool(mode & 0o111))
        mark *= "F" in call or ("p" in call and kind == "d")
        is_coloured = kind in _COLOURS and (colour == "always" or (colour == "auto" and call.io.columns > 0))
        shown = (f"\x1b[{_COLOURS[kind]}m{name}\x1b[0m" if is_coloured else name) + mark
        cells.append((shown, len(name + mark)))
        if is_long:
            owner = [str(uid), str(gid)] if "n" in call else [user_name(call.files, uid), group_name(call.files, gid)]
            rows.append([
                shown_mode(mode, kind), str(_link_count(call, path)),
                *(each[:8] if call.is_busybox else each for each in owner),
                call.human(size) if "human-readable" in call else str(size),
                _shown_date(call, call.changed_ns(path)),
                f"{shown} -> {call.files.target(path)}" if kind == "l" else shown,
            ])
    least = (0, 4, 8, 8, 7 if "human-readable" in call else 9) if call.is_busybox else ()
    call.out(aligned(rows, "<><<><", least) if is_long else _columns(cells, 0 if "1" in call else call.io.columns))


def _shown_date(call: ToolCall, time_ns: int) -> str:
    """With the year for what is older than half a year, or lies in the future."""
    is_recent = -900 * call.is_busybox <= (call.context.wall_ns() - time_ns) // 10**9 < _HALF_YEAR_S
    return shown_time(time_ns, "%b %e %H:%M" if is_recent else "%b %e  %Y")


def _link_count(call: ToolCall, path: str) -> int:
    files = call.files
    return 2 + sum(files.is_tree(f"{path}/{name}") for name in files.entries(path)) if files.is_tree(path) else 1


def _columns(cells: list[tuple[str, int]], width: int) -> str:
    """Names with their lengths, from top to bottom in as many columns as fit."""
    for count in range(max(1, min(len(cells), width // 3)), 0, -1):
        rows = max(1, -(-len(cells) // count))
        widths = [max(size for _, size in cells[at:at + rows]) + 2 for at in range(0, len(cells), rows)]
        if sum(widths) <= width:
            break
    return "".join(
        "".join(text + " " * (room - size) for (text, size), room in zip(cells[row::rows], widths, strict=False))
        .rstrip(" ") + "\n" for row in range(min(rows, len(cells)))
    )


@operand_tool("-c|--format= -f|--file-system -L|--dereference", least=1)
async def stat(call: ToolCall) -> None:
    for name in call.rest:
        path = call.path(name)
        await call.inspect(path)
        if (status := call.files.stat(path, follow="dereference" in call or "file-system" in call)) is None:
            call.fail(f"cannot statx '{name}': {MISSING}", f"can't stat '{name}': {MISSING}")
        else:
            facts = {"T": _file_system(call, path)} if "file-system" in call else file_facts(call, path, status)
            call.out(filled(call.given.last("format", _STATUS), facts | {"n": name}) + "\n")


def file_facts(call: ToolCall, path: str, status: FileStatus) -> dict[str, object]:
    """By the letters of ``stat -c``."""
    (uid, gid, mode), changed_ns = status.access, call.changed_ns(path)
    return {
        "s": status.size, "b": status.disk_bytes // 512, "B": 512, "a": f"{mode:o}", "A": shown_mode(mode, status.kind),
        "F": _KINDS[status.kind] if status.size or status.kind != "-" else "regular empty file",
        "u": uid, "g": gid, "U": user_name(call.files, uid), "G": group_name(call.files, gid),
        "h": _link_count(call, path), **dict.fromkeys("YZ", changed_ns // 10**9),
        **dict.fromkeys("yz", shown_time(changed_ns, "%Y-%m-%d %H:%M:%S.%N +0000")),
    }


def filled(form: str, facts: Mapping[str, object]) -> str:
    """A format with ``%s`` and the like. Raises UsageError."""

    def fact(found: re.Match[str]) -> str:
        if found[3] not in facts and found[3] != "%":
            raise UsageError(f"the format {found[0]} is unknown or not simulated; supported: {' '.join(facts)}")
        text, width = str(facts.get(found[3], "%")), int(found[2] or 0)
        return text.ljust(width) if found[1] == "-" else text.rjust(width, found[1] or " ")

    return re.sub(r"%([-0]?)(\d{0,2})(.)", fact, form)


def _file_system(call: ToolCall, path: str) -> str:
    """Its type, as ``stat -f`` calls it."""
    kinds = {
        where: "tmpfs" if each.in_memory else "nfs" if each.export else "overlayfs" if each.is_overlay else "ext2/ext3"
        for where, each in call.files.mounted.items()
    } | {CGROUPS: "cgroup2fs", "/proc": "proc", "/sys": "sysfs"}
    return kinds[max((each for each in kinds if f"{normal(path)}/".startswith(f"{each.rstrip('/')}/")), key=len)]


@operand_tool("-s|--summarize -a|--all -c|--total -h|--human-readable -k -m -b|--bytes -d|--max-depth=")
async def du(call: ToolCall) -> None:
    files, deepest = call.files, 0 if "summarize" in call else call.given.number("max-depth", 1 << 20)

    def show(size: int, name: str) -> None:
        unit = 1 if "bytes" in call else 1 << 20 if "m" in call else 1 << 10
        call.out(f"{call.human(size) if 'human-readable' in call else -(-size // unit)}\t{name}\n")

    async def measure(name: str, depth: int) -> int:
        await call.shell.visit_files()
        path = call.path(name)
        status = files.stat(path, follow=name.endswith("/"))
        if status is None:
            call.check(MISSING, f"cannot access '{name}'", name)
            return 0
        is_kernels = f"{normal(path)}/".startswith(("/proc/", "/sys/"))
        size = 0 if is_kernels else status.size if "bytes" in call else status.disk_bytes
        if status.kind == "d" and not is_kernels:
            for each in files.entries(path, hidden=True):
                size += await measure(f"{name.rstrip('/')}/{each}", depth + 1)
        if depth == 0 or (depth <= deepest and (status.kind == "d" or "all" in call)):
            show(size, name)
        return size

    total = sum([await measure(name, 0) for name in call.rest or ["."]])
    if "total" in call:
        show(total, "total")


@operand_tool("-f|--canonicalize -e|--canonicalize-existing -m|--canonicalize-missing -n|--no-newline", least=1)
async def readlink(call: ToolCall) -> None:
    """Also realpath."""
    files, resolves = call.files, call.name == "realpath" or bool({*call.given.values} - {"no-newline"})
    for name in call.rest:
        found = files.real(call.path(name)) if resolves else files.target(call.path(name))
        if found and resolves and "canonicalize-missing" not in call:
            needs_all = "canonicalize-existing" in call or call.is_busybox
            found = found if files.exists(found if needs_all else parent_of(found)) else None
        if found is not None:
            call.out(found + "\n" * ("no-newline" not in call))
        elif call.name == "realpath":
            call.check(MISSING, name)
        else:
            call.status = 1


@operand_tool("-a|--multiple -s|--suffix=", least=1, mixed=False)
async def basename(call: ToolCall) -> None:
    if not call.given.values and len(call.rest) > 2:
        raise UsageError(f"extra operand '{call.rest[2]}'")
    suffix = call.given.last("suffix") if call.given.values else "".join(call.rest[1:])
    for path in call.rest if call.given.values else call.rest[:1]:
        name = path.rstrip("/").rpartition("/")[2] or path[:1]
        call.out(f"{name.removesuffix(suffix) or name}\n")


@operand_tool(least=1)
async def dirname(call: ToolCall) -> None:
    for path in call.rest:
        call.out(f"{path.rstrip('/').rpartition('/')[0].rstrip('/') or ('/' if path[:1] == '/' else '.')}\n")


@operand_tool(least=1)
async def which(call: ToolCall) -> None:
    for name in call.rest:
        if call.shell.has(name, alone=True):
            call.out(f"{name}\n" if "/" in name else f"{'/bin' if call.is_busybox else '/usr/bin'}/{name}\n")
        else:
            call.status = 1
