"""Inside an API server: recent requests, answers by verb and code, and the watch cache.

Requests of people are kept longer than those of the cluster's own components, which would soon replace them.
"""

from dataclasses import dataclass, field
from typing import Any

from orrery.apiserver.events import (
    AccessRefused,
    PriorityLevelChanged,
    RequestAudited,
    RequestAuthorized,
    RequestQueued,
    RequestReceived,
    Verdict,
    WatchCacheChanged,
    WatchChanged,
)
from orrery.apiserver.identity import User
from orrery.controllers.events import Reconciled
from orrery.kernel import MessageSent, ProcessExited
from orrery.records.interiors import (
    AnswerCount,
    AnswersPart,
    PriorityLevelPart,
    RequestPart,
    StageVerdict,
    WatchCachePart,
)
from orrery.records.rights import Judgement, RuleCheck
from orrery.records.texts import localize
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.deliveries import Deliveries
from orrery.run.facts.interiors.interior import InteriorProjection
from orrery.run.record_store import RecordStore

REQUESTS_KEPT = 12  # of people, and of components
UNANSWERED_KEPT = 24
WATCHERS_NAMED = 16
REASON_LONGEST = 400


@dataclass(slots=True)
class _ServerState:
    requests: dict[int, RequestReceived] = field(default_factory=dict)      # by call
    queued: dict[int, RequestQueued] = field(default_factory=dict)
    verdicts: dict[int, RequestAuthorized] = field(default_factory=dict)
    refusals: dict[int, AccessRefused] = field(default_factory=dict)
    answers: dict[int, RequestAudited] = field(default_factory=dict)
    counts: dict[tuple[str, int], int] = field(default_factory=dict)
    objects: dict[str, int] = field(default_factory=dict)
    watches: dict[str, dict[int, str]] = field(default_factory=dict)        # by kind: user by call
    watchers: dict[int, tuple[str, str]] = field(default_factory=dict)      # by call: kind and user
    levels: dict[str, PriorityLevelChanged] = field(default_factory=dict)


class ApiServers(InteriorProjection):
    names = ("kube-apiserver",)

    def __init__(self, store: RecordStore) -> None:
        super().__init__(store)
        self._servers: dict[str, _ServerState] = {}
        self._deliveries = Deliveries(self._watcher, self._delivered)

    def handlers(self) -> Handlers:
        return {
            RequestReceived: self._received,
            RequestQueued: self._queued,
            RequestAuthorized: self._authorized,
            AccessRefused: self._refused,
            PriorityLevelChanged: self._level_changed,
            RequestAudited: self._audited,
            WatchChanged: self._watch_changed,
            WatchCacheChanged: self._cache_changed,
            MessageSent: self._deliveries.sent,
            Reconciled: self._deliveries.reconciled,
        }

    def exited(self, event: ProcessExited) -> None:
        server = self._servers.get(event.source)
        if server is None:
            return
        self._servers[event.source] = _ServerState(counts=server.counts)  # like the total in its component record
        for call in server.requests:
            self._deliveries.forget(call)
            self._touch(event.time_ns, event.source, f"request/{call}", lambda: None)
        for level in server.levels:
            self._touch(event.time_ns, event.source, f"level/{level}", lambda: None)
        for resource in {**server.objects, **server.watches}:
            self._touch(event.time_ns, event.source, f"watch/{resource}", lambda: None)

    def _server(self, component: str) -> _ServerState:
        return self._servers.setdefault(component, _ServerState())

    # -- requests

    def _received(self, event: RequestReceived) -> None:
        server = self._server(event.source)
        server.requests[event.call] = event
        self._deliveries.received(event)
        self._touch_request(event.time_ns, event.source, event.call)
        self._forget_old(event.time_ns, event.source, server)

    def _queued(self, event: RequestQueued) -> None:
        server = self._server(event.source)
        if event.call in server.requests:
            server.queued[event.call] = event
            self._touch_request(event.time_ns, event.source, event.call)

    def _authorized(self, event: RequestAuthorized) -> None:
        server = self._server(event.source)
        if event.call in server.requests:
            server.verdicts[event.call] = event
            if event.flow and not _is_of_cluster(server.requests[event.call]):
                self._deliveries.follow(event)
            self._touch_request(event.time_ns, event.source, event.call)

    def _delivered(self, t_ns: int, request: RequestAuthorized) -> None:
        self._touch_request(t_ns, request.source, request.call)

    def _refused(self, event: AccessRefused) -> None:
        server = self._server(event.source)
        if event.call in server.requests:
            server.refusals[event.call] = event  # shown with the verdicts, which follow

    def _forget_old(self, t_ns: int, component: str, server: _ServerState) -> None:
        """Drops the oldest answered requests, and unanswered ones if there are too many."""
        answered = [(call, request) for call, request in server.requests.items() if call in server.answers]
        waiting = [call for call in server.requests if call not in server.answers]
        by_cluster = [call for call, request in answered if _is_of_cluster(request)]
        by_people = [call for call, request in answered if not _is_of_cluster(request)]
        for call in [*by_cluster[:-REQUESTS_KEPT], *by_people[:-REQUESTS_KEPT], *waiting[:-UNANSWERED_KEPT]]:
            for known in (server.requests, server.queued, server.verdicts, server.refusals, server.answers):
                known.pop(call, None)
            self._deliveries.forget(call)
            self._touch(t_ns, component, f"request/{call}", lambda: None)

    def _audited(self, event: RequestAudited) -> None:
        if event.quiet:
            return
        server = self._server(event.source)
        key = (event.verb, event.code)
        server.counts[key] = server.counts.get(key, 0) + 1
        self._touch(event.time_ns, event.source, "answers", lambda: _answers(server))
        if event.call in server.requests:
            server.answers[event.call] = event
            self._touch_request(event.time_ns, event.source, event.call)

    def _touch_request(self, t_ns: int, component: str, call: int) -> None:
        server = self._servers[component]
        self._touch(t_ns, component, f"request/{call}", lambda: _request(server, call, self._deliveries))

    def _level_changed(self, event: PriorityLevelChanged) -> None:
        levels = self._server(event.source).levels
        levels[event.level] = event
        self._touch(event.time_ns, event.source, f"level/{event.level}", lambda: _level(levels[event.level]))

    # -- watches and the cache

    def _watch_changed(self, event: WatchChanged) -> None:
        server = self._server(event.source)
        watches = server.watches.setdefault(event.resource, {})
        if event.open:
            watches[event.call] = event.user
            server.watchers[event.call] = (event.resource, event.user)
        else:
            watches.pop(event.call, None)
            server.watchers.pop(event.call, None)
        self._touch_kind(event.time_ns, event.source, event.resource)

    def _watcher(self, message: MessageSent) -> tuple[str, str] | None:
        server = self._servers.get(message.source)
        return server.watchers.get(message.call) if server else None

    def _cache_changed(self, event: WatchCacheChanged) -> None:
        self._server(event.source).objects[event.resource] = event.objects
        self._touch_kind(event.time_ns, event.source, event.resource)

    def _touch_kind(self, t_ns: int, component: str, resource: str) -> None:
        server = self._servers[component]
        self._touch(t_ns, component, f"watch/{resource}", lambda: _kind(server, resource))


def _request(server: _ServerState, call: int, deliveries: Deliveries) -> RequestPart | None:
    request, verdicts, answer = server.requests.get(call), server.verdicts.get(call), server.answers.get(call)
    if request is None:
        return None
    judged = verdicts or server.queued.get(call)
    stages = [*(judged.stages if judged else ()), *deliveries.steps(call)]
    if stages and answer and answer.code >= 400 and all(each.verdict != "deny" for each in stages):
        # The verdicts are traced before the last stage asks etcd or another server.
        stages[-1] = Verdict(stages[-1].stage, "deny", deliveries.refusal(call) or answer.reason)
    name = f"{request.resource}/{request.subresource}" if request.subresource else request.resource or request.path
    return RequestPart(
        event=(verdicts or request).id, verb=request.verb, resource=name, namespace=request.namespace,
        name=request.name, user=(verdicts or request).user, by_cluster=_is_of_cluster(request),
        started_ns=request.time_ns,
        decided_ns=verdicts.time_ns if verdicts else None,
        stages=tuple(map(_verdict, stages)),
        refusal=_refusal(server.refusals[call]) if call in server.refusals else None,
        code=answer.code if answer else None, reason=answer.reason if answer else "",
        ended_ns=answer.time_ns if answer else None, audit_level=answer.level if answer else "",
        handshake=verdicts.handshake if verdicts else 0,
    )


def _refusal(event: AccessRefused) -> Judgement:
    checked = tuple(RuleCheck(rule=each.rule, source=each.source, allows=each.allows) for each in event.checked)
    return Judgement(allowed=False, checked=checked, roles=event.roles, rule=event.rule)


def _is_of_cluster(request: RequestReceived) -> bool:
    return User(request.user).is_component


def _verdict(verdict: Any) -> StageVerdict:
    return StageVerdict(stage=verdict.stage, verdict=verdict.verdict, reason=localize(verdict.reason, REASON_LONGEST))


def _level(event: PriorityLevelChanged) -> PriorityLevelPart | None:
    if not (event.seats or event.waiting or event.rejected):
        return None
    return PriorityLevelPart(
        name=event.level, seats=event.seats, limit=event.limit, waiting=event.waiting, rejected=event.rejected,
    )


def _answers(server: _ServerState) -> AnswersPart:
    counts = sorted(server.counts.items())
    return AnswersPart(counts=tuple(AnswerCount(verb=verb, code=code, count=n) for (verb, code), n in counts))


def _kind(server: _ServerState, resource: str) -> WatchCachePart | None:
    watches = server.watches.get(resource, {})
    objects = server.objects.get(resource, 0)
    if not objects and not watches:
        return None
    users = sorted(dict.fromkeys(watches.values()))
    return WatchCachePart(
        resource=resource, objects=objects, watchers=tuple(users[:WATCHERS_NAMED]), watching=len(watches)
    )
