"""The metrics of the cluster's components, for a Prometheus outside the simulation."""

from collections.abc import Callable, Iterator
from typing import Literal, NamedTuple, Protocol, runtime_checkable

from orrery.etcd.member import EtcdMember
from orrery.images.addons.exposition import joined
from orrery.kernel import localized
from orrery.machinery.serving.metrics import TEXT_TYPE, written
from orrery.node.kubelet.kubelet import Kubelet
from orrery.runner.api.routes import Routes
from orrery.runner.contents import returns
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import HttpReply, Refusal

routes = Routes()


@runtime_checkable
class MetricsPage(Protocol):
    """The metrics of one process."""

    def text(self) -> str: ...


@runtime_checkable
class Measured(Protocol):
    """A component with metrics."""

    metrics: MetricsPage


class _Target(NamedTuple):
    """A page of metrics. ``read`` is None while its process is down."""

    host: str
    name: str
    job: str
    read: Callable[[], str] | None
    page: str = ""
    pod: str = ""

    @property
    def labels(self) -> str:
        labels = {"instance": self.host, "job": self.job, **({"pod": self.pod} if self.pod else {})}
        return written([*labels], [*labels.values()])


def _targets(live_run: LiveRun) -> Iterator[_Target]:
    for key, part in live_run.cluster.parts.items():
        if not isinstance(part, Measured):
            continue
        host, _, name = key.partition("/")
        machine = live_run.kernel.hosts.get(host)
        process = machine.processes.get(name) if machine is not None else None
        is_up = process is not None and process.state == "running" and (not isinstance(part, EtcdMember) or part.is_up)
        yield _Target(host, name, name, part.metrics.text if is_up else None)
        if isinstance(part, Kubelet):
            yield _Target(host, name, "cadvisor", part.container_metrics if is_up else None, page="cadvisor")
    for host, node in live_run.cluster.pods.nodes.items():
        for running in node.machine.every():
            for page in running.handlers.values():
                if isinstance(page, MetricsPage) and running.process is not None:
                    read = page.text if running.process.state == "running" else None
                    job = running.behaviour.program[0]
                    yield _Target(host, running.process.name, job, read, pod=running.launch.pod)


@routes.get("/components")
def components(live_run: LiveRun) -> list[dict[str, str]]:
    """Lists the components that have metrics, whether they are running or not.

    Each has a `host` and a `name`. Those in Pods also have a `job` and a `pod`.
    """
    return [
        {"host": one.host, "name": one.name, **({"job": one.job, "pod": one.pod} if one.pod else {})}
        for one in _targets(live_run) if not one.page
    ]


@routes.get("/components/metrics")
@returns(media_type=TEXT_TYPE)
def all_metrics(live_run: LiveRun) -> HttpReply:
    """Returns the metrics of all running components in Prometheus' text format."""
    pages = ((one.labels, one.read()) for one in _targets(live_run) if one.read is not None)
    return HttpReply(joined(pages).encode(), TEXT_TYPE)


@routes.get("/components/{host}/{name}/metrics")
@returns(media_type=TEXT_TYPE)
def metrics(host: str, name: str, live_run: LiveRun, page: Literal["", "cadvisor"] = "") -> HttpReply:
    """Returns one component's metrics in Prometheus' text format.

    `host`: The component's host, from GET /api/components.
    `name`: The component's name.
    `page`: "cadvisor" selects the metrics of a kubelet's containers.
    404: No such component is serving metrics.
    """
    for one in _targets(live_run):
        if (one.host, one.name, one.page) == (host, name, page) and one.read is not None:
            return HttpReply(one.read().encode(), TEXT_TYPE)
    raise Refusal(404, localized(
        "no component named '{name}' is serving metrics on '{host}'", name=name, host=host,
    ), "name")
