"""Resources of running Pods can change, and private registries ask for credentials."""

import base64
from typing import Any

import kube
import orjson
import pytest
from kubelet_lab import KubeletLab

from orrery.machinery.objects import find_condition
from orrery.machinery.resources import PODS, PRIORITYCLASSES, SECRETS
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.containers.credentials import login_in
from orrery.userland.image import parse_reference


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


def conditions(lab: KubeletLab, name: str) -> dict[str, Any]:
    return {each["type"]: each for each in lab.see(name)["status"]["conditions"] if "Resize" in each["type"]}


def memory_limit(lab: KubeletLab, name: str) -> int:
    running = lab.machine.running(lab.container(name)["containerID"].removeprefix("containerd://"))
    assert running is not None
    return running.interior.memory_bytes >> 20


def test_a_resize_policy_restarts_a_container_that_would_stay_ended(lab: KubeletLab) -> None:
    policy = [{"resourceName": "cpu", "restartPolicy": "RestartContainer"}]
    main = kube.container("main", resources=resources("10m", "64Mi"), resizePolicy=policy)
    lab.pod("once", main, restartPolicy="OnFailure")
    lab.until("once", "Running")
    status = resized(lab, "once", "20m", "64Mi")
    assert (status["lastState"]["terminated"]["exitCode"], [*status["state"]]) == (0, ["running"])
    assert not conditions(lab, "once")


def test_a_memory_limit_below_the_usage_is_allocated_but_not_applied() -> None:
    lab = KubeletLab()
    stress = ["sh", "-c", "timeout 30 stress --vm 1 --vm-bytes 200M; sleep inf"]
    lab.pod("big", kube.container("main", "polinux/stress", command=stress, resources=resources("1", "300Mi")))
    lab.until("big", "Running")
    lab.run(5)
    status = resized(lab, "big", "2", "100Mi")
    assert (status["resources"], status["allocatedResources"]["memory"]) == (resources("1", "300Mi"), "100Mi")
    whole = lab.see("big")["status"]
    assert (whole["resources"], whole["allocatedResources"]) == (status["resources"], status["allocatedResources"])
    resized(lab, "big", "9", "100Mi")
    lab.run(12)
    pending, in_progress = (conditions(lab, "big")[kind] for kind in ("PodResizePending", "PodResizeInProgress"))
    assert (pending["observedGeneration"], in_progress["observedGeneration"], in_progress["reason"]) == (3, 2, "Error")
    start = "cannot decrease memory limits: [attempting to set pod memory limit (104857600) below current usage ("
    assert in_progress["message"].startswith(start) and 'set container "main" memory' in in_progress["message"]
    assert "ResizeError" in lab.reasons("big") and "ResizeCompleted" not in lab.reasons("big")
    lab.run(25)
    assert memory_limit(lab, "big") == 100 and [*conditions(lab, "big")] == ["PodResizePending"]


def test_a_deferred_resize_reaches_no_new_container_even_with_a_new_kubelet() -> None:
    lab = KubeletLab()
    lab.pod("other", kube.container("main", resources=resources("2", "64Mi")))
    lab.pod("short", kube.container("main", "busybox", command=["sleep", "15"], resources=resources("1", "64Mi")))
    lab.until("short", "Running")
    resized(lab, "short", "3", "128Mi")
    lab.fault("restart-process", component="worker-1/kubelet")
    lab.run(20)
    assert (lab.container("short")["restartCount"], memory_limit(lab, "short")) == (1, 64)
    lab.pod("third", kube.container("main", resources=resources("1", "64Mi")))
    lab.until("third", "Running")
    assert conditions(lab, "short")["PodResizePending"]["reason"] == "Deferred"


def test_deferred_resizes_get_room_by_priority_and_a_critical_one_takes_it() -> None:
    lab = KubeletLab()
    lab.do(lab.api.create(PRIORITYCLASSES, {"metadata": {"name": "high"}, "value": 5}))
    classes = {"low": "", "high": "high", "critical": "system-node-critical", "large": ""}
    for name, priority in classes.items():
        main = kube.container("main", resources=resources("2" if name == "large" else "500m", "64Mi"))
        lab.pod(name, main, **({"priorityClassName": priority} if priority else {}))
    lab.until("large", "Running")
    for name in ("low", "high"):
        resized(lab, name, "2", "64Mi")
    resized(lab, "large", "500m", "64Mi")
    assert [lab.container(name)["resources"]["limits"]["cpu"] for name in ("low", "high")] == ["500m", "2"]
    assert resized(lab, "critical", "1500m", "64Mi")["resources"]["limits"]["cpu"] == "1500m"
    assert [lab.see(name)["status"].get("reason") for name in classes].count("Preempting") == 1


def test_memory_changes_before_cpu_and_decreases_before_increases(monkeypatch: pytest.MonkeyPatch) -> None:
    lab, calls = KubeletLab(), list[tuple[int, int]]()
    sidecar = kube.container("side", "redis", restartPolicy="Always", resources=resources("200m", "100Mi"))
    lab.pod("pair", kube.container("main", resources=resources("100m", "200Mi")), initContainers=[sidecar])
    lab.until("pair", "Running")
    monkeypatch.setattr("orrery.node.containerd.service.update_resources",
                        lambda _, __, body: calls.append((body["cpu_milli"], body["memory_bytes"] >> 20)))
    spec = {"containers": [{"name": "main", "resources": resources("110m", "190Mi")}],
            "initContainers": [{"name": "side", "resources": resources("190m", "110Mi")}]}
    lab.do(lab.api.patch(PODS, "pair", {"spec": spec}, "default", type="strategic", subresource="resize"))
    lab.run(2)
    assert calls == [(100, 190), (200, 110), (190, 110), (110, 190)]
    start = 'ResizeCompleted: Pod resize completed: {"initContainers":[{"name":"side","resources":{"limits":{"cpu":'
    assert lab.events("pair")[-1].startswith(start)


def test_the_status_of_every_pod_sums_up_its_resources(lab: KubeletLab) -> None:
    requests = {"cpu": "10m", "ephemeral-storage": "1Mi"}
    lab.pod("plain")
    lab.pod("sum", *(kube.container(name, name, resources={"requests": requests}) for name in ("nginx", "redis")))
    lab.until("sum", "Running")
    status = lab.see("sum")["status"]
    assert status["allocatedResources"] == {"cpu": "20m", "ephemeral-storage": "2Mi"}
    assert (status["resources"], lab.see("plain")["status"]["resources"]) == ({"requests": {"cpu": "20m"}}, {})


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
                            data=docker_config("private.example.com", login))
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
