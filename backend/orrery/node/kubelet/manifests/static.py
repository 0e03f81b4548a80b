"""The static Pods of a control plane's components, as the API server sees them: their mirror Pods, logs and streams.

The kubelet checks the components once a second (PLEG's relist).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.client import ApiClient, Informer
from orrery.kernel import NO_CAUSE, SECOND, Call, RpcError, RpcFailure, sleep
from orrery.machinery.objects import is_deleting, key_of, name_of, namespace_of, uid_of
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError
from orrery.node.commands import for_client, not_started
from orrery.node.containerd.component_pods import CREATING, ComponentPod
from orrery.node.containerd.forwarding import PortForwarder
from orrery.node.containerd.log import Log
from orrery.node.containerd.machine import Machine
from orrery.node.containerd.streaming import StreamClient, command_io, follow
from orrery.node.kubelet.api.server import ContainerTarget
from orrery.node.kubelet.basics import KubeletBasics
from orrery.node.kubelet.manifests.component_runner import ComponentRunner
from orrery.node.kubelet.manifests.component_status import component_status, last_ended
from orrery.node.kubelet.manifests.host_ports import to_host
from orrery.node.kubelet.manifests.static_pods import mirror_of, uid_on_node
from orrery.node.kubelet.pods.status_manager import status_patch
from orrery.node.kubelet.view import PULLING_FAILS, Pod

RELIST_NS = 1 * SECOND
_RETRY_NS = 5 * SECOND


class StaticPods:
    """``mirrors`` is the kubelet's watch of its node's Pods."""

    def __init__(self, basics: KubeletBasics, api: ApiClient, machine: Machine, mirrors: Informer) -> None:
        self.process = basics.process
        self.runner = ComponentRunner(basics, machine)
        self._agent = basics.agent
        self._api = api
        self._machine = machine
        self._mirrors = mirrors
        self._reported: dict[str, tuple[object, Pod]] = {}  # by component: its state, and the mirror Pod that has it
        self._times: dict[str, tuple[str, bool, str, str]] = {}  # likewise: UID, readiness, and since when each
        self._is_reporting = False

    @property
    def pods(self) -> list[Pod]:
        """Those that take room on the node."""
        return [each.pod for each in self._machine.components.values() if each.pod and not each.is_rejected]

    async def run(self) -> None:
        while True:
            await sleep(RELIST_NS)
            self.process.kernel.cause = NO_CAUSE
            self.runner.sync()
            self.report()

    def report(self) -> None:
        """Soon updates the mirror Pods that are out of date. A slow API server must not hold up the containers."""
        if self._mirrors.has_synced and not self._is_reporting and not self._agent.is_deleted:
            due = [each for each in self._machine.components.values() if self._is_due(each)]
            if due:
                self._is_reporting = True
                self.process.spawn(self._report(due), name="mirror Pods of components")

    def _mirror(self, pod: Pod) -> Pod | None:
        return self._mirrors.cache.get(namespace_of(pod), name_of(pod))

    def _is_due(self, component: ComponentPod) -> bool:
        if component.pod is None:
            return False
        state, mirrored = self._reported.get(component.name, (None, None))
        return state != _state(component) or mirrored is not self._mirror(component.pod)

    async def _report(self, due: list[ComponentPod]) -> None:
        has_failed = False
        for component in due:
            if (pod := component.pod) is not None:
                try:
                    await self._sync(component, pod)
                except (StatusError, RpcError) as error:
                    self.process.log(f'Failed to sync mirror pod "{key_of(pod)}": {error}', level="warning")
                    has_failed = True
        if has_failed:
            await sleep(_RETRY_NS)
        self._is_reporting = False

    async def _sync(self, component: ComponentPod, pod: Pod) -> None:
        """Creates or replaces the mirror Pod, or updates its status."""
        name, namespace = name_of(pod), namespace_of(pod)
        known = self._mirror(pod) or await self._create(pod)
        if is_deleting(known) or uid_on_node(known) != uid_of(pod):
            await self._api.delete(PODS, name, namespace, grace_period_s=0, uid=uid_of(known))
            known = await self._create(pod)
        if component.pod is not pod:
            return
        now = self.process.timestamp()
        uid, was_ready, began, since = self._times.get(component.name, ("", False, now, now))
        began = began if uid == component.uid else now
        since = since if (uid, was_ready) == (component.uid, component.is_ready) else now
        self._times[component.name] = component.uid, component.is_ready, began, since
        if patch := status_patch(known.get("status") or {}, component_status(component, began, since)):
            body = {"metadata": {"uid": uid_of(known)}, "status": patch}
            await self._api.patch(PODS, name, body, namespace, type="strategic", subresource="status")
        else:
            self._reported[component.name] = _state(component), known

    async def _create(self, pod: Pod) -> Mapping[str, Any]:
        try:
            return await self._api.create(PODS, mirror_of(pod, self._agent.latest, self.process.timestamp()))
        except StatusError as error:
            if error.reason != "AlreadyExists":
                raise
            return await self._api.get(PODS, name_of(pod), namespace_of(pod))

    # -- logs and exec, for the API server

    def find(self, wanted: ContainerTarget) -> ComponentPod | None:
        """The component whose mirror Pod is meant."""
        key = f"{wanted.namespace}/{wanted.pod}"
        return next((each for each in self._machine.components.values() if each.pod and key_of(each.pod) == key), None)

    def log(self, component: ComponentPod, wanted: ContainerTarget) -> Log:
        """RpcFailure with the kubelet's message."""
        title = f'container "{wanted.container}" in pod "{wanted.pod}"'
        found = last_ended(component) if wanted.previous else next(reversed(component.containers), None)
        if found is None or (log := self._machine.log_of(found.id)) is None:
            reason = (component.obstacle or (CREATING,))[0]
            state = "is not available" if component.is_rejected else (
                f"is waiting to start: {PULLING_FAILS.get(reason, reason)}"
            )
            raise RpcFailure(
                "BadRequest", f"previous terminated {title} not found" if wanted.previous else f"{title} {state}"
            )
        return log

    async def connect(self, call: Call, component: ComponentPod, wanted: ContainerTarget, body: dict[str, Any]) -> None:
        """Serves a client of ``exec``, ``attach`` or ``port-forward``."""
        process = component.process
        if not process.alive:
            raise RpcFailure("Unknown", f'unable to upgrade connection: container not found ("{wanted.container}")')
        client = StreamClient(call, tty=body["tty"])
        if body["stream"] == "exec":
            await self._exec(client, body["command"], tty=body["tty"])
        elif body["stream"] == "attach":
            client.start()
            log = self.log(component, wanted)
            await follow(client, self.process, lambda after_ns: log.lines(after_ns=after_ns), lambda: process.alive)
            client.end(0)
        else:
            await PortForwarder(call, to_host(self.process), wanted.pod, component.uid).run()

    async def _exec(self, client: StreamClient, command: list[str], *, tty: bool) -> None:
        program = self.process.host.programs.get(command[0].rpartition("/")[2])
        if program is None:  # control-plane images contain one program and no shell
            raise for_client(not_started(command, f"{self.process.id} {self.process.now_ns}"))
        io, _, _ = command_io(self.process.kernel, client, stdin=False, tty=tty)
        client.start()
        client.end(await program(self.process, command[1:], io.out, io.err))


def _state(component: ComponentPod) -> object:
    """All that its status depends on."""
    return (
        component.uid, component.obstacle, component.is_ready, component.has_started, component.failed_starts,
        component.pause_ns, *component.containers,
    )
