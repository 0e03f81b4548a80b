"""A node that runs short of memory or disk protects itself, in the documented order."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab
from node_objects import container, pod

from orrery.kernel import SECOND
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import EVENTS, PODS
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.resources.eviction import Shortage, first_to_evict, message, shortages
from orrery.node.kubelet.resources.stats import ContainerUse, PodUse

MIB = 1 << 20


@pytest.fixture
def lab() -> KubeletLab:
    return KubeletLab(memory="2Gi")


def script(text: str, image: str = "busybox", **more: Any) -> dict[str, Any]:
    return kube.container("main", image=image, command=["sh", "-c", text], **more)


def evicted(lab: KubeletLab, name: str, limit_s: int = 60) -> None:
    """Waits until the Pod is evicted."""
    for _ in range(limit_s):
        if lab.see(name)["status"].get("reason") == "Evicted":
            return
        lab.run(1)
    raise AssertionError(lab.events(name))


def condition(lab: KubeletLab, kind: str) -> str:
    found = find_condition(lab.node(), kind)
    assert found is not None
    return str(found["status"])


def using(name: str, memory_mib: int, request: str = "", priority: int = 0) -> tuple[Any, PodUse]:
    resources = {"requests": {"memory": request}} if request else {}
    built = pod(container(resources=resources))
    built = {**built, "metadata": {**built["metadata"], "name": name}, "spec": {**built["spec"], "priority": priority}}
    return built, PodUse("default", name, name, 0, (ContainerUse("web", 0, 0, memory_mib * MIB),))


def test_thresholds_are_amounts_or_parts_of_the_whole() -> None:
    thresholds = {"memory.available": "100Mi", "nodefs.available": "10%"}
    observed = {"memory.available": (99 * MIB, 2048 * MIB), "nodefs.available": (9, 80)}
    assert [each.signal for each in shortages(thresholds, observed)] == ["memory.available"]


def test_pods_above_their_requests_go_first_then_by_priority_then_by_use() -> None:
    pods = [
        using("within", 500, "600Mi"), using("important", 900, "100Mi", priority=5), using("small", 50),
        using("large", 300),
    ]
    order = []
    while pods:
        chosen = first_to_evict(pods, "memory")
        assert chosen is not None
        order.append(chosen[0]["metadata"]["name"])
        pods.remove(chosen)
    assert order == ["large", "small", "important", "within"]


def test_the_message_names_the_threshold_and_the_container() -> None:
    assert message(Shortage("memory.available", 100 * MIB, 50 * MIB), *using("large", 300, "100Mi")) == (
        "The node was low on resource: memory. Threshold quantity: 100Mi, available: 50Mi. Container web was using "
        "300Mi, request is 100Mi, has larger consumption of memory. "
    )


@pytest.mark.integration
def test_under_memory_pressure_the_worst_pod_is_evicted(lab: KubeletLab) -> None:
    modest = script("sleep 3600", resources={"requests": {"memory": "64Mi"}})
    lab.pod("modest", modest)
    lab.pod("leak", script("stress --bigheap 1 --bigheap-growth 8M", "polinux/stress"))
    lab.until("modest", "Running")
    evicted(lab, "leak", 300)
    status = lab.see("leak")["status"]
    assert status["phase"] == "Failed"
    assert status["message"].startswith("The node was low on resource: memory. Threshold quantity: 100Mi, available: ")
    assert find_condition(lab.see("leak"), "DisruptionTarget")["reason"] == "TerminationByKubelet"  # type: ignore[index]
    lab.run(15)
    assert condition(lab, "MemoryPressure") == "True"
    assert lab.word("modest") == "Running"
    lab.pod("late", script("sleep 3600"))
    lab.until("late", "Evicted")
    assert lab.see("late")["status"]["message"] == "Pod was rejected: The node had condition: [MemoryPressure]. "
    lab.run(310)
    assert condition(lab, "MemoryPressure") == "False"


def test_the_kernel_kills_a_program_if_the_memory_runs_out_at_once(lab: KubeletLab) -> None:
    lab.pod("sudden", script("stress --vm 1 --vm-bytes 4G", "polinux/stress"), restartPolicy="Never")
    lab.until("sudden", "OOMKilled")
    assert any(line.startswith("SystemOOM: System OOM encountered, victim") for line in lab.events("worker-1"))


@pytest.mark.integration
def test_a_full_disk_costs_unused_images_first_then_pods(lab: KubeletLab) -> None:
    lab.pod("old", kube.container("main", image="mysql:8"))
    lab.until("old", "Error")
    lab.delete("old")
    lab.run(430)  # an image is kept for two minutes after the kubelet has noticed it
    lab.pod("writer", script("fallocate -l 35G /data; sleep 3600"))
    lab.pod("reader", script("sleep 3600"))
    evicted(lab, "writer")
    lab.run(15)
    images = [name for image in lab.node()["status"]["images"] for name in image["names"]]
    assert not any("mysql" in name for name in images)
    assert condition(lab, "DiskPressure") == "True"
    assert lab.word("reader") == "Running"


@pytest.mark.integration
def test_a_pod_that_writes_more_than_its_limit_is_evicted(lab: KubeletLab) -> None:
    volume = {"name": "cache", "emptyDir": {"sizeLimit": "100Mi"}}
    mount = [{"name": "cache", "mountPath": "/cache"}]
    lab.pod("large", script("fallocate -l 200M /cache/x; sleep 3600", volumeMounts=mount), volumes=[volume])
    evicted(lab, "large")
    assert lab.see("large")["status"]["message"] == 'Usage of EmptyDir volume "cache" exceeds the limit "100Mi". '
    limited = script("fallocate -l 200M /x; sleep 3600", resources={"limits": {"ephemeral-storage": "50Mi"}})
    lab.pod("own", limited)
    evicted(lab, "own")
    assert condition(lab, "DiskPressure") == "False"


@pytest.mark.integration
def test_a_disk_that_something_else_fills_leaves_the_node_without_pods(lab: KubeletLab) -> None:
    lab.pod("victim", script("sleep 3600"))
    lab.until("victim", "Running")
    lab.fault("fill-disk", host="worker-1")
    evicted(lab, "victim")
    lab.run(20)
    assert condition(lab, "DiskPressure") == "True"


@pytest.mark.integration
def test_many_files_are_a_shortage_too() -> None:
    lab = KubeletLab(storage="5Gi", eviction_hard={"nodefs.inodesFree": "68%"})  # of 327680, 78643 are the system's
    lab.pod("calm", script("sleep 999"))
    lab.pod("busy", script("for i in $(seq 400); do touch /tmp/$i; done; sleep 999"))
    lab.until("busy", "Running")
    free, least = 327680 - lab.machine.inodes_used(), 327680 * 68 // 100
    lab.machine.image_bytes += (free - least + 300) * 40960  # as if images had been pulled
    evicted(lab, "busy")
    assert condition(lab, "DiskPressure") == "True" and lab.word("calm") == "Running"
    why = "Evicted: The node was low on resource: inodes. Threshold quantity: 222822, available: 222"
    assert any(line.startswith(why) for line in lab.events("busy"))


def test_a_soft_threshold_spares_pods_for_its_grace_period() -> None:
    lab = KubeletLab(
        memory="2Gi", eviction_soft={"memory.available": "1400Mi"}, eviction_soft_ns={"memory.available": 60 * SECOND},
        eviction_grace_s=5,
    )
    lab.pod("large", script("stress --vm 1 --vm-bytes 400M", "polinux/stress"))
    lab.until("large", "Running")
    lab.run(30)
    assert condition(lab, "MemoryPressure") == "True" and lab.word("large") == "Running"
    lab.run(45)
    assert lab.see("large")["status"]["reason"] == "Evicted"


def test_a_minimum_reclaim_evicts_further_pods() -> None:
    thresholds, observed = {"memory.available": "100Mi"}, {"memory.available": (150 * MIB, 2048 * MIB)}
    assert shortages(thresholds, observed) == []
    (found,) = shortages(thresholds, observed, {"memory.available": "100Mi"})
    assert found == Shortage("memory.available", 100 * MIB, 150 * MIB)


def test_reserved_resources_are_not_allocatable() -> None:
    lab = KubeletLab(
        cpu="4", memory="8Gi", storage="40Gi", system_reserved={"memory": "1Gi", "cpu": "100m"},
        kube_reserved={"ephemeral-storage": "1Gi"}, reserved_cpus="0,2-3",
    )
    allocatable = lab.node()["status"]["allocatable"]
    assert (allocatable["cpu"], allocatable["memory"], allocatable["ephemeral-storage"]) == ("1", "7068Mi", "35Gi")


def test_a_pod_cannot_have_more_processes_than_its_limit() -> None:
    lab = KubeletLab(pids_most=3)
    lab.pod("forks", script("cat /sys/fs/cgroup/pids.max; for i in 1 2 3; do sleep 99 & done; sleep 5"))
    lab.until("forks", "Running")
    lab.run(2)
    assert lab.lines("forks") == ["3", *["sh: can't fork: Resource temporarily unavailable"] * 2]  # pause is the third


def test_a_size_limit_of_zero_is_no_limit() -> None:
    lab = KubeletLab()
    writer = {**script("echo hello > /data/a; sleep 99"), "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    lab.pod("writer", writer, volumes=[{"name": "data", "emptyDir": {"sizeLimit": "0"}}])
    lab.run(40)
    lab.until("writer", "Running")


@pytest.mark.integration
def test_unsafe_kernel_parameters_must_be_allowed() -> None:
    context = {"sysctls": [{"name": "net.core.somaxconn", "value": "1024"}]}
    for allowed, word in ((), "SysctlForbidden"), (("net.core.*",), "Running"):
        lab = KubeletLab(unsafe_sysctls=allowed)
        lab.pod("tuned", script("sysctl -n net.core.somaxconn; sleep 99"), securityContext=context)
        lab.until("tuned", word)
    assert lab.lines("tuned") == ["1024"]


def test_a_shortage_of_process_numbers_costs_the_pod_with_most_processes() -> None:
    lab = KubeletLab(eviction_hard={"pid.available": "32640"})  # of 32768, 110 are the system's
    lab.pod("calm", script("sleep 999"))
    lab.until("calm", "Running")
    lab.pod("forks", script("for i in $(seq 25); do sleep 999 & done; wait"))
    evicted(lab, "forks")
    assert lab.see("forks")["status"]["message"] == (
        "The node was low on resource: pids. Threshold quantity: 32640, available: 32629. "
    )
    lab.run(20)
    assert condition(lab, "PIDPressure") == "True" and lab.word("calm") == "Running"
    assert "EvictionThresholdMet: Attempting to reclaim pids" in lab.events("worker-1")
    lab.pod("late", script("sleep 999", resources={"requests": {"memory": "64Mi"}}))
    lab.until("late", "Evicted")
    assert lab.see("late")["status"]["message"] == "Pod was rejected: The node had condition: [PIDPressure]. "


def test_a_pod_without_statistics_goes_first_but_for_processes_priority_decides() -> None:
    unknown, large = (using("unknown", 0, priority=5)[0], None), using("large", 300)
    assert first_to_evict([large, unknown], "memory") == unknown
    assert first_to_evict([unknown, large], "pids") == large


def test_the_message_names_a_request_of_the_whole_pod() -> None:
    built, use = using("large", 300, "400Mi")
    built = {**built, "spec": {**built["spec"], "resources": {"requests": {"memory": "200Mi"}}}}
    assert message(Shortage("memory.available", 100 * MIB, 50 * MIB), built, use).endswith(
        "50Mi. Pod large was using 300Mi, request is 200Mi, has larger consumption of memory. "
    )


def test_pods_are_evicted_before_they_use_reserved_memory() -> None:
    lab = KubeletLab(memory="4Gi", system_reserved={"memory": "3Gi"})
    lab.pod("large", script("stress --vm 1 --vm-bytes 950M", "polinux/stress"))
    evicted(lab, "large")
    (event,) = [each for each in lab.do(lab.api.list(EVENTS, "default"))[0] if each["reason"] == "Evicted"]
    notes = event["metadata"]["annotations"]
    assert (notes["starved_resource"], notes["offending_containers"]) == ("memory", "main")
    assert f"was using {notes['offending_containers_usage']}," in event["message"]


@pytest.mark.integration
def test_pods_are_evicted_while_the_api_server_is_down() -> None:
    lab = KubeletLab(eviction_hard={"pid.available": "32640"})
    lab.pod("forks", script("sleep 40; for i in $(seq 25); do sleep 999 & done; wait"))
    lab.until("forks", "Running")
    lab.fault("crash-host", host="cp-1")
    lab.run(55)
    assert not lab.machine.every()


@pytest.mark.parametrize(("limit", "word"), [(0, "Failed"), (100, "Running")])
def test_only_a_limit_keeps_one_pod_from_taking_all_process_numbers(limit: int, word: str) -> None:
    lab = KubeletLab(eviction_hard={"pid.available": "10%"}, pids_most=limit)
    lab.pod("forks", {"name": "main", "image": "polinux/stress", "command": ["stress", "--fork", "40000"]})
    lab.run(60)
    assert lab.see("forks")["status"]["phase"] == word
    assert (condition(lab, "PIDPressure") == "True") == (limit == 0)


def test_the_thresholds_0_and_100_percent_turn_a_signal_off() -> None:
    for threshold in ("0%", "100%"):
        signal = "nodefs.available"
        assert shortages({signal: threshold}, {signal: (9, 80)}, {signal: "20"}) == []
        assert KubeletConfig("a", "", eviction_hard={"memory.available": threshold}).allocatable["memory"] == 8192 * MIB


@pytest.mark.integration
@pytest.mark.parametrize(("soft", "reason"), [("5%", None), ("50%", "Evicted")])
def test_after_deleting_images_a_soft_threshold_counts_without_its_grace_period(
    soft: str, reason: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    lab = KubeletLab(eviction_soft={"nodefs.available": soft}, eviction_soft_ns={"nodefs.available": 3600 * SECOND})
    lab.pod("calm", script("sleep 999"))
    lab.until("calm", "Running")
    before = lab.machine.image_bytes
    lab.machine.image_bytes += lab.machine.hardware.disk_bytes * 9 // 10 - lab.machine.disk_used_bytes()

    async def delete_unused() -> None:
        lab.machine.image_bytes = before + 20480 * MIB

    monkeypatch.setattr(lab.kubelet.images, "delete_unused", delete_unused)
    lab.run(20)
    assert lab.see("calm")["status"].get("reason") == reason


def test_kernel_parameters_are_checked_before_the_node_is(lab: KubeletLab) -> None:
    context = {"sysctls": [{"name": "net.core.somaxconn", "value": "1024"}]}
    metadata = {"name": "both", "namespace": "default", "labels": {"kubernetes.io/os": "windows"}}
    built = kube.pod("both", nodeName="worker-1", securityContext=context)
    lab.do(lab.api.create(PODS, {**built, "metadata": metadata}))
    lab.until("both", "SysctlForbidden", 2)
