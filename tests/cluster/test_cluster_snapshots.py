"""Snapshots and clones of volumes, with their events. Source: kubernetes-csi/external-snapshotter."""

from itertools import pairwise
from typing import Any

import pytest
import yaml
from test_cluster_storage import EXAMPLE, Lab, Object, _log, _writer, a_claim

from orrery.kernel import SECOND
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resources import CLUSTERROLES, EVENTS, PERSISTENTVOLUMECLAIMS, PODS, Resource
from orrery.machinery.storage.snapshots import VOLUMESNAPSHOTCLASSES, VOLUMESNAPSHOTCONTENTS, VOLUMESNAPSHOTS
from orrery.machinery.wire import StatusError

OF_SOURCE = {"persistentVolumeClaimName": "source"}


@pytest.fixture(scope="module")
def lab() -> Lab:
    """A cluster that can take snapshots, with a claim whose volume has a file."""
    lab = Lab()
    lab.make(*yaml.safe_load_all((EXAMPLE.parent / "snapshots.yaml").read_text()))
    lab.run(20)
    lab.create(VOLUMESNAPSHOTCLASSES, yaml.safe_load((EXAMPLE.parent / "snapshot-class.yaml").read_text()))
    lab.make(a_claim("source"), _writer("before", "source", "echo old > /data/file"))
    lab.until(lambda: lab.phase("before") == "Succeeded")
    return lab


def _event(lab: Lab, name: str, reason: str) -> str:
    lab.until(lambda: reason in lab.events_of(name), 40)
    return lab.events_of(name)[reason]


def _change(lab: Lab, kind: Resource, name: str, patch: Object) -> None:
    lab.ask(lambda api: api.patch(kind, name, patch, "default" if kind is VOLUMESNAPSHOTS else ""))


def _content(lab: Lab, name: str, snapshot: str, source: Object) -> None:
    spec = {"driver": "csi.orrery.dev", "deletionPolicy": "Retain", "source": source,
            "volumeSnapshotRef": {"name": snapshot, "namespace": "default"}}
    lab.create(VOLUMESNAPSHOTCONTENTS, {"metadata": {"name": name}, "spec": spec})


def _handle_of(lab: Lab, name: str) -> Object:
    """Takes a snapshot, and returns it as the source of another content."""
    _snapshot(lab, name, OF_SOURCE)
    content = lab.get(VOLUMESNAPSHOTCONTENTS, _until_ready(lab, name)["status"]["boundVolumeSnapshotContentName"])
    return {"snapshotHandle": content["status"]["snapshotHandle"]}


def _snapshot(lab: Lab, name: str, source: Object, **spec: Any) -> None:
    metadata = {"name": name, "namespace": "default"}
    lab.create(VOLUMESNAPSHOTS, {"metadata": metadata, "spec": {"source": source, **spec}})


def _until_ready(lab: Lab, name: str) -> Object:
    lab.until(lambda: dig(lab.get(VOLUMESNAPSHOTS, name, "default"), "status", "readyToUse"))
    return lab.get(VOLUMESNAPSHOTS, name, "default")


@pytest.mark.integration
def test_a_snapshot_becomes_a_new_volume_with_the_old_data(lab: Lab) -> None:
    _snapshot(lab, "monday", {"persistentVolumeClaimName": "source"})
    ready = _until_ready(lab, "monday")
    assert ready["status"]["restoreSize"] == "1Gi" and ready["spec"]["volumeSnapshotClassName"] == "usual"
    assert list(lab.events_of("monday")) == ["CreatingSnapshot", "SnapshotCreated", "SnapshotReady"]
    lab.until(lambda: lab.claim("source")["metadata"]["finalizers"] == ["kubernetes.io/pvc-protection"])
    lab.make(_writer("later", "source", "echo new > /data/file"))
    lab.until(lambda: lab.phase("later") == "Succeeded")
    origin = {"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "monday"}
    lab.make(a_claim("small", size="500Mi", dataSource=origin), _writer("never", "small", "true"))
    lab.until(lambda: "ProvisioningFailed" in lab.events_of("small"))
    assert "524288000 is less than the size 1073741824 for the source" in lab.events_of("small")["ProvisioningFailed"]
    lab.ask(lambda api: api.delete(PODS, "never", "default"))
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMECLAIMS, "small", "default"))
    lab.make(a_claim("restored", dataSource=origin), _writer("after", "restored", "cat /data/file"))
    lab.until(lambda: lab.phase("after") == "Succeeded")
    assert _log(lab, "after") == "old\n"
    lab.ask(lambda api: api.delete(VOLUMESNAPSHOTS, "monday", "default"))
    lab.until(lambda: not lab.objects(VOLUMESNAPSHOTCONTENTS) and not lab.objects(VOLUMESNAPSHOTS, "default"))
    assert {*lab.actions_of("csi-snapshotter")} == {
        "asked the driver to take a snapshot", "asked the driver to delete the snapshot",
    }
    assert "asked the driver to detach the volume" in lab.actions_of("csi-attacher")


def test_a_snapshot_that_exists_can_be_imported(lab: Lab) -> None:
    keeps = {"metadata": {"name": "keeps"}, "driver": "csi.orrery.dev", "deletionPolicy": "Retain"}
    lab.create(VOLUMESNAPSHOTCLASSES, keeps)
    _snapshot(lab, "first", {"persistentVolumeClaimName": "source"}, volumeSnapshotClassName="keeps")
    name = _until_ready(lab, "first")["status"]["boundVolumeSnapshotContentName"]
    handle = lab.get(VOLUMESNAPSHOTCONTENTS, name)["status"]["snapshotHandle"]
    lab.ask(lambda api: api.delete(VOLUMESNAPSHOTS, "first", "default"))
    lab.until(lambda: not lab.objects(VOLUMESNAPSHOTS, "default"))
    assert [name_of(one) for one in lab.objects(VOLUMESNAPSHOTCONTENTS)] == [name]
    _snapshot(lab, "again", {"volumeSnapshotContentName": "imported"})
    lab.until(lambda: "SnapshotContentMissing" in lab.events_of("again"))
    spec = {"driver": "csi.orrery.dev", "deletionPolicy": "Delete", "source": {"snapshotHandle": handle},
            "volumeSnapshotRef": {"name": "again", "namespace": "default"}}
    lab.create(VOLUMESNAPSHOTCONTENTS, {"metadata": {"name": "imported"}, "spec": spec})
    ready = _until_ready(lab, "again")
    assert ready["status"]["boundVolumeSnapshotContentName"] == "imported" and "error" not in ready["status"]


def test_a_content_is_kept_until_its_snapshot_is_deleted(lab: Lab) -> None:
    _snapshot(lab, "needed", {"persistentVolumeClaimName": "source"})
    name = _until_ready(lab, "needed")["status"]["boundVolumeSnapshotContentName"]
    lab.ask(lambda api: api.delete(VOLUMESNAPSHOTCONTENTS, name))
    lab.run(3)
    assert "deletionTimestamp" in lab.get(VOLUMESNAPSHOTCONTENTS, name)["metadata"]
    assert lab.get(VOLUMESNAPSHOTS, "needed", "default")["status"]["readyToUse"]
    lab.ask(lambda api: api.delete(VOLUMESNAPSHOTS, "needed", "default"))
    lab.until(lambda: name not in map(name_of, lab.objects(VOLUMESNAPSHOTCONTENTS)), 10)
    lab.until(lambda: "needed" not in map(name_of, lab.objects(VOLUMESNAPSHOTS, "default")), 10)


def test_a_snapshot_says_why_it_cannot_be_taken(lab: Lab) -> None:
    _snapshot(lab, "odd", {"persistentVolumeClaimName": "source"}, volumeSnapshotClassName="none")
    _snapshot(lab, "lost", {"persistentVolumeClaimName": "nobody"}, volumeSnapshotClassName="usual")
    lab.until(lambda: {"GetSnapshotClassFailed"} <= {*lab.events_of("odd")})
    status = lab.get(VOLUMESNAPSHOTS, "odd", "default")["status"]
    assert "readyToUse" not in status and status["error"]["message"].endswith('"none" not found')
    lab.until(lambda: "SnapshotContentCreationFailed" in lab.events_of("lost"))
    assert "cannot get claim from snapshot" in lab.events_of("lost")["SnapshotContentCreationFailed"]
    _handle_of(lab, "fine")
    assert len(lab.claim("source")["metadata"]["finalizers"]) == 2, "the failed snapshot still needs the claim"
    lab.ask(lambda api: api.delete(VOLUMESNAPSHOTS, "odd", "default"))
    lab.until(lambda: "odd" not in map(name_of, lab.objects(VOLUMESNAPSHOTS, "default")), 5)
    _handle_of(lab, "last")
    lab.until(lambda: len(lab.claim("source")["metadata"]["finalizers"]) == 1, 5)


def test_a_snapshot_that_fails_is_tried_again_after_growing_delays(lab: Lab) -> None:
    tries: list[int] = []
    lab.kernel.trace.subscribe(lambda event: tries.append(lab.kernel.now_ns) if event.TYPE == "WorkChanged" and (
        event.key, event.change) == ("default/orphan", "taken") else None)
    _snapshot(lab, "orphan", {"persistentVolumeClaimName": "nobody"})
    assert "failed to retrieve PVC nobody" in _event(lab, "orphan", "SetDefaultSnapshotClassFailed")
    lab.run(30)
    assert [round((after - before) / SECOND) for before, after in pairwise(tries)][-3:] == [4, 8, 16]


@pytest.mark.integration
def test_contents_that_do_not_fit_their_snapshots(lab: Lab) -> None:
    with pytest.raises(StatusError, match="exactly one of volumeSnapshotContentName and persistentVolumeClaimName"):
        _snapshot(lab, "nothing", {})
    _snapshot(lab, "blank", {"persistentVolumeClaimName": ""})
    assert _event(lab, "blank", "SnapshotValidationError").startswith("Exactly one of PersistentVolumeClaimName and")
    _content(lab, "blank-content", "none", {"volumeHandle": ""})
    assert _event(lab, "blank-content", "ContentValidationError").startswith("Exactly one of VolumeHandle and")
    for name, snapshot, source in (
        ("dynamic", "mismatch", {"volumeHandle": "vol-1"}), ("unknown", "unlisted", {"snapshotHandle": "snap-0"}),
        ("given", "rightful", _handle_of(lab, "original")),
    ):
        _content(lab, name, snapshot, source)
        _snapshot(lab, snapshot, {"volumeSnapshotContentName": name})
    _snapshot(lab, "thief", {"volumeSnapshotContentName": "given"})
    assert _event(lab, "mismatch", "SnapshotContentMismatch") == (
        "VolumeSnapshotContent is dynamically provisioned while expecting a pre-provisioned one")
    assert "can not find snapshot" in _event(lab, "unknown", "SnapshotContentCheckandUpdateFailed")
    other = "VolumeSnapshotContent [given] is bound to a different snapshot"
    assert _event(lab, "thief", "SnapshotContentMisbound") == other
    assert _event(lab, "thief", "SnapshotFinalizerError") == f"Failed to check and update snapshot: {other}"
    _until_ready(lab, "rightful")
    _change(lab, VOLUMESNAPSHOTCONTENTS, "given", {"spec": {"volumeSnapshotRef": {"uid": None}}})
    assert _event(lab, "rightful", "SnapshotMisbound").endswith("is not bound to the VolumeSnapshot correctly")
    _until_ready(lab, "rightful")


@pytest.mark.integration
def test_a_claim_waits_for_its_source_and_keeps_its_mode(lab: Lab) -> None:
    origin = {"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "late"}
    clone = {"kind": "PersistentVolumeClaim", "name": "source"}
    lab.make({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "now"},
              "provisioner": "csi.orrery.dev"})
    lab.make(a_claim("early", dataSource=origin, storageClassName="now"),
             a_claim("raw", dataSource=origin, storageClassName="now", volumeMode="Block"),
             a_claim("tiny", "1Mi", dataSource=clone, storageClassName="now"),
             a_claim("clone", dataSource=clone), _writer("cloned", "clone", "ls /data"))
    assert "requested 1048576 but source is 1073741824" in _event(lab, "tiny", "ProvisioningFailed")
    assert '"late" not found' in _event(lab, "early", "ProvisioningFailed")
    _snapshot(lab, "late", OF_SOURCE)
    lab.until(lambda: lab.claim("early")["status"]["phase"] == "Bound", 20)
    lab.until(lambda: "modifies the mode of the source volume" in lab.events_of("raw")["ProvisioningFailed"], 20)
    lab.until(lambda: lab.phase("cloned") == "Succeeded")
    assert _log(lab, "cloned") == "file\n"
    lab.ask(lambda api: api.delete(VOLUMESNAPSHOTS, "late", "default"))
    assert _event(lab, "late", "SnapshotDeletePending") == "Snapshot is being used to restore a PVC"


@pytest.mark.integration
def test_a_driver_that_is_gone_and_a_claim_that_cannot_be_released(lab: Lab) -> None:
    def contents_events() -> set[str]:
        return {each["reason"] for each in lab.objects(EVENTS, "default") if name_of(each).startswith("snapcontent-")}

    _handle_of(lab, "doomed")
    pod = next(each for each in lab.objects(PODS, "kube-system") if name_of(each).startswith("snapshots-"))
    host = lab.kernel.hosts[pod["spec"]["nodeName"]]
    driver = host.processes[f"{name_of(pod)}.csi-driver"]
    lab.fault("hang-process", component=driver.id)
    lab.ask(lambda api: api.delete(VOLUMESNAPSHOTS, "doomed", "default"))
    _snapshot(lab, "unlucky", OF_SOURCE)
    lab.until(lambda: contents_events() >= {"SnapshotCreationFailed", "SnapshotDeleteError"}, 30)
    rules = lab.get(CLUSTERROLES, "snapshots")["rules"]
    _change(lab, CLUSTERROLES, "snapshots", {"rules": [rules[0], {**rules[1], "verbs": ["list", "watch"]}, *rules[2:]]})
    driver.crash()
    assert _event(lab, "unlucky", "ErrorPVCFinalizer") == "Error check and remove PVC Finalizer for VolumeSnapshot"
    _change(lab, CLUSTERROLES, "snapshots", {"rules": rules})


@pytest.mark.parametrize(("denied", "reason", "message"), [
    ("create volumesnapshotcontents", "CreateSnapshotContentFailed", "Error creating volume snapshot content object"),
    ("update volumesnapshotcontents", "SnapshotBindFailed", "Snapshot failed to bind VolumeSnapshotContent, "),
    ("update volumesnapshots/status", "SnapshotStatusUpdateFailed", "Snapshot status update failed, "),
    ("update volumesnapshots", "SnapshotFinalizerError", "Failed to check and update snapshot: "),
    ("delete volumesnapshotcontents", "SnapshotContentObjectDeleteError", "Failed to delete snapshot content API"),
])
def test_a_write_that_is_denied_is_an_event(lab: Lab, denied: str, reason: str, message: str) -> None:
    name, rules = reason.lower(), lab.get(CLUSTERROLES, "snapshots")["rules"]
    kinds = [f"volumesnapshot{end}" for end in ("s", "s/status", "contents", "contents/status", "classes")]
    fewer = [{**rules[-1], "resources": [kind], "verbs": [verb]}
             for kind in kinds for verb in rules[-1]["verbs"] if f"{verb} {kind}" != denied]
    _change(lab, CLUSTERROLES, "snapshots", {"rules": [*rules[:-1], *fewer]})
    lab.run(1)
    if reason == "SnapshotBindFailed":
        _content(lab, f"for-{name}", name, {"snapshotHandle": "snap-0"})
        _snapshot(lab, name, {"volumeSnapshotContentName": f"for-{name}"})
    else:
        _snapshot(lab, name, OF_SOURCE, volumeSnapshotClassName="usual")
    if denied.startswith("delete"):
        _until_ready(lab, name)
        lab.ask(lambda api: api.delete(VOLUMESNAPSHOTS, name, "default"))
    assert _event(lab, name, reason).startswith(message)
    _change(lab, CLUSTERROLES, "snapshots", {"rules": rules})


def test_the_provisioner_reports_that_it_removed_a_selected_node(lab: Lab) -> None:
    seen: list[Any] = []
    lab.kernel.trace.subscribe(lambda event: seen.append(event) if event.TYPE == "Reconciled" else None)
    claim = a_claim("astray")
    claim["metadata"]["annotations"] = {"volume.kubernetes.io/selected-node": "gone"}
    lab.make(claim)
    assert 'node "gone" not found' in _event(lab, "astray", "ProvisioningFailed")
    lab.run(1)
    assert "no volume can be created for gone" in [one.difference for one in seen if one.key == "default/astray"]
