"""Tools about the kernel: its parameters, shared memory, and AppArmor's profiles."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from orrery.userland.files.identity import WRITE
from orrery.userland.files.interface import INVALID
from orrery.userland.files.users import user_name
from orrery.userland.shell.context import Io
from orrery.userland.system.kernel_parameters import accepts
from orrery.userland.tools.tool import Tool, paths_of

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_ROOT = "/proc/sys"
MAX_SEGMENTS = 4096
MAX_PROFILES = 100


async def _sysctl(shell: Shell, words: list[str], io: Io) -> int:
    """``sysctl NAME``, ``sysctl -a``, ``sysctl -w NAME=VALUE``."""
    flags = "".join(word[1:] for word in words[1:] if word.startswith("-") and not word.startswith("--"))
    given, status = paths_of(words), 0
    if "a" in flags:
        given = sorted(_below(shell, _ROOT))
    if not given:
        io.err("Usage: sysctl [-enq] { -a | -p [FILE]... | [-w] [KEY[=VALUE]]... }\n")
        return 1
    for word in given:
        name, equals, value = word.replace("/", ".").partition("=") if "=" not in word else word.partition("=")
        name, value = name.strip(), value.strip()
        path = f"{_ROOT}/{name.replace('.', '/')}"
        text = shell.context.files.read(path)
        if text is None:
            status = status if "e" in flags else 1
            if "e" not in flags:
                io.err(f"sysctl: error: '{name}' is an unknown key\n")
            continue
        if equals:
            files = shell.context.files
            is_wrong = files.can(path, WRITE) and not accepts(name, value)
            problem = INVALID if is_wrong else files.write(path, f"{value}\n")
            if problem:
                io.err(f"sysctl: error setting key '{name}': {problem}\n")
                status = 1
                continue
            text = value
        if not (equals and "q" in flags):
            io.out(f"{text.strip()}\n" if "n" in flags else f"{name} = {text.strip()}\n")
    return status


def _below(shell: Shell, folder: str) -> list[str]:
    """The names of the parameters in a folder."""
    files, found = shell.context.files, list[str]()
    for entry in files.entries(folder):
        path = f"{folder}/{entry}"
        found += _below(shell, path) if files.is_folder(path) else [path[len(_ROOT) + 1:].replace("/", ".")]
    return found


async def _ipcs(shell: Shell, words: list[str], io: Io) -> int:
    """What programs share by System V IPC; only memory is simulated."""
    flags = "".join(word[1:] for word in words[1:] if word.startswith("-"))
    every = not set(flags) & set("qms")
    if every or "q" in flags:
        io.out("\n------ Message Queues --------\nkey        msqid      owner      perms      used-bytes   messages\n")
    if every or "m" in flags:
        io.out("\n------ Shared Memory Segments --------\n"
               "key        shmid      owner      perms      bytes      nattch     status\n")
        for number, (size, owner) in sorted(shell.context.shared_memory.segments.items()):
            name = user_name(shell.context.files, owner)
            io.out(f"0x{0x5A00 + number:08x} {number:<10} {name:<10} 644        {size:<10} 0\n")
    if every or "s" in flags:
        io.out("\n------ Semaphore Arrays --------\nkey        semid      owner      perms      nsems\n")
    io.out("\n")
    return 0


async def _ipcmk(shell: Shell, words: list[str], io: Io) -> int:
    size, memory = words[-1], shell.context.shared_memory
    if len(words) != 3 or words[1] not in ("-M", "--shmem") or not size.isdecimal() or len(size) > 12:
        io.err("usage: ipcmk -M BYTES\n")
        return 1
    if len(memory.segments) >= MAX_SEGMENTS:
        io.err("ipcmk: create share memory failed: No space left on device\n")
        return 1
    memory.segments[memory.count] = int(size), shell.context.files.user.uid
    io.out(f"Shared memory id: {memory.count}\n")
    memory.count += 1
    return 0


async def _ipcrm(shell: Shell, words: list[str], io: Io) -> int:
    number = int(words[2]) if len(words) == 3 and words[1] == "-m" and words[2].isdecimal() else -1
    if shell.context.shared_memory.segments.pop(number, None) is None:
        io.err(f"ipcrm: can't remove id {words[-1]}: Invalid argument\n")
        return 1
    return 0


KERNEL_TOOLS: Mapping[str, Tool] = {"sysctl": _sysctl, "ipcs": _ipcs, "ipcmk": _ipcmk, "ipcrm": _ipcrm}
