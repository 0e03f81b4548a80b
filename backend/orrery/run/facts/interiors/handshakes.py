"""The last TLS handshakes of each component."""

from orrery.apiserver.events import RequestAuthorized
from orrery.apiserver.identity import COMPONENT_PREFIXES
from orrery.client.events import TlsHandshake
from orrery.client.tls import MAX_SEEN
from orrery.etcd.events import EtcdHandshake
from orrery.kernel import ProcessExited
from orrery.kernel.bounded import BoundedDict
from orrery.records.interiors import HandshakePart, HandshakeStep
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.interior import InteriorProjection
from orrery.run.record_store import RecordStore

KEPT = 12  # of the cluster's own components, and of others
KEPT_OF_ONE = 3  # with the same other side, so that one busy client does not replace the others


class Handshakes(InteriorProjection):
    def __init__(self, store: RecordStore) -> None:
        super().__init__(store)
        self._kept: dict[str, dict[int, str]] = {}  # by component and event: the other side
        self._earlier: dict[str, BoundedDict[int, TlsHandshake]] = {}  # by component: those that can come back

    def handlers(self) -> Handlers:
        return {TlsHandshake: self._shook_hands, EtcdHandshake: self._shook_hands, RequestAuthorized: self._used}

    def exited(self, event: ProcessExited) -> None:
        self._earlier.pop(event.source, None)
        for number in self._kept.pop(event.source, ()):
            self._touch(event.time_ns, event.source, f"handshake/{number}", lambda: None)

    def _shook_hands(self, event: TlsHandshake | EtcdHandshake) -> None:
        if isinstance(event, TlsHandshake) and not event.client.startswith(COMPONENT_PREFIXES):
            self._earlier.setdefault(event.source, BoundedDict(MAX_SEEN))[event.id] = event
        self._show(event.time_ns, event)

    def _used(self, request: RequestAuthorized) -> None:
        """The handshake of a request is kept as if it were new. Those of kubelets do not come back: a large cluster
        would replace them all the time."""
        kept = self._kept.get(request.source, {})
        if request.handshake in kept:
            kept[request.handshake] = kept.pop(request.handshake)
        elif (known := self._earlier.get(request.source)) and (earlier := known.get(request.handshake)):
            self._show(request.time_ns, earlier)

    def _show(self, t_ns: int, event: TlsHandshake | EtcdHandshake) -> None:
        if isinstance(event, EtcdHandshake):
            client, server = event.common_name or event.peer, ""
        else:
            client, server = event.client, event.server
        kept = self._kept.setdefault(event.source, {})
        kept[event.id] = side = server or client
        self._touch(t_ns, event.source, f"handshake/{event.id}", lambda: HandshakePart(
            t_ns=event.time_ns, client=client, server=server, version=event.version, refused=event.refused,
            messages=tuple(HandshakeStep(sender=by, name=name, fields=fields) for by, name, fields in event.messages),
            event=event.id,
        ))
        same = [number for number, other in kept.items() if other == side]
        is_component = side.startswith(COMPONENT_PREFIXES)
        alike = [number for number, other in kept.items() if other.startswith(COMPONENT_PREFIXES) == is_component]
        if len(same) > KEPT_OF_ONE or len(alike) > KEPT:
            oldest = same[0] if len(same) > KEPT_OF_ONE else alike[0]
            del kept[oldest]
            self._touch(t_ns, event.source, f"handshake/{oldest}", lambda: None)
