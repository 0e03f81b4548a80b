"""Where ssh and scp log in: as root on port 22, without checking keys."""

from __future__ import annotations

import re

from orrery.kernel import SECOND
from orrery.userland.options import ParsedOptions, UsageError

SSH_PORT = 22
SSH_OPTIONS = "-l= -p= -o= -n"
_WITHOUT_EFFECT = ("stricthostkeychecking", "userknownhostsfile", "batchmode", "loglevel")


def destination_of(text: str, options: ParsedOptions, *, port_option: str) -> tuple[str, int]:
    """The host of ``[user@]host``, and how long connecting may take. Raises UsageError."""
    settings = {"user": "root", "port": str(SSH_PORT), "connecttimeout": "5"}
    for setting in options.all("o"):
        name, value, *_ = *re.split(r"[= ]+", setting, maxsplit=1), ""
        if name.lower() not in (*settings, *_WITHOUT_EFFECT):
            raise UsageError(f"the setting {name} is unknown or not simulated")
        settings[name.lower()] = value
    user, _, host = text.rpartition("@")
    if (user := options.last("l") or user or settings["user"]) != "root":
        raise UsageError(f"logging in as {user} is not simulated; use root@{host}")
    if (port := options.last(port_option, settings["port"])) != str(SSH_PORT):
        raise UsageError(f"connect to host {host} port {port}: the simulated SSH servers listen only on {SSH_PORT}")
    if not re.fullmatch(r"[1-9][0-9]{0,5}", seconds := settings["connecttimeout"]):
        raise UsageError(f"ConnectTimeout={seconds} is invalid or not simulated; give a number of seconds")
    return host, int(seconds) * SECOND
