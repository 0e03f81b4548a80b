"""The kubelet's calls to the container runtime for one Pod, and the runtime's to the network plugin."""

from collections import Counter
from itertools import islice

from orrery.kernel import MessageSent, TraceEvent, localized
from orrery.node.cri import PROTOCOL
from orrery.node.events import ImagePulled, NetworkPluginCalled, SandboxChanged
from orrery.records.figures import Arrow, Box, Figure, Lanes
from orrery.teaching.pictures.nodes.pods_on_nodes import (
    chosen_pods,
    container_changes,
    kubelet_box,
    offered_pods,
    runtime_box,
)
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure

MOST_EVENTS = 40
NEAR_CAUSES = 12  # a call is among the first causes of its effect


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID", also of a Pod that is gone. Calls of one kind are one arrow."""
    uid = asked.one("pod") or chosen_pods(run, (), 1)[0]["metadata"]["uid"]
    recent, changes = run.projections.recent, container_changes(run, uid)
    network = [event for event in recent.of(NetworkPluginCalled, asked.since_ns) if event.uid == uid]
    sandboxes = [event for event in recent.of(SandboxChanged) if event.uid == uid]
    effects: list[TraceEvent] = [*network, *sandboxes, *changes]
    began_ns = min((event.time_ns for event in effects), default=0)
    pulls = [
        pull for pull in recent.of(ImagePulled, max(began_ns, asked.since_ns))
        if any((each.source, each.image) == (pull.source, pull.image) and each.id > pull.id for each in changes)
    ]
    effects = sorted((each for each in (*effects, *pulls) if each.time_ns >= asked.since_ns), key=lambda each: each.id)
    calls = {
        call.id: call for effect in effects[-MOST_EVENTS:]
        if (call := _call_behind(run, effect)) and call.time_ns >= asked.since_ns
    }
    if not calls:
        raise NothingToDraw(localized(
            "The kubelet has made no call for this Pod lately. Run a Deployment, and choose one of its Pods.",
            "최근 kubelet이 이 Pod 때문에 호출한 것이 없습니다. Deployment를 실행하고 그 Pod를 고르세요.",
        ))
    node = effects[0].source.partition("/")[0]
    lanes = [kubelet_box(run, node), runtime_box(run, node)]
    kubelet, runtime = (lane.id for lane in lanes)
    ordered = [calls[number] for number in sorted(calls)]
    rows = [
        (next(call.id for call in ordered if call.kind == kind), kubelet, runtime, kind, count)
        for kind, count in Counter(call.kind for call in ordered).items()
    ]
    for command, event in {event.command: event for event in network if not event.error}.items():
        rows.append((event.id, runtime, "cni", command, 1))
        if command == "ADD":  # the plugin chooses the address, and returns it
            rows.append((event.id, "cni", runtime, event.ip, 1))
    if network:
        lanes.append(Box(id="cni", title=localized("CNI plugin", "CNI 플러그인"), symbol="globe"))
    return figure(Lanes(lanes=tuple(lanes), arrows=tuple(
        Arrow(source=source, target=to, label=label, count=count, number=number, tone="orange", dashed=source == "cni")
        for number, (_, source, to, label, count) in enumerate(sorted(rows, key=lambda row: row[0]), 1)
    )))


def _call_behind(run: PictureRun, effect: TraceEvent) -> MessageSent | None:
    for cause in islice(run.history.causes(effect), NEAR_CAUSES):
        if isinstance(cause, MessageSent) and (cause.protocol, cause.part) == (PROTOCOL, "request"):
            return cause
    return None


PICTURE = Picture(
    localized("Calls to the runtime", "런타임 호출"),
    localized("What the kubelet asked of the container runtime to start or stop a Pod.",
              "Pod를 시작하거나 중지하려고 kubelet이 컨테이너 런타임에 보낸 호출을 보여 줍니다."),
    _draw, lambda run: [(f"pod:{uid}", title) for uid, title in offered_pods(run)],
)
