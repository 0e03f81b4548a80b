"""Tools that create, copy and remove files: cp, mv, ln, rm, rmdir, mkdir, touch, mktemp."""

from __future__ import annotations

import re
from collections.abc import Iterator
from hashlib import sha256

from orrery.userland.files.folders import MAX_ENTRIES, parent_of
from orrery.userland.files.identity import READ, changed_mode
from orrery.userland.files.interface import DENIED, EXISTS, IS_FOLDER, MISSING, NO_FOLDER, NOT_EMPTY, FileStatus
from orrery.userland.options import UsageError
from orrery.userland.system.clock import time_in
from orrery.userland.tools.call import ToolCall, operand_tool
from orrery.userland.tools.packages import move_program

_LETTERS = "abcdefghijkmnopqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789"
_PLACING = "-t|--target-directory= -T|--no-target-directory -v|--verbose -f|--force"


def _pairs(call: ToolCall) -> Iterator[tuple[str, str]]:
    """Each source, and the name that it gets."""
    *sources, last = (*call.rest, *call.given.all("target-directory")[-1:])
    if not sources:
        raise UsageError(f"missing destination file operand after '{last}'")
    is_folder = (call.files.is_tree if call.name == "ln" and "n" in call else call.files.is_folder)(call.path(last))
    goes_into = is_folder and "no-target-directory" not in call
    if not goes_into and (len(sources) > 1 or "target-directory" in call):
        raise UsageError(f"target '{last}': {NO_FOLDER if call.files.exists(call.path(last)) else MISSING}")
    for source in sources:
        if not goes_into and last.endswith("/") and not call.files.is_folder(call.path(source)):
            call.check(NO_FOLDER, f"cannot create '{last}'")
        else:
            yield source, f"{last.rstrip('/')}/{source.rstrip('/').rpartition('/')[2]}" if goes_into else last


def _is_skipped(call: ToolCall, source: str, target: str) -> bool:
    """Whether the target stays as it is."""
    old, new = call.path(source), call.path(target)
    is_linked = call.files.real(old) == call.files.real(new) and None in map(call.files.target, (old, new))
    if call.files.entry(old) == call.files.entry(new) or (call.name == "cp" and is_linked):
        call.fail(f"'{source}' and '{target}' are the same file")
        return True
    is_kept = "no-clobber" in call or ("update" in call and call.changed_ns(new) >= call.changed_ns(old))
    return is_kept and call.files.exists(new) and not call.files.is_folder(new)


@operand_tool(
    f"{_PLACING} -r|-R|--recursive -a|--archive -p|--preserve[=] --no-preserve= -n|--no-clobber -u|--update "
    "-L|--dereference -P|-d|--no-dereference -i|--interactive", diagnostics="--debug", least=1,
)
async def cp(call: ToolCall) -> None:
    for source, target in _pairs(call):
        await _copy(call, source, target, ())


async def _copy(call: ToolCall, source: str, target: str, above: tuple[str, ...]) -> None:
    """``above``: the folders that are being copied, and their copies."""
    await call.shell.visit_files()
    files, old, new = call.files, call.path(source), call.path(target)
    is_deep = "recursive" in call or "archive" in call
    follows = "dereference" in call or source.endswith(("/", "/.")) or not (is_deep or "no-dereference" in call)
    status, is_new = files.stat(old, follow=follows), not files.exists(new)
    if status is None:
        call.check(files.why_not(old), f"cannot stat '{source}'")
        return
    if status.kind == "d" and (not is_deep or files.real(old) in above):
        call.fail(f"cannot copy a directory, '{source}', into itself" if is_deep else
                  f"-r not specified; omitting directory '{source}'")
        return
    if _is_skipped(call, source, target):
        return
    if "interactive" in call and not is_new and status.kind != "d" and not files.is_borrowed(new):
        call.io.err(f"cp: overwrite '{target}'? ")
        if not (await call.io.stdin.line() or "").lower().startswith("y"):
            return
    await call.shell.handle(min(status.size, 1 << 20))
    if status.kind == "d":
        problem = files.make_folder(new) if files.takes_files(parent_of(files.real(new))) else MISSING
    elif status.kind == "l":
        problem = files.remove(new) if files.stat(new, follow=False) else ""
        problem = problem or files.link(new, files.target(old) or "")
    elif not files.can(old, READ):
        call.check(DENIED, f"cannot open '{source}' for reading", f"can't open '{source}'")
        return
    elif target == "/dev/stdout":
        call.out(await call.read(source) or "")
        return
    elif (problem := files.copy(old, new)) == DENIED and "force" in call and not files.remove(new):
        problem, is_new = files.copy(old, new), True
    what = "directory" if status.kind == "d" else "regular file"
    if not call.check(problem, f"cannot create {what} '{target}'", f"can't create '{target}'"):
        return
    if "verbose" in call and (is_new or status.kind != "d"):
        call.out(f"'{source}' -> '{target}'\n")
    plain = {*files.entries(old)} if status.kind == "d" else ()  # the others lead to a volume's files again
    for name in files.entries(old, hidden=True) if status.kind == "d" else ():
        more = (files.real(old), files.real(new)) if name in plain else ()
        await _copy(call, f"{source.rstrip('/')}/{name}", f"{target}/{name}", (*above, *more))
    if status.kind != "l":
        _inherit(call, status, target, is_new=is_new)


def _inherit(call: ToolCall, status: FileStatus, target: str, *, is_new: bool) -> None:
    """Gives a copy the permissions of its source, and what else is to be preserved."""
    files, path = call.files, call.path(target)
    asked = (call.given.last("preserve") or "all") if "preserve" in call or "archive" in call else ""
    dropped, now = call.given.last("no-preserve"), files.access(path)
    mode, owner, time = (
        (what in asked or "all" in asked) and what not in dropped and "all" not in dropped
        for what in ("mode", "ownership", "timestamps")
    )
    new = status.access._replace(mode=now.mode) if owner and files.user.can("CHOWN") else now
    if mode or (is_new and "mode" not in dropped and "all" not in dropped):
        new = new._replace(mode=status.access.mode if mode else status.access.mode & 0o755 | now.mode & 0o2000)
    problem = files.touch(path, status.changed_ns) if time else ""
    call.check(problem or (files.set_access(path, new) if new != now else ""), f"preserving permissions for '{target}'")


@operand_tool(f"{_PLACING} -n|--no-clobber -u|--update", least=1)
async def mv(call: ToolCall) -> None:
    for source, target in _pairs(call):
        old, new = call.path(source), call.path(target)
        for _ in call.files.walk(old):  # the simulation moves a folder's files one by one
            await call.shell.visit_files()
        if call.files.stat(old, follow=False) is None:
            problem = "" if move_program(call.shell, old, new) else call.files.why_not(old)
            call.check(problem, f"cannot stat '{source}'", f"can't rename '{source}'")
        elif not _is_skipped(call, source, target) and call.check(
            call.files.rename(old, new), f"cannot move '{source}' to '{target}'", f"can't rename '{source}'"
        ) and "verbose" in call:
            call.out(f"{'' if call.is_busybox else 'renamed '}'{source}' -> '{target}'\n")


@operand_tool(f"-s|--symbolic {_PLACING} --no-dereference|-n", least=1)
async def ln(call: ToolCall) -> None:
    if "symbolic" not in call:
        raise UsageError("hard links are not simulated; use ln -s or cp")
    call.rest += ["."] * (len(call.rest) == 1 and "target-directory" not in call)
    for source, target in _pairs(call):
        await call.shell.visit_files()
        path = call.path(target)
        problem = call.files.remove(path) if "force" in call and call.files.stat(path, follow=False) else ""
        problem = problem or call.files.link(path, source)
        if call.check(problem, f"failed to create symbolic link '{target}'", target) and "verbose" in call:
            call.out(f"'{target}' -> '{source}'\n")


@operand_tool("-r|-R|--recursive -f|--force -d|--dir -v|--verbose")
async def rm(call: ToolCall) -> None:
    files = call.files
    if not call.rest and "force" not in call:
        raise UsageError("missing operand")
    for name in call.rest:
        path = call.path(name)
        if files.entry(path) == "/" or name.rstrip("/").rpartition("/")[2] in (".", ".."):
            call.fail(f"refusing to remove '.', '..' or '/': skipping '{name}'")
        elif files.is_tree(path) and "recursive" not in call and "dir" not in call:
            call.fail(f"cannot remove '{name}': {IS_FOLDER}", f"'{name}' is a directory")
        else:
            for each in [*files.walk(path, top_first=False)] if "recursive" in call else [path]:
                await call.shell.visit_files()
                shown, what = name + each[len(path):], "directory " * files.is_tree(each)
                problem = files.remove(each)
                if (problem == MISSING and "force" in call) or (problem == NOT_EMPTY and call.status):
                    continue
                if call.check(problem, f"cannot remove '{shown}'") and "verbose" in call:
                    call.out(f"removed {what.replace(' ', ': ') if call.is_busybox else what}'{shown}'\n")


@operand_tool("-p|--parents --ignore-fail-on-non-empty", diagnostics="-v|--verbose", least=1)
async def rmdir(call: ToolCall) -> None:
    for name in call.rest:
        await call.shell.visit_files()
        while name:
            path = call.path(name)
            problem = NO_FOLDER if call.files.exists(path) and not call.files.is_tree(path) else call.files.remove(path)
            if problem != NOT_EMPTY or "ignore-fail-on-non-empty" not in call:
                call.check(problem, f"failed to remove '{name}'", f"'{name}'")
            name = name.rstrip("/").rpartition("/")[0] if "parents" in call and not problem else ""


@operand_tool("-p|--parents -m|--mode= -v|--verbose", least=1)
async def mkdir(call: ToolCall) -> None:
    files, mode = call.files, changed_mode(0o777, call.given.last("mode", "755"), is_folder=True)
    for name in call.rest:
        await call.shell.visit_files()
        above = [name[:found.start()] for found in re.finditer(r"(?<=[^/])/+(?=[^/])", name[:4096])]
        for each in (*(above if "parents" in call else ()), name):
            path = call.path(each)
            if "parents" in call and files.is_folder(path):
                continue
            has_place = files.takes_files(parent_of(files.real(path)))
            problem = EXISTS if files.exists(path) else files.make_folder(path) if has_place else MISSING
            if not problem and "mode" in call and each == name:
                problem = files.set_access(path, files.access(path)._replace(mode=mode))
            if not call.check(problem, f"cannot create directory '{each}'"):
                break
            if "verbose" in call:
                call.out(f"{'created directory:' if call.is_busybox else 'mkdir: created directory'} '{each}'\n")


@operand_tool("-c|--no-create -d|--date= -r|--reference=", harmless="-m", least=1)
async def touch(call: ToolCall) -> None:
    files, time_ns, model = call.files, call.context.wall_ns(), call.given.last("reference")
    if model and not call.check("" if files.exists(call.path(model)) else MISSING, model):
        return
    time_ns = call.changed_ns(call.path(model)) if model else time_ns
    time_ns = time_in(call.given.last("date"), time_ns, relative=not call.is_busybox) if "date" in call else time_ns
    for name in call.rest:
        await call.shell.visit_files()
        path = call.path(name)
        if files.exists(path) or "no-create" not in call:
            problem = "" if files.exists(path) else files.write(path, "")
            call.check(problem or files.touch(path, time_ns), f"cannot touch '{name}'", name)


@operand_tool("-d|--directory -u|--dry-run -t -p|--tmpdir= --suffix=", most=1,
              before=lambda words: ["-t" if word == "--tmpdir" else word for word in words])
async def mktemp(call: ToolCall) -> None:
    context, files, least = call.context, call.files, 6 if call.is_busybox else 3
    name = "".join(call.rest) or "tmp." + "X" * (6 if call.is_busybox else 10)
    found = re.fullmatch(r"(.*)(X{6})()" if call.is_busybox else r"(.*?)(X{3,32})([^X/]*)", name[:4096])
    if found is None:
        raise UsageError(f"bad template '{name}': it must end with {'X' * least}")
    in_folder = not call.rest or "t" in call or "tmpdir" in call
    folder = f"{(call.given.last('tmpdir') or call.shell.variables.get('TMPDIR') or '/tmp').rstrip('/')}/" * in_folder
    for number in range(MAX_ENTRIES):
        seed = sha256(f"{context.ip}/{context.hostname}/{context.kernel.now_ns}/{number}".encode()).digest()
        letters = "".join(_LETTERS[byte % len(_LETTERS)] for byte in seed[:len(found[2])])
        name = f"{folder}{found[1]}{letters}{found[3]}{call.given.last('suffix')}"
        if not files.exists(path := call.path(name)):
            break
    problem = "" if files.takes_files(parent_of(path)) else MISSING
    if not problem and "dry-run" not in call:
        problem = files.make_folder(path) if "directory" in call else files.write(path, "")
        mode = 0o700 if "directory" in call else 0o600
        problem = problem or files.set_access(path, files.access(path)._replace(mode=mode))
    if call.check(problem, f"failed to create '{name}'", name):
        call.out(f"{name}\n")
