"""Whether each Service can answer, and the times in which it could not. It needs no requests, but counts failed ones.

A Service is down if none of the endpoints that get its requests works, and partly down if some do not. Either spreads
to the Services whose Pods need it.
"""

from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass, field

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND, HostCrashed, HostStarted, LinkChanged, ProcessHung, ProcessResumed, TraceEvent
from orrery.machinery.objects import annotations_of, dig, labels_of
from orrery.machinery.resources import ENDPOINTSLICES, PODS, SERVICES
from orrery.node.events import ContainerChanged
from orrery.records.availability import AvailabilityRecord, DowntimeRecord, ServiceState
from orrery.run.projections.applications import SERVICE_LABEL
from orrery.run.projections.dependencies import MOST_NEEDS, Dependencies, group_of
from orrery.run.projections.endpoints import EndpointHealth, ListedEndpoint, endpoints_in
from orrery.run.projections.handlers import Handlers
from orrery.run.projections.objects import Objects, Stored
from orrery.run.projections.traffic import Traffic
from orrery.run.record_store import RecordStore

DOWNTIMES_KEPT = 400  # of those that are over
ERRORS_APART_NS = 10 * SECOND  # failed requests that are nearer to each other share a stretch of the lane
TIMEOUT_NS = 35 * SECOND  # so long after a downtime, its requests may still fail
ROUTES_LAG_NS = 3 * SECOND  # so long after a Service has started, kube-proxy may not have written its rules yet
INSTALLS_NS = 60 * SECOND  # so long after its creation, a Service that waits for a new one has not failed
NEEDS, NEEDS_NOT = "orrery.dev/needs", "orrery.dev/does-not-need"  # annotations: "namespace/name", with commas
DNS = "kube-system/kube-dns"  # a Pod that needs a Service by its name needs this one too


@dataclass(slots=True)
class Downtime:
    """`lost`: the endpoints that worked before it, or else the dead ones. `is_closed`: these run, at other ports.
    `is_erring`: its endpoints work, but requests have failed; it ends with the latest of them."""

    number: int
    service: str
    state: ServiceState
    because: str
    is_starting: bool
    from_ns: int
    lost: tuple[ListedEndpoint, ...] = ()
    is_closed: bool = False
    until_ns: int | None = None
    failed: int = 0
    is_erring: bool = False


@dataclass(slots=True)
class _Service:
    """`own`: its state, if it needed no other. `works`: by uid, for the endpoints that get requests."""

    key: str
    created_ns: int
    endpoints: dict[str, ListedEndpoint] = field(default_factory=dict)
    works: dict[str, bool] = field(default_factory=dict)
    given: tuple[tuple[str, ...], tuple[str, ...]] = ((), ())  # what its annotations say it needs, and does not
    groups: dict[str, str] = field(default_factory=dict)  # of its Pods, by uid
    last_working: tuple[ListedEndpoint, ...] = ()
    needs: tuple[str, ...] = ()
    own: ServiceState = "down"
    was_up: bool = False
    downtime: Downtime | None = None
    last: Downtime | None = None  # that is over


class Availability:
    """Follows events, so that a replay finds the same times. `on_downtime` is called when one begins or ends,
    `on_check` when the endpoints of a Service may have changed."""

    def __init__(
        self, store: RecordStore, cluster: Cluster, objects: Objects, dependencies: Dependencies,
        traffic: Traffic | None = None,
    ) -> None:
        self._store = store
        self._objects = objects
        self._dependencies = dependencies
        self.health = EndpointHealth(cluster, objects)
        self._slices: dict[str, dict[str, tuple[ListedEndpoint, ...]]] = {}  # by Service and name
        self._services: dict[str, _Service] = {}
        self._needing: dict[str, _Service] = {}  # those that need others
        self._count = 0
        self._over: OrderedDict[int, None] = OrderedDict()
        self.downtimes: dict[int, Downtime] = {}
        self.on_downtime: Callable[[Downtime], object] = lambda downtime: None
        self.on_check: Callable[[str], object] = lambda key: None
        objects.watch(self._changed)
        dependencies.on_change = self._needs_changed
        if traffic is not None:
            traffic.on_failure = self._request_failed

    def handlers(self) -> Handlers:
        return {
            ContainerChanged: self._container_changed, LinkChanged: self._link_changed,
            **dict.fromkeys((HostCrashed, HostStarted, ProcessHung, ProcessResumed), self._host_changed),
        }

    def services_in(self, namespace: str) -> list[str]:
        return [key for key in self._services if key.startswith(f"{namespace}/")]

    def used_by(self, key: str) -> list[tuple[ListedEndpoint, bool]]:
        """The endpoints that get the requests of a Service, each with whether it works."""
        service = self._services.get(key)
        return [(service.endpoints[uid], works) for uid, works in service.works.items()] if service else []

    def needs_of(self, key: str) -> tuple[str, ...]:
        """The Services that it needs directly, the cluster's DNS included."""
        needs = self._services[key].needs if key in self._services else ()
        return (*needs, DNS) if needs and DNS in self._services and DNS not in (key, *needs) else needs

    def is_missed(self, uid: str) -> bool:
        """Whether a Service is down since it has lost this Pod."""
        lasting = (service.downtime for service in self._services.values())
        return any(pod.uid == uid for each in lasting if each and each.state == "down" for pod in each.lost)

    # -- what changes it

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is SERVICES:
            self._service_changed(event.time_ns, f"{either.namespace}/{either.name}", after)
        elif either.resource is ENDPOINTSLICES:
            key = f"{either.namespace}/{labels_of(either.document).get(SERVICE_LABEL, '')}"
            slices = self._slices.setdefault(key, {})
            if after is not None:
                service = self._objects.get(SERVICES, either.namespace, key.partition("/")[2])
                needs_port = service is not None and bool(dig(service.document, "spec", "ports"))
                slices[either.name] = tuple(endpoints_in(after.document, needs_port=needs_port))
            else:
                slices.pop(either.name, None)
            if not slices:
                del self._slices[key]
            if key in self._services:
                self._list(event.time_ns, self._services[key])

    def _service_changed(self, t_ns: int, key: str, stored: Stored | None) -> None:
        spec = dig(stored.document, "spec", default={}) if stored is not None else {}
        if spec.get("selector") and spec.get("type") != "ExternalName":
            said = annotations_of(stored.document) if stored is not None else {}
            given = _services_named(said.get(NEEDS, "")), _services_named(said.get(NEEDS_NOT, ""))
            known = self._services.get(key)
            if known is None or known.given != given:
                service = self._services.setdefault(key, _Service(key, t_ns))
                service.given = given
                self._list(t_ns, service, is_new=known is None)
            return
        if (gone := self._services.pop(key, None)) is not None:
            self._needing.pop(key, None)
            self._end(t_ns, gone)
            self._touch(t_ns, key)
        self._spread(t_ns)

    def _list(self, t_ns: int, service: _Service, *, is_new: bool = False) -> None:
        before, namespace = service.endpoints, service.key.partition("/")[0]
        service.endpoints = {each.uid: each for part in self._slices.get(service.key, {}).values() for each in part}
        service.works = {uid: ok for uid, ok in service.works.items() if service.endpoints.get(uid) == before[uid]}
        known = service.groups
        service.groups = {uid: known.get(uid) or self._group(namespace, one) for uid, one in service.endpoints.items()}
        self._check(t_ns, service, spreads=self._read_needs(service) or is_new)

    def _group(self, namespace: str, endpoint: ListedEndpoint) -> str:
        pod = self._objects.get(PODS, namespace, endpoint.pod)
        return group_of(pod) if pod is not None else ""

    def _read_needs(self, service: _Service) -> bool:
        """Whether they have changed. A Service without Pods keeps those of its last ones."""
        groups = dict.fromkeys(service.groups.values())
        added, optional = service.given
        named = (*added, *(name for group in groups for name in self._dependencies.of(group)))
        found = dict.fromkeys(name for name in named if name != service.key and name not in optional)
        before, service.needs = service.needs, tuple(found)[:MOST_NEEDS] if groups else service.needs
        if service.needs:
            self._needing[service.key] = service
        else:
            self._needing.pop(service.key, None)
        return service.needs != before

    def _needs_changed(self, t_ns: int) -> None:
        for service in self._services.values():
            if self._read_needs(service):
                self._check(t_ns, service, spreads=True)

    def _container_changed(self, event: ContainerChanged) -> None:
        for service in self._services.values():
            if service.works.pop(event.uid, None) is not None:
                self._check(event.time_ns, service)

    def _host_changed(self, event: TraceEvent) -> None:
        self._check_hosts(event.time_ns, event.source.partition("/")[0])

    def _link_changed(self, event: LinkChanged) -> None:
        self.health.note_link(event)
        self._check_hosts(event.time_ns, event.a, event.b)

    def _check_hosts(self, t_ns: int, *hosts: str) -> None:
        for service in self._services.values():
            elsewhere = {uid: works for uid, works in service.works.items() if service.endpoints[uid].node not in hosts}
            if len(elsewhere) < len(service.works):
                service.works = elsewhere
                self._check(t_ns, service)

    def _request_failed(self, t_ns: int, key: str) -> None:
        service = self._services.get(key)
        if service is None:
            return
        downtime = service.downtime or self._after_downtime(t_ns, service)
        downtime.failed += 1
        self._show(t_ns, downtime)

    def _after_downtime(self, t_ns: int, service: _Service) -> Downtime:
        """What a request that fails while the Service is up belongs to."""
        last = service.last
        if last is None or t_ns - (last.until_ns or 0) > _aftermath_ns(last):
            self._count += 1
            last = service.last = Downtime(self._count, service.key, "partly", "", False, t_ns, is_erring=True)
            self.downtimes[last.number] = last
            self._keep(t_ns, last)
        if last.is_erring:
            last.until_ns = t_ns
        return last

    # -- states

    def _check(self, t_ns: int, service: _Service, *, spreads: bool = False) -> None:
        endpoints, known, namespace = service.endpoints.values(), service.works, service.key.partition("/")[0]
        used = [each for each in endpoints if each.is_ready] or [each for each in endpoints if each.is_serving]
        service.works = {
            each.uid: known[each.uid] if each.uid in known else self.health.works(namespace, each) for each in used
        }
        working = tuple(each for each in used if service.works[each.uid])
        before, service.own = service.own, "down" if not working else "partly" if len(working) < len(used) else "up"
        service.last_working = working or service.last_working
        if not service.was_up and used and not working and all(map(self.health.is_closed, used)):
            service.was_up = spreads = True  # its Pods have started, at other ports
            self._end(t_ns, service)
        self._touch(t_ns, service.key)
        self.on_check(service.key)
        if spreads or service.own != before:
            self._spread(t_ns, service)

    def _spread(self, t_ns: int, *changed: _Service) -> None:
        for service in (*changed, *self._needing.values()):
            state, because = self._state_of(service)
            now = service.downtime
            service.was_up |= state == "up"
            if (state, because) == (("up", "") if now is None else (now.state, now.because)):
                continue
            self._end(t_ns, service)
            if state != "up":
                self._begin(t_ns, service, state, because)
            self._touch(t_ns, service.key)

    def _state_of(self, service: _Service) -> tuple[ServiceState, str]:
        """With the nearest needed Service that is the reason."""
        if service.own == "down":
            return "down", ""
        partly = ""
        needed = [*self.needs_of(service.key)]
        seen = {service.key, *needed}
        for key in needed:  # it grows
            other = self._services.get(key)
            if other.own == "down" if other is not None else self._objects.get(SERVICES, *key.split("/")) is None:
                return "failing", key
            if other is not None:
                partly = partly or (key if other.own == "partly" and key != service.key else "")
                needed += [each for each in other.needs if each not in seen]
                seen.update(other.needs)
        return ("partly", partly) if partly and service.own == "up" else (service.own, "")

    def _begin(self, t_ns: int, service: _Service, state: ServiceState, because: str) -> None:
        self._count += 1
        dead = tuple(service.endpoints[uid] for uid, works in service.works.items() if not works)
        is_closed = bool(dead) and all(map(self.health.is_closed, dead))
        needed = self._services.get(because)
        waits = needed is not None and not needed.was_up and t_ns - service.created_ns < INSTALLS_NS
        service.downtime = self.downtimes[self._count] = Downtime(
            self._count, service.key, state, because, waits or not service.was_up, t_ns,
            (service.last_working or dead) if state == "down" and not is_closed else dead, is_closed,
        )
        self._show(t_ns, service.downtime)
        self.on_downtime(service.downtime)

    def _end(self, t_ns: int, service: _Service) -> None:
        downtime, service.downtime = service.downtime, None
        if downtime is None:
            return
        downtime.until_ns = t_ns
        self._show(t_ns, downtime)
        if t_ns == downtime.from_ns:  # a state between two changes of one instant
            del self.downtimes[downtime.number]
        else:
            service.last = downtime
            self._keep(t_ns, downtime)
        self.on_downtime(downtime)

    def _keep(self, t_ns: int, downtime: Downtime) -> None:
        self._over[downtime.number] = None
        if len(self._over) > DOWNTIMES_KEPT:
            self._show(t_ns, self.downtimes.pop(self._over.popitem(last=False)[0]))

    # -- records

    def _show(self, t_ns: int, downtime: Downtime) -> None:
        record_id = f"downtime/{downtime.number}"
        self._store.touch(t_ns, record_id, lambda: DowntimeRecord(
            id=record_id, service=downtime.service, state=downtime.state, because=downtime.because,
            is_starting=downtime.is_starting, from_ns=downtime.from_ns, until_ns=downtime.until_ns,
            failed=downtime.failed, is_erring=downtime.is_erring,
        ) if downtime.number in self.downtimes else None)

    def _touch(self, t_ns: int, key: str) -> None:
        self._store.touch(t_ns, f"availability/{key}", lambda: self._record(key))

    def _record(self, key: str) -> AvailabilityRecord | None:
        service = self._services.get(key)
        if service is None:
            return None
        now = service.downtime
        return AvailabilityRecord(
            id=f"availability/{key}", service=key, created_ns=service.created_ns, state=now.state if now else "up",
            because=now.because if now else "", is_starting=bool(now and now.is_starting),
            working=sum(service.works.values()), needs=service.needs,
            endpoints=sum(not each.is_terminating or uid in service.works for uid, each in service.endpoints.items()),
        )


def _aftermath_ns(downtime: Downtime) -> int:
    """For how long after its end a failed request still belongs to it."""
    return ERRORS_APART_NS if downtime.is_erring else ROUTES_LAG_NS if downtime.is_starting else TIMEOUT_NS


def _services_named(text: str) -> tuple[str, ...]:
    return tuple(name.strip() for name in text.split(",") if name.count("/") == 1)[:MOST_NEEDS]
