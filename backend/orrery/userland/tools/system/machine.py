"""Tools that describe the machine: its name, time, kernel, memory and CPUs, and the terminal."""

from __future__ import annotations

from orrery.userland.files.interface import MISSING
from orrery.userland.options import UsageError
from orrery.userland.system.clock import shown_time, time_in
from orrery.userland.system.hardware import list_text
from orrery.userland.system.kernel import kernel_of
from orrery.userland.tools.call import ToolCall, operand_tool

_DATE_FORMS = {
    "": "%Y-%m-%d", "date": "%Y-%m-%d", "hours": "%Y-%m-%dT%H+00:00", "minutes": "%Y-%m-%dT%H:%M+00:00",
    "seconds": "%Y-%m-%dT%H:%M:%S+00:00", "ns": "%Y-%m-%dT%H:%M:%S,%N+00:00",
}


@operand_tool("-u|--utc -d|--date= -r|--reference= -R|--rfc-email --iso-8601[=] --rfc-3339=", most=1,
              diagnostics="--debug",
              before=lambda words: [f"--iso-8601={word[2:]}" if word[:2] == "-I" else word for word in words])
async def date(call: ToolCall) -> None:
    time_ns, model, zone = call.context.wall_ns(), call.given.last("reference"), call.shell.environment().get("TZ", "")
    if call.rest and call.rest[0][:1] != "+":
        raise UsageError("setting the time is not simulated; a format begins with +")
    if zone not in ("", "UTC", "UTC0", "Etc/UTC") and "utc" not in call and not (call.is_busybox and "/" in zone):
        raise UsageError(f"the time zone {zone} is not simulated; use date -u")
    if model and not call.check("" if call.files.exists(call.path(model)) else MISSING, model):
        return
    time_ns = call.changed_ns(call.path(model)) if model else time_ns
    time_ns = time_in(call.given.last("date"), time_ns, relative=not call.is_busybox) if "date" in call else time_ns
    forms = [each[1:] for each in call.rest] + ["%a, %d %b %Y %H:%M:%S +0000"] * ("rfc-email" in call)
    for option, wanted in call.given.order:
        if option in ("iso-8601", "rfc-3339"):
            if (form := next((form for name, form in _DATE_FORMS.items() if name.startswith(wanted)), None)) is None:
                raise UsageError(f"invalid argument '{wanted}' for --{option}")
            forms.append(form if option == "iso-8601" else form.replace("T", " ").replace(",", "."))
    call.out(f"{shown_time(time_ns, *forms[:1])}\n")


@operand_tool("-i|-I|--ip-address|--all-ip-addresses -f|--fqdn -d|--domain -s|--short", most=0)
async def hostname(call: ToolCall) -> None:
    context, name = call.context, call.context.hostname
    lines = (line.split() for line in (call.files.read("/etc/hosts") or "").splitlines())
    full = next((names[0] for _, *names in filter(None, lines) if name in names), name)
    answers = {"all-ip-addresses": f"{context.ip} {context.ip6}".rstrip(), "fqdn": full,
               "domain": full.partition(".")[2], "short": name.partition(".")[0]}
    call.out(f"{next((answer for option, answer in answers.items() if option in call), name)}\n")


@operand_tool("--all|-a --kernel-name|-s --nodename|-n --kernel-release|-r --kernel-version|-v --machine|-m "
              "--operating-system|-o", most=0)
async def uname(call: ToolCall) -> None:
    """Also arch."""
    kernel = kernel_of(sandboxed=call.context.is_sandboxed)
    asked = call.given.values or ("m" if call.name == "arch" else "s")
    every = {"s": "Linux", "n": call.context.hostname, "r": kernel.release, "v": kernel.build, "m": "x86_64",
             "o": "GNU/Linux"}
    call.out(" ".join(value for flag, value in every.items() if flag in asked or "a" in asked) + "\n")


@operand_tool("--bytes|-b --kibi|-k --mebi|-m --gibi|-g --human|-h", most=0)
async def free(call: ToolCall) -> None:
    """The memory of the whole machine, as in a real container."""
    shift = next((10 * at for at, flag in enumerate("bkmg") if flag in call), 10)
    total, used, first = call.context.hardware.memory_bytes, call.context.memory_in_use(), 7 if call.is_busybox else 8

    def shown(size: int) -> str:
        return str(size >> shift) if "h" not in call else call.human(size) + (
            "" if call.is_busybox else "i" if size >> 10 else "B"
        )

    left, about = max(0, total - used), (call.files.read("/proc/meminfo") or "").split()
    swap = int(about[about.index("SwapTotal:") + 1]) << 10 if "SwapTotal:" in about else 0
    rows = {"": ("total", "used", "free", "shared", "buff/cache", "available"),
            "Mem:": map(shown, (total, used, left, 0, 0, left)), "Swap:": map(shown, (swap, 0, swap))}
    call.out("".join(f"{name:<{first}}{''.join(f'{cell:>12}' for cell in row)}\n" for name, row in rows.items()))


@operand_tool(most=0)
async def uptime(call: ToolCall) -> None:
    days, minutes = divmod(int((call.files.read("/proc/uptime") or "0").partition(".")[0]) // 60, 24 * 60)
    span = f"{days} day{'s' * (days != 1)}, " * bool(days) + (
        f"{minutes} min" if minutes < 60 else f"{minutes // 60:2}:{minutes % 60:02}"
    )
    load = ", ".join((call.files.read("/proc/loadavg") or "").split()[:3])
    call.out(f" {shown_time(call.context.wall_ns(), '%H:%M:%S')} up {span},  0 users"
             + f",  load average: {load}" * bool(load) + "\n")


@operand_tool(most=0)
async def dmesg(call: ToolCall) -> None:
    """The kernel's messages: only a container with a kernel of its own may read them."""
    if call.context.is_sandboxed:
        call.out("[    0.000000] Starting gVisor...\n[    1.104329] Ready!\n")
    else:
        call.fail("the kernel's messages are not simulated; on a node, try journalctl -k"
                  if call.files.user.can("SYSLOG") else "klogctl: Operation not permitted")


@operand_tool("--all", most=0)
async def nproc(call: ToolCall) -> None:
    call.out(f"{(0 if 'all' in call else len(call.context.cpuset())) or call.context.hardware.cpus}\n")


@operand_tool(most=0)
async def lscpu(call: ToolCall) -> None:
    first, _, _ = (call.files.read("/proc/cpuinfo") or "").partition("\n\n")
    about = {name.strip(): value.strip() for name, _, value in (line.partition(":") for line in first.splitlines())}
    hardware = call.context.hardware
    cpus, nodes = hardware.cpus, hardware.numa_nodes
    rows = {
        "Architecture": "x86_64", "CPU op-mode(s)": "32-bit, 64-bit", "Byte Order": "Little Endian", "CPU(s)": cpus,
        "On-line CPU(s) list": f"0-{cpus - 1}", "Vendor ID": about.get("vendor_id", ""),
        "Model name": about.get("model name", ""), "Thread(s) per core": hardware.threads,
        "Core(s) per socket": hardware.cores // nodes, "Socket(s)": nodes,
        "Hypervisor vendor": "KVM", "Virtualization type": "full", "NUMA node(s)": nodes,
        **{f"NUMA node{node} CPU(s)": list_text(hardware.cpus_of(node)) for node in range(nodes)},
    }
    call.out("".join(f"{f'{name}:':<24} {value}\n" for name, value in rows.items()))


@operand_tool(least=1, most=1)
async def getconf(call: ToolCall) -> None:
    cpus = call.context.hardware.cpus
    known = {"_NPROCESSORS_ONLN": cpus, "_NPROCESSORS_CONF": cpus, "PAGESIZE": 4096, "PAGE_SIZE": 4096, "CLK_TCK": 100,
             "LONG_BIT": 64, "ARG_MAX": 2097152}
    if call.rest[0] not in known:
        raise UsageError(f"the variable {call.rest[0]} is unknown or not simulated")
    call.out(f"{known[call.rest[0]]}\n")


@operand_tool("-s", most=0)
async def tty(call: ToolCall) -> None:
    call.status = int(call.io.stdin.terminal is None)
    call.out("" if "s" in call else "not a tty\n" if call.status else "/dev/pts/0\n")


@operand_tool("-a")
async def stty(call: ToolCall) -> None:
    if (terminal := call.io.stdin.terminal) is None:
        call.fail("'standard input': Inappropriate ioctl for device")
    elif call.rest not in ([], ["size"]):
        raise UsageError("changing the terminal's settings is not simulated")
    else:
        width, height = terminal.size
        call.out(f"{height} {width}\n" if call.rest else f"speed 38400 baud; rows {height}; columns {width};\n")
