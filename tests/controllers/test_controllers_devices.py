"""Dynamic resource allocation in a whole cluster, with the driver of `examples/gpu.yaml`.

Sources: the documentation pages "Dynamic Resource Allocation", "Allocate Devices to Workloads with DRA" and "Device
Taints and Tolerations".
"""

from pathlib import Path
from typing import Any

import kube
import pytest
import yaml
from controllers_lab import World

from orrery.cluster import default_config
from orrery.kernel import RpcError
from orrery.machinery.kinds.resourceclaims import state
from orrery.machinery.objects import Document, dig, is_deleting, name_of, node_name_of, uid_of
from orrery.machinery.resources import (
    DEVICETAINTRULES,
    EVENTS,
    PODS,
    RESOURCECLAIMS,
    RESOURCECLAIMTEMPLATES,
    RESOURCESLICES,
    Resource,
    by_kind,
)
from orrery.machinery.workloads.resource_claims import FINALIZER, device_of, results_of

pytestmark = pytest.mark.integration

EXAMPLE = Path(__file__).parents[2] / "examples/gpu.yaml"
DRIVER, CLASS = "gpu.orrery.dev", "gpu.orrery.dev"


class DeviceLab(World):
    """Two workers with two GPUs each. After every write, no device may belong to two claims."""

    WATCHED = (PODS, RESOURCECLAIMS)

    def __init__(self, seed: int = 1) -> None:
        super().__init__(seed, (self._check_owners,), workers=default_config().workers[:2])
        for document in yaml.safe_load_all(EXAMPLE.read_text()):
            if document["kind"] != "Pod":
                self.add(document)
        self.until(lambda: len(self.objects(RESOURCESLICES)) == 2)

    def _check_owners(self, kind: Resource, old: Document | None, new: Document | None) -> None:
        if kind is RESOURCECLAIMS:
            devices = [device_of(result) for claim in self.all(RESOURCECLAIMS) for result in results_of(claim)]
            assert len(set(devices)) == len(devices), f"a device has two owners: {devices}"

    def add(self, document: Document) -> Document:
        kind = by_kind(document["apiVersion"], document["kind"])
        assert kind is not None
        made: Document = self.ask(lambda api: api.create(kind, document))
        return made

    def claim(self, name: str, **exactly: Any) -> None:
        request = {"name": "gpu", "exactly": {"deviceClassName": CLASS, **exactly}}
        self.add({
            "apiVersion": RESOURCECLAIMS.api_version, "kind": "ResourceClaim",
            "metadata": {"name": name, "namespace": "default"}, "spec": {"devices": {"requests": [request]}},
        })

    def pod(self, name: str, claim: str = "", **spec: Any) -> None:
        """A Pod that prints its device; without `claim` it gets a claim from the example's template."""
        source = {"resourceClaimName": claim} if claim else {"resourceClaimTemplateName": "one-gpu"}
        command = ["sh", "-c", "echo $GPU_VISIBLE_DEVICES; ls /dev/gpu*; sleep infinity"]
        container = kube.container(image="busybox", command=command, resources={"claims": [{"name": "gpu"}]})
        spec = {"terminationGracePeriodSeconds": 1, "resourceClaims": [{"name": "gpu", **source}], **spec}
        self.add(kube.pod(name, container, **spec))

    def find(self, kind: Resource, name: str) -> Document | None:
        return next((each for each in self.objects(kind, "default") if name_of(each) == name), None)

    def phase(self, name: str) -> str:
        return str(dig(self.find(PODS, name) or {}, "status", "phase", default="gone"))

    def runs(self, *names: str, limit_s: int = 60) -> None:
        self.until(lambda: all(self.phase(name) == "Running" for name in names), limit_s)

    def delete(self, *names: str) -> None:
        for name in names:
            self.ask(lambda api, name=name: api.delete(PODS, name, "default"))  # type: ignore[misc]
        self.until(lambda: all(self.phase(name) == "gone" for name in names), 60)

    def devices(self, claim: str) -> list[tuple[str, str, str]]:
        return [device_of(result) for result in results_of(self.find(RESOURCECLAIMS, claim) or {})]

    def messages(self, pod: str, reason: str) -> list[str]:
        events = [each for each in self.objects(EVENTS, "default") if each["involvedObject"]["name"] == pod]
        return [each["message"] for each in events if each["reason"] == reason]


@pytest.fixture(scope="module")
def lab() -> DeviceLab:
    return DeviceLab()


def test_a_driver_publishes_its_devices(lab: DeviceLab) -> None:
    spec = lab.objects(RESOURCESLICES)[0]["spec"]
    assert (spec["driver"], spec["nodeName"], spec["pool"]["name"]) == (DRIVER, "worker-1", "worker-1")
    assert [device["name"] for device in spec["devices"]] == ["gpu0", "gpu1"]
    assert spec["devices"][0]["attributes"]["model"] == {"string": "orrery-80"}
    assert spec["devices"][0]["capacity"] == {"memory": {"value": "80Gi"}}


def test_a_pod_gets_a_claim_from_a_template_and_its_end_frees_the_device(lab: DeviceLab) -> None:
    lab.pod("single")
    lab.runs("single")
    pod = lab.find(PODS, "single") or {}
    (status,) = pod["status"]["resourceClaimStatuses"]
    assert status["name"] == "gpu" and status["resourceClaimName"].startswith("single-gpu-")
    claim = lab.find(RESOURCECLAIMS, status["resourceClaimName"]) or {}
    assert state(claim) == "allocated,reserved"
    assert claim["status"]["reservedFor"] == [{"resource": "pods", "name": "single", "uid": uid_of(pod)}]
    assert claim["metadata"]["finalizers"] == [FINALIZER]
    assert claim["metadata"]["annotations"] == {"resource.kubernetes.io/pod-claim-name": "gpu"}
    container = pod["status"]["containerStatuses"][0]
    assert [each["name"] for each in container["allocatedResourcesStatus"]] == ["claim:gpu"]
    assert container["allocatedResourcesStatus"][0]["resources"][0]["health"] == "Healthy"
    log = lab.ask(lambda api: api.send("GET", PODS.path("default", "single", "log")))
    device = device_of(results_of(claim)[0])[2]
    assert str(log.body).split() == [device, f"/dev/{device}"]
    lab.delete("single")
    lab.until(lambda: not lab.objects(RESOURCECLAIMS), 30)


def test_two_pods_share_a_claim_and_the_last_one_frees_its_device(lab: DeviceLab) -> None:
    lab.claim("shared")
    lab.pod("first", "shared")
    lab.pod("second", "shared")
    lab.runs("first", "second")
    pods = [lab.find(PODS, name) or {} for name in ("first", "second")]
    assert len({node_name_of(pod) for pod in pods}) == 1
    (device,) = lab.devices("shared")
    lab.delete("first")
    lab.run(5)
    assert lab.devices("shared") == [device] and lab.phase("second") == "Running"
    lab.delete("second")
    lab.until(lambda: not lab.devices("shared"), 30)
    claim = lab.find(RESOURCECLAIMS, "shared") or {}
    assert state(claim) == "pending" and "finalizers" not in claim["metadata"]


def test_a_pod_waits_until_a_device_that_its_claim_needs_is_free(lab: DeviceLab) -> None:
    lab.claim("both", count=2)
    names = ["one", "two", "three"]
    for name in names:
        lab.pod(name)
    lab.runs(*names)
    lab.pod("hungry", "both")
    lab.run(5)
    assert lab.phase("hungry") == "Pending"
    assert lab.messages("hungry", "FailedScheduling") == [
        "0/2 nodes are available: 2 cannot allocate all claims. preemption: 0/2 nodes are "
        "available: 2 Preemption is not helpful for scheduling."
    ]
    lab.delete(*names)
    lab.runs("hungry", limit_s=20)
    lab.delete("hungry")


def test_a_pod_waits_for_its_template(lab: DeviceLab) -> None:
    source = [{"name": "gpu", "resourceClaimTemplateName": "late"}]
    lab.pod("early", resourceClaims=source)
    lab.run(3)
    assert lab.messages("early", "FailedResourceClaimCreation")[0] == (
        'PodResourceClaim gpu: resource claim template "late": resourceclaimtemplate.resource.k8s.io "late" not found'
    )
    template = lab.find(RESOURCECLAIMTEMPLATES, "one-gpu") or {}
    lab.add({**template, "metadata": {"name": "late", "namespace": "default"}})
    lab.runs("early")
    lab.delete("early")


def test_a_broken_device_is_tainted_and_its_pod_evicted_unless_the_claim_tolerates_it(lab: DeviceLab) -> None:
    lab.claim("patient", tolerations=[{"key": f"{DRIVER}/unhealthy", "operator": "Exists"}])
    lab.pod("patient", "patient")
    lab.pod("hasty")
    lab.runs("patient", "hasty")
    for name in ("patient", "hasty"):
        pod = lab.find(PODS, name) or {}
        claim = dig(pod, "status", "resourceClaimStatuses", 0, "resourceClaimName", default="patient")
        ((_, node, device),) = lab.devices(claim)
        lab.fault("break-gpu", host=node, device=device)
    lab.until(lambda: lab.phase("hasty") == "gone", 30)
    assert lab.messages("hasty", "DeviceTaintManagerEviction") == ["Marking for deletion"]
    container = (lab.find(PODS, "patient") or {})["status"]["containerStatuses"][0]
    assert container["allocatedResourcesStatus"][0]["resources"][0]["health"] == "Unhealthy"
    for worker in ("worker-1", "worker-2"):
        lab.fault("heal-break-gpu", host=worker)
    lab.run(6)
    assert not any(device.get("taints") for each in lab.objects(RESOURCESLICES) for device in each["spec"]["devices"])
    lab.delete("patient")


def test_a_rule_taints_devices_and_its_condition_says_what_it_does(lab: DeviceLab) -> None:
    lab.pod("victim")
    lab.runs("victim")
    node = node_name_of(lab.find(PODS, "victim") or {})
    taint = {"key": "example.com/repair", "effect": "None"}
    lab.add({
        "apiVersion": DEVICETAINTRULES.api_version, "kind": "DeviceTaintRule", "metadata": {"name": "repair"},
        "spec": {"deviceSelector": {"driver": DRIVER, "pool": node}, "taint": taint},
    })

    def condition() -> tuple[str, str, str]:
        (found,) = dig(lab.objects(DEVICETAINTRULES)[0], "status", "conditions", default=[{}])
        return found.get("status", ""), found.get("reason", ""), found.get("message", "")

    lab.run(2)
    assert condition()[:2] == ("False", "NoEffect")
    assert condition()[2].startswith(
        "2 published devices selected. 1 allocated device selected. 1 pod would be evicted in 1 namespace if the "
        "effect was NoExecute."
    )
    assert lab.phase("victim") == "Running"
    change = {"spec": {"taint": {"effect": "NoExecute"}}}
    lab.ask(lambda api: api.patch(DEVICETAINTRULES, "repair", change))
    lab.until(lambda: lab.phase("victim") == "gone", 20)
    lab.run(2)
    assert condition() == ("False", "Completed", "1 pod evicted since starting the controller.")
    lab.pod("next")
    lab.runs("next")
    assert node_name_of(lab.find(PODS, "next") or {}) != node
    lab.ask(lambda api: api.delete(DEVICETAINTRULES, "repair"))
    lab.delete("next")


def test_without_its_driver_a_claim_cannot_be_prepared_and_the_devices_are_withdrawn(lab: DeviceLab) -> None:
    driver = next(pod for pod in lab.objects(PODS, "kube-system") if node_name_of(pod) == "worker-1")
    lab.pod("before", nodeSelector={"kubernetes.io/hostname": "worker-1"})
    lab.runs("before")
    lab.fault("hang-process", component=f"worker-1/{name_of(driver)}")
    lab.pod("after", nodeSelector={"kubernetes.io/hostname": "worker-1"})
    lab.run(60)
    assert lab.phase("after") == "Pending"
    assert lab.messages("after", "FailedPrepareDynamicResources")[0].startswith(
        "Failed to prepare dynamic resources: prepare dynamic resources: NodePrepareResources: rpc error: code = "
    )
    lab.fault("resume-process", component=f"worker-1/{name_of(driver)}")
    lab.runs("after")
    lab.delete("before", "after")


@pytest.mark.parametrize("seed", [1])
def test_no_device_has_two_owners_under_random_faults(seed: int) -> None:
    lab = DeviceLab(seed)
    random = lab.kernel.stream("test faults")
    names = [f"user-{number}" for number in range(6)]
    for name in names:
        lab.pod(name)
    for _ in range(8):
        fault = random.choice(["crash-process", "restart-process", "hang-process", "heal-all"])
        component = random.choice([
            "cp-1/kube-scheduler", "cp-2/kube-scheduler", "cp-1/kube-controller-manager", "worker-1/kubelet",
            "worker-2/kubelet", "cp-1/kube-apiserver",
        ])
        lab.fault(fault, **({} if fault == "heal-all" else {"component": component}))
        name = random.choice(names)
        there = [name_of(pod) for pod in lab.all(PODS)]
        try:
            if name in there:
                lab.ask(lambda api, name=name: api.delete(PODS, name, "default"))  # type: ignore[misc]
            else:
                lab.pod(name)
        except RpcError:
            pass  # the API server may just have crashed
        lab.run(1 + random.below(8))
    lab.fault("heal-all")

    def is_settled() -> bool:
        """Every device has a running Pod, as long as there are enough Pods."""
        pods = [pod for pod in lab.all(PODS) if name_of(pod) in names]
        running = [pod for pod in pods if dig(pod, "status", "phase") == "Running" and not is_deleting(pod)]
        owned = [claim for claim in lab.all(RESOURCECLAIMS) if results_of(claim)]
        return len(running) == min(4, len(pods)) == len(owned)

    lab.until(is_settled, 200, 2)
