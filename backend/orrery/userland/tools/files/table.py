"""The tools for files, by name."""

from __future__ import annotations

import itertools
import re
from collections.abc import Mapping
from typing import TYPE_CHECKING

from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.identity import READ, shown_mode
from orrery.userland.files.interface import DENIED, MISSING
from orrery.userland.files.users import group_name, user_name
from orrery.userland.shell.builtins import date
from orrery.userland.shell.context import Io
from orrery.userland.shell.expansion import matches
from orrery.userland.system.memory import check_size
from orrery.userland.tools.files.archives import tar
from orrery.userland.tools.files.paths import human_size
from orrery.userland.tools.packages import move_program
from orrery.userland.tools.tool import Tool, each, prints

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell


async def _ls(shell: Shell, words: list[str], io: Io) -> int:
    flags = "".join(word[1:] for word in words[1:] if word.startswith("-"))
    paths = [word for word in words[1:] if not word.startswith("-")] or ["."]
    files, status, now = shell.context.files, 0, date(shell.context.wall_ns(), ["+%b %e %H:%M"])
    many, todo = len(paths) > 1 or "R" in flags, paths[:1000]
    for path in todo:
        where = shell.path(path)
        if not files.exists(where) or (files.is_folder(where) and "d" not in flags and not files.can(where, READ)):
            io.err(f"ls: can't open '{path}': {DENIED}\n" if files.exists(where) else f"ls: {path}: {MISSING}\n")
            status = 1
            continue
        if "d" in flags or not files.is_folder(where):
            io.out(_listed(files, where, path, now, "h" in flags) if "l" in flags else f"{path}\n")
            continue
        names = [name for name in files.entries(where, hidden=True) if set("aA") & set(flags) or name[0] != "."]
        if "R" in flags and len(todo) < 1000:
            every = [(name, f"{where.rstrip('/')}/{name}") for name in names]
            below = [name for name, each in every if files.is_folder(each) and files.target(each) is None]
            at = todo.index(path) + 1
            todo[at:at] = [f"{path.rstrip('/')}/{name}" for name in below]
        io.out("\n" * (many and path != todo[0]) + f"{path}:\n" * many + "total 0\n" * ("l" in flags))
        for name in [*((".", "..") if "a" in flags else ()), *names]:
            io.out(_listed(files, f"{where}/{name}", name, now, "h" in flags) if "l" in flags else f"{name}\n")
    return status


def _listed(files: ContainerFiles, path: str, name: str, now: str, human: bool) -> str:
    """A line of ``ls -l``."""
    target, (uid, gid, mode) = files.target(path), files.access(path)
    size = files.size(path) if target is None else len(target)
    rights = shown_mode(mode, files.kind(path)) if target is None else "lrwxrwxrwx"
    owner = f"{user_name(files, uid):<8} {group_name(files, gid):<8}"
    shown = human_size(size / 1024) if human and size >= 1024 else str(size)
    return f"{rights}    1 {owner} {shown:>9} {now} {name}{f' -> {target}' if target is not None else ''}\n"


async def _touch(shell: Shell, words: list[str], io: Io) -> int:
    return each(shell, words, io, lambda path: shell.context.files.write(path, "", append=True))


async def _rm(shell: Shell, words: list[str], io: Io) -> int:
    files, forced = shell.context.files, any(re.fullmatch(r"-\w*f\w*", word) for word in words)

    def remove(path: str) -> str:
        if words[0].endswith("rmdir") and files.exists(path):
            if not files.is_folder(path):
                return "Not a directory"
            if files.entries(path, hidden=True):
                return "Directory not empty"
        problem = next(filter(None, map(files.remove, files.walk(path, top_first=False))), "")
        return "" if forced and problem == MISSING else problem

    return each(shell, words, io, remove)


async def _mkdir(shell: Shell, words: list[str], io: Io) -> int:
    def make(path: str) -> str:
        if shell.context.files.exists(path) and "-p" not in words:
            return "File exists"
        return shell.context.files.make_folder(path)

    return each(shell, words, io, make)


async def _copy(shell: Shell, words: list[str], io: Io) -> int:
    """cp and mv, of files."""
    paths, files = [word for word in words[1:] if not word.startswith("-")], shell.context.files
    if len(paths) < 2:
        io.err(f"{words[0]}: missing file operand\n")
        return 1
    status, target = 0, shell.path(paths[-1])
    for path in paths[:-1]:
        text = files.read(shell.path(path))
        where = f"{target}/{path.rpartition('/')[2]}" if files.is_folder(target) else target
        if text is None and words[0].endswith("mv") and move_program(shell, shell.path(path), where):
            continue
        problem = files.why_not(shell.path(path)) if text is None else files.write(where, text)
        if problem:
            io.err(f"{words[0]}: can't stat '{path}': {problem}\n")
            status = 1
        elif words[0] == "mv":
            files.remove(shell.path(path))
    return status


async def _find(shell: Shell, words: list[str], io: Io) -> int:
    """``-name``, ``-type``, ``-mindepth``, ``-maxdepth``, ``-exec`` and ``-delete``."""
    files, options = shell.context.files, dict(itertools.pairwise(words))
    first = next((at for at, word in enumerate(words) if at and word.startswith("-")), len(words))
    todo = [(path, 0) for path in words[1:first] or ["."]]
    named, kind, deepest = options.get("-name", "*"), options.get("-type", ""), options.get("-maxdepth", "")
    command = words[words.index("-exec") + 1:] if "-exec" in words else []
    command = command[:next((at for at, word in enumerate(command) if word in (";", "+")), len(command))]
    least, doomed = options.get("-mindepth", ""), list[str]()
    status = count = 0
    while todo and count < 1000:
        (path, depth), count = todo.pop(0), count + 1
        where = shell.path(path)
        if not files.exists(where):
            io.err(f"find: {path}: {MISSING}\n")
            status = 1
            continue
        shown = "l" if files.target(where) is not None else "d" if files.is_folder(where) else "f"
        if matches(path.rpartition("/")[2], named) and kind in ("", shown) and not (
            least.isdecimal() and depth < int(least)
        ):
            doomed += [path] * ("-delete" in words)
            if (not command and not doomed) or "-print" in words:
                io.out(f"{path}\n")
            if command:
                check_size(len(path) * sum(word.count("{}") for word in command))
                await shell.dispatch([word.replace("{}", path) for word in command], io, last=False)
        if shown == "d" and not (deepest.isdecimal() and depth >= int(deepest)):
            names = files.entries(where, hidden=True)
            todo = [(f"{path.rstrip('/')}/{name}", depth + 1) for name in names] + todo
    for path in reversed(doomed):
        where = shell.path(path)
        if problem := "Directory not empty" if files.entries(where) else files.refusal(where):
            io.err(f"find: cannot delete '{path}': {problem}\n")
            status = 1
        else:
            files.remove(where)
    return status


def _date(shell: Shell, words: list[str]) -> str:
    return f"{date(shell.context.wall_ns(), words[1:])}\n"


def _hostname(shell: Shell, words: list[str]) -> str:
    context, flags = shell.context, "".join(word[1:] for word in words[1:] if word.startswith("-"))
    if "i" in flags or "I" in flags:
        return f"{context.ip} {context.ip6}".rstrip() + "\n"
    lines = (line.split() for line in (context.files.read("/etc/hosts") or "").splitlines())
    full = next((names[0] for ip, *names in filter(None, lines) if context.hostname in names), context.hostname)
    if "f" in flags or "d" in flags:
        return f"{full if 'f' in flags else full.partition('.')[2]}\n"
    return f"{context.hostname.partition('.')[0] if 's' in flags else context.hostname}\n"


FILE_TOOLS: Mapping[str, Tool] = {
    "basename": prints(lambda shell, words: f"{words[-1].rstrip('/').rpartition('/')[2]}\n"),
    "dirname": prints(lambda shell, words: f"{words[-1].rstrip('/').rpartition('/')[0] or '/'}\n"),
    "cp": _copy, "date": prints(_date), "find": _find, "hostname": prints(_hostname), "ls": _ls, "mkdir": _mkdir,
    "mv": _copy, "rm": _rm, "rmdir": _rm, "tar": tar, "touch": _touch,
}
