"""What the kubelet writes to the API server and when, also after errors: its Node, lease, certificate, and Pods."""

import base64
from types import SimpleNamespace
from typing import Any

import kube
import pytest
from memory_lab import at, at_ns, condition
from parts_lab import NO, PartsLab, pauses, pod

from orrery.kernel import SECOND
from orrery.machinery.objects import Document
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority, issued, subject_for
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS as REQUESTS
from orrery.machinery.resources import LEASES, NODES, PODS
from orrery.node.cri import Image
from orrery.node.kubelet.pods.ending import OVERDUE, Ending
from orrery.node.kubelet.pods.status_manager import StatusManager, status_patch
from orrery.node.kubelet.registration import client_certificate
from orrery.node.kubelet.registration.agent import NodeAgent
from orrery.node.kubelet.registration.node_status import changes, node_status


class AgentLab(PartsLab):
    def __init__(self, *objects: Document, failing: str = "", **config: Any) -> None:
        super().__init__(*objects, **config)
        self.runtime.errors = list
        self.agent = NodeAgent(self.process, self.api, self.config, self.runtime, self.recorder)
        if failing:
            self.fail(failing)

        async def begin() -> None:
            await self.agent.register()
            self.agent.start()

        self.start(begin())

    def status(self) -> Document:
        return self.get(NODES, "n1")["status"]


@pytest.mark.parametrize("kind", ["nodes", "csinodes", "leases"])
@pytest.mark.parametrize("is_answered", [True, False])
def test_what_cannot_be_created_is_tried_again_after_pauses_of_up_to_seven_seconds(
    kind: str, is_answered: bool
) -> None:
    lab = AgentLab(failing=f"create {kind}")
    lab.api.failures |= {} if is_answered else {f"create {kind}": NO}
    lab.run(28)
    assert pauses(lab.times(f"create {kind}"))[:8] == [0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 7, 7][kind == "leases" :][:8]


@pytest.mark.parametrize(("code", "reads"), [(404, 2), (409, 2), (500, 1)])
def test_a_lease_is_read_again_if_it_has_changed_or_is_gone(code: int, reads: int) -> None:
    lab = AgentLab()
    lab.fail("update leases", code)
    while not lab.times("update leases"):
        lab.run(0.1)
    lab.api.failures.clear()
    lab.run(1)
    assert len(lab.times("get leases")) == reads and pauses(lab.times("update leases")) == [0.2]
    assert lab.get(LEASES, "n1")["spec"]["leaseDurationSeconds"] == 40 and lab.options("update leases")["quiet"]


def test_a_deleted_node_stays_away_and_gets_no_new_lease() -> None:
    lab = AgentLab()
    lab.remove(NODES, "n1")
    lab.remove(LEASES, "n1")
    lab.writes()
    lab.run(15)
    assert lab.agent.is_deleted and lab.writes("create") == [] and len(lab.times("get nodes")) == 5 + 1
    assert lab.logged("exceeds retry count") == [10] and lab.outcome(lab.agent.read())["metadata"]["name"] == "n1"


def test_an_existing_node_gets_its_labels_and_keeps_what_others_have_added() -> None:
    known = {"capacity": {
        "example.com/a": "2", "cpu": "1"
    }, "allocatable": {"example.com/gone": "1"}, "images": [{"names": ["old"]}],
             "volumesInUse": ["v"], "nodeInfo": {"bootID": "0"},
             "addresses": [{"type": "InternalIP", "address": "10.9.9.9"}]}
    lab = AgentLab(
        kube.node(
            "n1", metadata={"labels": {"kubernetes.io/os": "plan9", "kubernetes.io/arch": "a", "own": "x"}},
            status=known, unschedulable=True
        )
    )
    labels, status = lab.get(NODES, "n1")["metadata"]["labels"], lab.status()
    assert (
        labels["kubernetes.io/os"], labels["kubernetes.io/arch"], labels["own"], status["images"]
    ) == ("linux", "amd64", "x", known["images"])
    assert {name: amount for name, amount in status["allocatable"].items() if "/" in name} == {"example.com/a": "2"}
    assert status["capacity"]["cpu"] == "4"
    assert not status["volumesInUse"] and [each["address"] for each in status["addresses"]] == ["10.0.0.21", "n1"]
    lab.change(NODES, "n1", {"spec": {"unschedulable": False}})
    lab.run(25)
    assert lab.events()[-4:] == ["NodeReady", "NodeNotSchedulable", "Rebooted", "NodeSchedulable"]


def test_a_change_is_reported_at_once_and_no_change_every_five_minutes() -> None:
    lab = AgentLab()
    lab.run(1500)
    first, *later = pauses(lab.times("patch nodes"))
    assert 150 <= first <= 461 and later and all(300 <= each <= 311 for each in later)
    lab.agent.errors = lambda: ["one", "two"]
    lab.agent.report_soon()
    lab.run(0.01)
    since = {each["type"]: (each["lastTransitionTime"], each["message"]) for each in lab.status()["conditions"]}
    assert since["Ready"] == (at(1500), "[one, two]") and since["DiskPressure"][0] == at(0)


@pytest.mark.parametrize(("settings", "count"), [({}, 50), ({"status_images": 0}, 0), ({"status_images": -1}, 51)])
def test_the_status_lists_the_largest_images_and_describes_the_machine(settings: Any, count: int) -> None:
    images = [Image(f"image:{size}", "sha256:a", size) for size in range(51)]
    config = PartsLab(**settings, pod_cidr_ipv6="fd00::/64", huge_pages=(("hugepages-2Mi", 3),)).config
    found = node_status(
        config, ["10.0.0.1"], ("0123456789abcdefghijklmnopqrstuv",) * 2, images, {}, ["only"], None, at(0)
    )
    assert [each["sizeBytes"] for each in found["images"]] == [*range(50, -1, -1)][:count]
    assert found["conditions"][-1]["message"] == "only"
    assert found["nodeInfo"]["systemUUID"] == "01234567-89ab-4def-8hij-klmnopqrstuv"
    assert found["capacity"]["hugepages-2Mi"] == "6Mi"
    assert found["daemonEndpoints"]["kubeletEndpoint"]["Port"] == 10250
    assert found["features"]["supplementalGroupsPolicy"]
    assert all(found["runtimeHandlers"][0]["features"].values())
    assert changes({**found, "addresses": [*found["addresses"], {"type": "ExternalIP"}]}, found) == {}


def test_the_client_certificate_is_renewed_late_in_its_life_and_stored() -> None:
    lab, subject = PartsLab(), subject_for("system:node:n1", (), ("system:nodes",))

    def certificate() -> str:
        return issued(
            cluster_authority(1, lab.kernel.epoch_s), subject, p256.key_from("a"), at_ns(lab.now_s) // SECOND, 10000,
            x509.CLIENT_AUTH
        )

    lab.host.disk.write(client_certificate.FILE, f"{certificate()}{client_certificate.KEY}".encode())
    client_certificate.ClientCertificate(lab.process, lab.api, lab.metrics.renew_errors).start()
    assert lab.api.certificate == certificate() and "client_ttl_seconds 9999.9" in lab.metrics.text()
    lab.fail("create certificate")
    while len(lab.times("create certificate")) < 7:
        lab.run(10)
    times = lab.times("create certificate")
    assert 6900 < times[0] < 9000 and pauses(times) == [2, 4, 8, 16, 32, 32]
    assert "renew_errors 7\n" in lab.metrics.text()
    lab.api.failures.clear()
    lab.run(1000)
    assert round(pauses(lab.times("create certificate"))[-1]) == 900 + 32 and len(lab.all(REQUESTS)) == 2
    lab.change(
        REQUESTS, lab.all(REQUESTS)[-1]["metadata"]["name"],
        {"status": {"certificate": base64.b64encode((new := certificate()).encode()).decode()}}
    )
    lab.run(1)
    assert lab.api.certificate == new
    assert lab.host.disk.read(client_certificate.FILE).decode().startswith(new + client_certificate.KEY)
    first, second = lab.traced("ClientCertificateLoaded")
    assert (
        first.renewed, second.renewed, first.expires_ns - lab.kernel.now_ns
    ) == (False, True, at_ns(10000) - lab.process.wall_ns())


READY, RESIZING = condition("Ready", "False", reason="Why"), condition("PodResizePending")


@pytest.mark.parametrize(("reported", "wanted", "patch"), [
    (
        {"phase": "Running", "other": 1, "conditions": [READY, condition("Custom")]},
        {"phase": "Running", "conditions": [{**READY, "lastTransitionTime": at(9)}]}, {}
    ),
    (
        {"conditions": [READY]}, {"conditions": [condition("Ready")]},
        {"conditions": [{"lastProbeTime": None, "reason": None, **condition("Ready")}]}
    ),
    ({"conditions": [RESIZING]}, {}, {"conditions": [{"$patch": "delete", "type": "PodResizePending"}]}),
    ({"conditions": [RESIZING]}, {"conditions": [RESIZING]}, {}),
    (
        {"podIPs": [{"ip": "a"}, {"ip": "b"}]}, {"podIPs": [{"ip": "b"}]},
        {"podIPs": [{"ip": "b"}, {"$patch": "delete", "ip": "a"}]}
    ), ({"hostIPs": [{"ip": "a"}]}, {}, {}),
    (
        {"resources": {"limits": {"a": "1", "b": "1"}, "requests": {}}}, {"resources": {"limits": {"a": "2"}}},
        {"resources": {"limits": {"a": "2", "b": None}, "requests": None}}
    ),
    ({"reason": "Old", "message": "same"}, {"message": "same"}, {"reason": None}),
])
def test_a_patch_of_a_pods_status_has_only_what_differs(reported: Document, wanted: Document, patch: Document) -> None:
    assert status_patch(reported, wanted) == patch


def reporting(one: Document | None = None) -> tuple[PartsLab, StatusManager, SimpleNamespace]:
    lab = PartsLab(one or pod())
    watched = SimpleNamespace(pod=lab.get(PODS, "a"))
    manager = StatusManager(lab.process, lab.api, lambda uid: watched.pod)
    manager.start()
    return lab, manager, watched


@pytest.mark.parametrize(
    ("code", "times"),
    [(500, [0, 10, 20]), (503, [0, 10, 20]), (429, [0, 10, 20]), (0, [0, 10, 20]), (499, [0]), (404, [0])]
)
def test_a_status_is_reported_again_after_errors_that_can_pass(code: int, times: list[int]) -> None:
    lab, manager, _ = reporting()
    lab.fail("patch", code)
    lab.api.failures |= {} if code else {"patch": NO}
    manager.set(pod(), {"phase": "Running"})
    lab.run(25)
    manager.forget("a")
    lab.run(25)
    assert lab.times("patch") == times


def test_a_status_that_somebody_has_changed_is_restored_but_an_old_version_is_ignored() -> None:
    lab, manager, watched = reporting()
    for status in (
        {"phase": "Pending", "podIP": "a"}, {"phase": "Pending"}, {"phase": "Running"}, {"phase": "Pending"}
    ):
        manager.set(pod(), status)
        lab.run(1)
    manager.reconcile(watched.pod)
    lab.run(1)
    assert len(lab.writes()) == 3 and manager.status_of("a") == {"phase": "Pending", "podIP": "a"}
    lab.change(PODS, "a", {"status": {"phase": "Unknown"}})
    manager.reconcile(lab.get(PODS, "a"))
    manager.finish(pod())
    lab.run(1)
    assert lab.get(PODS, "a")["status"]["phase"] == "Pending" and lab.writes() == ["patch pods/a/status"]


def test_a_deletion_is_completed_only_when_the_pod_is_finished() -> None:
    lab, manager, _ = reporting(pod(metadata={"deletionTimestamp": at(30)}))
    manager.set(pod(), {"phase": "Running"})
    lab.run(1)
    lab.fail("delete")
    manager.finish(pod())
    lab.run(1)
    lab.api.failures.clear()
    lab.run(10)
    assert lab.times("delete") == [1, 11] and lab.all(PODS) == []


def deleted(grace_s: int) -> Document:
    return pod(metadata={"deletionTimestamp": at(0), "deletionGracePeriodSeconds": grace_s})


def test_the_grace_period_of_a_pod_only_gets_shorter() -> None:
    worker, found = PartsLab().track(pod()), []
    for grace_s in (20, 40, 10, 0, 5):
        worker.update(deleted(grace_s))
        found.append(worker.grace_s)
    worker.fail(OVERDUE, 1)
    assert found == [20, 20, 10, 0, 0] and not worker.removed
    for orphan, grace_s in ((False, 30), (True, 1)):
        worker = PartsLab().track(pod())
        worker.remove(**{"orphan": True} if orphan else {})
        assert (worker.grace_s, worker.removed) == (grace_s, True)
    worker = PartsLab().track(pod())
    worker.fail(Ending("No", "", admitted=False))
    worker.update(deleted(9))
    assert worker.grace_s == 0


def test_all_devices_are_capacity_and_the_healthy_ones_allocatable() -> None:
    lab = AgentLab()
    lab.agent.devices, lab.agent.volumes_in_use = lambda: {"example.com/gpu": (4, 3)}, lambda: ["v"]
    lab.run(11)
    assert [lab.status()[kind]["example.com/gpu"] for kind in ("capacity", "allocatable")] == ["4", "3"]
    assert lab.status()["volumesInUse"] == ["v"]


def test_a_new_node_has_the_taints_and_networks_of_its_configuration() -> None:
    taint = {"key": "a", "effect": "NoSchedule"}
    spec = AgentLab(taints=(taint,), pod_cidr_ipv6="fd00::/64").get(NODES, "n1")["spec"]
    assert spec == {"podCIDR": "10.244.1.0/24", "podCIDRs": ["10.244.1.0/24", "fd00::/64"], "taints": [taint]}
