"""NetworkPolicies: which new connections of Pods are allowed.

``rules`` decides about one connection (pure functions), and says why. ``kindnetd`` is the network plugin's process on
each node; the node's kernel asks it about the first packet of each connection, as kind's network plugin does with
nfqueue. ``explaining`` puts a decision into words. """

from orrery.node.policies.explaining import explain, explained
from orrery.node.policies.kindnetd import KINDNET_POLICY, Kindnetd
from orrery.node.policies.rules import (
    Direction,
    IsolationPolicy,
    NewConnection,
    PolicyDecision,
    PolicyPeer,
    decide,
    parse_policy,
)

__all__ = [
    "KINDNET_POLICY", "Direction", "IsolationPolicy", "Kindnetd", "NewConnection", "PolicyDecision", "PolicyPeer",
    "decide", "explain", "explained", "parse_policy",
]
