"""The kubelet and a CSI driver's node plugin, a process on the same machine: the calls between them, and failures.

Sources: the CSI specification (Node Service RPC); "CSI driver registration" and pkg/volume/csi in Kubernetes.
"""

from functools import partial

import pytest
from kubelet_lab import KubeletLab

from orrery.images.drivers.csi.driver import csi_driver
from orrery.kernel import Process
from orrery.machinery.objects import dig
from orrery.machinery.resources import CSIDRIVERS, CSINODES, EVENTS, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES
from orrery.node.csi import node_socket
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch

DRIVER = "csi.orrery.dev"
ZONE = {"topology.kubernetes.io/zone": "zone-a"}
PLUGIN = {"name": "csi-driver", "image": "orrery.dev/csi-driver:v1.0.0", "args": ["node"]}
REGISTRAR = {
    "name": "registrar", "image": "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.15.0",
    "args": [f"--kubelet-registration-path={node_socket(DRIVER)}"],
}
WEB = {"name": "web", "image": "nginx:1.27", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
CLAIM = {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}
BEGIN = ["GetInfo", "NodeGetInfo", "NotifyRegistrationStatus"]
ABLE = "NodeGetCapabilities"
SET_UP = [ABLE, "NodeStageVolume", ABLE, "NodePublishVolume"]
TAKEN_DOWN = ["NodeUnpublishVolume", ABLE, "NodeUnstageVolume"]


async def _topology(process: Process, launch: Launch) -> dict[str, str]:
    return ZONE


class Lab(KubeletLab):
    """A node that can run the driver, and a claim bound to one of its volumes."""

    def __init__(self, *, plugin: bool = True) -> None:
        super().__init__()
        self.machine.images.executables["csi-driver"] = Executable("csi-driver", partial(csi_driver, _topology))
        self.do(self.api.create(CSIDRIVERS, {"metadata": {"name": DRIVER}, "spec": {"attachRequired": False}}))
        claim = {"metadata": {"name": "data", "namespace": "default"}, "spec": {
            "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "volumeName": "disk",
            "storageClassName": "",
        }}
        made = self.do(self.api.create(PERSISTENTVOLUMECLAIMS, claim))
        self.do(self.api.update(PERSISTENTVOLUMECLAIMS, {**made, "status": {"phase": "Bound"}}, "status"))
        self.do(self.api.create(PERSISTENTVOLUMES, {"metadata": {"name": "disk"}, "spec": {
            "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"],
            "csi": {"driver": DRIVER, "volumeHandle": "vol-1"},
            "claimRef": {"namespace": "default", "name": "data", "uid": made["metadata"]["uid"]},
        }}))
        if plugin:
            self.plugin()

    def plugin(self) -> None:
        self.pod("plugin", PLUGIN, REGISTRAR)
        self.until("plugin", "Running")
        self.run(2)

    def calls(self) -> list[str]:
        """The calls of the kubelet to the driver and its registrar, in order."""
        sent = [event for event in self.traced("MessageSent") if event.protocol == "csi" and event.part == "request"]
        return [event.kind for event in sent if event.source == "worker-1/kubelet"]

    def when(self, kind: str, **fields: str) -> int:
        return next(e.time_ns for e in self.traced(kind) if all(getattr(e, k) == v for k, v in fields.items()))


@pytest.mark.integration
def test_a_driver_registers_and_appears_in_the_csinode() -> None:
    lab = Lab()
    assert lab.calls() == BEGIN
    node = lab.do(lab.api.get(CSINODES, "worker-1"))
    assert node["spec"]["drivers"] == [{
        "name": DRIVER, "nodeID": "worker-1", "topologyKeys": [*ZONE], "allocatable": {"count": 25},
    }]
    assert dig(node, "metadata", "ownerReferences", 0, "uid") == lab.node()["metadata"]["uid"]
    assert ZONE.items() <= lab.node()["metadata"]["labels"].items()
    lab.delete("plugin")
    lab.until("plugin", "gone")
    lab.run(2)
    assert lab.do(lab.api.get(CSINODES, "worker-1"))["spec"]["drivers"] == []


def test_a_volume_is_mounted_before_the_sandbox_is_created_and_unmounted_after_the_last_container_has_ended() -> None:
    lab = Lab()
    lab.pod("web", WEB, volumes=[CLAIM])
    lab.until("web", "Running")
    assert lab.calls() == [*BEGIN, *SET_UP]
    assert lab.when("VolumeChanged", state="published") < lab.when("SandboxChanged", pod="default/web", state="ready")
    assert sorted(lab.machine.mounts.values()) == ["vol-1", "vol-1"]
    lab.delete("web")
    lab.until("web", "gone")
    assert lab.calls()[7:] == TAKEN_DOWN and lab.machine.mounts == {}
    stopped = max(e.time_ns for e in lab.traced("ContainerChanged") if e.pod == "default/web" and e.state == "exited")
    assert stopped < lab.when("VolumeChanged", state="unpublished")


def test_two_pods_on_one_node_share_a_staged_volume() -> None:
    lab = Lab()
    lab.pod("web", WEB, volumes=[CLAIM])
    lab.pod("other", WEB, volumes=[CLAIM])
    lab.until("web", "Running")
    lab.until("other", "Running")
    assert [call for call in lab.calls()[3:] if call != ABLE] == [SET_UP[1], SET_UP[3], SET_UP[3]]
    begin = len(lab.calls())
    lab.delete("web")
    lab.until("web", "gone")
    assert lab.calls()[begin:] == TAKEN_DOWN[:1]
    lab.delete("other")
    lab.until("other", "gone")
    assert lab.calls()[begin + 1 :] == TAKEN_DOWN


def test_without_a_driver_the_kubelet_reports_it_and_retries_until_there_is_one() -> None:
    lab = Lab(plugin=False)
    lab.pod("web", WEB, volumes=[CLAIM])
    lab.run(5)
    assert lab.word("web") == "ContainerCreating" and set(lab.events("web")) == {
        'FailedMount: MountVolume.MountDevice failed for volume "disk" : kubernetes.io/csi: attacher.MountDevice '
        f"failed to create newCsiDriverClient: driver name {DRIVER} not found in the list of registered CSI drivers"
    }
    lab.plugin()
    lab.until("web", "Running", 60)


@pytest.mark.integration
def test_staging_is_retried_after_the_driver_was_killed() -> None:
    lab = Lab()
    lab.pod("web", WEB, volumes=[CLAIM])
    while "NodeStageVolume" not in lab.calls():
        lab.run(0.01)
    lab.run(0.05)
    lab.fault("crash-process", component="worker-1/plugin")
    lab.until("web", "Running", 60)
    assert lab.events("web")[0] == (
        'FailedMount: MountVolume.MountDevice failed for volume "disk" : rpc error: code = Unavailable desc = error '
        "reading from server: EOF"
    )
    assert lab.calls().count("GetInfo") == 1 and lab.calls()[-4:] == SET_UP  # its registrar kept running


@pytest.mark.integration
def test_while_a_driver_is_down_the_kubelet_reports_a_refused_connection() -> None:
    lab = Lab()
    lab.fault("crash-process", component="worker-1/plugin")
    lab.pod("web", WEB, volumes=[CLAIM])
    lab.until("web", "Running", 60)
    assert lab.events("web")[0] == (
        'FailedMount: MountVolume.MountDevice failed for volume "disk" : rpc error: code = Unavailable desc = '
        'connection error: desc = "transport: Error while dialing: dial unix '
        '/var/lib/kubelet/plugins/csi.orrery.dev/csi.sock: connect: connection refused"'
    )


@pytest.mark.integration
def test_a_driver_that_hangs_causes_a_timeout_after_two_minutes() -> None:
    lab = Lab()
    lab.fault("hang-process", component="worker-1/plugin")
    lab.pod("web", WEB, volumes=[CLAIM])
    lab.run(125)
    assert lab.events("web") == [
        'FailedMount: MountVolume.MountDevice failed for volume "disk" : rpc error: code = DeadlineExceeded desc = '
        "context deadline exceeded"
    ]
    lab.fault("resume-process", component="worker-1/plugin")
    lab.until("web", "Running", 30)


def test_a_pod_is_kept_until_its_volume_is_unmounted_even_if_the_kubelet_restarts() -> None:
    lab = Lab()
    lab.pod("web", WEB, volumes=[CLAIM])
    lab.until("web", "Running")
    lab.delete("plugin")
    lab.until("plugin", "gone")
    lab.delete("web", grace_s=1)
    lab.run(20)
    assert lab.word("web") == "Completed" and len(lab.machine.mounts) == 2  # its containers have ended
    lab.fault("crash-process", component="worker-1/kubelet")
    lab.fault("restart-process", component="worker-1/kubelet")
    lab.run(5)
    assert lab.word("web") == "Completed"
    lab.plugin()
    lab.until("web", "gone", 60)
    assert lab.machine.mounts == {}


def test_volumes_are_mounted_again_after_a_power_failure() -> None:
    lab = Lab()
    lab.pod("web", WEB, volumes=[CLAIM])
    lab.until("web", "Running")
    before = len(lab.calls())
    lab.fault("crash-host", host="worker-1")
    lab.run(1)
    lab.fault("restart-host", host="worker-1")
    lab.run(90)
    assert lab.word("web") == "Running" and sorted(lab.machine.mounts.values()) == ["vol-1", "vol-1"]
    assert [call for call in lab.calls()[before:] if call not in BEGIN] == SET_UP


def test_every_node_has_a_csinode_and_pods_without_claims_cause_no_csi_calls() -> None:
    lab = Lab(plugin=False)
    lab.pod("plain", {"name": "web", "image": "nginx:1.27"})
    lab.until("plain", "Running")
    assert lab.calls() == []
    assert lab.do(lab.api.get(CSINODES, "worker-1"))["spec"] == {"drivers": []}


def test_a_missing_config_map_is_looked_for_after_growing_delays() -> None:
    lab = Lab()
    lab.pod("web", WEB, volumes=[{"name": "data", "configMap": {"name": "missing"}}])
    lab.run(62)
    (event,) = lab.do(lab.api.list(EVENTS, "default", field_selector="involvedObject.name=web,reason=FailedMount"))[0]
    assert event["message"] == 'MountVolume.SetUp failed for volume "data" : configmap "missing" not found'
    assert event["count"] == 7, "after 0.5 s, 1 s, 2 s and so on"
