"""Background work of an API server that follows changes of some kinds."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from typing import TYPE_CHECKING

from orrery.etcd import EtcdError
from orrery.kernel import SECOND, Event, sleep
from orrery.machinery.resources import Resource

if TYPE_CHECKING:
    from orrery.apiserver.server import ApiServer
    from orrery.apiserver.storage.cacher import Change

RETRY_NS = 1 * SECOND


async def reconcile(server: ApiServer, kinds: Sequence[Resource], work: Callable[[ApiServer], Awaitable[None]]) -> None:
    """Calls ``work`` when the watch cache is filled and after changes of these kinds, once for several quick ones."""
    cacher, changed, lost = server.cacher, Event(server.process.kernel), Event(server.process.kernel)

    def note(change: Change) -> None:
        changed.set()

    def reset() -> None:
        lost.set()
        changed.set()

    while True:
        await cacher.ready.wait()
        lost.clear()
        for kind in kinds:
            cacher.listen(kind, note, reset)
        while not lost.is_set():
            changed.clear()
            try:
                await work(server)
            except EtcdError as error:
                server.process.log(f"{kinds[0].plural}: {error.message}", "error")
                await sleep(RETRY_NS)
                continue
            await changed.wait()
