"""A write, and the components that learn of it by their watches."""

from collections.abc import Iterator, Mapping

from orrery.apiserver.events import RequestAuthorized
from orrery.apiserver.identity import User
from orrery.kernel import MessageSent, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import by_name
from orrery.records.figures import Arrow, Box, Figure, Graph, Line
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box, role_name, shortened

MOST_PROGRAMS = 4
MOST_HOSTS = 8


def _writes(run: PictureRun) -> list[RequestAuthorized]:
    return [
        each for each in run.projections.recent.of(RequestAuthorized)
        if each.verb in ("create", "update", "patch", "delete") and not User(each.user).is_component
        and each.subresource in ("", "scale", "status")
    ]


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT". Without one, the last write of a person."""
    writes = _writes(run)
    request = next((each for each in writes if str(each.id) == asked.one("request")), writes[-1] if writes else None)
    if request is None:
        raise NothingToDraw(localized(
            "Nobody has changed an object lately. Run a Deployment, or create an object with kubectl.",
            "최근에 오브젝트를 바꾼 사람이 없습니다. Deployment를 실행하거나 kubectl로 오브젝트를 만드세요.",
        ))
    resource = by_name(request.resource)
    kind = resource.kind if resource is not None else request.resource
    programs: dict[str, dict[str, None]] = {}
    for target in _notified(run, request, kind):
        programs.setdefault(target.partition("/")[2], {})[target] = None
    boxes = [_program(run, name, [*targets]) for name, targets in sorted(programs.items())[:MOST_PROGRAMS]]
    user = Box(id="user", title=shortened(request.user, 20), symbol="person")
    api = Box(id="api", title=role_name("kube-apiserver"), symbol="kube-apiserver", tone="blue")
    return figure(Graph(columns=((user,), (api,), tuple(boxes)), arrows=(
        Arrow(source=user.id, target=api.id, label=f"{request.verb}\n{shortened(kind, 24)}", number=1, tone="blue"),
        *(Arrow(source=api.id, target=box.id, label="watch", number=2, count=box.stack, tone="teal") for box in boxes),
    )))


def _notified(run: PictureRun, request: RequestAuthorized, kind: str) -> Iterator[str]:
    for event in run.history.flow_events(request.flow):
        if not isinstance(event, MessageSent) or event.protocol != "watch" or not isinstance(event.body, Mapping):
            continue
        is_about_it = event.id > request.id and dig(event.body, "object", "kind") == kind
        if is_about_it and not event.target.endswith("/load-balancer"):
            yield event.target


def _program(run: PictureRun, name: str, components: list[str]) -> Box:
    hosts = sorted(each.partition("/")[0] for each in components)
    chips = [Line(text=shortened(host, 16), tone="teal") for host in hosts[:MOST_HOSTS]]
    if len(hosts) > MOST_HOSTS:
        chips.append(Line(text=f"+{len(hosts) - MOST_HOSTS}"))
    return component_box(run, components[0], id=name, tone="teal", stack=len(hosts), chips=tuple(chips))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for each in reversed(_writes(run)):
        yield f"request:{each.id}", shortened(f"{each.verb} {each.resource} {each.name}".strip(), 60)


PICTURE = Picture(
    localized("Who is told", "변경을 받는 컴포넌트"),
    localized("The components whose watches received a change that a person has made.",
              "사람이 바꾼 오브젝트를 watch로 받은 컴포넌트를 보여 줍니다."),
    _draw, _subjects,
)
