"""The tools about the machine, its processes, users and packages, by name."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.userland.tools import packages, stress
from orrery.userland.tools.system import accounts, host_tools, kernel_tools, machine, processes, switching
from orrery.userland.tools.tool import Tool

SYSTEM_TOOLS: Mapping[str, Tool] = {
    name: run for names, run in {
        "date": machine.date, "hostname": machine.hostname, "uname arch": machine.uname, "free": machine.free,
        "uptime": machine.uptime, "dmesg": machine.dmesg, "nproc": machine.nproc, "lscpu": machine.lscpu,
        "getconf": machine.getconf, "tty": machine.tty, "stty": machine.stty,
        "ps": processes.ps, "top": processes.top, "lsof": processes.lsof, "kill killall": processes.kill,
        "pgrep pkill": processes.pgrep, "pidof": processes.pidof,
        "id groups whoami": accounts.id_, "chmod": accounts.chmod, "chown chgrp": accounts.chown,
        "su runuser": switching.su, "gosu su-exec": switching.gosu, "adduser": switching.adduser,
        "useradd": switching.useradd, "usermod": switching.usermod, "groupadd addgroup": switching.groupadd,
        "userdel deluser groupdel delgroup": switching.delete,
        "sysctl": kernel_tools.sysctl, "ipcs": kernel_tools.ipcs, "ipcmk": kernel_tools.ipcmk,
        "ipcrm": kernel_tools.ipcrm, "chroot": host_tools.chroot, "apparmor_parser": host_tools.apparmor_parser,
        "aa-status": host_tools.aa_status, "apt-get apt": packages.apt, "apk": packages.apk, "dnf yum": packages.dnf,
        "stress stress-ng": stress.stress,
    }.items() for name in names.split()
}
