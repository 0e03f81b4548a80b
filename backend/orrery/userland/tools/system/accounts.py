"""Tools about users and permissions: id, whoami, groups, chmod, chown, chgrp."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING

from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.identity import FilePermissions
from orrery.userland.files.interface import MISSING
from orrery.userland.files.users import account, accounts, group_name, groups, identity, user_name
from orrery.userland.shell.context import Io
from orrery.userland.tools.tool import Tool, each, paths_of, prints

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_WHO = {"u": 0o700, "g": 0o070, "o": 0o007, "a": 0o777}
_WHAT = {"r": 0o444, "w": 0o222, "x": 0o111, "X": 0o111, "s": 0o6000, "t": 0o1000}


async def _id(shell: Shell, words: list[str], io: Io) -> int:
    """``id [-ugGn] [USER]``; without a name, what this program may do."""
    files = shell.context.files
    flags, given = "".join(word[1:] for word in words[1:] if word.startswith("-")), paths_of(words)
    user = files.user
    if given:
        who = account(files, given[0])
        if who is None:
            io.err(f"id: '{given[0]}': no such user\n")
            return 1
        user = identity(files, who)
    every = sorted(user.all_groups)
    if set(flags) & {"u", "g", "G"}:
        if "u" in flags:
            io.out(f"{user_name(files, user.uid) if 'n' in flags else user.uid}\n")
            return 0
        wanted = every if "G" in flags else [user.gid]
        io.out(" ".join(group_name(files, each) if "n" in flags else str(each) for each in wanted) + "\n")
        return 0
    shown = ",".join(_titled(each, group_name(files, each)) for each in every)
    first = _titled(user.gid, group_name(files, user.gid))
    io.out(f"uid={_titled(user.uid, user_name(files, user.uid))} gid={first} groups={shown}\n")
    return 0


def _titled(number: int, name: str) -> str:
    return f"{number}({name})" if name != str(number) else name


def _groups(shell: Shell, words: list[str]) -> str:
    files = shell.context.files
    return " ".join(group_name(files, each) for each in sorted(files.user.all_groups)) + "\n"


async def _whoami(shell: Shell, words: list[str], io: Io) -> int:
    uid = shell.context.files.user.uid
    name = user_name(shell.context.files, uid)
    if name == str(uid):
        io.err(f"whoami: unknown uid {uid}\n")
        return 1
    io.out(f"{name}\n")
    return 0


def changed_mode(mode: int, text: str) -> int | None:
    """The permissions after ``chmod`` with this argument: 644, +x, u=rw,go-w. None: it is invalid."""
    if re.fullmatch(r"[0-7]{1,5}", text):
        return int(text, 8) & 0o7777
    for part in text.split(","):
        found = re.fullmatch(r"([ugoa]*)([-+=])([rwxXst]*)", part)
        if found is None:
            return None
        who = 0o7000
        for letter in found[1] or "a":
            who |= _WHO[letter]
        what = 0
        for letter in found[3]:
            what |= _WHAT[letter] & who
        mode = mode | what if found[2] == "+" else mode & ~what if found[2] == "-" else mode & ~(who & 0o777) | what
    return mode


def _changes(valid: Callable[[ContainerFiles, FilePermissions, str], FilePermissions | None]) -> Tool:
    """A tool that changes the access of its paths: the first argument says how."""

    async def change(shell: Shell, words: list[str], io: Io) -> int:
        given, files = [word for word in words[1:] if not re.fullmatch(r"-[a-zA-Z]*R?|--.*", word)], shell.context.files
        if len(given) < 2:
            io.err(f"{words[0]}: missing operand\n")
            return 1
        deep = any(re.fullmatch(r"-\w*R\w*|--recursive", word) for word in words[1:])

        def work(path: str) -> str:
            if not files.exists(path):
                return MISSING
            new = valid(files, files.access(path), given[0])
            if new is None:
                return f"invalid argument '{given[0]}'"
            names = files.entries(path) if deep and files.is_folder(path) else []
            below = [f"{path.rstrip('/')}/{name}" for name in names]
            return files.set_access(path, new) or next(filter(None, map(work, below)), "")

        return each(shell, [words[0], *given[1:]], io, work)

    return change


def _moded(files: ContainerFiles, old: FilePermissions, text: str) -> FilePermissions | None:
    mode = changed_mode(old.mode, text)
    return None if mode is None else old._replace(mode=mode)


def _owned(files: ContainerFiles, old: FilePermissions, text: str) -> FilePermissions | None:
    found = re.fullmatch(r"([\w-]*)(?:[:.]([\w-]*))?", text)
    if found is None:
        return None
    users = {each.name: each.uid for each in accounts(files)}
    uid = _number(found[1], old.uid, users)
    gid = _number(found[2] or "", old.gid, {each.name: each.gid for each in groups(files)})
    return None if uid is None or gid is None else old._replace(uid=uid, gid=gid)


def _number(text: str, usual: int, numbers: Mapping[str, int]) -> int | None:
    """The number of a user or group; None if there is no such name."""
    return usual if not text else int(text) if text.isdecimal() else numbers.get(text)


ACCOUNT_TOOLS: Mapping[str, Tool] = {
    "id": _id, "groups": prints(_groups), "whoami": _whoami, "chmod": _changes(_moded),
    "chown": _changes(_owned), "chgrp": _changes(lambda files, old, text: _owned(files, old, f":{text}")),
}
