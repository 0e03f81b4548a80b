"""When volumes are attached to nodes and detached: CSI volumes, iSCSI disks and FlexVolumes."""

from typing import Any

import kube
import pytest
from sync_lab import SyncLab, node, pod

from orrery.controllers.storage.attach_detach import AttachDetachController
from orrery.machinery.objects import Document, name_of
from orrery.machinery.resources import NODES, PODS, VOLUMEATTACHMENTS
from orrery.machinery.storage.flex_volumes import FlexFailed
from orrery.machinery.storage.volumes import disk_name, unique_name

CSI = {"csi": {"driver": "d", "volumeHandle": "h"}}
ISCSI = {"iscsi": {"targetPortal": "10.0.0.9:3260", "iqn": "iqn.2026-01.com.example:a", "lun": 0}}
SOURCES = pytest.mark.parametrize("source", [CSI, ISCSI], ids=["csi", "iscsi"])
OUT_OF_SERVICE = [{"key": "node.kubernetes.io/out-of-service", "effect": "NoExecute"}]


def storage(
    source: Document, mode: str = "ReadWriteOnce", name: str = "v", namespace: str = "default"
) -> list[Document]:
    return [
        kube.thing("PersistentVolume", name, namespace="", spec={"accessModes": [mode], **source}),
        kube.thing("PersistentVolumeClaim", name, namespace=namespace, spec={
            "volumeName": name
        }, status={"phase": "Bound"},
                   metadata={"annotations": {"pv.kubernetes.io/bind-completed": "yes"}}),
    ]


def user(name: str, where: str = "n1", state: str = "Pending", claim: str = "v", **more: Any) -> Document:
    return pod(
        name, state, node=where, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": claim}}], **more
    )


def attaching(*objects: Document, **config: Any) -> SyncLab:
    return SyncLab(AttachDetachController, node(), node("n2"), *objects, **config)


def holders(lab: SyncLab) -> list[str]:
    listed = [name_of(each) for each in lab.all(NODES) if each["status"].get("volumesAttached")]
    return sorted([*listed, *(each["spec"]["nodeName"] for each in lab.all(VOLUMEATTACHMENTS))])


def mounted(source: Document) -> Document:
    return {"volumesInUse": [unique_name("d", "h") if source is CSI else disk_name(source)]}


@SOURCES
@pytest.mark.parametrize(
    ("mode", "nodes"), [("ReadWriteOnce", ["n1"]), ("ReadWriteMany", ["n1", "n2"]), ("ReadOnlyMany", ["n1", "n2"])]
)
def test_a_volume_is_on_two_nodes_only_if_its_mode_allows_that(source: Document, mode: str, nodes: list[str]) -> None:
    lab = attaching(*storage(source, mode), user("a"), user("ended", "n2", "Failed"), user("unbound", ""))
    lab.put(user("b", "n2"))
    assert holders(lab) == nodes
    assert {*lab.events("FailedAttachVolume")} == (
        {'Multi-Attach error for volume "v" Volume is already used by pod(s) a'} if len(nodes) == 1 else set()
    )
    lab.put(user("a", state="Succeeded"))
    assert holders(lab) == ["n2"]


@SOURCES
@pytest.mark.parametrize(("namespaces", "text"), [
    (["other"], "used by 1 pod(s) in different namespaces"),
    (["default", "other", "a"], "used by pod(s) p0 and 2 pod(s) in different namespaces"),
    ([], "exclusively attached to one node and can't be attached to another"),
])
def test_a_waiting_pod_learns_only_the_names_of_users_in_its_namespace(
    source: Document, namespaces: list[str], text: str
) -> None:
    claims = [storage(source, namespace=each)[1] for each in namespaces]
    users = [user(f"p{number}", metadata={"namespace": each}) for number, each in enumerate(namespaces)]
    lab = attaching(*storage(source), *claims, *users, user("first"), node(status=mounted(source)))
    lab.remove(PODS, "first")
    lab.put(user("b", "n2"))
    assert lab.events("FailedAttachVolume")[-1].endswith(f"Volume is already {text}")


@SOURCES
@pytest.mark.parametrize(
    ("ready", "taints", "detached_s"), [("True", [], None), ("Unknown", [], 370), ("Unknown", OUT_OF_SERVICE, 10)]
)
def test_a_mounted_volume_is_only_taken_from_a_node_that_has_been_dead_for_six_minutes(
    source: Document, ready: str, taints: list[Document], detached_s: int | None
) -> None:
    lab = attaching(*storage(source), user("a"), node("n1", ready, status=mounted(source), taints=taints))
    lab.remove(PODS, "a")
    lab.put(user("a"))
    lab.run_to(10)
    lab.remove(PODS, "a")
    lab.run_to(max(lab.now_s, (detached_s or 1000) - 0.1))
    assert holders(lab) == ["n1"] * (detached_s != 10)
    lab.run(0.2)
    assert holders(lab) == ["n1"] * (detached_s is None)
    lab.change(NODES, "n1", {"status": {"volumesInUse": None}})
    assert holders(lab) == []


@SOURCES
def test_a_volume_is_attached_when_its_claim_gets_bound(source: Document) -> None:
    volume, claim = storage(source)
    lab = attaching(volume, {**claim, "spec": {}}, user("a"))
    assert holders(lab) == []
    lab.put(claim)
    assert holders(lab) == ["n1"]


@pytest.mark.parametrize(("spec", "nodes"), [({"attachRequired": False}, []), ({"attachRequired": True}, ["n1"])])
def test_a_driver_says_whether_its_volumes_are_attached(spec: Document, nodes: list[str]) -> None:
    driver = kube.thing("CSIDriver", "d", version="storage.k8s.io/v1", namespace="", spec=spec)
    assert holders(attaching(driver, *storage(CSI), user("a"))) == nodes


def test_pods_hear_of_each_answer_of_the_attacher_and_every_two_minutes_of_none() -> None:
    other = storage({"csi": {"driver": "d", "volumeHandle": "other"}}, name="w")
    lab = attaching(*storage(CSI), *other, user("a"), user("b", claim="w"))
    first, second = map(name_of, lab.all(VOLUMEATTACHMENTS))
    lab.change(VOLUMEATTACHMENTS, second, {"status": {"attached": True}})
    lab.run_to(250)
    assert [round(time) for time in lab.times("create events") + lab.times("patch events")] == [0, 120, 240]
    for status in (
        {"attachError": {"message": "busy"}}, {"attachError": {"message": "busy"}}, {"attached": True},
        {"attached": True}
    ):
        lab.change(VOLUMEATTACHMENTS, first, {"status": status})
        lab.run(200)
    assert lab.events("FailedAttachVolume")[2:] == ['AttachVolume.Attach failed for volume "v" : busy']
    assert lab.events("SuccessfulAttachVolume") == [
        f'AttachVolume.Attach succeeded for volume "{name}"' for name in "wv"
    ]


def test_a_new_controller_takes_over_the_disks_in_the_status_of_nodes() -> None:
    attached = {"volumesAttached": [{"name": disk_name(ISCSI), "devicePath": ""}]}
    assert attaching(node(status=attached), *storage(ISCSI), user("a")).writes() == []
    assert holders(attaching(node(status=attached))) == []


@pytest.mark.parametrize(
    ("first", "second", "is_shared"), [(True, True, True), (True, False, False), (False, True, False)]
)
def test_a_disk_in_the_spec_of_pods_is_shared_if_all_only_read(first: bool, second: bool, is_shared: bool) -> None:
    pods = [pod(name, node=name, volumes=[{"name": "data", "iscsi": {**ISCSI["iscsi"], "readOnly": reads}}])
            for name, reads in (("n1", first), ("n2", second))]
    lab = attaching(*pods)
    assert len(holders(lab)) == len(lab.events("SuccessfulAttachVolume")) == 1 + is_shared


class FlexScript:
    """A driver that a test can install and break."""

    def __init__(self) -> None:
        self.is_installed, self.broken, self.calls = True, "", []
        self.lab = attaching(flex_drivers=lambda process: self)
        self.pod = pod("a", "Pending", volumes=[{"name": "data", "flexVolume": {"driver": "example.com/lvm"}}])

    async def about(self, driver: str) -> Document | None:
        return {"status": "Success"} if self.is_installed else None

    async def call(self, driver: str, command: str, *arguments: str) -> Document:
        self.calls.append((self.lab.now_s, driver, command, *arguments))
        if command == self.broken:
            raise FlexFailed("broken")
        return {"device": "/dev/a"}


@pytest.mark.parametrize("command", ["attach", "detach"])
def test_a_flex_driver_that_fails_is_called_again_after_pauses_that_double(command: str) -> None:
    script = FlexScript()
    lab, script.broken = script.lab, command
    lab.put(script.pod)
    if command == "detach":
        lab.remove(PODS, "a")
    lab.change(NODES, "n1", {"spec": {"taints": [{"key": "sync", "effect": "NoSchedule"}]}})
    lab.run(400)
    times = [call[0] for call in script.calls if call[2] == command]
    assert [
        round(later - time, 1) for time, later in zip(times, times[1:], strict=False)
    ] == [0.5, 1, 2, 4, 8, 16, 32, 64, 122, 122]
    assert len(holders(lab)) == (command == "detach")
    script.broken = ""
    lab.run(122)
    assert len(holders(lab)) == (command == "attach") and script.calls[-1][1::3] == ("example.com/lvm", "n1")
    assert command == "attach" or script.calls[-1][3] == "data"


def test_a_missing_flex_driver_is_looked_for_every_five_seconds() -> None:
    script = FlexScript()
    script.is_installed = False
    script.lab.put(script.pod)
    script.lab.run(6)
    script.is_installed = True
    script.lab.run(6)
    assert [round(call[0]) for call in script.calls] == [10]
    assert script.lab.status(NODES, "n1")["volumesAttached"][0]["devicePath"] == "/dev/a"
    assert holders(attaching(script.pod)) == []


@SOURCES
def test_other_volumes_on_this_or_another_node_do_not_hold_a_volume(source: Document) -> None:
    others = [storage({"csi": {"driver": "d", "volumeHandle": name}}, name=name) for name in "az"]
    lab = attaching(*others[0], *others[1], *storage(source), user("a", claim="a"), user("z", "n2", claim="z"))
    lab.put(user("b"))
    assert holders(lab) == ["n1", "n1", "n2"] and "FailedAttachVolume" not in lab.events()


def test_only_the_users_of_a_disk_are_named_to_a_pod_that_waits_for_it() -> None:
    others = [storage({"iscsi": {**ISCSI["iscsi"], "lun": lun}}, name=f"lun-{lun}") for lun in (0, 1, 2)]
    users = [user(f"p{lun}", claim=f"lun-{lun}") for lun in (0, 1, 2)]
    lab = attaching(*(each for both in others for each in both), *users, user("waits", "n2", claim="lun-1"))
    assert lab.events("FailedAttachVolume")[0].endswith("used by pod(s) p1")
