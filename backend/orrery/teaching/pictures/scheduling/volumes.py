"""A claim between its Pods and its volume, with the zones of both; and how far the volume is mounted for a Pod."""

from collections.abc import Iterator
from typing import Any

from orrery.apiserver.events import RequestAudited
from orrery.kernel import localized
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import Object, dig, node_name_of, uid_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS, STORAGECLASSES, Resource
from orrery.machinery.storage.volumes import claims_of, class_of, is_bound, requested_by, volume_name_of
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.run.facts.objects.stored import Stored
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.scheduling import placing
from orrery.teaching.pictures.scheduling.placing import ZONE
from orrery.teaching.pictures.scheduling.volume_mounts import mount_panels, volume_box
from orrery.teaching.pictures.things import node_border, pod_box, shortened

MOST_PODS = 3
_CONFLICT = "PersistentVolume's node affinity"


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "claim:NAMESPACE/NAME", and "step:binding", or "step:mount" for the mounts of its first Pod that has a
    node. Without a step, the mounts are drawn while that Pod waits for them.
    "volume:NAME" and "class:NAME" are drawn with a claim that no longer exists."""
    claims = run.projections.objects.all_of(PERSISTENTVOLUMECLAIMS)
    namespace, _, name = asked.one("claim").partition("/")
    claim = run.projections.objects.get(PERSISTENTVOLUMECLAIMS, namespace, name) if name else next(iter(claims), None)
    if claim is None and name:
        return figure(_after_deletion(run, name, asked))
    if claim is None:
        raise NothingToDraw(localized("There is no PersistentVolumeClaim. Create one, or play a scene about volumes."))
    pods = _pods(run, claim)
    volume = run.projections.objects.get(PERSISTENTVOLUMES, "", volume_name_of(claim.document))
    placed = next(filter(node_name_of, pods), None)
    is_stuck = placed is not None and not asked.one("step") and pod_status(dict(placed)) == "ContainerCreating"
    if (asked.one("step") == "mount" or is_stuck) and volume is not None and placed is not None:
        return figure(*mount_panels(run, placed, claim, volume))
    return figure(_binding(run, claim, volume, pods[:MOST_PODS]))


def _pods(run: PictureRun, claim: Stored) -> list[Object]:
    return [
        each.document for each in run.projections.objects.all_of(PODS)
        if each.namespace == claim.namespace and any(name == claim.name for name, _ in claims_of(each.document))
    ]


def _zone_of(volume: Stored) -> str:
    terms = dig(volume.document, "spec", "nodeAffinity", "required", "nodeSelectorTerms") or ()
    return ", ".join(
        value for term in terms for each in term.get("matchExpressions") or ()
        if each.get("key", "").endswith("/zone") for value in each.get("values") or ()
    )


def _class_box(run: PictureRun, name: str, field: str) -> Box:
    stored = run.projections.objects.get(STORAGECLASSES, "", name)
    value = str(stored.document.get(field, "")) if stored is not None else ""
    return Box(
        id="class", kind="StorageClass", title=shortened(name, 28), symbol="layers", missing=stored is None,
        tone="plain" if stored else "bad", state="" if stored else shared_words.NOT_FOUND,
        lines=(Line(text=value if field == "volumeBindingMode" else f"{field}: {value}"),) if value else (),
        address=f"object:{stored.id}" if stored else "",
    )


def _binding(run: PictureRun, claim: Stored, volume: Stored | None, pods: list[Object]) -> Graph:
    bound = is_bound(claim.document) and dig(claim.document, "status", "phase") == "Bound"
    middle = [Box(
        id="claim", kind=shared_words.CLAIM, title=shortened(claim.name, 28), symbol="file",
        state=dig(claim.document, "status", "phase", default="Pending"), tone="ok" if bound else "wait",
        lines=(Line(text=requested_by(claim.document)),), address=f"object:{claim.id}",
    )]
    arrows = [_use(run, pod) for pod in pods]
    arrows.append(Arrow(source="claim", target="volume", tone="ok" if bound else "wait", dashed=not bound,
                        label=shared_words.BOUND if bound else ""))
    if class_of(claim.document) and not any(arrow.refused for arrow in arrows):
        middle.append(_class_box(run, class_of(claim.document), "volumeBindingMode"))
        arrows.append(Arrow(source="claim", target="class"))
        if volume is not None and class_of(volume.document) == class_of(claim.document):
            arrows.append(Arrow(source="class", target="volume", tone="orange", label=localized("provisions")))
    right: Box | Border = Box(id="volume", title=localized("No volume yet"), symbol="disk",
                              tone="unknown", missing=True)
    if volume is not None:
        zone = _zone_of(volume)
        right = placing.zone_border(run, zone, volume_box(volume), id="volume-zone") if zone else volume_box(volume)
    nobody = Box(id="nobody", title=localized("No Pod yet"), tone="unknown", missing=True)
    return Graph(columns=(_places(run, pods) or (nobody,), tuple(middle), (right,)), arrows=tuple(arrows))


def _use(run: PictureRun, pod: Object) -> Arrow:
    decision = None if node_name_of(pod) else placing.last_decision(run, uid_of(pod))
    if decision is not None and _CONFLICT in decision.message:
        return Arrow(source=f"pod:{uid_of(pod)}", target="volume", tone="bad", refused=True,
                     label=localized("unreachable"))
    return Arrow(source=f"pod:{uid_of(pod)}", target="claim", tone="blue", label=shared_words.USES)


def _places(run: PictureRun, pods: list[Object]) -> placing.Column:
    """Each Pod on its node and in its zone; a waiting one in the zone that it selects."""
    on_nodes: dict[str, list[Box]] = {}
    zones: dict[str, list[Box | Border]] = {}
    for pod in filter(node_name_of, pods):
        on_nodes.setdefault(node_name_of(pod), []).append(pod_box(pod))
    for node, boxes in on_nodes.items():
        zones.setdefault(placing.node_labels(run, node).get(ZONE, ""), []).append(node_border(run, node, *boxes))
    for pod in pods:
        if not node_name_of(pod):
            zones.setdefault(dig(pod, "spec", "nodeSelector", ZONE, default=""), []).append(pod_box(pod))
    anywhere = zones.pop("", [])
    return (*(placing.zone_border(run, zone, *items) for zone, items in zones.items()), *anywhere)


def _absence(run: PictureRun, resource: Resource, name: str) -> dict[str, Any]:
    """The fields of a box for an object that does not exist."""
    was_deleted = any(
        (each.verb, each.resource, each.name) == ("delete", resource.plural, name) and each.code < 300
        for each in run.projections.recent.of(RequestAudited)
    )
    state = shared_words.DELETED if was_deleted else shared_words.NOT_FOUND
    return {"state": state, "missing": True, "removed": was_deleted}


def _after_deletion(run: PictureRun, claim: str, asked: Asked) -> Graph:
    boxes = [Box(id="claim", kind=shared_words.CLAIM, title=shortened(claim, 28), symbol="file", tone="bad",
                 **_absence(run, PERSISTENTVOLUMECLAIMS, claim))]
    if asked.one("class"):
        boxes.append(_class_box(run, asked.one("class"), "reclaimPolicy"))
    if name := asked.one("volume"):
        volume = run.projections.objects.get(PERSISTENTVOLUMES, "", name)
        boxes.append(volume_box(volume) if volume is not None else Box(
            id="volume", kind=shared_words.VOLUME, title=shortened(name, 13), symbol="disk", tone="bad",
            **_absence(run, PERSISTENTVOLUMES, name),
        ))
    arrows = (Arrow(source=one.id, target=other.id) for one, other in zip(boxes, boxes[1:], strict=False))
    return Graph(columns=tuple((box,) for box in boxes), arrows=tuple(arrows))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for each in run.projections.objects.all_of(PERSISTENTVOLUMECLAIMS)[:placing.MOST_SUBJECTS]:
        yield f"claim:{each.namespace}/{each.name}", f"{each.namespace}/{each.name}"


PICTURE = Picture(
    localized("Volumes"),
    localized(
        "See how a claim links Pods to a StorageClass and a volume. The picture also shows zones and mount progress.",
    ),
    _draw, _subjects,
)
