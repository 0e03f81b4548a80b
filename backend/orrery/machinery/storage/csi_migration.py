"""Translates the volumes of in-tree plugins for cloud disks into those of the CSI drivers that have replaced them, and
back. Stored objects keep the in-tree form. Source: ``k8s.io/csi-translation-lib``.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from orrery.machinery.objects import Document, Object, dig, labels_of, name_of

MIGRATED_TO_ANNOTATION = "pv.kubernetes.io/migrated-to"
MIGRATED_PLUGINS_ANNOTATION = "storage.alpha.kubernetes.io/migrated-plugins"  # of a CSINode
ZONE, OLD_ZONE = "topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"
_AZURE_DISKS = "/subscriptions/orrery/resourceGroups/orrery/providers/Microsoft.Compute/disks/"


class InTreePlugin(NamedTuple):
    """``field``: its volume source, in which ``disk`` says which one it is. ``zone_key``: the label with which its
    driver names a node's zone."""

    name: str
    field: str
    disk: str
    driver: str
    zone_key: str = ZONE


IN_TREE = (
    InTreePlugin("kubernetes.io/aws-ebs", "awsElasticBlockStore", "volumeID", "ebs.csi.aws.com",
                 "topology.ebs.csi.aws.com/zone"),
    InTreePlugin("kubernetes.io/azure-disk", "azureDisk", "diskURI", "disk.csi.azure.com",
                 "topology.disk.csi.azure.com/zone"),
    InTreePlugin("kubernetes.io/azure-file", "azureFile", "shareName", "file.csi.azure.com"),
    InTreePlugin("kubernetes.io/cinder", "cinder", "volumeID", "cinder.csi.openstack.org",
                 "topology.cinder.csi.openstack.org/zone"),
    InTreePlugin("kubernetes.io/gce-pd", "gcePersistentDisk", "pdName", "pd.csi.storage.gke.io",
                 "topology.gke.io/zone"),
    InTreePlugin("kubernetes.io/portworx-volume", "portworxVolume", "volumeID", "pxd.portworx.com"),
    InTreePlugin("kubernetes.io/vsphere-volume", "vsphereVolume", "volumePath", "csi.vsphere.vmware.com",
                 "topology.csi.vmware.com/zone"),
)
BY_NAME = {plugin.name: plugin for plugin in IN_TREE}
_BY_FIELD = {plugin.field: plugin for plugin in IN_TREE}


def plugin_of(source: Object) -> InTreePlugin | None:
    """The plugin of a Pod's volume or of a PersistentVolume's spec, if it has been migrated."""
    return next((_BY_FIELD[field] for field in source if field in _BY_FIELD), None)


def driver_of(provisioner: str) -> str:
    """Who provisions for a StorageClass."""
    return BY_NAME[provisioner].driver if provisioner in BY_NAME else provisioner


def zone_key_of(driver: str) -> str:
    return next((plugin.zone_key for plugin in IN_TREE if plugin.driver == driver), ZONE)


def csi_of(volume: Object | None) -> Object:
    """The CSI source of a PersistentVolume, translated if necessary; empty if it has none."""
    source: Object = dig(as_csi(volume), "spec", "csi", default={}) if volume is not None else {}
    return source


def as_csi(volume: Object) -> Object:
    """A PersistentVolume as its driver gets it; unchanged unless its plugin has been migrated."""
    spec = volume.get("spec") or {}
    plugin = plugin_of(spec)
    if plugin is None:
        return volume
    source, modes = spec[plugin.field], spec.get("accessModes") or []
    attributes = {name.lower(): str(source[name]) for name in ("partition", "kind", "cachingMode") if source.get(name)}
    csi = {
        "driver": plugin.driver, "volumeHandle": _handle(plugin, source, volume), "fsType": source.get("fsType"),
        "readOnly": source.get("readOnly"), "volumeAttributes": attributes,
    }
    if plugin.field == "gcePersistentDisk" and modes != ["ReadOnlyMany"]:  # such a disk never had several writers
        modes = ["ReadWriteOnce"]
    rest = {field: value for field, value in spec.items() if field != plugin.field}
    return {**volume, "spec": {**rest, "accessModes": modes, "csi": {key: part for key, part in csi.items() if part}}}


def inline_as_csi(volume: Object) -> Object | None:
    """A PersistentVolume without a UID that stands for a cloud disk in a Pod's spec; None for other volumes."""
    plugin = plugin_of(volume)
    if plugin is None:
        return None
    source = volume[plugin.field]
    is_shared = plugin.field == "gcePersistentDisk" and source.get("readOnly")
    mode = "ReadWriteMany" if plugin.field == "azureFile" else "ReadOnlyMany" if is_shared else "ReadWriteOnce"
    name = f"{plugin.driver}-{str(source.get(plugin.disk)).rpartition('/')[2]}"
    return as_csi({"metadata": {"name": name}, "spec": {plugin.field: source, "accessModes": [mode]}})


def _handle(plugin: InTreePlugin, source: Object, volume: Object) -> str:
    disk, labels = str(source.get(plugin.disk)), labels_of(volume)
    match plugin.field:
        case "awsElasticBlockStore":  # also written as aws://ZONE/ID
            return disk.rpartition("/")[2] or disk
        case "gcePersistentDisk":
            first, several, _ = (labels.get(OLD_ZONE) or labels.get(ZONE) or "UNSPECIFIED").partition("__")
            place = f"regions/{first.rpartition('-')[0]}" if several else f"zones/{first}"
            return f"projects/UNSPECIFIED/{place}/disks/{disk}"
        case "azureFile":
            account = str(source.get("secretName")).removeprefix("azure-storage-account-").removesuffix("-secret")
            return f"#{account}#{disk}#{name_of(volume)}#{source.get('secretNamespace') or 'default'}"
    return disk


def disk_of(handle: str) -> str:
    """The disk that a handle means: those of Google and Azure also say where it is, in more than one way."""
    if handle.startswith(("projects/", "/subscriptions/")):
        return handle.rpartition("/")[2]
    return handle.split("#")[2] if handle.count("#") == 4 else handle


def in_tree_source(plugin: InTreePlugin, csi: Object, parameters: Mapping[str, str]) -> Document:
    """The source of a volume that a driver has created for a StorageClass of an in-tree plugin."""
    disk = csi["volumeHandle"]
    if plugin.field == "azureFile":
        secret = f"azure-storage-account-{parameters.get('storageaccount', 'orrery')}-secret"
        return {plugin.field: {"secretName": secret, "shareName": disk}}
    source = {"diskName": disk, "diskURI": _AZURE_DISKS + disk, "kind": "Managed"} if plugin.field == "azureDisk" else {
        plugin.disk: disk
    }
    return {plugin.field: source | ({"fsType": csi["fsType"]} if "fsType" in csi else {})}
