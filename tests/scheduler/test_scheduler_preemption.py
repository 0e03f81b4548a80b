"""Which Pods are preempted: each rule of the documentation page "Pod Priority and Preemption", and the criteria of
kube-scheduler's ``pickOneNodeForPreemption``."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from scheduler_objects import FirstOf, a_node, a_pod, a_snapshot, taint

from orrery.kernel import Kernel
from orrery.scheduler.cycle import decide, schedule
from orrery.scheduler.decision import Decision, Preemption
from orrery.scheduler.framework import Framework
from orrery.scheduler.nominator import Nominator
from orrery.scheduler.plugins import PLUGINS, default_framework
from orrery.scheduler.plugins.default_preemption import DefaultPreemption
from orrery.scheduler.preemption.victims import BY_SCHEDULER, CRITERIA
from orrery.scheduler.release import Release
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo

Object = dict[str, Any]


def low(name: str, node: str, cpu: str = "1", priority: int = 0, *, started: int = 0, **more: Any) -> Object:
    """A Pod on the node, started this many minutes past the hour."""
    pod = a_pod(name, cpu, node=node, priority=priority, **more)
    pod["status"] = {"phase": "Running", "startTime": f"2026-01-01T00:{started:02}:00Z"}
    return pod


def high(cpu: str = "1", priority: int = 100, **more: Any) -> Object:
    return a_pod("vip", cpu, priority=priority, **more)


def leaving(pod: Object, reason: str = BY_SCHEDULER) -> Object:
    """The Pod while it is terminating."""
    condition = {"type": "DisruptionTarget", "status": "True", "reason": reason}
    return pod | {
        "metadata": pod["metadata"] | {"deletionTimestamp": "2026-01-01T01:00:00Z"},
        "status": pod["status"] | {"conditions": [condition]},
    }


def budget(allowed: int, labels: dict[str, str], disrupted: tuple[str, ...] = (), namespace: str = "default") -> Object:
    return {
        "metadata": {"name": "keep", "namespace": namespace}, "spec": {"selector": {"matchLabels": labels}},
        "status": {"disruptionsAllowed": allowed, "disruptedPods": dict.fromkeys(disrupted, "2026-01-01T00:00:00Z")},
    }


def tried(
    pod: Object, nodes: list[Object], pods: list[Object], *, budgets: tuple[Object, ...] = (),
    nominated: dict[str, tuple[Object, ...]] | None = None, framework: Framework | None = None, chance: Any = None,
) -> Decision:
    waiting = {node: tuple(PodInfo(each) for each in those) for node, those in (nominated or {}).items()}
    snapshot = replace(a_snapshot(nodes, pods), budgets=budgets, nominated=waiting)
    return schedule(PodInfo(pod), snapshot, framework or default_framework(), chance or FirstOf())


def preempted(*args: Any, **more: Any) -> Preemption:
    decision = tried(*args, **more)
    assert decision.selected is None and decision.preemption is not None, decision.message
    assert decision.nominated == decision.preemption.node
    return decision.preemption


def names(pods: Any) -> list[str]:
    return [victim.pod.removeprefix("default/") for victim in pods]


# -- victims


def test_pods_of_lower_priority_are_preempted() -> None:
    found = preempted(high("2"), [a_node("a", "2")], [low("x", "a", "1"), low("y", "a", "1")])
    assert (found.node, sorted(names(found.victims))) == ("a", ["x", "y"])


@pytest.mark.parametrize(
    ("release", "said"),
    [((1, 37), " preemption: found a potential placement for pod on node a, preempting 2 victims"), ((1, 36), "")],
)
def test_newer_releases_name_the_node_and_the_number_of_victims(release: Release, said: str) -> None:
    framework = default_framework()
    framework.as_of(release)
    decision = tried(high("2"), [a_node("a", "2")], [low("x", "a", "1"), low("y", "a", "1")], framework=framework)
    assert decision.message == f"0/1 nodes are available: 1 Insufficient cpu.{said}"


@pytest.mark.parametrize("priority", [100, 101])
def test_pods_of_equal_or_higher_priority_are_not_preempted(priority: int) -> None:
    decision = tried(high("2"), [a_node("a", "2")], [low("x", "a", "2", priority)])
    assert decision.preemption is None
    assert decision.message == (
        "0/1 nodes are available: 1 Insufficient cpu. "
        "preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod."
    )


def test_only_as_many_pods_as_needed_are_evicted_lowest_priority_first() -> None:
    pods = [low("x", "a", "1", 10), low("y", "a", "1", 5), low("z", "a", "1", 7)]
    found = preempted(high("2"), [a_node("a", "3")], pods)
    assert names(found.victims) == ["z", "y"] and names(found.reprieved) == ["x"]


def test_among_equal_priorities_the_newest_pods_are_evicted() -> None:
    pods = [low("old", "a", "1", started=1), low("young", "a", "1", started=9), low("older", "a", "1", started=0)]
    found = preempted(high("1"), [a_node("a", "3")], pods)
    assert names(found.victims) == ["young"]


def test_a_small_pod_can_stay_although_a_larger_one_of_higher_priority_is_evicted() -> None:
    pods = [low("large", "a", "2", 10), low("small", "a", "1", 1)]
    found = preempted(high("2"), [a_node("a", "3")], pods)
    assert names(found.victims) == ["large"] and names(found.reprieved) == ["small"]


def test_no_pod_is_evicted_if_evicting_all_would_not_help() -> None:
    nodes = [a_node("a", "2"), a_node("b", taints=[taint("dedicated")])]
    decision = tried(high("2"), nodes, [low("x", "a", "1"), low("stays", "a", "1", 100)])
    assert decision.preemption is None and decision.nominated == ""
    assert decision.message.endswith(
        "preemption: 0/2 nodes are available: 1 Insufficient cpu, 1 Preemption is not helpful for scheduling."
    )


def test_a_node_that_preemption_cannot_help_is_no_candidate() -> None:
    nodes = [a_node("a", "2", taints=[taint("dedicated")]), a_node("b", "2")]
    found = preempted(high("2"), nodes, [low("x", "a", "2"), low("y", "b", "2", 50)])
    assert found.node == "b" and not found.candidates


def test_a_pod_with_preemption_policy_never_evicts_no_pod() -> None:
    decision = tried(high("2", preemptionPolicy="Never"), [a_node("a", "2")], [low("x", "a", "2")])
    assert decision.preemption is None
    assert decision.message == (
        "0/1 nodes are available: 1 Insufficient cpu. "
        "preemption: not eligible due to preemptionPolicy=Never."
    )


def test_pods_of_lower_priority_are_evicted_to_satisfy_anti_affinity() -> None:
    far = {"labelSelector": {"matchLabels": {"app": "noisy"}}, "topologyKey": "kubernetes.io/hostname"}
    vip = high(affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [far]}})
    pods = [low("loud", "a", labels={"app": "noisy"}), low("quiet", "a")]
    found = preempted(vip, [a_node("a", "4")], pods)
    assert names(found.victims) == ["loud"] and names(found.reprieved) == ["quiet"]


def test_pods_are_evicted_to_free_a_host_port() -> None:
    def on_port(pod: Object) -> Object:
        pod["spec"]["containers"][0]["ports"] = [{"containerPort": 80, "hostPort": 80}]
        return pod

    found = preempted(on_port(high()), [a_node("a")], [on_port(low("x", "a")), low("y", "a")])
    assert names(found.victims) == ["x"]


# -- PodDisruptionBudgets


def test_pods_without_a_disruption_budget_are_evicted_first() -> None:
    pods = [low("kept", "a", "1", labels={"app": "db"}), low("free", "a", "1", 50)]
    found = preempted(high("1"), [a_node("a", "2")], pods, budgets=(budget(0, {"app": "db"}),))
    assert names(found.victims) == ["free"] and found.budget_violations == 0


def test_a_disruption_budget_is_violated_if_there_is_no_other_way() -> None:
    pods = [low("kept", "a", "2", labels={"app": "db"})]
    found = preempted(high("2"), [a_node("a", "2")], pods, budgets=(budget(0, {"app": "db"}),))
    assert names(found.victims) == ["kept"] and found.budget_violations == 1


def test_a_disruption_budget_allows_its_number_of_disruptions() -> None:
    pods = [low(name, "a", "1", labels={"app": "db"}) for name in ("x", "y", "z")]
    found = preempted(high("3"), [a_node("a", "3")], pods, budgets=(budget(2, {"app": "db"}),))
    assert len(found.victims) == 3 and found.budget_violations == 1


def test_a_pod_already_listed_as_disrupted_does_not_violate_the_budget() -> None:
    pods = [low("x", "a", "2", labels={"app": "db"})]
    kept = budget(0, {"app": "db"}, disrupted=("x",))
    assert preempted(high("2"), [a_node("a", "2")], pods, budgets=(kept,)).budget_violations == 0


def test_a_budget_of_another_namespace_or_with_an_empty_selector_protects_no_pod() -> None:
    pods = [low("x", "a", "2", labels={"app": "db"})]
    budgets = (budget(0, {"app": "db"}, namespace="other"), budget(0, {}))
    assert preempted(high("2"), [a_node("a", "2")], pods, budgets=budgets).budget_violations == 0


def test_victims_are_listed_by_priority_regardless_of_budgets() -> None:
    pods = [low("kept", "a", "1", 5, labels={"app": "db"}), low("free", "a", "1", 50), low("b1", "b", "2", 20)]
    found = preempted(high("2"), TWO, pods, budgets=(budget(1, {"app": "db"}),))
    assert (found.node, found.candidates[0].why_not) == ("b", "highest-priority")
    pods[0]["metadata"]["labels"], pods[2]["spec"]["priority"] = {"app": "db"}, 99
    found = preempted(high("2"), TWO, pods, budgets=(budget(0, {"app": "db"}),))
    assert found.node == "b"  # no budget is violated there
    only = preempted(high("2"), TWO[:1], pods[:2], budgets=(budget(0, {"app": "db"}),))
    assert names(only.victims) == ["free", "kept"] and only.budget_violations == 1


def test_nominated_pods_of_lower_priority_lose_their_nomination() -> None:
    first, equal = a_pod("first", "1", priority=50), a_pod("equal", "1", priority=100)
    waiting = {"a": (PodInfo(equal), PodInfo(first))}
    snapshot = replace(a_snapshot([a_node("a", "3")], [low("x", "a", "3")]), nominated=waiting)
    attempt = decide(PodInfo(high("2")), snapshot, default_framework(), FirstOf()).attempt
    assert attempt is not None and attempt.nomination is not None
    assert [pod.name for pod in attempt.nomination.yielding] == ["first"]


# -- choice of the node: each criterion decides if all earlier ones are equal

TWO = [a_node("a", "2"), a_node("b", "2")]


@pytest.mark.parametrize(
    ("criterion", "on_a", "on_b", "budgets"),
    [
        ("budget-violations", [low("a1", "a", "2", 0, labels={"app": "db"})], [low("b1", "b", "2", 90)],
         (budget(0, {"app": "db"}),)),
        ("highest-priority", [low("a1", "a", "2", 20)], [low("b1", "b", "1", 10), low("b2", "b", "1", 10)], ()),
        ("priority-sum", [low("a1", "a", "1", 10), low("a2", "a", "1", 10)],
         [low("b1", "b", "1", 10), low("b2", "b", "1", 9)], ()),
        ("priority-sum", [low("a1", "a", "1", -1), low("a2", "a", "1", -1)], [low("b1", "b", "2", -1)], ()),
        ("start-time", [low("a1", "a", "2", 10, started=1)], [low("b1", "b", "2", 10, started=2)], ()),
    ],
)
def test_the_node_with_the_cheapest_victims_is_chosen(criterion: str, on_a: Any, on_b: Any, budgets: Any) -> None:
    found = preempted(high("2"), TWO, [*on_a, *on_b], budgets=budgets)
    (other,) = found.candidates
    assert (found.node, other.node, other.why_not) == ("b", "a", criterion)
    assert names(other.victims) == [pod["metadata"]["name"] for pod in on_a]


def test_among_the_victims_of_highest_priority_the_earliest_start_time_counts() -> None:
    pods = [low("a1", "a", "1", 10, started=9), low("a2", "a", "1", 10, started=1)]
    pods += [low("b1", "b", "1", 10, started=5), low("b2", "b", "1", 10, started=4)]
    assert preempted(high("2"), TWO, pods).node == "b"


def test_a_random_start_of_the_search_breaks_ties() -> None:
    class Second(FirstOf):
        def below(self, bound: int, /) -> int:
            return 1 % bound

    pods = [low("x", "a", "2"), low("y", "b", "2")]
    assert preempted(high("2"), TWO, pods).node == "a"
    found = preempted(high("2"), TWO, pods, chance=Second())
    assert found.node == "b" and found.candidates[0].why_not == CRITERIA[-1]


@pytest.mark.parametrize(("percentage", "absolute", "best"), [(10, 1, "n0"), (50, 1, "n4"), (10, 10, "n9")])
def test_the_search_ends_with_enough_candidates(percentage: int, absolute: int, best: str) -> None:
    nodes = [a_node(f"n{number}", "1") for number in range(10)]
    pods = [low(f"p{number}", f"n{number}", "1", 50 - number) for number in range(10)]
    plugin = DefaultPreemption(min_candidate_nodes_percentage=percentage, min_candidate_nodes_absolute=absolute)
    framework = Framework([each() if each is not DefaultPreemption else plugin for each in PLUGINS])
    assert preempted(high("1"), nodes, pods, framework=framework).node == best


def test_the_search_continues_while_every_candidate_violates_a_budget() -> None:
    nodes = [a_node(f"n{number}", "1") for number in range(5)]
    pods = [low(f"p{number}", f"n{number}", "1", labels={"app": "db"}) for number in range(4)]
    pods.append(low("p4", "n4", "1", 90))
    plugin = DefaultPreemption(min_candidate_nodes_percentage=0, min_candidate_nodes_absolute=1)
    framework = Framework([each() if each is not DefaultPreemption else plugin for each in PLUGINS])
    found = preempted(high("1"), nodes, pods, framework=framework, budgets=(budget(0, {"app": "db"}),))
    assert found.node == "n4"


# -- while the Pod waits for its nominated node


def test_no_further_pods_are_evicted_while_victims_terminate() -> None:
    vip = high("2")
    vip["status"]["nominatedNodeName"] = "a"
    decision = tried(vip, TWO, [leaving(low("x", "a", "2")), low("y", "b", "2")])
    assert decision.preemption is None and decision.nominated is None
    assert decision.message.endswith("preemption: not eligible due to a terminating pod on the nominated node.")


def test_pods_that_terminate_for_another_reason_do_not_delay_preemption() -> None:
    vip = high("2")
    vip["status"]["nominatedNodeName"] = "a"
    assert preempted(vip, TWO, [leaving(low("x", "a", "2"), "EvictionByEvictionAPI"), low("y", "b", "2")])


def test_a_nominated_node_that_became_unsuitable_is_replaced() -> None:
    vip = high("2")
    vip["status"]["nominatedNodeName"] = "a"
    nodes = [a_node("a", "2", unschedulable=True), a_node("b", "2")]
    assert preempted(vip, nodes, [leaving(low("x", "a", "2")), low("y", "b", "2")]).node == "b"


def test_resources_reserved_for_a_nominated_pod_of_equal_priority_are_kept() -> None:
    first = a_pod("first", "2", priority=100)
    found = preempted(high("2"), TWO, [low("x", "a", "2"), low("y", "b", "2")], nominated={"a": (first,)})
    assert found.node == "b" and not found.candidates


def test_resources_reserved_for_a_nominated_pod_of_lower_priority_are_used() -> None:
    first = a_pod("first", "2", priority=50)
    found = preempted(high("2"), [a_node("a", "2")], [low("x", "a", "2")], nominated={"a": (first,)})
    assert found.node == "a"


# -- cached results of earlier dry runs


@pytest.mark.parametrize("seed", range(12))
def test_cached_dry_runs_give_the_same_result(seed: int) -> None:
    chance = Kernel(seed).stream("test")
    cache, nominator, remembering = Cache(), Nominator(), default_framework()
    for number in range(8):
        cache.set_node(a_node(f"n{number}", "4"))
    serial = 0
    for _ in range(40):
        match chance.below(4):
            case 0 | 1:
                serial += 1
                where, priority = f"n{chance.below(8)}", chance.below(3)
                labels = {"app": f"a{chance.below(3)}"}
                cache.set_pod(low(f"p{serial}", where, str(1 + chance.below(2)), priority, labels=labels))
            case 2:
                cache.remove_pod(f"uid-p{1 + chance.below(max(serial, 1))}")
            case 3:
                cache.set_budget("default", "keep", budget(chance.below(2), {"app": f"a{chance.below(3)}"}))
        vip = PodInfo(high(str(2 + chance.below(3)), 2 + chance.below(2)))
        snapshot = replace(cache.snapshot(), nominated=nominator.by_node)
        found = schedule(vip, snapshot, remembering, FirstOf())
        assert found == schedule(vip, snapshot, default_framework(), FirstOf())
        if found.preemption is not None and chance.below(2):
            nominator.nominate(vip, found.preemption.node)
            for victim in found.preemption.victims:
                cache.remove_pod(victim.uid)


def test_a_changed_budget_invalidates_cached_dry_runs() -> None:
    framework, cache = default_framework(), Cache()
    for node in TWO:
        cache.set_node(node)
    for pod in (low("x", "a", "2", 5, labels={"app": "db"}), low("y", "b", "2", 6)):
        cache.set_pod(pod)
    for allowed, name in ((1, "a"), (0, "b"), (1, "a")):
        cache.set_budget("default", "keep", budget(allowed, {"app": "db"}))
        found = schedule(PodInfo(high("2")), cache.snapshot(), framework, FirstOf()).preemption
        assert found is not None and found.node == name


def test_dry_runs_that_depend_on_other_nodes_are_not_cached() -> None:
    """With anti-affinity by zone, Pods on other nodes decide whether evictions on this node help."""
    far = {"labelSelector": {"matchLabels": {"app": "noisy"}}, "topologyKey": "zone"}
    vip = high("2", affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [far]}})
    framework, cache = default_framework(), Cache()
    for name in ("a", "b"):
        cache.set_node(a_node(name, "2", labels={"zone": "z"}))
    cache.set_pod(low("x", "a", "2"))
    cache.set_pod(low("y", "b", "2", 200))
    found = schedule(PodInfo(vip), cache.snapshot(), framework, FirstOf()).preemption
    assert found is not None and found.node == "a"
    cache.remove_pod("uid-y")
    cache.set_pod(low("loud", "b", "2", 200, labels={"app": "noisy"}))
    assert schedule(PodInfo(vip), cache.snapshot(), framework, FirstOf()).preemption is None


# -- properties, on random clusters


def random_cluster(seed: int) -> tuple[list[Object], list[Object], tuple[Object, ...], Object]:
    """(nodes, Pods on them, budgets, the Pod to schedule)."""
    chance = Kernel(seed).stream("cluster")
    nodes = [
        a_node(f"n{number}", str(2 + chance.below(5)), taints=[taint("dedicated")] if not chance.below(6) else None)
        for number in range(2 + chance.below(5))
    ]
    pods = [
        low(
            f"p{number}", f"n{chance.below(len(nodes))}", str(1 + chance.below(2)), chance.below(4) * 10,
            started=chance.below(50), labels={"app": f"a{chance.below(3)}"},
        )
        for number in range(3 * len(nodes))
    ]
    budgets = tuple(budget(chance.below(2), {"app": f"a{number}"}) for number in range(chance.below(3)))
    return nodes, pods, budgets, high(str(1 + chance.below(4)), chance.below(5) * 10)


def fits(vip: Object, nodes: list[Object], pods: list[Object], on: str) -> bool:
    """Whether the Pod passes every filter on that node."""
    decision = schedule(PodInfo(vip), a_snapshot(nodes, pods), FILTERS, FirstOf())
    return any(node.node == on and node.passed for node in decision.nodes)


FILTERS = Framework([each() for each in PLUGINS if each is not DefaultPreemption])


@pytest.mark.parametrize("seed", range(60))
def test_no_pod_is_evicted_unnecessarily(seed: int) -> None:
    nodes, pods, budgets, vip = random_cluster(seed)
    decision = tried(vip, nodes, pods, budgets=budgets)
    found = decision.preemption
    if found is None:
        return
    assert decision.selected is None and not decision.feasible  # no preemption if the Pod fits without it
    gone = [victim.pod.removeprefix("default/") for victim in found.victims]
    assert gone and all(victim.priority < vip["spec"]["priority"] for victim in found.victims)
    left = [pod for pod in pods if pod["metadata"]["name"] not in gone]
    assert fits(vip, nodes, left, found.node)
    for name in gone:
        back = next(pod for pod in pods if pod["metadata"]["name"] == name)
        assert not fits(vip, nodes, [*left, back], found.node), f"{name} could have stayed"


@pytest.mark.parametrize("seed", range(60))
def test_the_chosen_node_is_the_cheapest_of_all_candidates(seed: int) -> None:
    nodes, pods, budgets, vip = random_cluster(seed)
    found = tried(vip, nodes, pods, budgets=budgets).preemption
    priorities = {pod["metadata"]["name"]: pod["spec"]["priority"] for pod in pods}
    started = {pod["metadata"]["name"]: pod["status"]["startTime"] for pod in pods}
    able = []
    for node in nodes:
        name = node["metadata"]["name"]
        stay = [
            pod for pod in pods
            if pod["spec"]["nodeName"] != name or pod["spec"]["priority"] >= vip["spec"]["priority"]
        ]
        if len(stay) < len(pods) and fits(vip, nodes, stay, name):
            able.append(name)
    if tried(vip, nodes, pods).feasible:
        assert found is None
        return
    assert (found is None) == (not able)
    if found is None:
        return
    choices = [(found.node, found.victims, found.budget_violations)]
    choices += [(each.node, each.victims, each.budget_violations) for each in found.candidates]
    assert sorted(node for node, _, _ in choices) == sorted(able)

    def cost(choice: Any) -> Any:
        _, victims, violations = choice
        gone = names(victims)
        highest = max(priorities[name] for name in gone)
        first = min(started[name] for name in gone if priorities[name] == highest)
        minutes = -int(first[14:16])
        return violations, highest, sum(priorities[name] + 2**31 for name in gone), len(gone), minutes

    assert cost(choices[0]) == min(map(cost, choices))
