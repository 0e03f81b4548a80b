"""external-resizer: expands the volumes of claims that request more than they have, and changes their settings
(``csi_modifier``).

It runs in a container (``csi-resizer``) next to ``csi_provisioner`` and the driver, which does the work. A driver whose
volumes also need work on the node says so; the claim then waits until a kubelet has done it. Source:
kubernetes-csi/external-resizer.
"""

from __future__ import annotations

from orrery.client import ApiClient
from orrery.controllers.common import reports
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.controller import Controller, Informers, cached
from orrery.images.drivers.csi.modifier import Modifier
from orrery.images.drivers.csi.provisioner import RETRY_NS, Ask
from orrery.kernel import MINUTE, Process, RpcError, localized
from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, find_condition, name_of, put
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES
from orrery.machinery.storage.csi_migration import csi_of
from orrery.machinery.storage.expansion import (
    FAILED,
    FOR_NODE,
    IN_CONTROLLER,
    INFEASIBLE,
    NODE_INFEASIBLE,
    PENDING,
    RESIZING,
    after_error,
    allocated_to,
    expanded_to,
    in_step,
    needs_expansion,
    progress_of,
    waits_for_node,
    with_condition,
    without_progress,
)
from orrery.machinery.storage.volumes import capacity_of, requested_by, volume_name_of

_SLOW_RETRY_NS = 5 * MINUTE
WAITS_FOR_NODE = "Waiting for user to (re-)start a pod to finish file system resize of volume on node."


async def resize(process: Process, api: ApiClient, ask: Ask, driver: str) -> None:
    """The program: expands volumes of ``driver`` until it is stopped."""
    informers = Informers(api)
    parts = [kind(process, api, informers, ControllerManagerConfig()) for kind in (VolumeResizer, Modifier)]
    for part in parts:
        part.driver, part.ask = driver, ask
        part.recorder = type(part.recorder)(api, component=f"external-resizer {driver}")
        part.start()
    await informers.start()
    process.log(f'"Starting external resizer" controller="{driver}"')
    for part in parts:
        part.run()
    await process.event().wait()


class VolumeResizer(Controller):
    """Keys are claims."""

    name = "csi-resizer"
    compares = localized("a claim's requested size vs. its volume's size")
    driver = ""
    ask: Ask
    workers = 10
    backoff_ns = RETRY_NS

    def start(self) -> None:
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._volumes = self.informers.of(PERSISTENTVOLUMES)
        self._refused: dict[str, tuple[str, int]] = {}  # the size that the driver refused, and when to ask again
        self._claims.add_handlers(self.enqueue, lambda _, new: self.enqueue(new))

    async def sync(self, key: str) -> None:
        claim = cached(self._claims.cache, key)
        if claim is None or not needs_expansion(claim):
            self._refused.pop(key, None)
            return
        volume = self._volumes.cache.get("", volume_name_of(claim))
        if volume is None or csi_of(volume).get("driver") != self.driver:
            return
        if waits_for_node(claim):
            return  # a newer request waits too, until the kubelet has set the size
        size = _next_size(claim, volume)
        if progress_of(claim) == NODE_INFEASIBLE:  # the volume has grown, so a kubelet has to try again
            self._refused.setdefault(key, (size, self.process.now_ns + _SLOW_RETRY_NS))
        refused_size, again_ns = self._refused.pop(key, ("", 0))
        if size == refused_size and again_ns > self.process.now_ns:
            self._refused[key] = size, again_ns
            self.queue.add_after(key, again_ns - self.process.now_ns)
            return
        await self._expand(key, await self._begin(claim, size), volume, size)

    async def _begin(self, claim: Document, size: str) -> Document:
        """Another try with the same size keeps the error of the last one in the status."""
        if size != allocated_to(claim) or not progress_of(claim):
            claim = in_step(without_progress(claim), IN_CONTROLLER)
            claim = put(claim, "status", "allocatedResources", "storage", value=size)
        return await self._write(with_condition(claim, RESIZING, self.process.timestamp()))

    async def _expand(self, key: str, claim: Document, volume: Document, size: str) -> None:
        name = name_of(volume)
        self.recorder.event(claim, "Normal", "Resizing", f"External resizer is resizing volume {name}")
        request = {
            "volume_id": csi_of(volume)["volumeHandle"],
            "capacity_range": {"required_bytes": quantity.units(size)},
            "volume_capability": {"block" if dig(volume, "spec", "volumeMode") == "Block" else "mount": {}},
        }
        try:
            answer = await self.ask("ControllerExpandVolume", request)
        except RpcError as error:
            message = f'resize volume "{name}" by resizer "{self.driver}" failed: {error}'
            self.recorder.event(claim, "Warning", "VolumeResizeFailed", message)
            await self._fail(key, claim, str(error))
            raise
        await self.api.update(PERSISTENTVOLUMES, put(volume, "spec", "capacity", "storage", value=size))
        self.acted(
            key,
            observed=reports.claim_requests(size),
            difference=reports.VOLUME_IS_SMALLER,
            actions=[localized("expanded {volume}", volume=name)],
        )
        if answer.get("node_expansion_required"):
            claim = with_condition(claim, PENDING, self.process.timestamp(), WAITS_FOR_NODE)
            await self._write(in_step(claim, FOR_NODE))
            message = "Require file system resize of volume on node"
            self.recorder.event(claim, "Normal", "FileSystemResizeRequired", message)
        else:
            await self._write(expanded_to(claim, size))
            self.recorder.event(claim, "Normal", "VolumeResizeSuccessful", "Resize volume succeeded")

    async def _fail(self, key: str, claim: Document, error: str) -> None:
        """Writes the driver's error into the status, unless the volume may still be growing."""
        failed = after_error(claim, error, self.process.timestamp(), on_node=False)
        if failed is not claim:
            await self._write(failed)
        if progress_of(failed) == INFEASIBLE:
            self._refused[key] = allocated_to(claim), self.process.now_ns + _SLOW_RETRY_NS

    async def _write(self, claim: Document) -> Document:
        return await self.api.update(PERSISTENTVOLUMECLAIMS, claim, "status")


def _next_size(claim: Document, volume: Document) -> str:
    """What the claim requests; but an expansion whose result is unknown is finished first, and no volume shrinks."""
    is_open = progress_of(claim) == IN_CONTROLLER and find_condition(claim, FAILED) is None
    is_open |= progress_of(claim) == NODE_INFEASIBLE
    size = (is_open and allocated_to(claim)) or requested_by(claim)
    return max(size, capacity_of(volume), key=quantity.nano)
