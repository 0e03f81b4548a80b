"""Finds the lecture's sixteen steps in the trace, from the request for a Pod to its running container.

Twelve steps are on one chain of causes (`CHAIN`), from the request to the write of Running. Several Pods may share one
Raft entry, which has only one cause, so after a commit the chain continues by the Pod's name. The other four are the
answers (4, 5), and the requests that opened the watches (6, 11) of steps 7 and 12 long before.

`PodCreations` takes the trace event by event. The client may be kubectl or a controller.
"""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

import orjson

from orrery.apiserver import RequestAuthorized
from orrery.apiserver.storage.encryption import encrypted_with
from orrery.etcd.requests.kv import Put, Txn
from orrery.kernel import MessageSent, TraceEvent
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.scheduler.events import SchedulingDecision

REGISTRY = PODS.key_prefix().encode()
Steps = dict[int, Any]  # the lecture's number -> the event


class _Reached(NamedTuple):
    """The latest step at or before an event. `pod` is known from step 3 on, or from step 1 if the request has the
    name."""

    number: int
    event: TraceEvent
    before: _Reached | None
    call: int  # of the request that creates the Pod
    pod: str


def component(name: str) -> str:
    """The name of a component without its host: "kubelet"."""
    return name.partition("/")[2]


def is_message(
    event: TraceEvent, protocol: str, part: str, *, source: str = "", target: str = "", kind: str = ""
) -> bool:
    """Whether the event sends such a message. `source` and `target` are without hosts; `kind` is a prefix."""
    return (
        isinstance(event, MessageSent) and event.protocol == protocol and event.part == part
        and (not source or component(event.source) == source) and (not target or component(event.target) == target)
        and event.kind.startswith(kind)
    )


def pod_stored(event: TraceEvent) -> tuple[str, dict[str, Any]] | None:
    """The Pod that a request to etcd stores: its key ("default/solo") and its document, empty if encrypted."""
    if is_message(event, "etcd", "request", source="kube-apiserver", target="etcd", kind="Txn"):
        assert isinstance(event, MessageSent)
        if isinstance(event.body, Txn):
            for op in event.body.success:
                if isinstance(op, Put) and op.key.startswith(REGISTRY):
                    return text_of(op.key[len(REGISTRY):]), {} if encrypted_with(op.value) else orjson.loads(op.value)
    return None


def creates_pod(event: TraceEvent) -> bool:
    """Whether the event is a request for a new Pod."""
    if type(event) is not MessageSent or event.protocol != "api" or event.part != "request":
        return False
    method, _, path = event.kind.partition(" ")
    return method == "POST" and path.startswith("/api/v1/namespaces/") and path.partition("?")[0].endswith("/pods")


def _named(event: MessageSent) -> str:
    """The key of the requested Pod; empty if the API server will generate its name."""
    body: Any = getattr(event.body, "body", None)
    name = dig(body, "metadata", "name", default="") if isinstance(body, Mapping) else ""
    namespace = event.kind.partition("/namespaces/")[2].partition("/")[0]
    return f"{namespace}/{name}" if name else ""


def _authorized(event: TraceEvent, at: _Reached) -> bool:
    return isinstance(event, RequestAuthorized) and event.call == at.call


def _selected(event: TraceEvent, at: _Reached) -> bool:
    return isinstance(event, SchedulingDecision) and event.selected is not None and event.pod == at.pod


def _new_object(event: TraceEvent, who: str) -> str | None:
    """The key of the new object in a watch event for `who`."""
    if not is_message(event, "watch", "item", target=who, kind="ADDED"):
        return None
    body: Any = event.body  # type: ignore[attr-defined]
    metadata = body["object"]["metadata"] if isinstance(body, Mapping) else {}
    return f"{metadata.get('namespace')}/{metadata.get('name')}"


def _asks(event: TraceEvent, at: _Reached, who: str, method: str, subresource: str) -> bool:
    namespace, _, name = at.pod.partition("/")
    path = f"{method} {PODS.path(namespace)}/{name}/{subresource}"
    return is_message(event, "api", "request", source=who, kind=path)


def _stores(event: TraceEvent, at: _Reached) -> dict[str, Any]:
    found = pod_stored(event)
    return found[1] if found is not None and found[0] == at.pod else {}


# The steps on the chain of causes after the request, by the lecture's numbers.
CHAIN: dict[int, Callable[[TraceEvent, _Reached], object]] = {
    2: _authorized,
    3: lambda event, at: pod_stored(event),
    7: lambda event, at: _new_object(event, "kube-scheduler") == at.pod,
    8: _selected,
    9: lambda event, at: _asks(event, at, "kube-scheduler", "POST", "binding"),
    10: lambda event, at: "nodeName" in _stores(event, at).get("spec", {}),
    12: lambda event, at: _new_object(event, "kubelet") == at.pod,
    13: lambda event, at: is_message(event, "cri", "request", source="kubelet", kind="CreateContainer"),
    14: lambda event, at: is_message(event, "cri", "response", target="kubelet", kind="StartContainer"),
    15: lambda event, at: _asks(event, at, "kubelet", "PATCH", "status"),
    16: lambda event, at: _stores(event, at).get("status", {}).get("phase") == "Running",
}
_NEXT = dict(zip((1, *CHAIN), CHAIN, strict=False))


class PodCreations:
    """Follows every new Pod. `feed` needs every event in order. `opened` returns the messages that opened a watch, by
    its call."""

    def __init__(self, opened: Callable[[int], tuple[MessageSent, ...]]) -> None:
        self._opened = opened
        self._reached: dict[int, _Reached] = {}  # by event
        self._furthest: dict[str, _Reached] = {}  # by Pod
        self._first: dict[tuple[str, int], _Reached] = {}  # by Pod and number, of the latest creation
        self._answers: dict[int, list[MessageSent]] = {}  # to the calls of 1 and 3

    def feed(self, event: TraceEvent) -> None:
        if isinstance(event, MessageSent) and event.part == "response" and event.call in self._answers:
            self._answers[event.call].append(event)
        at = self._by_name(event) or self._reached.get(event.parent)
        if creates_pod(event) and (at is None or event.call != at.call):  # type: ignore[attr-defined]
            assert isinstance(event, MessageSent)
            at = _Reached(1, event, None, event.call, _named(event))
            self._answers[at.call] = []
            if at.pod:
                self._furthest.setdefault(at.pod, at)
        elif at is None:
            return
        elif at.number in _NEXT and CHAIN[_NEXT[at.number]](event, at):
            at = self._advance(event, at)
        self._reached[event.id] = at

    def _advance(self, event: TraceEvent, at: _Reached) -> _Reached:
        stored = pod_stored(event)
        at = _Reached(_NEXT[at.number], event, at, at.call, stored[0] if stored else at.pod)
        if at.number == 3:
            self._answers[event.call] = []  # type: ignore[attr-defined]
        first = self._first.get((at.pod, at.number))
        if at.pod and (first is None or at.call > first.call):
            self._first[at.pod, at.number] = at
        furthest = self._furthest.get(at.pod)
        refused = furthest is not None and at.number < 3 <= furthest.number  # the name is probably taken
        if at.pod and not refused and (
            furthest is None or (at.call, at.number) > (furthest.call, furthest.number)
        ):
            self._furthest[at.pod] = at
        return at

    def _by_name(self, event: TraceEvent) -> _Reached | None:
        """Continues the chain at a watch event, from the write that stored the Pod."""
        for who, number in (("kube-scheduler", 3), ("kubelet", 10)):
            pod = _new_object(event, who)
            if pod is not None:
                return self._first.get((pod, number))
        return None

    def pods(self) -> list[str]:
        """The requested Pods, in order."""
        return list(self._furthest)

    def steps(self, pod: str) -> Steps:
        """The steps of a Pod so far. If two Pods had the same name: those of the later one."""
        found: Steps = {}
        at: _Reached | None = self._furthest.get(pod)
        while at is not None:
            found[at.number] = at.event
            at = at.before
        self._add_answers(found)
        for number, notified, who in ((6, 7, "kube-scheduler"), (11, 12, "kubelet")):
            call = getattr(found.get(notified), "call", 0)
            opening = next((m for m in self._opened(call) if component(m.source) == who), None)
            if opening is not None:
                found[number] = opening
        return dict(sorted(found.items()))

    def _add_answers(self, found: Steps) -> None:
        """Adds the answers of etcd (4) and of the API server (5)."""
        for number, asked in ((4, 3), (5, 1)):
            request = found.get(asked)
            if isinstance(request, MessageSent):
                answer = next((m for m in self._answers[request.call] if m.target == request.source), None)
                if answer is not None:
                    found[number] = answer
