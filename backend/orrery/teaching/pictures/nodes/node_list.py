"""The Nodes of the API, whether they are Ready, and chosen Pods on them."""

from orrery.kernel import localized
from orrery.machinery.objects import dig, uid_of
from orrery.machinery.resources import NODES, PODS
from orrery.records.figures import Border, Box, Figure, Graph
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.scheduling.placing import part_of_nodes
from orrery.teaching.pictures.things import node_border, pod_box, shortened

MOST_NODES, MOST_PODS, PER_ROW = 8, 4, 4


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "host:NAME" for the Nodes, and "pod:UID" or "namespace:NAME" for Pods, with only their Nodes."""
    objects = run.projections.objects
    nodes = [each for each in objects.all_of(NODES) if each.name in asked.all("host") or not asked.one("host")]
    if not nodes:
        raise NothingToDraw(localized("There is no such Node. Choose another one."))
    pods = [
        each.document for each in objects.all_of(PODS)
        if each.namespace in asked.all("namespace") or uid_of(each.document) in asked.all("pod")
    ]
    used = {dig(pod, "spec", "nodeName") for pod in pods}
    nodes = [each for each in nodes if each.name in used] or nodes
    items: list[Box | Border] = []
    for node in sorted(nodes, key=lambda each: each.name)[:MOST_NODES]:
        own = [pod_box(pod, kind="Pod") for pod in pods if dig(pod, "spec", "nodeName") == node.name][:MOST_PODS]
        is_ready = readiness(node.document) == "True"
        items.append(node_border(run, node.name, *own, per_row=2) if own else Box(
            id=f"host:{node.name}", address=f"host:{node.name}", title=shortened(node.name, 24), symbol="node",
            state="Ready" if is_ready else "NotReady", tone="ok" if is_ready else "bad",
        ))
    count = len(objects.all_of(NODES))
    title = part_of_nodes(len(items), count) or localized("{count} nodes", count=count)
    around = Border(id="nodes", title=title, items=tuple(items), per_row=2 if pods else PER_ROW)
    return figure(Graph(columns=((items[0] if len(nodes) == 1 else around,),)))


PICTURE = Picture(
    localized("Registered nodes"),
    localized("See which of the cluster's Nodes are Ready."),
    _draw,
)
