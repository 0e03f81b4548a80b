"""The metrics of the cluster's components, for a Prometheus outside the simulation."""

from typing import Literal, Protocol, runtime_checkable

from orrery.etcd import EtcdMember
from orrery.host.live_run import LiveRun
from orrery.host.refusals import HttpReply, Refusal
from orrery.host.routes import Routes
from orrery.kernel import localized
from orrery.machinery.metrics import TEXT_TYPE
from orrery.node import Kubelet

routes = Routes()


class MetricsPage(Protocol):
    """The metrics of one process."""

    def text(self) -> str: ...


@runtime_checkable
class Measured(Protocol):
    """A component with metrics."""

    metrics: MetricsPage


@routes.get("/components")
def components(live_run: LiveRun) -> list[dict[str, str]]:
    """Every process that has metrics, whether it runs or not."""
    parts = live_run.cluster.parts
    return [
        {"host": host, "name": name} for key in parts if isinstance(parts[key], Measured)
        for host, _, name in [key.partition("/")]
    ]


@routes.get("/components/{host}/{name}/metrics")
def metrics(host: str, name: str, live_run: LiveRun, page: Literal["", "cadvisor"] = "") -> HttpReply:
    """The page ``/metrics`` of a component, or ``/metrics/cadvisor`` of a kubelet."""
    machine = live_run.kernel.hosts.get(host)
    process = machine.processes.get(name) if machine is not None else None
    part = live_run.cluster.parts.get(f"{host}/{name}")
    is_up = process is not None and process.state == "running" and (not isinstance(part, EtcdMember) or part.is_up)
    if is_up and page and isinstance(part, Kubelet):
        return HttpReply(part.container_metrics().encode(), TEXT_TYPE)
    if is_up and not page and isinstance(part, Measured):
        return HttpReply(part.metrics.text().encode(), TEXT_TYPE)
    raise Refusal(404, localized(
        "no component with metrics runs as '{name}' on '{host}'",
        "{host}에서 실행 중이며 메트릭을 제공하는 {name} 컴포넌트가 없습니다.", name=name, host=host,
    ), "name")
