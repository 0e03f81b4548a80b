"""Programs that run others as another user, and change the list of users: su, runuser, gosu, useradd, adduser."""

from __future__ import annotations

from dataclasses import replace

from orrery.machinery.digits import is_decimal
from orrery.userland.files.identity import FilePermissions
from orrery.userland.files.interface import MISSING
from orrery.userland.files.users import GROUP, PASSWD, Account, account, accounts, groups, identity
from orrery.userland.options import UsageError
from orrery.userland.shell.flow import NotFound
from orrery.userland.tools.call import ToolCall, operand_tool

_FIRST, _FIRST_OF_SYSTEM = 1000, 100  # the number of the first user or group that is added
_CLOSED = {"/usr/sbin/nologin": "This account is currently not available.\n", "/sbin/nologin": (
    "This account is not available\n"), "/bin/false": ""}


@operand_tool("-l|--login -c|--command= -s|--shell= -u|--user=",
              before=lambda words: ["-l" if word == "-" else word for word in words])
async def su(call: ToolCall) -> None:
    """Also runuser, which has ``-u USER COMMAND``."""
    files, wanted = call.files, call.given.last("user") or next(iter(call.rest), "root")
    if (who := account(files, wanted)) is None:
        raise UsageError(f"user {wanted} does not exist or the user entry does not contain all the required fields")
    if files.user.uid not in (0, who.uid):
        if call.io.stdin.terminal is not None:
            call.out("Password: ")  # no account has a password
            await call.io.stdin.line()
        raise UsageError("Authentication failure")
    program, script = call.given.last("shell", who.shell), ("-c", call.given.last("command")) * ("command" in call)
    if "user" in call and call.rest:
        await _run_as(call, who, call.rest)
    elif program in _CLOSED:
        call.out(_CLOSED[program])
        call.status = 1
    else:
        await _run_as(call, who, [program, *script, *call.rest[1:]])


@operand_tool(least=2, mixed=False)
async def gosu(call: ToolCall) -> None:
    """``gosu USER[:GROUP] COMMAND``; both may be numbers without a name."""
    name, _, group = call.rest[0].partition(":")
    who = account(call.files, name) or (Account(name, int(name), 0, "/", "") if _is_number(name) else None)
    gid = _group(call, group) if group else who and who.gid
    if who is None or gid is None or call.files.user.uid != 0:
        reason = "unable to find the user or group" if who is None or gid is None else "operation not permitted"
        raise UsageError(f'failed switching to "{call.rest[0]}": {reason}')
    await _run_as(call, who._replace(gid=gid), call.rest[1:])


async def _run_as(call: ToolCall, who: Account, command: list[str]) -> None:
    shell, files, logs_in = call.shell, call.files, "login" in call
    if logs_in and not files.is_folder(who.home):
        call.io.err(f"{call.name}: warning: cannot change directory to {who.home}: {MISSING}\n")
    home = who.home if logs_in and files.is_folder(who.home) else "/" if logs_in else shell.directory
    inner = shell.within(replace(shell.context, files=files.seen_by(identity(files, who)), directory=home))
    about = {"HOME": who.home, "SHELL": who.shell}
    if who.uid or logs_in:
        about |= {"USER": who.name, "LOGNAME": who.name}
    if logs_in:
        inner.variables = {name: value for name, value in inner.variables.items() if name in ("PATH", "TERM")}
        inner.exported = dict.fromkeys(inner.variables)
    inner.variables |= about
    inner.exported |= dict.fromkeys(about)
    try:
        call.status = await inner.dispatch(command, call.io, last=False)
    except NotFound:
        _refuse(call, f"failed to execute {command[0]}: {MISSING}", 127)


# -- the lists


def _is_number(text: str) -> bool:
    return is_decimal(text) and len(text) <= 10


def _group(call: ToolCall, name: str) -> int | None:
    return int(name) if _is_number(name) else next((each.gid for each in groups(call.files) if each.name == name), None)


def _refuse(call: ToolCall, message: str, status: int) -> None:
    call.fail(message)
    call.status = 1 if call.name.startswith(("add", "del")) else status


def _free(call: ToolCall, numbers: list[int]) -> int:
    first, end = (_FIRST_OF_SYSTEM, _FIRST) if "system" in call else (_FIRST, 60000)
    return max((number + 1 for number in numbers if first <= number < end - 1), default=first)


def _add_line(call: ToolCall, path: str, *fields: object) -> bool:
    return call.check(call.files.write(path, ":".join(map(str, fields)) + "\n", append=True), f"cannot lock {path}")


@operand_tool("-u|--uid= -G|--gid|--ingroup= -h|--home= -s|--shell= -g|--gecos|--comment= -S|--system "
              "-H|--no-create-home", harmless="-D|--disabled-password|--disabled-login -q|--quiet --group",
              least=1, most=2)
async def adduser(call: ToolCall) -> None:
    """``adduser USER GROUP`` adds a user to a group."""
    if len(call.rest) == 2 and account(call.files, call.rest[0]) is not None:
        _join(call, *call.rest)
    else:
        _add_user(call, call.given.last("ingroup"), makes_home="no-create-home" not in call)


@operand_tool("-u|--uid= -g|--gid= -G|--groups= -d|--home-dir|--home= -s|--shell= -c|--comment= -r|--system "
              "-m|--create-home", harmless="-M|--no-create-home -U|--user-group -l|--no-log-init", least=1, most=1)
async def useradd(call: ToolCall) -> None:
    _add_user(call, call.given.last("gid"), makes_home="create-home" in call)


@operand_tool("-G|--groups= -a|--append", least=1, most=1)
async def usermod(call: ToolCall) -> None:
    if "append" not in call:
        raise UsageError("only usermod -aG GROUP USER is simulated")
    if account(call.files, call.rest[0]) is None:
        _refuse(call, f"user '{call.rest[0]}' does not exist", 6)
    else:
        _join(call, call.rest[0], call.given.last("groups"))


def _add_user(call: ToolCall, primary: str, *, makes_home: bool) -> None:
    files, user, gid = call.files, call.rest[0], _group(call, primary)
    if account(files, user) is not None:
        return _refuse(call, f"user '{user}' already exists", 9)
    if primary and gid is None:
        return _refuse(call, f"group '{primary}' does not exist", 6)
    uid = call.given.number("uid", _free(call, [each.uid for each in accounts(files)]))
    if gid is None:
        taken = [each.gid for each in groups(files)]
        gid = uid if uid not in taken else _free(call, taken)
    home, shell = call.given.last("home", f"/home/{user}"), call.given.last("shell", "/bin/sh")
    if _add_line(call, PASSWD, user, "x", uid, gid, call.given.last("comment"), home, shell) and (
        primary or _add_line(call, GROUP, user, "x", gid, "")
    ):
        if makes_home and not files.is_folder(home):
            call.check(files.make_folder(home) or files.set_access(home, FilePermissions(uid, gid)), home)
        _join(call, user, call.given.last("groups"))
    return None


def _join(call: ToolCall, user: str, names: str) -> None:
    """Adds a user to groups, which are separated by commas."""
    for group in filter(None, names.split(",")):
        lines = (call.files.read(GROUP) or "").splitlines()
        if (at := next((at for at, line in enumerate(lines) if line.startswith(f"{group}:")), None)) is None:
            _refuse(call, f"group '{group}' does not exist", 6)
        else:
            lines[at] += f"{'' if lines[at].endswith(':') else ','}{user}"
            call.check(call.files.write(GROUP, "\n".join(lines) + "\n"), f"cannot lock {GROUP}")


@operand_tool("-g|--gid= -r|-S|--system", least=1, most=2)
async def groupadd(call: ToolCall) -> None:
    """Also addgroup; ``addgroup USER GROUP`` adds a user to a group."""
    known = groups(call.files)
    if len(call.rest) == 2:
        _join(call, *call.rest)
    elif any(each.name == call.rest[0] for each in known):
        _refuse(call, f"group '{call.rest[0]}' already exists", 9)
    else:
        gid = call.given.number("gid", _free(call, [each.gid for each in known]))
        _add_line(call, GROUP, call.rest[0], "x", gid, "")


@operand_tool(least=1, most=1)
async def delete(call: ToolCall) -> None:
    """userdel, deluser, groupdel and delgroup."""
    what = "user" if "user" in call.name else "group"
    for at, path in enumerate((PASSWD, GROUP) if what == "user" else (GROUP,)):
        lines = (call.files.read(path) or "").splitlines(keepends=True)
        kept = [line for line in lines if not line.startswith(f"{call.rest[0]}:")]
        if kept == lines and not at:
            _refuse(call, f"{what} '{call.rest[0]}' does not exist", 6)
        if call.status or not call.check(call.files.write(path, "".join(kept)), f"cannot lock {path}"):
            return
