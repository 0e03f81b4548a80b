"""Cloud disks of in-tree plugins are left to CSI drivers, and the example driver can stand in for any driver."""

from pathlib import Path
from typing import Any

import kube
import pytest
import yaml
from apart import booted
from test_cluster_storage_servers import Lab, small_lab

from orrery.machinery.objects import dig, name_of, node_name_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS, VOLUMEATTACHMENTS
from orrery.machinery.storage.csi_migration import IN_TREE, InTreePlugin, csi_of, disk_of, in_tree_source
from orrery.machinery.validation.volume_sources import of_volume

EXAMPLE = (Path(__file__).parents[2] / "examples/storage.yaml").read_text()
EBS, GCE = "ebs.csi.aws.com", "pd.csi.storage.gke.io"


def install(lab: Lab, driver: str, flag: str = "--default-fstype=ext4") -> None:
    lab.make(*yaml.safe_load_all(EXAMPLE.replace("csi.orrery.dev", driver).replace("--default-fstype=ext4", flag)))


def provisioned(lab: Lab, provisioner: str, **more: Any) -> tuple[Any, Any]:
    """The volume that a class makes for a Pod, which writes a file there; and the Pod."""
    size = {"requests": {"storage": "1Gi"}}
    wanted = {"storageClassName": "cloud", "accessModes": ["ReadWriteOnce"], "resources": size}
    main = kube.container(image="busybox", command=["sh", "-c", "echo kept > /data/file; sleep inf"],
                          volumeMounts=[{"name": "data", "mountPath": "/data"}])
    lab.make(
        {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "cloud"},
         "provisioner": provisioner, **more},
        kube.thing("PersistentVolumeClaim", "data", spec=wanted),
        kube.pod("writer", main, terminationGracePeriodSeconds=1,
                 volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]),
    )
    lab.output("writer", 120)
    return lab.objects(PERSISTENTVOLUMES)[0], lab.ask(lambda api: api.get(PODS, "writer", "default"))


def reach(volume: Any) -> Any:
    expression = volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0]
    return expression["key"], expression["values"]


@pytest.mark.parametrize("plugin", IN_TREE, ids=lambda plugin: plugin.field)
def test_a_provisioned_volume_is_valid_and_leads_back_to_its_disk(plugin: InTreePlugin) -> None:
    spec = in_tree_source(plugin, {"volumeHandle": "vol-1", "fsType": "xfs"}, {})
    csi = csi_of({"metadata": {"name": "pv"}, "spec": spec})
    assert (csi["driver"], disk_of(csi["volumeHandle"]), of_volume(spec, "")) == (plugin.driver, "vol-1", [])


@pytest.mark.integration
def test_a_disk_in_a_pod_waits_for_its_driver_and_is_on_one_node_at_a_time() -> None:
    lab = booted(small_lab)
    lab.start("first", 1, {"awsElasticBlockStore": {"volumeID": "aws://zone-a/vol-7"}}, "echo kept > file")
    lab.run(125)
    assert lab.events("first") == (
        f'AttachVolume.Attach failed for volume "{EBS}-vol-7" : timed out waiting for external-attacher of {EBS} CSI '
        "driver to attach volume vol-7"
    )
    assert dig(lab.objects(VOLUMEATTACHMENTS)[0], "spec", "source", "inlineVolumeSpec", "csi", "driver") == EBS
    install(lab, EBS)
    lab.output("first")
    marks = {"pv.kubernetes.io/provisioned-by": "kubernetes.io/aws-ebs"}
    claim = lab.claim("old", {"awsElasticBlockStore": {"volumeID": "vol-7"}}, annotations=marks)
    lab.start("second", 2, claim, "cat file")
    lab.until(lambda: "Volume is already used by pod(s) first" in lab.events("second"), 20)
    lab.delete("first")
    assert lab.output("second") == "kept\n"
    assert lab.objects(PERSISTENTVOLUMES)[0]["metadata"]["annotations"]["pv.kubernetes.io/migrated-to"] == EBS
    lab.delete("second")
    lab.until(lambda: not lab.objects(VOLUMEATTACHMENTS), 30)
    zones = [{"matchLabelExpressions": [{"key": "topology.ebs.csi.aws.com/zone", "values": ["zone-b"]}]}]
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMECLAIMS, "old", "default"))
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMES, "old"))
    volume, pod = provisioned(lab, EBS, volumeBindingMode="WaitForFirstConsumer", allowedTopologies=zones)
    assert reach(volume) == ("topology.ebs.csi.aws.com/zone", ["zone-b"])
    assert node_name_of(pod) in ("worker-3", "worker-4")


@pytest.mark.integration
def test_the_driver_provisions_expands_and_deletes_for_a_class_of_its_plugin() -> None:
    lab = booted(small_lab)
    install(lab, GCE)
    volume, _ = provisioned(lab, "kubernetes.io/gce-pd", parameters={"Zone": "zone-b", "fsType": "xfs"},
                            allowVolumeExpansion=True)
    assert volume["metadata"]["annotations"] == {
        "pv.kubernetes.io/provisioned-by": "kubernetes.io/gce-pd", "pv.kubernetes.io/migrated-to": GCE,
    }
    assert (volume["spec"]["gcePersistentDisk"]["fsType"], reach(volume)) == (
        "xfs", ("topology.kubernetes.io/zone", ["zone-b"])
    )
    more = {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}
    lab.ask(lambda api: api.patch(PERSISTENTVOLUMECLAIMS, "data", more, "default", type="merge"))
    lab.until(lambda: lab.objects(PERSISTENTVOLUMECLAIMS)[0]["status"]["capacity"]["storage"] == "2Gi", 120, 2)
    (disk,) = lab.cluster.network_storage.values()
    assert (disk.capacity_bytes, disk["/file"]) == (2 << 30, "kept\n")
    lab.delete("writer")
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMECLAIMS, "data", "default"))
    lab.until(lambda: name_of(volume) not in map(name_of, lab.objects(PERSISTENTVOLUMES)), 60)
    assert not lab.cluster.network_storage


def test_the_provisioner_can_have_a_name_that_no_driver_may_have() -> None:
    lab = booted(small_lab)
    install(lab, "nfs.example.com", "--provisioner=example.com/nfs")
    volume, _ = provisioned(lab, "example.com/nfs")
    assert volume["spec"]["csi"]["driver"] == "nfs.example.com"
