"""The kubelet's process: creates its parts and passes changes of Pods, containers and probes to the workers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.client import ApiClient, EventRecorder, Informer
from orrery.client.reasons import ObjectRef
from orrery.client.reporter import Reporter
from orrery.kernel import SECOND, Call, Process, RpcFailure, sleep
from orrery.machinery.objects import (
    annotations_of,
    dig,
    is_deleting,
    key_of,
    labels_of,
    meta,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import NODES, PODS, SERVICES
from orrery.machinery.time import format_nano_time
from orrery.node.containerd.log import Log
from orrery.node.containerd.machine import Machine
from orrery.node.cri import CREATED, RUNNING, ContainerStatus
from orrery.node.kubelet.api.metrics import KubeletMetrics
from orrery.node.kubelet.api.server import ContainerTarget, KubeletServer
from orrery.node.kubelet.basics import KubeletBasics
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.containers.container_collector import ContainerCollector
from orrery.node.kubelet.containers.environment import Environments
from orrery.node.kubelet.containers.hooks import Hooks
from orrery.node.kubelet.containers.image_collector import ImageCollector
from orrery.node.kubelet.containers.probe_checks import ERRORED, ProbeChecks, ProbeOutcome
from orrery.node.kubelet.containers.probes import Prober
from orrery.node.kubelet.containers.starter import Starter
from orrery.node.kubelet.containers.stopper import Stopper
from orrery.node.kubelet.manifests.manifest_pods import ManifestPods
from orrery.node.kubelet.manifests.static import StaticPods
from orrery.node.kubelet.manifests.static_pods import SEEN, SOURCE, is_mirror, uid_on_node
from orrery.node.kubelet.pods.admission import Demand, beyond_capacity, demand_of, refusal, shortages, sysctl_refusal
from orrery.node.kubelet.pods.ending import Ending
from orrery.node.kubelet.pods.lifecycle import SYNC, TERMINATING
from orrery.node.kubelet.pods.preemption import PREEMPTED, make_room, no_room
from orrery.node.kubelet.pods.status_manager import StatusManager
from orrery.node.kubelet.pods.tracked import TrackedPod
from orrery.node.kubelet.pods.worker import PodWorker
from orrery.node.kubelet.reasons import POD_WATCH, POD_WORKERS, WatchBackOff
from orrery.node.kubelet.registration.agent import NodeAgent
from orrery.node.kubelet.registration.client_certificate import ClientCertificate
from orrery.node.kubelet.registration.shutdown import NOT_READY, ShutdownManager
from orrery.node.kubelet.resources.devices import DeviceManager
from orrery.node.kubelet.resources.managers.cpusets import CpuSets
from orrery.node.kubelet.resources.managers.topology import TopologyManager
from orrery.node.kubelet.resources.oom_score import is_critical
from orrery.node.kubelet.resources.plugins import Plugins
from orrery.node.kubelet.resources.pressure import PressureManager
from orrery.node.kubelet.resources.resizing import ContainerResizer
from orrery.node.kubelet.resources.resource_claims import ResourceClaims
from orrery.node.kubelet.resources.stats import Stats
from orrery.node.kubelet.runtime import Runtime
from orrery.node.kubelet.view import PULLING_FAILS, Container, Pod, PodRuntime, container_status, grace_period_s, orphan
from orrery.node.kubelet.volumes.manager import VolumeManager
from orrery.node.kubelet.volumes.mounts import Mounts


class Kubelet:
    """One node's agent; ``run`` is the main coroutine of its process."""

    def __init__(self, process: Process, api: ApiClient, machine: Machine, config: KubeletConfig) -> None:
        self.process = process
        self.api = api
        self.config = config
        self.workers: dict[str, PodWorker] = {}
        self.reporter = Reporter(process, POD_WORKERS)
        self.runtime = Runtime(process, config.runtime_timeout_ns)
        self.runtime.has_network = machine.cni.is_loaded
        self.statuses = StatusManager(process, api, self._current)
        checks = ProbeChecks(process, self.runtime, machine, config.version)
        self.prober = Prober(
            process, self.runtime, checks, on_change=self._on_verdict, on_failure=self._probe_failed
        )
        self.devices = DeviceManager(process, self._on_devices_change)
        self.claims = ResourceClaims(api, config.node_name, self._on_runtime_change)
        self._plugins = Plugins(process, api, machine.sockets, lambda: self._agent.node, self.devices, self.claims)
        self._recorder = EventRecorder(api, component="kubelet", host=config.node_name)
        self.volumes = VolumeManager(
            api, self._plugins, machine, config.node_name, lambda: labels_of(self._agent.latest),
            lambda: self._agent.latest, self._recorder,
        )
        self.hooks = Hooks(self.runtime, checks.get)
        links = "" if process.kernel.parking.has_traffic else "metadata.name=kubernetes"
        self._services = Informer(api, SERVICES, field_selector=links, quiet=True)
        environments = Environments(
            api, self._services.cache.list, self._allocatable, lambda key: machine.folders.get(key) or {}, self._as_seen
        )
        self.mounts = Mounts(
            api, machine, config.sync_interval_ns, self._allocatable, config.dns, self.volumes.data, self._as_seen
        )
        self.metrics = KubeletMetrics(
            process, api, self.runtime, config.node_name, config.version,
            lambda: self.volumes.used(worker.pod for worker in self.workers.values()),
        )
        self.topology = TopologyManager(process, config, self.metrics.registry)
        self.cpusets = CpuSets(process, self.runtime, self.topology, config.managers.reconcile_ns)
        self._agent = NodeAgent(process, api, config, self.runtime, self._recorder)
        basics = KubeletBasics(process, config, self.runtime, self.metrics, self._agent, self._recorder, self.workers)
        self.record = basics.record
        self.stopper = Stopper(basics, self.hooks)
        self.starter = Starter(
            process, self.runtime, self.mounts, self.volumes, environments, self.hooks, self.record, config,
            self.devices, self.claims, self.stopper, self.cpusets, self.reporter,
        )
        self._agent.volumes_in_use = lambda: self.volumes.in_use
        self.volumes.on_change = self._agent.report_soon
        self._machine = machine
        self._certificate = ClientCertificate(process, api, self.metrics.renew_errors)
        self._stats = Stats(process, machine, self.runtime, config.node_name)
        self.resizer = ContainerResizer(basics, self._stats, self.topology, self.cpusets, self._resize_refusal)
        self.images = ImageCollector(basics, machine)
        self.containers = ContainerCollector(basics)
        self._pressure = PressureManager(basics, machine, self._stats, self.containers, self.images)
        self._agent.pressure = self._pressure.conditions
        self._shutdown = ShutdownManager(basics, machine)
        self._agent.errors = lambda: [NOT_READY] if self._shutdown.active else []
        self._agent.devices = lambda: self.devices.amounts
        self.server = KubeletServer(
            process, api, self._log, self._connect, lambda: self._pods.cache.list(), self._stats,
            metrics={"/metrics": self.metrics.text, "/metrics/probes": self.prober.metrics.text},
            config=config,
        )
        self._pods = Informer(api, PODS, field_selector=f"spec.nodeName={config.node_name}")
        watch, node = Reporter(process, POD_WATCH), ObjectRef(NODES.kind, "", config.node_name)
        self._pods.on_back_off = lambda due_ns: watch.report(node, None if due_ns is None else WatchBackOff(due_ns))
        self._static = StaticPods(basics, api, machine, self._pods)
        self._manifests = ManifestPods(
            self, machine, self._static.runner, self._pods,
            lambda: None if self._agent.is_deleted else self._agent.latest
        )

    async def run(self) -> None:
        self._machine.on_manifests = self._manifests.folder_changed
        self._manifests.read()
        if self._machine.components:
            self.process.spawn(self._static.run(), name="static Pods")
        self.runtime.on_change = self._on_runtime_change
        self.runtime.on_health = self._agent.report_soon
        self.topology.start()
        self.runtime.start()
        self.cpusets.start()
        self._certificate.start()
        self.images.start()
        self.containers.start()
        self._pressure.start()
        await self._agent.register()
        self._agent.start()
        self.server.start()
        self.statuses.start()
        self._plugins.start()
        self.volumes.start()
        self._services.start()
        if self._machine.components:
            self._pods.start()
        await self.runtime.listed.wait()
        await self._services.synced()
        self._pods.add_handlers(self._added, self._updated, self._deleted)
        self._pods.start()
        await self._pods.synced()
        self._manifests.begin()
        self._static.report()
        self._end_orphans()
        await self.process.event().wait()

    # -- Pods from the API server

    def container_metrics(self) -> str:
        """``/metrics/cadvisor`` for a Prometheus outside the simulation, which has another clock."""
        return self._stats.cadvisor_metrics(with_times=False)

    def _added(self, pod: Pod) -> None:
        if is_mirror(pod):
            self._manifests.mirror_changed(pod)
            return
        uid = uid_of(pod)
        self._log_change("ADD", pod)
        worker = self.workers.get(uid)
        if worker is None:
            worker = self.workers[uid] = PodWorker(self, pod)
        worker.update(pod)

    def _updated(self, old: Pod, new: Pod) -> None:
        if uid_of(old) != uid_of(new):
            self._deleted(old)
            self._added(new)
            return
        if is_mirror(new):
            self._manifests.mirror_changed(new)
            return
        worker = self.workers.get(uid_of(new))
        if is_deleting(new) and not is_deleting(old):
            self._log_change("DELETE", new)
        elif old.get("spec") != new.get("spec"):
            self._log_change("UPDATE", new)
        if worker is None:
            self._added(new)
            return
        self.statuses.reconcile(new)
        worker.update(new)

    def _deleted(self, pod: Pod) -> None:
        if is_mirror(pod):
            self._manifests.mirror_changed(pod)
            return
        self._log_change("REMOVE", pod)
        worker = self.workers.get(uid_of(pod))
        if worker is not None:
            worker.remove()

    def _log_change(self, what: str, pod: Pod) -> None:
        self.process.log(f'"SyncLoop {what}" source="api" pods=["{key_of(pod)}"]')

    def _end_orphans(self) -> None:
        """Stops containers of Pods that were deleted while the kubelet was down."""
        self.topology.keep_only(self.workers)
        for uid in list(self.runtime.pods):
            self._end_orphan(uid)
        for uid in [uid for uid in self.volumes.pods if uid not in self.workers]:
            self.process.spawn(self.volumes.tear_down(uid, ""), name=f"orphaned volumes {uid}")
        for uid in [uid for uid in self.claims.pods if uid not in self.workers]:
            self.process.spawn(self.claims.unprepare(uid), name=f"orphaned claims {uid}")

    def _end_orphan(self, uid: str) -> None:
        pod = orphan(self.runtime.pod(uid)) if uid not in self.workers else None
        if pod is not None:
            self.workers[uid] = worker = PodWorker(self, pod)
            worker.remove(orphan=True)

    def release(self, worker: PodWorker) -> None:
        """A Pod has ended: others can have its devices, CPUs and memory, and the room for a resize."""
        self.devices.forget(worker.pod)
        self.topology.release(worker.uid)
        self.resizer.allocate()

    def forget(self, worker: PodWorker) -> None:
        """Forgets a Pod that is gone both here and at the API server."""
        self.workers.pop(worker.uid, None)
        self.statuses.forget(worker.uid)
        self.prober.remove(worker.uid)
        self.starter.forget(worker.pod)
        self._manifests.forget(worker)

    # -- changes in the runtime

    def _on_runtime_change(self, uid: str) -> None:
        worker = self.workers.get(uid)
        if worker is not None:
            worker.wake()
        elif self._pods.has_synced:
            self._end_orphan(uid)

    def _on_verdict(self, uid: str) -> None:
        if uid in self.workers:
            self.workers[uid].probed()

    def _on_devices_change(self) -> None:
        self._agent.report_soon()
        for uid in self.devices.pods:
            if uid in self.workers:
                self.workers[uid].wake()

    def _probe_failed(self, pod: Pod, container: Container, probe: str, answer: ProbeOutcome) -> None:
        where = f'pod="{key_of(pod)}" podUID="{uid_of(pod)}" containerName="{container["name"]}"'
        output, kind = answer.output, probe.capitalize()
        if answer.is_error:
            self.record(pod, container, "Warning", "Unhealthy", f"{kind} probe {ERRORED}: {output}")
            return
        if answer.is_warning:
            self.record(pod, container, "Warning", "ProbeWarning", f"{kind} probe warning: {output}")
            return
        escaped = output.replace('"', '\\"')
        self.process.log(f'"Probe failed" probeType="{kind}" {where} probeResult="failure" output="{escaped}"')
        self.record(pod, container, "Warning", "Unhealthy", f"{kind} probe failed: {output}")

    # -- logs and exec, for the API server

    def _container(self, wanted: ContainerTarget) -> ContainerStatus:
        """The requested container. RpcFailure with the kubelet's message."""
        pod = self._pods.cache.get(wanted.namespace, wanted.pod)
        if pod is None:
            raise RpcFailure("NotFound", f'pod "{wanted.pod}" does not exist')
        uid = uid_on_node(pod)
        runtime = self.runtime.pod(uid)
        if wanted.previous:
            found = _ended_last(self.statuses.status_of(uid) or {}, wanted.container, runtime)
            if found is None:
                raise RpcFailure(
                    "BadRequest", f'previous terminated container "{wanted.container}" in pod "{wanted.pod}" not found'
                )
            return found
        found = runtime.latest(wanted.container)
        if found is not None and found.state == CREATED:
            found = runtime.before(wanted.container)  # the one that has ended, until the next one runs
        if found is None:
            state = container_status(self.statuses.status_of(uid) or {}, wanted.container).get("state") or {}
            if "terminated" in state:
                raise RpcFailure("BadRequest", f'container "{wanted.container}" in pod "{wanted.pod}" is terminated')
            reason = str(dig(state, "waiting", "reason") or "ContainerCreating")
            why = PULLING_FAILS.get(reason, reason)
            raise RpcFailure(
                "BadRequest", f'container "{wanted.container}" in pod "{wanted.pod}" is waiting to start: {why}'
            )
        return found

    def _log(self, wanted: ContainerTarget) -> Log | None:
        if (component := self._static.find(wanted)) is not None:
            return self._static.log(component, wanted)
        return self._machine.log_of(self._container(wanted).id)

    async def _connect(self, call: Call, wanted: ContainerTarget, body: dict[str, Any]) -> None:
        if (component := self._static.find(wanted)) is not None:
            await self._static.connect(call, component, wanted, body)
            return
        status = self._container(wanted)
        if body["stream"] == "portforward":
            await self.runtime.connect(call, "PortForward", sandbox_id=status.sandbox_id)
            return
        if status.state != RUNNING:
            raise RpcFailure("Unknown", f'unable to upgrade connection: container not found ("{wanted.container}")')
        client = {"container_id": status.id, "stdin": body["stdin"], "tty": body["tty"]}
        if body["stream"] == "attach":
            await self.runtime.connect(call, "Attach", **client)
        else:
            await self.runtime.connect(call, "Exec", command=body["command"], **client)

    # -- used by the parts

    def _allocatable(self) -> Mapping[str, str]:
        there: Mapping[str, str] = dig(self._agent.node, "status", "allocatable", default={})
        return there

    def _as_seen(self, pod: Pod) -> Pod:
        """The Pod with annotations that say where it came from, and when. The API server never gets them."""
        worker = self.workers.get(uid_of(pod))
        seen = format_nano_time(self.process.wall_ns() if worker is None else worker.seen_wall_ns)
        source = "file" if worker is not None and self._manifests.runs(worker) else "api"
        return {**pod, "metadata": {**meta(pod), "annotations": {**annotations_of(pod), SEEN: seen, SOURCE: source}}}

    def _current(self, uid: str) -> Pod | None:
        worker = self.workers.get(uid)
        if worker is None or worker.removed:
            return None
        return self._manifests.mirror(worker.pod) if self._manifests.runs(worker) else worker.pod

    def _beside(self, worker: TrackedPod) -> list[tuple[Pod, Demand]]:
        """The other Pods on this node, with what they request."""
        workers = [
            other for other in self.workers.values()
            if other is not worker and other.admitted and other.state == SYNC and not pod_is_terminal(other.pod)
        ]
        static = self._static.pods
        return [*((other.pod, other.demand) for other in workers), *((pod, demand_of(pod)) for pod in static)]

    def _resize_refusal(self, worker: TrackedPod, pod: Pod) -> tuple[str, str] | None:
        """Why a Pod cannot have other resources now (Deferred) or ever (Infeasible), and the message. It must pass the
        checks of a new Pod. Pods that are being stopped still take room, and a critical Pod ends others to get it."""
        demand, others, node = demand_of(pod), self._beside(worker), self._agent.latest
        if problem := beyond_capacity(demand, node):
            return "Infeasible", problem
        ending = [
            (each.pod, each.demand) for each in self.workers.values()
            if each.admitted and each.state == TERMINATING and not each.removed
        ]
        found = self._pressure.refusal(pod) or refusal(pod, demand, [*others, *ending], node)
        found = found or self._shutdown.refusal()
        if found is not None and found.reason.startswith("OutOf"):
            self._preempt(pod, demand, others)
        return None if found is None else ("Deferred", found.message.removeprefix("Pod was rejected: "))

    async def refusal(self, worker: PodWorker) -> Ending | None:
        """Why this node does not take a Pod. The Node's labels may just have changed, so it is read again if they do
        not match."""
        others = self._beside(worker)
        found = self._pressure.refusal(worker.pod) or sysctl_refusal(worker.pod, self.config.unsafe_sysctls)
        found = found or self.topology.refusal(worker.pod)
        found = found or refusal(worker.pod, worker.demand, others, self._agent.latest)
        if found is not None and found.reason == "NodeAffinity":
            found = refusal(worker.pod, worker.demand, others, await self._agent.read())
        if found is not None and found.reason.startswith("OutOf") and is_critical(worker.pod):
            found = await self._make_room(worker, others)
        found = found or self._shutdown.refusal()
        if found is not None:
            self.topology.release(worker.uid)
            self.process.log(f'Failed to admit pod "{key_of(worker.pod)}": {found.message}', level="warning")
            self.record(worker.pod, None, "Warning", found.reason, found.message.removeprefix("Pod was rejected: "))
        return found

    async def _make_room(self, worker: PodWorker, others: list[tuple[Pod, Demand]]) -> Ending | None:
        """Ends less important Pods for a critical one. Returns when their containers are gone, or with a refusal."""
        ended = self._preempt(worker.pod, worker.demand, others)
        if not ended:
            allocatable = dig(self._agent.latest, "status", "allocatable", default={})
            return no_room(worker.pod, worker.demand, others, allocatable)
        while any(self.runtime.pod(each.uid).running for each in ended):
            await sleep(SECOND // 10)
        return refusal(worker.pod, worker.demand, self._beside(worker), self._agent.latest)

    def _preempt(self, pod: Pod, demand: Demand, others: list[tuple[Pod, Demand]]) -> list[PodWorker]:
        """Begins to end the Pods that have to make room, and returns them."""
        allocatable = dig(self._agent.latest, "status", "allocatable", default={})
        ended = [self.workers[uid_of(each)] for each in make_room(pod, demand, others, allocatable)]
        if ended:
            self.metrics.preemptions.add(next(shortages(demand, [each for _, each in others], allocatable)).resource)
        for each in ended:
            self.record(each.pod, None, "Warning", PREEMPTED.reason, PREEMPTED.message)
            each.fail(PREEMPTED, grace_period_s(each.pod))
        return ended


def _ended_last(status: Mapping[str, Any], name: str, runtime: PodRuntime) -> ContainerStatus | None:
    """The container that the Pod's status names as the last one that ended."""
    last = dig(container_status(status, name), "lastState", "terminated")
    return next((c for c in runtime.containers if last is not None and c.uri == last.get("containerID")), None)
