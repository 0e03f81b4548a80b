"""The kubelet's side of device plugins and DRA drivers: who gets which device, and what happens when a driver ends."""

from typing import Any

import kube
import pytest
from parts_lab import NO, Callee, PartsLab, pod, sized

from orrery.kernel import SECOND
from orrery.machinery.objects import Document
from orrery.machinery.resources import RESOURCECLAIMS, RESOURCESLICES
from orrery.node.kubelet.resources.devices import DeviceManager
from orrery.node.kubelet.resources.resource_claims import ResourceClaims

GPU = "example.com/gpu"
PREPARE, UNPREPARE = "NodePrepareResources", "NodeUnprepareResources"


class PluginLab(PartsLab):
    """The devices a to d, of which b is broken."""

    def __init__(self) -> None:
        super().__init__()
        self.devices = DeviceManager(self.process, self.report_soon)
        self.plugin = self.register()

    def register(self) -> Callee:
        plugin = Callee(self, Allocate=lambda body: {"envs": {"GPUS": "".join(body["devices"])}})
        self.devices.register(GPU, plugin)
        plugin.send({"devices": {"a": True, "b": False, "c": True, "d": True}})
        return plugin

    def allocate(self, one: Document) -> str:
        found = [
            self.outcome(self.devices.allocate(one, each))
            for each in (*one["spec"].get("initContainers", ()), *one["spec"]["containers"])
        ]
        return " ".join(each["GPUS"] if isinstance(each, dict) else str(each) for each in found)


def gpus(count: int, name: str = "main", **more: Any) -> Document:
    return sized(name, limits={GPU: str(count), "cpu": "1"}, **more)


def test_containers_get_healthy_devices_and_those_of_their_init_containers() -> None:
    lab = PluginLab()
    assert lab.allocate(pod("x", gpus(1))) == lab.allocate(pod("x", gpus(1))) == "a"
    assert lab.allocate(pod("y", gpus(3))).endswith("Requested: 3, Available: 2")
    assert lab.allocate(pod("y", gpus(2), initContainers=[gpus(1, "init")])) == "c cd"
    lab.devices = DeviceManager(lab.process, lab.report_soon)
    assert lab.devices.pods == ["x", "y"] and "unregistered" in lab.allocate(pod("x", gpus(1)))
    assert lab.devices.health_of(pod("x"), gpus(1))[0]["resources"] == [{"resourceID": "a", "health": "Unknown"}]
    lab.plugin = lab.register()
    lab.devices.forget(pod("y"))
    assert lab.traced("DevicesChanged")[-1].devices == [
        (GPU, "a", True, "x/main"), (GPU, "b", False, ""), (GPU, "c", True, ""), (GPU, "d", True, "")
    ]
    assert lab.allocate(pod("z", gpus(1), initContainers=[gpus(1, "side", restartPolicy="Always")])) == "c d"
    lab.plugin.answers["Allocate"] = NO
    assert "Allocate rpc failed" in lab.allocate(pod("x", gpus(1)))
    assert lab.plugin.values("Allocate", "timeout_ns")[0] == 10 * SECOND


@pytest.mark.parametrize("returns", [False, True])
def test_the_devices_of_an_ended_plugin_are_unhealthy_at_once_and_gone_after_five_minutes(returns: bool) -> None:
    lab = PluginLab()
    lab.allocate(pod("x", gpus(1)))
    assert lab.devices.amounts == {GPU: (4, 3)}
    assert lab.devices.health_of(pod("x"), gpus(1))[0]["resources"][0]["health"] == "Healthy"
    lab.plugin.send(NO)
    assert lab.devices.health_of(pod("x"), gpus(1))[0]["resources"][0]["health"] == "Unhealthy"
    assert not lab.traced("DevicesChanged")[-1].devices[0][2]
    lab.run_to(299)
    assert lab.devices.amounts == {GPU: (4, 0)}
    if returns:
        replaced = lab.register()
        lab.register()
        replaced.send(NO)
    lab.run_to(301)
    assert lab.devices.amounts == {GPU: (4, 3) if returns else (0, 0)}


def claim(*users: str, uid: str = "c") -> Document:
    results = [{"driver": "d", "pool": "p", "device": name, "request": name} for name in ("one", "two")]
    status = {
        "reservedFor": [{"resource": "pods", "name": name, "uid": name} for name in users],
        "allocation": {"devices": {"results": results}}
    }
    return kube.thing(
        "ResourceClaim", "c", version=RESOURCECLAIMS.api_version, metadata={"uid": uid}, spec={}, status=status
    )


def user(name: str) -> Document:
    return pod(name, resourceClaims=[{"name": "gpus", "resourceClaimName": "c"}])


class DraLab(PartsLab):
    def __init__(self) -> None:
        super().__init__(claim("a", "b"))
        self.told: list[str] = []
        self.claims = ResourceClaims(self.api, "n1", self.told.append)
        self.driver = self.register()

    def register(self) -> Callee:
        devices = [
            {"pool": "p", "device": name, "requests": [name], "cdi": [f"cdi-{name}", "common"]}
            for name in ("one", "two")
        ]
        driver = Callee(self, **{PREPARE: {"claims": {"c": {"devices": devices}}}, UNPREPARE: {"claims": {"c": {}}}})
        self.claims.register("d", driver)
        driver.send({"devices": {"p/one": False}})
        return driver

    def prepare(self, name: str) -> str:
        return str(self.outcome(self.claims.prepare(user(name))) or "")


def test_a_shared_claim_is_prepared_for_its_first_pod_and_released_after_its_last() -> None:
    lab = DraLab()
    assert [lab.prepare(name) for name in "aab"] == [""] * 3
    assert lab.driver.values(PREPARE, "claims") == [[{"namespace": "default", "name": "c", "uid": "c"}]]
    assert [each.devices for each in lab.traced("DraDevicesChanged")] == [
        [("d", "one", False, "")], [("d", "one", False, "a"), ("d", "two", None, "a")]
    ]
    whole, part, other = (
        kube.container(resources={"claims": [each]})
        for each in ({"name": "gpus"}, {"name": "gpus", "request": "two/small"}, {"name": "x"})
    )
    lab.claims = ResourceClaims(lab.api, "n1", lab.told.append)
    driver = lab.register()
    assert [
        lab.claims.devices_of(user("a"), each) for each in (whole, part, other)
    ] == [("cdi-one", "common", "cdi-two"), ("cdi-two", "common"), ()]
    assert lab.claims.health_of(user("a"), whole) == [{"name": "claim:gpus", "resources": [
        {"resourceID": "cdi-one", "health": "Unhealthy"}, {"resourceID": "cdi-two", "health": "Unknown"},
    ]}]
    assert lab.claims.health_of(user("a"), other) == []
    assert lab.claims.health_of(user("a"), part)[0]["name"] == "claim:gpus/two/small"
    assert lab.told == lab.claims.pods == ["a", "b"]
    lab.outcome(lab.claims.unprepare("a"))
    driver.answers[UNPREPARE] = NO
    lab.run_to(1)
    lab.start(lab.claims.unprepare("b"))
    lab.run(15)
    driver.answers[UNPREPARE] = {"claims": {}}
    lab.run(60)
    assert driver.times(UNPREPARE) == [1, 11, 21] and lab.claims.pods == []
    assert driver.values(UNPREPARE, "timeout_ns")[0] == 45 * SECOND


def test_a_claim_that_cannot_be_prepared_is_explained() -> None:
    lab = DraLab()
    assert "pod stranger (stranger) is not allowed" in lab.prepare("stranger")
    lab.driver.answers[PREPARE] = {"claims": {"c": {"error": "busy"}}}
    assert lab.prepare("a") == f"{PREPARE} failed for ResourceClaim c: busy"
    for uid in "az":
        lab.put(claim("a", uid=uid))
        assert "different UID c still exists" in lab.prepare("a")
    lab.driver.send(NO)
    assert lab.prepare("a") == "DRA driver d is not registered"
    lab.fail("get")
    assert lab.prepare("a") == "fetch ResourceClaim c: no"
    lab.api.failures["get"] = NO
    assert lab.prepare("a").startswith("fetch ResourceClaim")


@pytest.mark.parametrize(("returns_s", "times"), [(None, [30, 40, 50]), (0, []), (20, []), (35, [30])])
def test_the_slices_of_an_ended_driver_are_deleted_after_thirty_seconds(
    returns_s: int | None, times: list[int]
) -> None:
    lab = DraLab()
    if returns_s == 0:
        lab.register()
    lab.driver.send(NO)
    if returns_s:
        lab.run_to(returns_s)
        lab.register()
    lab.run_to(45)
    lab.api.pages[RESOURCESLICES.path("")] = {}
    lab.run(60)
    assert [round(time) for time in lab.times("DELETE")] == times
    assert (lab.prepare("a") == "") == (returns_s is not None)
