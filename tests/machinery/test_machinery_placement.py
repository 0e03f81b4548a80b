"""Affinity and topology spread: label keys merged into selectors at creation, and Kubernetes' validation messages."""

from __future__ import annotations

import copy
from typing import Any

import kube
import pytest

from orrery.machinery import resources as r
from orrery.machinery.validation import validate_create
from orrery.machinery.workloads.label_keys import with_label_keys
from orrery.machinery.writing.defaults import apply_defaults

ANTI = "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]"


def a_pod(labels: dict[str, str] | None = None, **spec: Any) -> dict[str, Any]:
    return kube.pod("web", kube.container("web"), metadata={"labels": labels or {}}, **spec)


def anti_affinity(**term: Any) -> dict[str, Any]:
    term = {"topologyKey": "zone", "labelSelector": {"matchLabels": {"app": "web"}}, **term}
    return {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def spread(**constraint: Any) -> list[dict[str, Any]]:
    usual = {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {}}
    return [{**usual, **constraint}]


def term_of(pod: dict[str, Any]) -> Any:
    return pod["spec"]["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][0]


def causes(pod: dict[str, Any]) -> list[tuple[str, str]]:
    prepared = with_label_keys(apply_defaults(r.PODS, pod))
    return [(cause.field, cause.message) for cause in validate_create(r.PODS, prepared)]


def test_the_pods_label_values_are_merged_into_the_selector() -> None:
    pod = a_pod(
        {"app": "web", "hash": "abc", "tenant": "t1"},
        affinity=anti_affinity(matchLabelKeys=["hash", "missing"], mismatchLabelKeys=["tenant"]),
    )
    before = copy.deepcopy(pod)
    assert term_of(with_label_keys(pod))["labelSelector"] == {
        "matchLabels": {"app": "web"},
        "matchExpressions": [
            {"key": "hash", "operator": "In", "values": ["abc"]},
            {"key": "tenant", "operator": "NotIn", "values": ["t1"]},
        ],
    }
    assert pod == before
    assert causes(pod) == []


def test_label_keys_also_apply_to_preferred_terms_and_spread_constraints() -> None:
    wish = {"weight": 5, "podAffinityTerm": {"topologyKey": "zone", "labelSelector": {}, "matchLabelKeys": ["hash"]}}
    pod = a_pod(
        {"hash": "abc"},
        affinity={"podAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [wish]}},
        topologySpreadConstraints=spread(matchLabelKeys=["hash"]),
    )
    expected = {"matchExpressions": [{"key": "hash", "operator": "In", "values": ["abc"]}]}
    merged = with_label_keys(pod)["spec"]
    (near,) = merged["affinity"]["podAffinity"]["preferredDuringSchedulingIgnoredDuringExecution"]
    assert near["podAffinityTerm"]["labelSelector"] == expected
    assert merged["topologySpreadConstraints"][0]["labelSelector"] == expected


def test_a_pod_without_label_keys_is_not_copied() -> None:
    pod = a_pod({"app": "web"}, affinity=anti_affinity(), topologySpreadConstraints=spread())
    assert with_label_keys(pod) is pod


def test_label_keys_without_a_selector_are_ignored_and_rejected_by_validation() -> None:
    pod = a_pod({"hash": "abc"}, affinity=anti_affinity(labelSelector=None, matchLabelKeys=["hash"]))
    assert with_label_keys(pod) is pod
    assert (f"{ANTI}.matchLabelKeys", "Forbidden: must not be specified when labelSelector is not set") in causes(pod)


def test_label_keys_are_not_merged_again_into_a_pod_from_an_api_server() -> None:
    once = with_label_keys(a_pod({"hash": "abc"}, affinity=anti_affinity(matchLabelKeys=["hash"])))
    assert with_label_keys(once, unless_written=True) is once
    assert causes(once) == [(f"{ANTI}[0]", 'Invalid value: "hash": exists in both matchLabelKeys and labelSelector')]


WRONG: list[tuple[dict[str, Any], str, str]] = [
    ({"affinity": anti_affinity(topologyKey="")}, f"{ANTI}.topologyKey", "Required value: can not be empty"),
    ({"affinity": anti_affinity(matchLabelKeys=["app"])}, f"{ANTI}[0]",
     'Invalid value: "app": exists in both matchLabelKeys and labelSelector'),
    ({"affinity": anti_affinity(matchLabelKeys=["a"], mismatchLabelKeys=["a"])}, f"{ANTI}.matchLabelKeys[0]",
     'Invalid value: "a": exists in both matchLabelKeys and mismatchLabelKeys'),
    ({"affinity": anti_affinity(labelSelector={"matchExpressions": [{"key": "a", "operator": "In"}]})},
     f"{ANTI}.labelSelector.matchExpressions[0].values",
     "Required value: must be specified when `operator` is 'In' or 'NotIn'"),
    ({"topologySpreadConstraints": spread(maxSkew=0)}, "spec.topologySpreadConstraints[0].maxSkew",
     "Invalid value: 0: must be greater than zero"),
    ({"topologySpreadConstraints": spread(whenUnsatisfiable="Maybe")},
     "spec.topologySpreadConstraints[0].whenUnsatisfiable",
     'Unsupported value: "Maybe": supported values: "DoNotSchedule", "ScheduleAnyway"'),
    ({"topologySpreadConstraints": spread() + spread()},
     "spec.topologySpreadConstraints[0].{topologyKey, whenUnsatisfiable}",
     'Duplicate value: "{zone, DoNotSchedule}"'),
    ({"topologySpreadConstraints": spread(minDomains=2, whenUnsatisfiable="ScheduleAnyway")},
     "spec.topologySpreadConstraints[0].minDomains",
     "Invalid value: 2: can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ScheduleAnyway"),
    ({"topologySpreadConstraints": spread(nodeTaintsPolicy="Maybe")},
     "spec.topologySpreadConstraints[0].nodeTaintsPolicy",
     'Unsupported value: "Maybe": supported values: "Honor", "Ignore"'),
]


@pytest.mark.parametrize(("spec", "field", "message"), WRONG, ids=[f"{each[1]}" for each in WRONG])
def test_validation_errors_use_kubernetes_messages(spec: dict[str, Any], field: str, message: str) -> None:
    assert (field, message) in causes(a_pod({"app": "web"}, **spec))
