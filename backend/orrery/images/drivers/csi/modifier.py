"""external-resizer, second part: changes the settings of volumes whose claims name another VolumeAttributesClass.

    claim status   modifyVolumeStatus: Pending (no such class), InProgress, Infeasible (the driver refuses the settings)
                   currentVolumeAttributesClassName: the class that the volume has

Source: kubernetes-csi/external-resizer, pkg/modifycontroller.
"""

from __future__ import annotations

from typing import Any

from orrery.controllers.controller import Controller, cached
from orrery.images.drivers.csi.provisioner import RETRY_NS, Ask
from orrery.kernel import MINUTE, RpcError, localized
from orrery.machinery.objects import Document, conditions_of, dig, is_deleting, name_of, set_condition
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, VOLUMEATTRIBUTESCLASSES
from orrery.machinery.storage.volumes import volume_name_of
from orrery.machinery.wire import StatusError

MODIFYING, FAILED = "ModifyingVolume", "ModifyVolumeError"
PENDING, IN_PROGRESS, INFEASIBLE = "Pending", "InProgress", "Infeasible"
AGAIN_NS = 1 * MINUTE  # for a class that does not exist yet, and for settings that the driver has refused


class Modifier(Controller):
    """Keys are claims."""

    name = "csi-modifier"
    compares = localized("the requested VolumeAttributesClass vs. the volume's current class")
    driver = ""
    ask: Ask
    workers = 10
    backoff_ns = RETRY_NS

    def start(self) -> None:
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._volumes = self.informers.of(PERSISTENTVOLUMES)
        self._claims.add_handlers(self.enqueue, lambda old, new: self._changed(old, new))

    def _changed(self, old: Document, new: Document) -> None:
        """The modifier's own changes of the status need no answer."""
        if old.get("spec") != new.get("spec") or dig(old, "status", "phase") != dig(new, "status", "phase"):
            self.enqueue(new)

    async def sync(self, key: str) -> None:
        claim = cached(self._claims.cache, key)
        if claim is None or is_deleting(claim) or dig(claim, "status", "phase") != "Bound":
            return
        wanted = dig(claim, "spec", "volumeAttributesClassName")
        if not wanted or wanted == dig(claim, "status", "currentVolumeAttributesClassName"):
            return
        volume = self._volumes.cache.get("", volume_name_of(claim))
        if volume is None or dig(volume, "spec", "csi", "driver") != self.driver:
            return
        try:
            chosen = await self.api.get(VOLUMEATTRIBUTESCLASSES, wanted)
        except StatusError as error:
            if error.code != 404:
                raise
            await self._write(claim, modifyVolumeStatus={"status": PENDING, "targetVolumeAttributesClassName": wanted})
            self.queue.add_after(key, AGAIN_NS)
            return
        await self._modify(key, claim, volume, chosen)

    async def _modify(self, key: str, claim: Document, volume: Document, chosen: Document) -> None:
        wanted, name = name_of(chosen), name_of(volume)
        progress = {"status": IN_PROGRESS, "targetVolumeAttributesClassName": wanted}
        condition = {"type": MODIFYING, "status": "True", "message": "ModifyVolume operation in progress."}
        claim = await self._write(claim, condition, modifyVolumeStatus=progress)
        message = f"external resizer is modifying volume {name_of(claim)} with vac {wanted}"
        self.recorder.event(claim, "Normal", "VolumeModify", message)
        handle, parameters = dig(volume, "spec", "csi", "volumeHandle"), chosen.get("parameters") or {}
        try:
            await self.ask("ControllerModifyVolume", {"volume_id": handle, "mutable_parameters": parameters})
        except RpcError as error:
            await self._failed(key, claim, progress, error)
            return
        self.acted(
            key, observed=localized("the claim specifies the class {name}", name=wanted),
            difference=localized("its volume has different settings"),
            actions=[localized("changed {volume}", volume=name)],
        )
        spec = {**volume["spec"], "volumeAttributesClassName": wanted}
        await self.api.update(PERSISTENTVOLUMES, {**volume, "spec": spec})
        claim = await self._write(claim, modifyVolumeStatus=None, currentVolumeAttributesClassName=wanted)
        message = f"external resizer modified volume {name_of(claim)} with vac {wanted} successfully"
        self.recorder.event(claim, "Normal", "VolumeModifySuccessful", message)

    async def _failed(self, key: str, claim: Document, progress: Document, error: RpcError) -> None:
        """The driver may refuse the settings for good; other errors are tried again soon."""
        refused = "code = InvalidArgument" in str(error)
        text = f"ModifyVolume failed with error: {error}. Waiting for retry."
        status = {**progress, "status": INFEASIBLE} if refused else progress
        condition = {"type": FAILED, "status": "True", "message": text}
        claim = await self._write(claim, condition, modifyVolumeStatus=status)
        self.recorder.event(claim, "Warning", "VolumeModifyFailed", str(error))
        if not refused:
            raise error
        self.queue.add_after(key, AGAIN_NS)

    async def _write(self, claim: Document, condition: Document | None = None, **status: Any) -> Document:
        """Replaces the condition that tells how far the change is."""
        kept = [one for one in conditions_of(claim) if one["type"] not in (MODIFYING, FAILED)]
        conditions = kept if condition is None else set_condition(kept, condition, self.process.timestamp())
        changed = {**claim["status"], **status, "conditions": conditions or None}
        new = {**claim, "status": {key: value for key, value in changed.items() if value is not None}}
        return await self.api.update(PERSISTENTVOLUMECLAIMS, new, "status")
