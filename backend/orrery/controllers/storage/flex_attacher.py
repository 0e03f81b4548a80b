"""Attaches FlexVolumes: the attach-detach controller runs the driver's script on its own machine."""

from __future__ import annotations

from collections.abc import Callable

from orrery.controllers.storage.attached_disks import DiskUse
from orrery.kernel import SECOND, Process
from orrery.machinery.objects import dig
from orrery.machinery.storage.flex_volumes import FlexCaller, FlexFailed, attaches

_FIRST_NS, _MOST_NS = SECOND // 2, 122 * SECOND  # between the tries of a command that fails
_LOOK_NS = 5 * SECOND  # for a driver that is missing


class FlexAttacher:
    """``drivers`` None: the machine has none. ``retry`` is called with a node and a delay."""

    def __init__(self, process: Process, drivers: FlexCaller | None, retry: Callable[[str, int], object]) -> None:
        self._process, self._drivers, self._retry = process, drivers, retry
        self._failed: dict[tuple[str, str], tuple[int, int]] = {}  # by node and disk: the next try, and the last pause

    async def is_needed(self, use: DiskUse, node: str) -> bool:
        """Whether a volume has to be attached. Without its driver that is not known, and nothing happens."""
        if not use.driver or self._drivers is None:
            return not use.driver
        about = await self._drivers.about(use.driver)
        if about is None and dig(use.pod, "status", "phase") == "Pending":
            self._retry(node, _LOOK_NS)
        return about is not None and attaches(about)

    async def attach(self, use: DiskUse, node: str) -> str | None:
        """The path of the device on the node; None if it is too early for another try. Raises FlexFailed."""
        return await self._call(node, use.disk, "attach", use.options) if use.driver else ""

    async def detach(self, disk: str, node: str) -> bool:
        """Returns whether the volume is detached now."""
        try:
            is_flex = not disk.startswith("kubernetes.io/")
            return not is_flex or await self._call(node, disk, "detach", disk.rpartition("/")[2]) is not None
        except FlexFailed as error:
            self._process.log(f'DetachVolume.Detach failed for volume "{disk}" on node "{node}" : {error}', "error")
            return False

    async def _call(self, node: str, disk: str, command: str, argument: str) -> str | None:
        now_ns, (next_ns, pause_ns) = self._process.now_ns, self._failed.get((node, disk), (0, 0))
        if self._drivers is None:
            return None
        if now_ns < next_ns:
            self._retry(node, next_ns - now_ns)
            return None
        try:
            answer = await self._drivers.call(disk.rpartition("/")[0], command, argument, node)
        except FlexFailed:
            pause_ns = min(2 * pause_ns or _FIRST_NS, _MOST_NS)
            self._failed[node, disk] = self._process.now_ns + pause_ns, pause_ns
            self._retry(node, pause_ns)
            raise
        self._failed.pop((node, disk), None)
        return str(dig(answer, "device", default=""))
