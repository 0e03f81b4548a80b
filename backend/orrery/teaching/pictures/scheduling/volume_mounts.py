"""The way of a volume into a container: attached to the node, staged there, published for the Pod, and mounted."""

from collections.abc import Iterator
from typing import NamedTuple

from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, dig, name_of, namespace_of, node_name_of, uid_of
from orrery.machinery.resources import EVENTS, PODS, VOLUMEATTACHMENTS
from orrery.machinery.storage.volumes import attachment_name, capacity_of, claim_name
from orrery.node.csi import node_socket
from orrery.node.events import VolumeChanged
from orrery.records.figures import Arrow, Bar, Bars, Box, Graph, Line, Pin, Stretch
from orrery.run.facts.objects.stored import Stored
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import PictureRun
from orrery.teaching.pictures.things import component_box, pod_box, shortened


class _Step(NamedTuple):
    """`doer`: the id of the box that does it, if that is drawn."""

    place: Box
    label: str
    is_done: bool
    doer: str = ""


def volume_box(volume: Stored) -> Box:
    return Box(id="volume", kind=shared_words.VOLUME, title=shortened(volume.name, 13), symbol="disk",
               tone="orange", lines=(Line(text=capacity_of(volume.document)),), address=f"object:{volume.id}")


def mount_panels(run: PictureRun, pod: Object, claim: Stored, volume: Stored) -> Iterator[Graph | Bars]:
    """The kubelet and the driver, the steps, and how long the kubelet waited before it reported a failure."""
    has_started = dig(pod, "status", "phase") in ("Running", "Succeeded")
    done = {
        each.state for each in run.projections.recent.of(VolumeChanged)
        if (each.uid, each.volume) == (uid_of(pod), volume.name)
    }
    is_mounted = has_started or "published" in done
    failure = None if is_mounted else _failure(run, pod)
    driver, node = dig(volume.document, "spec", "csi", "driver"), node_name_of(pod)
    steps = list(_attachment(run, volume, node))
    kubelet = component_box(run, f"{node}/kubelet", kind=node)
    mounter = _driver_box(run, node, driver) if driver else kubelet
    if driver:
        staged = Box(id="staged", title=localized("On the node"), symbol="node")
        steps.append(_Step(staged, "NodeStage", is_mounted or "staged" in done, mounter.id))
    published = Box(id="published", title=localized("For the Pod"), symbol="file")
    steps.append(_Step(published, "NodePublish" if driver else "mount", is_mounted, mounter.id))
    given = (_path(pod, claim), dig(pod, "status", "podIP")) if has_started else ()
    lines = tuple(Line(text=shortened(each, 24), mono=True) for each in given if each)
    steps.append(_Step(pod_box(pod, lines=lines), localized("runtime"), has_started))
    chain, arrows = _chain(volume_box(volume), steps, has_failed=failure is not None)
    if driver:
        arrows.append(Arrow(
            source=kubelet.id, target=mounter.id, tone="orange" if is_mounted else "wait", dashed=not is_mounted,
            label="" if is_mounted else localized("waiting"),
        ))
    yield Graph(columns=((kubelet,), (mounter,), chain) if driver else ((kubelet,), chain), arrows=tuple(arrows))
    if failure is not None:
        yield _waited(run, pod, failure)


def _path(pod: Object, claim: Stored) -> str:
    names = [each["name"] for each in dig(pod, "spec", "volumes") or () if claim_name(pod, each) == claim.name]
    mounts = (mount for each in dig(pod, "spec", "containers") or () for mount in each.get("volumeMounts") or ())
    return next((str(mount["mountPath"]) for mount in mounts if mount["name"] in names), "")


def _attachment(run: PictureRun, volume: Stored, node: str) -> Iterator[_Step]:
    found = run.projections.objects.get(VOLUMEATTACHMENTS, "", attachment_name(volume.document, node))
    if found is not None:
        box = Box(id="attached", title="VolumeAttachment", symbol="disk", address=f"object:{found.id}")
        yield _Step(box, localized("attach"), bool(dig(found.document, "status", "attached")))


def _chain(first: Box, steps: list[_Step], *, has_failed: bool) -> tuple[tuple[Box, ...], list[Arrow]]:
    """The arrows end at the first step that is not done; the places from there on are outlines."""
    boxes, arrows, is_reached = [first], [], True
    for number, (box, label, is_done, doer) in enumerate(steps, 1):
        is_refused = has_failed and not is_done
        if is_reached:
            arrows.append(Arrow(
                source=doer or boxes[-1].id, target=box.id, label=label, number=number, dashed=not is_done,
                refused=is_refused, tone="orange" if is_done else "bad" if is_refused else "wait",
            ))
        is_reached &= is_done
        if doer or arrows[-1].target != box.id:
            arrows.append(Arrow(source=boxes[-1].id, target=box.id, dashed=not is_reached, faint=not is_reached))
        look = {"tone": "ok"} if is_reached else {"tone": "unknown", "missing": True}
        boxes.append(box if number == len(steps) else box.model_copy(update=look))
    return tuple(boxes), arrows


def _driver_box(run: PictureRun, node: str, driver: str) -> Box:
    """The driver's Pod on a node is the one that registers the driver's socket."""
    pod = next((
        each.document for each in run.projections.objects.all_of(PODS) if node_name_of(each.document) == node
        and any(node_socket(driver) in word for part in dig(each.document, "spec", "containers") or ()
                for word in part.get("args") or ())
    ), None)
    title = localized("CSI driver")
    if pod is None:
        return Box(id="driver", title=title, symbol="gear", lines=(Line(text=shortened(driver, 28)),))
    host = run.kernel.hosts.get(node)
    process = host.processes.get(name_of(pod)) if host is not None else None
    if process is not None and process.state == "hung":
        return pod_box(pod, title=title, symbol="gear", tone="bad", state=shared_words.HANGS)
    restarts = max((each.get("restartCount", 0) for each in dig(pod, "status", "containerStatuses") or ()), default=0)
    lines = (Line(text=shared_words.RESTARTED, tone="blue"),) if restarts else ()
    return pod_box(pod, title=title, symbol="gear", lines=lines)


def _failure(run: PictureRun, pod: Object) -> Stored | None:
    return next((
        each for each in run.projections.objects.all_of(EVENTS)
        if each.document.get("reason") in ("FailedMount", "FailedAttachVolume")
        and dig(each.document, "involvedObject", "uid") == uid_of(pod)
    ), None)


def _waited(run: PictureRun, pod: Object, failure: Stored) -> Bars:
    stored = run.projections.objects.get(PODS, namespace_of(pod), name_of(pod))
    seconds = max(1, round((failure.created_ns - (stored or failure).created_ns) / SECOND))
    label = localized("{seconds} s", seconds=seconds)
    return Bars(high=seconds, rows=(Bar(
        title=localized("Waited"), stretches=(Stretch(start=0, end=seconds, label=label, tone="wait"),),
        pins=(Pin(at=seconds, tone="bad"),), result=Line(text=str(failure.document["reason"]), tone="bad"),
    ),))
