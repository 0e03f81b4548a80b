"""docker: what Docker Engine knows on a node that has it. It knows no Pods: the adapter (dockershim, today cri-dockerd)
makes a pause container for each sandbox, and writes the Pod into the names of containers."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Sequence
from functools import reduce
from typing import Any, NamedTuple

from orrery.images.apps.pause import PAUSE
from orrery.kernel import RpcError, localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.workloads.runtimes import DOCKER, familiar
from orrery.node import cri
from orrery.node.containerd.log_files import precise_time
from orrery.node.containerd.machine import Machine
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.tools.containers import ago, call_runtime
from orrery.userland.image import parse_reference
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError, pattern_of
from orrery.userland.system.kernel import LINUX

VERBS = {
    "ps": OptionSyntax("-a|--all -q|--quiet --no-trunc -f|--filter="),
    "images": OptionSyntax("-q|--quiet --no-trunc", harmless="-a|--all"), "info": OptionSyntax(),
    "version": OptionSyntax(), "logs": OptionSyntax("-n|--tail= -t|--timestamps"),
    "inspect": OptionSyntax("-f|--format="),
}
_LONG_FORMS = {
    "container ls": "ps", "container ps": "ps", "image ls": "images", "system info": "info", "container logs": "logs",
    "container inspect": "inspect",
}
_FIELD = re.compile(r"\{\{\s*(json\s+)?((?:\.\w+)+|\.)\s*\}\}")
_NEVER = "0001-01-01T00:00:00Z"
_NO_DAEMON = "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n"
_PRODUCT, _API_VERSION = "Docker Engine - Community", "1.52"
_COMMAND_WIDTH = 20


class _Container(NamedTuple):
    """``state``: created, running or exited."""

    id: str
    image: str
    command: str
    created_ns: int
    state: str
    status: str
    name: str
    source: cri.ContainerStatus | cri.SandboxStatus


class _Engine(NamedTuple):
    machine: Machine
    containers: list[_Container]
    images: list[cri.Image]


async def docker(shell: ShellState, invocation: Invocation) -> int:
    host = invocation.process.host
    node = shell.services.pods.nodes.get(host.name)
    if node is None or DOCKER.process not in host.processes:
        invocation.stderr(shell.translated(localized(
            "docker: command not found. Docker is installed only on workers with 'runtime: docker'; on other nodes, "
            "use crictl.",
        )) + "\n")
        return 127
    words = invocation.arguments
    if words in (("-v",), ("--version",)):
        invocation.stdout(f"Docker version {DOCKER.version}\n")
        return 0
    long_form = _LONG_FORMS.get(" ".join(words[:2]))
    name = long_form or "".join(words[:1])
    if name not in VERBS:
        raise UsageError(f"command '{name}' is unknown or not simulated; supported: {', '.join(VERBS)}")
    options = VERBS[name].read(words[1:] if long_form else words)
    targets = options.rest
    options.at_most(len(targets) if name in _ON_CONTAINERS else 0)
    if name in _ON_CONTAINERS and not targets:
        raise UsageError(f"'docker {name}' requires the name or ID of a container")
    channel = invocation.process.dial(cri.address(host.name), protocol=cri.PROTOCOL)
    try:
        sandboxes = await call_runtime(channel, "ListPodSandbox")
        containers = await call_runtime(channel, "ListContainers")
        images = await call_runtime(channel, "ListImages")
    except RpcError:
        invocation.stderr(_NO_DAEMON)
        return 1
    finally:
        channel.close()
    every = [
        *(_pause_container(invocation, sandbox) for sandbox in sandboxes),
        *(_container(invocation, node.machine, container) for container in containers),
    ]
    engine = _Engine(node.machine, sorted(every, key=lambda each: -each.created_ns), images)
    if name in _COMMANDS:
        _COMMANDS[name](invocation, options, engine)
        return 0
    chosen = []
    for target in targets:
        found = [each for each in every if target and (each.name == target or each.id.startswith(target))]
        if len(found) != 1:
            problem = "multiple IDs found with provided prefix" if found else "No such container"
            invocation.stderr(f"Error response from daemon: {problem}: {target}\n")
            return 1
        chosen += found
    _ON_CONTAINERS[name](invocation, options, engine.machine, chosen)
    return 0


def complete(shell: ShellState, words: list[str], current: str) -> list[str]:
    return [] if words else [name for name in VERBS if name.startswith(current)]


def _name(container: str, pod: str, uid: str, attempt: int) -> str:
    namespace, _, name = pod.partition("/")
    return f"k8s_{container}_{name}_{namespace}_{uid}_{attempt}"


def _up(invocation: Invocation, since_ns: int) -> str:
    return f"Up {ago(invocation, since_ns).removesuffix(' ago')}"


def _pause_container(invocation: Invocation, sandbox: cri.SandboxStatus) -> _Container:
    is_up = sandbox.state == cri.SANDBOX_READY
    return _Container(
        sandbox.id, PAUSE, "/pause", sandbox.created_ns, "running" if is_up else "exited",
        _up(invocation, sandbox.created_ns) if is_up else "Exited (0)",
        _name("POD", sandbox.pod, sandbox.pod_uid, sandbox.attempt), sandbox,
    )


def _container(invocation: Invocation, machine: Machine, container: cri.ContainerStatus) -> _Container:
    """Its command is known only while it runs."""
    running = machine.running(container.id)
    status = {
        cri.RUNNING: _up(invocation, container.started_ns),
        cri.EXITED: f"Exited ({container.exit_code}) {ago(invocation, container.finished_ns)}",
    }.get(container.state, "Created")
    return _Container(
        container.id, familiar(container.image), " ".join(running.behaviour.argv) if running else "",
        container.created_ns, container.state.removeprefix("CONTAINER_").lower(), status,
        _name(container.name, container.pod, container.pod_uid, container.attempt), container,
    )


def _ps(invocation: Invocation, options: ParsedOptions, engine: _Engine) -> None:
    wanted: dict[str, list[str]] = {}
    for given in options.all("filter"):
        field, _, value = given.partition("=")
        if field not in ("name", "id", "status"):
            raise UsageError(f"invalid filter '{field}': the simulated filters are name, id, status")
        wanted.setdefault(field, []).append(value)
    kept = [
        each for each in engine.containers
        if each.state in wanted.get("status", [each.state if "all" in options else "running"])
        and any(pattern_of(part).search(each.name) for part in wanted.get("name", [""]))
        and each.id.startswith(tuple(wanted.get("id", [""])))
    ]
    whole = "no-trunc" in options
    rows = [
        (each.id if whole else each.id[:12], each.image, _quoted(each.command, whole=whole),
         ago(invocation, each.created_ns), each.status, "", each.name)
        for each in kept
    ]
    if "quiet" in options:
        invocation.stdout("".join(f"{row[0]}\n" for row in rows))
    else:
        _table(invocation, [("CONTAINER ID", "IMAGE", "COMMAND", "CREATED", "STATUS", "PORTS", "NAMES"), *rows])


def _quoted(command: str, *, whole: bool) -> str:
    line = command.replace("\n", "\\n")
    return f'"{line}"' if whole or len(line) <= _COMMAND_WIDTH else f'"{line[: _COMMAND_WIDTH - 1]}…"'


def _images(invocation: Invocation, options: ParsedOptions, engine: _Engine) -> None:
    rows = []
    for image in engine.images:
        reference, size = parse_reference(image.reference), image.size_bytes
        rows.append((
            familiar(f"{reference.registry}/{reference.repository}"), reference.tag or "<none>",
            image.image_id if "no-trunc" in options else image.image_id.removeprefix("sha256:")[:12],
            f"{size / 1e9:.3g}GB" if size >= 1e9 else f"{size / 1e6:.3g}MB" if size >= 1e6 else f"{size / 1e3:.3g}kB",
        ))
    if "quiet" in options:
        invocation.stdout("".join(f"{row[2]}\n" for row in sorted(rows)))
    else:
        _table(invocation, [("REPOSITORY", "TAG", "IMAGE ID", "SIZE"), *sorted(rows)])


def _info(invocation: Invocation, options: ParsedOptions, engine: _Engine) -> None:
    count, running = len(engine.containers), sum(each.state == "running" for each in engine.containers)
    invocation.stdout(
        f"Client: {_PRODUCT}\n Version:    {DOCKER.version}\n Context:    default\n\n"
        f"Server:\n Containers: {count}\n  Running: {running}\n  Paused: 0\n  Stopped: {count - running}\n"
        f" Images: {len(engine.images)}\n Server Version: {DOCKER.version}\n Storage Driver: overlay2\n"
        " Cgroup Driver: systemd\n Cgroup Version: 2\n Default Runtime: runc\n"
        f" Kernel Version: {LINUX.release}\n OSType: {engine.machine.system}\n CPUs: {engine.machine.hardware.cpus}\n"
        f" Name: {engine.machine.host.name}\n Live Restore Enabled: {str(not DOCKER.ends_containers).lower()}\n"
    )


def _version(invocation: Invocation, options: ParsedOptions, engine: _Engine) -> None:
    facts = {"Version:": DOCKER.version, "API version:": _API_VERSION, "OS/Arch:": f"{engine.machine.system}/amd64"}
    client, server = ("".join(f"{gap + name:<20}{value}\n" for name, value in facts.items()) for gap in (" ", "  "))
    invocation.stdout(f"Client: {_PRODUCT}\n{client}\nServer: {_PRODUCT}\n Engine:\n{server}")


def _logs(invocation: Invocation, options: ParsedOptions, machine: Machine, chosen: list[_Container]) -> None:
    tail, log = options.last("tail"), machine.log_of(chosen[0].id)
    if len(chosen) > 1:
        raise UsageError("'docker logs' requires 1 argument")
    if log is None:
        return
    lines = log.lines()
    if is_decimal(tail) and len(tail) < 10:  # anything else means all
        lines = lines[max(0, len(lines) - int(tail)) :]
    for at_ns, stream, line in log.with_streams(lines):
        write = invocation.stderr if stream == "stderr" else invocation.stdout
        write(f"{precise_time(at_ns)} {line}\n" if "timestamps" in options else f"{line}\n")


def _inspect(invocation: Invocation, options: ParsedOptions, machine: Machine, chosen: list[_Container]) -> None:
    documents = [_details(machine, each) for each in chosen]
    if options.last("format") in ("", "json"):
        invocation.stdout(json.dumps(documents, indent=None if "format" in options else 4) + "\n")
    else:
        invocation.stdout("".join(f"{_formatted(options.last('format'), each)}\n" for each in documents))


def _formatted(template: str, document: dict[str, Any]) -> str:
    """A Go template that only has fields."""

    def value(match: re.Match[str]) -> str:
        try:
            found: Any = reduce(lambda part, key: part[key], filter(None, match[2].split(".")), document)
        except (KeyError, TypeError):
            raise UsageError(f"template parsing error: map has no entry for {match[2]}") from None
        return found if isinstance(found, str) and not match[1] else json.dumps(found, separators=(",", ":"))

    if "{{" in _FIELD.sub("", template):
        raise UsageError("--format: only fields are simulated, such as {{.State.Status}} or {{json .Config}}")
    return _FIELD.sub(value, template)


def _details(machine: Machine, container: _Container) -> dict[str, Any]:
    """The main fields of ``docker inspect``. A Pod's containers join the network of its pause container."""
    source, running = container.source, machine.running(container.id)
    own = source if isinstance(source, cri.ContainerStatus) else None
    namespace, _, pod = source.pod.partition("/")
    argv = running.behaviour.argv if running and own else container.command.split()
    started_ns, finished_ns = (own.started_ns, own.finished_ns) if own else (source.created_ns, 0)
    labels = {
        "io.kubernetes.container.name": own.name if own else "POD",
        "io.kubernetes.docker.type": "container" if own else "podsandbox",
        "io.kubernetes.pod.name": pod, "io.kubernetes.pod.namespace": namespace,
        "io.kubernetes.pod.uid": source.pod_uid, **({"io.kubernetes.sandbox.id": own.sandbox_id} if own else {}),
    }
    return {
        "Id": container.id, "Created": precise_time(container.created_ns), "Path": "".join(argv[:1]),
        "Args": [*argv[1:]],
        "State": {
            "Status": container.state, "Running": container.state == "running",
            "OOMKilled": own is not None and own.reason == "OOMKilled", "ExitCode": own.exit_code if own else 0,
            "StartedAt": precise_time(started_ns) if started_ns else _NEVER,
            "FinishedAt": precise_time(finished_ns) if finished_ns else _NEVER,
        },
        **({"Image": own.image_id} if own else {}), "Name": f"/{container.name}", "RestartCount": 0,
        "HostConfig": {
            "LogConfig": {"Type": "json-file"}, "NetworkMode": f"container:{own.sandbox_id}" if own else "none",
            "RestartPolicy": {"Name": "no"},
        },
        "Config": {"Image": container.image, "Labels": labels},
    }


def _table(invocation: Invocation, rows: Sequence[Sequence[str]]) -> None:
    """Columns three wider than their widest cell, at least ten."""
    widths = [max(10, *(len(cell) + 3 for cell in column)) for column in zip(*rows, strict=True)]
    for row in rows:
        invocation.stdout("".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip() + "\n")


_COMMANDS: dict[str, Callable[[Invocation, ParsedOptions, _Engine], None]] = {
    "ps": _ps, "images": _images, "info": _info, "version": _version,
}
_ON_CONTAINERS: dict[str, Callable[[Invocation, ParsedOptions, Machine, list[_Container]], None]] = {
    "logs": _logs, "inspect": _inspect,
}
