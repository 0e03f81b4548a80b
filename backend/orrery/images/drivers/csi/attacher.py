"""external-attacher: attaches and detaches volumes as the VolumeAttachments of its driver require.

It runs in a container (``csi-attacher``) next to ``csi_provisioner`` and the driver, which does the work. Source:
kubernetes-csi/external-attacher.
"""

from __future__ import annotations

from orrery.client import ApiClient
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.controller import Controller, Informers, cached
from orrery.images.drivers.csi.provisioner import RETRY_NS, Ask
from orrery.kernel import SECOND, Process, RpcError, localized
from orrery.machinery.objects import Document, annotations_of, dig, is_deleting, meta, name_of
from orrery.machinery.resources import CSINODES, PERSISTENTVOLUMES, VOLUMEATTACHMENTS
from orrery.machinery.storage.csi_migration import csi_of
from orrery.machinery.storage.volumes import annotated

NODE_ID = "csi.alpha.kubernetes.io/node-id"
MAX_RETRY_NS = 300 * SECOND


async def attach(process: Process, api: ApiClient, ask: Ask, driver: str) -> None:
    """The program: attaches for ``driver`` until it is stopped."""
    informers = Informers(api)
    attacher = Attacher(process, api, informers, ControllerManagerConfig())
    attacher.driver, attacher.ask = driver, ask
    attacher.start()
    await informers.start()
    process.log(f'"Starting CSI attacher" driver="{driver}"')
    attacher.run()
    await process.event().wait()


class Attacher(Controller):
    """Keys are VolumeAttachments."""

    name = "csi-attacher"
    compares = localized("VolumeAttachments vs. the volumes actually attached")
    driver = ""
    ask: Ask
    workers = 10
    backoff_ns = RETRY_NS

    def start(self) -> None:
        self._attachments = self.informers.of(VOLUMEATTACHMENTS)
        self._volumes = self.informers.of(PERSISTENTVOLUMES)
        self._nodes = self.informers.of(CSINODES)
        self._tries: dict[str, int] = {}
        self._attachments.add_handlers(self.enqueue, self._changed)

    def _changed(self, old: Document, new: Document) -> None:
        """Ignores the controller's own error status: it must not cause an immediate retry."""
        if is_deleting(old) != is_deleting(new) or dig(old, "status", "attached") != dig(new, "status", "attached"):
            self.enqueue(new)

    @property
    def finalizer(self) -> str:
        """The finalizer that keeps an attachment until the volume is detached."""
        return f"external-attacher/{self.driver.replace('.', '-')}"

    async def sync(self, key: str) -> None:
        attachment = cached(self._attachments.cache, key)
        if attachment is None or dig(attachment, "spec", "attacher") != self.driver:
            return
        finalizers = meta(attachment).get("finalizers") or []
        try:
            if not is_deleting(attachment):
                if not dig(attachment, "status", "attached"):
                    await self._attach(attachment, finalizers)
            elif self.finalizer in finalizers:
                self._report_detaching(attachment)
                await self._call_driver("ControllerUnpublishVolume", attachment, self._node_id(attachment))
                await self._write(attachment, [each for each in finalizers if each != self.finalizer])
        except RpcError as error:
            await self._failed(key, "detachError" if is_deleting(attachment) else "attachError", str(error))
        else:
            self._tries.pop(key, None)

    async def _attach(self, attachment: Document, finalizers: list[str]) -> None:
        node_id, node = self._node_id(attachment), dig(attachment, "spec", "nodeName")
        self.acted(
            name_of(attachment),
            observed=localized("the volume is needed on {node}", node=node),
            difference=localized("the volume is not attached to that node"),
            actions=[localized("asked the driver to attach the volume")],
        )
        if self.finalizer not in finalizers:
            attachment = await self._write(annotated(attachment, {NODE_ID: node_id}), [*finalizers, self.finalizer])
        await self._call_driver("ControllerPublishVolume", attachment, node_id)
        await self.api.update(VOLUMEATTACHMENTS, {**attachment, "status": {"attached": True}}, "status")

    def _report_detaching(self, attachment: Document) -> None:
        node = dig(attachment, "spec", "nodeName")
        self.acted(
            name_of(attachment),
            observed=localized("the volume is no longer needed on {node}", node=node),
            difference=localized("the volume may still be attached to that node"),
            actions=[localized("asked the driver to detach the volume")],
        )

    def _node_id(self, attachment: Document) -> str:
        """The driver's name for the node: from its CSINode, or as noted when the volume was attached."""
        node = str(dig(attachment, "spec", "nodeName", default=""))
        for driver in dig(self._nodes.cache.get("", node), "spec", "drivers", default=()):
            if driver["name"] == self.driver:
                return str(driver["nodeID"])
        noted = annotations_of(attachment).get(NODE_ID)
        if noted is None:
            raise RpcError(f"CSINode {node} does not contain driver {self.driver}")
        return noted

    async def _call_driver(self, kind: str, attachment: Document, node_id: str) -> None:
        """Tells the driver to attach or detach the volume, if it still exists."""
        name = str(dig(attachment, "spec", "source", "persistentVolumeName", default=""))
        volume = self._volumes.cache.get("", name)
        if source := dig(attachment, "spec", "source", "inlineVolumeSpec", "csi") or csi_of(volume):
            await self.ask(kind, {"volume_id": source["volumeHandle"], "node_id": node_id})

    async def _failed(self, key: str, which: str, why: str) -> None:
        """Sets the error in the attachment's status. The delay before the next attempt doubles after each failure."""
        tries = self._tries[key] = self._tries.get(key, 0) + 1
        self.queue.add_after(key, min(SECOND << (tries - 1), MAX_RETRY_NS))
        self.process.log(f'"Error processing" VolumeAttachment="{key}" err="{why}"', level="error")
        attachment = await self.api.get(VOLUMEATTACHMENTS, key)
        error = {"time": self.process.timestamp(), "message": why}
        status = {"attached": False, **(attachment.get("status") or {}), which: error}
        await self.api.update(VOLUMEATTACHMENTS, {**attachment, "status": status}, "status")

    async def _write(self, attachment: Document, finalizers: list[str]) -> Document:
        changed = {**attachment, "metadata": {**meta(attachment), "finalizers": finalizers}}
        return await self.api.update(VOLUMEATTACHMENTS, changed)
