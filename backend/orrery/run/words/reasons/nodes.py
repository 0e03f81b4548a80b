"""The reasons of the node lifecycle and taint eviction controllers, and of leader elections."""

from orrery.client import election_reasons
from orrery.controllers.nodes import reasons
from orrery.kernel import localized
from orrery.run.words.names import cut
from orrery.run.words.reasons.parts import clock


def of_node(reason: reasons.NodeReason, name: str) -> str:
    match reason:
        case reasons.HeartbeatAwaited(grace_s) if not name:
            return localized("no heartbeat had arrived for {seconds} s", seconds=grace_s)
        case reasons.HeartbeatAwaited(grace_s, _, due_ns):
            return localized(
                "the node controller waits {seconds} s for a heartbeat, so it marks {name} NotReady only at {time}",
                seconds=grace_s, name=name, time=clock(due_ns),
            )
        case reasons.TaintInTurn(period_s):
            return localized(
                "the node controller starts evictions on only one node of a zone every {seconds} s", seconds=period_s,
            )
        case reasons.EvictionsStopped(is_everywhere=True):
            return localized(
                "no node is Ready, so the node controller suspects the network and evicts nothing (full disruption)",
            )
        case reasons.EvictionsStopped(zone, not_ready, nodes):
            return localized(
                "{count} of {nodes} nodes{where} are NotReady, so the node controller suspects the network and starts "
                "no further evictions (partial disruption)",
                count=not_ready,
                nodes=nodes,
                where=localized(" in {zone}", zone=cut(zone)) if zone else "",
            )
        case reasons.TaintTolerated(node, taint):
            return localized(
                "{name} is never evicted from {node}, because it tolerates the taint {taint} without a time limit",
                name=name, node=node, taint=_taint(taint),
            )
        case reasons.EvictionAwaited(node, taint, seconds, _, due_ns):
            return localized(
                "{name} is not evicted from {node} until {time}, because it tolerates the taint {taint} for {seconds} "
                "s",
                name=name, node=node, time=clock(due_ns), taint=_taint(taint), seconds=seconds,
            )
        case reasons.TolerationOver(node, taint, 0):
            return localized(
                "it did not tolerate the NoExecute taint {taint} on {node}", node=node, taint=_taint(taint),
            )
        case reasons.TolerationOver(node, taint, seconds):
            return localized(
                "it tolerated the taint {taint} on {node} for only {seconds} s",
                node=node, taint=_taint(taint),
                seconds=seconds,
            )


def restarted_timer(reason: reasons.EvictionAwaited) -> str:
    """Says why an eviction comes later than the taint's age suggests."""
    return localized(
        "the timer lives in the leading controller manager's memory, so the new leader started the {seconds} s again",
        seconds=reason.toleration_s,
    )


def tainted_earlier(nodes: str) -> str:
    """Says why the Pods of some nodes are evicted although evictions have stopped."""
    return localized(
        "the controller had tainted {nodes} before it stopped, so the Pods there are still evicted", nodes=nodes,
    )


def _taint(key: str) -> str:
    return cut(key.removeprefix("node.kubernetes.io/"))


def of_election(reason: election_reasons.ElectionReason, name: str) -> str:
    match reason:
        case election_reasons.LeaseHeld(holder, duration_s):
            return localized(
                "the instance on {holder} leads, because it keeps renewing the Lease, and the others stand by until it "
                "stops for {seconds} s",
                holder=holder, seconds=duration_s,
            )
        case election_reasons.LeaseExpiring(holder, duration_s, due_ns):
            return localized(
                "the leader on {holder} has stopped renewing its Lease, and a standby waits {seconds} s, until {time}, "
                "before it takes over",
                holder=holder, seconds=duration_s, time=clock(due_ns),
            )
        case election_reasons.LeaseUnreachable(True):
            return localized("the leader cannot renew its Lease, and exits unless it succeeds soon")
        case election_reasons.LeaseUnreachable():
            return localized("a candidate cannot read or write the Lease, so it cannot take over")
