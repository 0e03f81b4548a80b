"""All that a cluster's file can create, in one figure. The page shows the details of the chosen boxes."""

from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES, SERVICES
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line, Symbol
from orrery.teaching.pictures.picture import PictureRun, figure
from orrery.teaching.pictures.things import role_name, shortened

MOST_LINES, LONGEST = 3, 26


def _box(box_id: str, title: str, symbol: Symbol, *details: str, stack: int = 1) -> Box:
    lines = tuple(Line(text=text if len(text) <= LONGEST else shortened(text, LONGEST)) for text in details if text)
    return Box(id=box_id, title=title, symbol=symbol, lines=lines[:MOST_LINES], stack=stack)


def _control_plane(run: PictureRun) -> Border:
    config = run.cluster.config
    count, version, audit = len(config.control_planes), config.kubernetes_version, config.audit
    entries = sum(len(run.kernel.hosts[host.name].disk.records(audit.path)) for host in config.control_planes)

    def role(box_id: str, name: Symbol, *details: str) -> Box:
        return _box(box_id, role_name(name), name, f"{count} × {version}", *details, stack=count)

    def listens(name: str) -> str:
        return localized("listens on {address}", address=config.bind_address(name))

    return Border(id="control-plane", title=localized("Control plane"), per_row=2, items=(
        _box("balancer", role_name("load-balancer"), "load-balancer", f"{config.endpoint.host}:{config.endpoint.port}",
             config.load_balancer.ip),
        role("api", "kube-apiserver"),
        _box("certificate", localized("Certificate SANs"), "certificate",
             *(config.cert_sans or [config.endpoint.host])),
        _box("audit", localized("Audit log"), "file", audit.path, localized(
            "{size} MiB × {files}, {days} days",
            size=audit.max_size_mib, files=audit.max_backups, days=audit.max_age_days,
        ), localized("{count} entries so far", count=entries)),
        role("manager", "kube-controller-manager", listens("kube-controller-manager")),
        role("scheduler", "kube-scheduler", listens("kube-scheduler")),
    ))


def _etcd(run: PictureRun) -> Border:
    leader = (run.projections.consensus.leader or "").partition("/")[0]
    members = [
        _box(f"member-{at}", shortened(host.name, 12), "etcd", host.ip).model_copy(
            update={"tone": "leader" if host.name == leader else "plain"}
        )
        for at, host in enumerate(run.cluster.config.etcd_hosts)
    ]
    client = _box("client-certificate", "mTLS", "lock", localized("paths not simulated"))
    return Border(id="etcd", title="etcd", per_row=4, items=(*members, client))


def _workers(run: PictureRun) -> Border:
    objects, config = run.projections.objects, run.cluster.config
    nodes = [node for node in objects.all_of(NODES) if node.name in {worker.name for worker in config.workers}]
    first = min(nodes, key=lambda node: node.name, default=None)
    version = dig(first.document, "status", "nodeInfo", "kubeletVersion", default="") if first else ""
    block = f"{first.name}: {dig(first.document, 'spec', 'podCIDR', default='')}" if first else ""
    services = [f"{each.name}: {dig(each.document, 'spec', 'clusterIP')}" for each in objects.all_of(SERVICES)]
    return Border(id="workers", title=localized("Workers"), per_row=3, items=(
        _box("nodes", "kubelet", "kubelet", f"{len(nodes)} × {version}", stack=len(nodes)),
        _box("services", "Service IP", "globe", *services[:2]),
        _box("pods", "Pod IP", "layers", block),
    ))


def draw(run: PictureRun) -> Figure:
    items = (_control_plane(run), _etcd(run), _workers(run))
    cluster = Border(id="cluster", title=shortened(run.cluster.config.name, 30), items=items)
    return figure(Graph(columns=((cluster,),), arrows=(Arrow(source="balancer", target="api", tone="blue"),)))
