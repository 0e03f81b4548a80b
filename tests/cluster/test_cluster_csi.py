"""Which calls a CSI driver gets in a whole cluster, from its sidecars and the kubelet, and in which order.

Source: the volume lifecycle in spec.md of container-storage-interface/spec.
"""

from typing import Any

import pytest
from apart import booted
from test_cluster_storage import Lab, a_claim, a_pod

from orrery.kernel import MessageSent
from orrery.machinery.objects import is_deleting, name_of, node_name_of
from orrery.machinery.resources import (
    DAEMONSETS,
    NODES,
    PERSISTENTVOLUMECLAIMS,
    PERSISTENTVOLUMES,
    PODS,
    VOLUMEATTACHMENTS,
)

pytestmark = pytest.mark.integration

UP = ["CreateVolume", "ControllerPublishVolume", "NodeStageVolume", "NodePublishVolume"]
DOWN = ["NodeUnpublishVolume", "NodeUnstageVolume", "ControllerUnpublishVolume", "DeleteVolume"]


class CsiCallsLab(Lab):
    """A lab that records the driver's responses to CSI calls."""

    def __init__(self) -> None:
        self.answers: list[MessageSent] = []
        super().__init__()

    def _mark(self, event: Any) -> None:
        super()._mark(event)
        if isinstance(event, MessageSent) and event.protocol == "csi" and event.part == "response":
            self.answers.append(event)

    def done(self) -> list[str]:
        """The driver's completed volume operations, in order."""
        return [event.kind for event in self.answers if event.kind in (*UP, *DOWN)]


def test_the_disk_is_deleted_also_if_its_volume_is_deleted_before_its_claim() -> None:
    lab = booted(CsiCallsLab)
    lab.make(a_claim(), a_pod())
    lab.until(lambda: lab.phase() == "Running", 60, 0.5)
    volume = lab.claim()["spec"]["volumeName"]
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMES, volume))
    lab.ask(lambda api: api.delete(PODS, "web", "default", grace_period_s=0))
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMECLAIMS, "data", "default"))
    lab.until(lambda: not lab.objects(PERSISTENTVOLUMES), 60)
    assert lab.done() == [*UP, *DOWN]


def test_a_volume_is_created_attached_staged_and_published_and_removed_in_reverse_order() -> None:
    lab = booted(CsiCallsLab)
    lab.make(a_claim(), a_pod())
    lab.until(lambda: lab.phase() == "Running", 60, 0.5)
    assert lab.done() == UP
    node = node_name_of(lab.pod())
    assert [event.source.split("/")[0] for event in lab.answers if event.kind in UP[2:]] == [node] * 2
    lab.ask(lambda api: api.delete(PODS, "web", "default", grace_period_s=0))
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMECLAIMS, "data", "default"))
    lab.until(lambda: not lab.objects(PERSISTENTVOLUMES), 60)
    assert lab.done() == [*UP, *DOWN]


def test_a_volume_is_not_detached_while_it_is_mounted_on_its_node() -> None:
    lab = booted(CsiCallsLab)
    lab.make(a_claim(), a_pod())
    lab.until(lambda: lab.phase() == "Running", 60, 0.5)
    node = node_name_of(lab.pod())
    handle = lab.objects(PERSISTENTVOLUMES)[0]["spec"]["csi"]["volumeHandle"]
    assert lab.get(NODES, node)["status"]["volumesInUse"] == [f"kubernetes.io/csi/csi.orrery.dev^{handle}"]
    driver = next(name_of(pod) for pod in lab.objects(PODS, "kube-system")
                  if name_of(pod).startswith("csi-node") and node_name_of(pod) == node)
    lab.fault("hang-process", component=f"{node}/{driver}")
    lab.ask(lambda api: api.delete(PODS, "web", "default", grace_period_s=0))
    lab.run(30)
    assert lab.done() == UP
    lab.fault("resume-process", component=f"{node}/{driver}")
    lab.until(lambda: lab.done() == [*UP, *DOWN[:3]], 30)
    assert "volumesInUse" not in lab.get(NODES, node)["status"]


@pytest.mark.parametrize("is_marked", [False, True])
def test_volumes_stay_attached_to_a_dead_node_for_six_minutes_unless_it_is_marked_out_of_service(
    is_marked: bool,
) -> None:
    lab = booted(CsiCallsLab)
    lab.make(a_claim(), a_pod())
    lab.until(lambda: lab.phase() == "Running", 60, 0.5)
    node = node_name_of(lab.pod())
    lab.fault("crash-host", host=node)
    lab.run(60)
    lab.make(a_pod("next"))
    lab.run(20)
    assert "Volume is already used by pod(s) web" in lab.events_of("next")["FailedAttachVolume"]
    lab.ask(lambda api: api.delete(PODS, "web", "default", grace_period_s=0))
    if is_marked:
        taint = {"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"}
        taints = [*lab.get(NODES, node)["spec"].get("taints", ()), taint]
        lab.ask(lambda api: api.patch(NODES, node, {"spec": {"taints": taints}}, type="merge"))
    else:
        lab.run(359.9)
        assert not any(map(is_deleting, lab.objects(VOLUMEATTACHMENTS))) and lab.done() == UP
        lab.run(0.1)
        assert any(map(is_deleting, lab.objects(VOLUMEATTACHMENTS)))
    lab.until(lambda: lab.phase("next") == "Running", 30)


def test_without_a_registered_driver_nothing_is_attached_and_an_event_reports_it() -> None:
    lab = booted(CsiCallsLab)
    plugin = lab.get(DAEMONSETS, "csi-node", "kube-system")
    lab.ask(lambda api: api.delete(DAEMONSETS, "csi-node", "kube-system"))
    lab.until(lambda: not any(name_of(pod).startswith("csi-node") for pod in lab.objects(PODS, "kube-system")))
    lab.make(a_claim(), a_pod())
    lab.until(lambda: "FailedAttachVolume" in lab.events_of("web"), 60)
    volume, node = name_of(lab.objects(PERSISTENTVOLUMES)[0]), node_name_of(lab.pod())
    assert lab.events_of("web")["FailedAttachVolume"] == (
        f'AttachVolume.Attach failed for volume "{volume}" : CSINode {node} does not contain driver csi.orrery.dev'
    )
    assert lab.done() == UP[:1]
    lab.make({**plugin, "metadata": {"name": "csi-node", "namespace": "kube-system"}})
    lab.until(lambda: lab.phase() == "Running", 90)


def test_a_claim_that_names_another_attributes_class_gets_its_volume_changed() -> None:
    lab = booted(CsiCallsLab)
    for name, parameters in (("silver", {"iops": "3000"}), ("gold", {"iops": "9000"}), ("wrong", {"colour": "red"})):
        lab.make({
            "apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttributesClass", "metadata": {"name": name},
            "driverName": "csi.orrery.dev", "parameters": parameters,
        })
    lab.make(a_claim(volumeAttributesClassName="silver"), a_pod())
    lab.until(lambda: lab.phase() == "Running", 60, 0.5)
    assert lab.claim()["status"]["currentVolumeAttributesClassName"] == "silver"

    def wish(name: str) -> None:
        wanted = {"spec": {"volumeAttributesClassName": name}}
        lab.ask(lambda api: api.patch(PERSISTENTVOLUMECLAIMS, "data", wanted, "default", type="merge"))

    wish("gold")
    lab.until(lambda: lab.claim()["status"].get("currentVolumeAttributesClassName") == "gold", 20, 0.5)
    assert "modifyVolumeStatus" not in lab.claim()["status"]
    assert lab.objects(PERSISTENTVOLUMES)[0]["spec"]["volumeAttributesClassName"] == "gold"
    assert "successfully" in lab.events_of("data")["VolumeModifySuccessful"]
    for name, status in (("wrong", "Infeasible"), ("none", "Pending")):
        wish(name)
        wanted = {"status": status, "targetVolumeAttributesClassName": name}
        lab.until(lambda wanted=wanted: lab.claim()["status"].get("modifyVolumeStatus") == wanted, 20, 0.5)
    assert "invalid parameter colour=red" in lab.events_of("data")["VolumeModifyFailed"]
    assert lab.claim()["status"]["currentVolumeAttributesClassName"] == "gold"
