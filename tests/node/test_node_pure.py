"""Restart back-off, resources, the Pod life cycle and the Node's status."""

from typing import Any

import pytest
from node_objects import container, pod

from orrery.kernel import SECOND, Kernel
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.node.containerd.host_root import host_path_problem, host_root
from orrery.node.cri import Image
from orrery.node.kubelet.backoff import Backoff
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.manifests.static_pods import failed_starts
from orrery.node.kubelet.pods.admission import demand_of
from orrery.node.kubelet.pods.lifecycle import FINISHED, LIFE, SYNC, TERMINATED, TERMINATING, after
from orrery.node.kubelet.registration.node_status import changes, initial_node, node_status

CONFIG = KubeletConfig(node_name="worker-1", pod_cidr="10.244.1.0/24", labels={"disk": "ssd"})
NOW = "2026-01-01T00:00:00Z"


def asking(cpu: str, memory: str = "64Mi", name: str = "web") -> dict[str, Any]:
    return container(name, resources={"requests": {"cpu": cpu, "memory": memory}})


# -- back-off


def test_the_first_restart_is_immediate_and_each_later_delay_is_twice_as_long() -> None:
    backoff, waits, now_ns = Backoff(), [], 0
    for _ in range(8):
        until_ns = backoff.waits_until_ns("c", now_ns, now_ns)
        waits.append(0 if until_ns is None else (until_ns - now_ns) // SECOND)
        now_ns = until_ns or now_ns
        backoff.increase("c", now_ns, now_ns)
        now_ns += SECOND
    assert waits == [0, 10, 20, 40, 80, 160, 300, 300]


def test_the_back_off_is_reset_after_a_container_has_run_long_enough() -> None:
    backoff = Backoff()
    backoff.increase("c", 0, 0)
    backoff.increase("c", SECOND, SECOND)
    late_ns = 700 * SECOND
    assert backoff.waits_until_ns("c", late_ns, late_ns) is None
    backoff.increase("c", late_ns, late_ns)
    assert backoff.current_ns("c") == 10 * SECOND


def test_a_component_that_is_kept_down_fails_to_start_again_and_again() -> None:
    assert [failed_starts(seconds) for seconds in (0, 9, 10, 30, 10_000)] == [
        (1, 10), (1, 10), (2, 20), (3, 40), (38, 300),
    ]


# -- resources


def test_requests_are_the_maximum_of_init_and_main_containers() -> None:
    the_pod = pod(asking("200m"), asking("300m", name="b"), init=(asking("800m", name="init"),))
    assert demand_of(the_pod) == {"cpu": 800, "memory": 128 << 20}


@pytest.mark.parametrize(
    ("resources", "expected"),
    [
        ({}, "BestEffort"),
        ({"requests": {"cpu": "100m"}}, "Burstable"),
        ({"limits": {"cpu": "1", "memory": "1Gi"}, "requests": {"cpu": "1", "memory": "1Gi"}}, "Guaranteed"),
        ({"limits": {"cpu": "1", "memory": "1Gi"}, "requests": {"cpu": "500m", "memory": "1Gi"}}, "Burstable"),
    ],
)
def test_quality_of_service(resources: dict[str, Any], expected: str) -> None:
    assert qos_class(pod(container(resources=resources))) == expected


# -- the Pod life cycle


def test_the_pod_life_cycle_goes_backwards_only_after_it_has_finished() -> None:
    order = [SYNC, TERMINATING, TERMINATED, FINISHED]
    backwards = {
        (state, what): then for (state, what), then in LIFE.items() if order.index(then) < order.index(state)
    }
    assert set(backwards) == {(FINISHED, "deleted"), (FINISHED, "removed")}


def test_an_impossible_transition_is_an_error() -> None:
    with pytest.raises(KeyError):
        after(FINISHED, "stopped")


# -- the Node


def describe(errors: list[str], old: Any = None, now: str = NOW) -> Any:
    images = [Image("docker.io/library/nginx:1.27", "sha256:abc", 75_497_472)]
    return node_status(CONFIG, ["10.0.0.21"], ("0" * 32, "1" * 32), images, {}, errors, old, now)


def test_the_node_has_its_labels_and_pod_subnet() -> None:
    node = initial_node(CONFIG)
    assert node["metadata"]["labels"]["kubernetes.io/hostname"] == "worker-1"
    assert node["metadata"]["labels"]["disk"] == "ssd"
    assert node["spec"]["podCIDR"] == "10.244.1.0/24"


def test_a_healthy_node_reports_kubernetes_conditions() -> None:
    said = {c["type"]: (c["status"], c["reason"], c["message"]) for c in describe([])["conditions"]}
    assert said["Ready"] == ("True", "KubeletReady", "kubelet is posting ready status")
    assert said["DiskPressure"] == ("False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure")


def test_a_node_whose_runtime_is_down_is_not_ready_and_gives_the_reason() -> None:
    ready = describe(["container runtime is down"])["conditions"][-1]
    assert (ready["status"], ready["reason"], ready["message"]) == (
        "False", "KubeletNotReady", "container runtime is down",
    )


def test_a_new_heartbeat_time_alone_is_not_a_change() -> None:
    old = describe([])
    new = describe([], {"status": old}, "2026-01-01T00:00:10Z")
    assert changes(old, new) == {}
    assert new["conditions"][0]["lastTransitionTime"] == NOW
    assert changes(old, describe(["container runtime is down"], {"status": old}))["conditions"][0]["type"] == "Ready"


def test_allocatable_is_the_capacity_minus_reserved_resources() -> None:
    status = describe([])
    assert status["capacity"]["memory"] == "8Gi"
    assert status["allocatable"]["memory"] == "8092Mi"
    assert status["capacity"]["cpu"] == status["allocatable"]["cpu"] == "4"


# -- hostPath volumes


@pytest.mark.parametrize(
    ("path", "kind", "problem"),
    [
        ("/data/foo", "Directory", "/data/foo is not a directory"),
        ("/data/foo", "DirectoryOrCreate", ""),
        ("/data/foo", "", ""),
        ("/var/log", "Directory", ""),
        ("/etc/hostname", "File", ""),
        ("/etc", "File", "/etc is not a file"),
        ("/var/run/docker.sock", "Socket", "/var/run/docker.sock is not a socket file"),
        ("/run/containerd/containerd.sock", "Socket", ""),
    ],
)
def test_the_type_of_a_host_path_is_checked(path: str, kind: str, problem: str) -> None:
    root = host_root(Kernel(1).add_host("worker-1", ip="10.0.0.21", role="worker"))
    assert host_path_problem(root, path, kind) == problem
    if not problem and kind != "Socket":
        assert host_path_problem(root, path, "File" if kind == "File" else "Directory") == ""
