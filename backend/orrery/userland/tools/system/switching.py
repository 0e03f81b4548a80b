"""Programs that run others as another user, and change the list of users: su, runuser, gosu, useradd, adduser."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING

from orrery.userland.files.users import GROUP, PASSWD, Account, account, accounts, groups, identity
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import NotFound
from orrery.userland.tools.clients.databases import options_of, read_line
from orrery.userland.tools.tool import Tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_SU = {"command": "c", "shell": "s", "group": "g", "user": "u"}
_FIRST = 1000  # the number of the first user or group that is added
_CLOSED = {"/usr/sbin/nologin": "This account is currently not available.\n", "/sbin/nologin": (
    "This account is not available\n"), "/bin/false": ""}


async def _su(shell: Shell, words: list[str], io: Io) -> int:
    """``su [-] [USER] [-c COMMAND] [-s SHELL]``, and the same with ``runuser``, which also has ``-u USER COMMAND``."""
    files, name = shell.context.files, words[0].rpartition("/")[2]
    logs_in = bool({"-", "-l", "--login"} & {*words[1:]})
    flags = [word for word in words[1:] if word not in ("-", "-l", "--login", "--")]
    if name == "runuser" and flags[:1] == ["-u"] and len(flags) > 2:
        return await _as(shell, flags[1], flags[2:], io)
    options, rest = options_of(flags, _SU)
    wanted = next(iter(rest), "root")
    who = account(files, wanted)
    if who is None:
        io.err(f"{name}: user {wanted} does not exist or the user entry does not contain all the required fields\n")
        return 1
    if files.user.uid != 0 and who.uid != files.user.uid:
        if io.stdin.terminal is not None:
            await read_line(io, "Password: ")  # nobody has one
        io.err(f"{name}: Authentication failure\n")
        return 1
    program = options.get("s") or who.shell
    if program in _CLOSED:
        io.out(_CLOSED[program])
        return 1
    inner = _switched(shell, who, logs_in=logs_in)
    if logs_in and not files.is_folder(who.home):
        io.err(f"{name}: warning: cannot change directory to {who.home}: No such file or directory\n")
    return await _run(inner, [program, *(("-c", options["c"]) if "c" in options else ())], io, name)


async def _gosu(shell: Shell, words: list[str], io: Io) -> int:
    """``gosu USER COMMAND``."""
    if len(words) < 3:
        io.err(f"Usage: {words[0]} user-spec command [args]\n")
        return 1
    return await _as(shell, words[1].partition(":")[0], words[2:], io)


async def _as(shell: Shell, wanted: str, command: list[str], io: Io) -> int:
    who = account(shell.context.files, wanted)
    if who is None or shell.context.files.user.uid != 0:
        io.err(f"error: failed switching to \"{wanted}\": "
               f"{'operation not permitted' if who is not None else f'unable to find user {wanted}'}\n")
        return 1
    return await _run(_switched(shell, who, logs_in=False), command, io, command[0])


def _switched(shell: Shell, who: Account, *, logs_in: bool) -> Shell:
    """A shell of another user."""
    files = shell.context.files
    home = who.home if logs_in and files.is_folder(who.home) else "/" if logs_in else shell.directory
    inner = shell.within(replace(shell.context, files=files.seen_by(identity(files, who)), directory=home))
    about = {"HOME": who.home, "SHELL": who.shell}
    if who.uid or logs_in:
        about |= {"USER": who.name, "LOGNAME": who.name}
    if logs_in:
        kept = ("PATH", "TERM")
        inner.variables = {name: value for name, value in inner.variables.items() if name in kept}
        inner.exported = dict.fromkeys(inner.variables)
    inner.variables |= about
    inner.exported |= dict.fromkeys(about)
    return inner


async def _run(shell: Shell, command: list[str], io: Io, name: str) -> int:
    try:
        return await shell.dispatch(command, io, last=False)
    except NotFound:
        io.err(f"{name}: failed to execute {command[0]}: No such file or directory\n")
        return 127


# -- the lists


async def _add_user(shell: Shell, words: list[str], io: Io) -> int:
    """``useradd`` and ``adduser``; busybox's ``adduser USER GROUP`` adds a user to a group."""
    files, name = shell.context.files, words[0].rpartition("/")[2]
    valued = {"uid": "u", "ingroup": "G", "gid": "g", "groups": "G", "shell": "s", "home": "h", "home-dir": "d",
              "gecos": "c", "comment": "c"}
    options, rest = options_of(words[1:], valued)
    if not rest:
        io.err(f"Usage: {name} [options] LOGIN\n")
        return 2
    if name == "adduser" and len(rest) == 2 and account(files, rest[0]) is not None:
        return _join(shell, rest[0], rest[1], io, name)
    user, known = rest[0], accounts(files)
    if any(each.name == user for each in known):
        io.err(f"{name}: user '{user}' already exists\n")
        return 9 if name == "useradd" else 1
    uid = int(options["u"]) if options.get("u", "").isdecimal() else _free([each.uid for each in known])
    primary = options.get("g") or (options.get("G") if name == "adduser" else "")
    found = next((each.gid for each in groups(files) if primary in (each.name, str(each.gid))), None)
    if primary and found is None:
        io.err(f"{name}: group '{primary}' does not exist\n")
        return 6
    gid = _free_group(shell, uid) if found is None else found
    home = options.get("d") or options.get("h") or f"/home/{user}"
    line = f"{user}:x:{uid}:{gid}::{home}:{options.get('s') or '/bin/sh'}\n"
    problem = files.write(PASSWD, line, append=True)
    if not problem and found is None:
        problem = files.write(GROUP, f"{user}:x:{gid}:\n", append=True)
    if problem:
        io.err(f"{name}: cannot lock {PASSWD}: {problem}\n")
        return 1
    if ("m" in options if name == "useradd" else "H" not in options) and not files.is_folder(home):
        files.make_folder("/home")
        files.make_folder(home)
        files.set_access(home, files.access(home)._replace(uid=uid, gid=gid))
    if name == "useradd":
        return max((_join(shell, user, each, io, name) for each in filter(None, options.get("G", "").split(","))),
                   default=0)
    return 0


def _free(numbers: list[int]) -> int:
    return max((number + 1 for number in numbers if _FIRST <= number < 60000), default=_FIRST)


def _free_group(shell: Shell, wanted: int) -> int:
    taken = [each.gid for each in groups(shell.context.files)]
    return wanted if wanted not in taken else _free(taken)


def _join(shell: Shell, user: str, group: str, io: Io, name: str) -> int:
    """Adds a user to a group."""
    files, lines = shell.context.files, (shell.context.files.read(GROUP) or "").splitlines()
    for at, line in enumerate(lines):
        if line.startswith(f"{group}:"):
            lines[at] = f"{line}{'' if line.endswith(':') else ','}{user}"
            return int(bool(files.write(GROUP, "\n".join(lines) + "\n")))
    io.err(f"{name}: group '{group}' does not exist\n")
    return 6


async def _change_user(shell: Shell, words: list[str], io: Io) -> int:
    """``usermod -aG GROUP USER``."""
    options, rest = options_of(words[1:], {"groups": "G", "shell": "s", "home": "d", "gid": "g", "uid": "u"})
    if not rest or account(shell.context.files, rest[0]) is None:
        io.err(f"usermod: user '{next(iter(rest), '')}' does not exist\n")
        return 6
    names = filter(None, options.get("G", "").split(","))
    return max((_join(shell, rest[0], each, io, "usermod") for each in names), default=0)


async def _add_group(shell: Shell, words: list[str], io: Io) -> int:
    """``groupadd`` and ``addgroup``; ``addgroup USER GROUP`` adds a user to a group."""
    files, name = shell.context.files, words[0].rpartition("/")[2]
    options, rest = options_of(words[1:], {"gid": "g"})
    if not rest:
        io.err(f"Usage: {name} [options] GROUP\n")
        return 2
    if len(rest) == 2:
        return _join(shell, rest[0], rest[1], io, name)
    known = groups(files)
    if any(each.name == rest[0] for each in known):
        io.err(f"{name}: group '{rest[0]}' already exists\n")
        return 9 if name == "groupadd" else 1
    gid = int(options["g"]) if options.get("g", "").isdecimal() else _free([each.gid for each in known])
    if problem := files.write(GROUP, f"{rest[0]}:x:{gid}:\n", append=True):
        io.err(f"{name}: cannot lock {GROUP}: {problem}\n")
    return int(bool(problem))


def _removes(*paths: str) -> Tool:
    """A program that deletes a line of these files."""

    async def remove(shell: Shell, words: list[str], io: Io) -> int:
        files, name, wanted = shell.context.files, words[0].rpartition("/")[2], words[-1]
        for at, path in enumerate(paths):
            lines = (files.read(path) or "").splitlines(keepends=True)
            kept = [line for line in lines if not line.startswith(f"{wanted}:")]
            if len(kept) == len(lines) and not at:
                io.err(f"{name}: {'user' if path == PASSWD else 'group'} '{wanted}' does not exist\n")
                return 6
            if problem := files.write(path, "".join(kept)):
                io.err(f"{name}: cannot lock {path}: {problem}\n")
                return 1
        return 0

    return remove


SWITCHING_TOOLS: Mapping[str, Tool] = {
    "su": _su, "runuser": _su, "gosu": _gosu, "su-exec": _gosu, "useradd": _add_user, "adduser": _add_user,
    "groupadd": _add_group, "addgroup": _add_group, "usermod": _change_user, "userdel": _removes(PASSWD, GROUP),
    "deluser": _removes(PASSWD, GROUP), "groupdel": _removes(GROUP), "delgroup": _removes(GROUP),
}
