"""Attaches volumes to the nodes whose Pods use them, and detaches them when no Pod uses them any more.

For volumes of CSI drivers that need it (CSIDriver ``attachRequired``, true by default), the controller writes a
VolumeAttachment; the driver's external-attacher attaches the volume and sets the status, for which the kubelet waits. A
volume that can be on one node only is not attached elsewhere until the first node's kubelet has unmounted it
(``volumesInUse`` in the Node's status), or that node has been dead for six minutes or is tainted out-of-service.
Cloud disks of in-tree plugins count as volumes of their CSI drivers, also those in a Pod's spec.
iSCSI, Fibre Channel and FlexVolume disks follow the same rules, but are listed in the Node's status
(``attached_disks``, ``flex_attacher``).

Source: Kubernetes, pkg/controller/volume/attachdetach; pkg/volume/csi/csi_attacher.go.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import users_of
from orrery.controllers.controller import Controller
from orrery.controllers.nodes.node_taints import is_out_of_service
from orrery.controllers.storage import reasons
from orrery.controllers.storage.attached_disks import SHARED_MODES, DiskUse, disks_of
from orrery.controllers.storage.flex_attacher import FlexAttacher
from orrery.kernel import SECOND, localized
from orrery.machinery.indexes import by_node
from orrery.machinery.objects import (
    Document,
    Object,
    condition_is_true,
    dig,
    is_deleting,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import (
    CSIDRIVERS,
    NODES,
    PERSISTENTVOLUMECLAIMS,
    PERSISTENTVOLUMES,
    PODS,
    VOLUMEATTACHMENTS,
)
from orrery.machinery.storage.csi_migration import as_csi, inline_as_csi
from orrery.machinery.storage.flex_volumes import FlexFailed
from orrery.machinery.storage.volumes import (
    attached_to,
    attachment_name,
    claim_name,
    is_bound,
    unique_name,
    uses_storage,
    volume_name_of,
)

MULTI_ATTACH = "Multi-Attach error"
MAX_UNMOUNT_NS = 360 * SECOND  # maxWaitForUnmountDuration
ATTACH_NS = 120 * SECOND  # the timeout of an attachment, after which its Pods get an event
_STORAGE = "storage"


def _by_storage(pod: Document) -> list[str]:
    """One value for all Pods whose volumes may have to be attached."""
    return [_STORAGE] if node_name_of(pod) and uses_storage(pod["spec"]) else []


class AttachDetachController(Controller):
    """Keys are nodes."""

    name = "attachdetach"
    compares = localized("the volumes needed on a node vs. the volumes attached to it")
    component = "attachdetach-controller"
    workers = 1

    def start(self) -> None:
        self._pods = self.informers.of(PODS)
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._volumes = self.informers.of(PERSISTENTVOLUMES)
        self._drivers = self.informers.of(CSIDRIVERS)
        self._attachments = self.informers.of(VOLUMEATTACHMENTS)
        self._nodes = self.informers.of(NODES)
        self._idle: dict[str, int] = {}  # since when no Pod uses the attached volume, by attachment
        self._asked: dict[str, int] = {}  # since when it has waited for the attacher, by attachment
        self._disks: dict[str, dict[str, str]] = {}  # by node, with the paths of their devices; ahead of the cache
        drivers = self.config.flex_drivers
        self._flex = FlexAttacher(self.process, drivers and drivers(self.process), self.queue.add_after)
        self._nodes.add_handlers(self._node_added, self._node_changed, self.enqueue)
        self._pods.add_handlers(self._pod_changed, lambda _, new: self._pod_changed(new), self._pod_changed)
        self._claims.add_handlers(None, lambda _, new: self._claim_changed(new))
        self._attachments.add_handlers(self._changed, self._attached, self._attachment_deleted)

    def _pod_changed(self, pod: Document) -> None:
        if _by_storage(pod):
            self.queue.add(node_name_of(pod))

    def _node_added(self, node: Document) -> None:
        if disks := attached_to(node):
            self._disks.setdefault(name_of(node), disks)
            self.enqueue(node)

    def _claim_changed(self, claim: Document) -> None:
        for pod in users_of(self._pods.cache, claim) if is_bound(claim) else ():
            self._pod_changed(pod)

    def _node_changed(self, old: Document, new: Document) -> None:
        before, now = ((dig(node, "status", "volumesInUse"), dig(node, "spec", "taints")) for node in (old, new))
        if before != now:
            self.queue.add(name_of(new))

    def _changed(self, attachment: Document) -> None:
        self.queue.add(str(dig(attachment, "spec", "nodeName", default="")))

    def _attached(self, old: Document, new: Document) -> None:
        """Emits the event that the waiting Pods show: attached, or why not."""
        self._changed(new)
        error = dig(new, "status", "attachError")
        if not dig(old, "status", "attached") and dig(new, "status", "attached"):
            self._report_attaching(new)
        elif error is not None and error != dig(old, "status", "attachError"):
            self._report_attaching(new, error["message"])

    def _report_attaching(self, attachment: Document, problem: str = "") -> None:
        for pod, volume in self._wanted_attachments(str(dig(attachment, "spec", "nodeName", default=""))):
            if _identity(volume) == self._identity_of(attachment):
                self._report_result(pod, name_of(volume), problem)

    def _report_result(self, pod: Object, volume: str, problem: str = "") -> None:
        if problem:
            message = f'AttachVolume.Attach failed for volume "{volume}" : {problem}'
            self.recorder.event(pod, "Warning", "FailedAttachVolume", message)
        else:
            message = f'AttachVolume.Attach succeeded for volume "{volume}"'
            self.recorder.event(pod, "Normal", "SuccessfulAttachVolume", message)

    def _attachment_deleted(self, attachment: Document) -> None:
        """Other nodes may be waiting for this volume."""
        self._changed(attachment)
        self._asked.pop(name_of(attachment), None)
        volume = self._identity_of(attachment)
        for pod in self._pods.cache.find(_by_storage, [_STORAGE]):
            if any(_identity(each) == volume for each in self._volumes_of(pod)):
                self._pod_changed(pod)

    def _identity_of(self, attachment: Document) -> str:
        """The unique name of an attachment's volume; "" if its PersistentVolume is gone."""
        source = dig(attachment, "spec", "source", default={})
        volume = self._volumes.cache.get("", source.get("persistentVolumeName") or "")
        return _identity({"spec": source.get("inlineVolumeSpec")} if volume is None else as_csi(volume))

    def _wanted_attachments(self, node: str) -> Iterator[tuple[Document, Object]]:
        """(Pod, volume) of each volume that should be attached to the node."""
        for pod in self._pods.cache.find(by_node, [node]):
            if not pod_is_terminal(pod):
                yield from ((pod, volume) for volume in self._volumes_of(pod))

    def _volumes_of(self, pod: Document) -> Iterator[Object]:
        """The Pod's volumes that a CSI driver attaches, as PersistentVolumes."""
        for each in dig(pod, "spec", "volumes", default=None) or ():
            bound = self._volume_of(pod, name) if (name := claim_name(pod, each)) else None
            volume = inline_as_csi(each) if bound is None else as_csi(bound)
            driver = dig(volume, "spec", "csi", "driver") if volume is not None else None
            if volume is not None and driver is not None and self._is_attached_first(str(driver)):
                yield volume

    def _volume_of(self, pod: Document, name: str) -> Document | None:
        claim = self._claims.cache.get(namespace_of(pod), name)
        return self._volumes.cache.get("", volume_name_of(claim)) if claim is not None else None

    def _is_attached_first(self, driver: str) -> bool:
        found = self._drivers.cache.get("", driver)
        return found is None or dig(found, "spec", "attachRequired", default=True) is not False

    async def sync(self, key: str) -> None:
        wanted = {attachment_name(volume, key): (pod, volume) for pod, volume in self._wanted_attachments(key)}
        there = self._attachments.cache.find(by_node, [key])
        for attachment in there:
            if name_of(attachment) in wanted:
                self._idle.pop(name_of(attachment), None)
                self._watch_attacher(attachment, key, *wanted[name_of(attachment)])
            elif is_deleting(attachment):
                self._report_volume(key, attachment, reasons.DetacherAwaited(key, attachment["spec"]["attacher"]))
            elif self._is_in_use(key, self._identity_of(attachment), name_of(attachment)):
                due_ns = self._idle[name_of(attachment)] + MAX_UNMOUNT_NS
                self._report_volume(key, attachment, reasons.UnmountAwaited(key, MAX_UNMOUNT_NS // SECOND, due_ns))
            else:
                self._idle.pop(name_of(attachment), None)
                await self.api.delete(VOLUMEATTACHMENTS, name_of(attachment))
                volume = dig(attachment, "spec", "source", "persistentVolumeName") or self._identity_of(attachment)
                self.acted(
                    key,
                    observed=localized("no Pod uses {volume}", volume=volume),
                    difference=localized("it is attached"),
                    actions=[localized("detach it")],
                )
        for name, (pod, volume) in wanted.items():
            if self._attachments.cache.get("", name) is None and not self._is_held_elsewhere(pod, volume, key):
                await self._attach(key, name, volume)
        await self._sync_disks(key)

    def _report_volume(self, node: str, attachment: Document, reason: Reason) -> None:
        if name := dig(attachment, "spec", "source", "persistentVolumeName"):
            self.waits(node, ObjectRef(PERSISTENTVOLUMES.kind, "", name), reason)

    # -- iSCSI, Fibre Channel and FlexVolume

    def _disks_of(self, pod: Document) -> Iterator[DiskUse]:
        return disks_of(pod, partial(self._volume_of, pod))

    def _wanted_disks(self, *nodes: str) -> list[DiskUse]:
        pods = (pod for pod in self._pods.cache.find(by_node, nodes) if not pod_is_terminal(pod))
        return [use for pod in pods for use in self._disks_of(pod)]

    async def _sync_disks(self, key: str) -> None:
        node, before = self._nodes.cache.get("", key), self._disks.get(key, {})
        wanted = self._wanted_disks(key) if node is not None else []
        disks = {}
        for disk, device in before.items():
            if any(use.disk == disk for use in wanted):
                self._idle.pop(f"{key}/{disk}", None)
            elif not self._is_in_use(key, disk, f"{key}/{disk}") and await self._flex.detach(disk, key):
                self._idle.pop(f"{key}/{disk}", None)
                continue
            disks[disk] = device
        new = [use for use in wanted if use.disk not in disks and await self._flex.is_needed(use, key)]
        for use in new:
            if use.disk not in disks and not self._is_disk_held(use, key):
                disks |= await self._attach_disk(use, key)
        if not before and not disks:
            return
        self._disks[key] = before | disks  # until the write is known to have succeeded
        if node is not None and (disks != before or disks != attached_to(node)):
            self.acted(
                key, observed=localized("disks used by its Pods: {count}", count=len(disks)),
                difference=reports.STATUS_IS_OLD,
                actions=[localized("listed them as attached")],
            )
            status = {"volumesAttached": [{"name": disk, "devicePath": path} for disk, path in disks.items()] or None}
            await self.api.patch(NODES, key, {"status": status}, type="merge", subresource="status")
        self._disks[key] = disks
        for use in (use for use in new if use.disk in disks):
            self._report_result(use.pod, use.volume)
        for pod in self._pods.cache.find(_by_storage, [_STORAGE]) if any(disk not in disks for disk in before) else ():
            if any(use.disk in before for use in self._disks_of(pod)):
                self._pod_changed(pod)  # it may be waiting

    async def _attach_disk(self, use: DiskUse, node: str) -> dict[str, str]:
        """The disk with the path of its device; nothing if it cannot be attached now."""
        try:
            device = await self._flex.attach(use, node)
        except FlexFailed as error:
            self._report_result(use.pod, use.volume, str(error))
            return {}
        return {} if device is None else {use.disk: device}

    def _is_disk_held(self, use: DiskUse, node: str) -> bool:
        holders = [other for other, disks in self._disks.items() if other != node and use.disk in disks]
        users = [other for other in self._wanted_disks(*holders) if other.disk == use.disk] if holders else []
        if not holders or all(each.is_shared for each in (use, *users)):
            return False
        self.waits(node, ObjectRef.of(PODS, use.pod), reasons.VolumeHeld(use.volume, holders[0]))
        self._report_multi_attach(use.pod, use.volume, [each.pod for each in users])
        return True

    # -- VolumeAttachments

    def _watch_attacher(self, attachment: Document, node: str, pod: Object, volume: Object) -> None:
        """Tells the Pods every two minutes that no attacher answers."""
        name, now_ns, csi = name_of(attachment), self.process.now_ns, volume["spec"]["csi"]
        if not dig(attachment, "status", "attached"):
            error = brief(dig(attachment, "status", "attachError", "message", default=""))
            self.waits(node, ObjectRef.of(PODS, pod), reasons.AttacherAwaited(name_of(volume), csi["driver"], error))
        if dig(attachment, "status", "attached") or dig(attachment, "status", "attachError"):
            self._asked.pop(name, None)
            return
        if now_ns >= self._asked.setdefault(name, now_ns) + ATTACH_NS:
            self._asked[name] = now_ns
            self._report_attaching(attachment, (
                f"timed out waiting for external-attacher of {csi['driver']} CSI driver to attach volume "
                f"{csi['volumeHandle']}"
            ))
        self.queue.add_after(node, self._asked[name] + ATTACH_NS - now_ns)

    def _is_in_use(self, key: str, volume: str, attachment: str) -> bool:
        """Whether the node has the volume mounted, and is alive enough to wait for."""
        node = self._nodes.cache.get("", key)
        if node is None or is_out_of_service(node) or volume not in dig(node, "status", "volumesInUse", default=()):
            return False
        since_ns = self._idle.setdefault(attachment, self.process.now_ns)
        left_ns = since_ns + MAX_UNMOUNT_NS - self.process.now_ns
        if left_ns > 0:
            self.queue.add_after(key, left_ns)
        return left_ns > 0 or condition_is_true(node, "Ready")

    def _is_held_elsewhere(self, pod: Document, volume: Object, node: str) -> bool:
        modes = dig(volume, "spec", "accessModes", default=None) or ()
        if any(mode in SHARED_MODES for mode in modes):
            return False
        holders = [
            str(dig(each, "spec", "nodeName")) for each in self._attachments.cache.list()
            if dig(each, "spec", "nodeName") != node and self._identity_of(each) == _identity(volume)
        ]
        if holders:
            wanted = (each for holder in holders for each in self._wanted_attachments(holder))
            users = [user for user, used in wanted if _identity(used) == _identity(volume)]
            self._report_multi_attach(pod, name_of(volume), users)
            self.waits(node, ObjectRef.of(PODS, pod), reasons.VolumeHeld(name_of(volume), holders[0]))
        return bool(holders)

    def _report_multi_attach(self, pod: Object, volume: str, users: Sequence[Object]) -> None:
        """Says who has a volume on other nodes, as far as somebody who reads this Pod's events may know."""
        near = [name_of(user) for user in users if namespace_of(user) == namespace_of(pod)]
        far = f"{len(users) - len(near)} pod(s) in different namespaces" if len(users) > len(near) else ""
        known = f"pod(s) {', '.join(near)}" if near else ""
        why = f"used by {' and '.join(each for each in (known, far) if each)}"
        if not users:
            why = "exclusively attached to one node and can't be attached to another"
        message = f'{MULTI_ATTACH} for volume "{volume}" Volume is already {why}'
        self.recorder.event(pod, "Warning", "FailedAttachVolume", message)

    async def _attach(self, node: str, name: str, volume: Object) -> None:
        source = {"persistentVolumeName": name_of(volume)} if uid_of(volume) else {"inlineVolumeSpec": volume["spec"]}
        await self.api.create(VOLUMEATTACHMENTS, {
            "apiVersion": VOLUMEATTACHMENTS.api_version, "kind": VOLUMEATTACHMENTS.kind, "metadata": {"name": name},
            "spec": {"attacher": volume["spec"]["csi"]["driver"], "nodeName": node, "source": source},
        })
        self.acted(
            node,
            observed=localized("a Pod uses {volume}", volume=name_of(volume)),
            difference=localized("it is not attached"),
            actions=[localized("attach it")],
        )


def _identity(volume: Object) -> str:
    """How a Node's status names a CSI volume; "" for others."""
    csi = dig(volume, "spec", "csi")
    return unique_name(csi["driver"], csi["volumeHandle"]) if csi else ""
