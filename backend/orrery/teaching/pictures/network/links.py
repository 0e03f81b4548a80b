"""The links between machines that are cut, slow or lossy."""

from collections import Counter

from orrery.kernel import localized
from orrery.records.figures import Arrow, Border, Box, Figure, Graph
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box, node_border, shortened

MOST_PEERS = 5


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "component:HOST/NAME" to draw on their machines. The machine with most such links is on the left."""
    links = [each for each in run.kernel.network.links() if not each.healthy]
    if not links:
        raise NothingToDraw(localized("All links are working. Cut a link or slow one down."))
    centre = Counter(name for each in links for name in (each.a, each.b)).most_common(1)[0][0]
    own = {each.b if each.a == centre else each.a: each for each in links if centre in (each.a, each.b)}
    peers = sorted(own)[:MOST_PEERS]

    def machine(name: str) -> Box | Border:
        inside = [component_box(run, each) for each in asked.all("component") if each.startswith(f"{name}/")]
        plain = Box(id=f"host:{name}", address=f"host:{name}", title=shortened(name, 24), symbol="node")
        return node_border(run, name, *inside) if inside else plain

    return figure(Graph(columns=((machine(centre),), tuple(map(machine, peers))), arrows=tuple(
        Arrow(source=f"host:{centre}", target=f"host:{name}", tone="bad" if own[name].cut else "wait", dashed=True,
              refused=bool(own[name].cut))
        for name in peers
    )))


PICTURE = Picture(
    localized("Broken links"),
    localized("See which of a machine's links are cut, slow or losing packets."),
    _draw,
)
