"""mount and umount. Only a file system in memory can be mounted."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING

from orrery.userland.files.folders import Folder
from orrery.userland.files.identity import FilePermissions
from orrery.userland.files.interface import MISSING
from orrery.userland.shell.context import Io
from orrery.userland.tools.system.machine import mounts
from orrery.userland.tools.tool import Tool, paths_of

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

MAX_MOUNTS = 32
_SIZE = re.compile(r"\bsize=(\d{1,12})([kmg]?)", re.IGNORECASE)


async def _mount(shell: Shell, words: list[str], io: Io) -> int:
    context, given = shell.context, paths_of(words, "to")
    files, kind = context.files, words[words.index("-t") + 1] if "-t" in words[:-1] else ""
    if not given:
        io.out("".join(f"{device} on {folder} type {found} ({options})\n"
                       for device, folder, found, options in mounts(files) if kind in ("", found)))
        return 0
    if not files.user.can("SYS_ADMIN"):
        io.err("mount: permission denied (are you root?)\n")
        return 1
    path = files.real(shell.path(given[-1]))
    is_busy = path == "/" or path in files.mounted or len(files.added) >= MAX_MOUNTS
    problem = MISSING if not files.is_folder(path) else "Device or resource busy" if is_busy else ""
    if problem or kind != "tmpfs":
        io.err(f"mount: mounting {given[0]} on {given[-1]} failed: {problem or 'only tmpfs is simulated'}\n")
        return 255
    folder, size = Folder(top=FilePermissions(mode=0o1777)), _SIZE.search(" ".join(words))
    folder.in_memory = True
    folder.limit_bytes = int(size[1]) << 10 * " kmg".index(size[2].lower()) if size else 0
    context.mount(path, folder)
    return 0


async def _umount(shell: Shell, words: list[str], io: Io) -> int:
    context = shell.context
    for given in paths_of(words, "t"):
        path, may = context.files.real(shell.path(given)), context.files.user.can("SYS_ADMIN")
        if not may or path not in context.files.added:
            io.err(f"umount: can't unmount {given}: {'Invalid argument' if may else 'Operation not permitted'}\n")
            return 1
        context.mount(path, None)
    return 0


MOUNT_TOOLS: Mapping[str, Tool] = {"mount": _mount, "umount": _umount}
