"""The state of each Service, and the times in which it was not up, with their causes.

The state needs no requests (`reach`), but failed ones count too. Some things change without an event: a server opens
its port, a daemon hears of an object. So the next message after a set time makes it look again.
"""

import math
from collections import OrderedDict, deque
from collections.abc import Callable, Collection
from dataclasses import dataclass, field

from orrery.cluster import Cluster
from orrery.kernel import MILLISECOND, SECOND, FlowStarted, MessageSent, TraceEvent
from orrery.records.availability import AvailabilityRecord, DowntimeRecord
from orrery.run.diagnosis.causes.cause import FAULTS, OutageCause
from orrery.run.diagnosis.faults.control_plane import ControlPlane
from orrery.run.diagnosis.faults.origins import Origins
from orrery.run.diagnosis.services.downtime import BRIEF_NS, Downtime
from orrery.run.diagnosis.services.remedies import weakness_of
from orrery.run.diagnosis.services.requests import RequestDiagnosis
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.reach.endpoints import ListedEndpoint
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.facts.reach.shares import answered_share, receivers_of
from orrery.run.facts.reach.standing import Standing, has_trouble, standings
from orrery.run.facts.traffic.ways import FailedRequest, Traffic
from orrery.run.record_store import RecordStore

DOWNTIMES_KEPT = 400  # of those that are over
MOST_RECEIVERS = 40  # Pods of one Service that answer, and as many that do not
RECENT_KEPT = 8  # of one Service, for requests that fail late
DEEPEST_CALL = 4  # through more Services in trouble, the share of successful requests is left unknown
SETTLES_NS = 20 * MILLISECOND  # until the daemons on the nodes have heard of a change
SETTLES_EACH_NS = MILLISECOND  # for each node, if that is longer: judging a large cluster costs more
LOOK_NS = SECOND
MOST_LOOKED_AT = 4  # Services in trouble at each look, beside one other
REST_NS = 15 * MILLISECOND  # after a look, for each path that it has followed
CALM_AFTER_NS = 30 * SECOND  # without an action, a change or a Service in trouble
CALM_REST_NS = 10 * SECOND  # after a look, from then on
ERRORS_APART_NS = 5 * SECOND  # failed requests that are nearer to each other belong together
INSTALLS_NS = 60 * SECOND  # so long after its creation, a Service that waits for a new one has not failed
_LASTING = ("closed", "closed-pod", "port-name", "no-port", "policy", "local-policy", "dns-policy", "errors", "circle")


@dataclass(slots=True)
class _History:
    """Of one Service. `lost`: the endpoints that worked last."""

    standing: Standing = field(default_factory=Standing)
    lost: tuple[ListedEndpoint, ...] = ()
    was_up: bool = False
    downtime: Downtime | None = None
    recent: deque[Downtime] = field(default_factory=lambda: deque(maxlen=RECENT_KEPT))


class Availability:
    """Follows events, so that a replay finds the same times. `listeners` get each downtime that
    begins, changes or ends."""

    def __init__(
        self, store: RecordStore, cluster: Cluster, objects: Objects, reach: ServiceReach, origins: Origins,
        control_plane: ControlPlane, traffic: Traffic,
    ) -> None:
        self._store, self._cluster, self._objects, self._reach = store, cluster, objects, reach
        self._origins, self._control_plane, self._traffic = origins, control_plane, traffic
        self._histories: dict[str, _History] = {}  # those that were not looked at for longest come first
        self._troubled: dict[str, None] = {}
        self._standings: dict[str, Standing] = {}  # of those that are not up
        self._timed: dict[str, int] = {}  # when a server of a Service changes by itself
        self._postponed_ns: int | None = None
        self._has_new_causes = False
        self._due_ns = self._look_ns = self._turn_ns = self._calm_ns = self._diagnosed = self._count = 0
        self._over: OrderedDict[int, None] = OrderedDict()
        self.downtimes: dict[int, Downtime] = {}
        self.listeners: list[Callable[[Downtime], object]] = []
        self.on_look: Callable[[], object] = lambda: None  # about once a second, also in a replay
        reach.on_change, reach.on_unsettled = self._reach_changed, self._settle_soon
        traffic.on_failure = self._request_failed
        store.polls.append(self._catch_up)

    def handlers(self) -> Handlers:
        return {MessageSent: self._time_passed, FlowStarted: self._flow_started}

    @property
    def services(self) -> Collection[str]:
        """Those that are judged now."""
        return self._histories.keys()

    def is_judged(self, downtime: Downtime) -> bool:
        """False if its Service was uninstalled, even if another one has taken its name since."""
        service = self._reach.services.get(downtime.service)
        return service is not None and (downtime.until_ns is None or service.created_ns < downtime.until_ns)

    def lasting(self) -> list[Downtime]:
        return [history.downtime for history in self._histories.values() if history.downtime is not None]

    def is_missed(self, uid: str) -> bool:
        """Whether a Service is down since it has lost this Pod."""
        return any(pod.uid == uid for each in self.lasting() if each.state == "down" for pod in each.lost)

    # -- when it looks

    def _reach_changed(self, goes_on: bool) -> None:
        now_ns = self._cluster.kernel.now_ns
        self._calm_ns = now_ns + CALM_AFTER_NS
        if not goes_on:
            self._update(now_ns)
        elif self._postponed_ns is None:
            self._postponed_ns, self._due_ns = now_ns, min(self._due_ns, now_ns + 1)

    def _flow_started(self, event: FlowStarted) -> None:
        """A fault or a repair may change the causes, even if it changes no state."""
        self._calm_ns = event.time_ns + CALM_AFTER_NS
        if event.kind == "fault":
            self._reach_changed(goes_on=True)
            self._has_new_causes = True

    def _settle_soon(self) -> None:
        settles_ns = max(SETTLES_NS, SETTLES_EACH_NS * len(self._cluster.pods.nodes))
        self._due_ns = min(self._due_ns, self._cluster.kernel.now_ns + settles_ns)

    def _catch_up(self) -> None:
        earlier = self._count  # downtimes that begin now are diagnosed as they begin
        if self._postponed_ns is not None:
            self._update(self._postponed_ns)
        if self._has_new_causes:
            self._has_new_causes = False
            self._diagnose_lasting(self._cluster.kernel.now_ns, earlier)

    def _time_passed(self, event: TraceEvent) -> None:
        if (now_ns := event.time_ns) < self._due_ns:
            return
        self._catch_up()
        self._due_ns, reach = now_ns + LOOK_NS, self._reach
        keys, reach.unsettled = [*reach.unsettled, *(key for key, at_ns in self._timed.items() if at_ns <= now_ns)], {}
        is_look = now_ns >= self._look_ns
        if is_look:
            self._look_ns = now_ns + LOOK_NS
            keys += self._next_in_turn(now_ns)
        reach.forget(keys)
        self._update(now_ns)
        self._due_ns = min(self._due_ns, self._look_ns, *self._timed.values())
        self._traffic.take_silent_failures()
        if is_look:
            self._follow_lasting(now_ns)
            self.on_look()

    def _next_in_turn(self, now_ns: int) -> list[str]:
        """One Service, and a few whose trouble may end without an event. A large one has to wait longer."""
        is_calm = now_ns >= self._calm_ns and not self._troubled
        if now_ns < self._turn_ns + (CALM_REST_NS if is_calm else 0):
            return []
        services = self._reach.services
        unsure = [key for key in self._histories if key in self._troubled and services[key].may_recover_unnoticed()]
        keys = [*dict.fromkeys((*unsure[:MOST_LOOKED_AT], *[*self._histories][:1]))]
        for key in keys:
            self._histories[key] = self._histories.pop(key)
        self._turn_ns = now_ns + sum(services[key].size for key in keys) * REST_NS
        return keys

    def _follow_lasting(self, now_ns: int) -> None:
        for key, history in self._histories.items():
            if (now := history.downtime) is not None and now.is_erring and now_ns - now.failed_ns > ERRORS_APART_NS:
                self._end(now.failed_ns, history)
                self._touch(now_ns, key)
            elif now is not None and now_ns - now.from_ns < BRIEF_NS + 2 * LOOK_NS:
                self._tell(now)  # it may have begun to matter
        if self._diagnosed != self._origins.version:
            self._diagnose_lasting(now_ns, self._count)

    def _diagnose_lasting(self, now_ns: int, last_number: int) -> None:
        self._diagnosed = self._origins.version
        self._diagnose(now_ns, [each for each in self.lasting() if each.number <= last_number and not each.is_erring])

    # -- states

    def _update(self, now_ns: int) -> None:
        t_ns, self._postponed_ns = now_ns if self._postponed_ns is None else self._postponed_ns, None
        changed = self._reach.update()
        for key in changed:
            self._note(t_ns, key)
        if not changed:
            return
        before, self._standings = self._standings, standings(self._reach, self._troubled)
        begun = []
        for key in dict.fromkeys((*changed, *before, *self._standings)):
            if (history := self._histories.get(key)) is not None:
                begun += self._set(t_ns, key, history, self._standings.get(key, Standing()))
        for key in self._standings:  # how many of their requests succeed depends on other Services too
            self._touch(t_ns, key)
        self._diagnose(t_ns, begun)

    def _note(self, t_ns: int, key: str) -> None:
        """What has changed in one Service."""
        self._troubled.pop(key, None)
        self._timed.pop(key, None)
        self._touch(t_ns, key)
        if (service := self._reach.services.get(key)) is None:
            if (gone := self._histories.pop(key, None)) is not None:
                self._end(t_ns, gone)
            return
        history = self._histories.setdefault(key, _History())
        history.lost = tuple(service.working()) or history.lost
        if has_trouble(service):
            self._troubled[key] = None
        servers = [each for on_node in service.servers.values() for each in on_node.values()]
        if at_ns := min((each.changes_ns for each in servers if each.changes_ns), default=0):
            self._timed[key], self._due_ns = at_ns, min(self._due_ns, at_ns)

    def _set(self, t_ns: int, key: str, history: _History, standing: Standing) -> list[Downtime]:
        """Returns the downtime that begins."""
        before, history.standing, now = history.standing, standing, history.downtime
        history.was_up |= standing.state == "up" or self._reach.is_missing(key)  # then it is not starting either
        if standing[:3] == before[:3]:
            return []
        self._end(t_ns, history)
        self._touch(t_ns, key)
        if standing.state == "up":
            return []
        needed, age_ns = self._histories.get(standing.because), t_ns - self._reach.services[key].created_ns
        is_starting = not history.was_up or (needed is not None and not needed.was_up and age_ns < INSTALLS_NS)
        begun = self._begin(history, Downtime(
            0, key, standing.state, standing.because, t_ns, is_starting, standing.is_assumed, history.lost,
        ))
        of_needed = needed.downtime if needed is not None else None
        earlier = now if now is not None and now.because == standing.because else of_needed
        if earlier is not None and not earlier.is_starting:
            begun.causes = earlier.causes  # those of the same Service's trouble explain it, unless others are found
        if standing.state == "down" and not is_starting:
            begun.weakness = weakness_of(history.lost, key.partition("/")[0], self._objects, self._origins)
        return [begun]

    def _diagnose(self, t_ns: int, downtimes: list[Downtime]) -> None:
        diagnosis = RequestDiagnosis(
            self._cluster, self._objects, self._reach, self._origins, self._control_plane,
            lambda key: self._histories[key].lost,
        )
        for downtime in downtimes:
            history = self._histories[downtime.service]
            causes: tuple[OutageCause, ...] = diagnosis.causes(self._reach.services[downtime.service], history.standing)
            root = self._reach.services.get(downtime.because or downtime.service)
            is_early = any(each.kind == "early" for each in causes)
            downtime.had_no_pod |= root is None or not (root.working() or is_early)
            if downtime.is_starting and _never_starts(causes, has_pods=bool(root and root.working())):
                self._end(t_ns, history)
                history.was_up, downtime = True, self._begin(history, downtime.continued(t_ns))
                self._touch(t_ns, downtime.service)
            if downtime.explain(t_ns, causes) or downtime.from_ns == t_ns:
                self._show(t_ns, downtime)
                self._tell(downtime)

    def _begin(self, history: _History, downtime: Downtime) -> Downtime:
        self._count += 1
        downtime.number = self._count
        history.downtime = self.downtimes[self._count] = downtime
        return downtime

    def _end(self, t_ns: int, history: _History) -> None:
        downtime, history.downtime = history.downtime, None
        if downtime is None:
            return
        downtime.until_ns = max(t_ns, downtime.from_ns)
        self._show(self._cluster.kernel.now_ns if downtime.is_erring else t_ns, downtime)
        if downtime.until_ns == downtime.from_ns and not downtime.failed:  # a state between two changes of one instant
            del self.downtimes[downtime.number]
        else:
            history.recent.append(downtime)
            self._over[downtime.number] = None
            if len(self._over) > DOWNTIMES_KEPT:
                self._show(t_ns, self.downtimes.pop(self._over.popitem(last=False)[0]))
        self._tell(downtime)

    # -- requests that have failed

    def _request_failed(self, request: FailedRequest) -> None:
        """It belongs to a downtime that it has met on its way. If there is none, it begins one of its own."""
        request = request._replace(service=self._reach.service_asked(request))
        key, now_ns = request.service, self._cluster.kernel.now_ns
        self._catch_up()
        if (history := self._histories.get(key)) is None or not self._reach.counts(request):
            return
        met = next((each for each in history.recent if (each.until_ns or 0) >= request.sent_ns), history.downtime)
        if met is None:
            self._reach.forget([key, *self._reach.needs_of(key)])
            self._update(now_ns)
            met = history.downtime or self._begin(
                history, Downtime(0, key, "partly", "", request.sent_ns, is_erring=True)
            )
        if not met.failed:
            self._touch(now_ns, key)
        met.failed, met.failed_ns = met.failed + 1, now_ns
        self._show(now_ns, met)
        self._tell(met)

    # -- records

    def _tell(self, downtime: Downtime) -> None:
        for listener in self.listeners:
            listener(downtime)

    def _show(self, t_ns: int, downtime: Downtime) -> None:
        record_id = f"downtime/{downtime.number}"
        self._store.touch(t_ns, record_id, lambda: DowntimeRecord(
            id=record_id, service=downtime.service, state=downtime.state, because=downtime.because,
            is_starting=downtime.is_starting, from_ns=downtime.from_ns, until_ns=downtime.until_ns,
            failed=downtime.failed, is_erring=downtime.is_erring, is_assumed=downtime.is_unconfirmed,
        ) if downtime.number in self.downtimes else None)

    def _touch(self, t_ns: int, key: str) -> None:
        self._store.touch(t_ns, f"availability/{key}", lambda: self._record(key))

    def _record(self, key: str) -> AvailabilityRecord | None:
        service, history = self._reach.services.get(key), self._histories.get(key)
        if service is None or history is None:
            return None
        now, working = history.downtime, service.working()
        used = {each.uid for each in service.used}
        listed = [each.ip for uid, each in service.endpoints.items() if not each.is_terminating or uid in used]
        answering = service.answering() | {each.ip for each in working if now is None}
        count = sum(ip in answering for ip in listed) if listed else len(answering)
        receivers, share = receivers_of(service), self._success(key, ())
        return AvailabilityRecord(
            id=f"availability/{key}", service=key, created_ns=service.created_ns, state=now.state if now else "up",
            because=now.because if now else "", is_starting=bool(now and now.is_starting),
            working=count, endpoints=len(listed) or count, needs=service.needs,
            is_unreachable=bool(now and now.state == "down" and working), is_erring=bool(now and now.is_erring),
            is_assumed=bool(now and now.is_unconfirmed), is_missing=not service.exists,
            answering=tuple(uid for uid, answers in receivers.items() if answers)[:MOST_RECEIVERS],
            silent=tuple(uid for uid, answers in receivers.items() if not answers)[:MOST_RECEIVERS],
            success=None if share is None else round(100 * share),
        )

    def _success(self, key: str, callers: tuple[str, ...]) -> float | None:
        """Returns the share of requests that a Service and those that it needs answer, if that is known."""
        service, history = self._reach.services.get(key), self._histories.get(key)
        if service is None or history is None or (now := history.downtime) is None or key in callers:
            return 1
        if now.state != "partly":
            return 0
        if now.is_erring or now.is_unconfirmed or len(callers) > DEEPEST_CALL:
            return None
        shares = [answered_share(service), *(self._success(each, (*callers, key)) for each in service.needs)]
        share = math.prod(each for each in shares if each is not None)
        return share if None not in shares and 0 < share < 1 else None


def _never_starts(causes: tuple[OutageCause, ...], *, has_pods: bool) -> bool:
    """Its Pods have started, but something else is in the way."""
    return any(each.kind in _LASTING or (has_pods and each.kind in FAULTS) for each in causes)
