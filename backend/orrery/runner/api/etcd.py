"""etcd's members: adding a machine, and the metrics of each member."""

from orrery.etcd.member import EtcdMember
from orrery.kernel import localized
from orrery.records.actions import Joined
from orrery.runner.api.routes import Routes
from orrery.runner.contents import returns
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import TEXT, HttpReply, Refusal

routes = Routes()


@routes.post("/etcd/join")
def join(live_run: LiveRun) -> Joined:
    """Starts a machine with an etcd member that can join the cluster."""
    flow, host = live_run.etcd_hosts.add()
    live_run.poke()
    return Joined(flow=flow, host=host)


@routes.get("/etcd/{host}/metrics")
@returns(media_type=TEXT)
def metrics(host: str, live_run: LiveRun) -> HttpReply:
    """Returns an etcd member's metrics in Prometheus' text format.

    `host`: The member's host, such as "cp-1".
    404: No etcd member is running on that host.
    """
    process = live_run.kernel.hosts[host].processes.get("etcd") if host in live_run.kernel.hosts else None
    part = live_run.cluster.parts.get(f"{host}/etcd")
    if process is None or process.state != "running" or not isinstance(part, EtcdMember) or not part.is_up:
        raise Refusal(
            404,
            localized("no etcd member is running on '{host}'", host=host),
            "host",
        )
    return HttpReply(part.metrics.text().encode(), TEXT)
