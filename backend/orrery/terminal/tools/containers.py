"""crictl: talks to the container runtime of this host over CRI, as the kubelet does."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

import orjson

from orrery.kernel import SECOND, Channel, ConnectionRefused, RpcError, RpcFailure, localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.objects import dig
from orrery.machinery.workloads.runtimes import CONTAINERD, kind_on, runtime_of, socket_of
from orrery.node import cri
from orrery.node.containerd.cni_config import NOT_READY_MESSAGE, NOT_READY_REASON
from orrery.node.containerd.component_pods import ComponentPod, command_of
from orrery.node.containerd.log_files import log_paths
from orrery.node.containerd.machine import Machine
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.tools.container_logs import LOGS, print_log
from orrery.userland.image import digest_of, parse_reference
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError, pattern_of

SETTINGS = "/etc/crictl.yaml"
_VERBOSE = "-v|--verbose"
GLOBAL = OptionSyntax(
    "-r|--runtime-endpoint= -i|--image-endpoint=", harmless="-t|--timeout=", mixed=False,
    diagnostics="-D|--debug --enable-tracing",
)
VERBS = {
    "ps": OptionSyntax(
        "-a|--all -q|--quiet --name= --namespace= -p|--pod= -s|--state= --no-trunc --id= -l|--latest",
        diagnostics=_VERBOSE,
    ),
    "pods": OptionSyntax("-q|--quiet --name= --namespace= -s|--state= --no-trunc", diagnostics=_VERBOSE),
    "images": OptionSyntax("-q|--quiet --no-trunc", diagnostics=_VERBOSE),
    "pull": OptionSyntax(), "inspect": OptionSyntax("-o|--output="),
    "info": OptionSyntax("-o|--output="), "stop": OptionSyntax("-t|--timeout="), "version": OptionSyntax(),
    "logs": LOGS, "rm": OptionSyntax("-a|--all -f|--force"),
}


class _Runtime:
    """What the runtime lists, and the containers of a control plane's components. Its methods raise RpcError."""

    def __init__(self, channel: Channel, machine: Machine | None) -> None:
        self.channel, self.machine = channel, machine
        self._components = [*machine.components.values()] if machine else []

    async def containers(self) -> list[cri.ContainerStatus]:
        listed = await call_runtime(self.channel, "ListContainers")
        return [*listed, *(container for each in self._components for container in each.containers)]

    async def sandboxes(self) -> list[cri.SandboxStatus]:
        listed = await call_runtime(self.channel, "ListPodSandbox")
        return [*listed, *(each.sandbox for each in self._components if each.sandbox is not None)]

    async def images(self) -> list[cri.Image]:
        found = {image.reference: image for image in await call_runtime(self.channel, "ListImages")}
        for name in (name for each in self._components for name in each.images):
            size_bytes = self.machine.image(name).size_bytes if self.machine else 0
            found.setdefault(name, cri.Image(name, digest_of(parse_reference(name)), size_bytes))
        return [*found.values()]

    def component_of(self, container: cri.ContainerStatus) -> ComponentPod | None:
        return next((each for each in self._components if each.uid == container.pod_uid), None)

    async def find(self, invocation: Invocation, begin: str, purpose: str) -> cri.ContainerStatus | None:
        """The container whose ID begins so. Says why if there is none."""
        if not begin:
            raise UsageError("ID cannot be empty")
        found = [each for each in await self.containers() if each.id.startswith(begin)]
        if len(found) == 1:
            return found[0]
        why = "Unknown desc = multiple IDs found" if found else f'NotFound desc = container "{begin}" not found'
        invocation.stderr(f'FATA[0000] failed to {purpose} the container "{begin}": rpc error: code = {why}\n')
        return None

    async def stop(self, container: cri.ContainerStatus, timeout_s: int) -> None:
        if (component := self.component_of(container)) is None:
            body = {"container_id": container.id, "timeout_s": timeout_s}
            await self.channel.call("StopContainer", body, timeout_ns=(timeout_s + 10) * SECOND)
        elif container.state == cri.RUNNING:
            component.stop()


async def crictl(shell: ShellState, invocation: Invocation) -> int:
    before = GLOBAL.read(["crictl", *invocation.arguments])
    before.report_diagnostics(invocation.stderr)
    name = "images" if before.rest[:1] in (["image"], ["img"]) else "".join(before.rest[:1])
    if name not in VERBS:
        raise UsageError(f"command '{name}' is unknown or not simulated; supported: {', '.join(VERBS)}")
    options, runtime = VERBS[name].read(before.rest), runtime_of(invocation.process.host)
    options.report_diagnostics(invocation.stderr)
    options.at_most(len(options.rest) if name in ("stop", "rm") else int(name in ("pull", "inspect", "logs")))
    if options.last("output", "json") != "json":
        raise UsageError(f"output format {options.last('output')} is not simulated")
    for endpoint in _endpoints(shell, before):
        if runtime is not None and not endpoint.endswith(socket_of(runtime).removeprefix("/var")):
            raise UsageError(f"nothing listens on {endpoint}: the runtime is at unix://{socket_of(runtime)}")
    ask = {
        "ps": _ps, "pods": _pods, "images": _images, "info": _info, "inspect": _inspect, "pull": _pull, "stop": _stop,
        "version": _version, "logs": _logs, "rm": _rm,
    }[name]
    channel = invocation.process.dial(cri.address(invocation.process.host.name), protocol=cri.PROTOCOL)
    try:
        node = shell.services.pods.nodes.get(invocation.process.host.name)
        return await ask(invocation, options, _Runtime(channel, node.machine if node else None))
    except RpcError as error:
        if runtime is None:
            invocation.stderr(_no_runtime(shell) + "\n")
        else:
            why = kind_on(runtime.host).refusal if isinstance(error, ConnectionRefused) else error
            invocation.stderr(
                "FATA[0000] validate service connection: validate CRI v1 runtime API for endpoint "
                f'"unix://{socket_of(runtime)}": rpc error: code = Unavailable desc = {why}\n'
            )
        return 1
    finally:
        channel.close()


def _endpoints(shell: ShellState, options: ParsedOptions) -> Iterator[str]:
    """A flag overrides the file."""
    try:
        written = read_document((shell.files.text(SETTINGS) or "").strip() or "{}")
    except DocumentError as error:
        raise UsageError(f"load config file {SETTINGS}: {error}") from None
    for key in ("runtime-endpoint", "image-endpoint"):
        if endpoint := options.last(key) or (isinstance(written, dict) and written.get(key)):
            yield str(endpoint)


def _no_runtime(shell: ShellState) -> str:
    hosts = [host.name for host in shell.services.kernel.hosts.values() if runtime_of(host) is not None]
    if not hosts:
        return "crictl: no runtime"
    return shell.translated(localized(
        "crictl: {host} has no container runtime; try ssh {other}", host=shell.host.name, other=hosts[0],
    ))


async def call_runtime(channel: Channel, kind: str, **body: Any) -> Any:
    return await channel.call(kind, body, timeout_ns=2 * SECOND, quiet=True)


async def _ps(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    containers = await runtime.containers()
    sandboxes = await runtime.sandboxes()
    pods = {sandbox.id: sandbox for sandbox in sandboxes}
    state = _state(options, "created", "running", "exited", "unknown")
    state = state or ("" if "all" in options or "latest" in options else "running")
    name, namespace = pattern_of(options.last("name")), pattern_of(options.last("namespace"))
    kept = [
        c for c in sorted(containers, key=lambda c: -c.created_ns)
        if state in ("", c.state.removeprefix("CONTAINER_").lower()) and c.sandbox_id.startswith(options.last("pod"))
        and name.search(c.name) and namespace.search(c.pod.partition("/")[0]) and c.id.startswith(options.last("id"))
    ][: 1 if "latest" in options else None]
    if "quiet" in options:
        invocation.stdout("".join(f"{c.id}\n" for c in kept))
        return 0
    rows = [
        [
            _id(options, c.id),
            _id(options, c.image_id),
            ago(invocation, c.created_ns),
            c.state.removeprefix("CONTAINER_").capitalize(),
            c.name,
            str(c.attempt),
            _id(options, c.sandbox_id),
            c.pod.partition("/")[2],
            pods[c.sandbox_id].namespace if c.sandbox_id in pods else "",
        ]
        for c in kept
    ]
    _table(
        invocation, ["CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE"], rows
    )
    return 0


async def _pods(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    sandboxes = await runtime.sandboxes()
    state = _state(options, "ready", "notready")
    name, namespace = pattern_of(options.last("name")), pattern_of(options.last("namespace"))
    kept = [
        s for s in sorted(sandboxes, key=lambda s: -s.created_ns)
        if state in ("", s.state.removeprefix("SANDBOX_").lower()) and name.search(s.name)
        and namespace.search(s.namespace)
    ]
    if "quiet" in options:
        invocation.stdout("".join(f"{s.id}\n" for s in kept))
        return 0
    rows = [
        [
            _id(options, s.id),
            ago(invocation, s.created_ns),
            "Ready" if s.state == cri.SANDBOX_READY else "NotReady",
            s.name,
            s.namespace,
            str(s.attempt),
            "(default)",
        ]
        for s in kept
    ]
    _table(invocation, ["POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME"], rows)
    return 0


async def _images(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    images = sorted(await runtime.images(), key=lambda image: image.reference)
    if "quiet" in options:
        invocation.stdout("".join(f"{image.image_id}\n" for image in images))
        return 0
    rows = []
    for image in images:
        repository, _, tag = image.reference.rpartition(":")
        size = image.size_bytes / 1e6
        rows.append([repository, tag, _id(options, image.image_id), f"{size:.3g}MB"])
    _table(invocation, ["IMAGE", "TAG", "IMAGE ID", "SIZE"], rows)
    return 0


async def _pull(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    await call_runtime(runtime.channel, "Status")  # fails if the runtime is down
    images, out, err = options.rest, invocation.stdout, invocation.stderr
    if not images or not images[0]:
        err("FATA[0000] image name cannot be empty\n")
        return 1
    try:
        parse_reference(images[0])
        reply = await runtime.channel.call("PullImage", {"image": images[0]}, timeout_ns=None)
    except ValueError as error:
        err(f'FATA[0000] pulling image: failed to parse image reference "{images[0]}": {error}\n')
        return 1
    except RpcFailure as failure:
        err(f"FATA[0000] pulling image: rpc error: code = {failure.code} desc = {failure.message}\n")
        return 1
    out(f"Image is up to date for {reply['image_ref']}\n")
    return 0


async def _info(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    status = await call_runtime(runtime.channel, "Status")
    reason, message = ("", "") if status["network_ready"] else (NOT_READY_REASON, NOT_READY_MESSAGE)
    conditions = [
        {"type": "RuntimeReady", "status": status["runtime_ready"], "reason": "", "message": ""},
        {"type": "NetworkReady", "status": status["network_ready"], "reason": reason, "message": message},
    ]
    document = {"status": {"conditions": conditions}}
    invocation.stdout(orjson.dumps(document, option=orjson.OPT_INDENT_2).decode() + "\n")
    return 0


async def _version(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    await call_runtime(runtime.channel, "Status")  # fails if the runtime is down
    invocation.stdout(kind_on(invocation.process.host).version_text)
    return 0


async def _inspect(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    found = await runtime.find(invocation, "".join(options.rest), "get the status of")
    if found is None:
        return 1
    namespace, _, pod = found.pod.partition("/")
    status = {
        "id": found.id, "metadata": {"attempt": found.attempt, "name": found.name}, "state": found.state,
        "createdAt": found.created_ns, "startedAt": found.started_ns, "finishedAt": found.finished_ns,
        "exitCode": found.exit_code, "image": {"image": found.image}, "imageRef": found.image_id,
        "reason": found.reason, "message": found.message,
        "labels": {
            "io.kubernetes.container.name": found.name, "io.kubernetes.pod.name": pod,
            "io.kubernetes.pod.namespace": namespace, "io.kubernetes.pod.uid": found.pod_uid,
        },
        "logPath": log_paths(namespace, pod, found.pod_uid, found.name, found.attempt, found.id)[0],
    }
    info: dict[str, object] = {"sandboxID": found.sandbox_id}
    if kind_on(invocation.process.host) is CONTAINERD:
        handlers = [each.handler for each in await runtime.sandboxes() if each.id == found.sandbox_id]
        info["runtimeType"] = "io.containerd.runsc.v1" if handlers == ["runsc"] else "io.containerd.runc.v2"
    if (component := runtime.component_of(found)) is not None:
        info["runtimeSpec"] = {"process": {"args": command_of(component.container)}}
        volumes = {each["name"]: dig(each, "hostPath", "path") for each in dig(component.pod, "spec", "volumes") or ()}
        status["mounts"] = [
            {"containerPath": one["mountPath"], "hostPath": volumes[one["name"]], "readonly": bool(one.get("readOnly"))}
            for one in component.container.get("volumeMounts") or ()
        ]
    invocation.stdout(orjson.dumps({"info": info, "status": status}, option=orjson.OPT_INDENT_2).decode() + "\n")
    return 0


async def _logs(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    found = await runtime.find(invocation, "".join(options.rest), "get the logs of")
    if found is None:
        return 1
    wanted = found.pod_uid, found.name, found.attempt - ("previous" in options)
    own = [each.id for each in await runtime.containers() if (each.pod_uid, each.name, each.attempt) == wanted]
    log = runtime.machine.log_of(own[-1]) if own and runtime.machine else None
    if log is not None:
        await print_log(invocation, options, log)
    elif "previous" in options:
        invocation.stderr(f"FATA[0000] previous terminated container {found.name} not found\n")
        return 1
    return 0


async def _stop(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    """Kills containers, after SIGTERM and ``--timeout`` seconds if that is given."""
    timeout = options.last("timeout") or "0"
    if not is_decimal(timeout) or len(timeout) > 6:
        raise UsageError(f'invalid value "{timeout}" for flag -timeout: parse error')
    for wanted in options.rest or [""]:
        if (found := await runtime.find(invocation, wanted, "stop")) is None:
            return 1
        await runtime.stop(found, int(timeout))
        invocation.stdout(f"{wanted}\n")
    return 0


async def _rm(invocation: Invocation, options: ParsedOptions, runtime: _Runtime) -> int:
    code = 0
    for wanted in [each.id for each in await runtime.containers()] if "all" in options else options.rest or [""]:
        found = await runtime.find(invocation, wanted, "remove")
        if found is None or (found.state == cri.RUNNING and "force" not in options):
            invocation.stderr(f'ERRO[0000] container "{wanted}" is running, please stop it first\n' * bool(found))
            code = 1
            continue
        await runtime.stop(found, 0)
        if (component := runtime.component_of(found)) is not None:
            component.remove(found.id)
        else:
            await call_runtime(runtime.channel, "RemoveContainer", container_id=found.id)
        invocation.stdout(f"{wanted}\n")
    return code


def _id(options: ParsedOptions, whole: str) -> str:
    return whole if "no-trunc" in options else whole.removeprefix("sha256:")[:13]


def _state(options: ParsedOptions, *known: str) -> str:
    if options.last("state").lower() not in ("", *known):
        raise UsageError(f"--state should be one of {', '.join(known)}")
    return options.last("state").lower()


def ago(invocation: Invocation, then_ns: int) -> str:
    """An age as crictl prints it (go-units HumanDuration)."""
    seconds = max(0, invocation.process.wall_ns() - then_ns) // SECOND
    if seconds < 1:
        return "Less than a second ago"
    if seconds < 60:
        return f"{seconds} second{'s' if seconds > 1 else ''} ago"
    if seconds < 120:
        return "About a minute ago"
    if seconds < 3600:
        return f"{seconds // 60} minutes ago"
    return (
        "About an hour ago"
        if seconds < 7200
        else f"{seconds // 3600} hours ago"
        if seconds < 172800
        else f"{seconds // 86400} days ago"
    )


def _table(invocation: Invocation, header: Sequence[str], rows: list[list[str]]) -> None:
    """Columns four wider than their widest cell, at least twenty."""
    widths = [max(20, *(len(row[i]) + 4 for row in [list(header), *rows])) for i in range(len(header))]
    for row in [list(header), *rows]:
        invocation.stdout("".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip() + "\n")
