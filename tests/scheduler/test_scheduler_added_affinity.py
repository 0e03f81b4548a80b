"""A profile's own node affinity, added to that of every Pod (NodeAffinityArgs.addedAffinity).

Source: the documentation page "Assigning Pods to Nodes", Node affinity per scheduling profile.
"""

from typing import Any

import pytest
from equivalence import Chance, differences
from scheduler_objects import a_node, a_pod

from orrery.scheduler.changes import node_change
from orrery.scheduler.columns.engine import Engine
from orrery.scheduler.cycle import decide
from orrery.scheduler.decision import Decision
from orrery.scheduler.framework import Framework
from orrery.scheduler.plugins.node_affinity import NodeAffinity
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo


def required(*terms: dict[str, Any]) -> dict[str, Any]:
    return {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": list(terms)}}


def label_in(key: str, *values: str) -> dict[str, Any]:
    return {"matchExpressions": [{"key": key, "operator": "In", "values": list(values)}]}


def preferred(weight: int, term: dict[str, Any]) -> dict[str, Any]:
    return {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": weight, "preference": term}]}


NODES = [
    a_node("foo-ssd", labels={"pool": "foo", "disk": "ssd"}),
    a_node("foo-hdd", labels={"pool": "foo", "disk": "hdd"}),
    a_node("bar-ssd", labels={"pool": "bar", "disk": "ssd"}),
]
ADDED = required(label_in("pool", "foo")) | preferred(10, label_in("disk", "ssd"))


def decided(added: dict[str, Any], **spec: Any) -> Decision:
    cache = Cache()
    for node in NODES:
        cache.set_node(node)
    framework, pod = Framework([NodeAffinity(added_affinity=added)]), PodInfo(a_pod(**spec))
    snapshot = cache.snapshot()
    decision = decide(pod, snapshot, framework, Chance(1), percentage=100).decision
    columns = Engine(least_nodes=0).decide(pod, snapshot, framework, Chance(1), percentage=100).decision
    assert not differences(decision, columns)
    return decision


def test_required_added_affinity_restricts_every_pod_and_the_message_says_so() -> None:
    decision = decided(ADDED)
    refused = {node.node: node.filters[-1].reasons for node in decision.nodes if node.total is None}
    assert refused == {"bar-ssd": ("node(s) didn't match scheduler-enforced node affinity",)}
    assert decision.selected == "foo-ssd"


def test_preferred_added_affinity_is_added_to_the_pods_own_preferences() -> None:
    own = preferred(30, label_in("disk", "hdd"))
    decision = decided(ADDED, affinity={"nodeAffinity": own})
    raw = {node.node: node.scores[0].raw for node in decision.nodes if node.scores}
    assert raw == {"foo-ssd": 10, "foo-hdd": 30}
    assert decision.selected == "foo-hdd"


def test_added_affinity_and_the_pods_own_must_both_match() -> None:
    decision = decided(ADDED, nodeSelector={"disk": "nvme"})
    assert decision.message.startswith(
        "0/3 nodes are available: 1 node(s) didn't match scheduler-enforced node affinity, "
        "2 node(s) didn't match Pod's node affinity/selector."
    )
    ways = {node.node: [each.kind for each in node.remedies] for node in decision.nodes}
    assert ways == {"foo-ssd": ["label"], "foo-hdd": ["label"], "bar-ssd": ["label", "label"]}


def test_if_no_label_would_help_the_fix_is_to_change_the_added_affinity() -> None:
    named = required({"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["elsewhere"]}]})
    decision = decided(named)
    assert {each.kind for node in decision.nodes for each in node.remedies} == {"allow-by-scheduler"}


@pytest.mark.parametrize(("label", "woken"), [("foo", True), ("bar", False)])
def test_a_node_update_requeues_the_pod_only_if_both_affinities_match(label: str, woken: bool) -> None:
    plugin, pod = NodeAffinity(added_affinity=ADDED), PodInfo(a_pod(nodeSelector={"disk": "ssd"}))
    before, after = a_node("n", labels={"disk": "ssd"}), a_node("n", labels={"disk": "ssd", "pool": label})
    (hint,) = plugin.hints()
    assert hint.answers(pod, node_change(before, after)) is woken
