"""The lecture's sixteen messages for one Pod, on the lecture's six lanes."""

from collections.abc import Iterator
from itertools import islice

from orrery.images.addons.kube_proxy import is_proxy_pod
from orrery.kernel import localized
from orrery.machinery.objects import uid_of
from orrery.machinery.resources import PODS
from orrery.records.figures import Arrow, Box, Figure, Lanes, Tone
from orrery.run.events.pod_creation import PodCreations, component
from orrery.run.facts.objects.stored import Stored
from orrery.run.words.states import STORED
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import role_name, short_name

MOST_EVENTS = 20_000
CLIENT, API, ETCD, SCHEDULER, KUBELET, RUNTIME = "client", "kube-apiserver", "etcd", "kube-scheduler", "kubelet", "cri"
STORE = localized("store")
# By the lecture's numbers: sender, receiver, protocol and label.
MESSAGES: dict[int, tuple[str, str, Tone, str]] = {
    1: (CLIENT, API, "blue", localized("create Pod")),
    2: (API, API, "blue", localized("authorized")),
    3: (API, ETCD, "green", STORE),
    4: (ETCD, API, "green", STORED),
    5: (API, CLIENT, "blue", "201 Created"),
    6: (SCHEDULER, API, "teal", shared_words.OPEN_WATCH),
    7: (API, SCHEDULER, "teal", localized("new Pod")),
    8: (SCHEDULER, SCHEDULER, "blue", ""),  # the node that it selected
    9: (SCHEDULER, API, "blue", localized("bind")),
    10: (API, ETCD, "green", STORE),
    11: (KUBELET, API, "teal", shared_words.OPEN_WATCH),
    12: (API, KUBELET, "teal", localized("assigned Pod")),
    13: (KUBELET, RUNTIME, "orange", localized("create")),
    14: (RUNTIME, KUBELET, "orange", localized("started")),
    15: (KUBELET, API, "blue", "Running"),
    16: (API, ETCD, "green", STORE),
}


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID", and "message:NUMBER" to draw only some."""
    pods = [pod for pod in _pods(run) if asked.one("pod") in ("", uid_of(pod.document))]
    creations = PodCreations(run.projections.watch_requests.opened)
    for event in islice(run.history.all_of_flow(pods[0].flow), MOST_EVENTS) if pods else ():
        creations.feed(event)
    steps = creations.steps(f"{pods[0].namespace}/{pods[0].name}") if pods else {}
    if not steps:
        raise NothingToDraw(localized("No Pod has been created recently. Create one."))
    wanted = asked.all("message")
    arrows = tuple(
        Arrow(source=source, target=target, tone=tone, number=number, label=label or steps[number].selected)
        for number, (source, target, tone, label) in MESSAGES.items()
        if number in steps and (not wanted or str(number) in wanted)
    )
    client = component(steps[1].source) if 1 in steps else "kubectl"
    titles = {
        CLIENT: role_name(client), API: role_name(API), ETCD: ETCD, SCHEDULER: role_name(SCHEDULER), KUBELET: KUBELET,
        RUNTIME: component(steps[13].target) if 13 in steps else localized("Runtime"),
    }
    used = {end for arrow in arrows for end in (arrow.source, arrow.target)}
    lanes = tuple(
        Box(id=lane, title=title, faint=lane not in used, tone="blue" if lane == API else "plain")
        for lane, title in titles.items()
    )
    return figure(Lanes(lanes=lanes, arrows=arrows))


def _pods(run: PictureRun) -> list[Stored]:
    """The newest first."""
    pods = [pod for pod in run.projections.objects.all_of(PODS) if pod.flow and not is_proxy_pod(pod.document)]
    return sorted(pods, key=lambda pod: -pod.created_ns)


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    return ((f"pod:{uid_of(pod.document)}", short_name(pod.name)) for pod in _pods(run))


PICTURE = Picture(
    localized("Pod creation"),
    localized("Follow the sixteen main messages that turn a request into a running container."),
    _draw, _subjects,
)
