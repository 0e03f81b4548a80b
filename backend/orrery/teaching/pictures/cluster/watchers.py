"""A write, and the components that learn of it by their watches."""

from collections.abc import Iterator, Mapping

from orrery.apiserver.events import RequestAuthorized
from orrery.apiserver.identity import User
from orrery.kernel import MessageSent, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import by_name
from orrery.records.figures import Arrow, Border, Box, Figure, Graph
from orrery.run.words.states import STORED
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import program_on_hosts, role_name, shortened

MOST_PROGRAMS = 4


def _writes(run: PictureRun) -> list[RequestAuthorized]:
    return [
        each for each in run.projections.recent.of(RequestAuthorized)
        if each.verb in ("create", "update", "patch", "delete") and not User(each.user).is_component
        and each.subresource in ("", "scale", "status")
    ]


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT". Without one, the last write of a person. "watcher:NAME" for only these programs."""
    writes = _writes(run)
    request = next((each for each in writes if str(each.id) == asked.one("request")), writes[-1] if writes else None)
    if request is None:
        raise NothingToDraw(localized(
            "No one has changed an object recently. Run a Deployment or create an object with kubectl.",
        ))
    resource = by_name(request.resource)
    kind = resource.kind if resource is not None else request.resource
    hosts: dict[str, list[str]] = {}
    for host, _, name in (target.partition("/") for target in dict.fromkeys(_notified(run, request, kind))):
        hosts.setdefault(name, []).append(host)
    names = [name for name in sorted(hosts) if name in (asked.all("watcher") or hosts)][:MOST_PROGRAMS]
    programs = tuple(program_on_hosts(name, hosts[name]) for name in names)
    user = Box(id="user", title=shortened(request.user, 20), symbol="person")
    api = Box(id="api", title=role_name("kube-apiserver"), symbol="kube-apiserver", tone="blue")
    written = Box(id="written", title=shortened(kind, 24), symbol="file", tone="green")
    etcd = Border(id="etcd", title="etcd", tone="green", items=(written,))
    if not programs:
        return figure(Graph(columns=((user,), (api,)), arrows=(
            Arrow(source=user.id, target=api.id, label=f"{request.verb} {shortened(kind, 24)}", tone="blue"),)))
    return figure(Graph(columns=((user, api, etcd), programs), arrows=(
        Arrow(source=user.id, target=api.id, label=request.verb, number=1, tone="blue"),
        Arrow(source=api.id, target=etcd.id, label=STORED, number=2, tone="green"),
        *(Arrow(source=api.id, target=each.id, label="watch", number=3, count=len(hosts[name]), tone="teal")
          for name, each in zip(names, programs, strict=True)),
    )))


def _notified(run: PictureRun, request: RequestAuthorized, kind: str) -> Iterator[str]:
    for event in run.history.flow_events(request.flow):
        if not isinstance(event, MessageSent) or event.protocol != "watch" or not isinstance(event.body, Mapping):
            continue
        is_about_it = event.id > request.id and dig(event.body, "object", "kind") == kind
        if is_about_it and not event.target.endswith("/load-balancer"):
            yield event.target


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for each in reversed(_writes(run)):
        yield f"request:{each.id}", shortened(f"{each.verb} {each.resource} {each.name}".strip(), 60)


PICTURE = Picture(
    localized("Who is notified"),
    localized("See which components learned of a user's change through their watches."),
    _draw, _subjects,
)
