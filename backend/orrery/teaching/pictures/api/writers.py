"""One object, the people who read and write it, and the copy that each of them has."""

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.run.facts.objects.stored import Stored
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.api_calls import ApiCall, api_calls, no_calls
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

MOST_CALLS, MOST_FIELDS = 4, 5
OBJECT = "object"


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "path:PATH" of the object, and "user:NAME" for each of at most two people."""
    known = [call for call in api_calls(run) if _path(call) and not call.is_watch]
    path = asked.one("path") or next((_path(call) for call in reversed(known) if call.request.method != "GET"), "")
    calls = [call for call in known if _path(call) == path]
    if not calls:
        raise no_calls()
    users = asked.all("user")[:2] or list(dict.fromkeys(call.user for call in reversed(calls)))[:2]
    shown = [call for call in calls if call.user in users and call.sent.time_ns >= asked.since_ns][-MOST_CALLS:]
    stored = next((each for each in run.projections.objects.by_key.values() if _path_of(each) == path), None)
    people = [_person(user, calls, stored) for user in users]
    things = _object(run, path, stored, shown, asked.since_ns)
    drawn = {each.id for each in (*sum(people, ()), *getattr(things[-1], "items", ()))}
    arrows = tuple(_arrow(call, number if len(shown) > 1 else 0, drawn) for number, call in enumerate(shown, 1))
    return figure(Graph(columns=(people[0], things, *people[1:]), arrows=arrows))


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


def _arrow(call: ApiCall, number: int, drawn: set[str]) -> Arrow:
    """A read ends at the reader's copy, and a patch of one field at that field."""
    user, method = f"user:{call.user}", call.request.method
    label = f"{method}\n{_version(call.body)}".strip()
    if call.tone == "bad":
        label += "\n" + call.status.replace(" ", "\u00a0")
        return Arrow(source=user, target=OBJECT, label=label, number=number, tone="bad", refused=True)
    if method == "GET":
        copy = f"copy:{call.user}"
        return Arrow(source=OBJECT, target=copy if copy in drawn else user, label=method, number=number, tone="blue")
    patched = [f"field:{name}" for name in _fields(call.body, "data") or _fields(call.body, "spec")]
    is_one_field = method == "PATCH" and len(patched) == 1 and patched[0] in drawn
    return Arrow(
        source=user, target=patched[0] if is_one_field else OBJECT, label=label, number=number, tone="blue",
        thick=method in ("POST", "PUT"),
    )


def _person(user: str, calls: list[ApiCall], stored: Stored | None) -> tuple[Box, ...]:
    """With the copy that they last got."""
    version = next(filter(None, (_version(call.result) for call in reversed(calls) if call.user == user)), "")
    person = Box(id=f"user:{user}", title=shortened(user, 24), symbol="person")
    if not version or stored is None:
        return (person,)
    is_current = version == f"rv {stored.revision}"
    return person, Box(
        id=f"copy:{user}", kind=localized("Copy"), title=version, symbol="file",
        tone="blue" if is_current else "wait", state="" if is_current else localized("outdated"),
    )


def _fields(document: Mapping[str, Any], part: str) -> dict[str, str]:
    values = document.get(part)
    items = values.items() if isinstance(values, Mapping) else ()
    return {name: shortened(f"{name}: {value}", 24) for name, value in items if isinstance(value, str | int)}


def _object(
    run: PictureRun, path: str, stored: Stored | None, calls: list[ApiCall], since_ns: int
) -> tuple[Box | Border, ...]:
    """New fields are green. The version that a PUT has replaced stands above it, crossed out."""
    name = shortened(path.rpartition("/")[2], 30)
    if stored is None:
        return (Box(id=OBJECT, title=name, symbol="file", state=shared_words.GONE, tone="bad", missing=True,
                    removed=True),)
    versions, part = run.projections.object_versions, "data" if stored.resource.kind == "ConfigMap" else "spec"
    past = versions.past(stored.resource, stored.namespace, stored.name)
    earlier = past.at(since_ns) if past is not None else None
    old = versions.document(past, earlier) if past is not None and earlier is not None else {}
    before, after = _fields(old, part), _fields(stored.document, part)
    fields = [
        Box(id=f"field:{field}", title=text, tone="plain" if before.get(field) == text else "green",
            added=bool(old) and field not in before)
        for field, text in after.items()
    ]
    is_replaced = bool(old) and any(call.request.method == "PUT" and call.tone == "ok" for call in calls)
    is_new = is_replaced or (since_ns > 0 and not old)
    now = Border(
        id=OBJECT, title=name, state=f"rv {stored.revision}", tone="green" if is_new else "blue",
        items=tuple(fields[:MOST_FIELDS]), address=f"object:{stored.id}",
    )
    if not is_replaced:
        return (now,)
    lost = tuple(Line(text=text, mono=True) for field, text in before.items() if after.get(field) != text)
    return Box(id="replaced", title=f"{name} {_version(old)}", state=shared_words.REPLACED, tone="unknown",
               missing=True, removed=True, lines=lost[:MOST_FIELDS]), now


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for path in dict.fromkeys(_path(call) for call in reversed(api_calls(run)) if call.request.method != "GET"):
        if path:
            yield f"path:{path}", "/".join(path.split("/")[-2:])


PICTURE = Picture(
    localized("Writers"),
    localized("See who read or wrote an object and which resourceVersion they used."),
    _draw, _subjects,
)
