"""Inside a Pod: its sandbox and containers, where they may write, their rights, and the kernel that they use."""

from collections.abc import Callable, Iterator
from typing import Any

from orrery.kernel import localized
from orrery.machinery.objects import dig, uid_of
from orrery.node.cri import SANDBOXED
from orrery.node.events import ContainerSetup, SandboxChanged
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.pods_on_nodes import (
    Pod,
    chosen_pods,
    container_changes,
    kubelet_box,
    node_of,
    offered_pods,
    running_of,
    runtime_box,
    title_of,
)
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import pod_box, shortened
from orrery.userland.system.kernel import kernel_of

MOST_CONTAINERS, MOST_PATHS, MOST_PODS, MOST_CAPABILITIES = 4, 4, 3, 2
_TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount"  # nearly every container has it
_READ_ONLY = localized("read-only")


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "ASPECT:UID", with one of ASPECTS. "handler" and "kernel" compare several Pods."""
    aspect = next((name for name in ASPECTS if asked.all(name)), "pod")
    return figure(ASPECTS[aspect][1](run, chosen_pods(run, asked.all(aspect), MOST_PODS)))


def _not_started() -> NothingToDraw:
    return NothingToDraw(localized("This Pod has not started recently. Wait for it to start, or choose a newer one."))


def _container_box(run: PictureRun, pod: Pod, name: str, **fields: Any) -> Box:
    kind = shared_words.CONTAINER
    box = {"id": f"container:{name}", "kind": kind, "title": shortened(name, 24), **fields}
    if any(each.launch.container == name for each in running_of(run, pod)):
        return Box(state=shared_words.RUNNING, tone="ok", **box)
    exits = [each for each in container_changes(run, uid_of(pod)) if (each.container, each.state) == (name, "exited")]
    if exits and exits[-1].exit_code:
        return Box(state=localized("crashed"), tone="bad", **box)
    return Box(state=shared_words.NOT_RUNNING, tone="unknown", **box)


def _sandbox(run: PictureRun, pods: list[Pod]) -> Graph:
    pod, boxes, arrows = pods[0], [], []
    for container in pod["spec"]["containers"][:MOST_CONTAINERS]:
        boxes.append(_container_box(run, pod, container["name"]))
        port = dig(container, "ports", 0, "containerPort")
        arrows.append(Arrow(source="address", target=boxes[-1].id, label=f":{port}" if port else "", tone="pink"))
    ip = dig(pod, "status", "podIP")
    address = Box(id="address", kind=localized("IP address"), title=ip or "?", symbol="globe", tone="pink",
                  missing=not ip)
    title = localized("Sandbox of {pod}", pod=title_of(pod))
    border = Border(id="sandbox", title=title, items=tuple(boxes), tone="orange", address=f"pod:{uid_of(pod)}")
    return Graph(columns=((address,), (border,)), arrows=tuple(arrows))


def _setup(run: PictureRun, pod: Pod) -> tuple[str, ContainerSetup]:
    """The Pod's first container, and how the runtime has started it."""
    name = pod["spec"]["containers"][0]["name"]
    setups = [each.setup for each in container_changes(run, uid_of(pod)) if each.container == name and each.setup]
    if not setups:
        raise _not_started()
    return name, setups[-1]


def _files(run: PictureRun, pods: list[Pod]) -> Graph:
    name, setup = _setup(run, pods[0])
    mounts = [(path, writable) for path, writable in setup["mounts"].items() if path != _TOKEN][:MOST_PATHS]
    container, places, arrows = _container_box(run, pods[0], name), [], []
    for index, (path, writable) in enumerate([("/", not setup["read_only"]), *mounts]):
        places.append(Box(
            id=f"path:{index}", title=shortened(path, 32), symbol="disk" if writable else "lock",
            kind=shared_words.VOLUME if index else localized("Root file system"),
            tone="ok" if writable else "plain",
        ))
        arrows.append(Arrow(
            source=container.id, target=places[-1].id, tone="ok" if writable else "bad", refused=not writable,
            label=localized("writable") if writable else _READ_ONLY,
        ))
    return Graph(columns=((container,), tuple(places)), arrows=tuple(arrows))


def _rights(run: PictureRun, pods: list[Pod]) -> Graph:
    pod = pods[0]
    name, setup = _setup(run, pod)
    groups = (Line(text=localized("group {group}", group=group)) for group in setup["groups"][:2])
    user = localized("user {user}", user=setup["uid"])
    rights = [Box(id="user", title=user, symbol="person", tone="blue", lines=tuple(groups))]
    if setup["read_only"]:
        rights.append(Box(id="root", title="/", state=_READ_ONLY, symbol="lock", tone="blue"))
    if setup["privileged"]:
        rights.append(Box(id="privileged", title="privileged", symbol="key", tone="bad"))
    rights += [
        Box(id=f"dropped:{each}", title=each, symbol="key", tone="bad", missing=True, removed=True)
        for each in setup["dropped"][:MOST_CAPABILITIES]
    ]
    rights += [
        Box(id=f"added:{each}", title=each, symbol="key", tone="ok") for each in setup["added"][:MOST_CAPABILITIES]
    ]
    more = sum(len(each[MOST_CAPABILITIES:]) for each in (setup["dropped"], setup["added"]))
    kubelet, runtime = kubelet_box(run, node_of(pod)), runtime_box(run, node_of(pod))
    kubelet = kubelet.model_copy(update={"chips": (Line(text="securityContext", tone="orange"),)})
    box = _container_box(run, pod, name)
    container = Border(
        id=box.id, title=box.title, state=box.state, tone=box.tone, items=tuple(rights), per_row=2,
        note=shared_words.AND_COUNT_MORE.filled({"count": more}) if more else "",
    )
    return Graph(columns=((kubelet, runtime), (container,)), arrows=(
        Arrow(source=kubelet.id, target=runtime.id, number=1, tone="orange"),
        Arrow(source=runtime.id, target=container.id, label=localized("starts"), number=2, tone="orange"),
    ))


def _handler_of(run: PictureRun, pod: Pod) -> str:
    found = [each for each in run.projections.recent.of(SandboxChanged) if each.uid == uid_of(pod)]
    if not found:
        raise _not_started()
    return found[-1].handler or "runc"


def _handlers(run: PictureRun, pods: list[Pod]) -> Graph:
    boxes = [pod_box(pod, kind="Pod") for pod in pods]
    handlers, arrows = {}, []
    for pod, box in zip(pods, boxes, strict=True):
        name, chosen = _handler_of(run, pod), dig(pod, "spec", "runtimeClassName")
        handlers[name] = Box(
            id=f"handler:{name}", kind=localized("Handler"), title=name,
            symbol="shield" if name == SANDBOXED else "gear", tone="violet" if name == SANDBOXED else "plain",
        )
        arrows.append(Arrow(
            source=box.id, target=handlers[name].id, tone="violet" if chosen else "plain",
            label=f"RuntimeClass {shortened(chosen, 20)}" if chosen else localized("default"),
        ))
    runtime = runtime_box(run, node_of(pods[0]))
    border = Border(id=runtime.id, title=runtime.title, items=tuple(handlers.values()), tone="orange")
    return Graph(columns=(tuple(boxes), (border,)), arrows=tuple(arrows))


def _kernels(run: PictureRun, pods: list[Pod]) -> Graph:
    boxes, own, of_nodes, arrows = [], [], {}, []
    for pod in pods:
        node = node_of(pod)
        boxes.append(pod_box(pod, kind="Pod"))
        first = of_nodes[node] = Box(
            id=f"kernel:{node}", kind=localized("The node's kernel"), symbol="chip",
            title=f"Linux {kernel_of(sandboxed=False).release.partition('+')[0]}",
        )
        if _handler_of(run, pod) == SANDBOXED:
            first = Box(
                id=f"kernel:{uid_of(pod)}", kind=localized("Its own kernel"), title="gVisor",
                tone="violet", symbol="shield", lines=(Line(text=kernel_of(sandboxed=True).release),),
            )
            own.append(first)
            arrows.append(Arrow(source=first.id, target=of_nodes[node].id, dashed=True, faint=True))
        arrows.append(Arrow(source=boxes[-1].id, target=first.id, tone="orange",
                            label=localized("system calls")))
    columns = (tuple(boxes), tuple(own), tuple(of_nodes.values()))
    return Graph(columns=tuple(filter(None, columns)), arrows=tuple(arrows))


ASPECTS: dict[str, tuple[str, Callable[[PictureRun, list[Pod]], Graph]]] = {
    "pod": (localized("sandbox"), _sandbox),
    "files": (localized("files"), _files),
    "rights": (localized("privileges"), _rights),
    "handler": (localized("handler"), _handlers),
    "kernel": (shared_words.KERNEL, _kernels),
}


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for uid, title in offered_pods(run):
        for aspect, (what, _) in ASPECTS.items():
            yield f"{aspect}:{uid}", shared_words.POD_WHAT.filled({"pod": title, "what": what})


PICTURE = Picture(
    localized("Inside a Pod"),
    localized("Look inside a Pod's sandbox to see each container's writable paths, privileges and kernel."),
    _draw, _subjects,
)
