"""The kernel parameters of a node, and the files that set them at a boot."""

from __future__ import annotations

from orrery.node.containerd.host_root import HOST
from orrery.node.containerd.machine_files import fixed_parameters, parameter_files
from orrery.node.containerd.machine_state import MachineState
from orrery.node.system.node_files import read_file
from orrery.userland.system.kernel_parameters import accepts

USUAL_FILE = "/etc/sysctl.conf"


def parameters_of(machine: MachineState) -> dict[str, str]:
    """By name."""
    return {path[1:].replace("/", "."): text.strip() for path, text in sorted(parameter_files(machine).items())}


def set_parameter(machine: MachineState, name: str, value: str) -> str:
    """Returns sysctl's error, or ""."""
    now, path = parameters_of(machine).get(name), f"/{name.replace('.', '/')}"
    if now is None:
        return f"the parameter {name} is unknown or not simulated"
    if path in fixed_parameters(machine):
        return "" if value == now else f"setting {name} to anything other than {now} is not simulated"
    if not value or len(value) > 200 or not accepts(name, value):
        return f'setting key "{name}": Invalid argument'
    if path.startswith("/net/"):
        machine.namespaces.host.network[path.removeprefix("/net")] = f"{value}\n"
    else:
        machine.namespaces.kernel[path] = f"{value}\n"
    return ""


def setting_files(machine: MachineState) -> list[str]:
    """In the order in which they apply."""
    paths = {*machine.folders.get(HOST, ()), *machine.host.disk.list("/etc/sysctl.d/")}
    own = sorted(path for path in paths if path.startswith("/etc/sysctl.d/") and path.endswith(".conf"))
    return own + [USUAL_FILE] * (read_file(machine, USUAL_FILE) is not None)


def assignments(text: str) -> list[tuple[str, str]]:
    """Names and values in such a file."""
    lines = (line.strip().partition("=") for line in text.splitlines())
    return [(name.strip().replace("/", "."), value.strip()) for name, _, value in lines if name[:1] not in "#;"]
