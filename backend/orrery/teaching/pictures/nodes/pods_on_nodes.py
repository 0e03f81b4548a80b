"""What the pictures of Pods on their nodes share: finding Pods, their machines and their events; time axes."""

from collections.abc import Iterable
from typing import Any

from orrery.images.addons.kube_proxy import is_proxy_pod
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import dig, name_of, namespace_of, uid_of
from orrery.machinery.resources import NODES, PODS, Resource
from orrery.machinery.workloads.runtimes import CONTAINERD, RUNTIMES, RuntimeKind
from orrery.node.containerd.machine import Machine, Running
from orrery.node.events import ContainerChanged
from orrery.records.figures import Box, Pin
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import NothingToDraw, PictureRun
from orrery.teaching.pictures.things import component_box, short_name, shortened

Pod = dict[str, Any]
MOST_OFFERED = 12  # Pods in a list of subjects
MOST_VERSIONS = 120
_RUNTIME_TITLES = {"cri-o": "CRI-O", "docker": "Docker Engine"}
_TICK_STEPS_S = (1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600)


def node_of(pod: Pod) -> str:
    return str(dig(pod, "spec", "nodeName", default=""))


def title_of(pod: Pod) -> str:
    return shortened(short_name(name_of(pod)), 28)


def placed_pods(run: PictureRun) -> list[Pod]:
    """The Pods that a runtime runs or should run: users' Pods before the system's, the newest first."""
    found = [
        each for each in run.projections.objects.all_of(PODS) if node_of(each.document) in run.cluster.pods.nodes
        and "kubernetes.io/config.mirror" not in dig(each.document, "metadata", "annotations", default={})
        and not is_proxy_pod(each.document)
    ]
    found.sort(key=lambda each: (each.namespace == "kube-system", -each.created_ns))
    return [each.document for each in found]


def chosen_pods(run: PictureRun, uids: Iterable[str], most: int) -> list[Pod]:
    """The Pods with these uids; without uids, the first of `placed_pods`."""
    by_uid = {uid_of(pod): pod for pod in placed_pods(run)}
    found = [by_uid[uid] for uid in [*uids] or [*by_uid][:1] if uid in by_uid]
    if not found:
        raise NothingToDraw(localized("There is no such Pod on any node. Choose another Pod or run a Deployment."))
    return found[:most]


def offered_pods(run: PictureRun) -> list[tuple[str, str]]:
    """The uids and titles of the Pods that people can choose."""
    return [(uid_of(pod), f"{namespace_of(pod)}/{title_of(pod)}") for pod in placed_pods(run)[:MOST_OFFERED]]


def pod_of_process(run: PictureRun, source: str) -> Pod | None:
    """The Pod whose program has emitted an event."""
    node, _, process = source.partition("/")
    wanted = node, process.partition(":")[0]
    return next((pod for pod in placed_pods(run) if (node_of(pod), name_of(pod)) == wanted), None)


def machine_of(run: PictureRun, node: str) -> Machine:
    return run.cluster.pods.nodes[node].machine


def running_of(run: PictureRun, pod: Pod) -> list[Running]:
    """The containers that really run, whatever the Pod's status says."""
    return machine_of(run, node_of(pod)).containers_of(uid_of(pod))


def container_changes(run: PictureRun, uid: str) -> list[ContainerChanged]:
    return [event for event in run.projections.recent.of(ContainerChanged) if event.uid == uid]


def versions_of(run: PictureRun, resource: Resource, namespace: str, name: str) -> list[tuple[float, dict[str, Any]]]:
    """The last versions of an object, each with the second at which it was stored."""
    kept = run.projections.object_versions
    past = kept.past(resource, namespace, name)
    if past is None:
        return []
    versions = [version for time_ns in past.times_ns[-MOST_VERSIONS:] if (version := past.at(time_ns))]
    return [(seconds(version.time_ns), kept.document(past, version)) for version in versions]


def runtime_of(run: PictureRun, node: str) -> RuntimeKind:
    stored = run.projections.objects.get(NODES, "", node)
    reported = dig(stored.document, "status", "nodeInfo", "containerRuntimeVersion") if stored else ""
    return next((kind for kind in RUNTIMES.values() if kind.reported == reported), CONTAINERD)


def runtime_box(run: PictureRun, node: str) -> Box:
    kind = runtime_of(run, node)
    title = _RUNTIME_TITLES.get(kind.scheme, kind.scheme)
    return component_box(run, f"{node}/{kind.process}", title=title, symbol="containerd")


def kubelet_box(run: PictureRun, node: str) -> Box:
    return component_box(run, f"{node}/kubelet", kind=shortened(node, 24))


def seconds(time_ns: int) -> float:
    return time_ns / SECOND


def duration_text(passed_s: float, *, in_minutes: bool = False) -> str:
    if in_minutes or passed_s >= 120:
        return shared_words.MINUTES.filled({"count": round(passed_s / 60)})
    return shared_words.SECONDS.filled({"count": round(passed_s)})


def time_ticks(start_s: float, end_s: float) -> tuple[Pin, ...]:
    """Up to five marks, counted from the start."""
    span = end_s - start_s
    step = next((step for step in _TICK_STEPS_S if span / step < 5), int(span / 4) or 1)
    marks = range(0, int(span) + 1, step)
    return tuple(Pin(at=start_s + at, label=duration_text(at, in_minutes=step >= 60)) for at in marks)
