"""API servers under random faults: clients must see what Kubernetes guarantees, and may do only what rules allow."""

from __future__ import annotations

from typing import Any

import pytest

from orrery.chaos.api.permissions import PermissionModel, PermissionQuestion
from orrery.chaos.api.profile import run
from orrery.chaos.api.world import KINDS
from orrery.chaos.etcd.random_faults import random_faults
from orrery.chaos.outcome import SeedTotals


@pytest.mark.integration
def test_no_guarantee_is_broken_under_random_faults() -> None:
    totals = SeedTotals()
    for seed in range(4):
        outcome = run(seed)
        assert outcome.broken == (), f"orrery chaos --profile api --first {seed} --seeds 1"
        totals.add([outcome])
    assert totals.facts["writes"] > 200 and totals.facts["deletions"] > 20 and totals.facts["allowed requests"] > 0
    assert totals.facts["watch events"] > 3 * totals.facts["writes"] // 2


def test_the_same_seed_gives_the_same_run() -> None:
    assert run(5, members=1) == run(5, members=1)
    assert run(5, members=1, script=()).injected == {}


def test_every_kind_of_fault_occurs() -> None:
    hosts = ("cp-1", "cp-2", "cp-3")
    assert {fault.kind for seed in range(20) for fault in random_faults(seed, hosts, KINDS)} == KINDS.keys()


@pytest.mark.parametrize(
    ("question", "allowed"),
    [
        (PermissionQuestion("jane", "get", "configmaps", "default", "a"), True),
        (PermissionQuestion("jane", "get", "configmaps", "default", "b"), False),
        (PermissionQuestion("jane", "get", "configmaps", "kube-system", "a"), False),
        (PermissionQuestion("eve", "get", "configmaps", "default", "a"), False),
    ],
)
def test_the_model_knows_groups_names_and_namespaces(question: PermissionQuestion, allowed: bool) -> None:
    rule = {"verbs": ["get"], "apiGroups": [""], "resources": ["configmaps"], "resourceNames": ["a"]}
    binding: dict[str, Any] = {
        "metadata": {"name": "r", "namespace": "default"}, "roleRef": {"kind": "Role", "name": "r"},
        "subjects": [{"kind": "Group", "name": "developers"}],
    }
    role = {"metadata": {"name": "r", "namespace": "default"}, "rules": [rule]}
    stored = {"roles": [role], "clusterroles": [], "rolebindings": [binding], "clusterrolebindings": []}
    assert PermissionModel(stored).may(question) is allowed
