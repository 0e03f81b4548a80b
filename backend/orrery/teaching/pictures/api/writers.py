"""One object, the people who read and write it, and the resourceVersion that each of them has."""

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.records.figures import Arrow, Box, Figure, Lanes, Line
from orrery.run.projections.objects import Stored
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.api_calls import ApiCall, api_calls, no_calls
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

MOST_CALLS, MOST_FIELDS = 4, 5
OBJECT = "object"


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "path:PATH" of the object, and "user:NAME" for each of at most two lanes."""
    known = [call for call in api_calls(run) if _path(call) and not call.is_watch]
    path = asked.one("path") or next((_path(call) for call in reversed(known) if call.request.method != "GET"), "")
    calls = [call for call in known if _path(call) == path]
    if not calls:
        raise no_calls()
    users = asked.all("user")[:2] or list(dict.fromkeys(call.user for call in reversed(calls)))[:2]
    shown = [call for call in calls if call.user in users and call.sent.time_ns >= asked.since_ns][-MOST_CALLS:]
    stored = next((each for each in run.projections.objects.by_key.values() if _path_of(each) == path), None)
    people = [_person(user, calls, stored) for user in users]
    messages = sorted((message for call in shown for message in _messages(call)), key=lambda message: message[0])
    arrows = tuple(arrow.model_copy(update={"number": number}) for number, (_, arrow) in enumerate(messages, 1))
    lanes = (people[0], _object(run, path, stored, asked.since_ns), *people[1:])
    return figure(Lanes(lanes=lanes, arrows=arrows))


def _path(call: ApiCall) -> str:
    """The path of the one object that a call is about; "" if it is about none."""
    if call.request.path.endswith(("/scale", "/status")):
        return call.request.path.rpartition("/")[0]
    if call.request.method == "POST":
        name = dig(call.body, "metadata", "name")
        return f"{call.request.path}/{name}" if name else ""
    is_object = call.request.method != "GET" or call.code == 404 or dig(call.result, "metadata", "name")
    return call.request.path if is_object else ""


def _path_of(stored: Stored) -> str:
    return stored.resource.path(stored.namespace, stored.name)


def _version(document: Mapping[str, Any]) -> str:
    found = dig(document, "metadata", "resourceVersion") or dig(document, "preconditions", "resourceVersion")
    return f"rv {shortened(str(found), 12)}" if found else ""


def _messages(call: ApiCall) -> Iterator[tuple[int, Arrow]]:
    """A read is one arrow: its answer."""
    user, method = f"user:{call.user}", call.request.method
    if method != "GET":
        label = f"{method} {_version(call.body)}".strip()
        is_refused = call.tone == "bad"
        yield call.sent.id, Arrow(
            source=user, target=OBJECT, label=label, tone="bad" if is_refused else "blue", refused=is_refused
        )
    if call.answer is not None:
        version = _version(call.result) if method != "DELETE" else ""
        label = f"GET: {version or call.status}" if method == "GET" else call.status
        yield call.answer.id, Arrow(source=OBJECT, target=user, label=label, tone=call.tone)


def _person(user: str, calls: list[ApiCall], stored: Stored | None) -> Box:
    """With the version of the copy that they last got."""
    copy = next(filter(None, (_version(call.result) for call in reversed(calls) if call.user == user)), "")
    box = Box(id=f"user:{user}", title=shortened(user, 24), symbol="person")
    if not copy or stored is None:
        return box
    if copy == f"rv {stored.revision}":
        return box.model_copy(update={"lines": (Line(text=copy, tone="ok"),)})
    old = Line(text=localized("{copy}, outdated", "{copy}, 이전 버전", copy=copy), tone="wait")
    return box.model_copy(update={"lines": (old,)})


def _fields(document: Mapping[str, Any]) -> list[str]:
    values = document.get("data") if document.get("kind") == "ConfigMap" else document.get("spec")
    items = values.items() if isinstance(values, Mapping) else ()
    return [shortened(f"{name}: {value}", 24) for name, value in items if isinstance(value, str | int)]


def _object(run: PictureRun, path: str, stored: Stored | None, since_ns: int) -> Box:
    """New fields are green, and those that were replaced are crossed out."""
    if stored is None:
        name = shortened(path.rpartition("/")[2], 30)
        return Box(id=OBJECT, title=name, symbol="file", state=shared_words.GONE, tone="unknown", missing=True,
                   removed=True)
    versions = run.projections.object_versions
    past = versions.past(stored.resource, stored.namespace, stored.name)
    earlier = past.at(since_ns) if past is not None else None
    before = _fields(versions.document(past, earlier)) if past is not None and earlier is not None else []
    now = _fields(stored.document)
    lines = [
        *(Line(text=text, mono=True, struck=True) for text in before if text not in now),
        *(Line(text=text, mono=True, tone="plain" if text in before else "green") for text in now),
    ]
    return Box(
        id=OBJECT, title=shortened(stored.name, 30), symbol="file", state=f"rv {stored.revision}", tone="blue",
        lines=tuple(lines[:MOST_FIELDS]), address=f"object:{stored.id}",
    )


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for path in dict.fromkeys(_path(call) for call in reversed(api_calls(run)) if call.request.method != "GET"):
        if path:
            yield f"path:{path}", "/".join(path.split("/")[-2:])


PICTURE = Picture(
    localized("Writers", "쓰기와 resourceVersion"),
    localized("Who read and wrote an object, and with which resourceVersion.",
              "누가 어느 resourceVersion으로 오브젝트를 읽고 썼는지 보여 줍니다."),
    _draw, _subjects,
)
