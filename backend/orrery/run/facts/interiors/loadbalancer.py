"""Inside a load balancer: the API servers behind it, and the results of health checks."""

from orrery.cluster.events import BackendChanged
from orrery.kernel import ProcessExited
from orrery.records.interiors import BackendPart
from orrery.records.texts import localize
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.interior import InteriorProjection
from orrery.run.record_store import RecordStore


class LoadBalancers(InteriorProjection):
    names = ("load-balancer",)

    def __init__(self, store: RecordStore) -> None:
        super().__init__(store)
        self._backends: dict[str, dict[str, None]] = {}  # by component

    def handlers(self) -> Handlers:
        return {BackendChanged: self._changed}

    def exited(self, event: ProcessExited) -> None:
        for backend in self._backends.pop(event.source, {}):
            self._touch(event.time_ns, event.source, backend, lambda: None)

    def _changed(self, event: BackendChanged) -> None:
        self._backends.setdefault(event.source, {})[event.backend] = None
        part = BackendPart(backend=event.backend, up=event.up, reason=localize(event.reason), since_ns=event.time_ns)
        self._touch(event.time_ns, event.source, event.backend, lambda: part)
