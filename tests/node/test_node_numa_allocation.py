"""Which CPUs and NUMA nodes Pods get from the static policies, with init containers, budgets and several Pods."""

from typing import Any

import orjson
import pytest
from parts_lab import GIB, NO, PartsLab, pod, sized, status

from orrery.kernel import SECOND, Fatal
from orrery.machinery.objects import Document
from orrery.node.cri import EXITED
from orrery.node.kubelet.resources.managers import state_files
from orrery.node.kubelet.resources.managers.cpu_choice import choose
from orrery.node.kubelet.resources.managers.cpusets import CpuSets
from orrery.node.kubelet.resources.managers.hints import Hint, best_hint
from orrery.node.kubelet.resources.managers.requests import NotAllocated, guaranteed, peak
from orrery.node.kubelet.resources.managers.settings import ACROSS_CORES, ACROSS_NODES, WHOLE_CORES, ManagerSettings
from orrery.node.kubelet.resources.managers.topology import TopologyManager
from orrery.userland.system.hardware import Hardware, list_text, parse_list


def amounts(text: str) -> Document:
    cpu, gibs = text.split("/")
    return dict.fromkeys(("requests", "limits"), {"cpu": cpu, "memory": f"{gibs}Gi"})


def exclusive(name: str, text: str, whole: str = "") -> Document:
    """A word for each container: "CPUs/Gi" or "-"; an init container begins with i, a sidecar with s."""
    groups: dict[str, list[Document]] = {"initContainers": [], "containers": []}
    for number, word in enumerate(text.split()):
        size, more = word.lstrip("is"), {"restartPolicy": "Always"} if word[0] == "s" else {}
        groups["containers" if size == word else "initContainers"].append(
            sized(f"c{number}", **({} if size == "-" else amounts(size)), **more)
        )
    return pod(
        name, *groups["containers"], initContainers=groups["initContainers"],
        **({"resources": amounts(whole)} if whole else {})
    )


class NumaLab(PartsLab):
    """Two NUMA nodes, with the CPUs 0-3 and 4-7 and 4Gi each. CPU 0 is reserved."""

    def __init__(self, config: Any = None, **settings: Any) -> None:
        managers = ManagerSettings(**{"static_cpus": True, "static_memory": True, "policy": "best-effort", **settings})
        super().__init__(**{"cpu": "8", "numa_nodes": 2, "reserved_cpus": "0", "managers": managers, **(config or {})})
        self.restart()

    def restart(self) -> None:
        self.topology = TopologyManager(self.process, self.config, self.metrics.registry)
        self.topology.start()
        self.cpusets = CpuSets(self.process, self.runtime, self.topology, 10 * SECOND)

    def admit(self, one: Document) -> str:
        """The refusal, or "CPUs@nodes" of each container."""
        if refusal := self.topology.refusal(one):
            assert not refusal.admitted
            return f"{refusal.reason}: {refusal.message}"
        found = (self.cpusets.of(one, each) for each in (*one["spec"]["initContainers"], *one["spec"]["containers"]))
        return " ".join(f"{each.get('cpuset_cpus', '')}@{each.get('cpuset_mems', '')}" for each in found)

    def state(self, resource: str) -> Any:
        return orjson.loads(self.host.disk.read(state_files.STATE_FILES[resource]))

    def counted(self, name: str) -> list[str]:
        return [
            line.partition(name)[2].strip() for line in self.metrics.text().splitlines()
            if name in line and line[0] != "#"
        ]


@pytest.mark.parametrize(("settings", "pods", "last"), [
    ({}, ["3/4"], "1-3@0"), ({}, ["4/1"], "4-7@1"), ({}, ["1500m/1"], "0-7@0"), ({}, ["2/1", "2/1"], "4-5@1"),
    ({}, ["1/3", "1/2"], "4@1"),
    ({}, ["1/3", "1/1"], "2@0"), ({}, ["7/1", "1/1"], "requested=1, available=0"), ({}, ["1/5"], "1@0-1"),
    ({}, ["i2/4 3/4"], "1-2@0 1-3@0"), ({}, ["s2/1 2/1"], "1-2@0 4-5@1"), ({}, ["i3/1 1/1 1/1"], "1-3@0 1@0 2@0"),
    ({}, ["i1/3 1/2", "1/1"], "2@0"), ({}, ["i1/3 1/2", "1/2"], "4@1"), ({}, ["i1/2 i1/2 1/3", "1/1"], "2@0"),
    ({}, ["i1/1 1/3", "1/2"], "4@1"),
    ({"policy": "restricted"}, ["2/1", "3/1", "2/1"], "TopologyAffinityError: Pod was rejected: Resources cannot"),
    ({"policy": "restricted"}, ["5/5"], "1,4-7@0-1"),
    ({"policy": "single-numa-node"}, ["5/5"], "TopologyAffinityError"),
    ({"policy": "restricted", "scope": "pod"}, ["2/1 2/1"], "4-5@1 6-7@1"),
    ({"policy": "restricted", "scope": "pod"}, ["i3/1 1/1 2/1"], "1-3@0 1@0 2-3@0"),
    ({"policy": "restricted", "scope": "pod"}, ["1/1", "1/2 1/2"], "4@1 5@1"),
    ({"policy": "none", "scope": "pod"}, ["2/3 2/3"], "1-2@0 3-4@1"),
    ({"policy": "none"}, ["1/9"], "failed to get the default NUMA affinity"),
    ({}, ["1/9"], "failed to find NUMA nodes to extend"),
    ({"policy": "none"}, ["1/5", "1/1"], "2@0-1"), ({}, ["1/1", "1/5"], "UnexpectedAdmissionError"),
    ({"reserved_memory": ((0, 1),)}, ["1/4"], "4@1"), ({"static_memory": False}, ["1/9"], "1@"),
    ({"static_cpus": False}, ["1/1"], "@0"),
])
def test_where_the_last_pod_is_placed(settings: Any, pods: list[str], last: str) -> None:
    lab = NumaLab(**settings)
    found = [lab.admit(exclusive(f"p{number}", text)) for number, text in enumerate(pods)][-1]
    assert found == last if "@" in last else last in found


@pytest.mark.parametrize(("text", "whole", "result"), [
    ("1/1 -", "3/3", "1@0 2-3@0"), ("- 1/1", "4/2", "5-7@1 4@1"), ("s1/1 i- i2/1 -", "3/3", "1@0 2-3@0 2-3@0 2-3@0"),
    ("1/1 2/2", "3/3", "1@0 2-3@0"),
    ("- -", "1500m/1", "0-7@0 0-7@0"), ("2/1 -", "2/3", "leaving no cpus"), ("1/3 -", "2/3", "leaving no memory"),
    ("s2/1 i- -", "2/3", "but no cpus available"),
    ("s1/3 i- -", "2/3", "but no memory available"), ("i- 2/3", "2/3", "1-2@0 1-2@0"),
])
def test_the_budget_of_a_pod_is_divided_among_its_containers(text: str, whole: str, result: str) -> None:
    lab = NumaLab(scope="pod", pod_level=True)
    found = lab.admit(exclusive("a", text, whole))
    assert found == result if "@" in result else result in found and found.startswith("EmptyPodSharedPoolError")
    if "@" in result:
        before = lab.state("cpu"), lab.state("memory")
        lab.restart()
        assert (lab.state("cpu"), lab.state("memory")) == before and lab.admit(exclusive("a", text, whole)) == result
        assert before[1]["machineState"][result[-1]]["memoryMap"]["memory"]["reserved"] == int(whole[-1]) * GIB
    else:
        assert len(lab.counted("allocation_errors_total")) == 1 and "entries" not in lab.state("cpu")


@pytest.mark.parametrize(("settings", "result"), [
    ({"scope": "pod", "pod_level": True}, "under pod-scope"), ({"pod_level": True}, "with a container-level"),
    ({"scope": "pod"}, "0-7@"),
])
def test_a_budget_counts_only_with_its_feature_gate(settings: Any, result: str) -> None:
    assert result in NumaLab(policy="single-numa-node", **settings).admit(exclusive("a", "5/1", "5/1"))


def test_the_state_files_and_metrics_show_what_is_allocated() -> None:
    lab = NumaLab(policy="single-numa-node", scope="pod", pod_level=True, reserved_memory=((0, GIB),))
    one = exclusive("a", "1/1 -", "3/3")
    lab.admit(one)
    lab.admit(exclusive("b", "5/1"))
    assert [
        (each["cpu_owner"], each.get("cpu_milli"))
        for each in (lab.cpusets.of(one, c) for c in one["spec"]["containers"])
    ] == [("container", 0), ("pod", None)]
    first, second = lab.state("memory")["machineState"].values()
    assert first["memoryMap"]["memory"] == {
        "total": 4 * GIB, "systemReserved": GIB, "allocatable": 3 * GIB, "reserved": 3 * GIB, "free": 0
    }
    assert [(each["numberOfAssignments"], each["cells"]) for each in (first, second)] == [(1, [0]), (0, [1])]
    assert not any(first["memoryMap"]["hugepages-1Gi"].values())
    assert second["memoryMap"]["memory"]["systemReserved"] == 0
    assert [blocks[0]["size"] for blocks in lab.state("memory")["entries"]["a"].values()] == [GIB, 2 * GIB]
    assert lab.state("cpu")["defaultCpuSet"] == "0,4-7" and "podEntries" not in lab.state("cpu")
    for name, values in {
        "shared_pool_size_millicores": ["4000"], "exclusive_cpu_allocation_count": ["3"],
        "allocation_per_numa": ['{numa_node="0"} 3', '{numa_node="1"} 0'],
        "admission_requests_total": ["2"], "admission_errors_total": ["1"], "pinning_requests_total": ["1", "2"],
        "compute_resources_count": ['{boundary="numa_node",scope="pod"} 1'],
        "resources_failure_count": ['{boundary="numa_node",scope="pod"} 1'],
        "manager_allocations_total": [f'{{resource_name="{name}",source="pod"}} 2' for name in ("cpu", "memory")],
    }.items():
        assert lab.counted(name) == values, name
    lab.topology.keep_only(["a"])
    assert lab.topology.lacking(one) == []
    lab.topology.keep_only([])
    assert lab.state("cpu")["defaultCpuSet"] == "0-7" and len(lab.topology.lacking(one)) == 2


def test_memory_on_two_nodes_fills_the_first_and_huge_pages_are_not_memory() -> None:
    lab = NumaLab({"huge_pages": (("hugepages-1Gi", 1),)})
    lab.admit(exclusive("a", "1/5"))
    assert [
        (each["memoryMap"]["memory"]["free"], each["cells"]) for each in lab.state("memory")["machineState"].values()
    ] == [(0, [0, 1]), (2 * GIB, [0, 1])]


@pytest.mark.parametrize(
    ("cpus", "result"),
    [("4", "1-2,5-6@0"), ("3", "not multiple"), ("8", "available physical CPUs = 6"), ("6", "1-3,5-7@0")]
)
def test_whole_cores_exclude_those_with_a_reserved_thread(cpus: str, result: str) -> None:
    lab = NumaLab({"threads": 2, "numa_nodes": 1}, cpu_options=(WHOLE_CORES,), policy="none")
    assert result in lab.admit(exclusive("a", f"{cpus}/1"))
    assert lab.counted(
        "resources_count" if "@" in result else "failure_count"
    ) == ['{boundary="physical_cpu",scope="container"} 1']
    assert lab.counted("admission_errors_total") in ([], ["0"]) and not lab.counted("resource_manager_alloc")


@pytest.mark.parametrize(("reserved", "free"), [("1", "1-7"), ("1001m", "2-7"), ("2", "2-7")])
def test_reserved_cpu_is_rounded_up_to_whole_cpus(reserved: str, free: str) -> None:
    lab = NumaLab({"reserved_cpus": "", "kube_reserved": {"cpu": reserved}}, cpu_options=("strict-cpu-reservation",))
    assert lab.state("cpu")["defaultCpuSet"] == free


@pytest.mark.parametrize(("free", "count", "options", "chosen"), [
    ("0-11", 4, (ACROSS_NODES,), "0-3"), ("0-11", 6, (ACROSS_NODES,), "0-2,4-6"),
    ("0-11", 5, (ACROSS_NODES,), "0-2,4-5"),
    ("0-11", 10, (ACROSS_NODES,), "0-6,8-10"), ("0-11", 11, (ACROSS_NODES,), "0-10"),
    ("1-11", 6, (ACROSS_NODES,), "4-6,8-10"),
    ("1-11", 1, (ACROSS_NODES,), "4"), ("0,4-7", 5, (ACROSS_NODES,), "0,4-7"), ("0-11", 0, (ACROSS_NODES,), ""),
    ("1-11", 7, (ACROSS_NODES,), "4-10"),
    ("1-11", 5, (), "1,4-7"), ("0-2,6-7", 2, (), "6-7"),
])
def test_cpus_are_spread_evenly_over_the_fewest_numa_nodes(free: str, count: int, options: Any, chosen: str) -> None:
    assert list_text(choose(Hardware(cpus=12, numa_nodes=3), parse_list(free), count, options)) == chosen


@pytest.mark.parametrize(("count", "options", "chosen"), [
    (6, (ACROSS_NODES, WHOLE_CORES), "0-2,4-6"), (6, (ACROSS_NODES,), "0-4,6"), (2, (ACROSS_CORES,), "0-1"),
    (2, (), "0,4"), (5, (ACROSS_NODES, WHOLE_CORES), "0-2,4-5"),
])
def test_threads_of_a_core_stay_together_unless_they_are_to_be_spread(count: int, options: Any, chosen: str) -> None:
    hardware = Hardware(cpus=8, numa_nodes=2, threads=2)
    assert list_text(choose(hardware, parse_list("0-7"), count, options)) == chosen
    with pytest.raises(NotAllocated):
        choose(hardware, parse_list("0-7"), 9)


@pytest.mark.parametrize(("offers", "best"), [
    ([[Hint((0, 1)), Hint((0, 1, 2)), Hint((2,))], [Hint((0, 1, 2))]], Hint((0, 1, 2))),
    ([[Hint((1, 2)), Hint((0, 2)), Hint((0, 1, 2))]], Hint((0, 2))),
    ([[Hint((0, 1), True), Hint((2,), True), Hint((0,))]], Hint((2,), True)),
    ([[Hint((0,), True)], [Hint((0, 1), True)]], Hint((0,))),
    ([[Hint((0, 1)), Hint((0, 1, 2))], [Hint((0, 2)), Hint((0, 1, 2))]], Hint((0, 1))),
    ([[Hint((0,), True)], [Hint((1,), True)]], Hint((0, 1, 2))),
    ([[Hint((2,), True), Hint((1,), True)], []], Hint((1,))), ([], Hint((0, 1, 2), True)),
    ([[Hint((1, 2), True), Hint((0, 2), True)]], Hint((0, 2), True)),
])
def test_the_best_hint_is_preferred_and_narrow_or_as_wide_as_needed(offers: Any, best: Hint) -> None:
    assert best_hint("best-effort", offers, 3) == best


def test_what_counts_as_guaranteed_and_as_the_peak_of_a_pod() -> None:
    for limit, is_equal in (("1000m", True), ("2", False), ("500m", False)):
        assert bool(
            guaranteed(sized(requests={"cpu": "1", "memory": "1"}, limits={"cpu": limit, "memory": "1"}))
        ) == is_equal
    assert not guaranteed(sized(requests={"cpu": "1"}, limits={"cpu": "1"}))
    assert [
        peak(exclusive("a", text), lambda each: int(each["resources"]["limits"]["cpu"]))
        for text in ("s1/1 i4/1 2/1", "i4/1 s1/1 2/1 2/1", "0/1")
    ] == [5, 5, 0]


def test_running_containers_follow_the_shared_pool_at_the_next_period_until_it_works() -> None:
    lab = NumaLab()
    lab.track(pod(), status(), status("ended", EXITED))
    lab.cpusets.created("main-0", {"cpuset_cpus": "0-7"})
    lab.runtime.listed.set()
    lab.cpusets.start()
    lab.run_to(13)
    lab.admit(exclusive("b", "1/1"))
    lab.cri.answers["UpdateContainerResources"] = NO
    lab.run_to(25)
    lab.cri.answers.clear()
    lab.run_to(35)
    lab.admit(exclusive("c", "500m/1"))
    lab.run(60)
    assert [(time, body["cpuset_cpus"]) for time, _, body in lab.cri.noted] == [(20, "0,2-7"), (30, "0,2-7")]


@pytest.mark.parametrize(
    "content", [
        b"", b"[]", b"{}", b'{"data": 1}', b'{"data": "{}", "dataChecksum": 1}',
        b'{"data": "{}", "dataChecksum": 9999999999}'
    ]
)
def test_a_damaged_state_file_stops_the_kubelet(content: bytes) -> None:
    lab = NumaLab()
    for policy in ("none", "unknown"):
        with pytest.raises(Fatal, match="differs from"):
            state_files.load(lab.process, "cpu", policy)
    lab.host.disk.install(state_files.STATE_FILES["memory"], content)
    with pytest.raises(Fatal, match="memory manager error.*corrupted"):
        lab.restart()
