"""All rules, the most specific first."""

from __future__ import annotations

from itertools import islice

from orrery.scheduler.causes import creation, labels, neighbours, rollout, room, storage, taints
from orrery.scheduler.causes.diagnosis import Diagnosis
from orrery.scheduler.causes.inquiry import Inquiry

MAX_OF_A_RULE = 3
RULES = (
    creation.refusals, creation.unknown_scheduler, creation.gates, rollout.old_replicas, rollout.terminating_pods,
    labels.missing_labels, labels.missing_topology, taints.wrong_tolerations, storage.missing_claims,
    storage.unbound_claims, storage.distant_volumes, neighbours.missing_neighbours, neighbours.anti_affinity,
    neighbours.host_ports, neighbours.uneven_spread, room.lack_of_room, room.hidden_requests, taints.closed_nodes,
)


def diagnose(inquiry: Inquiry) -> list[Diagnosis]:
    """What the rules find. A cycle that failed says why in its message."""
    if inquiry.decision.failed:
        return []
    return [each for rule in RULES for each in islice(rule(inquiry), MAX_OF_A_RULE)]
