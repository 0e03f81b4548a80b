"""Changes the heartbeat interval and the election timeout of etcd members while they run.

A real etcd needs a restart for this. Here running members use the new settings at once, and members that start later
start with them. Settings that a real etcd would reject are accepted, to show their effect; `TimingRecord` warns about
them.
"""

from collections.abc import Mapping
from typing import Any

from orrery.cluster import Cluster
from orrery.etcd.member import EtcdMember
from orrery.kernel import MILLISECOND, localized
from orrery.raft.timing import RaftTiming


class RaftTimingControl:
    """Handles the action "raft-timing" of one run."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._kernel = cluster.kernel
        self._kernel.inbox.handle("raft-timing", self._perform)

    def change(self, heartbeat_ms: int, election_ms: int, component: str | None = None) -> int:
        """Changes the timing of one member or of all; returns the flow. Raises ValueError with a sentence."""
        payload = {"heartbeat_ms": heartbeat_ms, "election_ms": election_ms, "component": component}
        return int(self._kernel.inbox.take("raft-timing", payload))

    def _perform(self, payload: Mapping[str, Any]) -> int:
        heartbeat_ms, election_ms, component = payload["heartbeat_ms"], payload["election_ms"], payload["component"]
        members = [process.id for process in self._cluster.processes if process.name == "etcd"]
        chosen = members if component is None else [member for member in members if member == component]
        if not chosen:
            raise ValueError(localized("there is no etcd member '{member}'", member=component or ""))
        if min(heartbeat_ms, election_ms) <= 0:
            raise ValueError(localized("heartbeat and election timeout must be greater than 0"))
        flow = self._kernel.trace.start_flow(
            kind="other",
            subject=component or "etcd",
            source="outside",
            title=localized(
                "set heartbeat to {heartbeat} ms, election timeout to {election} ms",
                heartbeat=heartbeat_ms, election=election_ms,
            ),
        )
        timing = RaftTiming(heartbeat_ms * MILLISECOND, election_ms * MILLISECOND)
        for member in chosen:
            self._cluster.etcd_timings[member] = timing
            part = self._cluster.parts.get(member)
            if isinstance(part, EtcdMember) and self._kernel.process(member).state == "running":
                part.set_timing(timing)
        return flow
