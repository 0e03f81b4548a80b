"""Who runs a container's programs, and what such a user may do with a file: as in Linux."""

from __future__ import annotations

import re
from typing import NamedTuple

from orrery.userland.options import UsageError

READ, WRITE, EXECUTE = 4, 2, 1

# The capabilities by number (linux/capability.h).
CAPABILITIES = (
    "CHOWN", "DAC_OVERRIDE", "DAC_READ_SEARCH", "FOWNER", "FSETID", "KILL", "SETGID", "SETUID", "SETPCAP",
    "LINUX_IMMUTABLE", "NET_BIND_SERVICE", "NET_BROADCAST", "NET_ADMIN", "NET_RAW", "IPC_LOCK", "IPC_OWNER",
    "SYS_MODULE", "SYS_RAWIO", "SYS_CHROOT", "SYS_PTRACE", "SYS_PACCT", "SYS_ADMIN", "SYS_BOOT", "SYS_NICE",
    "SYS_RESOURCE", "SYS_TIME", "SYS_TTY_CONFIG", "MKNOD", "LEASE", "AUDIT_WRITE", "AUDIT_CONTROL", "SETFCAP",
    "MAC_OVERRIDE", "MAC_ADMIN", "SYSLOG", "WAKE_ALARM", "BLOCK_SUSPEND", "AUDIT_READ", "PERFMON", "BPF",
    "CHECKPOINT_RESTORE",
)
DEFAULT_CAPABILITIES = frozenset((
    "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "SETGID", "SETUID", "SETPCAP", "NET_BIND_SERVICE", "NET_RAW",
    "SYS_CHROOT", "MKNOD", "AUDIT_WRITE", "SETFCAP",
))


class Identity(NamedTuple):
    """``capabilities`` are those that a program of root gets. ``seccomp``: whether a profile filters system calls.
    ``escalates``: a program may get more rights than the one that started it."""

    uid: int = 0
    gid: int = 0
    groups: tuple[int, ...] = ()
    capabilities: frozenset[str] = DEFAULT_CAPABILITIES
    seccomp: bool = False
    escalates: bool = True
    umask: int = 0o022

    def can(self, capability: str) -> bool:
        return self.uid == 0 and capability in self.capabilities

    @property
    def all_groups(self) -> tuple[int, ...]:
        return tuple(dict.fromkeys((self.gid, *self.groups)))

    @property
    def process_status(self) -> str:
        """``/proc/PID/status``, without its statistics."""
        bounding = sum(1 << CAPABILITIES.index(name) for name in sorted(self.capabilities))
        own = bounding if self.uid == 0 else 0
        uid, gid = "\t".join([str(self.uid)] * 4), "\t".join([str(self.gid)] * 4)
        sets = (("Inh", 0), ("Prm", own), ("Eff", own), ("Bnd", bounding), ("Amb", 0))
        return (
            f"State:\tS (sleeping)\nTgid:\t1\nPid:\t1\nPPid:\t0\nUid:\t{uid}\nGid:\t{gid}\n"
            f"Groups:\t{' '.join(map(str, self.groups))} \n"
            + "".join(f"Cap{name}:\t{value:016x}\n" for name, value in sets)
            + f"NoNewPrivs:\t{int(not self.escalates)}\nSeccomp:\t{2 * self.seccomp}\n"
            f"Seccomp_filters:\t{int(self.seccomp)}\n"
        )


ROOT = Identity()


class FilePermissions(NamedTuple):
    """The owner, group and permissions of a file or folder."""

    uid: int = 0
    gid: int = 0
    mode: int = 0o755

    def allows(self, user: Identity, what: int) -> bool:
        """Whether the user may read, write or execute it."""
        if user.can("DAC_OVERRIDE"):
            return what != EXECUTE or bool(self.mode & 0o111)
        shift = 6 if user.uid == self.uid else 3 if self.gid in user.all_groups else 0
        return bool(self.mode >> shift & what)


def shown_mode(mode: int, kind: str) -> str:
    """The permissions as ``ls -l`` prints them; ``kind``: d for folders, l for links, - for files."""
    letters = [letter if mode >> (8 - at) & 1 else "-" for at, letter in enumerate("rwxrwxrwx")]
    for bit, at, letter in ((0o4000, 2, "s"), (0o2000, 5, "s"), (0o1000, 8, "t")):
        if mode & bit:
            letters[at] = letter if letters[at] == "x" else letter.upper()
    return kind + "".join(letters)


def changed_mode(mode: int, text: str, *, is_folder: bool) -> int:
    """The permissions after ``chmod`` with this argument: 644, +x, u=rw,go-w, g=u. Raises UsageError."""
    if re.fullmatch(r"0?[0-7]{1,4}", text):
        return int(text, 8)
    for part in text.split(","):
        if (found := re.fullmatch(r"([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)", part)) is None:
            raise UsageError(f"invalid mode: '{text}'")
        who = sum({{"u": 0o4700, "g": 0o2070, "o": 0o1007}[each] for each in (found[1] or "a").replace("a", "ugo")})
        for sign, letters in re.findall(r"([-+=])(\w*)", found[2]):
            bits = {"r": 0o444, "w": 0o222, "x": 0o111, "s": 0o6000, "t": 0o1000,
                    "X": 0o111 * bool(is_folder or mode & 0o111),
                    **{each: (mode >> 3 * at & 7) * 0o111 for at, each in enumerate("ogu")}}
            what = sum({bits[letter] for letter in letters}) & who & (0o7777 if found[1] else 0o7755)
            mode = mode | what if sign == "+" else mode & ~what if sign == "-" else mode & ~who | what
    return mode
