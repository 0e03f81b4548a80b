"""ReplicationControllers."""

from __future__ import annotations

from orrery.machinery.resources import REPLICATIONCONTROLLERS
from orrery.terminal.kinds import replicasets
from orrery.terminal.kinds.deployments import ready_summary
from orrery.terminal.kinds.display import Display

DISPLAY = Display(
    REPLICATIONCONTROLLERS, describe=replicasets.describe, status_rows=replicasets.status_rows, summary=ready_summary,
    controllers=("replication",),
)
