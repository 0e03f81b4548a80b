"""What the kubelet asks of CSI drivers, and what it does when they fail."""

from types import SimpleNamespace
from typing import Any

import kube
import orjson
import pytest
from memory_lab import at, condition
from parts_lab import DOUBLING, NO, Callee, PartsLab, pauses, pod

from orrery.kernel import SECOND
from orrery.machinery.objects import Document
from orrery.machinery.resources import CSINODES, NODES, PERSISTENTVOLUMECLAIMS
from orrery.machinery.storage.volumes import attachment_name, disk_name, unique_name
from orrery.node.csi import node_socket, registration_socket
from orrery.node.kubelet.resources.plugins import NotRegistered, Plugins
from orrery.node.kubelet.volumes import csi_node
from orrery.node.kubelet.volumes.csi_requests import CsiVolume
from orrery.node.kubelet.volumes.manager import VolumeManager

CSI = {"driver": "d", "volumeHandle": "h"}
STAGE, PUBLISH, UNPUBLISH, UNSTAGE, EXPAND = (
    f"Node{step}Volume" for step in ("Stage", "Publish", "Unpublish", "Unstage", "Expand")
)


def volume(**spec: Any) -> Document:
    spec = {
        "csi": CSI, "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, "claimRef": {"uid": "c"}, **spec
    }
    return kube.thing("PersistentVolume", "pv", namespace="", spec={key: value for key, value in spec.items() if value})


def claim(metadata: Document | None = None, **status: Any) -> Document:
    return kube.thing(
        "PersistentVolumeClaim", "c", metadata=metadata, spec={"volumeName": "pv"}, status={"phase": "Bound", **status}
    )


def driver(**spec: Any) -> Document:
    return kube.thing(
        "CSIDriver", "d", version="storage.k8s.io/v1", namespace="", spec={"attachRequired": False, **spec}
    )


def user(name: str = "a", source: Document | None = None, **mounts: Any) -> Document:
    main = kube.container(**(mounts or {"volumeMounts": [{"name": "v", "mountPath": "/v"}]}))
    return pod(name, main, volumes=[{"name": "v", **(source or {"persistentVolumeClaim": {"claimName": "c"}})}])


class DriverLab(PartsLab):
    """``csi`` is the driver "d", which has the volume of the claim "c"."""

    def __init__(self, *objects: Document) -> None:
        super().__init__(volume(), claim(), driver(), *objects)
        mounts, self.node, self.has_driver = self.machine.mounts, {}, True
        self.csi = Callee(self, **{
            STAGE: lambda body: mounts.setdefault(body["staging_target_path"], ""),
            PUBLISH: lambda body: mounts.setdefault(body["target_path"], ""),
            UNSTAGE: lambda body: mounts.pop(body["staging_target_path"], ""),
            UNPUBLISH: lambda body: mounts.pop(body["target_path"], ""),
        })
        self.restart()

    def restart(self) -> None:
        plugins = SimpleNamespace(has=lambda name: self.has_driver, call=self._call)
        self.volumes = VolumeManager(
            self.api, plugins, self.machine, "n1", lambda: {"zone": "a"}, lambda: self.node, self.recorder
        )
        self.volumes.on_change = self.report_soon
        self.volumes.start()

    async def _call(self, name: str, kind: str, body: Any) -> Any:
        if not self.has_driver:
            raise NotRegistered(name)
        return await self.csi.call(kind, body)

    def set_up(self, one: Document) -> Any:
        return self.outcome(self.volumes.set_up(one))

    def tear_down(self, uid: str) -> None:
        assert self.outcome(self.volumes.tear_down(uid, uid)) is None

    def steps(self) -> str:
        noted, self.csi.noted = self.csi.noted, []
        return " ".join(kind[4:-6] for _, kind, _ in noted if kind.endswith("Volume"))


def test_a_volume_is_staged_for_its_first_pod_and_unstaged_after_its_last_also_by_the_next_kubelet() -> None:
    lab = DriverLab()
    assert [lab.set_up(user(name)) for name in "bacb"] == [None] * 4 and lab.steps() == "Stage Publish Publish Publish"
    assert lab.volumes.in_use == [unique_name("d", "h")] and len(lab.reports) == 1
    assert [each.claim for each in lab.volumes.used([user("a"), user("b")])] == ["c"]
    assert lab.volumes.used([user("new")]) == []
    lab.tear_down("b")
    assert lab.steps() == "Unpublish" and [*lab.volumes.data] == ["default/c"]
    lab.restart()
    for _ in range(2):
        lab.volumes.reconstruct(user("a"))
    lab.run(1)
    assert lab.volumes.pods == ["a", "c"] and lab.steps() == "" and len(lab.logged("SetUp succeeded")) == 4
    lab.tear_down("a")
    lab.tear_down("c")
    assert lab.steps() == "Unpublish Unpublish Unstage" and len(lab.reports) == 2 and not lab.volumes.data
    lab.restart()
    assert lab.volumes.pods == lab.volumes.in_use == []


def test_pods_that_start_together_stage_a_volume_once() -> None:
    lab = DriverLab()
    for name in "ab":
        lab.process.spawn(lab.volumes.set_up(user(name)), name=name)
    lab.run(1)
    assert lab.steps() == "Stage Publish Publish"


def test_an_inline_volume_is_only_published_and_never_in_use() -> None:
    lab, one = DriverLab(
        driver(volumeLifecycleModes=["Ephemeral"], podInfoOnMount=True)
    ), user(source={"csi": {"driver": "d", "readOnly": True}})
    assert lab.set_up(one) is None and lab.csi.values(PUBLISH, "readonly") == [True]
    assert lab.csi.values(PUBLISH, "staging_target_path") == [None]
    assert lab.csi.values(PUBLISH, "volume_context")[0]["csi.storage.k8s.io/ephemeral"] == "true"
    assert [*lab.volumes.data] == ["a/v"]
    assert 'only supports ["Ephemeral"]' in str(lab.set_up(user("b")))
    lab.tear_down("b")
    lab.steps()
    lab.restart()
    assert lab.volumes.in_use == []
    lab.tear_down("a")
    assert lab.steps() == "Unpublish"
    lab.fail("get csidrivers", 404)
    assert "no CSIDriver object" in str(lab.set_up(one))


@pytest.mark.parametrize(("change", "why"), [
    (claim(phase="Pending"), "PVC is not bound"), (claim(phase="Available"), "PVC is not bound"),
    (claim({"deletionTimestamp": at(0)}), "being deleted"),
    (volume(claimRef={"uid": "a"}), "bound to another PVC"), (volume(claimRef={"uid": "z"}), "bound to another PVC"),
    (
        volume(
            nodeAffinity={
                "required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "zone", "operator": "DoesNotExist"}]}]}
            }
        ), "NodeAffinity check"
    ),
    (volume(volumeMode="Block"), "has volumeMode Block, but is specified in volumeMounts"),
    (volume(csi=None, rbd={"image": "a"}), "no volume plugin matched"),
    (volume(csi=None, hostPath={"path": "/a"}, mountOptions=["ro"]), "mount options are not supported"),
    (volume(csi=None, local={"path": "/no"}), "does not exist"),
    (
        volume(csi={**CSI, "nodeStageSecretRef": {"name": "s", "namespace": "n"}}),
        "fetching NodeStageSecretRef n/s failed"
    ),
    (volume(csi={**CSI, "nodePublishSecretRef": {"name": "s"}}), "fetching NodePublishSecretRef default/s failed"),
    (driver(tokenRequests=[{"audience": "x"}]), "token attributes"),
])
def test_a_volume_that_cannot_be_used_is_explained(change: Any, why: str) -> None:
    assert why in str(DriverLab(change).set_up(user()))


@pytest.mark.parametrize(
    ("start", "why"), [("get persistentvolumes/", "fetch PV pv"), ("get persistentvolumeclaims", "fetch PVC")]
)
def test_a_volume_that_cannot_be_read_is_explained(start: str, why: str) -> None:
    lab = DriverLab()
    lab.fail(start)
    assert why in str(lab.set_up(user()))
    lab.api.failures[start] = NO
    assert why in str(lab.set_up(user()))


def test_waiting_for_an_attachment_or_for_the_api_server_is_no_error() -> None:
    lab = DriverLab(driver(attachRequired=True))
    for attached in (None, False, True):
        if attached is not None:
            lab.put(
                kube.thing(
                    "VolumeAttachment", attachment_name(volume(), "n1"), version="storage.k8s.io/v1", namespace="",
                    status={"attached": attached}
                )
            )
        found = lab.set_up(user())
        assert found is None if attached else (str(found), found.retry_ns) == ("", SECOND // 2)
    lab.fail("get csidrivers")
    assert (found := lab.set_up(user("b"))).retry_ns == 2 * SECOND and not str(found)


def test_a_disk_is_in_use_from_its_attachment_to_the_end_of_its_pod() -> None:
    lab, source = DriverLab(), {
        "iscsi": {"targetPortal": "storage.example.com", "iqn": "iqn.2026-01.com.example:a", "lun": 0}
    }
    assert lab.set_up(user(source=source)).retry_ns == SECOND // 2 and not lab.volumes.in_use
    lab.node = {"status": {"volumesAttached": [{"name": disk_name(source), "devicePath": ""}]}}
    assert lab.set_up(user(source=source)) is None and lab.volumes.in_use == [disk_name(source)]
    lab.tear_down("a")
    assert not lab.volumes.in_use and len(lab.reports) == 2


def test_read_write_once_pod_is_for_one_pod_at_a_time() -> None:
    lab = DriverLab(volume(accessModes=["ReadWriteOncePod"]))
    assert [bool(lab.set_up(user(name))) for name in "bac"] == [False, True, True]
    for ended, is_free in (("a", False), ("c", False), ("b", True)):
        lab.tear_down(ended)
        assert (lab.set_up(user("d")) is None) == is_free


def test_failed_calls_are_repeated_after_pauses_that_double() -> None:
    lab = DriverLab()
    lab.has_driver = False
    assert "newCsiDriverClient: driver name d not found" in str(lab.set_up(user("x"))) and not lab.volumes.in_use
    lab.has_driver = True
    lab.csi.answers |= dict.fromkeys((PUBLISH, UNPUBLISH), NO)
    assert [lab.set_up(user()).retry_ns / SECOND for _ in DOUBLING] == DOUBLING
    assert str(lab.set_up(user())) == 'MountVolume.SetUp failed for volume "pv" : rpc error: code = Internal desc = no'
    lab.start(lab.volumes.tear_down("a", "a"))
    lab.run(400)
    assert pauses(lab.csi.times(UNPUBLISH)) == DOUBLING and lab.volumes.in_use
    assert lab.logged("Unmounter.TearDownAt failed: rpc error")


@pytest.mark.parametrize("in_secrets", [False, True])
def test_a_driver_gets_the_options_secrets_and_tokens_that_it_asks_for(in_secrets: bool) -> None:
    source = {**CSI, "fsType": "xfs", "volumeAttributes": {"a": "b"}, "nodePublishSecretRef": {"name": "s"}}
    lab = DriverLab(volume(csi=source, mountOptions=["noatime"]), kube.thing("Secret", "s", data={"k": "dg=="}),
                    driver(
                        tokenRequests=[{"audience": "x"}], serviceAccountTokenInSecrets=in_secrets,
                        requiresRepublish=True
                    ))
    lab.api.pages[
        "/api/v1/namespaces/default/serviceaccounts/default/token"
    ] = {"status": {"token": "t", "expirationTimestamp": at(600)}}
    lab.volumes.refresh(user())
    assert lab.set_up(user()) is None and lab.csi.values(PUBLISH, "readonly") == [False]
    assert lab.csi.values(STAGE, "volume_capability") == [
        {"mount": {"fs_type": "xfs", "mount_flags": ["noatime"]}, "access_mode": "ReadWriteOnce"}
    ]
    (secrets,), (context,) = (lab.csi.values(PUBLISH, field) for field in ("secrets", "volume_context"))
    tokens = (secrets if in_secrets else context).pop("csi.storage.k8s.io/serviceAccount.tokens")
    assert (secrets, context, orjson.loads(tokens)) == (
        {"k": "dg=="}, {"a": "b"}, {"x": {"token": "t", "expirationTimestamp": at(600)}}
    )
    lab.csi.answers[PUBLISH] = NO
    lab.volumes.refresh(user())
    lab.run(1)
    assert lab.steps() == "Stage Publish Publish" and lab.events() == ["FailedMount"]


@pytest.mark.parametrize(("policy", "mode", "kind", "takes"), [
    ("File", "ReadWriteMany", "", True), ("None", "ReadWriteOnce", "ext4", False),
    (None, "ReadWriteOncePod", "ext4", True),
    (None, "ReadWriteOnce", "", False), (None, "ReadWriteMany", "ext4", False),
])
def test_the_fs_group_policy_of_a_driver(policy: Any, mode: str, kind: str, takes: bool) -> None:
    assert CsiVolume(
        "pv", {"accessModes": [mode], "csi": {"fsType": kind}}, {"fsGroupPolicy": policy}, False
    ).takes_group == takes


def test_a_grown_volume_is_resized_once_and_again_after_a_failure() -> None:
    lab = DriverLab()
    lab.set_up(user())
    lab.put(
        claim(
            conditions=[condition("FileSystemResizePending")], allocatedResources={"storage": "2Gi"},
            allocatedResourceStatuses={"storage": "NodeResizePending"}
        )
    )
    folder = lab.machine.network_storage[lab.volumes.data["default/c"].key] = SimpleNamespace(grown_bytes=0)
    for folder.grown_bytes, lab.api.failures, lab.csi.answers[EXPAND], calls in (
        (0, {}, None, 0), (1, {"update": NO}, None, 0), (0, {}, NO, 1), (0, {}, None, 2), (0, {}, None, 2),
        (1, {}, None, 2),
    ):
        lab.volumes.refresh(user())
        lab.volumes.refresh(user())
        lab.run(1)
        assert lab.csi.values(EXPAND, "capacity_range") == [{"required_bytes": 2 << 30}] * calls
    assert lab.events() == ["VolumeResizeFailed", *["FileSystemResizeSuccessful"] * 2]
    assert len(lab.times("get persistentvolumeclaims")) == 5
    assert lab.get(PERSISTENTVOLUMECLAIMS, "c")["status"]["capacity"] == {"storage": "2Gi"}


def test_a_driver_is_registered_when_it_answers_and_forgotten_with_its_socket() -> None:
    lab = PartsLab(kube.node("n1"))
    about = {"node_id": "i-1", "max_volumes_per_node": 3, "accessible_topology": {"segments": {"zone": "a"}}}
    callee = Callee(lab, GetInfo={"name": "d", "endpoint": node_socket("d")}, NodeGetInfo=NO)

    async def serve(process: Any) -> None:
        process.serve(
            lab.machine.sockets.bind(process, registration_socket("d"), node_socket("d")),
            lambda call: callee.call(call.kind, call.body), protocol="grpc"
        )
        await end.wait()

    end = lab.process.event()
    lab.host.add_process("driver", serve, supervised=False)
    others = SimpleNamespace(register=None)
    plugins = Plugins(lab.process, lab.api, lab.machine.sockets, lambda: lab.get(NODES, "n1"), others, others)
    lab.run(0.01)
    plugins.start()
    lab.run(400)
    assert [round(each * 2) / 2 for each in pauses(callee.times("NodeGetInfo"))] == DOUBLING and not plugins.has("d")
    callee.answers["NodeGetInfo"] = about
    lab.run(122)
    assert callee.values("NotifyRegistrationStatus", "plugin_registered") == [False] * 11 + [True] and plugins.has("d")
    assert lab.get(CSINODES, "n1")["spec"]["drivers"] == [
        {"name": "d", "nodeID": "i-1", "topologyKeys": ["zone"], "allocatable": {"count": 3}}
    ]
    lab.change(CSINODES, "n1", {"spec": {"drivers": [{"name": name} for name in "adz"]}})
    lab.fail("get csinodes")
    end.set()
    lab.run(400)
    assert pauses(lab.times("get csinodes"))[-10:] == DOUBLING and not plugins.has("d")
    lab.api.failures.clear()
    lab.run(122)
    assert lab.get(CSINODES, "n1")["spec"]["drivers"] == [{"name": "a"}, {"name": "z"}]
    assert lab.get(NODES, "n1")["metadata"]["labels"] == {"zone": "a"}


def test_a_driver_without_a_limit_or_a_topology_gets_none() -> None:
    lab = PartsLab(kube.node("n1"))
    lab.outcome(csi_node.write(lab.api, lab.get(NODES, "n1"), "d", {"node_id": "i-1"}))
    assert lab.get(CSINODES, "n1")["spec"]["drivers"] == [{"name": "d", "nodeID": "i-1", "topologyKeys": []}]
    assert lab.writes("/n1") == ["create csinodes/n1", "update csinodes/n1"]
