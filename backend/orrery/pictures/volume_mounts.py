"""The way of a volume into a container: attached to the node, staged there, published for the Pod, and mounted."""

from collections.abc import Iterator

from orrery.kernel import SECOND, localized
from orrery.machinery.objects import dig, name_of, namespace_of, node_name_of, uid_of
from orrery.machinery.resources import EVENTS, PODS, VOLUMEATTACHMENTS
from orrery.machinery.volumes import attachment_name, capacity_of, claim_name
from orrery.node.csi import node_socket
from orrery.node.events import VolumeChanged
from orrery.pictures.picture import PictureRun
from orrery.pictures.placing import Document
from orrery.pictures.things import component_box, pod_box, shortened
from orrery.records.figures import Arrow, Bar, Bars, Box, Graph, Line, Pin, Stretch
from orrery.run.projections.objects import Stored


def volume_box(volume: Stored) -> Box:
    return Box(id="volume", kind=localized("Volume", "볼륨"), title=shortened(volume.name, 13), symbol="disk",
               tone="orange", lines=(Line(text=capacity_of(volume.document)),), address=f"object:{volume.id}")


def mount_panels(run: PictureRun, pod: Document, claim: Stored, volume: Stored) -> Iterator[Graph | Bars]:
    """The kubelet and the driver, the steps, and how long the kubelet waited before it reported a failure."""
    has_started = dig(pod, "status", "phase", default="Pending") != "Pending"
    done = {
        each.state for each in run.projections.recent.of(VolumeChanged)
        if (each.uid, each.volume) == (uid_of(pod), volume.name)
    }
    is_mounted = has_started or "published" in done
    failure = None if is_mounted else _failure(run, pod)
    driver = dig(volume.document, "spec", "csi", "driver")
    if driver:
        yield _call(run, node_name_of(pod), driver, is_mounted=is_mounted, has_failed=failure is not None)
    steps = list(_attachment(run, volume, node_name_of(pod)))
    if driver:
        steps.append((Box(id="staged", title=localized("On the node", "노드에"), symbol="node"), "stage",
                      is_mounted or "staged" in done))
    steps.append((Box(id="published", title=localized("For the Pod", "Pod 디렉터리에"), symbol="file"),
                  "publish" if driver else "mount", is_mounted))
    given = (_path(pod, claim), dig(pod, "status", "podIP"))
    lines = [Line(text=shortened(each, 24), mono=True) for each in given if each]
    steps.append((pod_box(pod, lines=tuple(lines) if has_started else ()), localized("runtime", "런타임"), has_started))
    yield _chain(volume_box(volume), steps, has_failed=failure is not None)
    if failure is not None:
        yield _waited(run, pod, failure)


def _path(pod: Document, claim: Stored) -> str:
    names = [each["name"] for each in dig(pod, "spec", "volumes") or () if claim_name(pod, each) == claim.name]
    mounts = (mount for each in dig(pod, "spec", "containers") or () for mount in each.get("volumeMounts") or ())
    return next((str(mount["mountPath"]) for mount in mounts if mount["name"] in names), "")


def _attachment(run: PictureRun, volume: Stored, node: str) -> Iterator[tuple[Box, str, bool]]:
    found = run.projections.objects.get(VOLUMEATTACHMENTS, "", attachment_name(volume.document, node))
    if found is not None:
        box = Box(id="attached", title=localized("Device", "장치"), symbol="disk", address=f"object:{found.id}")
        yield box, "attach", bool(dig(found.document, "status", "attached"))


def _chain(first: Box, steps: list[tuple[Box, str, bool]], *, has_failed: bool) -> Graph:
    """It ends at the first step that is not done; the places after that are outlines."""
    boxes, arrows, is_reached = [first], [], True
    for number, (box, label, is_done) in enumerate(steps, 1):
        if is_reached:
            is_refused = has_failed and not is_done
            arrows.append(Arrow(
                source=boxes[-1].id, target=box.id, label=label, number=number, dashed=not is_done, refused=is_refused,
                tone="orange" if is_done else "bad" if is_refused else "wait",
            ))
        is_reached &= is_done
        look = {"tone": "ok"} if is_reached else {"tone": "unknown", "missing": True}
        boxes.append(box if number == len(steps) else box.model_copy(update=look))
    return Graph(columns=tuple((box,) for box in boxes), arrows=tuple(arrows))


def _call(run: PictureRun, node: str, driver: str, *, is_mounted: bool, has_failed: bool) -> Graph:
    kubelet, box = component_box(run, f"{node}/kubelet", kind=node), _driver_box(run, node, driver)
    if is_mounted:
        arrow = Arrow(source=kubelet.id, target=box.id, tone="orange", label=localized("mount", "마운트"))
    elif has_failed:
        arrow = Arrow(source=kubelet.id, target=box.id, tone="bad", refused=True, label="FailedMount")
    else:
        arrow = Arrow(source=kubelet.id, target=box.id, tone="wait", dashed=True, label=localized("waits", "대기 중"))
    return Graph(columns=((kubelet,), (box,)), arrows=(arrow,))


def _driver_box(run: PictureRun, node: str, driver: str) -> Box:
    """The driver's Pod on a node is the one that registers the driver's socket."""
    pod = next((
        each.document for each in run.projections.objects.all_of(PODS) if node_name_of(each.document) == node
        and any(node_socket(driver) in word for part in dig(each.document, "spec", "containers") or ()
                for word in part.get("args") or ())
    ), None)
    title = localized("CSI driver", "CSI 드라이버")
    if pod is None:
        return Box(id="driver", title=title, symbol="gear", lines=(Line(text=shortened(driver, 28)),))
    host = run.kernel.hosts.get(node)
    process = host.processes.get(name_of(pod)) if host is not None else None
    if process is not None and process.state == "hung":
        return pod_box(pod, title=title, symbol="gear", tone="bad", state=localized("hangs", "응답 없음"))
    restarts = max((each.get("restartCount", 0) for each in dig(pod, "status", "containerStatuses") or ()), default=0)
    lines = (Line(text=localized("restarted", "재시작됨"), tone="blue"),) if restarts else ()
    return pod_box(pod, title=title, symbol="gear", lines=lines)


def _failure(run: PictureRun, pod: Document) -> Stored | None:
    return next((
        each for each in run.projections.objects.all_of(EVENTS)
        if each.document.get("reason") in ("FailedMount", "FailedAttachVolume")
        and dig(each.document, "involvedObject", "uid") == uid_of(pod)
    ), None)


def _waited(run: PictureRun, pod: Document, failure: Stored) -> Bars:
    stored = run.projections.objects.get(PODS, namespace_of(pod), name_of(pod))
    seconds = max(1, round((failure.created_ns - (stored or failure).created_ns) / SECOND))
    label = localized("{seconds} s", "{seconds}초", seconds=seconds)
    return Bars(high=seconds, rows=(Bar(
        title=localized("Waited", "대기 시간"), stretches=(Stretch(start=0, end=seconds, label=label, tone="wait"),),
        pins=(Pin(at=seconds, tone="bad"),), result=Line(text=str(failure.document["reason"]), tone="bad"),
    ),))
