"""Which nodes get and lose the Pods of a DaemonSet, in a rolling update too, and how failed Pods are replaced."""

from typing import Any

import kube
import pytest
from memory_lab import at, at_ns
from sync_lab import SyncLab, deleting, node, pod

from orrery.controllers.workloads import daemonset_plan as plan
from orrery.controllers.workloads.daemonset import DaemonSetController
from orrery.machinery.objects import Document, name_of
from orrery.machinery.resources import CONTROLLERREVISIONS, DAEMONSETS, NODES, PODS

STATES = {"r": "ready", "u": "unready", "d": "deleting", "f": "Failed"}
TAINTS = {"!": [{"key": "t", "effect": "NoSchedule"}], "x": [{"key": "t", "effect": "NoExecute"}]}
SURGE = {"maxSurge": 1, "maxUnavailable": 0}


def daemon_set(rolling: Document | None = None, **spec: Any) -> Document:
    spec = {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": rolling or {}}, **spec}
    return kube.workload("DaemonSet", "web", **spec)


def cluster(text: str) -> tuple[list[Document], Any]:
    """A word for each node: its taint, and a letter for each Pod, the oldest first; capitals for the new template."""
    words = text.split()
    nodes = [node(str(number), taints=TAINTS.get(word[0], [])) for number, word in enumerate(words)]
    return nodes, plan.by_node([
        pod(f"{number}{letter}{place}", STATES[letter.lower()], node=str(number), metadata={
            "labels": {plan.HASH: "new" if letter.isupper() else "old"}, "creationTimestamp": at(place),
        })
        for number, word in enumerate(words) for place, letter in reversed([*enumerate(word.lstrip("!x-"))])
    ])


def written(steps: plan.DaemonSetSteps) -> str:
    deleted = [*steps.delete, *(each for each, _ in steps.ended)]
    return " ".join(sorted([*(f"+{name}" for name in steps.create), *(f"-{name_of(each)}" for each in deleted)]))


@pytest.mark.parametrize(("text", "plain", "surging"), [
    ("- ! x", "+0", "+0"), ("R !R xR xD", "-2R0", "-2R0"), ("RR", "-0R1", "-0R1"), ("rrr", "-0r1 -0r2", "-0r1 -0r2"),
    ("rR", "-0R1", "-0r0"), ("rU", "-0U1", ""), ("uU", "-0U1", "-0u0"), ("rUR", "-0R2 -0U1", "-0R2"),
    ("ruU", "-0U2 -0u1", "-0u1"), ("D", "", "+0"), ("!D", "", ""), ("F", "-0F0", "+0 -0F0"), ("r", "", ""),
])
def test_each_matching_node_keeps_its_oldest_pod_and_during_a_surge_one_of_each_template(
    text: str, plain: str, surging: str
) -> None:
    for wanted, rolling in ((plain, {}), (surging, SURGE), (surging, {"maxSurge": "1%"})):
        assert written(plan.steps(daemon_set(rolling), *cluster(text), "new", at_ns(0))) == wanted


@pytest.mark.parametrize(("text", "rolling", "wanted"), [
    ("r r r", {}, "-0r0"), ("R r r", {}, "-1r0"), ("U r r", {}, ""), ("- r", {}, ""), ("d r", {}, ""),
    ("r u u", {}, "-1u0 -2u0"),
    ("r r r", {"maxUnavailable": "34%"}, "-0r0 -1r0"), ("r r", {"maxUnavailable": 0}, "-0r0"), ("rr r", {}, ""),
    ("RR r", {}, ""),
    *((f"{busy} r r", {"maxUnavailable": 2}, "-1r0") for busy in ("U", "-", "rR", "RR", "rr")),
    ("u r r", {"maxUnavailable": 2}, "-0u0 -1r0"), ("U U r r r", {}, ""),
    ("r r", SURGE, "+0"), ("rU r", SURGE, ""), ("rR r", SURGE, "+1 -0r0"), ("u u r", SURGE, "+0 +1 +2"),
    ("U r", SURGE, "+1"),
    ("rU r r", {"maxSurge": 2}, "+1"), ("r r r", {"maxSurge": "34%"}, "+0 +1"), ("!u R", SURGE, "-0u0"),
    ("!r R", SURGE, "-0r0"), ("!r !r U", SURGE, "-0r0"), ("!r U", SURGE, ""), ("!r !r U U U", SURGE, ""),
    ("RR r", SURGE, ""),
])
def test_a_rolling_update_keeps_within_max_unavailable_or_max_surge(text: str, rolling: Document, wanted: str) -> None:
    assert written(plan.rolling_steps(daemon_set(rolling), *cluster(text), "new", at_ns(0))) == wanted


def test_the_status_counts_the_oldest_pod_of_each_node() -> None:
    wanted = daemon_set(metadata={"generation": 4}, status={"collisionCount": 2, "numberReady": 9})
    assert plan.status_of(wanted, *cluster("R rU U - !R ! x"), "new", at_ns(0)) == {
        "currentNumberScheduled": 3, "numberMisscheduled": 1, "desiredNumberScheduled": 4, "numberReady": 2,
        "observedGeneration": 4, "updatedNumberScheduled": 2, "numberAvailable": 2, "numberUnavailable": 2,
        "collisionCount": 2,
    }


@pytest.mark.parametrize(("generation", "labels", "is_updated"), [
    (None, {plan.HASH: "new"}, True), (None, {}, False), ("2", {plan.GENERATION_LABEL: "2"}, True),
    ("2", {plan.GENERATION_LABEL: "1"}, False), ("2", {plan.GENERATION_LABEL: "3"}, False),
])
def test_a_pod_is_up_to_date_by_its_hash_or_its_generation(generation: Any, labels: Document, is_updated: bool) -> None:
    wanted = daemon_set(metadata={"annotations": {plan.GENERATION: generation} if generation else {}})
    assert plan.is_updated(wanted, pod("a", metadata={"labels": labels}), "new") == is_updated


@pytest.mark.parametrize(("spec", "fits"), [
    ({"nodeName": "n1"}, True), ({"nodeName": "n2"}, False), ({"nodeSelector": {"a": "b"}}, True),
    ({"nodeSelector": {"a": "c"}}, False),
    *(({"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [
        {"matchExpressions": [{"key": key, "operator": "Exists"}]},
    ]}}}}, key == "a") for key in "az"),
])
def test_a_pod_may_neither_come_nor_stay_where_its_template_does_not_fit(spec: Document, fits: bool) -> None:
    assert plan.NodeMatcher(daemon_set(template={"spec": spec})).judge(node(labels={"a": "b"})) == (fits, fits)


def test_a_time_limit_of_a_toleration_that_daemons_need_is_dropped() -> None:
    own = {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute"}
    assert plan.tolerations(
        {"tolerations": [{**own, "tolerationSeconds": 5}]}
    ) == plan.tolerations({"tolerations": [own]})
    assert len(plan.tolerations({"hostNetwork": True})) == len(plan.tolerations({})) + 1


def test_pods_follow_nodes_and_only_unscheduled_ones_go_with_their_node() -> None:
    lab = SyncLab(DaemonSetController, daemon_set(), node(), node("n2"), node("n3", taints=TAINTS["!"]))
    first, second = lab.all(PODS)
    lab.start_pods(name_of(first))
    lab.writes()
    lab.put(node(taints=TAINTS["!"]))
    assert lab.writes() == []
    lab.put(node("n3"))
    assert lab.writes("pods") == ["create pods/web-"] and lab.status(DAEMONSETS)["numberMisscheduled"] == 1
    lab.put(node())
    assert lab.status(DAEMONSETS)["numberMisscheduled"] == 0
    lab.remove(NODES, "n1", "n2")
    assert lab.writes("pods") == [f"delete pods/{name_of(second)}"]
    assert [actions for _, _, actions in lab.reports()[1:]] == [["create 2"], ["create 1"], ["delete 1"]]


def test_a_failed_pod_is_replaced_later_each_time_and_a_succeeded_one_at_once() -> None:
    lab = SyncLab(DaemonSetController, daemon_set(), node())

    def replaced_after(phase: str = "Failed") -> int:
        (name,), begin_s = lab.names(PODS), lab.now_s
        lab.change(PODS, name, {"status": {"phase": phase}})
        while lab.names(PODS) in ([name], []):
            lab.run(0.2)
        return int(lab.times("delete")[-1] - begin_s + 0.3)

    assert [replaced_after() for _ in range(5)] == [0, 1, 2, 4, 8] and replaced_after("Succeeded") == 0
    assert [replaced_after() for _ in range(8)][-3:] == [512, 900, 900]
    lab.run(1790)
    assert [replaced_after(), replaced_after()] == [0, 900]
    lab.run(1810)
    assert [replaced_after(), replaced_after()] == [0, 1] and "SucceededDaemonPod" in lab.events()


def test_pods_become_available_without_any_other_change_and_a_deleted_set_does_nothing() -> None:
    lab = SyncLab(DaemonSetController, daemon_set(minReadySeconds=10), node())
    lab.start_pods()
    lab.run_to(11)
    assert lab.times("update daemonsets")[-1] == 10 and lab.status(DAEMONSETS)["numberAvailable"] == 1
    assert SyncLab(DaemonSetController, deleting(daemon_set()), node()).writes() == []


@pytest.mark.parametrize(
    ("limit", "kept"), [({}, 11), ({"revisionHistoryLimit": 2}, 3), ({"revisionHistoryLimit": 0}, 2)]
)
def test_revisions_in_use_stay_and_count_towards_the_history_limit(limit: Document, kept: int) -> None:
    lab = SyncLab(DaemonSetController, daemon_set(updateStrategy={"type": "OnDelete"}, **limit), node())
    for number in range(12):
        lab.change(DAEMONSETS, "web", {"spec": {"template": kube.template(kube.container(image=f"v{number}"))}})
    assert [each["revision"] for each in lab.all(CONTROLLERREVISIONS)] == [1, *range(15 - kept, 14)]
    assert lab.writes("pods") == ["create pods/web-"]


def test_a_failed_creation_is_tried_again_after_the_status_is_written() -> None:
    lab = SyncLab(DaemonSetController, daemon_set(), node(), failing="create pods")
    assert lab.status(DAEMONSETS)["numberUnavailable"] == 1
    lab.api.failures.clear()
    lab.run(1)
    assert len(lab.all(PODS)) == 1
