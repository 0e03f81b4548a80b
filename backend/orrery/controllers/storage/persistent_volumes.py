"""Binds claims to volumes, and writes the phase of both.

A binding takes four writes in this order. If it stops half way, the next sync continues it:

    volume  spec.claimRef      the volume refers to its claim
    volume  status Bound
    claim   spec.volumeName    the claim refers to its volume; annotation pv.kubernetes.io/bind-completed
    claim   status Bound       with the volume's modes and capacity

A claim gets the smallest matching free volume; one that waits looks again every 15 s, not when a volume or class
appears. If there is no volume and its class has a provisioner, the controller sets the annotation
volume.kubernetes.io/storage-provisioner, and the provisioner creates a volume. With volumeBindingMode
WaitForFirstConsumer, the scheduler first chooses a volume or a node. When its claim is deleted, a volume becomes
Released, and the provisioner deletes it if the reclaim policy says so. This controller is itself the provisioner of one
class (``host_path``), and deletes or recycles the volumes that have none (``reclaiming``).

Source: Kubernetes, pkg/controller/volume/persistentvolume (syncClaim, syncVolume).
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import users_of
from orrery.controllers.controller import Controller, cached
from orrery.controllers.storage import host_path, reasons, reclaiming
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_deleting,
    key_of,
    name_of,
    node_name_of,
    pod_is_terminal,
    resource_version_of,
    uid_of,
)
from orrery.machinery.resources import NODES, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS, STORAGECLASSES
from orrery.machinery.storage.csi_migration import BY_NAME, MIGRATED_TO_ANNOTATION, driver_of
from orrery.machinery.storage.volumes import (
    BIND_COMPLETED_ANNOTATION,
    BOUND_BY_CONTROLLER_ANNOTATION,
    OLD_PROVISIONER_ANNOTATION,
    PROVISIONED_BY_ANNOTATION,
    PROVISIONER_ANNOTATION,
    SELECTED_NODE_ANNOTATION,
    WAIT_FOR_FIRST_CONSUMER,
    annotated,
    capacity_of,
    class_of,
    fitting,
    is_meant_for,
    mismatch,
    reserved_for,
    volume_name_of,
)
from orrery.machinery.storage.zonal_disks import ZONAL_DISKS, in_a_zone
from orrery.machinery.wire import StatusError

RESYNC_NS = 15 * SECOND
"""After that a claim that waits is looked at again, whatever happens (--pvclaimbinder-sync-period)."""


class PersistentVolumeBinder(Controller):
    """Keys are claims ("namespace/name") and volumes (a name alone)."""

    name = "persistentvolume-binder"
    compares = localized("volume claims vs. the volumes that are available or bound")
    account = "persistent-volume-binder"
    component = "persistentvolume-controller"
    workers = 1

    def start(self) -> None:
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._volumes = self.informers.of(PERSISTENTVOLUMES)
        self._classes = self.informers.of(STORAGECLASSES)
        self._pods = self.informers.of(PODS)
        self._nodes = self.informers.of(NODES)
        self._claims.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self._claim_gone)
        self._volumes.add_handlers(self._volume_changed, self._volume_updated, self._volume_gone)
        self._pods.add_handlers(None, lambda _, new: self._pod_changed(new), self._pod_changed)
        self._recycled_ns: dict[str, int] = {}  # when that last failed, by volume

    def _pod_changed(self, pod: Document) -> None:
        if name_of(pod).startswith(reclaiming.RECYCLER):
            self.queue.add(name_of(pod).removeprefix(reclaiming.RECYCLER))

    def _claim_gone(self, claim: Document) -> None:
        self.withdraw(claim)
        if volume_name_of(claim):
            self.queue.add(volume_name_of(claim))

    def _volume_gone(self, volume: Document) -> None:
        self.withdraw(volume)
        self._wake_claim_of(volume)

    def _volume_changed(self, volume: Document) -> None:
        self.enqueue(volume)
        self._wake_claim_of(volume)

    def _volume_updated(self, old: Document, new: Document) -> None:
        self._wake_claim_of(old)
        self._volume_changed(new)

    def _wake_claim_of(self, volume: Document) -> None:
        reference = dig(volume, "spec", "claimRef")
        if reference:
            self.queue.add(f"{reference.get('namespace', '')}/{reference.get('name', '')}")

    async def sync(self, key: str) -> None:
        if "/" not in key:
            volume = cached(self._volumes.cache, key)
            if volume is not None and not await self._mark_migrated(key, volume):
                await self._sync_volume(key, volume)
            return
        claim = cached(self._claims.cache, key)
        if claim is None or await self._mark_migrated(key, claim):
            return
        if BIND_COMPLETED_ANNOTATION in annotations_of(claim):
            await self._sync_bound(key, claim)
        elif volume_name_of(claim):
            await self._sync_named(key, claim)
        else:
            await self._sync_unbound(key, claim)

    async def _mark_migrated(self, key: str, obj: Document) -> bool:
        """Notes which driver looks after a claim or volume of an in-tree plugin; returns whether that was missing."""
        marks, is_claim = annotations_of(obj), "/" in key
        creator = marks.get(PROVISIONER_ANNOTATION) or marks.get(OLD_PROVISIONER_ANNOTATION) if is_claim else (
            marks.get(PROVISIONED_BY_ANNOTATION)
        )
        plugin = BY_NAME.get(creator or "")
        if plugin is None or marks.get(MIGRATED_TO_ANNOTATION) == plugin.driver:
            return False
        self.acted(
            key, observed=localized("{plugin} provisioned it", plugin=plugin.name),
            difference=localized("a CSI driver has replaced that plugin"),
            actions=[localized("handed it over to {driver}", driver=plugin.driver)],
        )
        changed = annotated(obj, {MIGRATED_TO_ANNOTATION: plugin.driver})
        await self.api.update(PERSISTENTVOLUMECLAIMS if is_claim else PERSISTENTVOLUMES, changed)
        return True

    # -- claims

    async def _sync_unbound(self, key: str, claim: Document) -> None:
        delayed = self._waits_for_consumer(claim)
        meant, free = fitting(claim, self._volumes.cache.list())
        found = meant or ([] if delayed else sorted(free, key=_mode_count))
        if found:
            await self._bind(key, found[0], claim)
            return
        self.queue.add_after(key, RESYNC_NS)
        if delayed and SELECTED_NODE_ANNOTATION not in annotations_of(claim):
            self._record_waiting(claim)
            self._report(claim, reasons.ConsumerAwaited(class_of(claim)))
        elif class_of(claim):
            await self._ask_provisioner(key, claim)
        else:
            message = "no persistent volumes available for this claim and no storage class is set"
            self._refuse(claim, "Normal", "FailedBinding", message)

    def _report(self, claim: Document, reason: Reason) -> None:
        self.waits(key_of(claim), ObjectRef.of(PERSISTENTVOLUMECLAIMS, claim), reason)

    def _refuse(self, claim: Document, kind: str, reason: str, message: str) -> None:
        """Tells a claim why it gets no volume."""
        self.recorder.event(claim, kind, reason, message)
        self._report(claim, reasons.NoVolume(brief(message)))

    def _waits_for_consumer(self, claim: Document) -> bool:
        storage_class = self._classes.cache.get("", class_of(claim))
        return storage_class is not None and storage_class.get("volumeBindingMode") == WAIT_FOR_FIRST_CONSUMER

    def _record_waiting(self, claim: Document) -> None:
        users = [
            name_of(pod) for pod in users_of(self._pods.cache, claim)
            if not pod_is_terminal(pod) and not node_name_of(pod)
        ]
        if users:
            message = f"waiting for {'pods' if len(users) > 1 else 'pod'} {','.join(users)} to be scheduled"
            self.recorder.event(claim, "Normal", "WaitForPodScheduled", message)
        else:
            message = "waiting for first consumer to be created before binding"
            self.recorder.event(claim, "Normal", "WaitForFirstConsumer", message)

    async def _ask_provisioner(self, key: str, claim: Document) -> None:
        storage_class = self._classes.cache.get("", class_of(claim))
        if storage_class is None:
            message = f'storageclass.storage.k8s.io "{class_of(claim)}" not found'
            self._refuse(claim, "Warning", "ProvisioningFailed", message)
            return
        provisioner = driver_of(str(storage_class.get("provisioner", "")))
        if provisioner.startswith("kubernetes.io/") and provisioner != host_path.HOST_PATH:
            message = f"no volume plugin matched name: {provisioner}"
            if provisioner == "kubernetes.io/nfs":  # this plugin exists, but only recycles
                message = "no provisionable volume plugin matched"
            self._refuse(claim, "Warning", "ProvisioningFailed", message)
            return
        if annotations_of(claim).get(PROVISIONER_ANNOTATION) != provisioner:
            marks = dict.fromkeys((OLD_PROVISIONER_ANNOTATION, PROVISIONER_ANNOTATION), provisioner)
            await self.api.update(PERSISTENTVOLUMECLAIMS, annotated(claim, marks))
            self.acted(
                key,
                observed=localized("no volume matches the claim"),
                difference=localized("class {name} has a provisioner", name=class_of(claim)),
                actions=[
                    localized("asked {provisioner} for a volume", provisioner=provisioner),
                ],
            )
        if provisioner in (host_path.HOST_PATH, host_path.MINIKUBE, ZONAL_DISKS):
            await self._provision(key, claim, storage_class)
            return
        message = (
            f"Waiting for a volume to be created either by the external provisioner '{provisioner}' or manually by "
            "the system administrator. If volume creation is delayed, please verify that the provisioner is running "
            "and correctly registered."
        )
        self.recorder.event(claim, "Normal", "ExternalProvisioning", message)
        self._report(claim, reasons.ProvisionerAwaited(provisioner))

    async def _provision(self, key: str, claim: Document, storage_class: Document) -> None:
        """Creates the volume. Its event syncs the claim, which is then bound."""
        volume, maker = host_path.volume_for(claim, storage_class), host_path.HOST_PATH
        if storage_class.get("provisioner") == ZONAL_DISKS:
            chosen = self._nodes.cache.get("", annotations_of(claim).get(SELECTED_NODE_ANNOTATION, ""))
            nodes = [chosen] if chosen else self._nodes.cache.list()
            volume, maker = in_a_zone(volume, storage_class, nodes), ZONAL_DISKS
        if self._volumes.cache.get("", name_of(volume)) is not None:
            return
        try:
            await self.api.create(PERSISTENTVOLUMES, volume)
        except StatusError as error:
            if error.reason != "AlreadyExists":
                raise
            return
        message = f"Successfully provisioned volume {name_of(volume)} using {maker}"
        self.recorder.event(claim, "Normal", "ProvisioningSucceeded", message)
        self.acted(
            key,
            observed=reports.HAS_NO_VOLUME,
            difference=reports.IS_SERVED_HERE,
            actions=[reports.created_volume(name_of(volume))],
        )

    async def _sync_named(self, key: str, claim: Document) -> None:
        """Handles a claim that names a volume but is not bound yet."""
        self.queue.add_after(key, RESYNC_NS)
        volume = self._volumes.cache.get("", volume_name_of(claim))
        if volume is None:
            self._report(claim, reasons.NoVolume(f'volume "{volume_name_of(claim)}" not found'))
            await self._claim_phase(claim, "Pending")
        elif not dig(volume, "spec", "claimRef"):
            problem = mismatch(volume, claim)
            if problem:
                message = f'Cannot bind to requested volume "{name_of(volume)}": {problem}'
                self._refuse(claim, "Warning", "VolumeMismatch", message)
                await self._claim_phase(claim, "Pending")
            else:
                await self._bind(key, volume, claim)
        elif is_meant_for(volume, claim):
            await self._bind(key, volume, claim)
        else:
            message = f'volume "{name_of(volume)}" already bound to a different claim.'
            self._refuse(claim, "Warning", "FailedBinding", message)
            await self._claim_phase(claim, "Pending")

    async def _sync_bound(self, key: str, claim: Document) -> None:
        """Checks whether a bound claim still has its volume."""
        wanted = volume_name_of(claim)
        volume = self._volumes.cache.get("", wanted) if wanted else None
        if not wanted:
            lost = "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!"
            await self._lost(claim, "ClaimLost", lost)
        elif volume is None:
            lost = "Bound claim has lost its PersistentVolume. Data on the volume is lost!"
            await self._lost(claim, "ClaimLost", lost)
        elif not dig(volume, "spec", "claimRef") or dig(volume, "spec", "claimRef", "uid") == uid_of(claim):
            await self._bind(key, volume, claim)
        else:
            misbound = "Two claims are bound to the same volume, this one is bound incorrectly"
            await self._lost(claim, "ClaimMisbound", misbound)

    async def _lost(self, claim: Document, reason: str, message: str) -> None:
        self._report(claim, reasons.VolumeLost(volume_name_of(claim)))
        if await self._claim_phase(claim, "Lost"):
            self.recorder.event(claim, "Warning", reason, message)

    async def _claim_phase(self, claim: Document, phase: str, volume: Document | None = None) -> bool:
        """Writes the claim's phase and its volume's properties; returns whether they changed."""
        status: Document = {**(claim.get("status") or {}), "phase": phase}
        if volume is None:
            status.pop("accessModes", None)
            status.pop("capacity", None)
        else:
            spec = volume["spec"]
            status["accessModes"] = spec.get("accessModes") or []
            if dig(claim, "status", "phase") != phase:  # later, a resizer sets it
                status["capacity"] = {"storage": capacity_of(volume)}
                if spec.get("volumeAttributesClassName"):
                    status["currentVolumeAttributesClassName"] = spec["volumeAttributesClassName"]
        if status == claim.get("status"):
            return False
        await self.api.update(PERSISTENTVOLUMECLAIMS, {**claim, "status": status}, "status")
        return True

    # -- the binding

    async def _bind(self, key: str, volume: Document, claim: Document) -> None:
        """Performs the writes of the binding that are still missing."""
        actions: list[str] = []
        wanted = reserved_for(volume, claim)
        if wanted != volume:
            volume = await self.api.update(PERSISTENTVOLUMES, wanted)
            actions.append(localized("reserved {volume} for the claim", volume=name_of(volume)))
        if await self._volume_phase(volume, "Bound"):
            actions.append(localized("{volume} is Bound", volume=name_of(volume)))
        marks: dict[str, str | None] = {BIND_COMPLETED_ANNOTATION: "yes"}
        if not volume_name_of(claim):
            marks[BOUND_BY_CONTROLLER_ANNOTATION] = "yes"
        if not volume_name_of(claim) or BIND_COMPLETED_ANNOTATION not in annotations_of(claim):
            named = {**claim, "spec": {**claim["spec"], "volumeName": name_of(volume)}}
            claim = await self.api.update(PERSISTENTVOLUMECLAIMS, annotated(named, marks))
            actions.append(localized("the claim references {volume}", volume=name_of(volume)))
        if await self._claim_phase(claim, "Bound", volume):
            actions.append(localized("the claim is Bound"))
        self.acted(
            key,
            observed=localized("{volume} matches the claim", volume=name_of(volume)),
            difference=localized("they are not bound"),
            actions=actions,
        )

    # -- volumes

    async def _sync_volume(self, key: str, volume: Document) -> None:
        reference = dig(volume, "spec", "claimRef")
        if not reference or not reference.get("uid"):
            await self._volume_phase(volume, "Available")
            return
        claim = self._claims.cache.get(reference.get("namespace", ""), reference.get("name", ""))
        if claim is None or uid_of(claim) != reference["uid"]:
            if dig(volume, "status", "phase") not in ("Released", "Failed"):
                await self._release(key, volume, reference)
            elif not is_deleting(volume):
                await self._reclaim(key, volume)
        elif not volume_name_of(claim):
            self.queue.add(key_of(claim))
        elif volume_name_of(claim) == key:
            await self._volume_phase(volume, "Bound")
        elif PROVISIONED_BY_ANNOTATION in annotations_of(volume) and _policy(volume) == "Delete":
            if dig(volume, "status", "phase") not in ("Released", "Failed"):  # it was provisioned in vain
                await self._volume_phase(volume, "Released")
            elif not is_deleting(volume):
                await self._reclaim(key, volume)
        else:
            await self._unbind(
                volume, localized("its claim is bound to a different volume")
            )

    async def _release(self, key: str, volume: Document, reference: Document) -> None:
        """The claim is gone, at least in the cache: asks the server to be sure."""
        if not self._claims.has_synced or await self._claim_exists(reference):
            return
        if await self._volume_phase(volume, "Released"):
            self.acted(
                key,
                observed=localized(
                    "claim {claim} is gone", claim=f"{reference.get('namespace')}/{reference.get('name')}",
                ),
                difference=reports.CLAIM_IS_GONE,
                actions=[reports.RELEASED_IT],
            )

    async def _reclaim(self, key: str, volume: Document) -> None:
        policy = _policy(volume)
        if policy == "Recycle":
            await self._recycle(key, volume)
        elif policy != "Delete":
            claim = dig(volume, "spec", "claimRef", "name", default="")
            self.waits(key, ObjectRef.of(PERSISTENTVOLUMES, volume), reasons.VolumeRetained(claim))
        elif reclaiming.is_external(volume):
            self.waits(key, ObjectRef.of(PERSISTENTVOLUMES, volume), reasons.DeleterAwaited())
        elif problem := reclaiming.deletion_problem(volume):
            await self._fail(volume, "VolumeFailedDelete", problem)
        else:
            self.acted(
                key, observed=reports.CLAIM_IS_GONE, difference=reports.MUST_BE_DELETED, actions=[reports.DELETED_IT]
            )
            await self.api.delete(PERSISTENTVOLUMES, key, uid=uid_of(volume))

    async def _recycle(self, key: str, volume: Document) -> None:
        """Has a Pod delete the volume's files, and then offers it to other claims."""
        wanted = reclaiming.recycler_for(volume)
        if wanted is None:
            await self._fail(volume, "VolumeFailedRecycle", "No recycler plugin found for the volume!")
            return
        pod = self._pods.cache.get(reclaiming.NAMESPACE, name_of(wanted))
        left_ns = self._recycled_ns.get(key, -RESYNC_NS) + RESYNC_NS - self.process.now_ns
        if left_ns > 0:
            self.queue.add_after(key, left_ns)
        elif pod is None:
            if resource_version_of(await self.api.get(PERSISTENTVOLUMES, key)) != resource_version_of(volume):
                return  # the cache is behind, and another claim may have the volume by now
            self.acted(
                key, observed=reports.CLAIM_IS_GONE, difference=localized("it must be emptied"),
                actions=[reports.created(name_of(wanted))],
            )
            await self.api.create(PODS, wanted)
        elif dig(pod, "status", "phase") == "Succeeded":
            self._recycled_ns.pop(key, None)
            await self.api.delete(PODS, name_of(pod), reclaiming.NAMESPACE)
            await self._unbind(volume, localized("it is empty"))
            self.recorder.event(volume, "Normal", "VolumeRecycled", "Volume recycled")
        elif pod_is_terminal(pod):
            self._recycled_ns[key] = self.process.now_ns
            why = dig(pod, "status", "message") or "pod failed, pod.Status.Message unknown"
            await self.api.delete(PODS, name_of(pod), reclaiming.NAMESPACE)
            await self._fail(volume, "VolumeFailedRecycle", f"Recycle failed: failed to recycle volume: {why}")

    async def _fail(self, volume: Document, reason: str, message: str) -> None:
        if await self._volume_phase(volume, "Failed", message=message):
            self.recorder.event(volume, "Warning", reason, message)

    async def _claim_exists(self, reference: Document) -> bool:
        listed, _ = await self.api.list(
            PERSISTENTVOLUMECLAIMS, reference.get("namespace", ""),
            field_selector=f"metadata.name={reference.get('name', '')}",
        )
        return any(uid_of(claim) == reference["uid"] for claim in listed)

    async def _unbind(self, volume: Document, observed: str) -> None:
        """Frees a volume. If a user has reserved it for a claim, it stays reserved for a claim of that name."""
        self.acted(
            name_of(volume), observed=observed,
            difference=localized("the volume is still reserved for that claim"),
            actions=[localized("made it available")],
        )
        freed = annotated(volume, {BOUND_BY_CONTROLLER_ANNOTATION: None})
        spec = {field: value for field, value in freed["spec"].items() if field != "claimRef"}
        if BOUND_BY_CONTROLLER_ANNOTATION not in annotations_of(volume):
            spec["claimRef"] = {field: value for field, value in volume["spec"]["claimRef"].items() if field != "uid"}
        await self._volume_phase(await self.api.update(PERSISTENTVOLUMES, {**freed, "spec": spec}), "Available")

    async def _volume_phase(self, volume: Document, phase: str, **more: str) -> bool:
        if dig(volume, "status", "phase") == phase:
            return False
        status = {"phase": phase, "lastPhaseTransitionTime": self.process.timestamp(), **more}
        await self.api.update(PERSISTENTVOLUMES, {**volume, "status": status}, "status")
        return True


def _policy(volume: Document) -> str:
    return str(dig(volume, "spec", "persistentVolumeReclaimPolicy"))


def _mode_count(volume: Document) -> int:
    """Volumes with fewer access modes are preferred."""
    return len(dig(volume, "spec", "accessModes", default=None) or ())
