"""Clients that watch a collection or poll it, each with the copy that it has."""

from collections.abc import Iterator, Mapping
from typing import Any

import orjson

from orrery.kernel import MessageSent, ProcessStarted, localized
from orrery.machinery.objects import dig, name_of
from orrery.records.figures import Arrow, Box, Figure, Lanes, Line
from orrery.teaching.pictures.api_calls import ApiCall, api_calls, document_of
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import role_name, short_name, shortened

MOST_CHIPS, MOST_ARROWS = 12, 7
SERVER = "server"
Message = tuple[MessageSent | ProcessStarted, Arrow]


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "path:PATH" of the collection, and "user:NAME" for each of at most two clients."""
    known = _reads(run)
    path = asked.one("path") or next((call.request.path for call in reversed(known)), "")
    calls = [call for call in known if call.request.path == path]
    if not calls:
        raise NothingToDraw(localized(
            "Nobody lists or watches anything. Type: kubectl get pods --watch",
            "목록을 읽거나 watch하는 클라이언트가 없습니다. kubectl get pods --watch를 입력하세요.",
        ))
    users = asked.all("user")[:2] or list(dict.fromkeys(call.user for call in reversed(calls)))[:2]
    by_user = {user: [call for call in calls if call.user == user] for user in users}
    first = set(next((_listed(call) or () for call in calls if not call.is_watch), ()))
    stored = [
        each.name for each in run.projections.objects.by_key.values()
        if path in (each.resource.path(each.namespace), each.resource.path())
    ]
    messages = [message for user, own in by_user.items() for message in _messages(f"user:{user}", own)]
    messages = sorted([*messages, *_restarts(run, asked.since_ns)], key=lambda message: message[0].id)
    arrows = _counted([arrow for event, arrow in messages if event.time_ns >= asked.since_ns])
    server = Box(
        id=SERVER, title=role_name("kube-apiserver"), symbol="kube-apiserver", tone="blue",
        chips=_chips(stored, first, stored),
    )
    clients = [
        Box(id=f"user:{user}", title=shortened(user, 20), symbol="person", kind=localized("cache", "캐시"),
            chips=_chips(_cache(own), first, stored))
        for user, own in by_user.items()
    ]
    return figure(Lanes(lanes=(clients[0], server, *clients[1:]), arrows=arrows))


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
    return f"{len(orjson.dumps(document)) / 1000:.1f} kB"


def _messages(client: str, calls: list[ApiCall]) -> Iterator[Message]:
    for call in calls:
        if not call.is_watch:
            assert call.answer is not None
            label: str = localized("whole list, {size}", "전체 목록, {size}", size=_size(call.result))
            yield call.answer, Arrow(source=SERVER, target=client, label=label, tone="blue")
            continue
        version = shortened(call.request.query.get("resourceVersion", ""), 12)
        label = localized("watch from rv {version}", "rv {version}부터 watch", version=version) if version else "watch"
        yield call.sent, Arrow(source=client, target=SERVER, label=label, tone="teal")
        if call.answer is not None and call.code >= 400:
            yield call.answer, Arrow(source=SERVER, target=client, label=call.status, tone="bad", refused=True)
        for event in call.events:
            change = document_of(event.body)
            if change.get("type") == "ERROR":
                label = "410 Gone" if dig(change, "object", "code") == 410 else str(dig(change, "object", "code"))
                yield event, Arrow(source=SERVER, target=client, label=label, tone="bad", refused=True)
            elif change.get("type") in ("ADDED", "MODIFIED", "DELETED"):
                label = f"{change['type']}, {_size(change)}"
                yield event, Arrow(source=SERVER, target=client, label=label, tone="teal")


def _restarts(run: PictureRun, since_ns: int) -> list[Message]:
    """An API server keeps past events only in its memory."""
    label = localized("restart: past events lost", "재시작: 지난 이벤트 소실")
    starts = run.projections.recent.of(ProcessStarted, since_ns)
    restarts = [event for event in starts if event.source.endswith("/kube-apiserver") and event.incarnation > 1]
    return [(event, Arrow(source=SERVER, target=SERVER, label=label, tone="bad")) for event in restarts[-1:]]


def _counted(arrows: list[Arrow]) -> tuple[Arrow, ...]:
    """Equal messages are one arrow with a count."""
    counts: dict[Arrow, int] = {}
    for arrow in arrows:
        counts[arrow] = counts.get(arrow, 0) + 1
    last = list(counts.items())[-MOST_ARROWS:]
    return tuple(arrow.model_copy(update={"count": count}) for arrow, count in last)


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


def _label(name: str) -> str:
    return shortened(short_name(name), 20)


def _chips(names: list[str], first: set[str], stored: list[str]) -> tuple[Line, ...]:
    """One for each object. Those that are new, missing or deleted have their names."""
    usual = [Line(text="", tone="blue") for name in names if name in first and name in stored]
    others = [
        *(Line(text=_label(name), tone="green") for name in names if name not in first and name in stored),
        *(Line(text=_label(name), tone="wait", struck=True) for name in names if name not in stored),
        *(Line(text=_label(name), tone="bad") for name in stored if name not in names),
    ]
    chips = [*usual[: MOST_CHIPS - 3], *others[:3]]
    hidden = len(usual) + len(others) - len(chips)
    return (*chips, *([Line(text=f"+{hidden}")] if hidden else []))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for path in dict.fromkeys(call.request.path for call in reversed(_reads(run))):
        yield f"path:{path}", path


PICTURE = Picture(
    localized("Watch and polling", "watch와 폴링"),
    localized("How clients keep their copy of a collection up to date.",
              "클라이언트가 오브젝트 목록의 사본을 어떻게 최신으로 유지하는지 보여 줍니다."),
    _draw, _subjects,
)
