"""Resources of running Pods can change, and private registries ask for credentials."""

import base64
from typing import Any

import kube
import orjson
import pytest
from kubelet_lab import KubeletLab

from orrery.machinery.objects import find_condition
from orrery.machinery.resources import PODS, SECRETS
from orrery.machinery.wire import StatusError
from orrery.node.images import parse_reference
from orrery.node.kubelet.credentials import login_in


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab()


def resources(cpu: str, memory: str) -> dict[str, Any]:
    amounts = {"cpu": cpu, "memory": memory}
    return {"requests": amounts, "limits": amounts}


def resized(lab: KubeletLab, name: str, cpu: str, memory: str) -> Any:
    """Asks for other resources, and returns the container's status after that."""
    patch = {"spec": {"containers": [{"name": "main", "resources": resources(cpu, memory)}]}}
    lab.do(lab.api.patch(PODS, name, patch, "default", type="strategic", subresource="resize"))
    lab.run(3)
    return lab.container(name)


def test_a_container_gets_other_limits_without_a_restart(lab: KubeletLab) -> None:
    lab.pod("web", kube.container("main", resources=resources("500m", "128Mi")))
    lab.until("web", "Running")
    assert lab.container("web")["allocatedResources"] == {"cpu": "500m", "memory": "128Mi"}
    status = resized(lab, "web", "1", "256Mi")
    assert (status["resources"], status["restartCount"]) == (resources("1", "256Mi"), 0)
    running = lab.machine.running(status["containerID"].removeprefix("containerd://"))
    assert running is not None and running.interior.memory_bytes == 256 << 20
    assert "ResizeCompleted" in lab.reasons("web")


def test_a_resize_waits_for_resources_or_can_never_happen(lab: KubeletLab) -> None:
    lab.pod("one", kube.container("main", resources=resources("2", "128Mi")))
    lab.pod("two", kube.container("main", resources=resources("500m", "128Mi")))
    lab.until("two", "Running")
    for cpu, reason in (("3", "Deferred"), ("9", "Infeasible")):
        status = resized(lab, "two", cpu, "128Mi")
        assert status["allocatedResources"]["cpu"] == "500m"
        assert find_condition(lab.see("two"), "PodResizePending")["reason"] == reason  # type: ignore[index]
    why = "Node didn't have enough capacity: cpu, requested: 9000, capacity: 4000"
    condition = find_condition(lab.see("two"), "PodResizePending")
    assert condition is not None and condition["message"] == why
    (event,) = [line for line in lab.events("two") if line.startswith("ResizeInfeasible")]
    assert event.startswith('ResizeInfeasible: Pod resize Infeasible: {"containers":') and why in event
    assert resized(lab, "two", "600m", "128Mi")["allocatedResources"]["cpu"] == "600m"
    assert find_condition(lab.see("two"), "PodResizePending") is None
    assert resized(lab, "two", "2", "128Mi")["allocatedResources"]["cpu"] == "600m"
    lab.delete("one")
    lab.until("one", "gone")
    lab.run(1)
    assert lab.container("two")["allocatedResources"]["cpu"] == "2", "as soon as there is room"


def test_a_resize_policy_can_demand_a_restart(lab: KubeletLab) -> None:
    policy = [{"resourceName": "memory", "restartPolicy": "RestartContainer"}]
    lab.pod("strict", kube.container("main", resources=resources("100m", "64Mi"), resizePolicy=policy))
    lab.until("strict", "Running")
    assert resized(lab, "strict", "200m", "64Mi")["restartCount"] == 0
    assert resized(lab, "strict", "200m", "96Mi")["restartCount"] == 1


def test_a_resize_keeps_the_class_of_the_pod(lab: KubeletLab) -> None:
    lab.pod("burstable", kube.container("main", resources={"requests": {"cpu": "100m"}}))
    with pytest.raises(StatusError, match="Pod QOS Class may not change as a result of resizing"):
        resized(lab, "burstable", "200m", "64Mi")


def docker_config(registry: str, login: str) -> dict[str, str]:
    user, _, password = login.partition(":")
    content = {"auths": {registry: {"username": user, "password": password}}}
    return {".dockerconfigjson": base64.b64encode(orjson.dumps(content)).decode()}


@pytest.mark.parametrize(
    ("place", "image", "found"),
    [
        ("https://index.docker.io/v1/", "nginx", True),
        ("private.example.com", "private.example.com/shop:1", True),
        ("private.example.com/team", "private.example.com/team/shop:1", True),
        ("private.example.com/team", "private.example.com/teams/shop:1", False),
        ("ghcr.io", "nginx", False),
    ],
)
def test_credentials_apply_to_a_registry_or_a_part_of_it(place: str, image: str, found: bool) -> None:
    secret = {"data": docker_config(place, "me:pass")}
    assert login_in(secret, parse_reference(image)) == ("me:pass" if found else "")


def test_a_private_image_needs_a_pull_secret(lab: KubeletLab) -> None:
    image = kube.container("main", image="private.example.com/shop:1")
    lab.pod("anonymous", image)
    lab.until("anonymous", "ErrImagePull")
    assert "no basic auth credentials" in lab.container("anonymous")["state"]["waiting"]["message"]
    for name, login, word in (("wrong", "student:typo", "ErrImagePull"), ("right", "student:orrery", "Running")):
        secret = kube.thing("Secret", name, type="kubernetes.io/dockerconfigjson",
                            data=docker_config("private.example.com", login))  # fmt: skip
        lab.do(lab.api.create(SECRETS, secret))
        lab.pod(f"with-{name}", image, imagePullSecrets=[{"name": name}, {"name": "lost"}])
        lab.until(f"with-{name}", word)
    assert "FailedToRetrieveImagePullSecret" in lab.reasons("with-right")
    assert lab.do(lab.api.get(PODS, "with-right", "default"))


def test_containers_follow_the_limits_of_their_whole_pod() -> None:
    lab = KubeletLab()
    restarts = [{"resourceName": "cpu", "restartPolicy": "RestartContainer"}]
    other = kube.container("other", "redis", resizePolicy=restarts)
    lab.pod("whole", kube.container("main"), other, resources=resources("200m", "200Mi"))
    lab.until("whole", "Running")
    patch = {"spec": {"resources": resources("300m", "300Mi")}}
    lab.do(lab.api.patch(PODS, "whole", patch, "default", type="strategic", subresource="resize"))
    lab.run(5)
    status = lab.see("whole")["status"]
    assert status["resources"] == resources("300m", "300Mi")
    assert [each["restartCount"] for each in status["containerStatuses"]] == [0, 1]
    running = lab.machine.running(status["containerStatuses"][0]["containerID"].removeprefix("containerd://"))
    assert running is not None and (running.interior.cpu_milli, running.interior.pod_memory_bytes) == (300, 300 << 20)
