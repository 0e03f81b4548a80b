"""Tools about the kernel: its parameters and shared memory."""

from __future__ import annotations

import re

from orrery.userland.files.identity import WRITE
from orrery.userland.files.interface import INVALID, NO_SPACE
from orrery.userland.files.users import user_name
from orrery.userland.options import UsageError
from orrery.userland.system.kernel_parameters import accepts
from orrery.userland.tools.call import ToolCall, operand_tool

_ROOT = "/proc/sys"
MAX_SEGMENTS = 4096


@operand_tool("-a|--all -e|--ignore -n|--values -q|--quiet", harmless="-w|--write")
async def sysctl(call: ToolCall) -> None:
    files = call.files
    every = [path[len(_ROOT) + 1:] for path in files.walk(_ROOT) if not files.is_folder(path)] if "all" in call else []
    if not call.rest and not every:
        raise UsageError("no variables specified")
    for word in every or call.rest:
        name, equals, value = (part.strip() for part in word.partition("="))
        name, path = name.replace("/", "."), f"{_ROOT}/{name.replace('.', '/')}"
        if (text := files.read(path)) is None:
            if "ignore" not in call:
                call.fail(f"error: '{name}' is an unknown key")
            continue
        if equals:
            is_wrong = files.can(path, WRITE) and not accepts(name, value)
            problem = INVALID if is_wrong else files.write(path, f"{value}\n")
            if not call.check(problem, f"error setting key '{name}'") or "quiet" in call:
                continue
        call.out(f"{name} = " * ("values" not in call) + f"{value if equals else text.strip()}\n")


@operand_tool("-q -m -s", harmless="-a", most=0)
async def ipcs(call: ToolCall) -> None:
    """What programs share by System V IPC; only memory is simulated."""
    segments = "".join(
        f"0x{0x5A00 + number:08x} {number:<10} {user_name(call.files, owner):<10} 644        {size:<10} 0\n"
        for number, (size, owner) in sorted(call.context.shared_memory.segments.items())
    )
    parts = {
        "q": "Message Queues --------\nkey        msqid      owner      perms      used-bytes   messages\n",
        "m": "Shared Memory Segments --------\n"
             f"key        shmid      owner      perms      bytes      nattch     status\n{segments}",
        "s": "Semaphore Arrays --------\nkey        semid      owner      perms      nsems\n",
    }
    asked = [flag for flag in parts if flag in call] or parts
    call.out("".join(f"\n------ {parts[flag]}" for flag in asked) + "\n")


@operand_tool("-M|--shmem=", most=0)
async def ipcmk(call: ToolCall) -> None:
    size, memory = call.given.last("shmem"), call.context.shared_memory
    if not re.fullmatch(r"[0-9]{1,12}", size):
        raise UsageError("usage: ipcmk -M BYTES")
    if call.check(NO_SPACE if len(memory.segments) >= MAX_SEGMENTS else "", "create share memory failed"):
        memory.segments[memory.count] = int(size), call.files.user.uid
        call.out(f"Shared memory id: {memory.count}\n")
        memory.count += 1


@operand_tool("-m=", most=0)
async def ipcrm(call: ToolCall) -> None:
    if call.context.shared_memory.segments.pop(call.given.number("m", -1), None) is None:
        call.check(INVALID, f"cannot remove id {call.given.last('m')}")
