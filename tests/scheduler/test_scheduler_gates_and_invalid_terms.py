"""Tolerations that compare numbers count only behind their gate; values that no label can have match nothing."""

from typing import Any

import pytest
from scheduler_objects import a_node, a_pod, a_snapshot, scores, taint, verdicts

from orrery.machinery.selectors import node_selector
from orrery.machinery.workloads.tolerations import COMPARISON_GATE
from orrery.scheduler import SchedulerConfig
from orrery.scheduler.framework import Code, Status
from orrery.scheduler.plugins.node_affinity import NodeAffinity
from orrery.scheduler.state.nodeinfo import PodInfo

ABOVE = [{"key": "level", "operator": "Gt", "value": "900"}]
INVALID = {"matchExpressions": [{"key": "disk", "operator": "NotIn", "values": ["not valid"]}]}


def plugin(name: str, is_on: bool) -> Any:
    [framework] = SchedulerConfig(feature_gates=frozenset([COMPARISON_GATE] if is_on else [])).frameworks()
    return next(each for each in framework.plugins if each.name == name)


@pytest.mark.parametrize("is_on", [False, True])
def test_the_filter_and_the_score_compare_only_behind_the_gate(is_on: bool) -> None:
    taints = [taint("level", "NoSchedule", "950"), taint("level", "PreferNoSchedule", "950")]
    pod, snapshot = a_pod(tolerations=ABOVE), a_snapshot([a_node("n", taints=taints)])
    [status] = verdicts(plugin("TaintToleration", is_on), pod, snapshot)
    assert (status.code is Code.SUCCESS) is is_on
    assert scores(plugin("TaintToleration", is_on), pod, snapshot)[0] == [0 if is_on else 1]


@pytest.mark.parametrize("is_on", [False, True])
def test_spreading_counts_a_tainted_zone_only_behind_the_gate(is_on: bool) -> None:
    nodes = [a_node("a", labels={"zone": "a"}), a_node("b", labels={"zone": "b"}, taints=[taint("level", value="950")])]
    rule = {
        "topologyKey": "zone", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", "nodeTaintsPolicy": "Honor",
        "labelSelector": {"matchLabels": {"app": "web"}},
    }
    pod = a_pod(tolerations=ABOVE, topologySpreadConstraints=[rule])
    pod["metadata"]["labels"] = {"app": "web"}
    placed = {"metadata": {"name": "first", "labels": {"app": "web"}}, "spec": {"nodeName": "a"}}
    in_a = verdicts(plugin("PodTopologySpread", is_on), pod, a_snapshot(nodes, [placed]))[0]
    assert (in_a.code is Code.SUCCESS) is not is_on


def test_kubelets_and_daemon_sets_match_no_node_with_an_invalid_value() -> None:
    assert not node_selector({"nodeSelectorTerms": [INVALID]}).matches({"disk": "ssd"}, "n")


def test_a_preference_with_an_invalid_value_fails_the_scoring() -> None:
    preferred = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "preference": INVALID}]}
    snapshot = a_snapshot([a_node("a"), a_node("b")])
    status = NodeAffinity().pre_score(PodInfo(a_pod(affinity={"nodeAffinity": preferred})), snapshot, snapshot.nodes)
    assert isinstance(status, Status) and status.code is Code.ERROR and 'Invalid value: "not valid"' in status.message
