"""The kubelet's managers for CPU, memory and topology."""

import re
from pathlib import Path
from typing import Any

import kube
import orjson
import pytest
from kubelet_lab import KubeletLab
from terminal_client import TerminalClient

from orrery.cluster import ConfigError, parse
from orrery.kernel import SECOND
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import PODS
from orrery.node.kubelet.resources.managers.cpu_choice import choose
from orrery.node.kubelet.resources.managers.hints import Hint, best_hint
from orrery.node.kubelet.resources.managers.settings import ManagerSettings
from orrery.records.interiors import SandboxPart
from orrery.run.simulation import Simulation
from orrery.userland.system.hardware import Hardware, list_text, parse_list

EXAMPLE = Path(__file__).parents[2] / "examples/numa-cluster.yaml"
HEAD = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n"
TWO_SOCKETS = Hardware(cpus=12, numa_nodes=2, threads=2)  # 0-2,6-8 and 3-5,9-11
CPU_STATE, MEMORY_STATE = "/var/lib/kubelet/cpu_manager_state", "/var/lib/kubelet/memory_manager_state"


def node(**settings: Any) -> KubeletLab:
    """Two NUMA nodes, with the CPUs 0-3 and 4-7 and 4Gi each."""
    managers = ManagerSettings(static_cpus=True, static_memory=True, reserved_memory=((0, 100 << 20),))
    return KubeletLab(cpu="8", numa_nodes=2, reserved_cpus="0", managers=managers._replace(**settings))


def sized(cpu: str, memory: str = "1Gi") -> dict[str, Any]:
    return {kind: {"cpu": cpu, "memory": memory} for kind in ("requests", "limits")}


def idle(name: str, *size: str, **more: Any) -> dict[str, Any]:
    resources = {"resources": sized(*size)} if size else {}
    return kube.container(name, **{"image": "busybox", "command": ["sleep", "inf"], **resources, **more})


def placed(lab: KubeletLab, name: str) -> dict[str, tuple[str, ...]]:
    """The CPUs and NUMA nodes that each running container of a Pod sees."""
    lab.until(name, "Running")
    return {
        each.launch.container: tuple(re.findall(r"_allowed_list:\t(.*)", each.interior.files.read("/proc/self/status")))
        for each in lab.machine.containers_of(lab.see(name)["metadata"]["uid"])
    }


def rejection(lab: KubeletLab, name: str) -> str:
    lab.run(1)
    status = lab.see(name)["status"]
    return f"{status.get('reason')}: {status.get('message', '').removeprefix('Pod was rejected: ')}"


@pytest.mark.parametrize(("free", "count", "options", "chosen"), [
    ("0-11", 2, (), "0,6"), ("1-11", 1, (), "6"), ("1-11", 2, (), "1,7"), ("1-11", 3, (), "1,6-7"),
    ("1-11", 6, (), "3-5,9-11"), ("0-4,6-10", 2, (), "3,9"), ("0-11", 8, (), "0-3,6-9"),
    ("0-11", 3, ("distribute-cpus-across-cores",), "0-2"),
    ("0-11", 8, ("distribute-cpus-across-numa",), "0-1,3-4,6-7,9-10"),
    ("1-11", 7, ("distribute-cpus-across-numa",), "1,3-4,6-7,9-10"),
    ("1-11", 2, ("distribute-cpus-across-numa",), "3,9"),
])
def test_whole_nodes_and_cores_are_taken_first_and_from_where_least_is_left(
    free: str, count: int, options: tuple[str, ...], chosen: str
) -> None:
    assert list_text(choose(TWO_SOCKETS, parse_list(free), count, options)) == chosen


ONE, OTHER, BOTH = Hint((0,), True), Hint((1,), True), Hint((0, 1))


@pytest.mark.parametrize(("policy", "offers", "best"), [
    ("restricted", [[ONE, OTHER, BOTH], [OTHER, BOTH]], OTHER),
    ("restricted", [[ONE, BOTH], [OTHER, BOTH]], Hint((0,))),
    ("restricted", [[Hint((0, 1), True)], [ONE, OTHER, BOTH]], BOTH),
    ("restricted", [[Hint((0, 1), True)]], Hint((0, 1), True)), ("restricted", [[], [ONE]], Hint((0,))),
    ("single-numa-node", [[Hint((0, 1), True)]], Hint()), ("single-numa-node", [], Hint(None, True)),
])
def test_hints_are_merged(policy: str, offers: list[list[Hint]], best: Hint) -> None:
    assert best_hint(policy, offers, 2) == best


def test_whole_cpus_of_guaranteed_pods_leave_the_shared_pool_until_they_end() -> None:
    lab = node()
    lab.pod("fraction", idle("main", "1500m"))
    lab.pod("budget", idle("main", "1"), resources=sized("2", "2Gi"))  # without the gate, it is not managed
    assert (placed(lab, "fraction"), placed(lab, "budget")) == ({"main": ("0-7", "0")}, {"main": ("0-7", "0-1")})
    lab.pod("whole", idle("main", "2"), initContainers=[idle("first", "2", command=["true"])])
    assert placed(lab, "whole") == {"main": ("1-2", "0")}
    lab.run(10)
    assert placed(lab, "fraction") == {"main": ("0,3-7", "0")}
    memory = orjson.loads(lab.worker.disk.read(MEMORY_STATE))["machineState"]["0"]["memoryMap"]["memory"]
    assert (memory["reserved"], memory["free"]) == (2 << 30, (2048 - 100) << 20)
    lab.delete("whole", 0)
    lab.run(15)
    assert placed(lab, "fraction") == {"main": ("0-7", "0")}


def test_a_busy_neighbour_does_not_slow_a_container_with_exclusive_cpus() -> None:
    lab = node()
    hog = {"image": "polinux/stress", "command": ["stress", "--cpu", "16"]}
    lab.pod("owner", idle("main", "2", **hog))
    lab.pod("hog", idle("main", **hog, resources={"requests": {"cpu": "1"}}))
    lab.pod("capped", idle("one", **hog), idle("two", **hog), resources={"limits": {"cpu": "1"}})
    lab.run(40)
    meters = [each.meter for each in lab.machine.every() if each.launch.container]
    used = sorted(-each.cpu_ns(lab.kernel.now_ns) + each.cpu_ns(lab.kernel.now_ns + SECOND) for each in meters)
    assert used[:3] == [SECOND // 2, SECOND // 2, 2 * SECOND]
    assert 4.8 * SECOND < used[3] < 5 * SECOND


@pytest.mark.parametrize(("policy", "result"), [
    ("best-effort", "None: "), ("single-numa-node", "TopologyAffinityError: Resources cannot be allocated with Topo"),
])
def test_the_policy_decides_about_a_container_that_needs_two_nodes(policy: str, result: str) -> None:
    lab = node(policy=policy)
    lab.pod("wide", idle("main", "5"))
    assert rejection(lab, "wide").startswith(result)


def test_nodes_that_hold_memory_together_serve_no_container_alone() -> None:
    lab = node(policy="restricted")
    lab.pod("wide", idle("main", "5", "5Gi"))
    assert placed(lab, "wide") == {"main": ("1,4-7", "0-1")}
    lab.pod("small", idle("main", "1"))
    assert rejection(lab, "small").startswith("TopologyAffinityError")
    lab.pod("large", idle("main", "500m", "4Gi"))
    assert rejection(lab, "large") == (
        "UnexpectedAdmissionError: Allocate failed due to [memorymanager] failed to find NUMA nodes to extend the "
        "current topology hint, which is unexpected"
    )


def test_a_refused_pod_keeps_nothing_and_the_pod_scope_needs_one_node_for_all_containers() -> None:
    lab = node(policy="single-numa-node", scope="pod")
    lab.pod("pair", idle("one", "3"), idle("two", "3"))
    assert rejection(lab, "pair").startswith("TopologyAffinityError")
    lab.pod("elsewhere", idle("main", "4"), nodeSelector={"disk": "ssd"})
    assert rejection(lab, "elsewhere").startswith("NodeAffinity")
    lab.pod("fits", idle("one", "2"), idle("two", "2"))
    assert placed(lab, "fits") == {"one": ("4-5", "1"), "two": ("6-7", "1")}


def test_only_whole_cores_are_given_and_reserved_cpus_stay_free() -> None:
    managers = ManagerSettings(static_cpus=True, cpu_options=("full-pcpus-only", "strict-cpu-reservation"))
    lab = KubeletLab(threads=2, kube_reserved={"cpu": "500m"}, managers=managers)
    lab.pod("odd", idle("main", "1"))
    assert rejection(lab, "odd") == (
        "SMTAlignmentError: SMT Alignment Error: requested 1 cpus not multiple cpus per core = 2"
    )
    lab.pod("even", idle("main", "2"))
    lab.pod("other", idle("main"))
    assert (placed(lab, "even")["main"][0], placed(lab, "other")["main"][0]) == ("1,3", "2")


def test_the_next_kubelet_continues_from_the_state_files_and_refuses_a_damaged_one() -> None:
    lab = node()
    for name in ("gone", "stays"):
        lab.pod(name, idle("main", "1"))
    before, kubelet = placed(lab, "stays"), lab.worker.processes["kubelet"]
    kubelet.crash()
    lab.delete("gone", 0)
    kubelet.start()
    lab.run(30)
    assert placed(lab, "stays") == before == {"main": ("2", "0")}
    assert orjson.loads(lab.worker.disk.read(CPU_STATE))["defaultCpuSet"] == "0-1,3-7"
    lab.worker.disk.install(CPU_STATE, lab.worker.disk.read(CPU_STATE).replace(b"3-7", b"3-6"))
    kubelet.restart()
    lab.pod("waits", idle("main"))
    lab.run(30)
    assert lab.word("waits") == "Pending"
    lab.worker.disk.delete(CPU_STATE)
    lab.until("waits", "Running")
    lab.run(10)
    assert placed(lab, "stays") == {"main": ("1", "0")}


def test_exclusive_cpus_cannot_be_resized() -> None:
    lab = node()
    lab.pod("whole", idle("main", "1"))
    lab.until("whole", "Running")
    more = {"name": "main", "resources": {"limits": {"cpu": "2"}, "requests": {"cpu": "2"}}}
    lab.do(lab.api.patch(PODS, "whole", {"spec": {"containers": [more]}}, "default", type="strategic",
                         subresource="resize"))
    lab.run(1)
    assert find_condition(lab.see("whole"), "PodResizePending")["message"].endswith('CPU Manager policy "static"')


def test_an_empty_pool_is_refused_even_by_a_policy_that_takes_any_hint() -> None:
    lab = node(policy="best-effort", scope="pod", pod_level=True)
    lab.pod("full", idle("main", "2"), idle("helper"), resources=sized("2", "2Gi"))
    assert rejection(lab, "full").startswith("EmptyPodSharedPoolError: pod rejected, sum of exclusive container cpu ")


@pytest.mark.integration
def test_the_example_cluster_divides_the_budget_of_a_pod_by_scope() -> None:
    terminal = TerminalClient(Simulation(7, parse(EXAMPLE.read_text())))
    for name, worker, cpu in (("a", "worker-1", "2"), ("b", "worker-2", "2"), ("c", "worker-1", "4")):
        pod = kube.pod(name, idle("main", cpu, "2Gi"), initContainers=[idle("side", restartPolicy="Always")],
                       nodeName=worker, resources=sized("4", "4Gi"))
        terminal.run(f"kubectl create -f - <<'EOF'\n{pod}\nEOF")
    terminal.wait(30)
    script = "sh -c 'nproc; cd /sys/fs/cgroup; cat cpuset.cpus.effective cpuset.mems.effective cpu.max'"
    seen = [" ".join(terminal.run(f"kubectl exec {pod} -c {name} -- {script}").split())
            for pod in "ab" for name in ("main", "side")]
    assert seen == ["2 1,9 0 max 100000", "2 2,10 0 400000 100000", "2 1-2 0 max 100000", "14 0,3-15 0-1 400000 100000"]
    assert terminal.run("kubectl get pod c -o jsonpath='{.status.reason}: {.status.message}'").strip() == (
        "TopologyAffinityError: Pod was rejected: Pod Scope pod with pod-level resources failed admission under "
        "pod-scope topology manager"
    )
    assert '"defaultCpuSet":"0,3-8,11-15"' in terminal.run(f"ssh worker-1 cat {CPU_STATE}")
    assert terminal.run("kubectl exec a -- taskset -cp 1").strip().endswith("pid 1's current affinity list: 1,9")
    metrics = terminal.run("kubectl get --raw /api/v1/nodes/worker-1/proxy/metrics").splitlines()
    assert {
        "kubelet_cpu_manager_exclusive_cpu_allocation_count 4", "kubelet_topology_manager_admission_errors_total 1",
        'resource_manager_container_assignments_total{assignment_type="pod_shared",resource_name="cpu"} 1',
    } <= {*metrics}
    terminal.simulation.store.settle()
    records = terminal.simulation.store.records.values()
    sandboxes = [each.part for each in records if isinstance(getattr(each, "part", None), SandboxPart)]
    shown = {one.name: (one.setup.cpus, one.setup.cpus_of_pod) for each in sandboxes if each.pod == "default/a"
             for one in each.containers}
    assert shown == {"side": ("2,10", True), "main": ("1,9", False)}
    assert terminal.run(f"ssh worker-1 rm {CPU_STATE}").strip() == ""


CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\nworkers:\n- "


@pytest.mark.parametrize(("text", "why"), [
    (f"{HEAD}cpuManagerPolicy: static", "needs a reserved CPU"),
    (f"{HEAD}cpuManagerPolicy: static\nreservedSystemCPUs: '4'", "only CPUs 0 to 3"),
    (f"{HEAD}memoryManagerPolicy: Static\nkubeReserved: {{memory: 1Gi}}", "limits: {memory: 1124Mi}"),
    (f"{HEAD}memoryManagerPolicy: Static\nreservedMemory: [{{numaNode: 1, limits: {{memory: 100Mi}}}}]", "NUMA node 1"),
    (f"{HEAD}cpuManagerPolicyOptions: {{fast: 'true'}}", "fast is not a CPU manager option"),
    (f"{HEAD}featureGates: {{ContainerStopSignals: on-ish}}", "featureGates.ContainerStopSignals"),
    (f"{CLUSTER}{{numaNodes: 3}}", "worker-1: cpu must be a multiple"),
    (f"{CLUSTER}{{hugePages: {{1Gi: 8}}}}", "hugePages take 8Gi"), (f"{CLUSTER}{{hugePages: {{4Mi: 8}}}}", "4Mi"),
])
def test_a_node_that_would_not_start_is_refused(text: str, why: str) -> None:
    with pytest.raises(ConfigError, match=re.escape(why)):
        parse(text)
