"""The etcd members' heartbeat and election timeout, set while they run."""

from orrery.records.actions import Accepted, TimingRequest
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun

routes = Routes()


@routes.post("/raft/timing")
def timing(request: TimingRequest, live_run: LiveRun) -> Accepted:
    """Sets the heartbeat interval and the election timeout of one etcd member, or of all."""
    flow = live_run.raft_timing.change(request.heartbeat_ms, request.election_ms, request.component)
    live_run.poke()
    return Accepted(flow=flow)
