"""Who has changed objects of one kind, as the API servers have noted it in their audit logs."""

from collections import Counter
from collections.abc import Iterator

from orrery.apiserver.events import RequestAudited
from orrery.apiserver.identity import NODE_PREFIX
from orrery.kernel import localized
from orrery.records.figures import Arrow, Box, Figure, Graph
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.security.judged import user_box
from orrery.teaching.pictures.things import role_name, shortened

MOST_USERS = 4
KUBELETS = f"{NODE_PREFIX}*"
READS = ("get", "list", "watch")


def _writes(run: PictureRun, since_ns: int = 0) -> list[RequestAudited]:
    return [
        each for each in run.projections.recent.of(RequestAudited, since_ns)
        if each.resource and each.verb not in READS and each.level != "None"
    ]


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subject: "resource:NAME", such as resource:pods. Without one, the resource of the last write."""
    writes = _writes(run, asked.since_ns)
    resource = asked.one("resource") or next((each.resource for each in reversed(writes)), "")
    by_user: dict[str, Counter[str]] = {}
    for each in writes:
        if each.resource == resource:
            user = KUBELETS if each.user.startswith(NODE_PREFIX) else each.user
            by_user.setdefault(user, Counter())[f"{each.verb} {each.subresource}".strip()] += 1
    if not by_user:
        raise NothingToDraw(localized("No matching write has been logged recently. Create or change an object."))
    shown = dict(list(by_user.items())[-MOST_USERS:])
    users = tuple(user_box(user, kind="") for user in shown)
    server = Box(id="api", title=role_name("kube-apiserver"), symbol="kube-apiserver", tone="blue")
    log = Box(id="log", title=shortened(run.cluster.config.audit.path.rpartition("/")[2], 24), symbol="file",
              tone="orange")
    arrows = [
        Arrow(source=f"user:{user}", target=server.id, label=", ".join(list(verbs)[:2]), count=verbs.total(),
              tone="blue")
        for user, verbs in shown.items()
    ]
    arrows.append(Arrow(source=server.id, target=log.id, count=sum(each.count for each in arrows), tone="orange"))
    return figure(Graph(columns=(users, (server,), (log,)), arrows=tuple(arrows)))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for resource in dict.fromkeys(each.resource for each in _writes(run)):
        yield f"resource:{resource}", shortened(resource, 60)


PICTURE = Picture(
    localized("Writes in the audit log"),
    localized("See who changed objects of a given kind and what they did."),
    _draw, _subjects,
)
