"""One Pod in three places: what is wanted, what its node really runs, and what the node has reported."""

from collections.abc import Iterator
from typing import Any

from orrery.images.addons.kube_proxy import is_proxy_pod
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import dig, name_of, uid_of
from orrery.machinery.resources import PODS
from orrery.records.figures import Arrow, Border, Box, Figure, Graph
from orrery.run.facts.workloads.pod_processes import PodProcesses
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import node_border, pod_box, role_name, short_name, shortened

MOST_SUBJECTS = 40


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID"; without one, the newest Pod that has a node."""
    pods = _placed(run)
    pod = next((each for each in pods if uid_of(each) == asked.one("pod")), pods[0] if pods else None)
    if pod is None:
        raise NothingToDraw(localized("There are no Pods on the workers. Run a Deployment."))
    node, name = dig(pod, "spec", "nodeName"), shortened(short_name(name_of(pod)), 24)
    actual, _ = PodProcesses(run.cluster).look(node, name_of(pod), uid_of(pod))
    runs, said_to_run = actual == "running", dig(pod, "status", "phase") == "Running"
    desired = Box(
        id="desired", kind=localized("desired"), title=name, symbol="file", tone="blue",
        state=localized("should run"),
    )
    reported = pod_box(pod, id="reported", address="", title=name, kind=localized("reported"))
    real = Box(
        id=f"pod:{uid_of(pod)}", address=f"pod:{uid_of(pod)}", kind=localized("actual"), title=name,
        state="Running" if runs else localized("is not running"), tone="ok" if runs else "unknown",
        missing=not runs,
    )
    delay, is_cut = _link_to(run, node)
    down = _news(desired, real, "watch", delay, is_cut, arrived=runs or said_to_run)
    up = _news(real, reported, "status", delay, is_cut, arrived=runs == said_to_run)
    return figure(Graph(
        columns=(
            (Border(id="api", title=role_name("kube-apiserver"), items=(desired, reported)),),
            (node_border(run, node, real),),
        ),
        arrows=(down, up) if runs or said_to_run else (down,),
    ))


def _news(source: Box, target: Box, what: str, delay_s: float, is_cut: bool, *, arrived: bool) -> Arrow:
    if is_cut:
        label: str = localized("link cut")
    elif arrived:
        label = what
    elif delay_s:
        label = localized("{what}: {delay} s late", what=what, delay=f"{delay_s:g}")
    else:
        label = localized("{what}: not yet", what=what)
    return Arrow(
        source=source.id, target=target.id, label=label, tone="bad" if is_cut else "ok" if arrived else "wait",
        dashed=not arrived, refused=is_cut,
    )


def _link_to(run: PictureRun, node: str) -> tuple[float, bool]:
    """The extra seconds between a node and the load balancer, and whether that link is cut."""
    balancers = [name for name, host in run.kernel.hosts.items() if host.role == "load-balancer"]
    links = [run.kernel.network.link(node, name) for name in balancers]
    return max((link.slow_ns for link in links), default=0) / SECOND, any(link.cut for link in links)


def _placed(run: PictureRun) -> list[dict[str, Any]]:
    """The Pods on workers, the newest first."""
    workers = {name for name, host in run.kernel.hosts.items() if host.role == "worker"}
    pods = [each.document for each in run.projections.objects.all_of(PODS)]
    pods = [pod for pod in pods if dig(pod, "spec", "nodeName") in workers and not is_proxy_pod(pod)]
    return sorted(pods, key=lambda pod: (dig(pod, "metadata", "creationTimestamp"), name_of(pod)), reverse=True)


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for pod in _placed(run)[:MOST_SUBJECTS]:
        yield f"pod:{uid_of(pod)}", short_name(name_of(pod))


PICTURE = Picture(
    localized("Desired, actual, reported"),
    localized("Compare a Pod's actual state on its node with the state known to the API server."),
    _draw, _subjects,
)
