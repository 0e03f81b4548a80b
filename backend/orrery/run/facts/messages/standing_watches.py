"""How many watches the scheduler, the controller managers and each kubelet have open at the API servers."""

from collections import Counter

from orrery.apiserver.events import WatchChanged
from orrery.kernel import ProcessExited
from orrery.records.hops import WatchesRecord
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.messages.hops import MANAGERS, SCHEDULER
from orrery.run.record_store import RecordStore

NODE_USER = "system:node:"


class StandingWatches:
    def __init__(self, store: RecordStore) -> None:
        self._store = store
        self._open: dict[str, dict[int, str]] = {}  # by API server and call: the role
        self._counts = Counter[str]()

    def handlers(self) -> Handlers:
        return {WatchChanged: self._watch_changed, ProcessExited: self._process_exited}

    def _watch_changed(self, event: WatchChanged) -> None:
        calls, role = self._open.setdefault(event.source, {}), _role_of(event.user)
        if event.open and role and event.call not in calls:
            calls[event.call] = role
            self._count(event.time_ns, role, 1)
        elif not event.open and event.call in calls:
            self._count(event.time_ns, calls.pop(event.call), -1)

    def _process_exited(self, event: ProcessExited) -> None:
        for role in self._open.pop(event.source, {}).values():
            self._count(event.time_ns, role, -1)

    def _count(self, t_ns: int, role: str, change: int) -> None:
        self._counts[role] += change
        key, count = f"watches/{role}", self._counts[role]
        self._store.touch(t_ns, key, lambda: WatchesRecord(id=key, role=role, count=count) if count else None)


def _role_of(user: str) -> str:
    if user.startswith(NODE_USER):
        return f"{user.removeprefix(NODE_USER)}/kubelet"
    name = user.removeprefix("system:")
    return name if name in (SCHEDULER, *MANAGERS) else ""
