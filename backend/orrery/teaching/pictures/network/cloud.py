"""What the cloud has, beside the objects that cloud-controller-manager keeps in step with it."""

from orrery.cluster.cloud.balancing import CloudLoadBalancer
from orrery.kernel import localized
from orrery.machinery.objects import dig, labels_of
from orrery.machinery.resources import NODES, SERVICES
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line, Tone
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import role_name, shortened

MOST_ROWS = 4
DELETED = shared_words.DELETED
MANAGER = "manager"

Row = tuple[Box, Box, list[Arrow]]  # in the cloud, in the cluster, and what the controller does with them


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "host:NAME" and "service:NAMESPACE/NAME"."""
    network = run.cluster.pods
    machines = {host.name for host in run.kernel.hosts.values() if host.ip in network.public.values()}
    balancers = {each.service: each for each in network.balancers.values() if isinstance(each, CloudLoadBalancer)}
    if run.cluster.config.cloud is None:
        raise NothingToDraw(localized(
            "This cluster is not running in the cloud. Play the load balancer scene to see a cloud cluster.",
        ))
    workers = [host.name for host in run.kernel.hosts.values() if host.role == "worker"]
    hosts = asked.all("host") if asked.subjects else workers
    services = asked.all("service") if asked.subjects else [*balancers]
    rows = [_balancer(run, name, balancers.get(name)) for name in services]
    rows = [*rows, *(_machine(run, name, exists=name in machines) for name in hosts)][:MOST_ROWS]
    cloud = Border(id="cloud", title=shared_words.CLOUD, tone="blue", items=tuple(row[0] for row in rows))
    cluster = Border(id="cluster", title="Kubernetes", items=tuple(row[1] for row in rows))
    manager = Box(id=MANAGER, title=role_name("cloud-controller-manager"), symbol="cloud-controller-manager")
    arrows = tuple(arrow for row in rows for arrow in row[2])
    return figure(Graph(columns=((cloud,), (manager,), (cluster,)), arrows=arrows))


def _acts_on(box: Box, label: str, tone: Tone = "blue") -> Arrow:
    """Every arrow starts at the controller and has a label, so that none looks like the path of traffic."""
    return Arrow(source=MANAGER, target=box.id, label=label, tone=tone)


def _machine(run: PictureRun, name: str, *, exists: bool) -> Row:
    stored, title = run.projections.objects.get(NODES, "", name), shortened(name, 20)
    there = Box(id=f"machine:{name}", kind=localized("Machine"), title=title, address=f"host:{name}")
    here = Box(id=f"node:{name}", kind="Node", title=title)
    gone = {"state": Line(text=DELETED).text, "tone": "bad", "missing": True, "removed": True, "address": ""}
    if not exists:
        there = there.model_copy(update=gone)
    if stored is None:
        here = here.model_copy(update=gone)
    elif readiness(stored.document) != "True":
        here = here.model_copy(update={"state": "NotReady", "tone": "bad"})
    elif exists:
        zone = labels_of(stored.document).get("topology.kubernetes.io/zone", "")
        addresses = dig(stored.document, "status", "addresses") or ()
        known = [zone, *(each["address"] for each in addresses if each.get("type") == "ExternalIP")]
        here = here.model_copy(update={"lines": tuple(Line(text=text, tone="blue") for text in known[:2] if text)})
    arrows = [_acts_on(there, localized("looks up"), "blue" if exists else "bad")]
    if exists and stored is not None:
        arrows.append(_acts_on(here, localized("updates")))
    elif not exists and stored is None:
        arrows.append(_acts_on(here, localized("deletes"), "bad"))
    return there, here, arrows


def _balancer(run: PictureRun, service: str, balancer: CloudLoadBalancer | None) -> Row:
    namespace, _, name = service.partition("/")
    stored = run.projections.objects.get(SERVICES, namespace, name)
    written = dig(stored.document, "status", "loadBalancer", "ingress", 0, "ip", default="") if stored else ""
    there = Box(
        id=f"balancer:{service}", kind=role_name("load-balancer"), symbol="load-balancer",
        title=balancer.ips[0] if balancer else "…", tone="ok" if balancer else "wait", missing=balancer is None,
    )
    here = Box(
        id=f"service:{service}", kind="Service", title=shortened(name, 20), round=True, state=written or "<pending>",
        tone="pink" if written else "wait", address=f"object:{stored.id}" if stored else "",
    )
    arrows = [_acts_on(there, localized("creates"), "blue" if balancer else "wait")]
    if written:
        arrows.append(_acts_on(here, localized("records the address")))
    return there, here, arrows


PICTURE = Picture(
    shared_words.CLOUD,
    localized("See how Nodes and Services correspond to machines and load balancers in the cloud."),
    _draw,
)
