"""Tools about users and permissions: id, whoami, groups, chmod, chown, chgrp."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping

from orrery.userland.files.identity import FilePermissions, changed_mode
from orrery.userland.files.interface import MISSING, FileStatus
from orrery.userland.files.users import account, accounts, group_name, groups, identity, user_name
from orrery.userland.options import UsageError
from orrery.userland.tools.call import ToolCall, operand_tool

_REPORTING = "-v|--verbose -c|--changes"


@operand_tool("-u|--user -g|--group -G|--groups -n|--name", harmless="-r|--real", most=1)
async def id_(call: ToolCall) -> None:
    """Also groups and whoami. Without a name, about this program."""
    files, user = call.files, call.files.user
    if call.rest:
        if (who := account(files, call.rest[0])) is None:
            raise UsageError(f"'{call.rest[0]}': no such user")
        user = identity(files, who)
    owner, first = [(user.uid, user_name(files, user.uid))], [(user.gid, group_name(files, user.gid))]
    every = [(gid, group_name(files, gid)) for gid in sorted(user.all_groups)]
    asked = owner if "user" in call or call.name == "whoami" else first if "group" in call else every
    if call.name == "whoami" and owner[0][1] == str(user.uid):
        call.fail(f"cannot find name for user ID {user.uid}", f"unknown uid {user.uid}")
    elif call.name != "id" or {"user", "group", "groups"} & {*call.given.values}:
        begin = f"{call.rest[0]} : " if call.rest and call.name == "groups" and not call.is_busybox else ""
        call.out(begin + " ".join(str(each["name" in call or call.name != "id"]) for each in asked) + "\n")
    else:
        call.out(" ".join(
            f"{what}=" + ",".join(name if name == str(number) else f"{number}({name})" for number, name in found)
            for what, found in (("uid", owner), ("gid", first), ("groups", every))
        ) + "\n")


async def _change(call: ToolCall, what: str, changed: Callable[[FileStatus], FilePermissions]) -> None:
    """Changes the access of the operands after the first. Links have none of their own."""
    files = call.files
    for name in call.rest[1:]:
        top = call.path(name)
        for path in files.walk(top) if "recursive" in call else [top]:
            await call.shell.visit_files()
            status = files.stat(path, follow=path == top and "no-dereference" not in call)
            if status is not None and status.kind == "l":
                continue
            problem = MISSING if status is None else files.set_access(path, changed(status))
            if problem and "silent" in call:
                call.status = 1
            else:
                shown, action = name + path[len(top):], "cannot access" if status is None else f"changing {what} of"
                call.check(problem, f"{action} '{shown}'", shown)


@operand_tool("-R|--recursive -f|--silent", diagnostics=_REPORTING, least=2, before=lambda words: [
    f"a{word}" if re.fullmatch(r"-[rwxXst]+", word) else word for word in words
])
async def chmod(call: ToolCall) -> None:
    await _change(call, "permissions", lambda status: status.access._replace(
        mode=changed_mode(status.access.mode, call.rest[0], is_folder=status.kind == "d")
    ))


@operand_tool("-R|--recursive -f|--silent -h|--no-dereference", diagnostics=_REPORTING, least=2)
async def chown(call: ToolCall) -> None:
    """Also chgrp."""
    spec = call.rest[0] if ":" in call.rest[0] else call.rest[0].replace(".", ":")
    user, colon, group = spec.partition(":") if call.name == "chown" else ("", "", call.rest[0])
    uid = _number("user", user, {each.name: each.uid for each in accounts(call.files)})
    gid = _number("group", group, {each.name: each.gid for each in groups(call.files)})
    if colon and not group and (who := account(call.files, user)):
        gid = who.gid
    await _change(call, "ownership", lambda status: FilePermissions(
        status.access.uid if uid is None else uid, status.access.gid if gid is None else gid, status.access.mode
    ))


def _number(what: str, text: str, numbers: Mapping[str, int]) -> int | None:
    """The number of a user or group; None if none is given. Raises UsageError."""
    if text and text not in numbers and not re.fullmatch(r"[0-9]{1,10}", text):
        raise UsageError(f"invalid {what}: '{text}'")
    return None if not text else numbers[text] if text in numbers else int(text)
