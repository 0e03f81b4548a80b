"""Inside a kubelet: the worker of each Pod with its state, the results of probes, its certificate and devices, and the
metrics and logs that it was asked for."""

from dataclasses import dataclass, field

from orrery.etcd.events import EtcdApplied
from orrery.kernel import ProcessExited
from orrery.machinery.resources import PODS
from orrery.node.events import (
    ClientCertificateLoaded,
    DevicesChanged,
    DraDevicesChanged,
    KubeletAnswered,
    PodWorkerChanged,
    ProbeResult,
)
from orrery.records.interiors import (
    ClientCertificatePart,
    DevicesPart,
    DeviceView,
    KubeletAnswerPart,
    PodWorkerPart,
    ProbeView,
)
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.interior import InteriorProjection
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.record_store import RecordStore

OUTPUT_LONGEST = 160
FINISHED = "Finished"
LOGS = "/containerLogs/"
LOGS_KEPT = 4
DEVICES_SHOWN = 16


@dataclass(slots=True)
class _Worker:
    pod: str
    state: str
    since_ns: int
    probes: dict[tuple[str, str], ProbeView] = field(default_factory=dict)


class Kubelets(InteriorProjection):
    names = ("kubelet",)

    def __init__(self, store: RecordStore, objects: Objects) -> None:
        super().__init__(store)
        self._workers: dict[str, dict[str, _Worker]] = {}  # by component, by the Pod's uid
        self._asked: dict[str, dict[str, int]] = {}  # by component and path: how often; the last one comes last
        self._devices: dict[str, dict[bool, list[DeviceView]]] = {}  # by component, and whether they are of DRA
        self._objects = objects
        objects.watch(self._stored)

    def handlers(self) -> Handlers:
        return {
            PodWorkerChanged: self._worker_changed, ProbeResult: self._probed, KubeletAnswered: self._answered,
            ClientCertificateLoaded: self._certificate_loaded, DevicesChanged: self._devices_changed,
            DraDevicesChanged: self._devices_changed,
        }

    def exited(self, event: ProcessExited) -> None:
        self._devices.pop(event.source, None)
        paths = (f"answer{path}" for path in self._asked.pop(event.source, {}))
        for item in (*self._workers.pop(event.source, {}), *paths, "certificate", "devices"):
            self._touch(event.time_ns, event.source, item, lambda: None)

    def _answered(self, event: KubeletAnswered) -> None:
        asked = self._asked.setdefault(event.source, {})
        count = asked[event.path] = asked.pop(event.path, 0) + 1
        self._touch(event.time_ns, event.source, f"answer{event.path}", lambda: KubeletAnswerPart(
            path=event.path, count=count, lines=event.lines, t_ns=event.time_ns,
        ))
        for path in [path for path in asked if path.startswith(LOGS)][:-LOGS_KEPT]:
            del asked[path]
            self._touch(event.time_ns, event.source, f"answer{path}", lambda: None)

    def _certificate_loaded(self, event: ClientCertificateLoaded) -> None:
        self._touch(event.time_ns, event.source, "certificate", lambda: ClientCertificatePart(
            server=event.server, user=event.user, groups=tuple(event.groups), expires_ns=event.expires_ns,
            renewed_ns=event.time_ns if event.renewed else None,
        ))

    def _devices_changed(self, event: DevicesChanged | DraDevicesChanged) -> None:
        known, dra = self._devices.setdefault(event.source, {}), isinstance(event, DraDevicesChanged)
        known[dra] = [
            DeviceView(
                resource=resource, name=name, healthy=bool(healthy), uid=holder.partition("/")[0], dra=dra,
                unknown=healthy is None,
            )
            for resource, name, healthy, holder in event.devices
        ]
        devices = [*known.get(False, ()), *known.get(True, ())]
        if len(devices) > DEVICES_SHOWN:  # those that are broken or in use matter most
            devices.sort(key=lambda device: (device.healthy, not device.uid))
        self._touch(event.time_ns, event.source, "devices", lambda: DevicesPart(
            count=len(devices), devices=tuple(devices[:DEVICES_SHOWN])))

    def _worker_changed(self, event: PodWorkerChanged) -> None:
        workers = self._workers.setdefault(event.source, {})
        worker = workers.setdefault(event.uid, _Worker(event.pod, event.state, event.time_ns))
        worker.state, worker.since_ns = event.state, event.time_ns
        if event.state == FINISHED and not self._is_stored(event.pod, event.uid):
            del workers[event.uid]
        self._touch_worker(event.time_ns, event.source, event.uid)

    def _probed(self, event: ProbeResult) -> None:
        worker = self._workers.get(event.source, {}).get(event.uid)
        if worker is None:
            return
        worker.probes[event.container, event.probe] = ProbeView(
            container=event.container, probe=event.probe, success=event.success,
            output=event.output[:OUTPUT_LONGEST], t_ns=event.time_ns,
        )
        self._touch_worker(event.time_ns, event.source, event.uid)

    def _stored(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        """The worker of a deleted Pod disappears when it has finished."""
        if after is not None or before is None or before.resource is not PODS:
            return
        uid = before.document["metadata"]["uid"]
        for component, workers in self._workers.items():
            worker = workers.get(uid)
            if worker is not None and worker.state == FINISHED:
                del workers[uid]
                self._touch_worker(event.time_ns, component, uid)

    def _is_stored(self, pod: str, uid: str) -> bool:
        stored = self._objects.get(PODS, *pod.split("/", 1))
        return stored is not None and stored.document["metadata"]["uid"] == uid

    def _touch_worker(self, t_ns: int, component: str, uid: str) -> None:
        def make() -> PodWorkerPart | None:
            worker = self._workers.get(component, {}).get(uid)
            if worker is None:
                return None
            return PodWorkerPart(
                pod=worker.pod, uid=uid, state=worker.state, since_ns=worker.since_ns,
                probes=tuple(worker.probes.values()),
            )

        self._touch(t_ns, component, uid, make)
