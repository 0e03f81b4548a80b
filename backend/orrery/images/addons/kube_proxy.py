"""kube-proxy's image. Its container does not run a program of its own: it starts and ends the node's process
``kube-proxy``, which keeps its id from Pod to Pod, so that faults and pictures can name it."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from orrery.client import ApiClient
from orrery.images.building import program_image
from orrery.kernel import SECOND, Event, Process, RpcError, localized, sleep
from orrery.machinery.objects import controller_of, namespace_of
from orrery.machinery.resources import CONFIGMAPS
from orrery.machinery.wire import StatusError
from orrery.node.containerd.inside import SIGKILL_CODE
from orrery.node.containerd.machine import Machine
from orrery.node.ignored import ignored_line, report_ignored, shown_names
from orrery.node.proxy import KubeProxy
from orrery.node.proxy.command_line import CONFIG_MAP, FOLDER, ProxySettings, ProxyStartError, read_settings
from orrery.node.proxy.health import METRICS_PORT
from orrery.userland.container_image import Executable
from orrery.userland.image import parse_reference
from orrery.userland.program import Launch

NAME = "kube-proxy"
REPOSITORY = f"registry.k8s.io/{NAME}"
_CHECK_NS = 5 * SECOND
_NO_CONTAINER = localized("its container has exited")
_NO_POD = localized("it has no Pod on this node")
_FAILED = localized("it could not start")

Make = Callable[[Process, ApiClient, ProxySettings], KubeProxy]


def is_proxy_pod(pod: Mapping[str, Any]) -> bool:
    """Whether a Pod belongs to kube-proxy's DaemonSet. It is drawn as the node's component, not as a Pod."""
    owner = controller_of(pod) or {}
    return (namespace_of(pod), owner.get("kind"), owner.get("name")) == ("kube-system", "DaemonSet", NAME)


class ProxyProcess:
    """The process ``kube-proxy`` of one node. When the cluster boots, it starts with the ``usual`` settings, and the
    first container takes it over. A node that never has such a container, like one with Windows, keeps it that way."""

    def __init__(self, machine: Machine, usual: ProxySettings, make: Make) -> None:
        self._machine = machine
        self._usual = self._settings = usual
        self._make = make
        self._launch: Launch | None = None  # of the last container
        self._ended: Event | None = None  # for the container that runs
        self._has_read = True  # the settings are new
        self._process = machine.host.add_process(NAME, self._main)
        self._process.on_end = self._tell_container

    def _tell_container(self, reason: str) -> None:
        if self._ended is not None:
            self._ended.set()

    async def _main(self, process: Process) -> None:
        is_by_hand, self._has_read, process.awaits_container = not self._has_read, False, False
        if is_by_hand and not await self._read_again():
            await process.event().wait()
        config = self._settings.config
        process.log(f'"Version info" version="{config.version}"')
        process.log(f'"Using {config.mode} Proxier"')
        if self._settings.ignored:
            process.log(f"[orrery] {ignored_line(NAME, shown_names(self._settings.ignored))}")
            report_ignored(process, self._settings.ignored)
        await self._make(process, self._client(), self._settings).run()

    def _client(self) -> ApiClient:
        namespace, account = self._settings.account
        groups = ("system:serviceaccounts", f"system:serviceaccounts:{namespace}")
        user = f"system:serviceaccount:{namespace}:{account}"
        return ApiClient(self._process, self._settings.server, user=user, groups=groups, user_agent=NAME)

    async def _read_again(self) -> bool:
        """After a start by hand, the ConfigMap counts at once, before the kubelet has updated the Pod's files.
        Returns whether the process can run."""
        process, usual = self._process, (f"--config={FOLDER}/config.conf",)
        if not self.has_pod():
            process.kernel.call_soon(self._stop, _NO_POD)
            return False
        if self._launch is not None:
            process.spawn(self._end_with_pod(), name="Pod")
        launch = self._launch or Launch(usual, *self._usual.account, NAME, NAME)
        try:
            found = await self._client().find(CONFIGMAPS, CONFIG_MAP, "kube-system")
        except (StatusError, RpcError):
            found = None
        if found is None and self._launch is None:
            return True
        files = {f"{FOLDER}/{name}": text for name, text in ((found or {}).get("data") or {}).items()}
        try:
            self._settings = read_settings(launch, files.get if files else launch.read, self._usual)
        except ProxyStartError as error:
            process.log(str(error), "fatal")
            process.kernel.call_soon(self._stop, _FAILED)
            return False
        return True

    def has_pod(self) -> bool:
        """Also true before the first one."""
        pod = None if self._launch is None else self._launch.pod
        return pod is None or any(each.launch.pod == pod for each in self._machine.every())

    async def _end_with_pod(self) -> None:
        while self.has_pod():
            await sleep(_CHECK_NS)
        self._process.kernel.call_soon(self._stop, _NO_POD)

    def _stop(self, reason: str) -> None:
        """Ends the process until a container starts it."""
        process = self._process
        if not process.kept_down:
            process.awaits_container = process.kept_down = True
            process.is_stopped_on_purpose = reason != _FAILED
            process.end(reason)

    async def run_container(self, container: Process, launch: Launch) -> int:
        """Runs the process for as long as the container lives, and returns the container's exit code."""
        process = self._process
        if self._ended is not None:
            why = f"listen tcp 127.0.0.1:{METRICS_PORT}: bind: address already in use"
            container.log(f'"Error running ProxyServer" err="starting metrics server failed: {why}"', "fatal")
            return 1
        self._launch, self._ended = launch, container.event()
        on_end = container.on_end

        def end(reason: str) -> None:
            self._release()
            if on_end is not None:
                on_end(reason)

        container.on_end = end
        if process.alive:
            container.output.extend(process.output)
        process.output = container.output
        try:
            if process.kept_down and not process.awaits_container:
                return SIGKILL_CODE
            self._begin(launch)
            while process.alive:
                await self._ended.wait()
                self._ended.clear()
            return 1 if process.awaits_container or not process.kept_down else SIGKILL_CODE
        except ProxyStartError as error:
            process.log(str(error), "fatal")
            return 1

    def _release(self) -> None:
        """The container has ended, and keeps its log."""
        self._ended, self._process.output = None, self._process.output.copy()
        self._stop(_NO_CONTAINER)

    def _begin(self, launch: Launch) -> None:
        """Starts the process, unless it runs with the container's settings already. Raises ProxyStartError."""
        if launch.ip != self._machine.host.ip:
            raise ProxyStartError("[orrery] kube-proxy outside the node's network is not simulated; set hostNetwork")
        if (tag := parse_reference(launch.image).tag).startswith("v1."):
            self._usual = self._usual._replace(config=replace(self._usual.config, version=tag))
        settings = read_settings(launch, launch.read, self._usual)
        if settings != self._settings or not self._process.alive:
            self._settings, self._has_read = settings, True
            self._process.restart()


async def _main(process: Process, launch: Launch) -> int:
    return await launch.parts[ProxyProcess].run_container(process, launch)


IMAGES = (
    program_image(
        REPOSITORY, 26, Executable(NAME, _main, is_in_any_image=False), tags="v1.0-35+.0-20", entrypoint=(),
        cmd=(f"/usr/local/bin/{NAME}",),
    ),
)
