"""The steps of a rollout, tested as pure functions.

Sources: "Deployments" in Kubernetes' documentation (sections Rolling Update, Proportional scaling, Rollover, Revision
History); API reference of DeploymentStrategy; pkg/controller/deployment/util/deployment_util.go.
"""

from typing import Any

import pytest
from controller_objects import deployment, replica_set
from hypothesis import given
from hypothesis import strategies as st

from orrery.controllers.workloads import deployment_plan as plan
from orrery.controllers.workloads.pods import template_hash
from orrery.kernel.randomness import NAME_ALPHABET


@pytest.mark.parametrize(
    ("replicas", "surge", "unavailable", "limits"),
    [
        (10, "25%", "25%", (3, 2)),  # maxSurge is rounded up, maxUnavailable down
        (4, "25%", "25%", (1, 1)),
        (1, "25%", "25%", (1, 0)),
        (3, 2, 1, (2, 1)),
        (10, 0, "50%", (0, 5)),
        (3, 0, "10%", (0, 1)),  # 10 % of 3 rounds down to 0, which would block the rollout; so one is allowed
        (3, "1%", 0, (1, 0)),
        (2, 1, 5, (1, 2)),  # not more than the replicas
        (0, 1, 1, (1, 0)),
    ],
)
def test_max_surge_rounds_up_and_max_unavailable_rounds_down(
    replicas: int, surge: int | str, unavailable: int | str, limits: tuple[int, int]
) -> None:
    assert plan.limits(deployment(replicas, surge=surge, unavailable=unavailable)) == limits


def test_max_surge_and_max_unavailable_default_to_25_percent() -> None:
    assert plan.limits(deployment(8)) == (2, 2)


def test_recreate_has_no_limits() -> None:
    assert plan.limits(deployment(8, strategy={"type": "Recreate"})) == (0, 0)


@pytest.mark.parametrize(
    ("old", "new", "size"),
    [(0, 0, 10), (10, 0, 3), (8, 3, 5), (13, 0, 0), (10, 3, 3), (2, 10, 10), (1, 9, 10)],
)
def test_the_new_replica_set_grows_as_far_as_max_surge_allows(old: int, new: int, size: int) -> None:
    sets = [replica_set("old", old), replica_set("new", new)]
    assert plan.new_size(deployment(10, surge=3, unavailable=2), sets, new) == size


@pytest.mark.parametrize(
    ("new", "old", "sizes"),
    [
        ((3, 0), [(10, 10)], {"old1": 8}),  # two may be unavailable at once
        ((5, 0), [(8, 8)], {}),  # none can be deleted until a new one is available
        ((5, 2), [(8, 8)], {"old1": 6}),
        ((3, 0), [(4, 0), (6, 6)], {"old1": 2}),  # unhealthy Pods first, as many as allowed
        ((10, 10), [(1, 1)], {"old1": 0}),
        ((0, 0), [], {}),
    ],
)
def test_old_replica_sets_shrink_as_far_as_max_unavailable_allows(
    new: tuple[int, int], old: list[tuple[int, int]], sizes: dict[str, int]
) -> None:
    sets = [
        replica_set(f"old{n}", *counts, born=f"2026-01-01T00:00:0{n}Z") for n, counts in enumerate(old, 1)
    ]
    assert plan.scale_down_old(deployment(10, surge=3, unavailable=2), replica_set("new", *new), sets) == sizes


@given(
    replicas=st.integers(1, 12), surge=st.integers(0, 6), unavailable=st.integers(0, 6), steps=st.lists(st.booleans())
)
def test_a_step_by_step_rollout_respects_both_limits_and_completes(
    replicas: int, surge: int, unavailable: int, steps: list[bool]
) -> None:
    """In each step a new Pod may become available; the status is always up to date."""
    wanted = deployment(replicas, surge=surge, unavailable=unavailable)
    most_surge, most_unavailable = plan.limits(wanted)
    new, old = replica_set("new", 0), replica_set("old", replicas)
    for ripen in [*steps, *[True] * (6 * replicas)]:
        size = plan.new_size(wanted, [new, old], plan.replicas(new))
        if size != plan.replicas(new):
            new["spec"]["replicas"] = size
        else:
            old["spec"]["replicas"] = plan.scale_down_old(wanted, new, [old]).get("old", plan.replicas(old))
            old["status"]["availableReplicas"] = plan.replicas(old)
        new["status"]["availableReplicas"] += ripen and plan.replicas(new) > plan.count(new, "availableReplicas")
        assert plan.total([new, old]) <= replicas + most_surge
        available = plan.count(new, "availableReplicas") + plan.count(old, "availableReplicas")
        assert available >= replicas - most_unavailable
    assert (plan.replicas(new), plan.replicas(old)) == (replicas, 0)


def sized(name: str, replicas: int, most: int, available: int | None = None, born: str = "01") -> dict[str, Any]:
    annotations = {plan.DESIRED: "10", plan.MAXIMUM: str(most)}
    return replica_set(name, replicas, available, annotations=annotations, born=f"2026-01-01T00:00:{born}Z")


@pytest.mark.parametrize(
    ("wanted", "new", "old", "sizes"),
    [
        # the documentation's example: a rollout of 10 with maxSurge 3, now at 8 and 5, is scaled to 15
        (15, ("new", 5, 13, 0, "02"), [("old", 8, 13)], {"new": 7, "old": 11}),
        (0, ("new", 5, 13, 0, "02"), [("old", 8, 13)], {"new": 0, "old": 0}),
        (5, ("new", 5, 13, 0, "02"), [("old", 8, 13)], {"new": 3, "old": 5}),
        # of equal sets the newer one grows first
        (11, ("new", 4, 8, 0, "02"), [("old", 4, 8)], {"new": 7, "old": 7}),
        (12, ("new", 4, 8, 0, "02"), [("old", 4, 8)], {"new": 8, "old": 7}),
    ],
)
def test_scaling_is_distributed_proportionally_over_active_replica_sets(
    wanted: int, new: tuple[Any, ...], old: list[tuple[Any, ...]], sizes: dict[str, int]
) -> None:
    target = deployment(wanted, surge=3, unavailable=2)
    found = plan.proportional_sizes(target, sized(*new), [sized(*one) for one in old])
    assert sum(found.values()) == (wanted + 3 if wanted else 0)
    assert found == sizes


def test_the_older_of_equal_replica_sets_shrinks_first() -> None:
    new, old = sized("new", 4, 8, 0, "02"), sized("old", 4, 8)
    assert plan.proportional_sizes(deployment(4, surge=3, unavailable=2), new, [old]) == {"old": 3}


def test_a_single_active_replica_set_gets_the_whole_change() -> None:
    assert plan.proportional_sizes(deployment(7), replica_set("new", 0), [replica_set("old", 3)]) == {"old": 7}
    assert plan.proportional_sizes(deployment(7), replica_set("new", 0), [replica_set("old", 0)]) == {"new": 7}
    assert plan.proportional_sizes(deployment(7), None, [replica_set("old", 7)]) == {}
    assert plan.proportional_sizes(deployment(7), None, []) == {}


def test_old_replica_sets_scale_to_zero_once_the_new_one_is_complete() -> None:
    assert plan.proportional_sizes(deployment(10), sized("new", 10, 13), [sized("old", 2, 13)]) == {"old": 0}


def test_scaling_is_detected_from_the_desired_replicas_annotation() -> None:
    assert plan.is_scaling(deployment(11), [sized("old", 8, 13)])
    assert not plan.is_scaling(deployment(10), [sized("old", 8, 13)])
    assert not plan.is_scaling(deployment(11), [sized("old", 0, 13)])


def test_the_new_replica_set_is_the_oldest_one_with_the_same_template_apart_from_the_hash() -> None:
    sets = [
        replica_set("c", 1, image="web:2", born="2026-01-01T00:00:03Z"), replica_set("a", 1),
        replica_set("b", 1, image="web:2", born="2026-01-01T00:00:02Z"),
    ]
    new, old = plan.new_and_old(deployment(), sets)
    assert new is not None and new["metadata"]["name"] == "b"
    assert [rs["metadata"]["name"] for rs in old] == ["a", "c"]


def test_the_template_hash_depends_only_on_the_template_and_collision_count() -> None:
    template = deployment()["spec"]["template"]
    again = {key: template[key] for key in reversed(list(template))}
    assert template_hash(template, None) == template_hash(again, None)
    assert template_hash(template, None) != template_hash(template, 1) != template_hash(template, 2)
    assert 8 <= len(template_hash(template, None)) <= 10
    assert all(letter in NAME_ALPHABET for letter in template_hash(template, None))


def test_a_reused_replica_set_gets_the_highest_revision_and_records_its_previous_ones() -> None:
    rs = replica_set("a", 0, annotations={plan.REVISION: "1", plan.REVISION_HISTORY: "0"})
    annotations = plan.set_annotations(deployment(), rs, 4)
    assert annotations == {plan.REVISION: "4", plan.REVISION_HISTORY: "0,1"}
    assert plan.set_annotations(deployment(), {**rs, "metadata": {"annotations": annotations}}, 3) == annotations


def test_a_replica_set_copies_the_deployments_annotations_except_kubectls_last_applied() -> None:
    wanted = deployment()
    wanted["metadata"]["annotations"] = {"kubernetes.io/change-cause": "new image", plan.LAST_APPLIED: "{}"}
    assert plan.set_annotations(wanted, replica_set("a", 0), 1) == {
        "kubernetes.io/change-cause": "new image", plan.REVISION: "1",
    }


def test_the_oldest_replica_sets_without_pods_are_deleted_beyond_the_history_limit() -> None:
    old = [replica_set(f"r{n}", 0, annotations={plan.REVISION: str(n)}) for n in (3, 1, 2, 4)]
    old[2]["status"]["replicas"] = 1
    assert [rs["metadata"]["name"] for rs in plan.surplus_history(deployment(revisionHistoryLimit=2), old)] == ["r1"]
    assert plan.surplus_history(deployment(), old) == []
