"""From the ready Pods of a Service, through its EndpointSlices, to the rules on every node."""

from orrery.kernel import localized
from orrery.machinery.objects import dig, labels_of
from orrery.machinery.resources import ENDPOINTSLICES
from orrery.node.proxy.config import KERNELSPACE
from orrery.node.proxy.rules import EXTERNAL_IP, SERVICE_LABEL
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.network.proxied import box_at, chosen_service, rules_on, services
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box, shortened

MOST_PODS = 5
MOST_NODES = 4


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "service:NAMESPACE/NAME"; "host:NODE" for the nodes; "show:modes" for how each keeps its rules."""
    service = chosen_service(run, asked)
    namespace, _, name = service.partition("/")
    slices = [
        stored for stored in run.projections.objects.all_of(ENDPOINTSLICES)
        if stored.namespace == namespace and labels_of(stored.document).get(SERVICE_LABEL) == name
        and stored.document.get("addressType") == "IPv4"
    ]
    ready = sorted({
        endpoint["addresses"][0] for stored in slices for endpoint in stored.document.get("endpoints") or ()
        if dig(endpoint, "conditions", "ready") is not False
    })
    shown = ready[:MOST_PODS]
    more = (Line(text=f"+{len(ready) - len(shown)}"),) if ready != shown else ()
    listing = Box(
        id="slice", kind="EndpointSlice", title=shortened(name, 24), tone="blue" if ready else "bad",
        state="" if ready else shared_words.NO_READY_POD,
        lines=(*(Line(text=ip, mono=True) for ip in shown), *more),
        address=f"object:{slices[0].id}" if slices else "",
    )
    pods = [box_at(run, ip, state="") for ip in shown]
    names = [each for each in asked.all("host") if each in run.cluster.pods.nodes] or [*run.cluster.pods.nodes]
    if "modes" in asked.all("show"):
        modes = _modes(run, names, service, ready)
        watches = (Arrow(source=listing.id, target=each.id, label="watch", tone="teal") for each in modes)
        return figure(Graph(columns=((listing,), modes), arrows=tuple(watches)))
    nodes = [_node(run, each, service, ready, with_kind=len(names) < MOST_NODES) for each in names]
    kept = [each.id for each in sorted(nodes, key=lambda box: box.tone == "pink")[:MOST_NODES]]
    nodes = [each for each in nodes if each.id in kept]
    doors = [node for node in nodes if any(chip.tone == "orange" for chip in node.chips)]
    arrows = [Arrow(source=pod.id, target=listing.id, tone="blue") for pod in pods]
    arrows += [
        Arrow(source=listing.id, target=node.id, label="watch" if node is nodes[0] else "",
              tone="bad" if node.tone == "bad" else "teal", refused=node.tone == "bad")
        for node in nodes
    ]
    outside = Box(id="outside", title=localized("Outside"), symbol="globe", tone="orange")
    arrows += [Arrow(source=outside.id, target=node.id, tone="orange") for node in doors]
    if asked.one("host") == "" and len(names) > len(nodes):
        nodes.append(Box(id="more", title=f"+{len(names) - len(nodes)}", faint=True))
    columns = (tuple(pods), (listing,), tuple(nodes), (outside,) if doors else ())
    return figure(Graph(columns=columns, arrows=tuple(arrows)))


def _modes(run: PictureRun, names: list[str], service: str, ready: list[str]) -> tuple[Border, ...]:
    """A border for each mode of kube-proxy, around the nodes that use it."""
    nodes: dict[str, list[Box]] = {}
    for name in names:
        box = _node(run, name, service, ready, with_kind=False)
        endpoints = tuple(chip for chip in box.chips if not chip.text)
        mode = run.cluster.pods.nodes[name].netfilter.config.mode
        nodes.setdefault(mode, []).append(box.model_copy(update={"chips": endpoints}))
    return tuple(
        Border(id=f"mode:{mode}", title=f"{'Windows' if mode == KERNELSPACE else 'Linux'}: {mode}", per_row=3,
               items=tuple(boxes[:MOST_NODES]), tone="blue" if mode == KERNELSPACE else "orange")
        for mode, boxes in nodes.items()
    )


def _node(run: PictureRun, name: str, service: str, ready: list[str], *, with_kind: bool) -> Box:
    """A node's kube-proxy, with a chip for each endpoint in its rules: red if the EndpointSlices no longer have it."""
    rules = rules_on(run, name, service)
    fields: dict[str, object] = {"title": shortened(name, 24), "tone": "pink"}
    if with_kind:
        fields["kind"] = "kube-proxy"
    if rules is None:
        fields |= {"tone": "wait", "state": localized("no rules")}
    else:
        outside = [to.ip for to, kind in rules.destinations if kind == EXTERNAL_IP][:1]
        ports = [f"NodePort {rules.node_port}"] if rules.node_port else []
        entries = [Line(text=text, tone="orange") for text in (*ports, *outside)]
        known = [Line(text="", tone="ok" if jump.endpoint.ip in ready else "bad") for jump in rules.jumps[:MOST_PODS]]
        if entries:  # there is room only for the outdated endpoints
            fields["chips"] = (*entries, *(chip for chip in known if chip.tone == "bad"))
        else:
            fields["chips"] = (Line(text=rules.destinations[0][0].ip, mono=True, tone="pink"), *known)
    return component_box(run, f"{name}/kube-proxy", **fields)


PICTURE = Picture(
    localized("Endpoints"),
    localized("See how the addresses of a Service's ready Pods end up in EndpointSlices and in each node's rules."),
    _draw, services,
)
