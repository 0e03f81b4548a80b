"""The chain of causes of every symptom leads to the fault that the user injected."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import pytest

from orrery.client.events import CacheSynced, LeadershipChanged
from orrery.cluster import default_config
from orrery.cluster.events import BackendChanged
from orrery.etcd.events import RaftStateChanged
from orrery.etcd.member import EtcdMember
from orrery.kernel import (
    FAULTS,
    SECOND,
    ClockChanged,
    FlowStarted,
    LogLine,
    MessageSent,
    ProcessExited,
    TraceEvent,
)
from orrery.node.events import ContainerChanged, ProbeResult
from orrery.run.events.history import EventHistory
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import manifests

pytestmark = pytest.mark.integration

Arguments = Mapping[str, Any]
MEMBERS = ("cp-1", "cp-2", "cp-3")


class World(Simulation):
    """A cluster with a Deployment that tolerates a dead node for five seconds, and a Pod with a readiness probe."""

    def __init__(self) -> None:
        super().__init__(5, default_config())
        self.history = EventHistory(self.kernel)
        self.seen: list[TraceEvent] = []
        web = manifests.deployment("web", replicas=4)
        web["spec"]["template"]["spec"]["tolerations"] = [
            {"key": f"node.kubernetes.io/{key}", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 5}
            for key in ("not-ready", "unreachable")
        ]
        probe = {"exec": {"command": ["true"]}, "periodSeconds": 1, "failureThreshold": 1}
        probed = manifests.pod("probed", nodeName="worker-4", container={"readinessProbe": probe})
        plugin = manifests.pod("gpu-plugin", image="orrery.dev/device-plugin:v1.0.0", nodeName="worker-4")
        limited = {"readinessProbe": {"httpGet": {"port": 80}}, "resources": {"limits": {"memory": "256Mi"}}}
        names = ("crashes", "loops", "hangs", "leaks")
        victims = [manifests.pod(name, nodeName="worker-4", container=limited) for name in names]
        self.actions.apply([web, probed, plugin, *victims])
        self.kernel.run_for(12 * SECOND)
        self.kernel.trace.subscribe(self.seen.append)

    @property
    def leader(self) -> str:
        """The host of etcd's leader."""
        return next(host for host in MEMBERS if self._leads(self.cluster.parts.get(f"{host}/etcd")))

    @staticmethod
    def _leads(part: object) -> bool:
        return isinstance(part, EtcdMember) and part.is_up and part.raft.role.name == "leader"

    def wait_for(self, symptom: Callable[[TraceEvent], bool], most_s: int) -> TraceEvent:
        for _ in range(2 * most_s):
            self.kernel.run_for(SECOND // 2)
            found = next((event for event in self.seen if symptom(event)), None)
            if found is not None:
                return found
            self.seen.clear()
        raise AssertionError(f"nothing of the kind was seen within {most_s} s")

    def causes(self, event: TraceEvent) -> list[int]:
        return [event.id, *(cause.id for cause in self.history.causes(event))]


def flow(kind: str) -> Callable[[TraceEvent], bool]:
    return lambda event: isinstance(event, FlowStarted) and event.kind == kind


def log(text: str) -> Callable[[TraceEvent], bool]:
    return lambda event: isinstance(event, LogLine) and text in event.text


def changed(pod: str) -> Callable[[TraceEvent], bool]:
    return lambda event: isinstance(event, ContainerChanged) and event.pod.endswith(pod)


def lost_lease(event: TraceEvent) -> bool:
    return isinstance(event, LeadershipChanged) and not event.leads


def failed_probe(event: TraceEvent) -> bool:
    return isinstance(event, ProbeResult) and not event.success


def replaced_pod(event: TraceEvent) -> bool:
    return isinstance(event, MessageSent) and event.kind == "POST /api/v1/namespaces/default/pods"


def watched_again(event: TraceEvent) -> bool:
    return isinstance(event, CacheSynced) and event.source == "cp-2/kube-scheduler"


def told_of_devices(event: TraceEvent) -> bool:
    return isinstance(event, MessageSent) and event.kind == "devices"


def lost_backend(event: TraceEvent) -> bool:
    return isinstance(event, BackendChanged) and not event.up


def rejoined(event: TraceEvent) -> bool:
    return isinstance(event, RaftStateChanged) and event.member == "cp-2/etcd"


# Fault, its arguments, a second fault that reveals it, the symptom, and the seconds until the symptom must appear.
RESTART = ("restart-host", {"host": "cp-2"})
CASES: list[tuple[str, Callable[[World], Arguments], tuple[str, Arguments] | None, Callable[[TraceEvent], bool], int]]
CASES = [
    ("crash-process", lambda w: {"component": f"{w.leader}/etcd"}, None, flow("election"), 5),
    ("crash-process", lambda w: {"component": "lb/load-balancer"}, None, log("connection refused"), 20),
    ("restart-process", lambda w: {"component": "cp-2/kube-apiserver"}, None, watched_again, 20),
    ("hang-process", lambda w: {"component": "cp-2/kube-apiserver"}, None, log("context deadline exceeded"), 20),
    ("partition", lambda w: {"groups": [["cp-1"], ["cp-2"], ["cp-3"]]}, None, lost_lease, 20),
    ("partition", lambda w: {"groups": [["cp-1"], ["cp-2"], ["cp-3"]]}, None, log("controller: etcdserver"), 60),
    ("hang-process", lambda w: {"component": "worker-4/containerd"}, None, failed_probe, 20),
    ("crash-host", lambda w: {"host": "worker-1"}, None, flow("eviction"), 70),
    ("crash-host", lambda w: {"host": "worker-1"}, None, replaced_pod, 90),
    ("restart-host", lambda w: {"host": w.leader}, None, flow("election"), 5),
    ("cut-link", lambda w: {"a": "worker-2", "b": "lb"}, None, flow("eviction"), 70),
    ("slow-link", lambda w: {"a": "cp-1", "b": "lb", "extra_ns": 20 * SECOND}, None, lost_backend, 30),
    ("drop-link", lambda w: {"a": "worker-3", "b": "lb", "probability": 1.0}, None, flow("eviction"), 70),
    ("partition", lambda w: {"groups": [[w.leader], [m for m in MEMBERS if m != w.leader]]}, None, flow("election"), 5),
    ("slow-disk", lambda w: {"host": w.leader, "extra_ns": 12 * SECOND}, None, flow("election"), 20),
    ("skew-clock", lambda w: {"host": "cp-2", "skew_ns": SECOND}, None, lambda e: isinstance(e, ClockChanged), 1),
    ("break-gpu", lambda w: {"host": "worker-4"}, None, told_of_devices, 10),
    ("fill-disk", lambda w: {"host": "cp-2"}, None, lambda e: isinstance(e, ProcessExited), 20),
    ("tear-disk", lambda w: {"host": "cp-2"}, RESTART, rejoined, 10),
    ("lose-writes-disk", lambda w: {"host": "cp-2"}, RESTART, rejoined, 10),
    ("crash-container", lambda w: {"pod": "default/crashes"}, None, changed("crashes"), 5),
    ("crash-loop", lambda w: {"pod": "default/loops"}, None, changed("loops"), 5),
    ("hang-container", lambda w: {"pod": "default/hangs"}, None, failed_probe, 45),  # three probes, 10 s apart
    ("leak-memory", lambda w: {"pod": "default/leaks"}, None, changed("leaks"), 90),
    ("crash-zone", lambda w: {"zone": "zone-a"}, None, flow("eviction"), 70),
    ("isolate-zone", lambda w: {"zone": "zone-a"}, None, flow("eviction"), 70),
    ("shutdown-host", lambda w: {"host": "worker-4"}, None, changed("probed"), 35),
    ("corrupt-disk", lambda w: {"host": "cp-2"}, ("restart-process", {"component": "cp-2/etcd"}), log("crc"), 10),
]


@pytest.fixture(scope="module")
def world() -> World:
    return World()


def test_every_fault_has_a_case() -> None:
    breaks = {name for name in FAULTS if not name.startswith(("heal-", "resume-"))}
    assert {case[0] for case in CASES} == breaks


def test_raft_settings_and_chaos_appear_as_causes_too(world: World) -> None:
    world.seen.clear()
    change = world.raft_timing.change(5_000, 100)
    assert change in world.causes(world.wait_for(flow("election"), 10))
    world.raft_timing.change(100, 1_000)
    world.kernel.run_for(10 * SECOND)
    world.seen.clear()
    chaos = world.actions.chaos(on=True, seed=1, wild=False)
    begun = world.wait_for(lambda event: flow("fault")(event) and event.id > chaos, 30)
    world.actions.chaos(on=False, seed=1, wild=False)
    assert chaos in world.causes(begun)


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case[0]}")
def test_the_causes_of_a_symptom_include_the_fault(world: World, case: Any) -> None:
    name, arguments, then, symptom, most_s = case
    world.seen.clear()
    fault = world.actions.fault(name, **arguments(world))
    if then is not None:
        world.kernel.run_for(3 * SECOND)
        world.seen.clear()
        world.actions.fault(then[0], **then[1])
    seen = world.wait_for(symptom, most_s)
    causes = world.causes(seen)
    world.actions.fault("heal-all")
    world.kernel.run_for(20 * SECOND)
    assert fault in causes, [world.history.brief(cause).title for cause in world.history.causes(seen)]
