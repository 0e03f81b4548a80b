"""Eviction at its boundaries: thresholds, the order of Pods, their own limits, grace periods and admission."""

from types import SimpleNamespace
from typing import Any

import kube
import pytest
from parts_lab import GIB, MIB, NO, PartsLab, pod, sized

from orrery.kernel import SECOND
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.resources import eviction
from orrery.node.kubelet.resources.eviction import INODES, MEMORY, PIDS, STORAGE, Shortage
from orrery.node.kubelet.resources.oom_score import is_critical, oom_score
from orrery.node.kubelet.resources.pressure import PressureManager
from orrery.node.kubelet.resources.stats import ContainerUse, PodUse
from orrery.node.kubelet.view import PodRuntime


def used(amount: int, name: str = "main") -> ContainerUse:
    """So much of each resource; half of the disk is its log."""
    return ContainerUse(
        name, 0, 0, amount, amount // 2, amount - amount // 2, amount, SimpleNamespace(process_count=amount)
    )


def use(*containers: ContainerUse, **more: Any) -> PodUse:
    return PodUse("default", "a", "a", 0, containers, **more)


@pytest.mark.parametrize(
    ("threshold", "more", "least"), [("100", "0", 100), ("10%", "0", 100), ("10%", "5%", 150), ("99.9%", "1", 1000)]
)
def test_a_signal_is_short_below_its_threshold_but_not_at_it(threshold: str, more: str, least: int) -> None:
    found = [eviction.shortages(
        {"pid.available": threshold, "memory.available": "1Gi"}, {"pid.available": (left, 1000)},
        {"pid.available": more}
    )
             for left in (least - 1, least)]
    assert found == [[Shortage("pid.available", least - eviction.least(more, 1000), least - 1, is_soft=False)], []]


def order(resource: str, *pods: tuple[str, int, int, int | None]) -> str:
    """Each Pod with its name, priority, request and use."""
    left = [(
        pod(name, sized(requests={MEMORY: str(asked), STORAGE: str(asked)}), priority=priority or None), amount
        if amount is None else use(used(amount))
    )
            for name, priority, asked, amount in pods]
    names = ""
    while chosen := eviction.first_to_evict(left, resource):
        names += chosen[0]["metadata"]["name"]
        left.remove(chosen)
    return names


@pytest.mark.parametrize("resource", [MEMORY, STORAGE])
def test_use_above_the_request_comes_first_then_priority_then_the_amount_above_it(resource: str) -> None:
    assert order(resource, ("a", 0, 100, 100), ("b", 9, 100, 101), ("c", 0, 100, 50), ("d", -1, 100, 1)) == "bdac"
    assert order(
        resource, ("a", 0, 900, 1000), ("b", 0, 10, 200), ("c", 1, 0, 9000), ("d", -1, 0, 1), ("e", 0, 0, 150)
    ) == "dbeac"
    assert order(resource, ("a", -5, 0, 99), ("b", 9, 0, None), ("c", 1, 0, None)) == "cba"


def test_processes_and_inodes_cannot_be_requested() -> None:
    assert order(
        PIDS, ("a", 0, 0, 5), ("b", 0, 99, 9), ("c", -1, 99, 1), ("d", 0, 0, None), ("e", 1, 0, None)
    ) == "cdbae"
    assert order(INODES, ("a", 1, 0, 50), ("b", 0, 99, 1), ("c", 0, 99, 2), ("d", -1, 0, 0)) == "cbad"
    both = use(used(3), ContainerUse("component", 0, 7, 0), volumes=(("v", 10),), volume_inodes=20)
    assert (both.inodes, both.processes, both.disk_bytes, both.cpu_ns) == (23, 4, 13, 7)


@pytest.mark.parametrize(("signal", "amounts", "blamed"), [
    ("memory.available", "1Mi, available: 4Ki", "above,side"),
    ("nodefs.available", "1Mi, available: 4Ki", "above,side"),
    ("nodefs.inodesFree", "1048576, available: 8191", ""), ("pid.available", "1048576, available: 8191", ""),
])
def test_the_containers_above_their_requests_are_blamed(signal: str, amounts: str, blamed: str) -> None:
    asks, shortage = {MEMORY: "2Mi", STORAGE: "2Mi"}, Shortage(signal, MIB, 8191)
    one = pod(
        "a", *(sized(name, asks) for name in ("below", "at", "above")), initContainers=[kube.container("side")],
        resources={"requests": {MEMORY: "1Gi"}}
    )
    found = use(
        used(MIB, "below"), used(2 * MIB, "at"), used(3 * MIB, "above"), used(MIB, "side"), used(MIB, "debugger")
    )
    text, marks = eviction.message(shortage, one, found), eviction.event_annotations(shortage.resource, one, found)
    assert f"Threshold quantity: {amounts}. " in text and text.count("Container") == 2 * bool(blamed)
    assert (marks["offending_containers"], marks["offending_containers_usage"]) == (blamed, blamed and "3Mi,1Mi")
    assert (
        "4Ki. Pod a was using 8Mi, request is 1Gi" in text
    ) == ("offending_pod" in marks) == (shortage.resource == MEMORY)
    assert eviction.event_annotations(MEMORY, one, None) == {} and "using" not in eviction.message(shortage, one, None)
    assert "offending_pod" not in eviction.event_annotations(MEMORY, pod(), found)


@pytest.mark.parametrize(("volume", "main", "side", "signal"), [
    (10, 0, 0, ""), (11, 0, 0, "emptydirfs"), (0, 20, 1, ""), (0, 21, 0, "ephemeralcontainerfs"),
    (0, 0, 2, "ephemeralcontainerfs"),
    (1, 20, 1, "ephemeralpodfs"), (10, 11, 0, ""),
])
def test_a_pod_may_use_its_storage_limits_but_not_more(volume: int, main: int, side: int, signal: str) -> None:
    volumes = [
        {"name": "other", "emptyDir": {}}, {"name": "unused", "emptyDir": {"sizeLimit": "1"}},
        {"name": "v", "emptyDir": {"sizeLimit": "10"}}
    ]
    one = pod(
        "a", sized(limits={STORAGE: "20"}),
        initContainers=[sized("side", limits={STORAGE: "1"}, restartPolicy="Always")], volumes=volumes
    )
    assert eviction.excess(
        one, use(used(main), used(side, "side"), volumes=(("v", volume),))
    )[0].removesuffix(".limit") == signal
    assert eviction.excess(pod(volumes=volumes[:1]), use(used(9), volumes=(("other", 9),))) == ("", "")
    assert [eviction.limits_storage(pod(volumes=volumes[:count])) for count in (0, 1, 2)] == [False, False, True]


class PressureLab(PartsLab):
    """A machine with 1000Mi of memory and of disk, of which its Pods use ``uses``, in Mi. An evicted Pod ends after
    ``ends_s``. Unused images take ``images`` Mi."""

    def __init__(self, *, ends_s: float = 1.5, **config: Any) -> None:
        super().__init__(
            **{"memory": "1000Mi", "storage": "1000Mi", "eviction_hard": {"memory.available": "100Mi"}, **config}
        )
        self.uses: dict[str, int] = {}
        self.evicted: list[tuple[str, int, int]] = []
        self.images, self.other, self.ends_s, self.cleaning_fails = 0, 0, ends_s, False
        machine = SimpleNamespace(
            faults=self.machine.faults,
            hardware=self.config.hardware, memory=self.machine.memory, every=list, memory_bytes=self._used_bytes,
            disk_used_bytes=lambda: self._used_bytes() + self.images * MIB, inodes_used=lambda: self.other,
            process_count=lambda: self.other,
        )
        stats = SimpleNamespace(
            pod=lambda uid: use(used(self.uses[uid] * MIB))
            if uid in self.uses else None, pods=lambda: map(stats.pod, self.uses)
        )
        self.manager = PressureManager(self.basics, machine, stats, self, self)
        self.kernel.trace.subscribe(self._see)

    def _used_bytes(self) -> int:
        return sum(self.uses.values()) * MIB

    async def collect(self) -> None:
        if self.cleaning_fails:
            raise NO

    async def delete_unused(self) -> None:
        self.images = 0

    def _see(self, event: Any) -> None:
        if event.TYPE == "PodWorkerChanged":
            self.evicted.append((event.uid, round(self.now_s), self.workers[event.uid].grace_s))
            self.process.call_later(int(self.ends_s * SECOND), self._end, event.uid)

    def _end(self, uid: str) -> None:
        self.uses.pop(uid, None)
        self.runtime.pods.pop(uid, None)

    def begin(self, *pods: Any, **uses: int) -> PressureLab:
        for one in (*map(pod, uses), *pods):
            self.track(one)
        self.uses |= uses
        self.manager.start()
        self.run(0.01)
        return self


@pytest.mark.parametrize(("ends_s", "second_s"), [(0.5, 1), (1.5, 2), (99, 30)])
def test_one_pod_is_evicted_at_a_time_and_the_next_when_it_has_ended_or_after_thirty_seconds(
    ends_s: float, second_s: int
) -> None:
    lab = PressureLab(ends_s=ends_s).begin(pod("system", priority=2_000_000_000), system=850, a=55, b=60, c=50)
    lab.run(31)
    assert lab.evicted == [("b", 0, 1), ("a", second_s, 1)] and 'signal="memory.available"} 2' in lab.metrics.text()


def test_pressure_is_looked_for_every_ten_seconds_and_its_condition_lasts_five_minutes() -> None:
    lab = PressureLab().begin(a=900)
    lab.run(11)
    lab.uses["a"] += 1
    lab.run(400)
    assert lab.evicted == [("a", 20, 1)] and lab.reports == [20, 322] and lab.manager.conditions() == {}


def test_only_admitted_pods_that_run_and_are_not_critical_can_be_evicted() -> None:
    lab = PressureLab()
    lab.track(pod("new")).admitted = False
    lab.track(pod("ended", status={"phase": "Failed"}))
    lab.track(pod("static", metadata={"annotations": {"kubernetes.io/config.hash": "static"}}))
    lab.track(pod("with-sandbox", priority=-1))
    lab.track(pod("without", priority=5))
    lab.runtime.pods["without"] = PodRuntime()
    lab.uses["static"] = 901
    lab.begin(pod("almost-critical", priority=1_999_999_999), **{"almost-critical": 1})
    lab.run(20)
    assert [name for name, _, _ in lab.evicted] == ["without", "almost-critical", "with-sandbox"]
    assert lab.logged("unable to evict")


SOFT = {"eviction_soft": {"memory.available": "300Mi"}, "eviction_soft_ns": {"memory.available": 20 * SECOND}}


@pytest.mark.parametrize(("most_s", "own_s", "grace_s"), [(0, 30, 0), (60, 30, 30), (60, 90, 60)])
def test_a_soft_threshold_must_be_passed_for_its_whole_grace_period(most_s: int, own_s: int, grace_s: int) -> None:
    lab = PressureLab(**SOFT, eviction_grace_s=most_s).begin(pod("a", terminationGracePeriodSeconds=own_s), a=701)
    assert lab.manager.conditions() == {"MemoryPressure": True}
    for seconds, amount in ((15, 700), (25, 701), (60, 0)):
        lab.run_to(seconds)
        lab.uses["a"] = amount
    assert lab.evicted == [("a", 50, grace_s)]


@pytest.mark.parametrize(("config", "amount"), [({}, 801), (SOFT, 601)])
def test_the_minimum_reclaim_applies_only_once_the_threshold_has_been_passed(config: Any, amount: int) -> None:
    lab = PressureLab(**config, eviction_reclaim={"memory.available": "70Mi"})
    lab.begin(pod("system", priority=2_000_000_000), system=amount - 1, a=40, b=35, c=25)
    lab.run(35)
    assert lab.evicted == []
    lab.uses["system"] += 1
    lab.run(100)
    assert [name for name, _, _ in lab.evicted] == ["a", "b"]


@pytest.mark.parametrize(("amount", "is_evicted"), [(698, False), (699, True)])
def test_reserved_memory_and_huge_pages_are_not_for_pods(amount: int, is_evicted: bool) -> None:
    lab = PressureLab(
        system_reserved={MEMORY: "150Mi"}, kube_reserved={MEMORY: "50Mi", "cpu": "1"},
        huge_pages=(("hugepages-2Mi", 1),)
    ).begin(a=amount)
    assert bool(lab.evicted) == is_evicted == ('signal="allocatableMemory.available"' in lab.metrics.text())


@pytest.mark.parametrize(
    ("signal", "whole", "kind"), [("nodefs.inodesFree", 64000, "DiskPressure"), ("pid.available", 32768, "PIDPressure")]
)
def test_inodes_and_process_numbers_run_short_too(signal: str, whole: int, kind: str) -> None:
    for other in (whole - 100, whole - 99):
        lab = PressureLab(eviction_hard={signal: "100"})
        lab.other, lab.images = other, 1
        assert lab.begin(a=1).manager.conditions() == ({kind: True} if other > whole - 100 else {})
    assert lab.evicted and lab.images == (kind == "PIDPressure")


@pytest.mark.parametrize(
    ("amount", "fails", "is_evicted"), [(850, False, False), (851, False, True), (850, True, True)]
)
def test_no_pod_is_evicted_if_deleting_images_frees_enough(amount: int, fails: bool, is_evicted: bool) -> None:
    lab = PressureLab(eviction_hard={"nodefs.available": "10%"}, eviction_reclaim={"nodefs.available": "50Mi"})
    lab.images, lab.cleaning_fails = 100, fails
    assert bool(lab.begin(a=amount).evicted) == is_evicted
    assert lab.events("EvictionThresholdMet") == [f"Attempting to reclaim {STORAGE}"]


def test_memory_is_relieved_before_the_disk_even_if_its_threshold_is_soft() -> None:
    lab = PressureLab(
        eviction_hard={"nodefs.available": "500Mi"}, eviction_soft={"memory.available": "500Mi"},
        eviction_soft_ns={"memory.available": 0}
    )
    assert "low on resource: memory" in lab.begin(a=600).events("Evicted")[0]


def test_all_pods_above_their_own_limits_are_evicted_at_once_except_critical_ones() -> None:
    pods = [
        pod(name, sized(limits={STORAGE: "1Mi"}), priority=priority)
        for name, priority in zip("abcd", (0, 0, 0, 2_000_000_000), strict=True)
    ]
    lab = PressureLab(ends_s=99).begin(*pods, a=2, b=1, c=2, d=2)
    lab.run(60)
    assert lab.evicted == [("a", 0, 1), ("c", 0, 1)] and lab.events() == ["Evicted"] * 2


@pytest.mark.parametrize(
    ("signals", "admitted"), [((), "abcd"), (("memory",), "bcd"), (("nodefs",), "d"), (("memory", "nodefs"), "d")]
)
def test_a_node_under_pressure_admits_only_some_pods(signals: tuple[str, ...], admitted: str) -> None:
    lab = PressureLab(eviction_hard={f"{signal}.available": "2000Mi" for signal in signals}).begin()
    pods = pod("a"), pod("b", sized(requests={"cpu": "1"})), pod(
        "c", tolerations=[{"operator": "Exists"}]
    ), pod("d", priority=2_000_000_000)
    refusals = {one["metadata"]["name"]: lab.manager.refusal(one) for one in pods}
    assert "".join(name for name, found in refusals.items() if found is None) == admitted
    assert not any(found.admitted for found in refusals.values() if found)


@pytest.mark.parametrize(("resources", "priority", "score"), [
    ({}, 0, 1000), ({}, 2_000_000_000, 1000), ({}, 2_000_000_001, -997), ({"requests": {"cpu": "1"}}, 0, 999),
    ({"requests": {MEMORY: "1Gi"}}, 0, 875), ({"requests": {MEMORY: "7Gi"}}, 0, 125),
    ({"requests": {MEMORY: "8Gi"}}, 0, 3),
    ({kind: {"cpu": "1", MEMORY: "1Gi"} for kind in ("requests", "limits")}, 0, -997),
])
def test_the_kernel_kills_first_what_requested_least(resources: Any, priority: int, score: int) -> None:
    main = kube.container(resources=resources)
    assert oom_score(pod("a", main, priority=priority), main, 8 * GIB) == score
    assert is_critical(pod(priority=priority)) == bool(priority)


def test_what_is_reserved_or_kept_free_is_not_allocatable() -> None:
    def allocatable(**config: Any) -> tuple[int, ...]:
        return tuple(
            KubeletConfig(
                "n1", "", **{"memory": "1000", "storage": "2000", "eviction_hard": {}, **config}
            ).allocatable.values()
        )

    assert allocatable() == allocatable(eviction_hard={"memory.available": "100%"}) == (4000, 1000, 2000)
    assert allocatable(
        eviction_hard={"memory.available": "10%", "nodefs.available": "10%"}, kube_reserved={MEMORY: "5", STORAGE: "7"}
    ) == (4000, 895, 1793)
    assert allocatable(system_reserved={"cpu": "9", MEMORY: "1Gi", STORAGE: "1Gi"}) == (0, 0, 0)
    assert allocatable(
        reserved_cpus="0,2", kube_reserved={"cpu": "1"}, memory="4Mi", huge_pages=(("hugepages-2Mi", 1),)
    )[:2] == (2000, 2 * MIB)
    assert [
        KubeletConfig("n1", "", cpu=cpu, pods_per_core=10).pod_capacity for cpu in ("500m", "1999m", "2", "64")
    ] == [10, 10, 20, 110]
