"""The writes of the API servers that etcd keeps waiting, as it does while it has no leader."""

from orrery.etcd.requests.kv import Txn
from orrery.kernel import MILLISECOND, SECOND, Kernel, MessageSent
from orrery.records.consensus import WaitingWritesRecord
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore

USUAL_NS = 100 * MILLISECOND  # a write that takes less does not count as waiting
LONGEST_NS = 10 * SECOND  # after this, its API server has given up


class WaitingWrites:
    def __init__(self, store: RecordStore, kernel: Kernel) -> None:
        self._store = store
        self._kernel = kernel
        self._unanswered: dict[int, tuple[int, str]] = {}  # by call, oldest first: since when, and who waits
        self._count = 0
        store.polls.append(self._look)

    def handlers(self) -> Handlers:
        return {MessageSent: self._sent}

    def _sent(self, event: MessageSent) -> None:
        if event.protocol != "etcd":
            return
        if event.part != "request":
            self._unanswered.pop(event.call, None)
        elif isinstance(event.body, Txn):
            self._unanswered[event.call] = (event.time_ns, event.source)
            oldest = next(iter(self._unanswered))
            if event.time_ns - self._unanswered[oldest][0] > LONGEST_NS:
                del self._unanswered[oldest]

    def _look(self) -> None:
        now_ns = self._kernel.now_ns
        waiting = (
            source for since_ns, source in self._unanswered.values() if USUAL_NS < now_ns - since_ns < LONGEST_NS
        )
        count = sum(process is not None and process.alive for process in map(self._kernel.find_process, waiting))
        if count != self._count:
            self._count = count
            self._store.touch(now_ns, "waiting-writes", lambda: WaitingWritesRecord(count=count) if count else None)
