"""One turn of a controller's loop: what it saw, what differed, and what it did."""

from collections.abc import Iterator

from orrery.controllers.events import Reconciled
from orrery.kernel import localized
from orrery.machinery.objects import controller_of, is_deleting, uid_of
from orrery.machinery.resources import PODS
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.records.texts import localize
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import pod_box, role_name, shortened

MOST_ACTIONS = 2
MOST_LETTERS = 70
MOST_PODS = 4


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "controller:NAME". Without one, the controller that has acted last. "pod:UID" adds these Pods,
    and those of their owners that have been deleted."""
    wanted = asked.one("controller")
    turns = [each for each in run.projections.recent.of(Reconciled, asked.since_ns) if wanted in ("", each.controller)]
    if not turns:
        raise NothingToDraw(localized(
            "No controller has needed to act recently. Run a Deployment or delete one of its Pods.",
        ))
    turn = turns[-1]
    said = [tuple(Line(text=localize(text, MOST_LETTERS)) for text in texts)
            for texts in ([turn.observed], [turn.difference], turn.actions[:MOST_ACTIONS])]
    steps = (
        Box(id="observe", title=localized("Observe"), tone="teal", lines=said[0]),
        Box(id="compare", title=localized("Compare"), tone="orange", lines=said[1]),
        Box(id="act", title=localized("Act"), tone="blue", lines=said[2]),
    )
    loop = Border(
        id="loop", title=localized("{name} controller", name=turn.controller), items=steps,
        note=shortened(turn.key, 40), address=f"component:{turn.source}",
    )
    api = Box(id="api", title=role_name("kube-apiserver"), symbol="kube-apiserver", tone="blue")
    pods = _pods(run, asked)
    stored = Border(id="api", title=api.title, tone="blue", items=pods) if pods else api
    return figure(Graph(columns=((stored,), (loop,)), arrows=(
        Arrow(source="api", target="observe", label="watch", number=1, tone="teal"),
        Arrow(source="observe", target="compare"), Arrow(source="compare", target="act"),
        Arrow(source="act", target="api", label=shared_words.WRITE, number=2, tone="blue"),
    )))


def _pods(run: PictureRun, asked: Asked) -> tuple[Box, ...]:
    """The Pods in the order of their creation, with what has changed in this step."""
    if not (uids := asked.all("pod")):
        return ()
    versions = run.projections.object_versions
    before = [versions.document(past, each) for past, each in versions.at(asked.since_ns) if past.resource is PODS]
    then = {uid_of(pod): pod for pod in before if not is_deleting(pod)}
    stored = sorted(run.projections.objects.all_of(PODS), key=lambda each: each.created_ns)
    now = {uid_of(each.document): each.document for each in stored if not is_deleting(each.document)}
    owners = [owner for uid in uids if uid in now and (owner := controller_of(now[uid]))]
    boxes = []
    for uid, pod in (then | now).items():
        if uid not in now and controller_of(pod) in owners:
            boxes.append(pod_box(pod, state=shared_words.DELETED, tone="bad", missing=True, removed=True, address=""))
        elif uid in now and uid in uids:
            boxes.append(pod_box(pod, faint=uid in then, added=uid not in then))
    return tuple(boxes[-MOST_PODS:])


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for name in sorted({each.controller for each in run.projections.recent.of(Reconciled)}):
        yield f"controller:{name}", name


PICTURE = Picture(
    localized("Control loop"),
    localized(
        "See what a controller last observed, how that differed from the desired state, and how the controller "
        "reacted.",
    ),
    _draw, _subjects,
)
