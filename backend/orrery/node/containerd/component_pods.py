"""The containers of a control plane's components. Each is a process of the host that keeps its name, such as
``cp-1/etcd``, whichever Pod it belongs to. Like other containers they outlive the kubelet and the runtime."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, NoReturn

from orrery.client.process_usage import process_memory_bytes
from orrery.kernel import SECOND, Process, localized
from orrery.machinery import quantity
from orrery.machinery.objects import dig, key_of, name_of, namespace_of, uid_of
from orrery.machinery.workloads.image_references import parse_reference
from orrery.machinery.workloads.runtimes import kind_on
from orrery.node import cri
from orrery.node.commands import missing
from orrery.node.containerd.log import Log
from orrery.node.containerd.log_files import LogFiles, log_paths
from orrery.node.runtime_errors import start_failure
from orrery.userland.image import digest_of

Spec = Mapping[str, Any]
CREATING = "ContainerCreating"
KILLED = 137
_LOST_POWER = 255
_MAX_IMAGES = 10
_KEPT = 2  # containers of one Pod: the newest, and the one before
MANIFEST_REMOVED = localized("its manifest was removed")
_CHANGED = localized("its manifest was changed")
_NOT_CREATED = localized("its container cannot be created")
_STOPPED = localized("its container was stopped")


def command_of(container: Spec) -> list[str]:
    return [*(container.get("command") or ()), *(container.get("args") or ())]


def runs_program(container: Spec, name: str) -> bool:
    return command_of(container)[:1] in ([name], [f"/usr/local/bin/{name}"])


class ComponentPod:
    """One component's static Pod. ``pod`` None: it has no manifest. ``containers``: oldest first. ``obstacle``: the
    reason and message of a container that cannot be created. ``mount_problem`` says why a hostPath of a type cannot be
    mounted. ``images``: those that the node has for it."""

    def __init__(self, process: Process, logs: LogFiles, mount_problem: Callable[[str, str], str]) -> None:
        self.images: dict[str, None] = {}
        self.process = process
        self.name = process.name
        self.mount_problem = mount_problem
        self.pod: Spec | None = None
        self.container: Spec = {}
        self.sandbox: cri.SandboxStatus | None = None
        self.containers: list[cri.ContainerStatus] = []
        self.obstacle: tuple[str, str] | None = None
        self.is_rejected = False  # by the kubelet's admission
        self.has_started = self.is_ready = False  # by its probes
        self.attempt = -1
        self.failed_starts = 0  # while a fault keeps the process down
        self.ended_ns = 0
        self.pause_ns = 0  # the back-off after the present container
        self._logs = logs
        self._exit: tuple[int, str, str] | None = None
        self._is_held = False  # kept down only because it has no manifest
        process.on_end = self._ended
        process.starts_at_boot = lambda: False  # the kubelet starts it

    @property
    def uid(self) -> str:
        return uid_of(self.pod or {})

    @property
    def image(self) -> str:
        return str(self.container.get("image", ""))

    def assign(self, pod: Spec | None) -> None:
        """Ends the present Pod and removes its containers. The next one waits for the kubelet."""
        process = self.process
        if pod is None and not process.kept_down:
            self._is_held = process.kept_down = process.is_stopped_on_purpose = True
        elif pod is not None and self._is_held:
            self._is_held = process.kept_down = process.is_stopped_on_purpose = False
        if self.pod is not None:
            process.end(MANIFEST_REMOVED if pod is None else _CHANGED)
        for each in [*self.containers]:
            self.remove(each.id)
        listed = dig(pod or {}, "spec", "containers") or ()
        own = [each for each in listed if each["name"] == self.name or runs_program(each, self.name)]
        self.pod, self.container, self.sandbox = pod, next(iter(own or listed), {}), None
        self.obstacle, self.is_rejected = (CREATING, ""), False
        self.attempt, self.failed_starts, self.pause_ns = -1, 0, 0

    def create_sandbox(self) -> cri.SandboxStatus:
        pod, host = self.pod or {}, self.process.host
        self.sandbox = self.sandbox or cri.SandboxStatus(
            self._new_id(), self.uid, namespace_of(pod), name_of(pod), 0, cri.SANDBOX_READY, host.wall_ns(), host.ip
        )
        return self.sandbox

    def _new_id(self) -> str:
        return self.process.kernel.stream(f"static-pod/{self.process.id}").hex(64)

    async def begin(self) -> None:
        """The first step of the process. It returns only if the component's program can run."""
        process, pod = self.process, self.pod
        if pod is None or self.obstacle is not None:
            self._is_held = process.kept_down = process.is_stopped_on_purpose = pod is None
            await self._end_soon(MANIFEST_REMOVED if pod is None else _NOT_CREATED)
        self.attempt += max(1, self.failed_starts)
        self.failed_starts, self.has_started, self.is_ready = 0, False, False
        image, now_ns, kind = parse_reference(self.image), process.wall_ns(), kind_on(process.host)
        status = cri.ContainerStatus(
            self._new_id(), self.create_sandbox().id, self.uid, key_of(pod), self.container["name"], self.attempt,
            str(image), digest_of(image), cri.RUNNING, now_ns, now_ns, runtime=kind.scheme, written_image=self.image,
        )
        self.containers.append(status)
        self.images = dict.fromkeys([*{**self.images, status.image: None}][:_MAX_IMAGES])
        for old in self.containers[:-_KEPT]:
            self.remove(old.id)
        process.output.clear()
        paths = log_paths(namespace_of(pod), name_of(pod), self.uid, status.name, self.attempt, status.id)
        self._logs.keep(status.id, Log(process.host, process=process, only_errors=True), paths)
        if image.repository.rpartition("/")[2] != self.name or not runs_program(self.container, self.name):
            problem = missing(command_of(self.container))
            await self.fail(problem, *start_failure(kind, problem))
        if 0 < quantity.units(dig(self.container, "resources", "limits", "memory", default="0")) < (
            process_memory_bytes(self.name)
        ):
            await self.fail("OOMKilled", KILLED, "OOMKilled")

    async def fail(self, problem: str, code: int, reason: str = "Error", message: str = "") -> NoReturn:
        """Ends the container from within. The kubelet starts the next one."""
        self._exit = code, reason, message
        await self._end_soon(problem, self.process.now_ns + max(self.pause_ns, SECOND))

    async def _end_soon(self, reason: str, restart_ns: int = 0) -> NoReturn:
        self.process.call_later(0, lambda: self.process.end(reason, restart_ns=restart_ns))
        while True:
            await self.process.event().wait()

    def stop(self, why: str = _STOPPED) -> None:
        """Kills the container. The kubelet starts the next one."""
        if self.process.alive:
            self._exit = KILLED, "Error", ""
            self.process.end(why)

    def remove(self, container_id: str) -> None:
        self.containers = [each for each in self.containers if each.id != container_id]
        self._logs.remove(container_id)

    def _ended(self, why: str) -> None:
        process, known, self._exit = self.process, self._exit, None
        self.has_started = self.is_ready = False
        if not self.containers or self.containers[-1].state != cri.RUNNING:
            return
        usual = KILLED if process.kept_down or why == "restarted" else 1
        code, reason, message = known or ((usual, "Error", "") if process.host.up else (_LOST_POWER, "Unknown", ""))
        self.ended_ns = process.now_ns
        last = self.containers[-1] = replace(
            self.containers[-1], state=cri.EXITED, exit_code=code, reason=reason, message=message,
            finished_ns=process.wall_ns(),
        )
        if (log := self._logs.get(last.id)) is not None:
            lines, log.process, log.ended_ns = log.lines(), None, last.finished_ns
            for at_ns, line in lines:
                log.write(f"{line}\n", at_ns)
