"""What a PodDisruptionBudget allows, and for how long evictions and DisruptionTarget count."""

from typing import Any

import kube
import pytest
from memory_lab import at, condition
from sync_lab import SyncLab, owned_by, pod

from orrery.controllers.workloads.disruption import DisruptionController
from orrery.machinery.objects import Document
from orrery.machinery.resources import PODDISRUPTIONBUDGETS as BUDGETS
from orrery.machinery.resources import PODS

SET = kube.workload("ReplicaSet", "set", replicas=5)
CUSTOM = kube.thing("Thing", "thing", version="example.com/v1")
OTHERS = [{"name": kind.lower(), "kind": kind} for kind in ("Alpha", "Zeta")]
GROUP, SCALE = "/apis/example.com/v1", "/apis/example.com/v1/namespaces/default/things/thing/scale"


def budget(status: Document | None = None, **spec: Any) -> Document:
    spec = {"selector": {"matchLabels": {"app": "web"}}, **spec}
    return kube.thing("PodDisruptionBudget", "web", version="policy/v1", spec=spec, status=status)


def counts(lab: SyncLab) -> tuple[int, ...]:
    return tuple(
        map(lab.status(BUDGETS).get, ("expectedPods", "desiredHealthy", "currentHealthy", "disruptionsAllowed"))
    )


@pytest.mark.parametrize(("spec", "wanted"), [
    ({"minAvailable": 2}, (5, 2, 3, 1)), ({"minAvailable": 0}, (5, 0, 3, 3)), ({"minAvailable": 4}, (5, 4, 3, 0)),
    ({"minAvailable": "21%"}, (5, 2, 3, 1)), ({"minAvailable": "100%"}, (5, 5, 3, 0)),
    ({"minAvailable": "40%"}, (5, 2, 3, 1)),
    ({"maxUnavailable": 0}, (5, 5, 3, 0)), ({"maxUnavailable": "41%"}, (5, 2, 3, 1)),
    ({"maxUnavailable": 9}, (5, 0, 3, 3)),
    ({}, (0, 0, 3, 0)),
])
def test_percentages_are_rounded_up_and_only_ready_pods_that_stay_are_healthy(spec: Document, wanted: Any) -> None:
    states = ("ready", "ready", "ready", "unready", "deleting")
    lab = SyncLab(
        DisruptionController, SET, budget(**spec), *(pod(f"p{n}", each, owner=SET) for n, each in enumerate(states))
    )
    assert counts(lab) == wanted and lab.events() == [] and len(lab.writes()) == 1
    assert lab.reports()[0][0] == f"3 of {wanted[0]} Pods are healthy; the minimum is {wanted[1]}"
    assert (f"is now {wanted[3]}, but the status still shows 0" in lab.reports()[0][1]) == (wanted[3] > 0)


def test_the_sets_of_one_deployment_count_once_and_pods_without_a_controller_not_at_all() -> None:
    deployment = kube.workload("Deployment", "web", replicas=1)
    sets = [kube.workload("ReplicaSet", name, metadata=owned_by(deployment), replicas=7) for name in "ab"]
    pods = [pod(f"p{number}", owner=sets[number % 2]) for number in range(3)]
    lab = SyncLab(DisruptionController, deployment, *sets, *pods, budget(maxUnavailable=1))
    assert counts(lab) == (1, 0, 3, 3) and lab.events() == []
    lab.put(pod("alone"))
    assert counts(lab) == (1, 0, 4, 4) and {*lab.events()} == {"UnmanagedPods"}
    lab.remove(PODS, *lab.names(PODS))
    assert counts(lab) == (0, 0, 0, 0) and "NoPods" in lab.events()


@pytest.mark.parametrize(("names", "scale", "problem"), [
    (["things", "things/scale"], {"metadata": {"uid": "thing"}, "spec": {"replicas": 1}}, None),
    (["things", "things/scale"], {"metadata": {"uid": "earlier"}}, 'found no controllers for pod "a"'),
    (["things", "things/scale"], None, 'found no controllers for pod "a"'),
    (["things"], None, "things.example.com does not implement the scale subresource"),
    (None, None, 'no matches for kind "Thing" in group "example.com"'),
])
def test_no_disruption_is_allowed_unless_the_replicas_of_a_custom_controller_are_known(
    names: list[str] | None, scale: Document | None, problem: str | None
) -> None:
    lab = SyncLab(DisruptionController, pod("a", owner=CUSTOM))
    pages = {
        GROUP: names and {"resources": [*OTHERS, *({"name": name, "kind": "Thing"} for name in reversed(names))]},
        SCALE: scale
    }
    lab.api.pages = {path: page for path, page in pages.items() if page}
    lab.put(budget({"disruptionsAllowed": 5, "currentHealthy": 5}, maxUnavailable=1))
    assert counts(lab) == ((None, None, 5, 0) if problem else (1, 0, 1, 1))
    if problem:
        found = lab.condition(BUDGETS, "web", "DisruptionAllowed", "reason", "message", "observedGeneration")
        assert found == ("SyncFailed", problem, 0)


def test_a_controller_that_was_replaced_does_not_count() -> None:
    lab = SyncLab(DisruptionController, kube.workload(
        "ReplicaSet", "set", metadata={"uid": "new"}
    ), pod("a", owner=SET),
                  budget(maxUnavailable=1))
    assert lab.condition(BUDGETS, "web", "DisruptionAllowed") == ("False", "SyncFailed")


def test_an_evicted_pod_is_not_healthy_until_it_is_deleted_or_two_minutes_have_passed() -> None:
    noted = {"a": at(-100), "b": at(-50), "going": at(0), "gone": at(0)}
    lab = SyncLab(
        DisruptionController, pod("a"), pod("b"), pod("going", "deleting"),
        budget({"disruptedPods": noted}, minAvailable=0)
    )
    for seconds, left in ((19.9, "ab"), (20.1, "b"), (69.9, "b"), (70.1, "")):
        lab.run_to(seconds)
        assert ([*lab.status(BUDGETS).get("disruptedPods", ())], counts(lab)[2]) == ([*left], 2 - len(left))


@pytest.mark.parametrize(("state", "reason", "times"), [
    ("ready", "EvictionByEvictionAPI", [90]), ("ready", "TerminationByKubelet", []),
    ("deleting", "EvictionByEvictionAPI", []), ("Failed", "EvictionByEvictionAPI", []),
])
def test_a_pod_that_was_not_disrupted_after_all_loses_its_condition(state: str, reason: str, times: list[int]) -> None:
    target = {"conditions": [condition("DisruptionTarget", since_s=-30, reason=reason)]}
    lab = SyncLab(DisruptionController, pod("a", state, status=target))
    lab.run(200)
    assert lab.times("patch") == times and lab.condition(PODS, "a", "DisruptionTarget")[0] == str(not times)


@pytest.mark.parametrize("code", [404, 500])
def test_resetting_the_condition_is_repeated_unless_the_pod_is_gone(code: int) -> None:
    lab = SyncLab(DisruptionController)
    lab.fail("patch", code)
    lab.put(pod("a", status={"conditions": [condition("DisruptionTarget")]}))
    assert (len(lab.times("patch")) > 1) == (code == 500)


def test_the_page_says_when_fewer_pods_may_be_evicted() -> None:
    lab = SyncLab(DisruptionController, budget({"disruptionsAllowed": 2}, minAvailable=0), pod("a"))
    assert lab.reports()[0][1] == "the number of allowed evictions is now 1, but the status still shows 2"
