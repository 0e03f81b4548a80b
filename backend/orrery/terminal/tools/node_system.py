"""Commands for a Linux node's system: its swap, kernel parameters and modules, and the kubelet's program."""

from __future__ import annotations

import hashlib
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from itertools import pairwise

from orrery.kernel import localized
from orrery.node.containerd.host_root import KUBELET_PROGRAM
from orrery.node.containerd.machine import Machine
from orrery.node.containerd.machine_files import swap_table
from orrery.node.system import parameters, swap
from orrery.node.system.kubelet_package import installed_version
from orrery.terminal.command import Invocation
from orrery.terminal.context import InputError, ShellState
from orrery.userland.files.folders import partial_text
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError
from orrery.userland.tools.call import aligned

_MODULES = {"br_netfilter": 32768, "bridge": 421888, "nf_conntrack": 196608, "nf_nat": 61440, "overlay": 212992,
            "veth": 45056}  # that are loaded, with their bytes
_LEAST_SWAP = 10 * swap.PAGE_BYTES


@dataclass(frozen=True, slots=True)
class _Call:
    shell: ShellState
    machine: Machine
    options: ParsedOptions
    out: Callable[[str], object]
    problems: list[str]  # each is printed, and the command fails


def _swapon(call: _Call) -> None:
    machine, options = call.machine, call.options
    listed = [path for path in swap.listed_swaps(machine) if path not in machine.swaps] if "all" in options else []
    paths = [*listed, *map(call.shell.files.resolve, options.rest)]
    call.problems.extend(filter(None, [swap.swap_on(machine, path) for path in paths]))
    if "summary" in options:
        call.out(swap_table(machine) * bool(machine.swaps))
    elif machine.swaps and ("show" in options or not (paths or "all" in options)):
        swaps = enumerate(machine.swaps.items(), 2)
        rows = [(path, "file", _human(size), "0B", f"{-at:4}") for at, (path, size) in swaps]
        call.out(aligned([("NAME", "TYPE", "SIZE", "USED", "PRIO"), *rows], "<<>>"))


def _human(size: int) -> str:
    power = min(4, (size.bit_length() - 1) // 10)
    return f"{round(size / 1024**power, 1):g}{'BKMGT'[power]}"


def _swapoff(call: _Call) -> None:
    if "all" not in call.options and not call.options.rest:
        raise UsageError("bad usage: name a swap file, or use -a")
    files = call.shell.files
    for name in call.options.rest:
        if call.machine.swaps.pop(path := files.system.real(files.resolve(name)), None) is None:
            why = "Invalid argument" if files.system.exists(path) else "No such file or directory"
            call.problems.append(f"{name}: swapoff failed: {why}")
    if "all" in call.options:
        call.machine.swaps.clear()


def _mkswap(call: _Call) -> None:
    if len(call.options.rest) != 1:
        raise UsageError("usage: mkswap FILE")
    files, name = call.shell.files.system, call.options.rest[0]
    path = files.real(call.shell.files.resolve(name))
    size = files.size(path)
    if path.startswith(("/dev/", "/root/")) or call.machine.host.disk.exists(path):
        call.problems.append(f"swap in {name} is not simulated; make a file with fallocate -l 1G /swapfile")
    elif not files.exists(path):
        call.problems.append(f"cannot open {name}: No such file or directory")
    elif size < _LEAST_SWAP:
        call.problems.append(f"error: swap area needs to be at least {_LEAST_SWAP >> 10} KiB")
    elif path in call.machine.swaps:
        call.problems.append(f"error: {name} is mounted; will not make swapspace")
    elif problem := files.write(path, partial_text(swap.SIGNATURE, size)):
        call.problems.append(f"cannot open {name}: {problem}")
    else:
        usable, digest = size - swap.PAGE_BYTES, hashlib.sha256(ascii((call.machine.host.name, path)).encode())
        amount, digits = _human(usable), digest.hexdigest()
        uuid = "-".join(digits[a:b] for a, b in pairwise((0, 8, 12, 16, 20, 32)))
        call.out(f"Setting up swapspace version 1, size = {amount[:-1]} {amount[-1]}iB ({usable} bytes)\n"
                 f"no label, UUID={uuid}\n")


def _sysctl(call: _Call) -> None:
    machine, options = call.machine, call.options
    machine.every()  # forgets the values of an earlier boot
    paths = parameters.setting_files(machine) if "system" in options else (
        options.rest or [parameters.USUAL_FILE] if "load" in options else None
    )
    if paths is None and not options.rest and "all" not in options:
        raise UsageError("no variables specified")
    for path in paths or ():
        if (text := call.shell.files.text(path)) is None:
            call.problems.append(f'cannot open "{path}": No such file or directory')
        elif "system" in options and "quiet" not in options:
            call.out(f"* Applying {path} ...\n")
        for name, value in parameters.assignments(text or ""):
            _parameter(call, name, value)
    for word in (options.rest or parameters.parameters_of(machine)) if paths is None else ():
        name, equals, value = word.partition("=")
        _parameter(call, name.strip().replace("/", "."), value.strip() if equals else None)


def _parameter(call: _Call, name: str, new: str | None) -> None:
    value = parameters.parameters_of(call.machine).get(name) if new is None else new
    if new is not None and (problem := parameters.set_parameter(call.machine, name, new)):
        call.problems.append(problem)
    elif value is None:
        call.problems.append(f"the parameter {name} is unknown or not simulated")
    elif new is None or "quiet" not in call.options:
        call.out(f"{name} = " * ("values" not in call.options) + f"{value}\n")


def _lsmod(call: _Call) -> None:
    call.options.at_most(0)
    call.out("Module                  Size  Used by\n")
    call.out("".join(f"{name:<19} {size:>8}  1\n" for name, size in _MODULES.items()))


def _modprobe(call: _Call) -> None:
    if not call.options.rest:
        raise UsageError("missing parameters")
    call.problems.extend(
        f"{name} is not simulated; these modules are loaded: {', '.join(_MODULES)}"
        for name in call.options.rest if name.replace("-", "_") not in _MODULES
    )


def _kubelet(call: _Call) -> None:
    if "version" not in call.options or call.options.rest:
        raise UsageError("running it by hand is not simulated; use systemctl start kubelet, or kubelet --version")
    if version := installed_version(call.machine.host):
        call.out(f"Kubernetes {version}\n")
    else:
        call.problems.append(f"{KUBELET_PROGRAM}: No such file or directory")


_VERBOSE = ("swapon", "swapoff", "mkswap", "modprobe")


def _command(
    name: str, options: str, work: Callable[[_Call], None]
) -> Callable[[ShellState, Invocation], Awaitable[int]]:
    syntax = OptionSyntax(options, diagnostics="-v|--verbose" if name in _VERBOSE else "")

    async def run(shell: ShellState, invocation: Invocation) -> int:
        node = shell.services.pods.nodes.get(shell.host.name)
        if node is None or node.machine.system != "linux":
            raise InputError(shell.translated(localized(
                "{name}: this is not simulated on {host}, which is not a Linux node", name=name, host=shell.host.name,
            )))
        given = syntax.read([name, *invocation.arguments])
        given.report_diagnostics(invocation.stderr)
        call = _Call(shell, node.machine, given, invocation.stdout, [])
        work(call)
        for problem in call.problems:
            invocation.stderr(f"{name}: {problem}\n")
        return int(bool(call.problems))

    return run


NODE_COMMANDS = {name: _command(name, options, work) for name, options, work in (
    ("swapon", "-a|--all -s|--summary --show", _swapon), ("swapoff", "-a|--all", _swapoff), ("mkswap", "", _mkswap),
    ("sysctl", "-a|--all -n|--values -q|--quiet -w|--write -p|--load --system", _sysctl), ("lsmod", "", _lsmod),
    ("modprobe", "", _modprobe), ("kubelet", "--version", _kubelet),
)}
