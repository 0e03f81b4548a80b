"""Specs of Pods that the API server keeps once."""

import pytest

from orrery.machinery.workloads import pod_specs


@pytest.fixture(autouse=True)
def _empty() -> None:
    pod_specs.forget()


def test_equal_specs_are_one_object_that_shares_nothing_with_the_given_ones() -> None:
    given = [{"containers": [{"name": "a"}]} for _ in range(2)]
    one, other = map(pod_specs.shared, given)
    assert one is other and one == given[0]
    given[0]["containers"][0]["name"] = "b"
    assert one == given[1]


def test_the_order_of_fields_matters_because_answers_show_it() -> None:
    one, other = pod_specs.shared({"a": 1, "b": 2}), pod_specs.shared({"b": 2, "a": 1})
    assert one is not other and list(other) == ["b", "a"]


def test_a_function_runs_once_for_a_shared_spec_and_every_time_for_others() -> None:
    calls: list[object] = []

    @pod_specs.once
    def count(spec: dict[str, object]) -> int:
        calls.append(spec)
        return len(spec)

    spec: dict[str, object] = {"a": 1}
    assert [count(spec), count(spec), len(calls)] == [1, 1, 2]
    kept = pod_specs.shared(spec)
    assert [count(kept), count(kept), len(calls)] == [1, 1, 3]


def test_no_more_than_a_limited_number_and_size_is_kept() -> None:
    long = {"containers": ["x" * pod_specs.LONGEST]}
    assert pod_specs.shared(long) is long
    assert pod_specs.shared({"priority": 1 << 70}) == {"priority": 1 << 70}
    first = pod_specs.shared({"n": -1})
    for number in range(pod_specs.MAX_SPECS):
        pod_specs.shared({"n": number})
    again = pod_specs.shared({"n": -1})
    assert again == first and again is not first
    assert pod_specs.results_of(first) == {}


def test_a_changed_copy_is_noticed() -> None:
    kept = pod_specs.shared({"containers": [{"name": "a"}]})
    pod_specs.check()
    kept["containers"][0]["name"] = "b"
    with pytest.raises(AssertionError, match="has been changed"):
        pod_specs.check()
    pod_specs.forget()
