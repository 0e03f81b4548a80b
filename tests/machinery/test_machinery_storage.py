"""Volumes, claims and storage classes: defaults, validation and `kubectl get` output.

Sources: ``pkg/apis/core/v1/defaults.go``, ``pkg/apis/storage/v1/defaults.go``, ``pkg/apis/core/validation``,
``pkg/apis/storage/validation`` and ``pkg/printers/internalversion/printers.go`` of Kubernetes.
"""

from __future__ import annotations

from typing import Any

import pytest
from test_machinery_tables import named, printed
from test_machinery_validation import Change, problems, specimen

from orrery.machinery import resources as r
from orrery.machinery.storage.volumes import class_of
from orrery.machinery.validation import validate_update
from orrery.machinery.writing.defaults import apply_defaults


def test_volumes_and_claims_get_defaults() -> None:
    filled = apply_defaults(r.PERSISTENTVOLUMES, {"spec": {"hostPath": {"path": "/x"}}})
    assert filled["status"] == {"phase": "Pending"}
    assert filled["spec"] == {
        "hostPath": {"path": "/x", "type": ""}, "persistentVolumeReclaimPolicy": "Retain", "volumeMode": "Filesystem",
    }
    claim = apply_defaults(r.PERSISTENTVOLUMECLAIMS, {"spec": {}})
    assert claim == {"spec": {"volumeMode": "Filesystem"}, "status": {"phase": "Pending"}}


def test_a_storage_class_defaults_to_immediate_binding_and_deletion() -> None:
    filled = apply_defaults(r.STORAGECLASSES, {"provisioner": "x"})
    assert (filled["reclaimPolicy"], filled["volumeBindingMode"]) == ("Delete", "Immediate")
    kept = apply_defaults(r.STORAGECLASSES, {"provisioner": "x", "volumeBindingMode": "WaitForFirstConsumer"})
    assert kept["volumeBindingMode"] == "WaitForFirstConsumer"


def test_a_csi_driver_requires_attachment_by_default() -> None:
    spec = apply_defaults(r.CSIDRIVERS, {"spec": {"storageCapacity": True}})["spec"]
    assert spec["attachRequired"] is True and spec["storageCapacity"] is True
    assert spec["volumeLifecycleModes"] == ["Persistent"] and spec["fsGroupPolicy"] == "ReadWriteOnceWithFSType"


@pytest.mark.parametrize(
    ("resource", "change", "complaint"),
    [
        (r.PERSISTENTVOLUMES, lambda d: d["spec"].pop("accessModes"), "spec.accessModes: Required value"),
        (r.PERSISTENTVOLUMES, lambda d: d["spec"].update(capacity={}), "spec.capacity: Required value"),
        (
            r.PERSISTENTVOLUMES, lambda d: d["spec"].update(capacity={"storage": "0"}),
            'spec.capacity[storage]: Invalid value: "0": must be greater than zero',
        ),
        (r.PERSISTENTVOLUMES, lambda d: d["spec"].pop("hostPath"), "spec: Required value: must specify a volume type"),
        (
            r.PERSISTENTVOLUMES, lambda d: d["spec"].update(nfs={"server": "a", "path": "/"}),
            "spec.nfs: Forbidden: may not specify more than 1 volume type",
        ),
        (
            r.PERSISTENTVOLUMES, lambda d: (d["spec"].pop("hostPath"), d["spec"].update(local={"path": "/mnt"})),
            "spec.nodeAffinity: Required value: Local volume requires node affinity",
        ),
        (
            r.PERSISTENTVOLUMES, lambda d: d["spec"].update(persistentVolumeReclaimPolicy="Keep"),
            'Unsupported value: "Keep": supported values: "Delete", "Recycle", "Retain"',
        ),
        (
            r.PERSISTENTVOLUMECLAIMS, lambda d: d["spec"].pop("accessModes"),
            "spec.accessModes: Required value: at least 1 access mode is required",
        ),
        (
            r.PERSISTENTVOLUMECLAIMS, lambda d: d["spec"].update(accessModes=["RWO"]),
            'spec.accessModes: Unsupported value: "RWO": supported values: "ReadOnlyMany", "ReadWriteMany", '
            '"ReadWriteOnce", "ReadWriteOncePod"',
        ),
        (
            r.PERSISTENTVOLUMECLAIMS, lambda d: d["spec"].update(accessModes=["ReadWriteOncePod", "ReadWriteOnce"]),
            "spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes",
        ),
        (r.PERSISTENTVOLUMECLAIMS, lambda d: d["spec"].pop("resources"), "spec.resources[storage]: Required value"),
        (
            r.PERSISTENTVOLUMECLAIMS, lambda d: d["spec"].update(volumeMode="Tape"),
            'spec.volumeMode: Unsupported value: "Tape": supported values: "Block", "Filesystem"',
        ),
        (
            r.PERSISTENTVOLUMECLAIMS, lambda d: d["spec"].update(dataSource={"kind": "VolumeSnapshot", "name": "s"}),
            "must be 'PersistentVolumeClaim' when referencing the default apiGroup",
        ),
        (r.STORAGECLASSES, lambda d: d.pop("provisioner"), "provisioner: Required value"),
        (
            r.STORAGECLASSES, lambda d: d.update(volumeBindingMode="Later"),
            'volumeBindingMode: Unsupported value: "Later": supported values: "Immediate", "WaitForFirstConsumer"',
        ),
        (
            r.STORAGECLASSES,
            lambda d: d.update(allowedTopologies=[{"matchLabelExpressions": [{"key": "zone", "values": []}]}]),
            "allowedTopologies[0].matchLabelExpressions[0].values: Required value",
        ),
        (
            r.CSINODES, lambda d: d["spec"]["drivers"].append(d["spec"]["drivers"][0]),
            'spec.drivers[1].name: Duplicate value: "csi.example.com"',
        ),
        (r.CSISTORAGECAPACITIES, lambda d: d.pop("storageClassName"), 'storageClassName: Invalid value: ""'),
        (r.VOLUMEATTACHMENTS, lambda d: d["spec"].update(attacher=""), "spec.attacher: Required value"),
    ],
)
def test_validation_errors_use_kubernetes_messages(resource: r.Resource, change: Change, complaint: str) -> None:
    assert complaint in "\n".join(problems(resource, change))


def update(resource: r.Resource, change: Change, before: Change = lambda d: None) -> list[str]:
    old = specimen(resource, before)
    return [str(cause) for cause in validate_update(resource, specimen(resource, before, change), old)]


def test_only_volume_name_and_a_larger_request_of_a_claim_can_change() -> None:
    def bound(document: dict[str, Any]) -> None:
        document["spec"]["volumeName"] = "pv"
        document["status"] = {"phase": "Bound", "capacity": {"storage": "1Gi"}}

    def ask(amount: str) -> Change:
        return lambda d: d["spec"].update(resources={"requests": {"storage": amount}})

    refusal = (
        "spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName "
        "for bound claims"
    )
    assert update(r.PERSISTENTVOLUMECLAIMS, lambda d: d["spec"].update(volumeName="pv")) == []
    (moved,) = update(r.PERSISTENTVOLUMECLAIMS, lambda d: d["spec"].update(volumeName="other"), bound)
    assert moved.startswith(f"{refusal}\n") and '- "VolumeName": "pv",\n+ "VolumeName": "other",\n' in moved
    (grown,) = update(r.PERSISTENTVOLUMECLAIMS, ask("2Gi"))
    assert grown.startswith(f"{refusal}\n") and '-   "storage": "1Gi"\n+   "storage": "2Gi"\n' in grown
    assert update(r.PERSISTENTVOLUMECLAIMS, ask("2Gi"), bound) == []
    assert update(r.PERSISTENTVOLUMECLAIMS, ask("1Mi"), bound) == [
        "spec.resources.requests.storage: Forbidden: field can not be less than status.capacity"
    ]


def test_the_source_of_a_volume_is_immutable() -> None:
    moved = update(r.PERSISTENTVOLUMES, lambda d: d["spec"].update(hostPath={"path": "/other", "type": ""}))
    assert moved == [
        "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n"
        '@@ -2,7 +2,7 @@\n  "GCEPersistentDisk": null,\n  "AWSElasticBlockStore": null,\n  "HostPath": {\n'
        '-  "Path": "/data",\n+  "Path": "/other",\n   "Type": ""\n  },\n  "Glusterfs": null,\n'
    ]
    assert update(r.PERSISTENTVOLUMES, lambda d: d["spec"].update(claimRef={"name": "a"})) == []


def test_the_provisioner_and_binding_mode_of_a_class_are_immutable() -> None:
    assert update(r.STORAGECLASSES, lambda d: d.update(provisioner="other")) == [
        'provisioner: Invalid value: "other": field is immutable'
    ]
    assert update(r.STORAGECLASSES, lambda d: d.update(volumeBindingMode="WaitForFirstConsumer")) == [
        'volumeBindingMode: Invalid value: "WaitForFirstConsumer": field is immutable'
    ]
    assert update(r.STORAGECLASSES, lambda d: d.update(allowVolumeExpansion=True)) == []


def test_the_old_annotation_can_still_name_a_storage_class() -> None:
    old = {"metadata": {"annotations": {"volume.beta.kubernetes.io/storage-class": "gold"}}, "spec": {}}
    assert class_of(old) == "gold"
    assert class_of({"metadata": {}, "spec": {"storageClassName": "silver"}}) == "silver"
    assert class_of({"metadata": {}, "spec": {}}) == ""


def test_claims_and_volumes_are_printed_like_kubectl() -> None:
    bound = named(
        "data", spec={"volumeName": "pv-1", "storageClassName": "fast", "volumeMode": "Filesystem"},
        status={"phase": "Bound", "capacity": {"storage": "2Gi"}, "accessModes": ["ReadWriteMany", "ReadWriteOnce"]},
    )
    waiting = named("logs", spec={"storageClassName": "fast"}, status={"phase": "Pending"})
    assert (
        printed(r.PERSISTENTVOLUMECLAIMS, bound, waiting, wide=True)
        == """
NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE     VOLUMEMODE
data   Bound     pv-1     2Gi        RWO,RWX        fast           <unset>                 3m12s   Filesystem
logs   Pending                                      fast           <unset>                 3m12s   <unset>
"""
    )
    volume = named(
        "pv-1", status={"phase": "Bound"},
        spec={
            "capacity": {"storage": "2Gi"}, "accessModes": ["ReadWriteOncePod"], "storageClassName": "fast",
            "persistentVolumeReclaimPolicy": "Delete", "claimRef": {"namespace": "demo", "name": "data"},
        },
    )
    assert (
        printed(r.PERSISTENTVOLUMES, volume)
        == """
NAME   CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS   CLAIM       STORAGECLASS   VOLUMEATTRIBUTESCLASS   REASON   AGE
pv-1   2Gi        RWOP           Delete           Bound    demo/data   fast           <unset>                          3m12s
"""  # noqa: E501
    )


def test_classes_and_drivers_are_printed_like_kubectl() -> None:
    fast = named("fast", provisioner="csi.example.com", volumeBindingMode="WaitForFirstConsumer")
    fast["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
    assert (
        printed(r.STORAGECLASSES, fast)
        == """
NAME             PROVISIONER       RECLAIMPOLICY   VOLUMEBINDINGMODE      ALLOWVOLUMEEXPANSION   AGE
fast (default)   csi.example.com   Delete          WaitForFirstConsumer   False                  3m12s
"""
    )
    driver = named("csi.example.com", spec={"storageCapacity": True, "volumeLifecycleModes": ["Persistent"]})
    assert printed(r.CSIDRIVERS, driver).splitlines()[2].split() == [
        "csi.example.com", "True", "False", "True", "<unset>", "False", "Persistent", "3m12s",
    ]
    node = named("worker-1", spec={"drivers": [{"name": "csi.example.com", "nodeID": "a"}]})
    assert printed(r.CSINODES, node).splitlines()[2].split() == ["worker-1", "1", "3m12s"]


VOLUME = {"kind": "Import", "name": "a", "apiGroup": "example.com"}
CLAIM = {"kind": "PersistentVolumeClaim", "name": "b"}


@pytest.mark.parametrize(("given", "stored"), [
    ({"dataSource": CLAIM}, {"dataSource": CLAIM, "dataSourceRef": CLAIM}),
    ({"dataSource": VOLUME}, {}),
    ({"dataSourceRef": VOLUME}, {"dataSource": VOLUME, "dataSourceRef": VOLUME}),
    ({"dataSource": VOLUME, "dataSourceRef": CLAIM}, {"dataSource": VOLUME, "dataSourceRef": CLAIM}),
    ({"dataSourceRef": {**CLAIM, "namespace": "other"}}, {}),
])
def test_both_forms_of_a_data_source_say_the_same(given: dict[str, Any], stored: dict[str, Any]) -> None:
    kind = r.PERSISTENTVOLUMECLAIMS
    claim = kind.strategy(kind).prepare_for_create({"metadata": {"name": "a"}, "spec": given})
    assert claim["spec"] == stored
