"""Clients that watch a collection or poll it, each with the copy that it has."""

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any

import orjson

from orrery.kernel import MessageSent, ProcessStarted, localized
from orrery.machinery.objects import dig, name_of
from orrery.records.figures import Arrow, Border, Box, Figure, Graph
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.api_calls import ApiCall, api_calls, document_of
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import role_name, short_name, shortened

MOST_NAMED, MOST_ARROWS = 3, 5
SERVER = "server"
Message = tuple[MessageSent, Arrow]


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "path:PATH" of the collection, and "user:NAME" for each of at most two clients."""
    known = _reads(run)
    path = asked.one("path") or next((call.request.path for call in reversed(known)), "")
    calls = [call for call in known if call.request.path == path]
    if not calls:
        raise NothingToDraw(localized("No client is listing or watching objects. Type: kubectl get pods --watch"))
    users = asked.all("user")[:2] or list(dict.fromkeys(call.user for call in reversed(calls)))[:2]
    by_user = {user: [call for call in calls if call.user == user] for user in users}
    first = set(next((_listed(call) or () for call in calls if not call.is_watch), ()))
    stored = [
        each.name for each in run.projections.objects.by_key.values()
        if path in (each.resource.path(each.namespace), each.resource.path())
    ]
    deleted = {user: _deleted(own, asked.since_ns) for user, own in by_user.items()}
    on_server = _objects(SERVER, stored, first, stored, [name for names in deleted.values() for name in names])
    server = Border(
        id=SERVER, title=role_name("kube-apiserver"), tone="blue", items=(*on_server, *_lost(run, asked.since_ns)))
    clients = [
        Border(id=f"user:{user}", title=shortened(user, 20), state=localized("cache"),
               items=_objects(f"user:{user}", _cache(own), first, stored, deleted[user]))
        for user, own in by_user.items()
    ]
    messages = [message for user, own in by_user.items() for message in _messages(f"user:{user}", own)]
    messages.sort(key=lambda message: message[0].id)
    arrows = _counted([arrow for event, arrow in messages if event.time_ns >= asked.since_ns])
    arrows += tuple(
        Arrow(source=SERVER, target=client.id, label=localized("watch\nno events"),
              tone="teal", dashed=True, head=False)
        for client, own in zip(clients, by_user.values(), strict=True)
        if own and _is_open(own[-1]) and all(client.id not in (arrow.source, arrow.target) for arrow in arrows)
    )
    return figure(Graph(columns=((clients[0],), (server,), tuple(clients[1:])), arrows=arrows))


def _reads(run: PictureRun) -> list[ApiCall]:
    return [call for call in api_calls(run) if call.is_watch or _listed(call) is not None]


def _listed(call: ApiCall) -> list[str] | None:
    """The names in a list, or in the table that kubectl gets; None if the answer is neither."""
    result = call.result
    if isinstance(result.get("rows"), list) and not dig(result, "metadata", "name"):
        return [name_of(row.get("object") or {}) for row in result["rows"]]
    return [*map(name_of, result["items"])] if isinstance(result.get("items"), list) else None


def _name_in(change: Mapping[str, Any]) -> str:
    rows = dig(change, "object", "rows")
    return str(dig(rows[0] if rows else change, "object", "metadata", "name", default=""))


def _size(document: Any) -> str:
    return f"{len(orjson.dumps(document)) / 1000:.1f}\u00a0kB"


def _messages(client: str, calls: list[ApiCall]) -> Iterator[Message]:
    for call in calls:
        if not call.is_watch:
            assert call.answer is not None
            label: str = localized("whole list\n{size}", size=_size(call.result))
            yield call.answer, Arrow(source=SERVER, target=client, label=label, tone="blue", thick=True)
            continue
        version = shortened(call.request.query.get("resourceVersion", ""), 12)
        label = localized("watch from\nrv\u00a0{version}", version=version)
        yield call.sent, Arrow(source=client, target=SERVER, label=label if version else "watch", tone="teal")
        if call.answer is not None and call.code >= 400:
            yield call.answer, Arrow(source=SERVER, target=client, label=call.status, tone="bad", refused=True)
        for event in call.events:
            change = document_of(event.body)
            if change.get("type") == "ERROR":
                label = "410 Gone" if dig(change, "object", "code") == 410 else str(dig(change, "object", "code"))
                yield event, Arrow(source=SERVER, target=client, label=label, tone="bad", refused=True)
            elif change.get("type") in ("ADDED", "MODIFIED", "DELETED"):
                label = f"{change['type']}\n{_size(change)}"
                yield event, Arrow(source=SERVER, target=client, label=label, tone="teal")


def _is_open(call: ApiCall) -> bool:
    """Whether it is a watch that has not been refused."""
    is_refused = call.code >= 400 or any(document_of(event.body).get("type") == "ERROR" for event in call.events)
    return call.is_watch and not is_refused


def _lost(run: PictureRun, since_ns: int) -> tuple[Box, ...]:
    """An API server keeps past events only in its memory."""
    starts = run.projections.recent.of(ProcessStarted, since_ns)
    if not any(event.source.endswith("/kube-apiserver") and event.incarnation > 1 for event in starts):
        return ()
    return (Box(
        id="past", title=localized("Past events"), symbol="clock", tone="bad", missing=True,
        removed=True, state=localized("lost on restart"),
    ),)


def _counted(arrows: list[Arrow]) -> tuple[Arrow, ...]:
    """Equal messages are one arrow with a count."""
    last = list(Counter(arrows).items())[-MOST_ARROWS:]
    return tuple(
        arrow.model_copy(update={"count": count, "number": number if len(last) > 1 else 0})
        for number, (arrow, count) in enumerate(last, 1)
    )


def _deleted(calls: list[ApiCall], since_ns: int) -> list[str]:
    """The names whose deletion a client has heard of."""
    changes = (document_of(event.body) for call in calls for event in call.events if event.time_ns >= since_ns)
    return [_name_in(change) for change in changes if change.get("type") == "DELETED"]


def _cache(calls: list[ApiCall]) -> list[str]:
    """The names in a client's last list, with the events since."""
    names: dict[str, None] = {}
    for call in calls:
        if not call.is_watch:
            names = dict.fromkeys(_listed(call) or ())
        for change in (document_of(event.body) for event in call.events):
            name = _name_in(change)
            if change.get("type") == "DELETED":
                names.pop(name, None)
            elif change.get("type") == "ADDED":
                names[name] = None
    return list(names)


def _objects(holder: str, names: list[str], first: set[str], stored: list[str], deleted: list[str]) -> tuple[Box, ...]:
    """What a server or a cache holds. Objects that are new, missing or deleted have boxes; the others share one."""
    def named(name: str, **fields: Any) -> Box:
        return Box(id=f"{holder}/{name}", title=shortened(short_name(name), 20), symbol="file", **fields)

    own = [
        *(named(name, tone="green") for name in names if name not in first and name in stored),
        *(named(name, tone="wait", state=localized("available")) for name in names if name not in stored),
        *(named(name, tone="bad", state=shared_words.MISSING, missing=True) for name in stored if name not in names),
        *(named(name, tone="bad", state=shared_words.DELETED, missing=True, removed=True)
          for name in dict.fromkeys(deleted) if name not in stored and name not in names),
    ][:MOST_NAMED]
    count = len(names) - sum(not box.missing for box in own)
    title = localized("Objects: {count}", count=count)
    if own:
        title = localized("Others: {count}", count=count)
    rest = Box(id=f"{holder} objects", title=title, symbol="layers", tone="blue", stack=count)
    return rest, *own


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for path in dict.fromkeys(call.request.path for call in reversed(_reads(run))):
        yield f"path:{path}", path


PICTURE = Picture(
    localized("Watching and polling"),
    localized("See how clients keep their copy of a collection up to date."),
    _draw, _subjects,
)
