"""What the tools of the terminal learn about their host: its processes, ports, memory and disk."""

from __future__ import annotations

from orrery.client.process_usage import process_cpu_ns, process_memory_bytes
from orrery.images.addons.kube_proxy import NAME as PROXY
from orrery.kernel import SECOND, Host
from orrery.node.containerd.component_pods import command_of
from orrery.node.containerd.machine import Machine
from orrery.node.containerd.process_list import container_processes
from orrery.node.containerd.running import Running
from orrery.node.system.systemd import KUBELET, Systemd
from orrery.node.traffic.fetch import FORWARDER
from orrery.node.usage import system_load
from orrery.terminal.context import TerminalServices
from orrery.terminal.journal import DESCRIPTIONS
from orrery.userland.network import TcpSocket
from orrery.userland.options import UsageError
from orrery.userland.shell.context import Context, VisibleProcess
from orrery.userland.system.hardware import Hardware

_FIRST_OF_CONTAINERS = 1_000_000  # above the numbers of the host's own processes


def _proxy(machine: Machine | None) -> Running | None:
    """The container that stands for the host's process kube-proxy."""
    containers = machine.every() if machine else []
    return next((each for each in containers if each.behaviour.program[:1] == (PROXY,)), None)


def _in_containers(machine: Machine | None) -> list[VisibleProcess]:
    proxy, containers = _proxy(machine), machine.every() if machine else []
    return container_processes([each for each in containers if each is not proxy], _FIRST_OF_CONTAINERS)


def container_sockets(services: TerminalServices, host: Host) -> list[TcpSocket]:
    """The ports of the containers in the host's network."""
    machine = node.machine if (node := services.pods.nodes.get(host.name)) is not None else None
    first = {each.container: each for each in reversed(_in_containers(machine))}
    return [
        TcpSocket(f"0.0.0.0:{port}", first[each.id].command.partition(" ")[0].rpartition("/")[2], first[each.id].pid)
        for each in (machine.at(host.ip) if machine else ()) if each.id in first
        for port in each.ports if port not in host.listeners
    ]


def describe_host(context: Context, services: TerminalServices, host: Host) -> None:
    """Gives a context the values of a host."""
    machine = node.machine if (node := services.pods.nodes.get(host.name)) is not None else None

    def command(name: str) -> str:
        if name == PROXY and (container := _proxy(machine)) is not None:
            return " ".join(container.behaviour.argv)
        if machine and name in machine.components:
            return " ".join(command_of(machine.components[name].container)) or name
        has_unit = name == KUBELET and machine is not None and machine.system == "linux"
        return " ".join(machine.parts[Systemd].command) if machine and has_unit else name

    def processes() -> list[VisibleProcess]:
        begin_ns, containers = host.wall_ns() - host.kernel.now_ns, machine.every() if machine else []
        inside = {each.process.name for each in containers if each.process is not None}  # listed with their container
        return sorted([
            VisibleProcess(services.journal.pid(host.name, name), 0, process_cpu_ns(host, name) // SECOND,
                           command(name), process_memory_bytes(name), begin_ns + each.started_ns,
                           is_stopped=each.state == "hung")
            for name, each in host.processes.items()
            if each.alive and not name.startswith(FORWARDER) and name not in inside
        ]) + _in_containers(machine)

    def signal(name: str, pid: int) -> None:
        found = next((each for each in processes() if each.pid == pid), None)
        own = next((each for each in DESCRIPTIONS if found and found.command == command(each)), "")
        if found and found.container and machine:
            machine.signal(found.container, name, is_first=name != "KILL", to_server=bool(found.parent))
        elif own and name in ("TERM", "INT", "KILL"):
            host.kernel.faults.apply("restart-process", component=host.processes[own].id)
        elif found:
            raise UsageError(f"SIG{name} for {found.command} is not simulated")

    context.processes, context.signal, context.ip6 = processes, signal, " ".join(host.ips[1:])
    if machine is not None:
        context.profiles, context.hardware = machine.profiles, machine.hardware
        context.memory_in_use, context.disk_in_use = machine.memory_bytes, machine.disk_used_bytes
    else:
        context.hardware = Hardware(disk_bytes=host.disk.profile.capacity_bytes)
        context.memory_in_use = lambda: system_load(host).memory_bytes
        context.disk_in_use = lambda: host.disk.used_bytes
