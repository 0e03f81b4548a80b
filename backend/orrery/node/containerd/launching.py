"""Works out what a container will run, and whether its program can begin."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.workloads.runtimes import RuntimeKind
from orrery.node.behaviour import behaviour_of, failing
from orrery.node.commands import forbidden, missing
from orrery.node.containerd.confinement import confinement_of
from orrery.node.containerd.contents import ContainerContents, contents_of
from orrery.node.containerd.inside import context
from orrery.node.containerd.machine import Machine, Running
from orrery.node.cri import ContainerStatus, SandboxStatus
from orrery.node.startup import port_problem, startup_problem
from orrery.userland.container_image import ContainerImage
from orrery.userland.image import parse_reference
from orrery.userland.program import Behaviour, Launch
from orrery.userland.resolver import HOSTS
from orrery.userland.shell.interpreter import Shell


class LaunchPlan(NamedTuple):
    """``problem``: runc's message if the program cannot begin."""

    behaviour: Behaviour
    launch: Launch
    interior: ContainerContents
    problem: str


def plan_launch(
    machine: Machine, kind: RuntimeKind, sandbox: SandboxStatus, container: ContainerStatus,
    config: Mapping[str, Any], profile: ContainerImage,
) -> LaunchPlan:
    """``config``: the CreateContainer request. Raises RpcFailure if a security profile does not exist."""
    confinement = confinement_of(machine.profiles, machine.host_file, config.get("security") or {}, kind.apparmor)
    interior = contents_of(
        config, profile, sandbox, machine.folders, machine.hardware, machine.namespaces, confinement,
        machine.kernel_files,
    )
    if sandbox.ip == machine.host.ip and (written := machine.host.disk.read(HOSTS)) is not None:
        etc = machine.namespaces.of(sandbox.id).etc
        etc[HOSTS] = f"{etc.get(HOSTS, '')}{text_of(written)}"
    if machine.system == "windows":
        interior.environment = {**_of_windows(config, profile, interior.hostname), **interior.environment}
    behaviour = behaviour_of(
        interior.image, tuple(config["command"]), tuple(config["args"]), interior.ports, interior.environment,
        interior.files, machine.images.executables,
    )
    last_words = "" if behaviour.runs or behaviour.program else startup_problem(profile, interior.files, behaviour)
    if not last_words and not behaviour.runs and not behaviour.program:
        others = [(each.interior.image, each.behaviour) for each in machine.every() if each.ip == sandbox.ip]
        last_words = port_problem(profile, behaviour.ports or (), others)
    if last_words:
        behaviour = failing(behaviour, last_words)
    launch = Launch(
        behaviour.program[1:], sandbox.namespace, sandbox.name, container.name,
        str(config.get("account", "default")), container.image, dict(config.get("files") or ()),
        environment=interior.environment, parts=machine.parts,
        tag=interior.image.tag or parse_reference(container.image).tag,
    )
    problem = ""
    if "execve" in confinement.blocked:
        problem = f'exec: "{(behaviour.argv or ("",))[0]}": operation not permitted'
    elif behaviour.runs:
        unborn = Running(machine.host, container.id, "", sandbox.ip, behaviour, launch, interior)
        problem = _exec_problem(machine, unborn)
    return LaunchPlan(behaviour, launch, interior, problem)


def _of_windows(config: Mapping[str, Any], image: ContainerImage, hostname: str) -> dict[str, str]:
    """The variables that Windows sets. Without ``runAsUserName``, the user is the image's."""
    user = str((config.get("security") or {}).get("windows_user") or image.windows_user)
    return {"COMPUTERNAME": hostname.upper()[:15], "OS": "Windows_NT", "USERNAME": user.rpartition("\\")[2]}


def _exec_problem(machine: Machine, unborn: Running) -> str:
    """runc's message if the image does not contain the container's program, or it may not run."""
    argv, files = unborn.behaviour.argv, unborn.interior.files
    if argv and "/" in argv[0] and files.read(argv[0]) is not None and not files.can_run(argv[0]):
        return forbidden(argv)
    return "" if argv and Shell(context(machine, unborn), {}).has(argv[0], alone=True) else missing(argv)
