"""Clusters of one to seven etcd members that lose one member after the other, simulated on request."""

from orrery.etcd.experiments.group import SIZES
from orrery.etcd.experiments.member_losses import LossExperiment, LossResult
from orrery.kernel import MILLISECOND
from orrery.records.consensus import ClusterLosses, LossMoment
from orrery.runner.api.routes import Routes

STEP_NS = 200 * MILLISECOND


routes = Routes()


@routes.get("/raft/losses")
def losses() -> list[ClusterLosses]:
    """Returns how many failures an etcd cluster of each size survives.

    503: Too many requests are waiting.
    """
    known = []
    for members in SIZES:
        losing = LossExperiment(members)
        while losing.step(STEP_NS):
            pass
        known.append(_view(losing.result()))
    return known


def _view(seen: LossResult) -> ClusterLosses:
    return ClusterLosses(
        members=seen.members, needed=seen.members // 2 + 1, borne=seen.borne, losses_ns=seen.losses_ns,
        writes_ns=seen.writes_ns, until_ns=seen.until_ns,
        moments=tuple(LossMoment.model_validate({"at_ns": each.at_ns, "roles": each.roles}) for each in seen.moments),
    )
