"""Static Pods on a control plane: each stands for a component's process on this host.

The kubelet creates a mirror Pod for each manifest, and checks the components once a second (PLEG's relist). It stops a
component whose manifest was moved away, and starts it when the manifest is back. Changes in a manifest have no effect.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from orrery.client import ApiClient, Informer
from orrery.kernel import NO_CAUSE, SECOND, Call, Process, RpcError, RpcFailure, localized, sleep
from orrery.machinery.objects import Document, annotations_of, is_deleting, name_of
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.runtimes import CONTAINERD
from orrery.node.commands import for_client, not_started
from orrery.node.containerd.forwarding import PortForwarder
from orrery.node.containerd.streaming import StreamClient, command_io, follow
from orrery.node.kubelet.api.server import ContainerTarget, Lines
from orrery.node.kubelet.manifests.host_ports import to_host
from orrery.node.kubelet.manifests.static_pods import (
    LIVENESS_FAILURES,
    NAMESPACE,
    PROBE_TIMEOUT_S,
    READINESS_FAILURES,
    StaticPod,
    StaticPodState,
    failed_starts,
    mirror,
    status,
)
from orrery.node.kubelet.pods.status_manager import status_patch

RELIST_NS = 1 * SECOND
_NO_ANSWER = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"

# Pod, container, type, reason, message
Recorder = Callable[[Mapping[str, Any], Mapping[str, Any], str, str, str], object]


class StaticPods:
    """``mirrors`` is the kubelet's watch of its node's Pods; ``node`` returns the registered Node."""

    def __init__(
        self, process: Process, api: ApiClient, pods: tuple[StaticPod, ...], mirrors: Informer, node_name: str,
        node: Callable[[], Document],
    ) -> None:
        self.process = process
        self.pods = pods
        self._api = api
        self._mirrors = mirrors
        self._node_name = node_name
        self._node = node
        self._states: dict[
            str, tuple[int, StaticPodState]
        ] = {}  # by component: the process's incarnation, and its last state
        self._reported: dict[
            str, tuple[StaticPodState, Mapping[str, Any]]
        ] = {}  # the last state, and the mirror Pod that has it
        self._began = process.timestamp()
        self._failures: dict[str, int] = {}  # by component: failed starts of earlier incarnations
        self._down_ns: dict[tuple[str, int], int] = {}  # since when an incarnation is kept down
        self._hung_ns: dict[str, int] = {}  # since when components hang
        self._without_manifest: dict[str, bool] = {}  # components that were stopped because of that
        self._unhealthy: dict[str, int] = {}  # by component: how many probes of it failed in a row
        self.record: Recorder | None = None

    def has(self, wanted: ContainerTarget) -> bool:
        """Whether a Pod is the mirror of a static Pod."""
        names = (f"{pod.component}-{self._node_name}" for pod in self.pods)
        return wanted.namespace == NAMESPACE and wanted.pod in names

    async def run(self) -> None:
        """Keeps the mirror Pods up to date."""
        await self._mirrors.synced()
        while True:
            self.process.kernel.cause = NO_CAUSE
            for pod in self.pods:
                try:
                    self._restart_if_hung(pod)
                    if self._has_manifest(pod):
                        await self._sync(pod)
                    else:
                        await self._remove_mirror(pod)
                except (StatusError, RpcError) as error:
                    name = f"{NAMESPACE}/{pod.component}-{self._node_name}"
                    self.process.log(f'Failed to sync mirror pod "{name}": {error}', level="warning")
            await sleep(RELIST_NS)

    def _hung_s(self, component: Process) -> int:
        """For how long a component has not answered probes."""
        if component.state != "hung":
            self._hung_ns.pop(component.name, None)
            return 0
        return (self.process.now_ns - self._hung_ns.setdefault(component.name, self.process.now_ns)) // SECOND

    def _restart_if_hung(self, pod: StaticPod) -> None:
        """Each probe of a hung component fails after its timeout, until the liveness probe has failed too often."""
        component = self.process.host.processes[pod.component]
        failures = self._hung_s(component) // PROBE_TIMEOUT_S
        if failures > self._unhealthy.get(pod.component, 0) and pod.probes is not None:
            for probe, path in (("Liveness", pod.probes.liveness), ("Readiness", pod.probes.readiness)):
                if path:
                    host = pod.probes.host or self.process.host.ip
                    url = f"{pod.probes.scheme.lower()}://{host}:{pod.probes.port}{path}"
                    self._record(pod, "Warning", "Unhealthy", f'{probe} probe failed: Get "{url}": {_NO_ANSWER}')
        self._unhealthy[pod.component] = failures
        if failures >= LIVENESS_FAILURES:
            self.process.log(f'"Container failed liveness probe, will be restarted" containerName="{pod.component}"')
            text = f"Container {pod.component} failed liveness probe, will be restarted"
            self._record(pod, "Normal", "Killing", text)
            component.restart()

    def _record(self, pod: StaticPod, kind: str, reason: str, message: str) -> None:
        """Records an event about the container, if the mirror Pod is there."""
        mirrored = self._mirrors.cache.get(NAMESPACE, f"{pod.component}-{self._node_name}")
        if self.record is not None and mirrored is not None:
            metadata = {**mirrored["metadata"], "uid": _static_uid(mirrored)}
            self.record({**mirrored, "metadata": metadata}, {"name": pod.component}, kind, reason, message)

    def _record_start(self, pod: StaticPod) -> None:
        present = f'Container image "{pod.image}" already present on machine and can be accessed by the pod'
        self._record(pod, "Normal", "Pulled", present)
        self._record(pod, "Normal", "Created", "Container created")
        self._record(pod, "Normal", "Started", "Container started")

    def _record_back_off(self, pod: StaticPod) -> None:
        mirrored = self._mirrors.cache.get(NAMESPACE, f"{pod.component}-{self._node_name}")
        if mirrored is not None:
            title = f"{name_of(mirrored)}_{NAMESPACE}({_static_uid(mirrored)})"
            message = f"Back-off restarting failed container {pod.component} in pod {title}"
            self._record(pod, "Warning", "BackOff", message)

    def _has_manifest(self, pod: StaticPod) -> bool:
        """Starts or stops the component when its manifest has come or gone."""
        component, there = self.process.host.processes[pod.component], self.process.host.disk.exists(pod.path)
        if there and self._without_manifest.pop(pod.component, False):
            component.start()
        elif not there and (component.alive or component.will_restart):
            self._without_manifest[pod.component] = component.kept_down = True
            component.end(localized("its manifest was removed", "매니페스트가 사라짐"))
        return there

    async def _remove_mirror(self, pod: StaticPod) -> None:
        name = f"{pod.component}-{self._node_name}"
        known = self._mirrors.cache.get(NAMESPACE, name)
        if known is not None:
            await self._api.delete(PODS, name, NAMESPACE, grace_period_s=0, uid=known["metadata"]["uid"])

    async def _sync(self, pod: StaticPod) -> None:
        """Creates the mirror Pod, or updates its status."""
        seen = self._component_state(pod)
        name = f"{pod.component}-{self._node_name}"
        known: Mapping[str, Any] | None = self._mirrors.cache.get(NAMESPACE, name)
        reported = self._reported.get(pod.component)
        if reported is not None and reported[0] is seen and reported[1] is known:
            return
        if known is None:
            known = await self._create(pod, name)
        if is_deleting(known):  # a mirror Pod is deleted at once, and the next check creates another
            await self._api.delete(PODS, name, NAMESPACE, grace_period_s=0, uid=known["metadata"]["uid"])
            return
        patch = status_patch(known.get("status") or {}, status(pod, seen, self.process.host.ips, self._began))
        if not patch:
            self._reported[pod.component] = seen, known
        else:
            body = {"metadata": {"uid": known["metadata"]["uid"]}, "status": patch}
            await self._api.patch(PODS, name, body, NAMESPACE, type="strategic", subresource="status")

    async def _create(self, pod: StaticPod, name: str) -> Mapping[str, Any]:
        try:
            return await self._api.create(PODS, mirror(pod, self._node(), self.process.timestamp()))
        except StatusError as error:
            if error.reason != "AlreadyExists":
                raise
            return await self._api.get(PODS, name, NAMESPACE)

    def _component_state(self, pod: StaticPod) -> StaticPodState:
        """The component's state, and since when."""
        component = self.process.host.processes[pod.component]
        ready = self._hung_s(component) < READINESS_FAILURES * PROBE_TIMEOUT_S
        failures, pause_s = 0, 0
        if component.kept_down and not component.alive:
            since_ns = self._down_ns.setdefault((pod.component, component.incarnation), self.process.now_ns)
            failures, pause_s = failed_starts((self.process.now_ns - since_ns) // SECOND)
        before = self._states.get(pod.component)
        if before is not None:
            incarnation, seen = before
            same = incarnation == component.incarnation and seen.running == component.alive
            if same and seen.failures == failures:
                if seen.ready != ready:
                    seen = replace(seen, ready=ready)
                    self._states[pod.component] = incarnation, seen
                return seen
            if incarnation != component.incarnation:
                # the start that succeeded is the last of them
                self._failures[pod.component] = self._failures.get(pod.component, 0) + max(0, seen.failures - 1)
        now = self.process.timestamp()
        number = self.process.kernel.stream(f"static-pod/{component.id}/{component.incarnation}").hex(64)
        ended = "" if before is None else now if before[1].running else before[1].ended
        restarts = component.restarts + self._failures.get(pod.component, 0) + failures
        began = "" if before is None else before[1].since if before[1].running else before[1].began
        container = f"{CONTAINERD.scheme}://{number}"
        seen = StaticPodState(component.alive, now, restarts, container, ended, failures, pause_s, ready, began)
        self._states[pod.component] = component.incarnation, seen
        if before is not None and restarts > before[1].restarts:
            self._record_start(pod)
        if failures:
            self._record_back_off(pod)
        return seen

    # -- logs and exec, for the API server

    def _component(self, wanted: ContainerTarget) -> Process:
        """The process behind a mirror Pod's container. RpcFailure with the kubelet's message."""
        component = self.process.host.processes.get(wanted.container)
        if component is None or all(pod.component != wanted.container for pod in self.pods):
            raise RpcFailure("NotFound", f'pod "{wanted.pod}" does not exist')
        return component

    def lines(self, wanted: ContainerTarget) -> Lines:
        component = self._component(wanted)
        if wanted.log_stream == "stdout":  # the control plane logs to standard error
            return lambda after_ns: ([], True)
        return lambda after_ns: ([line for line in component.output if line[0] > after_ns], True)

    async def connect(self, call: Call, wanted: ContainerTarget, body: dict[str, Any]) -> None:
        """Serves a client of ``exec``, ``attach`` or ``port-forward``."""
        component = self._component(wanted)
        if not component.alive:
            raise RpcFailure("Unknown", f'unable to upgrade connection: container not found ("{wanted.container}")')
        client = StreamClient(call, tty=body["tty"])
        if body["stream"] == "exec":
            await self._exec(client, body["command"], tty=body["tty"])
        elif body["stream"] == "attach":
            client.start()
            read = self.lines(wanted)
            await follow(client, self.process, lambda after_ns: read(after_ns)[0], lambda: component.alive)
            client.end(0)
        else:
            uid = _static_uid(self._mirrors.cache.get(NAMESPACE, wanted.pod) or {})
            await PortForwarder(call, to_host(self.process), wanted.pod, uid).run()

    async def _exec(self, client: StreamClient, command: list[str], *, tty: bool) -> None:
        program = self.process.host.programs.get(command[0].rpartition("/")[2])
        if program is None:  # control-plane images contain one program and no shell
            raise for_client(not_started(command, f"{self.process.id} {self.process.now_ns}"))
        io, _, _ = command_io(self.process.kernel, client, stdin=False, tty=tty)
        client.start()
        client.end(await program(self.process, command[1:], io.out, io.err))


def _static_uid(mirrored: Mapping[str, Any]) -> str:
    """The UID of the static Pod behind a mirror Pod. Its events have it, and kubectl looks for them with it."""
    return annotations_of(mirrored).get("kubernetes.io/config.hash", "")
