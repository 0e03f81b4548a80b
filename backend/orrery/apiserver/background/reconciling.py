"""Background work of an API server that follows changes of some kinds."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence

from orrery.apiserver.storage.cacher import Cacher, Change
from orrery.etcd.errors import EtcdError
from orrery.kernel import SECOND, Event, Process, sleep
from orrery.machinery.resources import Resource
from orrery.machinery.wire import StatusError

RETRY_NS = 1 * SECOND


async def reconcile(
    process: Process, cacher: Cacher, kinds: Sequence[Resource], work: Callable[[], Awaitable[None]]
) -> None:
    """Calls ``work`` when the watch cache is filled and after changes of these kinds, once for several quick ones."""
    changed, lost = Event(process.kernel), Event(process.kernel)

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
                await work()
            except (EtcdError, StatusError) as error:
                process.log(f"{kinds[0].plural}: {error.message}", "error")
                await sleep(RETRY_NS)
                continue
            await changed.wait()
