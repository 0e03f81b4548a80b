"""The way of kubectl exec, attach and logs: through an API server and a kubelet to a container or to its log file."""

from collections.abc import Iterator
from itertools import pairwise

from orrery.apiserver.events import RequestAuthorized
from orrery.kernel import MessageSent, localized
from orrery.node.cri import PROTOCOL
from orrery.node.events import KubeletAnswered
from orrery.records.figures import Arrow, Box, Figure, Graph, Lanes
from orrery.teaching.pictures.nodes.pods_on_nodes import duration_text, kubelet_box, runtime_box, seconds
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box, short_name, shortened

SUBRESOURCES = ("exec", "attach", "log")
MOST_OUTPUTS = 4


def _requests(run: PictureRun) -> list[RequestAuthorized]:
    found = run.projections.recent.of(RequestAuthorized)
    return [each for each in found if each.resource == "pods" and each.subresource in SUBRESOURCES]


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT". A command whose output arrives in several parts is drawn in lanes."""
    found = [each for each in _requests(run) if asked.one("request") in ("", str(each.id))]
    if not found:
        raise NothingToDraw(localized(
            "No one has connected to a Pod recently. Type kubectl exec or kubectl logs in the terminal.",
        ))
    request = found[-1]
    until = next((each.id for each in _requests(run) if each.flow == request.flow and each.id > request.id), None)
    steps = run.history.flow_events(request.flow) if request.flow else []
    events = [each for each in steps if each.id > request.id and (until is None or each.id < until)]
    messages = [each for each in events if isinstance(each, MessageSent)]
    boxes = [Box(id="client", title="kubectl", symbol="kubectl"), component_box(run, request.source)]
    is_denied = any(verdict.verdict == "deny" for verdict in request.stages)
    arrows = [Arrow(source="client", target=boxes[1].id, label=request.subresource, number=1,
                    tone="bad" if is_denied else "blue", refused=is_denied)]
    relayed = next((each for each in messages if each.source == request.source
                    and each.target.endswith("/kubelet")), None)
    if relayed is None:
        return figure(Graph(columns=tuple((box,) for box in boxes), arrows=tuple(arrows)))
    node, pod = relayed.target.partition("/")[0], shortened(short_name(request.name), 20)
    boxes.append(kubelet_box(run, node))
    call = next((each for each in messages if each.source == relayed.target and each.protocol == PROTOCOL
                 and each.part == "stream"), None)
    read = next((each for each in events if isinstance(each, KubeletAnswered)), None)
    outputs = _outputs(messages, call) if call else []
    is_stream = len({int(seconds(at - outputs[0][0])) for at, _ in outputs}) > 1
    if call is not None:
        boxes.append(runtime_box(run, node))
        if not is_stream:
            boxes.append(Box(id="container", kind="Pod", title=pod, tone="teal", state=_command(call)))
    elif read is not None:
        boxes.append(Box(id="file", kind=pod, title=localized("Log file"), symbol="file", tone="teal",
                         state=localized("{count} lines", count=read.lines)))
    labels = {"file": localized("reads")}
    arrows += [
        Arrow(source=before.id, target=box.id, number=number, label=labels.get(box.id, ""),
              tone="blue" if number == 2 else "teal" if box.id == "file" else "orange")
        for number, (before, box) in enumerate(pairwise(boxes[1:]), 2)
    ]
    if not is_stream:
        return figure(Graph(columns=((boxes[0],), (boxes[1],), tuple(boxes[2:])), arrows=tuple(arrows)))
    arrows += [
        Arrow(source=boxes[-1].id, target="client", tone="teal", label=localized(
            "after {time}: {text}", time=duration_text(seconds(at - request.time_ns)), text=text))
        for at, text in outputs[-MOST_OUTPUTS:]
    ]
    return figure(Lanes(lanes=tuple(boxes), arrows=tuple(arrows)))


def _command(call: MessageSent) -> str:
    return shortened(" ".join(call.body.get("command") or ()), 20) if isinstance(call.body, dict) else ""


def _outputs(messages: list[MessageSent], call: MessageSent) -> list[tuple[int, str]]:
    """When the runtime sent output, and how it began."""
    items = [(each.time_ns, each.body.get("data")) for each in messages
             if each.call == call.call and each.part == "item" and isinstance(each.body, dict)]
    return [(at, shortened(data.strip().splitlines()[0], 24))
            for at, data in items if isinstance(data, str) and data.strip()]


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for request in reversed(_requests(run)[-20:]):
        yield f"request:{request.id}", f"{request.subresource} {shortened(request.name, 32)}"


PICTURE = Picture(
    localized("exec and logs"),
    localized("See how kubectl runs a command in a container or reads its log."),
    _draw, _subjects,
)
