"""Programs that use CPU time, memory and process IDs on purpose: stress and stress-ng, also with Go's flags."""

from __future__ import annotations

import re
from collections.abc import Mapping

from orrery.kernel import SECOND
from orrery.userland.options import UsageError
from orrery.userland.tools.call import ToolCall, operand_tool

_SPANS = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86400}
_CORE = 1000  # thousandths


@operand_tool(
    "-c|-cpus|--cpus|--cpu= -l|--cpu-load= -m|--vm= --vm-bytes= --vm-hang= --vm-keep --bigheap= --bigheap-growth= "
    "--fork= -t|--timeout= -mem-total|--mem-total=", most=0,
    harmless="-v|--verbose --metrics-brief -logtostderr -mem-alloc-size|--mem-alloc-size= "
             "-mem-alloc-sleep|--mem-alloc-sleep=",
)
async def stress(call: ToolCall) -> None:
    context = call.context
    sizes = {"": 1, "b": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30, "%": context.hardware.memory_bytes // 100}

    def amount(option: str, usual: str = "0", units: Mapping[str, int] | None = None) -> int:
        text, units = call.given.last(option, usual), units or {"": 1}
        if (found := re.fullmatch(r"([0-9]{1,12})([a-z%]?)i?b?", text.lower())) is None or found[2] not in units:
            raise UsageError(f"invalid value '{text}' of --{option}")
        return int(found[1]) * units[found[2]]

    cpus, vms, heaps = (  # 0 of stress-ng means one for each core
        min(9999, amount(option) or context.hardware.cpus * (option in call and call.name == "stress-ng"))
        for option in ("cpu", "vm", "bigheap")
    )
    busy = cpus * min(100, amount("cpu-load", "100")) + (0 if "vm-hang" in call or "vm-keep" in call else 100 * vms)
    memory = vms * amount("vm-bytes", "256M", sizes) + amount("mem-total", "0", sizes)
    held = (busy * _CORE // 100, memory, heaps * amount("bigheap-growth", "64K", sizes))
    seconds, wanted = amount("timeout", "0", _SPANS), amount("fork")
    call.io.err(f"stress: info: [1] dispatching hogs: {cpus} cpu, 0 io, {vms} vm, 0 hdd\n")
    context.hold(*held)
    forked = context.fork(wanted) if wanted else 0
    if forked < wanted:
        call.io.err("stress: WARN: [1] fork failed: Resource temporarily unavailable\n")
    try:
        await call.shell.pause(seconds * SECOND or None)
    finally:
        context.hold(*(-each for each in held))
        if forked:
            context.fork(-forked)
    call.io.err(f"stress: info: [1] successful run completed in {seconds}s\n"
                + "stress: info: [1] metrics are not simulated\n" * ("metrics-brief" in call))
