"""What the pictures of scheduling share: decisions about Pods, refusals in a few words, and Pods that are gone."""

from collections.abc import Iterator, Sequence
from typing import Any

from orrery.apiserver.events import RequestAudited
from orrery.kernel import localized
from orrery.machinery.objects import Object, labels_of, name_of, node_name_of, pod_is_terminal, uid_of
from orrery.machinery.resources import NODES, PODS
from orrery.records.figures import Border, Box, Tone
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, PictureRun
from orrery.teaching.pictures.things import short_name, shortened

Column = tuple[Box | Border, ...]

ZONE, HOSTNAME = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
SYSTEM = "kube-system"
MOST_SUBJECTS = 40
_ZONE_TONES: tuple[Tone, ...] = ("blue", "violet", "teal", "pink")


def more(count: int) -> str:
    """For things that are left out; "" if there are none."""
    return shared_words.AND_COUNT_MORE.filled({"count": count}) if count > 0 else ""


def part_of_nodes(shown: int, count: int) -> str:
    """The title of a picture that leaves nodes out; "" if it has all."""
    if shown == count:
        return ""
    return localized("{shown} of {count} nodes", shown=shown, count=count)


def pod_title(key: str) -> str:
    """Of "namespace/name"."""
    return shortened(short_name(key.rpartition("/")[2]), 32)


def label_words(key: str, value: str) -> str:
    """A label or a taint without the domain of its key."""
    return shortened(key.rpartition("/")[2] + (f"={value}" if value else ""), 28)


def decisions(run: PictureRun, uid: str) -> list[SchedulingDecision]:
    """The recent decisions about a Pod, oldest first."""
    return [each for each in run.projections.recent.of(SchedulingDecision) if each.uid == uid]


def last_decision(run: PictureRun, uid: str) -> SchedulingDecision | None:
    return next(reversed(decisions(run, uid)), None)


def users_pods(run: PictureRun) -> list[Object]:
    """The Pods outside kube-system that have not ended, oldest first."""
    found = sorted(run.projections.objects.all_of(PODS), key=lambda stored: stored.created_ns)
    return [each.document for each in found if each.namespace != SYSTEM and not pod_is_terminal(each.document)]


def asked_pods(run: PictureRun, asked: Asked) -> list[Object]:
    """The Pods among the subjects that still exist, in the subjects' order."""
    by_uid = {uid_of(stored.document): stored.document for stored in run.projections.objects.all_of(PODS)}
    return [by_uid[uid] for uid in asked.all("pod") if uid in by_uid]


def pod_subjects(pods: Sequence[Object]) -> Iterator[tuple[str, str]]:
    """Those without a node first."""
    for pod in sorted(pods, key=lambda pod: bool(node_name_of(pod)))[:MOST_SUBJECTS]:
        yield f"pod:{uid_of(pod)}", name_of(pod)


def node_labels(run: PictureRun, node: str) -> dict[str, str]:
    stored = run.projections.objects.get(NODES, "", node)
    return labels_of(stored.document) if stored is not None else {}


def zone_border(run: PictureRun, zone: str, *items: Box | Border, **fields: Any) -> Border:
    """A zone has the same colour in all pictures."""
    nodes = run.projections.objects.all_of(NODES)
    zones = sorted({zone, *(labels_of(node.document).get(ZONE, zone) for node in nodes)})
    return Border(**{
        "id": f"zone:{zone}", "title": shortened(zone, 28), "items": items, "dashed": True,
        "tone": _ZONE_TONES[zones.index(zone) % len(_ZONE_TONES)], **fields,
    })


def around(middle: Column, groups: Sequence[Box | Border]) -> tuple[Column, ...]:
    """Half of the groups on each side of the middle, so that arrows reach them all."""
    half = len(groups) // 2
    return tuple(column for column in (tuple(groups[:half]), middle, tuple(groups[half:])) if column)


def gone_box(key: str, uid: str, state: str, tone: Tone = "bad") -> Box:
    """The outline of a Pod that no longer exists."""
    return Box(id=f"pod:{uid}", title=pod_title(key), state=state, tone=tone, missing=True, removed=True)


def removed_pods(run: PictureRun, since_ns: int) -> list[tuple[SchedulingDecision, Box]]:
    """The Pods that were evicted or deleted since then and are gone, each with the decision that had placed it. Without
    an instant there are none: outlines are for what has just happened."""
    requests: dict[str, RequestAudited] = {}
    for each in run.projections.recent.of(RequestAudited, since_ns) if since_ns else ():
        removes = each.resource == "pods" and (each.verb == "delete" or each.subresource == "eviction")
        if removes and each.code < 300 and not each.user.startswith("system:node:"):
            requests.setdefault(f"{each.namespace}/{each.name}", each)
    placed = {each.pod: each for each in run.projections.recent.of(SchedulingDecision) if each.selected}
    found = []
    for key, request in requests.items():
        if key in placed and run.projections.objects.get(PODS, request.namespace, request.name) is None:
            is_evicted = request.subresource == "eviction" or "eviction" in request.user
            state = shared_words.EVICTED if is_evicted else shared_words.DELETED
            found.append((placed[key], gone_box(key, placed[key].uid, state, "bad" if is_evicted else "unknown")))
    return found
