"""The way of an object between a person, an API server and its key in etcd, and on to those who watch it."""

from collections.abc import Mapping

from orrery.apiserver.events import RequestAuthorized
from orrery.apiserver.identity import User
from orrery.apiserver.storage.encryption import encrypted_with
from orrery.kernel import MessageSent, localized
from orrery.machinery.objects import dig
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.run.facts.objects.stored import Stored
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import program_on_hosts, role_name, shortened

MOST_KEYS, MOST_WATCHERS = 2, 4


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "key:KEY" (or an object or Pod) for each object. Draws a person's last request for each. Without
    such a request, or with "watcher:NAME", it draws the components whose watch saw the first object's creation."""
    by_key = run.projections.objects.by_key
    keys = [key for key in etcd_state.keys_asked(run, asked) if key in by_key][:MOST_KEYS]
    keys = keys or [each.key for each in run.projections.etcd_activity.changes
                    if each.key in by_key and not asked.subjects and "/events/" not in each.key][-1:]
    if not keys:
        raise NothingToDraw(localized("There is no such object in etcd. Create one."))
    store = etcd_state.newest_member(run).machine.store
    sealed = {key: bool((kv := store.get(key.encode())) and encrypted_with(kv.value[:200])) for key in keys}
    requests = {key: _request(run, by_key[key], asked.since_ns) for key in keys}
    stored = tuple(_stored(key, by_key[key], sealed=sealed[key], plain=any(sealed.values())) for key in keys)
    etcd = Border(id="etcd", title="etcd", tone="green", items=stored)
    server = Box(id="kube-apiserver", title=role_name("kube-apiserver"), symbol="kube-apiserver", tone="blue")
    if any(sealed.values()):
        server = server.model_copy(update={
            "chips": (Line(text=localized("encryption key"), tone="violet"),)})
    if asked.all("watcher") or not any(requests.values()):
        watchers = _watchers(run, by_key[keys[0]], asked.all("watcher"))
        arrows = [Arrow(source=etcd.id, target=server.id, tone="green")]
        arrows += [Arrow(source=server.id, target=box.id, tone="teal", label="watch") for box in watchers]
        return figure(Graph(columns=((etcd, server), watchers), arrows=tuple(arrows)))
    people: dict[str, Box] = {}
    arrows = []
    for box, (key, request) in zip(stored, requests.items(), strict=True):
        if request is None:
            continue
        person = people.setdefault(
            request.user, Box(id=f"user:{request.user}", title=shortened(request.user, 20), symbol="person"))
        reads = request.verb == "get"
        work = localized("decrypts") if reads else localized("encrypts")
        way = [
            Arrow(source=person.id, target=server.id, label=by_key[key].resource.kind, tone="blue"),
            Arrow(source=server.id, target=box.id, label=work if sealed[key] else localized("unchanged"),
                  tone="violet" if sealed[key] else "green"),
        ]
        arrows += [each.model_copy(update={"source": each.target, "target": each.source}) if reads else each
                   for each in way]
    return figure(Graph(columns=(tuple(people.values()), (server,), (etcd,)), arrows=tuple(arrows)))


def _request(run: PictureRun, stored: Stored, since_ns: int) -> RequestAuthorized | None:
    """A request to create an object does not name it, but shares its flow."""
    return next((
        request for request in reversed(run.projections.recent.of(RequestAuthorized, since_ns))
        if request.resource == stored.resource.plural and not User(request.user).is_component
        and (request.name == stored.name or (request.verb == "create" and request.flow == stored.flow))
        and all(verdict.verdict != "deny" for verdict in request.stages)
    ), None)


def _stored(key: str, stored: Stored, *, sealed: bool, plain: bool) -> Box:
    """`plain`: say so if it is not encrypted."""
    state = etcd_words.ENCRYPTED if sealed else localized("plain text") if plain else ""
    return Box(
        id=f"key:{key}", kind=stored.resource.kind, title=shortened(stored.name, 24), state=state,
        symbol="lock" if sealed else "file", tone="violet" if sealed else "green",
    )


def _watchers(run: PictureRun, stored: Stored, names: list[str]) -> tuple[Border, ...]:
    """The components whose watch saw the object's creation, by name."""
    hosts: dict[str, list[str]] = {}
    uid = dig(stored.document, "metadata", "uid")
    for event in run.history.flow_events(stored.flow) if stored.flow else ():
        if not (isinstance(event, MessageSent) and event.protocol == "watch" and isinstance(event.body, Mapping)):
            continue
        document = event.body.get("object")
        if not isinstance(document, dict) or dig(document, "metadata", "uid") != uid:
            continue
        host, _, name = event.target.partition("/")
        is_wanted = name in names if names else name != "load-balancer"
        if is_wanted and host not in hosts.setdefault(name, []):
            hosts[name].append(host)
    return tuple(program_on_hosts(name, where) for name, where in list(hosts.items())[:MOST_WATCHERS])


PICTURE = Picture(
    localized("An object's path to etcd"),
    localized(
        "Follow an object as it is written to etcd and read back. See whether it is encrypted and who is watching it.",
    ),
    _draw,
    lambda run: [each for each in etcd_state.key_subjects(run)
                 if each[0].removeprefix("key:") in run.projections.objects.by_key],
)
