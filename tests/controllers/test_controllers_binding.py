"""Claims and volumes that come and go in unusual orders. kube-controller-manager 1.34 ends in the same states."""

from typing import Any

import kube
import pytest
from rollout_lab import RolloutLab

from orrery.controllers.storage.persistent_volumes import PersistentVolumeBinder
from orrery.controllers.storage.volume_protection import VolumeProtection
from orrery.machinery.objects import Document, name_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, Resource

USUAL = {"accessModes": ["ReadWriteOnce"], "storageClassName": "manual"}


def volume(name: str = "disk", metadata: Document | None = None, **spec: Any) -> Document:
    whole = {**USUAL, "capacity": {"storage": "1Gi"}, "csi": {"driver": "example.com", "volumeHandle": name}, **spec}
    named = {"name": name, **(metadata or {})}
    return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": named, "spec": whole}


def claim(**spec: Any) -> Document:
    whole = {**USUAL, "resources": {"requests": {"storage": "1Gi"}}, **spec}
    return kube.thing("PersistentVolumeClaim", "data", spec=whole)


def phases(lab: RolloutLab, kind: Resource) -> dict[str, str]:
    lab.run(1)
    return {name_of(one): one["status"]["phase"] for one in lab.do(lab.api.list(kind))[0]}


@pytest.fixture
def lab() -> RolloutLab:
    return RolloutLab(kinds=(PersistentVolumeBinder, VolumeProtection))


@pytest.mark.parametrize("spec", [{}, {"volumeName": "disk"}])
def test_a_claim_finds_a_later_volume_after_fifteen_seconds(lab: RolloutLab, spec: Document) -> None:
    lab.apply(claim(**spec))
    lab.run(1)
    lab.apply(volume())
    lab.run(12.5)
    assert phases(lab, PERSISTENTVOLUMECLAIMS) == {"data": "Pending"}
    assert phases(lab, PERSISTENTVOLUMECLAIMS) == {"data": "Bound"}


def test_a_volume_that_is_deleted_before_its_claim_goes_with_the_claim(lab: RolloutLab) -> None:
    lab.apply(volume())
    lab.apply(claim())
    lab.run(1)
    lab.do(lab.api.delete(PERSISTENTVOLUMES, "disk"))
    assert phases(lab, PERSISTENTVOLUMES) == {"disk": "Bound"}
    lab.do(lab.api.delete(PERSISTENTVOLUMECLAIMS, "data", "default"))
    assert phases(lab, PERSISTENTVOLUMES) == {}


def test_a_bound_volume_gets_its_reference_back(lab: RolloutLab) -> None:
    lab.apply(volume())
    lab.apply(claim())
    lab.run(1)
    lab.do(lab.api.patch(PERSISTENTVOLUMES, "disk", {"spec": {"claimRef": None}}, type="merge"))
    assert phases(lab, PERSISTENTVOLUMES) == {"disk": "Bound"}


def test_a_reserved_volume_is_bound_whatever_its_class(lab: RolloutLab) -> None:
    lab.apply(volume(storageClassName="other", claimRef={"namespace": "default", "name": "data"}))
    lab.apply(claim())
    assert phases(lab, PERSISTENTVOLUMECLAIMS) == {"data": "Bound"}


@pytest.mark.parametrize("named", [{}, {"volumeName": "disk"}])
def test_a_volume_with_other_attributes_is_not_bound(lab: RolloutLab, named: Document) -> None:
    lab.apply(volume(volumeAttributesClassName="gold"))
    lab.apply(claim(**named))
    assert phases(lab, PERSISTENTVOLUMECLAIMS) == {"data": "Pending"}
    message = 'Cannot bind to requested volume "disk": volumeAttributesClassName does not match'
    assert lab.messages("VolumeMismatch") == [message] * len(named)


def test_a_volume_that_was_provisioned_for_a_claim_with_another_volume_is_released(lab: RolloutLab) -> None:
    lab.apply(volume())
    reference = {"namespace": "default", "name": "data", "uid": lab.apply(claim(volumeName="disk"))["metadata"]["uid"]}
    marks = {"annotations": {"pv.kubernetes.io/provisioned-by": "example.com"}}
    lab.apply(volume("late", marks, claimRef=reference, persistentVolumeReclaimPolicy="Delete"))
    lab.apply(volume("kept", claimRef=reference))
    assert phases(lab, PERSISTENTVOLUMES) == {"disk": "Bound", "kept": "Available", "late": "Released"}
