"""The processes that programs in a container see: their own, those of the Pod, or those of the whole node."""

from __future__ import annotations

from orrery.client.process_usage import process_cpu_ns
from orrery.kernel import SECOND
from orrery.machinery.workloads.runtimes import kind_on
from orrery.node.containerd.machine_state import MachineState
from orrery.node.containerd.running import Running
from orrery.userland.files.identity import Identity
from orrery.userland.files.users import account, identity
from orrery.userland.shell.context import VisibleProcess

_STEP = 7  # between the process numbers of containers that share them


def title_of(running: Running, argv: tuple[str, ...]) -> str:
    """What a main program's command line is called after its start."""
    command = " ".join(argv)
    return dict(running.image.imitation.titles).get(command, command)


def main_user(running: Running) -> Identity:
    """Who a container's main program runs as."""
    files, name = running.interior.files, running.behaviour.user
    who = account(files, name) if name and files.user.uid == 0 else None
    return files.user if who is None else identity(files, who)


def visible_processes(machine: MachineState, running: Running) -> list[VisibleProcess]:
    """What ``ps`` lists in a container."""
    shares = running.interior.processes
    if shares == "container":
        return _of(running, 1)
    containers = machine.every() if shares == "node" else machine.answering(running.pod_uid)
    if not kind_on(machine.host).always_pauses:
        shared = {each.pod_uid for each in containers if each.interior.processes == "pod"}
        containers = [each for each in containers if each.launch.container or each.pod_uid in shared]
    first = 1
    found: list[VisibleProcess] = []
    if shares == "node":
        host = machine.host
        system = [process for process in host.processes.values() if process.alive and process.supervised]
        found = [VisibleProcess(1, 0, 0, "/sbin/init")] + [
            VisibleProcess(100 * at, 0, process_cpu_ns(host, process.name) // SECOND, f"/usr/bin/{process.name}")
            for at, process in enumerate(system, start=1)
        ]
        first = 100 * len(system) + 200
    shown = (_of(each, first + _STEP * at, on_node=shares == "node") for at, each in enumerate(containers))
    return sorted([*found, *(process for processes in shown for process in processes)], key=lambda each: each.pid)


def container_processes(containers: list[Running], first: int) -> list[VisibleProcess]:
    """Their programs as the node sees them, with numbers from ``first`` on."""
    return [each for at, one in enumerate(containers) for each in _of(one, first + _STEP * at, on_node=True)]


def replace_worker(machine: MachineState, running: Running) -> None:
    """What a server with a worker does on SIGHUP. The new one has the highest number, which no container gets."""
    seen = visible_processes(machine, running)
    own = [each.pid for each in seen if each.container == running.id]
    if len(own) > 1:
        running.worker_after = ((seen[-1].pid - own[0]) // _STEP + 1) * _STEP + 1


def _of(running: Running, number: int, *, on_node: bool = False) -> list[VisibleProcess]:
    """A container's main program, the server that this has started, and its worker."""
    if not running.launch.container:
        return [VisibleProcess(number, int(running.image.user or 0), 0, " ".join(running.behaviour.argv))]
    now_ns = running.host.kernel.now_ns
    main = VisibleProcess(
        number, (running.interior.first_id if on_node else 0) + main_user(running).uid,
        running.meter.cpu_ns(now_ns) // SECOND, title_of(running, running.behaviour.argv), running.memory_bytes(),
        running.host.wall_ns() - now_ns + running.started_ns, running.id,
    )
    found, imitation = [main], running.image.imitation
    if running.child is not None:
        found = [main._replace(command=" ".join(running.child.parent.argv), cpu_s=0, memory_bytes=0)]
        found.append(main := main._replace(pid=number + 1, parent=number))
    if imitation.worker is None or main.command not in dict(imitation.titles).values():
        return found
    title, user = imitation.worker
    uid = main.uid + (0 if running.interior.files.user.uid else user)
    worker = number + (running.worker_after or _STEP - 1)
    return [*found, main._replace(pid=worker, uid=uid, cpu_s=0, command=title, parent=main.pid)]
