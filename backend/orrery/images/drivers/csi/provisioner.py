"""external-provisioner: creates and deletes volumes for claims whose class uses its driver.

It is not part of kube-controller-manager: a program in a container (``csi-provisioner``), deployed together with the
driver, which does the work (``ask``). A volume is created in the zone of the claim's node (a node without a zone keeps
it for itself), or in one of the zones that the class allows. Source: kubernetes-csi/external-provisioner,
pkg/controller, and sig-storage-lib-external-provisioner.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from orrery.client import ApiClient, LeaderElector
from orrery.controllers.common import reports
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.controller import Controller, Informers, cached
from orrery.images.drivers.csi.placement import in_tree_parameters, place
from orrery.kernel import MINUTE, SECOND, Process, RpcError, localized
from orrery.machinery import quantity
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_deleting,
    key_of,
    meta,
    name_of,
    namespace_of,
    uid_of,
)
from orrery.machinery.resources import (
    NODES,
    PERSISTENTVOLUMECLAIMS,
    PERSISTENTVOLUMES,
    STORAGECLASSES,
    VOLUMEATTACHMENTS,
    VOLUMEATTRIBUTESCLASSES,
)
from orrery.machinery.storage.csi_migration import (
    BY_NAME,
    MIGRATED_TO_ANNOTATION,
    ZONE,
    csi_of,
    driver_of,
    in_tree_source,
)
from orrery.machinery.storage.snapshots import ALLOW_MODE_CHANGE, VOLUMESNAPSHOTCONTENTS, VOLUMESNAPSHOTS
from orrery.machinery.storage.volumes import (
    PROVISIONED_BY_ANNOTATION,
    PROVISIONER_ANNOTATION,
    SELECTED_NODE_ANNOTATION,
    WAIT_FOR_FIRST_CONSUMER,
    annotated,
    class_of,
    requested_by,
    volume_name_of,
)
from orrery.machinery.wire import StatusError

Ask = Callable[[str, Mapping[str, Any]], Awaitable[Any]]
"""One call to the driver: its name and its request. RpcError, whose message is for people."""

RETRY_NS = (1 * SECOND, 5 * MINUTE)  # of all sidecars: --retry-interval-start and --retry-interval-max
ATTACHED_NS = 1 * SECOND  # then the deletion of a volume that was still attached is retried
FINALIZER = "external-provisioner.volume.kubernetes.io/finalizer"
FS_TYPE = "csi.storage.k8s.io/fstype"  # a parameter of a class


async def provision(
    process: Process, api: ApiClient, ask: Ask, driver: str, identity: str, lease_namespace: str, fs_type: str = "",
    alias: str = "",
) -> None:
    """The program: provisions for ``driver`` until it is stopped. With a ``lease_namespace`` it uses leader
    election. ``fs_type``: the file system of volumes whose class names none. ``alias``: how classes name it, if not
    like the driver."""

    async def work() -> None:
        informers = Informers(api)
        provisioner = Provisioner(process, api, informers, ControllerManagerConfig())
        provisioner.serve(driver, identity, ask)
        provisioner.fs_type, provisioner.alias = fs_type, alias
        provisioner.start()
        await informers.start()
        process.log(f'"Started provisioner controller" component="{driver}_{identity}"')
        provisioner.run()

    if not lease_namespace:
        await work()
        await process.event().wait()
    lease = f"external-provisioner-leader-{driver.replace('.', '-')}"
    await LeaderElector(
        api, lease_namespace, lease, on_started_leading=lambda: process.spawn(work(), name="provision")
    ).run()


class Provisioner(Controller):
    """Keys are claims ("namespace/name") and volumes (a name alone)."""

    name = "csi-provisioner"
    compares = localized("this driver's claims vs. the existing volumes")
    driver = ""
    fs_type = ""
    alias = ""
    workers = 100
    backoff_ns = RETRY_NS

    def serve(self, driver: str, identity: str, ask: Ask) -> None:
        """Sets the driver, and the identity that events show."""
        self._ask = ask
        self.driver = driver
        self.component = f"{driver}_{identity}"
        self.recorder = type(self.recorder)(self.api, component=self.component)

    def start(self) -> None:
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._volumes = self.informers.of(PERSISTENTVOLUMES)
        self._classes = self.informers.of(STORAGECLASSES)
        self._nodes = self.informers.of(NODES)
        self._attachments = self.informers.of(VOLUMEATTACHMENTS)
        self._destroyed: dict[str, None] = {}  # uids of volumes whose disk the driver has deleted
        for informer in (self._claims, self._volumes):
            informer.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self._gone)

    def _gone(self, obj: Document) -> None:
        self._destroyed.pop(uid_of(obj), None)

    async def sync(self, key: str) -> None:
        if "/" in key:
            claim = cached(self._claims.cache, key)
            if claim is not None and self._needs_volume(claim):
                await self._provision(key, claim)
            return
        volume = cached(self._volumes.cache, key)
        if volume is not None and self._must_be_deleted(volume):
            await self._delete(key, volume)

    def _is_named(self, provisioner: str | None) -> bool:
        """Whether a class or an annotation means this provisioner, or the in-tree plugin that it replaces."""
        return driver_of(provisioner or "") == (self.alias or self.driver)

    # -- creation

    def _needs_volume(self, claim: Document) -> bool:
        marks = annotations_of(claim)
        if volume_name_of(claim) or is_deleting(claim) or not self._is_named(marks.get(PROVISIONER_ANNOTATION)):
            return False
        storage_class = self._classes.cache.get("", class_of(claim))
        if storage_class is None or not self._is_named(storage_class.get("provisioner")):
            return False
        return storage_class.get("volumeBindingMode") != WAIT_FOR_FIRST_CONSUMER or SELECTED_NODE_ANNOTATION in marks

    async def _provision(self, key: str, claim: Document) -> None:
        name = f"pvc-{uid_of(claim)}"
        if self._volumes.cache.get("", name) is not None:
            return
        storage_class = self._classes.cache.get("", class_of(claim)) or {}
        message = f'External provisioner is provisioning volume for claim "{key}"'
        self.recorder.event(claim, "Normal", "Provisioning", message)
        try:
            tie = place(claim, storage_class, self._nodes.cache.list(), self.driver)
        except LookupError as error:
            await self._failed(claim, storage_class, str(error))
            return
        try:
            handle = await self._make(name, claim, tie, await self._source_of(claim))
        except RpcError as error:
            message = f'failed to provision volume with StorageClass "{name_of(storage_class)}": {error}'
            self.recorder.event(claim, "Warning", "ProvisioningFailed", message)
            raise
        try:
            await self.api.create(PERSISTENTVOLUMES, self._volume(name, handle, claim, storage_class, tie))
        except StatusError as error:
            if error.reason != "AlreadyExists":
                raise
            return
        self.recorder.event(claim, "Normal", "ProvisioningSucceeded", f"Successfully provisioned volume {name}")
        where = reports.ANYWHERE if tie is None else f"{tie[0]}={tie[1]}"
        self.acted(
            key,
            observed=reports.HAS_NO_VOLUME,
            difference=reports.IS_SERVED_HERE,
            actions=[reports.created_volume(name, where)],
        )

    async def _source_of(self, claim: Document) -> str | None:
        """The handle of the snapshot or volume whose data the new volume gets. Raises RpcError if it cannot be used."""
        source = dig(claim, "spec", "dataSource")
        if source is None:
            return None
        kind, name = source.get("kind"), str(source.get("name"))
        try:
            if kind == "PersistentVolumeClaim":
                return self._original_of(claim, name)
            return await self._snapshot_of(claim, name)
        except (LookupError, StatusError) as error:
            raise RpcError(f"error getting handle for DataSource Type {kind} by Name {name}: {error}") from None

    def _original_of(self, claim: Document, name: str) -> str:
        """Raises LookupError."""
        other = self._claims.cache.get(namespace_of(claim), name)
        if other is None:
            raise LookupError(f'error getting PVC {name} (namespace "{namespace_of(claim)}") from api server: '
                              f'persistentvolumeclaim "{name}" not found')
        if (phase := dig(other, "status", "phase")) != "Bound":
            raise LookupError(f"the PVC DataSource {name} must have a status of Bound.  Got {phase}")
        wanted, least = (quantity.units(requested_by(each)) for each in (claim, other))
        if wanted < least:
            raise LookupError("error, new PVC request must be greater than or equal in size to the specified PVC data "
                              f"source, requested {wanted} but source is {least}")
        volume = self._volumes.cache.get("", volume_name_of(other))
        if csi_of(volume).get("driver") != self.driver:
            raise LookupError("claim in dataSource not bound or invalid")
        mode, old_mode = (dig(each, "spec", "volumeMode") for each in (claim, volume))
        if mode != old_mode:
            raise LookupError("the source PVC and destination PVCs must have the same volume mode for cloning.  "
                              f'Source is {old_mode}, but new PVC requested {mode}')
        return str(csi_of(volume)["volumeHandle"])

    async def _snapshot_of(self, claim: Document, name: str) -> str:
        """Raises LookupError, StatusError."""
        snapshot = await self.api.get(VOLUMESNAPSHOTS, name, namespace_of(claim))
        if not dig(snapshot, "status", "readyToUse"):
            raise LookupError(f"snapshot {name} is not Ready")
        bound = dig(snapshot, "status", "boundVolumeSnapshotContentName", default="")
        content = await self.api.get(VOLUMESNAPSHOTCONTENTS, bound)
        handle = dig(content, "status", "snapshotHandle")
        if not handle or dig(content, "spec", "driver") != self.driver:
            raise LookupError("snapshot in dataSource not bound or invalid")
        wanted, least = quantity.units(requested_by(claim)), int(dig(content, "status", "restoreSize") or 0)
        if wanted < least:
            raise LookupError(
                f"requested volume size {wanted} is less than the size {least} for the source snapshot {name}"
            )
        is_converted = dig(content, "spec", "sourceVolumeMode") not in (None, dig(claim, "spec", "volumeMode"))
        if is_converted and annotations_of(content).get(ALLOW_MODE_CHANGE) != "true":
            raise LookupError(
                f"requested volume {key_of(claim)} modifies the mode of the source volume but does not have permission "
                f"to do so. {ALLOW_MODE_CHANGE} annotation is not present on snapshotcontent {bound}"
            )
        return str(handle)

    async def _make(self, name: str, claim: Document, tie: tuple[str, str] | None, source: str | None) -> str:
        """Lets the driver create the volume; returns its handle."""
        chosen = await self._attributes(claim)
        where = {} if tie is None else {"accessibility_requirements": {"preferred": [{"segments": dict([tie])}]}}
        size_bytes = quantity.units(requested_by(claim))
        answer = await self._ask("CreateVolume", {
            "name": name, "capacity_range": {"required_bytes": size_bytes}, **where,
            **({} if source is None else {"volume_content_source": source}),
            **({} if chosen is None else {"mutable_parameters": chosen.get("parameters") or {}}),
        })
        return str(answer["volume"]["volume_id"])

    async def _attributes(self, claim: Document) -> Document | None:
        """The claim's VolumeAttributesClass. Raises RpcError if there is none of this name."""
        name = dig(claim, "spec", "volumeAttributesClassName")
        try:
            return await self.api.get(VOLUMEATTRIBUTESCLASSES, name) if name else None
        except StatusError as error:
            raise RpcError(str(error)) from None

    async def _failed(self, claim: Document, storage_class: Document, why: str) -> None:
        """Emits an event, and removes the selected node from the claim, so that the scheduler chooses again."""
        message = f'failed to provision volume with StorageClass "{name_of(storage_class)}": {why}'
        self.recorder.event(claim, "Warning", "ProvisioningFailed", message)
        await self.api.update(PERSISTENTVOLUMECLAIMS, annotated(claim, {SELECTED_NODE_ANNOTATION: None}))
        if node := annotations_of(claim).get(SELECTED_NODE_ANNOTATION):
            self.acted(
                key_of(claim),
                observed=reports.HAS_NO_VOLUME,
                difference=localized("no volume can be created for {node}", node=node),
                actions=[localized("cleared the node selection so that the scheduler chooses again")],
            )

    def _volume(
        self, name: str, handle: str, claim: Document, storage_class: Document, tie: tuple[str, str] | None
    ) -> Document:
        spec = claim["spec"]
        made: Document = {
            "capacity": {"storage": requested_by(claim)},
            "accessModes": spec.get("accessModes") or [],
            "persistentVolumeReclaimPolicy": storage_class.get("reclaimPolicy") or "Delete",
            "storageClassName": name_of(storage_class),
            "volumeMode": spec.get("volumeMode") or "Filesystem",
            "claimRef": {
                "kind": "PersistentVolumeClaim", "apiVersion": "v1", "namespace": namespace_of(claim),
                "name": name_of(claim), "uid": uid_of(claim), "resourceVersion": meta(claim).get("resourceVersion", ""),
            },
            "csi": {
                "driver": self.driver, "volumeHandle": handle,
                "volumeAttributes": {"storage.kubernetes.io/csiProvisionerIdentity": self.component},
            },
        }
        provisioner, parameters = str(storage_class["provisioner"]), in_tree_parameters(storage_class)
        fs_type = dig(storage_class, "parameters", FS_TYPE) or parameters.get("fstype") or self.fs_type
        if fs_type and made["volumeMode"] != "Block":
            made["csi"]["fsType"] = fs_type
        if spec.get("volumeAttributesClassName"):
            made["volumeAttributesClassName"] = spec["volumeAttributesClassName"]
        if storage_class.get("mountOptions"):
            made["mountOptions"] = storage_class["mountOptions"]
        if tie is not None:
            expression = {"key": tie[0], "operator": "In", "values": [tie[1]]}
            made["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}}
        marks = {PROVISIONED_BY_ANNOTATION: provisioner}
        metadata: Document = {"name": name, "annotations": marks, "finalizers": [FINALIZER]}
        if provisioner in BY_NAME:
            made |= in_tree_source(BY_NAME[provisioner], made.pop("csi"), parameters)
            marks[MIGRATED_TO_ANNOTATION] = self.driver
            metadata |= {"labels": dict([tie])} if tie is not None and tie[0] == ZONE else {}
        return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": metadata, "spec": made}

    # -- deletion

    def _must_be_deleted(self, volume: Document) -> bool:
        if not self._is_named(annotations_of(volume).get(PROVISIONED_BY_ANNOTATION)):
            return False
        if dig(volume, "spec", "persistentVolumeReclaimPolicy") != "Delete":
            return is_deleting(volume) and FINALIZER in (meta(volume).get("finalizers") or ())
        return bool(dig(volume, "status", "phase") == "Released")

    async def _delete(self, key: str, volume: Document) -> None:
        keeps = dig(volume, "spec", "persistentVolumeReclaimPolicy") != "Delete"
        attachments = self._attachments.cache.list()
        node = next((dig(each, "spec", "nodeName") for each in attachments
                     if dig(each, "spec", "source", "persistentVolumeName") == key), None)
        if node is not None and not keeps:  # a driver may not delete a volume that is still attached
            message = f"persistentvolume {key} is still attached to node {node}"
            self.recorder.event(volume, "Warning", "VolumeFailedDelete", message)
            self.queue.add_after(key, ATTACHED_NS)
            return
        if not keeps and uid_of(volume) not in self._destroyed:  # also if a user has deleted the object first
            await self._ask("DeleteVolume", {"volume_id": csi_of(volume).get("volumeHandle", "")})
            self.acted(
                key, observed=reports.CLAIM_IS_GONE, difference=reports.MUST_BE_DELETED, actions=[reports.DELETED_IT]
            )
            volume = await self.api.delete(PERSISTENTVOLUMES, key)
            if self._volumes.cache.get("", key) is not None:
                self._destroyed[uid_of(volume)] = None
        there = meta(volume).get("finalizers") or []
        if FINALIZER in there:
            self.acted(
                key, observed=localized("the volume is being deleted"),
                difference=localized("its finalizer is no longer needed"),
                actions=[reports.REMOVED_FINALIZER],
            )
            left = [each for each in there if each != FINALIZER]
            await self.api.update(PERSISTENTVOLUMES, {**volume, "metadata": {**meta(volume), "finalizers": left}})
