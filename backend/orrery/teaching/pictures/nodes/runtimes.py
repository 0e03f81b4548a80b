"""The container runtimes of nodes, between their kubelets and the Pods that really run."""

from orrery.kernel import localized
from orrery.machinery.objects import dig, uid_of
from orrery.records.figures import Arrow, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.pods_on_nodes import (
    Pod,
    chosen_pods,
    kubelet_box,
    node_of,
    offered_pods,
    placed_pods,
    running_of,
    runtime_box,
    runtime_of,
)
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.things import pod_box, shortened

MOST_PODS = 4


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID"; "detail:image" or "detail:restarts" to show that of each Pod instead of the kubelets."""
    uids = asked.all("pod") or [*{node_of(pod): uid_of(pod) for pod in placed_pods(run)[: MOST_PODS * 3]}.values()]
    pods, detail = sorted(chosen_pods(run, uids, MOST_PODS), key=node_of), asked.one("detail")
    runtimes = {node_of(pod): runtime_box(run, node_of(pod)) for pod in pods}
    kubelets = {} if detail else {node: kubelet_box(run, node) for node in runtimes}
    boxes = [_pod_box(run, pod, detail) for pod in pods]
    arrows = []
    for node, kubelet in kubelets.items():
        kind, is_down = runtime_of(run, node), runtimes[node].tone == "bad"
        adapter = localized("CRI + adapter")
        arrows.append(Arrow(
            source=kubelet.id, target=runtimes[node].id, tone="bad" if is_down else "orange", refused=is_down,
            label="" if is_down else adapter if kind.extra_ns else "CRI",
        ))
    for pod, box in zip(pods, boxes, strict=True):
        runtime, is_refused = runtimes[node_of(pod)], detail == "image" and box.tone == "bad"
        arrows.append(Arrow(
            source=runtime.id, target=box.id, refused=is_refused, dashed=runtime.tone == "bad",
            faint=runtime.tone == "bad", tone="bad" if is_refused else "orange",
            label=shortened(pod["spec"]["containers"][0]["image"], 36) if detail == "image" else "",
        ))
    columns = (tuple(kubelets.values()), tuple(runtimes.values()), tuple(boxes))
    return figure(Graph(columns=tuple(filter(None, columns)), arrows=tuple(arrows)))


def _pod_box(run: PictureRun, pod: Pod, detail: str) -> Box:
    statuses = dig(pod, "status", "containerStatuses", default=())
    if any(dig(each, "state", "running") for each in statuses) and not running_of(run, pod):
        return pod_box(pod, state=shared_words.STOPPED, tone="bad")
    if detail != "restarts":
        return pod_box(pod)
    count = sum(each.get("restartCount", 0) for each in statuses)
    text = localized("restarts: {count}", count=count)
    return pod_box(pod, chips=(Line(text=text, tone="bad" if count else "plain"),))


PICTURE = Picture(
    localized("Container runtimes"),
    localized("Check each node's runtime and kubelet, and see whether the node's Pods are actually running."),
    _draw, lambda run: [(f"pod:{uid}", title) for uid, title in offered_pods(run)],
)
