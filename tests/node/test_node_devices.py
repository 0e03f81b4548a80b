"""Devices that a plugin offers: containers get them, and broken ones are not given away."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.machinery.resources import NODES


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return with_plugin()


def with_plugin() -> KubeletLab:
    lab = KubeletLab()
    lab.pod("plugin", kube.container("main", image="orrery.dev/device-plugin:v1.0.0"))
    lab.until("plugin", "Running")
    lab.run(3)
    return lab


def user(**more: Any) -> dict[str, Any]:
    limits = {"limits": {"orrery.dev/gpu": "1"}}
    command = ["sh", "-c", "echo $GPU_VISIBLE_DEVICES; sleep 3600"]
    return kube.container("main", image="busybox", command=command, resources=limits, **more)


def amounts(lab: KubeletLab) -> tuple[str, str]:
    status = lab.node()["status"]
    return status["capacity"]["orrery.dev/gpu"], status["allocatable"]["orrery.dev/gpu"]


@pytest.mark.integration
def test_each_container_gets_a_device_of_its_own(lab: KubeletLab) -> None:
    assert amounts(lab) == ("2", "2")
    seen = set()
    for name in ("one", "two"):
        lab.pod(name, user())
        lab.until(name, "Running")
        lab.run(1)
        log = lab.machine.log_of(lab.container(name)["containerID"].removeprefix("containerd://"))
        assert log is not None
        seen |= {line for _, line in log.lines()}
    assert seen == {"gpu0", "gpu1"}
    lab.fault("restart-process", component="worker-1/kubelet")
    lab.run(10)
    lab.pod("three", user())
    lab.until("three", "OutOforrery.dev/gpu")
    for name in ("one", "two"):
        lab.delete(name, 1)
        lab.until(name, "gone")


def test_devices_are_free_again_when_an_init_container_or_a_pod_has_ended(lab: KubeletLab) -> None:
    brief = {**user(), "command": ["true"], "resources": {"limits": {"orrery.dev/gpu": "2"}}}
    for name in ("first", "second"):
        lab.pod(name, brief, initContainers=[{**brief, "name": "init"}], restartPolicy="Never")
        lab.until(name, "Completed", 20)


@pytest.mark.integration
def test_a_pod_shows_the_health_of_its_device_and_has_it_after_a_reboot() -> None:
    lab = with_plugin()
    lab.pod("user", user())
    lab.until("user", "Running")
    lab.fault("crash-host", host="worker-1")
    lab.fault("restart-host", host="worker-1")
    lab.run(30)
    assert lab.lines("user") == ["gpu0"] and lab.container("user")["restartCount"] == 1
    for health in ("Healthy", "Unhealthy"):
        devices = [{"resourceID": "gpu0", "health": health}]
        assert lab.container("user")["allocatedResourcesStatus"] == [{"name": "orrery.dev/gpu", "resources": devices}]
        if health == "Healthy":
            lab.delete("plugin", 1)
            lab.until("plugin", "gone")
    lab.run(299)
    assert amounts(lab) == ("2", "0")
    lab.run(1)
    assert amounts(lab) == ("0", "0")


def test_a_broken_device_is_not_allocatable(lab: KubeletLab) -> None:
    touch = kube.container("main", image="busybox", command=["touch", "/host/dev/gpu0.broken"],
                           volumeMounts=[{"name": "host", "mountPath": "/host"}])
    lab.pod("breaker", touch, volumes=[{"name": "host", "hostPath": {"path": "/"}}], restartPolicy="Never")
    lab.until("breaker", "Completed")
    lab.run(10)
    assert amounts(lab) == ("2", "1")
    lab.pod("last", user())
    lab.until("last", "Running")


def test_without_its_plugin_the_node_has_no_devices_to_give(lab: KubeletLab) -> None:
    lab.delete("plugin", 1)
    lab.until("plugin", "gone")
    lab.run(3)
    assert amounts(lab) == ("2", "0")


def test_a_resource_that_somebody_adds_to_the_status_stays(lab: KubeletLab) -> None:
    change = {"status": {"capacity": {"example.com/lamp": "4"}}}
    lab.do(lab.api.patch(NODES, "worker-1", change, type="merge", subresource="status"))
    lab.run(15)
    assert lab.node()["status"]["allocatable"]["example.com/lamp"] == "4"
