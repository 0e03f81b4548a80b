"""Where a person's request goes after the API server's chain, read from the messages of its flow.

    connect    a stream: the kubelet that the API server called, and the runtime that the kubelet called
    watch      a write: who was sent the new version
    reaction   a write: what a controller did about the object, or what a watcher wrote to it
"""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

from orrery.apiserver.events import RequestAuthorized, RequestReceived, Verdict
from orrery.apiserver.identity import ACCOUNT_PREFIX, NODE_PREFIX
from orrery.apiserver.subresources.pod_streams import STREAMS
from orrery.controllers.events import Reconciled
from orrery.kernel import MessageSent, localized
from orrery.machinery.objects import dig, key_of
from orrery.machinery.wire import ApiResponse
from orrery.node.cri import PROTOCOL as CRI

WRITES = ("create", "update", "patch", "delete")
KEPT = 64  # versions and reactions: watchers may be faster than the answer, which says which ones are the request's

Watcher = Callable[[MessageSent], tuple[str, str] | None]
"""The resource and the user of the watch that a message belongs to."""


@dataclass(slots=True)
class _Followed:
    request: RequestAuthorized
    refusal: str = ""                   # the message of an answer that is an error
    key: str = ""                       # of the object, once the write is answered
    version: str = ""                   # its resourceVersion, or its key after a deletion
    watchers: dict[str, Counter[str]] = field(default_factory=dict)     # by version
    reactions: dict[tuple[str, str], str] = field(default_factory=dict) # by key: the first of each controller or user
    hops: list[MessageSent] = field(default_factory=list)


class Deliveries:
    """The requests that are followed. `changed` is called with the time and the request."""

    def __init__(self, watcher: Watcher, changed: Callable[[int, RequestAuthorized], None]) -> None:
        self._watcher = watcher
        self._changed = changed
        self._calls: dict[int, _Followed] = {}
        self._flows: dict[int, dict[int, _Followed]] = {}  # by call

    def follow(self, request: RequestAuthorized) -> None:
        self._flows.setdefault(request.flow, {})[request.call] = self._calls[request.call] = _Followed(request)

    def forget(self, call: int) -> None:
        followed = self._calls.pop(call, None)
        if followed is not None:
            flow = followed.request.flow
            self._flows[flow].pop(call)
            if not self._flows[flow]:
                del self._flows[flow]

    def sent(self, message: MessageSent) -> None:
        in_flow = self._flows.get(message.flow)
        if in_flow is None or message.quiet:
            return
        for followed in reversed(in_flow.values()):
            if message.protocol == "watch":
                changed = self._pushed(followed, message)
            elif message.call == followed.request.call:
                changed = _answered(followed, message)
            else:
                changed = _connected(followed, message)
            if changed:
                self._changed(message.time_ns, followed.request)

    def _pushed(self, followed: _Followed, message: MessageSent) -> bool:
        watch, body = self._watcher(message), message.body
        if watch is None or watch[0] != followed.request.resource or not isinstance(body, dict):
            return False
        if followed.request.verb not in WRITES:
            return False
        versions = [dig(body, "object", "metadata", "resourceVersion", default="")]
        if body.get("type") == "DELETED":
            versions.append(message.kind.partition(" ")[2])
        for version in versions:
            if version == followed.version or (not followed.version and len(followed.watchers) < KEPT):
                followed.watchers.setdefault(version, Counter())[watch[1]] += 1
        return followed.version in versions

    def reconciled(self, event: Reconciled) -> None:
        """A controller has the kind's name, and the object's key."""
        for followed in self._flows.get(event.flow, {}).values():
            name = event.controller.removesuffix("-controller").replace("-", "")
            if followed.request.resource.startswith(name):
                text = localized("{name} controller: {actions}", name=name, actions=event.actions)
                self._react(event.time_ns, followed, event.key, event.controller, text)

    def received(self, event: RequestReceived) -> None:
        """A watcher that writes to the object, as an ingress controller does to its status."""
        for followed in self._flows.get(event.flow, {}).values() if event.verb in WRITES else ():
            key = f"{event.namespace}/{event.name}".lstrip("/")
            is_watcher = any(event.user in users for users in followed.watchers.values())
            if is_watcher and event.resource == followed.request.resource:
                what = f"{event.resource}/{event.subresource}".rstrip("/")
                self._react(event.time_ns, followed, key, event.user, f"{_short(event.user)}: {event.verb} {what}")

    def _react(self, t_ns: int, followed: _Followed, key: str, who: str, text: str) -> None:
        is_wanted = key == followed.key or (not followed.key and len(followed.reactions) < KEPT)
        if is_wanted and followed.request.verb in WRITES and (key, who) not in followed.reactions:
            followed.reactions[key, who] = text
            self._changed(t_ns, followed.request)

    def refusal(self, call: int) -> str:
        """The message with which the request was answered, if that is an error."""
        return self._calls[call].refusal if call in self._calls else ""

    def steps(self, call: int) -> Iterator[Verdict]:
        """The steps that have happened so far."""
        followed = self._calls.get(call)
        if followed is None:
            return
        if followed.hops:
            yield Verdict("connect", "pass", _route(*followed.hops))
        if watchers := followed.watchers.get(followed.version):
            names = Counter(map(_short, watchers.elements()))
            listed = [name if count == 1 else f"{name} ×{count}" for name, count in sorted(names.items())]
            yield Verdict("watch", "pass", localized("sent to {names}", names=listed))
        if reactions := [text for (key, _), text in followed.reactions.items() if key == followed.key]:
            yield Verdict("reaction", "pass", localized("{all}", all=reactions))


def _answered(followed: _Followed, message: MessageSent) -> bool:
    request, response = followed.request, message.body
    if message.source != request.source or not isinstance(response, ApiResponse):
        return False
    body = response.body if isinstance(response.body, dict) else {}
    if not response.ok:
        followed.refusal = str(body.get("message") or "")
    elif request.verb in WRITES:
        is_object = body.get("kind") != "Status" and dig(body, "metadata", "name")
        followed.key = key_of(body) if is_object else f"{request.namespace}/{request.name}".lstrip("/")
        is_gone = request.verb == "delete" and not dig(body, "metadata", "deletionTimestamp")
        followed.version = followed.key if is_gone else str(dig(body, "metadata", "resourceVersion") or followed.key)
    return True


def _connected(followed: _Followed, message: MessageSent) -> bool:
    request, hops = followed.request, followed.hops
    if request.subresource not in STREAMS or message.part not in ("stream", "request") or followed.refusal:
        return False
    if not hops:
        is_next = message.source == request.source and f"/{request.namespace}/{request.name}/" in message.kind
    else:
        is_call = message.protocol == CRI and message.kind.lower() == request.subresource
        is_next = len(hops) == 1 and message.source == hops[0].target and is_call
    if is_next:
        hops.append(message)
    return is_next


def _route(kubelet: MessageSent, runtime: MessageSent | None = None) -> str:
    if kubelet.part == "stream":
        text = localized(
            "the connection becomes a stream to {kubelet} ({call})", kubelet=kubelet.target, call=kubelet.kind,
        )
    else:
        text = localized("asks {name} ({call})", name=kubelet.target, call=kubelet.kind)
    if runtime is None:
        return text
    return localized(
        "{text}, which passes it on to {runtime} (CRI {call})", text=text, runtime=runtime.target, call=runtime.kind,
    )


def _short(user: str) -> str:
    """A component's name without its prefixes; every kubelet has the same."""
    if user.startswith(NODE_PREFIX):
        return "kubelet"
    return user.rpartition(":")[2] if user.startswith(ACCOUNT_PREFIX) else user.removeprefix("system:")
