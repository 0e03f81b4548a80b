"""Settings of the cluster's configuration, and what each has led to."""

from collections.abc import Callable

from orrery.kernel import localized, localized_as
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS, SERVICES
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box, pod_box, shortened

MOST = 4
VERSIONED = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
Effect = tuple[str, list[Box]]  # a setting's value, and the things that it has led to


def _components(run: PictureRun, name: str) -> list[str]:
    return [f"{host.name}/{name}" for host in run.kernel.hosts.values() if name in host.processes]


def _etcd(run: PictureRun) -> Effect:
    boxes = [
        component_box(run, member, kind=member.partition("/")[0], tone="green") for member in _components(run, "etcd")
    ]
    return "external" if run.cluster.config.etcd else "local", boxes


def _version(run: PictureRun) -> Effect:
    """It chooses the images of the control plane. A kubelet has the version of the package on its machine."""
    return run.cluster.config.kubernetes_version, [
        component_box(run, found[0], stack=len(found), tone="violet")
        for name in VERSIONED if (found := _components(run, name))
    ]


def _pod_subnet(run: PictureRun) -> Effect:
    pods = [
        pod.document for pod in run.projections.objects.all_of(PODS)
        if dig(pod.document, "status", "podIP") and not dig(pod.document, "spec", "hostNetwork")
    ]
    return run.cluster.config.pod_subnet, [pod_box(pod, kind="Pod", state=pod["status"]["podIP"]) for pod in pods[-1:]]


def _service_subnet(run: PictureRun) -> Effect:
    return run.cluster.config.service_subnet, [
        Box(id=each.id, address=f"object:{each.id}", kind="Service", title=shortened(each.name, 30), round=True,
            tone="pink", state=str(dig(each.document, "spec", "clusterIP", default="")))
        for each in run.projections.objects.all_of(SERVICES)[-1:]
    ]


def _audit(run: PictureRun) -> Effect:
    path = run.cluster.config.audit.path
    servers = _components(run, "kube-apiserver")
    counts = {server: len(run.kernel.process(server).disk.records(path)) for server in servers}
    return path, [
        Box(id=f"log of {server}", kind=server.partition("/")[0], title=path.rpartition("/")[2], symbol="file",
            tone="blue", state=localized("{count} entries", count=count))
        for server, count in counts.items()
    ]


SETTINGS: dict[str, Callable[[PictureRun], Effect]] = {
    "etcd": _etcd, "kubernetesVersion": _version, "podSubnet": _pod_subnet, "serviceSubnet": _service_subnet,
    "audit-log-path": _audit,
}


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "setting:NAME"."""
    wanted = asked.all("setting") or ["etcd"]
    effects = {name: effect(run) for name, effect in SETTINGS.items()}
    lines = tuple(
        Box(id=name, title=name, tone="violet", faint=name not in wanted,
            lines=(Line(text=shortened(value, 40), mono=True),) if name in wanted else ())
        for name, (value, _) in effects.items()
    )
    made = [(name, box) for name, (_, boxes) in effects.items() if name in wanted for box in boxes[:MOST]]
    things = [box for _, box in made]
    if "kubernetesVersion" in wanted and (kubelets := _components(run, "kubelet")):
        things.append(Box(id="kubelets", title="kubelet", symbol="kubelet", stack=len(kubelets), tone="orange",
                          state=localized("installed separately")))
    return figure(Graph(
        columns=((Border(id="file", title="ClusterConfiguration", items=lines),), tuple(things)),
        arrows=tuple(Arrow(source=name, target=box.id, tone="violet") for name, box in made),
    ))


PICTURE = Picture(
    localized_as("title of a picture", "Configuration"),
    localized("See how each configuration setting affects the cluster."),
    _draw, lambda run: [(f"setting:{name}", name) for name in SETTINGS],
)
