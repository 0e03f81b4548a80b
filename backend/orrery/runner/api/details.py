"""Collects the answers that the page may need about a recording, so that it can be inspected without its run.

The most important kinds come first. The caller counts the bytes, and adds a kind to `full` when it has had its share.
"""

import re
from collections.abc import Generator, Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any, NamedTuple
from urllib.parse import urlencode

import orjson

from orrery.records.saved import DetailKind
from orrery.runner.api import event_details, events, logs, metrics, objects, pictures, sequence, stories
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import HttpReply

AREAS = (event_details, events, logs, metrics, objects, pictures, sequence, stories)
DETAILS = Routes(*(area.routes for area in AREAS))
NEAR, MOST_EFFECTS = 3, 8  # causes and effects of an event that the page shows
PAGE_ROWS = 500
WITH_STORY = (
    "services", "deployments", "replicasets", "statefulsets", "daemonsets", "jobs", "cronjobs",
    "horizontalpodautoscalers",
    "poddisruptionbudgets", "persistentvolumeclaims", "persistentvolumes",
)
MOST_VERSIONS = 40  # of one story
MOST_LISTS = 120  # of all objects
RENEWED = ("object/leases/", "object/events/")  # they change all the time
READ = (
    "type", "id", "uid", "name", "namespace", "up", "ready", "taints", "resource", "resource_version", "address",
    "latest", "steps", "flow", "in_flight", "event", "show", "until_ns", "is_starting",
)  # of a record

Json = Any


class Detail(NamedTuple):
    """One recorded answer. `body`: JSON; None if it was left out. `share`: how much of the work is done, from 0 to 1.
    One without a path ends its kind."""

    kind: DetailKind
    path: str
    status: int
    body: bytes | None
    share: float

    @property
    def entry(self) -> bytes:
        return b"[%b,%d,%b]" % (orjson.dumps(self.path), self.status, self.body or b"null")


Collecting = Generator[Detail, None, list[Json]]


def answer_at(run: LiveRun, address: str) -> HttpReply:
    replies: list[HttpReply] = []
    path, _, query = address.partition("?")
    DETAILS.answer(run, "GET", path, query, b"", replies.append)
    return replies[0]


class DetailCollector:
    """Collects the answers about the recording between two instants. `is_thorough`: also what does not change,
    background events and the live pictures. Unless it `is_first`, the caller has the details of
    what exists at `from_ns` already."""

    def __init__(self, run: LiveRun, from_ns: int, to_ns: int, *, is_thorough: bool, is_first: bool = True) -> None:
        self.full: set[DetailKind] = set()
        self.kind: DetailKind = "stories"
        self._run, self._is_thorough, self._is_first = run, is_thorough, is_first
        self._from_ns, self._to_ns = from_ns, to_ns
        self._changes: list[tuple[int, str, Json]] = []
        self._new: list[Json] = []  # the records of those that the caller lacks
        self._messages: list[tuple[int, bool, str]] = []  # the event, whether it is quiet, and the protocol
        self._asked: set[str] = set()
        self._shares = (0.0, 0.0)

    def add(self, snapshot: Json, batches: Sequence[Json]) -> None:
        """The next part of the recording, as plain data. Only what `collect` reads is kept."""
        known = [] if self._changes else [(self._from_ns, each["id"], _short(each)) for each in snapshot["records"]]
        batches = [batch for batch in batches if batch["stretch"]["to_ns"] <= self._to_ns]
        new = [(each["t_ns"], each["id"], _short(each["record"])) for batch in batches for each in batch["changes"]]
        self._changes += known + new
        self._new += [record for _, _, record in known * self._is_first + new]
        self._messages += [(m["event"], m["quiet"], m["protocol"]) for batch in batches for m in batch["messages"]]

    def collect(self) -> Iterator[Detail]:
        told = yield from self._of_kind("stories", 0.15, self._stories())
        yield from self._of_kind("flows", 0.2, self._flows())
        renewals = yield from self._of_kind("objects", 0.4, self._objects())
        listed = yield from self._of_kind("lists", 0.45, self._lists())
        yield from self._of_kind("pictures", 0.5, self._pictures())
        hops = [record["event"] for record in self._new if record.get("type") == "hop"]
        # Of a busy run, those between etcd's members are left out first.
        shown = [event for event, is_quiet, _ in sorted(self._messages, key=lambda m: m[2] == "raft") if not is_quiet]
        yield from self._of_kind("messages", 0.7, self._events([*hops, *told, *shown]))
        yield from self._of_kind("events", 0.8, self._events(listed))
        if self._is_thorough:
            latest = [event for event, _, _ in reversed(self._messages)]  # the run keeps only those
            yield from self._of_kind("heartbeats", 0.95, self._events(latest))
            yield from self._of_kind("heartbeats", 1.0, self._keep(renewals))

    def _of_kind(self, kind: DetailKind, until: float, work: Collecting) -> Collecting:
        self.kind, self._shares = kind, (self._shares[1], until)
        found = yield from work
        yield Detail(kind, "", 0, None, until)
        return found

    def _stories(self) -> Collecting:
        """Returns the events of their messages."""
        instants: dict[str, list[int]] = {}
        states: dict[str, object] = {}
        subjects: dict[str, str] = {}  # those that exist, by record

        def note(path: str, t_ns: int) -> None:
            instants.setdefault(path, []).append(t_ns)

        for t_ns, record_id, record in self._changes:
            if record.get("type") in ("progress", "story", "flow"):
                path = f"/story/flow/{record['flow']}?"
                if not record.get("in_flight") or path not in instants:
                    note(path, t_ns)
            if record_id.startswith("fault/"):  # it changes the answer about things whose own records stay the same
                for each in dict.fromkeys(subjects.values()):
                    note(_path("/story/why", subject=each) + "&", t_ns)
            subject, state = _subject_of(record, t_ns) or (subjects.get(record_id, ""), None)
            if not subject or (record_id in states and states[record_id] == state):
                continue
            states[record_id] = state
            if not record:
                del subjects[record_id]
            elif record["type"] not in ("progress", "story"):
                subjects[record_id] = subject
            note(_path("/story/why", subject=subject) + "&", t_ns)
        found = yield from self._keep(
            f"{path}at_ns={t_ns}" for path, times in instants.items()
            for t_ns in thinned([*times, self._to_ns], MOST_VERSIONS)
        )
        lines = [line for story in filter(None, found) for line in story["lines"] if line["event"] > 0]
        told = yield from self._keep(_path("/story/messages", event=at["event"], after=at["after"]) for at in lines)
        return [brief["event"] for briefs in filter(None, told) for brief in briefs]

    def _flows(self) -> Collecting:
        """The smallest first, so that one large flow does not take the room of all others."""
        steps = {record["flow"]: record["steps"] for record in self._new if record.get("type") == "flow"}
        paths = [at for flow in sorted(steps, key=steps.__getitem__) for at in (f"/flow/{flow}", _sequence(flow, 0))]
        while paths:
            replies = yield from self._keep(paths)
            paths = [_sequence(each["flow"]["flow"], each["upto"]) for each in replies if each and each.get("more")]
        return []

    def _objects(self) -> Collecting:
        """Returns the paths of Leases and Events."""
        changed = [t_ns for t_ns, record_id, _ in self._changes if re.match(r"(object|pod|app)\b", record_id)]
        instants = [self._to_ns] if self._is_first or max(changed, default=0) > self._from_ns else []
        if self._is_thorough:
            instants = thinned([*changed, self._from_ns, self._to_ns], MOST_LISTS)
        lists = yield from self._keep(f"/objects?at_ns={t_ns}" for t_ns in instants)
        rows = [row for each in filter(None, lists) for row in each["rows"]]
        wanted = dict.fromkeys([
            *(found for record in self._new for found in _objects_in(record)
              if self._is_thorough or "/kube-system/" not in found),
            *(row["id"] for row in rows
              if not row["id"].startswith(RENEWED) and (self._is_thorough or row["changed_ns"] > self._from_ns)),
        ])
        histories = yield from self._keep(_object("/object/history", each) for each in wanted)
        paths = []
        for object_id, history in zip(wanted, histories, strict=False):
            times = [each["t_ns"] for each in (history or {}).get("versions", ()) if each["t_ns"] <= self._to_ns]
            shown = times[:1] + [t_ns for later, t_ns in pairwise(times) if self._is_thorough or later > self._from_ns]
            if times and times[0] > self._from_ns:  # what controllers report about a version comes after it
                shown.append(self._to_ns)
            paths += [_object("/object", object_id, at_ns=t_ns) for t_ns in shown]
        yield from self._keep(paths)
        return [_object("/object", row["id"], at_ns=row["changed_ns"]) for row in rows if row["id"] not in wanted]

    def _lists(self) -> Collecting:
        """Returns the events of the list."""
        listed, after = [], 0
        while True:
            path = _path("/events", after=after, from_ns=self._from_ns, to_ns=self._to_ns, limit=PAGE_ROWS)
            page = next(iter((yield from self._keep([path]))), None)
            listed += [row["event"] for row in page["rows"]] if page else []
            if not page or page["newer"] >= page["last"]:
                break
            after = page["newer"]
        after = 0 if self._is_thorough or not listed else listed[0]
        while listed or self._is_thorough:
            page = next(iter((yield from self._keep([_path("/logs", after=after, limit=PAGE_ROWS)]))), None)
            if not page or len(page["rows"]) < PAGE_ROWS or page["rows"][-1]["t_ns"] > self._to_ns:
                break
            after = page["newer"]
        return listed

    def _pictures(self) -> Collecting:
        if not self._is_thorough:
            return []
        yield from self._keep([_path("/metrics", from_ns=self._from_ns, to_ns=self._to_ns, points=600)])
        lists = yield from self._keep(["/pictures"])
        return (yield from self._keep(_path("/picture", name=one["name"]) for each in lists for one in each or ()))

    def _events(self, numbers: Iterable[int]) -> Collecting:
        return self._keep(f"/event/{number}?near={NEAR}" for number in numbers)

    def _keep(self, wanted: Iterable[str]) -> Collecting:
        """Returns the answers until the kind is full; None for a refusal."""
        paths = [path for path in dict.fromkeys(wanted) if path not in self._asked]
        self._asked.update(paths)
        kind, (begun, until), found = self.kind, self._shares, list[Json]()
        for at, path in enumerate(paths):
            share = begun + (until - begun) * at / len(paths)
            if kind in self.full:
                yield Detail(kind, path, 0, None, share)
                continue
            reply = answer_at(self._run, path)
            body: bytes | None = reply.body
            value = orjson.loads(reply.body) if reply.status == 200 else None
            if path.startswith("/event/"):
                body = value and orjson.dumps(value | {"effects": value["effects"][:MOST_EFFECTS]})
            found.append(value)
            yield Detail(kind, path, reply.status, body, share)
        return found


def thinned(instants: Iterable[int], most: int) -> list[int]:
    """At most `most` of the instants: the first, the last, and those after which nothing changes for longest."""
    ordered = sorted(set(instants))
    calm = sorted(pairwise(ordered[1:]), key=lambda pair: pair[0] - pair[1])
    return sorted({*ordered[:1], *ordered[-1:], *(t_ns for t_ns, _ in calm[: most - 2])})


def _short(record: Json) -> Json:
    return {key: record[key] for key in READ if key in record} if record else {}


def _subject_of(record: Mapping[str, Any], t_ns: int) -> tuple[str, object] | None:
    """The address for *Why?* about a record, and the fields with which the answer changes."""
    match record:
        case {"type": "pod"}:
            return f"pod:{record['uid']}", t_ns
        case {"type": "host"}:
            return f"host:{record['name']}", record["up"]
        case {"type": "node"}:
            return f"host:{record['name']}", (record["ready"], record["taints"])
        case {"type": "object", "resource": resource} if resource in WITH_STORY or record.get("deleting"):
            return f"object:{record['id']}", record["resource_version"]
        case {"type": "downtime", "is_starting": False}:
            return record["id"].replace("/", ":"), record["until_ns"]
        case {"type": "wait"}:
            return record["address"], t_ns
        case {"type": "progress", "address": address} | {"type": "story", "latest": {"address": address}}:
            return (address, t_ns) if address.startswith(("pod:", "host:")) else None
    return None


def _objects_in(record: Mapping[str, Any]) -> list[str]:
    match record:
        case {"type": "scene", "show": {"marks": marks}}:
            return [mark.removeprefix("object:") for mark in marks if mark.startswith("object:")]
        case {"type": "pod"}:
            return [f"object/pods/{record['namespace']}/{record['name']}"]
        case {"type": "node"}:
            return [f"object/nodes//{record['name']}"]
    return [record["id"]] if record.get("type") == "object" else []


def _path(path: str, **query: object) -> str:
    return f"{path}?{urlencode(query)}"


def _sequence(flow: int, after: int) -> str:
    return f"/sequence/{flow}?after={after}"


def _object(path: str, object_id: str, **more: object) -> str:
    _, resource, namespace, name = object_id.split("/", 3)
    return _path(path, resource=resource, namespace=namespace, name=name, **more)
