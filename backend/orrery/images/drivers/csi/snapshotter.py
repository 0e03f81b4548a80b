"""csi-snapshotter: has the driver take and delete the snapshots that VolumeSnapshotContents describe.

It runs in a container next to the driver. Source: kubernetes-csi/external-snapshotter, pkg/sidecar-controller.
"""

from __future__ import annotations

from orrery.client import ApiClient
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.controller import Controller, Informers
from orrery.images.drivers.csi.provisioner import RETRY_NS, Ask
from orrery.kernel import Process, RpcError, localized
from orrery.machinery.objects import Document, annotations_of, dig, is_deleting, meta, name_of
from orrery.machinery.storage.snapshots import BEING_DELETED, VOLUMESNAPSHOTCONTENTS, has_one_source

FINALIZER = "snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection"


async def take_snapshots(process: Process, api: ApiClient, ask: Ask, driver: str) -> None:
    """The program: takes snapshots of ``driver`` until it is stopped."""
    informers = Informers(api)
    snapshotter = Snapshotter(process, api, informers, ControllerManagerConfig())
    snapshotter.driver, snapshotter.ask = driver, ask
    snapshotter.recorder = type(snapshotter.recorder)(api, component=f"csi-snapshotter {driver}")
    snapshotter.start()
    await informers.start()
    process.log(f'"Starting CSI snapshotter" driver="{driver}"')
    snapshotter.run()
    await process.event().wait()


class Snapshotter(Controller):
    """Keys are VolumeSnapshotContents."""

    name = "csi-snapshotter"
    compares = localized("VolumeSnapshotContents vs. the driver's snapshots")
    driver = ""
    ask: Ask
    workers = 10
    backoff_ns = RETRY_NS

    def start(self) -> None:
        self._contents = self.informers.of(VOLUMESNAPSHOTCONTENTS)
        self._contents.add_handlers(self.enqueue, lambda _, new: self.enqueue(new))

    async def sync(self, key: str) -> None:
        content = self._contents.cache.get("", key)
        if content is None or dig(content, "spec", "driver") != self.driver:
            return
        finalizers = meta(content).get("finalizers") or []
        handle = dig(content, "status", "snapshotHandle")
        is_bound = bool(dig(content, "spec", "volumeSnapshotRef", "uid"))
        if is_deleting(content):
            if is_bound and BEING_DELETED not in annotations_of(content):
                return  # its VolumeSnapshot still needs it
            if handle and dig(content, "spec", "deletionPolicy") == "Delete":
                self.acted(
                    key, observed=localized("the VolumeSnapshotContent is being deleted"),
                    difference=localized("its snapshot must be deleted too"),
                    actions=[localized("asked the driver to delete the snapshot")],
                )
                try:
                    await self.ask("DeleteSnapshot", {"snapshot_id": handle})
                except RpcError:
                    self.recorder.event(content, "Warning", "SnapshotDeleteError", "Failed to delete snapshot")
                    raise
            if FINALIZER in finalizers:
                await self._write(content, [each for each in finalizers if each != FINALIZER])
        elif not handle and is_bound and has_one_source(content):
            if FINALIZER not in finalizers:
                content = await self._write(content, [*finalizers, FINALIZER])
            await self._take(content)

    async def _take(self, content: Document) -> None:
        """Lets the driver take the snapshot, or find the one that the content names."""
        given, source = dig(content, "spec", "source", "snapshotHandle"), dig(content, "spec", "source", "volumeHandle")
        self.acted(
            name_of(content),
            observed=localized("the VolumeSnapshotContent is bound to a VolumeSnapshot"),
            difference=localized("its status does not reference a snapshot"),
            actions=[
                localized("asked the driver to find the snapshot") if given
                else localized("asked the driver to take a snapshot")
            ],
        )
        try:
            answer = await (
                self.ask("ListSnapshots", {"snapshot_id": given}) if given else self.ask("CreateSnapshot", {
                    "source_volume_id": source, "name": name_of(content).replace("snapcontent-", "snapshot-"),
                })
            )
        except RpcError as error:
            message = f"Failed to check and update snapshot content: failed to list snapshot: {error}" if given else \
                f'Failed to create snapshot: failed to take snapshot of the volume {source}: "{error}"'
            reason = "SnapshotContentCheckandUpdateFailed" if given else "SnapshotCreationFailed"
            await self._fail(content, reason, message)
            raise
        status = {
            "snapshotHandle": answer["snapshot_id"], "readyToUse": True, "restoreSize": answer["size_bytes"],
            "creationTime": self.process.wall_ns(),
        }
        await self.api.update(VOLUMESNAPSHOTCONTENTS, {**content, "status": status}, "status")

    async def _fail(self, content: Document, reason: str, message: str) -> None:
        if dig(content, "status", "error", "message") == message:
            return
        error = {"time": self.process.timestamp(), "message": message}
        changed = {**content, "status": {"readyToUse": False, "error": error}}
        await self.api.update(VOLUMESNAPSHOTCONTENTS, changed, "status")
        self.recorder.event(content, "Warning", reason, message)

    async def _write(self, content: Document, finalizers: list[str]) -> Document:
        changed = {**content, "metadata": {**meta(content), "finalizers": finalizers}}
        return await self.api.update(VOLUMESNAPSHOTCONTENTS, changed)
