"""Whether clients keep sending requests to an application, so that the page does not call the cluster idle, and
whether they fail, so that the pace does not rush through an outage."""

from orrery.kernel import SECOND
from orrery.node.events import RequestEnded
from orrery.records.workloads import LoadRecord
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore

PAUSE_NS = 5 * SECOND  # requests that end further apart are single ones, not load
SILENCE_NS = 2 * SECOND  # without any end for longer, the requests hang
TIMEOUT_NS = 30 * SECOND  # clients give up within this time, so after it the load has ended


class RequestLoad:
    """Renews the record at most once a virtual second, however many requests there are."""

    def __init__(self, store: RecordStore) -> None:
        self._store = store
        self._ended_ns = -PAUSE_NS
        self._renew_ns = 0
        self._load_ns = self._failed_ns = -TIMEOUT_NS  # when a request of the load last ended, and failed

    def handlers(self) -> Handlers:
        return {RequestEnded: self._request_ended}

    def is_disturbed(self, now_ns: int) -> bool:
        """Whether requests of a load fail or hang."""
        return now_ns - self._failed_ns < PAUSE_NS or SILENCE_NS < now_ns - self._load_ns < TIMEOUT_NS

    def _request_ended(self, event: RequestEnded) -> None:
        now_ns, before_ns = event.time_ns, self._ended_ns
        self._ended_ns = now_ns
        if now_ns - before_ns < PAUSE_NS or now_ns - self._load_ns < TIMEOUT_NS:
            self._load_ns = now_ns
            if event.outcome not in ("ok", "4xx"):
                self._failed_ns = now_ns
        if now_ns - before_ns < PAUSE_NS and now_ns >= self._renew_ns:
            self._renew_ns = now_ns + SECOND
            self._store.touch(now_ns, "load", lambda: LoadRecord(server=event.server, until_ns=now_ns + PAUSE_NS))
