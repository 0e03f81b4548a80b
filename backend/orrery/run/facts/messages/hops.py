"""The messages that the lecture's diagram would draw, counted by flow and by the roles at their ends.

These are: what people ask and are answered, writes of components, what is stored in etcd, the watch events that give
a component work, and the kubelet's orders to its runtime. The load balancer, Raft, Events and Leases are left out.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from orrery.etcd.requests.kv import Txn
from orrery.kernel import Kernel, MessageDropped, MessageSent, localized
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import dig, is_deleting
from orrery.machinery.resources import by_name
from orrery.records.base import ProtocolName
from orrery.records.hops import HopRecord
from orrery.records.texts import localize
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore
from orrery.run.words.states import STORED

HOPS_KEPT = 240
CALLS_KEPT = 200
CLIENT, API, ETCD = "kubectl", "kube-apiserver", "etcd"
SCHEDULER = "kube-scheduler"
MANAGERS = ("kube-controller-manager", "cloud-controller-manager")
UPKEEP = ("events", "leases")
RUNTIME_CALLS = ("RunPodSandbox", "PullImage", "StartContainer", "StopContainer", "Exec")


class _Key(NamedTuple):
    flow: int
    source: str
    target: str
    label: str


@dataclass(frozen=True, slots=True)
class Hop:
    """Messages of one kind between two roles."""

    key: _Key
    protocol: ProtocolName
    event: int
    last_ns: int
    count: int = 1
    failed: bool = False
    is_read: bool = False
    is_lost: bool = False  # its link is cut, or its host is off
    is_answered: bool = False  # of a request: the load balancer has its answer
    request: int = 0  # of a controller manager: its latest request, or the one that a watch event has led to


class Hops:
    """The last HOPS_KEPT hops. `added`: by the latest message."""

    def __init__(self, store: RecordStore, kernel: Kernel, controller_behind: Callable[[int], str]) -> None:
        self._store = store
        self._controller_behind = controller_behind
        self._kernel = kernel
        self.added: list[Hop] = []
        self._hops = BoundedDict[_Key, Hop](HOPS_KEPT)
        self._calls = BoundedDict[int, tuple[int, Hop]](CALLS_KEPT)  # unanswered calls: their last message and hop
        self._begun_anew = 0  # a flow
        self._removing: dict[int, None] = {}  # the latest flows in which kubectl has deleted or evicted
        self._news = BoundedDict[tuple[int, str], Hop | None](CALLS_KEPT)  # by flow and manager; None: drawn

    def handlers(self) -> Handlers:
        return {MessageSent: self._sent, MessageDropped: self._dropped}

    def forget(self) -> None:
        for key in list(self._hops):
            self._remove(key)

    def begin_anew(self, flow: int) -> None:
        """After a preemption: what concerns the victims would share its arrows with the Pod that takes their place."""
        self._begun_anew = flow
        for key in [key for key in self._hops if key.flow == flow]:
            self._remove(key)

    def _sent(self, event: MessageSent) -> None:
        self.added.clear()
        if event.quiet or not event.flow or event.protocol == "raft":
            return
        if event.protocol == "api" and event.part in ("request", "stream"):
            self._requested(event)
        elif event.part in ("response", "error") and event.call in self._calls:
            self._answered(event)
        elif event.protocol == "watch" and isinstance(event.body, Mapping):
            self._notified(event, event.body)
        elif event.protocol == "etcd" and _stores_object(event):
            self._await(event, self._add(_hop(event, API, ETCD, localized("store"))))
        elif event.protocol == "cri" and event.part == "request" and event.kind in RUNTIME_CALLS:
            self._add(_hop(event, event.source, event.target, ""))

    def _role(self, component: str) -> str:
        """"" for what the Overview does not draw."""
        host, _, name = component.partition("/")
        role = self._kernel.hosts[host].role if host in self._kernel.hosts else ""
        if role == "client":
            return CLIENT
        if name in (SCHEDULER, *MANAGERS):
            return name
        return component if role == "worker" and name in ("kubelet", "kube-proxy") else ""

    def _requested(self, event: MessageSent) -> None:
        role = self._role(event.source)
        if not role:
            if event.call in self._calls:  # the load balancer passes it on
                self._calls[event.call] = (event.message, self._calls[event.call][1])
            return
        method, plural, subresource = _asked(event.kind)
        is_read = method in ("GET", "WATCH")
        is_report = subresource == "status" and not role.endswith("kubelet") and plural != "nodes"
        if role.endswith("kubelet") and subresource == "status" and not _is_news(event):
            return
        if role.endswith("kubelet") and method == "DELETE" and event.flow == self._begun_anew:
            return
        if role != CLIENT and (is_read or is_report or plural in UPKEEP or subresource == "token"):
            return
        if role == CLIENT and is_read and event.flow in self._removing:
            return  # kubectl asks until the object is gone, and 404 is the answer that it waits for
        if role == CLIENT and (method == "DELETE" or subresource == "eviction"):
            self._removing = dict.fromkeys((*self._removing, event.flow)[-CALLS_KEPT:])
        if role == CLIENT and not is_read:  # kubectl looks before it writes
            for key in [key for key, hop in self._hops.items() if key.flow == event.flow and hop.is_read]:
                self._remove(key)
        request = event.id if role in MANAGERS else 0
        if news := self._news.get((event.flow, role)):
            self._news[event.flow, role] = None
            self._add(replace(news, last_ns=event.time_ns, request=request))
        label = _request_label(method, plural, subresource)
        hop = replace(_hop(event, role, API, label), is_read=is_read, request=request)
        self._await(event, self._add(self._on_its_way(hop, event)))

    def _on_its_way(self, hop: Hop, event: MessageSent) -> Hop:
        """Marks a message that cannot arrive."""
        source, target = (end.partition("/")[0] for end in (event.source, event.target))
        link, host = self._kernel.network.faulty_link(source, target), self._kernel.hosts.get(target)
        is_lost = (link is not None and (link.is_cut(source) or link.drop >= 1)) or (host is not None and not host.up)
        return replace(hop, failed=True, is_lost=True) if is_lost else hop

    def _await(self, event: MessageSent, hop: Hop) -> None:
        self._calls[event.call] = (event.message, hop)

    def _answered(self, event: MessageSent) -> None:
        asked = self._calls[event.call][1]
        is_final = asked.key.source in (API, self._role(event.target))  # otherwise it goes to the load balancer
        if is_final:
            del self._calls[event.call]
        else:
            self._calls[event.call] = (event.message, replace(asked, is_answered=event.part == "response"))
        if asked.is_answered if event.part == "response" else not is_final:
            return
        failed = event.part == "error" or getattr(event.body, "code", 200) >= 400
        label = (
            localized("error") if event.part == "error" else event.kind if event.protocol == "api" else STORED
        )
        if asked.key.source == CLIENT or asked.key.target == ETCD:
            answer = _hop(event, asked.key.target, asked.key.source, label)
            key = answer.key._replace(flow=asked.key.flow)
            self._add(replace(answer, key=key, failed=failed, is_read=asked.is_read))

    def _dropped(self, event: MessageDropped) -> None:
        for call, (message, hop) in self._calls.items():
            if message == event.message and hop.key in self._hops:
                self._show(replace(self._hops[hop.key], failed=True, last_ns=event.time_ns))
                del self._calls[call]
                return

    def _notified(self, event: MessageSent, change: Mapping[str, Any]) -> None:
        role, document = self._role(event.target), change.get("object")
        if not role or not isinstance(document, Mapping) or change.get("type") == "BOOKMARK":
            return
        hop = _hop(event, API, role, f"watch: {document.get('kind', '')}")
        if role in MANAGERS:  # they watch everything: if they act, the latest event of the first kind is drawn
            first = self._news.setdefault((event.flow, role), hop)
            if first is not None and first.key == hop.key:
                self._news[event.flow, role] = hop
        elif _gives_work(role, str(change.get("type")), document) and self._is_active(event.target):
            self._add(self._on_its_way(hop, event))

    def _is_active(self, component: str) -> bool:
        """Schedulers that stand by watch too, and a dead watcher's connection stays open for a while."""
        record = self._store.records.get(component)
        return getattr(record, "leader", None) is not False and getattr(record, "state", "") in ("running", "hung")

    def _add(self, hop: Hop) -> Hop:
        self.added.append(hop)
        before = self._hops.pop(hop.key, None)
        self._show(hop if before is None else replace(hop, event=before.event, count=before.count + 1))
        return hop

    def _show(self, hop: Hop) -> None:
        displaced = self._hops.put(hop.key, hop)
        key, record_id = hop.key, _id(hop.key)
        self._store.touch(hop.last_ns, record_id, lambda: HopRecord(
            id=record_id, flow=key.flow, source=key.source, target=key.target, protocol=hop.protocol,
            label=localize(key.label), count=hop.count, failed=hop.failed, last_ns=hop.last_ns, event=hop.event,
            controller=localize(self._controller_behind(hop.request) if hop.request else ""),
        ))
        for oldest, _ in displaced:
            self._remove(oldest)

    def _remove(self, key: _Key) -> None:
        self._hops.pop(key, None)
        self._store.touch(self._kernel.now_ns, _id(key), lambda: None)


def _id(key: _Key) -> str:
    return f"hop/{key.flow}/{key.source}>{key.target}/{key.label}"


def _hop(event: MessageSent, source: str, target: str, label: str) -> Hop:
    protocol: Any = event.protocol
    return Hop(_Key(event.flow, source, target, label), protocol, event.id, event.time_ns)


def _asked(kind: str) -> tuple[str, str, str]:
    """Method, resource and subresource of a request such as "POST /api/v1/namespaces/default/pods/web/binding"."""
    method, _, path = kind.partition(" ")
    parts = [part for part in path.partition("?")[0].split("/") if part]
    inner = parts[2:] if parts[:1] == ["api"] else parts[3:] if parts[:1] == ["apis"] else []
    if inner[:1] == ["namespaces"] and len(inner) > 2 and inner[2] not in ("finalize", "status"):
        inner = inner[2:]
    return method, inner[0] if inner else "", inner[2] if len(inner) > 2 else ""


def _request_label(method: str, plural: str, subresource: str) -> str:
    resource = by_name(plural)
    kind = resource.kind if resource is not None else plural[:40] or "API"
    if subresource == "binding":
        return localized("bind {kind}", kind=kind)
    if subresource == "eviction":
        return localized("evict {kind}", kind=kind)
    if subresource == "status":
        return localized("{kind} status", kind=kind)
    if subresource not in ("", "scale"):
        return f"{kind} {subresource[:40]}"
    if method == "POST" and plural == "nodes":
        return localized("register Node")
    if method == "POST":
        return localized("create {kind}", kind=kind)
    if method == "DELETE":
        return localized("delete {kind}", kind=kind)
    if method in ("GET", "WATCH"):
        return localized("read {kind}", kind=kind)
    return localized("change {kind}", kind=kind)


def _stores_object(event: MessageSent) -> bool:
    if event.part != "request" or not isinstance(event.body, Txn) or not event.source.endswith(API):
        return False
    keys = [bytes(getattr(change, "key", b"")).decode(errors="replace").split("/") for change in event.body.success]
    return any(len(key) > 2 and key[2] not in (*UPKEEP, "masterleases") for key in keys)


def _is_news(report: MessageSent) -> bool:
    """Whether a kubelet's report has a new phase of a Pod, or is about its Node."""
    body = getattr(report.body, "body", None)
    phase = dig(body, "status", "phase") if isinstance(body, Mapping) else None
    return "/nodes/" in report.kind or phase not in (None, "Pending")


def _gives_work(role: str, change: str, document: Mapping[str, Any]) -> bool:
    kind = document.get("kind")
    if role == SCHEDULER:
        return kind == "Pod" and change == "ADDED" and not dig(document, "spec", "nodeName")
    if role.endswith("kubelet"):
        is_ending = change == "MODIFIED" and is_deleting(document) and dig(document, "status", "phase") == "Running"
        return kind == "Pod" and (change == "ADDED" or is_ending)
    return role == CLIENT or kind in ("Service", "EndpointSlice")
