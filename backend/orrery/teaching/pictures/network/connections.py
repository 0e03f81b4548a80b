"""The open connections of a machine's components."""

from collections.abc import Iterator

from orrery.kernel import Process, localized
from orrery.node.traffic.wire import port_of
from orrery.records.figures import Arrow, Figure, Graph
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box, node_border, shortened

MOST_PEERS = 5


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subject: "host:NAME". Without one, the first worker. Connections within the machine are left out."""
    name = asked.one("host") or next((each.name for each in run.cluster.config.workers), "")
    host = run.kernel.hosts.get(name)
    opened = [each for process in (host.processes.values() if host else ()) for each in _opened(process)]
    peers = list(dict.fromkeys(peer for _, peer, _ in opened))[:MOST_PEERS]
    opened = [each for each in dict.fromkeys(opened) if each[1] in peers]
    if not opened:
        raise NothingToDraw(localized("This machine has not opened any connections. Choose another machine."))
    own = node_border(run, name, *(component_box(run, each) for each in dict.fromkeys(each for each, _, _ in opened)))
    targets = tuple(component_box(run, each, kind=shortened(each.partition("/")[0], 24), tone="blue") for each in peers)
    return figure(Graph(columns=((own,), targets), arrows=tuple(
        Arrow(source=f"component:{source}", target=f"component:{peer}", label=f":{port}", tone="blue")
        for source, peer, port in opened
    )))


def _opened(process: Process) -> Iterator[tuple[str, str, int]]:
    """The component, the one that it has called on another machine, and the port."""
    for end in process.ends.values():
        peer = end.peer.process
        port = port_of(peer, process)
        if peer.host is not process.host and port in peer.host.listeners:
            yield f"{process.host.name}/{process.name}", f"{peer.host.name}/{peer.name}", port


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for name in list(run.kernel.hosts)[:50]:
        yield f"host:{name}", name


PICTURE = Picture(
    localized("A machine's connections"),
    localized("See which ports the components on a machine are connected to."),
    _draw, _subjects,
)
