"""The last trace events of the types that pictures and answers use, however old. Heartbeats are not kept."""

from collections import deque
from typing import Any

from orrery.apiserver.events import RequestAudited, RequestAuthorized, RequestQueued
from orrery.client.events import TlsHandshake
from orrery.cluster.events import BackendChanged
from orrery.controllers.events import Reconciled
from orrery.etcd.events import EtcdHandshake
from orrery.images.addons.events import AlertsChanged, AlertsNotified, DashboardPageServed, TargetsChanged
from orrery.kernel import ProcessStarted, TraceEvent
from orrery.node.events import (
    ClientCertificateLoaded,
    ContainerChanged,
    ContainersMeasured,
    DevicesChanged,
    ImagePulled,
    KubeletAnswered,
    NetworkPluginCalled,
    PodWorkerChanged,
    ProbeResult,
    ProgramFaultChanged,
    SandboxChanged,
    ServiceRouted,
    VolumeChanged,
)
from orrery.run.facts.handlers import Handlers
from orrery.scheduler.events import SchedulerStarted, SchedulingDecision

# How many of each type.
KEPT: dict[type[TraceEvent], int] = {
    SchedulingDecision: 100,
    SchedulerStarted: 40,
    VolumeChanged: 200,
    DevicesChanged: 400,
    RequestAuthorized: 600,
    RequestAudited: 600,
    ServiceRouted: 300,
    Reconciled: 200,
    ContainerChanged: 1500,
    SandboxChanged: 500,
    NetworkPluginCalled: 200,
    PodWorkerChanged: 300,
    ProbeResult: 300,
    ProgramFaultChanged: 200,
    ContainersMeasured: 1000,
    ImagePulled: 200,
    KubeletAnswered: 400,
    TargetsChanged: 40,
    AlertsChanged: 40,
    AlertsNotified: 20,
    DashboardPageServed: 20,
    RequestQueued: 300,
    TlsHandshake: 200,
    EtcdHandshake: 100,
    ClientCertificateLoaded: 1_000,
    BackendChanged: 50,
    ProcessStarted: 200,
}


class RecentEvents:
    def __init__(self) -> None:
        self._kept: dict[type[TraceEvent], deque[Any]] = {kind: deque(maxlen=most) for kind, most in KEPT.items()}

    def handlers(self) -> Handlers:
        return dict.fromkeys(KEPT, self._keep)

    def of[E: TraceEvent](self, kind: type[E], since_ns: int = 0) -> list[E]:
        """The kept events of a type in KEPT from an instant on, oldest first."""
        return [event for event in self._kept[kind] if event.time_ns >= since_ns]

    def _keep(self, event: TraceEvent) -> None:
        if not getattr(event, "quiet", False):
            self._kept[type(event)].append(event)
