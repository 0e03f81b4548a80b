"""The files that an image has from its distribution of Linux: ``/etc/passwd``, ``/etc/group``, ``/etc/os-release``."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache

from orrery.userland.versions import SYSTEM_SOFTWARE

# Each line: name, number, number of the group, home, shell.
_DEBIAN = """
root 0 0 /root /bin/bash
daemon 1 1 /usr/sbin /usr/sbin/nologin
bin 2 2 /bin /usr/sbin/nologin
sys 3 3 /dev /usr/sbin/nologin
sync 4 65534 /bin /bin/sync
games 5 60 /usr/games /usr/sbin/nologin
man 6 12 /var/cache/man /usr/sbin/nologin
lp 7 7 /var/spool/lpd /usr/sbin/nologin
mail 8 8 /var/mail /usr/sbin/nologin
news 9 9 /var/spool/news /usr/sbin/nologin
uucp 10 10 /var/spool/uucp /usr/sbin/nologin
proxy 13 13 /bin /usr/sbin/nologin
www-data 33 33 /var/www /usr/sbin/nologin
backup 34 34 /var/backups /usr/sbin/nologin
list 38 38 /var/list /usr/sbin/nologin
irc 39 39 /run/ircd /usr/sbin/nologin
_apt 42 65534 /nonexistent /usr/sbin/nologin
nobody 65534 65534 /nonexistent /usr/sbin/nologin
"""
_ALPINE = """
root 0 0 /root /bin/sh
bin 1 1 /bin /sbin/nologin
daemon 2 2 /sbin /sbin/nologin
lp 4 7 /var/spool/lpd /sbin/nologin
sync 5 0 /sbin /bin/sync
shutdown 6 0 /sbin /sbin/shutdown
halt 7 0 /sbin /sbin/halt
mail 8 12 /var/mail /sbin/nologin
news 9 13 /usr/lib/news /sbin/nologin
uucp 10 14 /var/spool/uucppublic /sbin/nologin
cron 16 16 /var/spool/cron /sbin/nologin
ftp 21 21 /var/lib/ftp /sbin/nologin
sshd 22 22 /dev/null /sbin/nologin
games 35 35 /usr/games /sbin/nologin
ntp 123 123 /var/empty /sbin/nologin
guest 405 100 /dev/null /sbin/nologin
nobody 65534 65534 / /sbin/nologin
"""
_BUSYBOX = """
root 0 0 /root /bin/sh
daemon 1 1 /usr/sbin /bin/false
bin 2 2 /bin /bin/false
sys 3 3 /dev /bin/false
sync 4 100 /bin /bin/sync
mail 8 8 /var/spool/mail /bin/false
www-data 33 33 /var/www /bin/false
operator 37 37 /var /bin/false
nobody 65534 65534 /home /bin/false
"""
_USERS = {"debian": _DEBIAN, "alpine": _ALPINE, "busybox": _BUSYBOX}

# Each entry: name, number, and the members after an equals sign.
_GROUPS = {
    "debian": (
        "root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 lp:7 mail:8 news:9 uucp:10 man:12 proxy:13 kmem:15 dialout:20 "
        "fax:21 voice:22 cdrom:24 floppy:25 tape:26 sudo:27 audio:29 dip:30 www-data:33 backup:34 operator:37 list:38 "
        "irc:39 src:40 shadow:42 utmp:43 video:44 sasl:45 plugdev:46 staff:50 games:60 users:100 nogroup:65534"
    ),
    "alpine": (
        "root:0=root bin:1=root,bin,daemon daemon:2=root,bin,daemon sys:3=root,bin adm:4=root,daemon tty:5 disk:6=root "
        "lp:7=lp kmem:9 wheel:10=root floppy:11=root mail:12=mail news:13=news uucp:14=uucp cron:16=cron audio:18 "
        "cdrom:19 dialout:20=root ftp:21 sshd:22 input:23 tape:26=root video:27=root netdev:28 kvm:34=kvm games:35 "
        "shadow:42 www-data:82 users:100=games ntp:123 abuild:300 utmp:406 ping:999 nogroup:65533 nobody:65534"
    ),
    "busybox": (
        "root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 lp:7 mail:8 kmem:9 wheel:10=root cdrom:11 dialout:18 floppy:19 "
        "video:28 audio:29 tape:32 www-data:33 operator:37 utmp:43 plugdev:46 staff:50 lock:54 netdev:82 users:100 "
        "nobody:65534"
    ),
}

_NAMES = {"alpine": "Alpine Linux", "fedora": "Fedora Linux", "ubuntu": "Ubuntu", "debian": "Debian GNU/Linux"}


def os_release(distribution: str, version: str) -> dict[str, str]:
    """``/etc/os-release`` of an image."""
    name, major = _NAMES[distribution], version.partition(".")[0]
    version = major if distribution == "debian" else version
    codename = SYSTEM_SOFTWARE[distribution].versions.get(version)
    pretty = {
        "alpine": f"v{version.rpartition('.')[0]}", "fedora": f"{version} (Container Image)",
        "ubuntu": version + " LTS" * (int(major) % 2 == 0 and version.endswith(".04")),
        "debian": f"{version} ({codename})" if codename else version,
    }[distribution]
    text = f'PRETTY_NAME="{name} {pretty}"\nNAME="{name}"\nVERSION_ID="{version}"\nID={distribution}\n'
    return {"/etc/os-release": text}


@cache
def accounts(distribution: str, account: str = "", group: str = "") -> Mapping[str, str]:
    """The users and groups of an image, with its own; none if it contains no distribution."""
    kind = "debian" if distribution in ("ubuntu", "fedora") else distribution
    if kind not in _USERS:
        return {}
    own = account.split()
    users = [line.split() for line in _USERS[kind].strip().splitlines() if not own or line.split()[0] != own[0]]
    users += [own] if own else []
    groups = [each.partition(":")[::2] for each in f"{_GROUPS[kind]} {group}".split()]
    if own and own[2] != "0":
        groups = [*(each for each in groups if each[0] != own[0]), (own[0], own[2])]
    return {
        "/etc/passwd": "".join(f"{user}:x:{uid}:{gid}:{user}:{rest[0]}:{rest[1]}\n" for user, uid, gid, *rest in users),
        "/etc/group": "".join(f"{group}:x:{':'.join(rest.partition('=')[::2])}\n" for group, rest in groups),
    }
