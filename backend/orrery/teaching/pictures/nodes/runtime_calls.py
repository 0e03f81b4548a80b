"""The kubelet's calls to the container runtime for one Pod, with the things that they made or removed."""

import re
from itertools import islice

from orrery.kernel import MessageSent, TraceEvent, localized
from orrery.node.cri import PROTOCOL
from orrery.node.events import ContainerChanged, ImagePulled, NetworkPluginCalled, SandboxChanged
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.pods_on_nodes import (
    chosen_pods,
    container_changes,
    kubelet_box,
    offered_pods,
    runtime_box,
)
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

MOST_EVENTS, MOST_CONTAINERS = 40, 4
SANDBOX, ADDRESS, IMAGES, CONTAINERS, CNI = "sandbox", "address", "images", "containers", "cni"
NEAR_CAUSES = 12  # a call is among the first causes of its effect


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID", also of a Pod that is gone. The last call for each thing is an arrow."""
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
            "The kubelet has made no recent calls for this Pod. Run a Deployment and choose one of its Pods.",
        ))
    node = effects[0].source.partition("/")[0]
    kubelet, runtime = kubelet_box(run, node), runtime_box(run, node)
    ordered = [calls[number] for number in sorted(calls)]
    last = {_subject_of(call.kind): call for call in ordered}
    rows = [
        (call.id, Arrow(source=kubelet.id, target=thing, label=_breakable(call.kind), tone="orange",
                        count=sum(each.kind == call.kind for each in ordered)))
        for thing, call in last.items()
    ]
    given = [event for event in network if not event.error][-1:]
    rows += [
        (event.id, Arrow(source=CNI, target=ADDRESS, label="IP", tone="pink") if event.command == "ADD" else
         Arrow(source=ADDRESS, target=CNI, label="IP", tone="pink"))
        for event in given
    ]
    images = Box(id=IMAGES, title=shared_words.IMAGES, symbol="layers", tone="blue", stack=len(pulls))
    things = (_sandbox(sandboxes, changes), *([images] if IMAGES in last else []))
    inside = Border(id=runtime.id, title=runtime.title, items=things, address=runtime.address)
    plugin = Box(id=CNI, title=localized("CNI plugin"), symbol="globe")
    return figure(Graph(
        columns=((plugin, kubelet) if given else (kubelet,), (inside,)),
        arrows=tuple(arrow.model_copy(update={"number": number})
                     for number, (_, arrow) in enumerate(sorted(rows, key=lambda row: row[0]), 1)),
    ))


def _breakable(call: str) -> str:
    """A phone has room for only one of its words in a line."""
    return re.sub("(?<=[a-z])(?=[A-Z])", "\u200b", call)


def _subject_of(call: str) -> str:
    return SANDBOX if "Sandbox" in call else IMAGES if "Image" in call else CONTAINERS


def _sandbox(sandboxes: list[SandboxChanged], changes: list[ContainerChanged]) -> Border:
    """With its address and containers, which are crossed out when they are gone."""
    state = sandboxes[-1].state if sandboxes else "ready"
    ip = next((each.ip for each in reversed(sandboxes) if each.ip), "")
    address = Box(id=ADDRESS, title=ip, symbol="globe", tone="pink")
    if state != "ready":
        released = localized("released")
        address = Box(id=ADDRESS, title=ip, state=released, tone="bad", missing=True, removed=True)
    states = {each.container: each.state for each in changes}
    title = localized("Containers")
    containers = Box(id=CONTAINERS, title=title, tone="ok" if "running" in states.values() else "wait", chips=tuple(
        Line(text=shortened(name, 16), tone="ok" if now == "running" else "unknown") for name, now in states.items()
    )[:MOST_CONTAINERS])
    if not {"created", "running"} & {*states.values()} and state != "ready":
        containers = Box(id=CONTAINERS, title=title, state=shared_words.STOPPED, tone="bad", missing=True,
                         removed=True)
    is_removed = state == "removed"
    return Border(
        id=SANDBOX, title=shared_words.SANDBOX, tone="bad" if is_removed else "orange", dashed=is_removed,
        state=shared_words.REMOVED if is_removed else "",
        items=(*([address] if ip else []), *([containers] if states else [])),
    )


def _call_behind(run: PictureRun, effect: TraceEvent) -> MessageSent | None:
    for cause in islice(run.history.causes(effect), NEAR_CAUSES):
        if isinstance(cause, MessageSent) and (cause.protocol, cause.part) == (PROTOCOL, "request"):
            return cause
    return None


PICTURE = Picture(
    localized("Calls to the runtime"),
    localized("See how the kubelet called the container runtime to start or stop a Pod."),
    _draw, lambda run: [(f"pod:{uid}", title) for uid, title in offered_pods(run)],
)
