"""The users and groups that a container knows: ``/etc/passwd`` and ``/etc/group``."""

from __future__ import annotations

from typing import NamedTuple

from orrery.machinery.digits import is_decimal
from orrery.userland.files.identity import Identity
from orrery.userland.files.interface import FileSystem

PASSWD, GROUP = "/etc/passwd", "/etc/group"


class Account(NamedTuple):
    name: str
    uid: int
    gid: int
    home: str
    shell: str


class Group(NamedTuple):
    name: str
    gid: int
    members: tuple[str, ...]


def accounts_in(text: str) -> list[Account]:
    """The users in a ``/etc/passwd``; invalid lines are left out."""
    lines = (line.split(":") for line in text.splitlines())
    return [Account(line[0], int(line[2]), int(line[3]), line[5], line[6]) for line in lines
            if len(line) == 7 and is_decimal(line[2]) and is_decimal(line[3])]


def groups_in(text: str) -> list[Group]:
    """The groups in a ``/etc/group``; invalid lines are left out."""
    lines = (line.split(":") for line in text.splitlines())
    return [Group(line[0], int(line[2]), tuple(filter(None, line[3].split(",")))) for line in lines
            if len(line) == 4 and is_decimal(line[2])]


def accounts(files: FileSystem) -> list[Account]:
    return accounts_in(files.read(PASSWD) or "")


def groups(files: FileSystem) -> list[Group]:
    return groups_in(files.read(GROUP) or "")


def account(files: FileSystem, name: str) -> Account | None:
    """The user of this name, or with this number; None if there is none."""
    return next((each for each in accounts(files) if name in (each.name, str(each.uid))), None)


def user_name(files: FileSystem, uid: int) -> str:
    """The name of a user; the number if it has none."""
    return next((each.name for each in accounts(files) if each.uid == uid), str(uid))


def group_name(files: FileSystem, gid: int) -> str:
    """The name of a group; the number if it has none."""
    return next((each.name for each in groups(files) if each.gid == gid), str(gid))


def groups_of(every: list[Group], name: str) -> tuple[int, ...]:
    """The groups that a user is a member of, besides the first."""
    return tuple(each.gid for each in every if name in each.members)


def identity(files: FileSystem, who: Account) -> Identity:
    """Who a program is that runs as this user from now on."""
    return files.user._replace(uid=who.uid, gid=who.gid, groups=groups_of(groups(files), who.name))
