"""The rules for each kind of volume, each with a volume that breaks it (`validateVolumeSource` of Kubernetes)."""

from typing import Any

import pytest
from test_machinery_validation_references import wrong

from orrery.machinery.resources import PERSISTENTVOLUMES, PODS

Object = dict[str, Any]
DISK = {"diskName": "d", "diskURI": "https://a.example.com/d.vhd"}


def volume(**source: Any) -> list[str]:
    """The invalid fields of a Pod's volume."""
    spec = {"containers": [{"name": "c", "image": "i"}], "serviceAccountName": "a"}
    found = wrong(PODS, {"spec": {**spec, "volumes": [{"name": "v", **source}]}})
    return [field.removeprefix("spec.volumes[0].") for field in found]


@pytest.mark.parametrize(("source", "fields"), [
    ({"emptyDir": {"sizeLimit": "-1"}}, ["emptyDir.sizeLimit"]),
    ({"hostPath": {"path": "/a", "type": "Folder"}}, ["hostPath.type"]),
    ({"gcePersistentDisk": {"pdName": "d", "partition": 256}}, ["persistentDisk.partition"]),
    ({"awsElasticBlockStore": {"volumeID": "v", "partition": -1}}, ["awsElasticBlockStore.partition"]),
    ({"azureDisk": {**DISK, "cachingMode": "Some"}}, ["azureDisk.cachingMode"]),
    ({"azureDisk": {**DISK, "kind": "Managed"}}, ["azureDisk.diskURI"]),
    ({"iscsi": {"targetPortal": "10.0.0.1", "iqn": "iqn.2001-04.com.example:disk", "lun": 300}}, ["iscsi.lun"]),
    ({"iscsi": {"targetPortal": "10.0.0.1", "iqn": "disk", "lun": 0}}, ["iscsi.iqn"]),
    ({"fc": {"targetWWNs": ["a"], "wwids": ["b"], "lun": 1}}, ["fc.targetWWNs"]),
    ({"nfs": {"server": "s", "path": "a"}}, ["nfs.path"]),
    ({"flocker": {"datasetName": "a", "datasetUUID": "b"}}, ["flocker"]),
    ({"flexVolume": {"driver": "d", "options": {"storage.K8s.io/a": "b"}}}, ["flexVolume.options[storage.K8s.io/a]"]),
    ({"storageos": {"volumeName": "A"}}, ["storageos.volumeName"]),
    ({"csi": {"driver": "a_b"}}, ["csi.driver"]),
    ({"csi": {"driver": "a.example.com", "nodePublishSecretRef": {}}}, ["csi.nodePublishSecretRef.name"]),
    ({"image": {"reference": "a", "pullPolicy": "Sometimes"}}, ["image.pullPolicy"]),
    ({"downwardAPI": {"items": [{"path": "a", "resourceFieldRef": {"resource": "limits.cpu"}}]}},
     ["downwardAPI.resourceFieldRef.containerName"]),
    ({"downwardAPI": {"items": [{"path": "a", "resourceFieldRef": {
        "containerName": "c", "resource": "limits.memory", "divisor": "2Mi"}}]}},
     ["downwardAPI.resourceFieldRef.divisor"]),
])
def test_a_volume_is_refused(source: Object, fields: list[str]) -> None:
    assert volume(**source) == fields


@pytest.mark.parametrize(("parts", "fields"), [
    ([{"serviceAccountToken": {"path": "t", "expirationSeconds": 599}}],
     ["projected.sources[0].serviceAccountToken.expirationSeconds"]),
    ([{"serviceAccountToken": {"path": "/t"}}], ["projected.path"]),
    ([{"clusterTrustBundle": {"path": "ca.pem"}}], ["projected.sources[0].clusterTrustBundle"]),
    ([{"clusterTrustBundle": {"path": "ca.pem", "signerName": "a"}}],
     ["projected.sources[0].clusterTrustBundle.signerName"]),
    ([{"podCertificate": {"signerName": "example.com/a", "keyType": "RSA1024", "keyPath": "k"}}],
     ["projected.sources[0].podCertificate.keyType"]),
    ([{"configMap": {"name": "a", "items": [{"key": "k", "path": "f"}]}},
      {"secret": {"name": "b", "items": [{"key": "k", "path": "f"}]}}], ["projected"]),
])
def test_a_projected_volume_is_refused(parts: list[Object], fields: list[str]) -> None:
    assert volume(projected={"sources": parts}) == fields


def test_the_volume_of_a_service_account_is_valid() -> None:
    namespace = {"path": "namespace", "fieldRef": {"fieldPath": "metadata.namespace"}}
    authority = {"name": "kube-root-ca.crt", "items": [{"key": "ca.crt", "path": "ca.crt"}]}
    token = {"path": "token", "expirationSeconds": 3607}
    parts = [{"serviceAccountToken": token}, {"configMap": authority}, {"downwardAPI": {"items": [namespace]}}]
    assert volume(projected={"defaultMode": 420, "sources": parts}) == []


@pytest.mark.parametrize(("source", "fields"), [
    ({"csi": {"driver": "a.example.com"}}, ["csi.volumeHandle"]),
    ({"csi": {"driver": "a.example.com", "volumeHandle": "v", "nodeExpandSecretRef": {"name": "s"}}},
     ["csi.nodeExpandSecretRef.namespace"]),
    ({"cinder": {"volumeID": "v", "secretRef": {"name": "s"}}}, ["cinder.secretRef.namespace"]),
    ({"azureFile": {"secretName": "s", "shareName": "a", "secretNamespace": ""}}, ["azureFile.secretNamespace"]),
    ({"nfs": {"server": "s"}}, ["nfs.path", "nfs.path"]),
    ({"hostPath": {"path": "/data", "type": "DirectoryOrCreate"}}, []),
])
def test_a_persistent_volume_needs_a_complete_source(source: Object, fields: list[str]) -> None:
    spec = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], **source}
    assert [field.removeprefix("spec.") for field in wrong(PERSISTENTVOLUMES, {"spec": spec})] == fields
