"""Patches: JSON patch by RFC 6902, merge patch by RFC 7386, and Kubernetes' strategic merge patch."""

from __future__ import annotations

import copy
from typing import Any

import kube
import pytest
from hypothesis import given
from hypothesis import strategies as st

from orrery.machinery import patch
from orrery.machinery.apply.client_apply import LAST_APPLIED, apply_patch, with_last_applied
from orrery.machinery.apply.strategic_diff import three_way
from orrery.machinery.definitions import schema_for
from orrery.machinery.resources import CONFIGMAPS
from orrery.machinery.wire import StatusError

values = st.recursive(
    st.none() | st.booleans() | st.integers(-5, 5) | st.text("abc", max_size=2),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text("abc", max_size=2), inner, max_size=3),
    max_leaves=8,
)
objects = st.dictionaries(st.text("abc", max_size=2), values, max_size=4)


@pytest.mark.parametrize(
    ("document", "changes", "result"),
    [  # the examples of RFC 7386, appendix A
        ({"a": "b"}, {"a": "c"}, {"a": "c"}),
        ({"a": "b"}, {"b": "c"}, {"a": "b", "b": "c"}),
        ({"a": "b"}, {"a": None}, {}),
        ({"a": "b", "b": "c"}, {"a": None}, {"b": "c"}),
        ({"a": ["b"]}, {"a": "c"}, {"a": "c"}),
        ({"a": "c"}, {"a": ["b"]}, {"a": ["b"]}),
        ({"a": {"b": "c"}}, {"a": {"b": "d", "c": None}}, {"a": {"b": "d"}}),
        ({"a": [{"b": "c"}]}, {"a": [1]}, {"a": [1]}),
        (["a", "b"], ["c", "d"], ["c", "d"]),
        ({"a": "b"}, ["c"], ["c"]),
        ({"e": None}, {"a": 1}, {"e": None, "a": 1}),
        ([1, 2], {"a": "b", "c": None}, {"a": "b"}),
        ({}, {"a": {"bb": {"ccc": None}}}, {"a": {"bb": {}}}),
    ],
)
def test_merge_patches_match_the_examples_of_the_rfc(document: Any, changes: Any, result: Any) -> None:
    assert patch.merge_patch(document, changes) == result


@given(objects, objects)
def test_a_merge_patch_modifies_neither_input_and_is_idempotent(document: Any, changes: Any) -> None:
    before = copy.deepcopy((document, changes))
    once = patch.merge_patch(document, changes)
    assert patch.merge_patch(once, changes) == once
    assert (document, changes) == before


@pytest.mark.parametrize(
    ("document", "operations", "result"),
    [  # the examples of RFC 6902, appendix A
        ({"foo": "bar"}, [{"op": "add", "path": "/baz", "value": "qux"}], {"foo": "bar", "baz": "qux"}),
        (
            {"foo": ["bar", "baz"]},
            [{"op": "add", "path": "/foo/1", "value": "qux"}],
            {"foo": ["bar", "qux", "baz"]},
        ),
        ({"baz": "qux", "foo": "bar"}, [{"op": "remove", "path": "/baz"}], {"foo": "bar"}),
        ({"foo": ["bar", "qux", "baz"]}, [{"op": "remove", "path": "/foo/1"}], {"foo": ["bar", "baz"]}),
        ({"baz": "qux"}, [{"op": "replace", "path": "/baz", "value": "boo"}], {"baz": "boo"}),
        (
            {"foo": {"bar": "baz", "waldo": "fred"}, "qux": {"corge": "grault"}},
            [{"op": "move", "from": "/foo/waldo", "path": "/qux/thud"}],
            {"foo": {"bar": "baz"}, "qux": {"corge": "grault", "thud": "fred"}},
        ),
        (
            {"foo": ["all", "grass", "cows", "eat"]},
            [{"op": "move", "from": "/foo/1", "path": "/foo/3"}],
            {"foo": ["all", "cows", "eat", "grass"]},
        ),
        ({"foo": ["bar"]}, [{"op": "add", "path": "/foo/-", "value": ["abc"]}], {"foo": ["bar", ["abc"]]}),
        ({"/": 9, "~1": 10}, [{"op": "test", "path": "/~01", "value": 10}], {"/": 9, "~1": 10}),
        ({"a": {"b": 1}}, [{"op": "copy", "from": "/a", "path": "/c"}], {"a": {"b": 1}, "c": {"b": 1}}),
        ({"a": 1}, [{"op": "replace", "path": "", "value": {"b": 2}}], {"b": 2}),
    ],
)
def test_json_patches_match_the_examples_of_the_rfc(document: Any, operations: Any, result: Any) -> None:
    before = copy.deepcopy(document)
    assert patch.json_patch(document, operations) == result
    assert document == before


@pytest.mark.parametrize(
    "operation",
    [
        {"op": "test", "path": "/a", "value": 2},
        {"op": "test", "path": "/a", "value": True},
        {"op": "remove", "path": "/b"},
        {"op": "replace", "path": "/b", "value": 1},
        {"op": "add", "path": "/b/c", "value": 1},
        {"op": "add", "path": "/list/9", "value": 1},
        {"op": "add", "path": "/list/01", "value": 1},
        {"op": "move", "from": "/map", "path": "/map/inside"},
        {"op": "add", "path": "/a"},
        {"op": "add", "path": "no-slash", "value": 1},
        {"op": "jump", "path": "/a"},
        {"path": "/a"},
    ],
)
def test_a_json_patch_that_does_not_apply_is_rejected_and_changes_nothing(operation: Any) -> None:
    document = {"a": 1, "list": [1], "map": {}}
    with pytest.raises(StatusError) as caught:
        patch.apply(patch.JSON_PATCH, document, [{"op": "add", "path": "/z", "value": 1}, operation], "v1", "ConfigMap")
    assert (caught.value.code, caught.value.reason) == (422, "Invalid")
    assert document == {"a": 1, "list": [1], "map": {}}


def test_a_malformed_patch_is_a_bad_request() -> None:
    with pytest.raises(StatusError, match="cannot unmarshal array into Go value of type map"):
        patch.apply(patch.MERGE_PATCH, {}, [], "v1", "Pod")
    with pytest.raises(StatusError, match=r"cannot unmarshal object into Go value of type jsonpatch\.Patch"):
        patch.apply(patch.JSON_PATCH, {}, {}, "v1", "Pod")
    with pytest.raises(StatusError) as caught:
        patch.apply("text/plain", {}, {}, "v1", "Pod")
    assert caught.value.code == 415


# Strategic merge


def pod(*containers: dict[str, Any], **spec: Any) -> dict[str, Any]:
    return kube.pod("p", namespace="", **{"containers": [*containers], **spec})


def strategic(document: dict[str, Any], changes: dict[str, Any], kind: str = "Pod") -> dict[str, Any]:
    before = copy.deepcopy((document, changes))
    api_version = "apps/v1" if kind == "Deployment" else "v1"
    result = patch.apply(patch.STRATEGIC_MERGE_PATCH, document, changes, api_version, kind)
    assert (document, changes) == before
    return result


A, B, C = {"name": "a", "image": "a:1"}, {"name": "b", "image": "b:1"}, {"name": "c", "image": "c:1"}


def test_containers_are_merged_by_name() -> None:
    result = strategic(pod(A, B), {"spec": {"containers": [{"name": "b", "image": "b:2"}]}})
    assert result == pod(A, {"name": "b", "image": "b:2"})


def test_a_container_with_a_new_name_is_added() -> None:
    assert strategic(pod(A), {"spec": {"containers": [C]}}) == pod(C, A), "new ones come first, as in the tutorial"


def test_a_container_is_deleted_by_name() -> None:
    assert strategic(pod(A, B), {"spec": {"containers": [{"name": "a", "$patch": "delete"}]}}) == pod(B)


def test_a_list_is_replaced_by_the_patch_directive_replace() -> None:
    assert strategic(pod(A, B), {"spec": {"containers": [{"$patch": "replace"}, C]}}) == pod(C)


def test_set_element_order_sorts_the_listed_items_and_keeps_the_others_in_place() -> None:
    changes = {"spec": {"$setElementOrder/containers": [{"name": "c"}, {"name": "a"}], "containers": [C]}}
    assert [c["name"] for c in strategic(pod(A, B), changes)["spec"]["containers"]] == ["c", "a", "b"]


def test_set_element_order_alone_reorders_a_list() -> None:
    changes = {"spec": {"$setElementOrder/containers": [{"name": "b"}, {"name": "a"}]}}
    assert strategic(pod(A, B), changes) == pod(B, A)


def test_tolerations_have_no_merge_key_and_are_replaced() -> None:
    result = strategic(pod(A, tolerations=[{"key": "x"}]), {"spec": {"tolerations": [{"key": "y"}]}})
    assert result["spec"]["tolerations"] == [{"key": "y"}]


def test_lists_of_plain_values_are_merged_as_sets_and_values_can_be_deleted() -> None:
    document = {**pod(A), "metadata": {"name": "p", "finalizers": ["x/a", "x/b"]}}
    added = strategic(document, {"metadata": {"finalizers": ["x/b", "x/c"]}})
    assert added["metadata"]["finalizers"] == ["x/a", "x/b", "x/c"]
    removed = strategic(added, {"metadata": {"$deleteFromPrimitiveList/finalizers": ["x/a"]}})
    assert removed["metadata"]["finalizers"] == ["x/b", "x/c"]


def test_retain_keys_removes_all_other_keys() -> None:
    document = {"spec": {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1}}}}
    changes = {"spec": {"strategy": {"$retainKeys": ["type"], "type": "Recreate"}}}
    assert strategic(document, changes, "Deployment") == {"spec": {"strategy": {"type": "Recreate"}}}


def test_a_map_is_replaced_or_emptied_by_a_patch_directive() -> None:
    document = {"metadata": {"labels": {"a": "1", "b": "2"}}}
    assert strategic(document, {"metadata": {"labels": {"$patch": "replace", "c": "3"}}}) == {
        "metadata": {"labels": {"c": "3"}}
    }
    assert strategic(document, {"metadata": {"labels": {"$patch": "delete"}}}) == {"metadata": {"labels": {}}}
    assert strategic(document, {"metadata": {"labels": {"a": None}}}) == {"metadata": {"labels": {"b": "2"}}}


def test_container_ports_are_merged_by_port() -> None:
    document = pod({**A, "ports": [{"containerPort": 80, "protocol": "TCP"}]})
    changes = {"spec": {"containers": [{"name": "a", "ports": [{"containerPort": 80, "name": "http"}]}]}}
    ports = strategic(document, changes)["spec"]["containers"][0]["ports"]
    assert ports == [{"containerPort": 80, "protocol": "TCP", "name": "http"}]


def test_patch_directives_are_never_stored() -> None:
    changes = {"spec": {"volumes": [{"name": "v", "nfs": {"$patch": "merge"}}, {"name": "w", "$patch": "delete"}]}}
    assert "$patch" not in str(strategic({"spec": {}}, changes))


@pytest.mark.parametrize(
    ("changes", "complaint"),
    [
        ({"spec": {"containers": [{"image": "x"}]}}, "does not contain declared merge key: name"),
        ({"spec": {"containers": ["x"]}}, "expected a list of objects in containers"),
        ({"spec": {"$patch": "explode"}}, "Unknown patch type found: explode"),
        ({"spec": {"$retainKeys": "x"}}, "invalid patch format"),
        ({"spec": {"$setElementOrder/containers": "x", "containers": []}}, "invalid patch format"),
    ],
)
def test_an_invalid_strategic_patch_is_a_bad_request(changes: dict[str, Any], complaint: str) -> None:
    with pytest.raises(StatusError, match=complaint) as caught:
        strategic(pod(A), changes)
    assert caught.value.code == 400


labels = st.dictionaries(st.text("abc", max_size=2), st.text("abc", max_size=2), max_size=4)
changed_labels = st.dictionaries(st.text("abc", max_size=2), st.none() | st.text("abc", max_size=2), max_size=4)


@given(labels, changed_labels)
def test_without_lists_a_strategic_patch_equals_a_merge_patch(document: Any, changes: Any) -> None:
    merged = patch.merge_patch({"metadata": {"labels": document}}, {"metadata": {"labels": changes}})
    assert strategic({"metadata": {"labels": document}}, {"metadata": {"labels": changes}}) == merged


def test_a_patch_list_that_contradicts_its_set_element_order_is_rejected() -> None:
    changes = {"spec": {"$setElementOrder/containers": [{"name": "a"}, {"name": "b"}], "containers": [B, A]}}
    with pytest.raises(StatusError, match="doesn't match"):
        strategic(pod(A, B), changes)


def three_way_spec(last: Any, wanted: Any, live: Any) -> Any:
    made = three_way({"spec": last}, {"spec": wanted}, {"spec": live}, schema_for("v1", "Pod"))
    return strategic({"spec": live}, made)["spec"]


def test_apply_reorders_items_and_removes_the_previous_source_of_a_volume() -> None:
    assert three_way_spec({"containers": [A, B]}, {"containers": [B, A]}, {"containers": [A, B]}) == {
        "containers": [B, A]
    }
    was, wanted = {"name": "v", "emptyDir": {}}, {"name": "v", "hostPath": {"path": "/a"}}
    live = {"volumes": [{**was, "configMap": None}]}
    assert three_way_spec({"volumes": []}, {"volumes": [wanted]}, live) == {"volumes": [wanted]}


def test_the_last_applied_annotation_is_written_like_kubectls() -> None:
    document = {
        "kind": "ConfigMap", "apiVersion": "v1",
        "metadata": {"name": "c", "annotations": {LAST_APPLIED: "older", "note": "<&>"}}, "data": {"b": 1.0, "a": 0.5},
    }
    wanted = with_last_applied(document)
    assert wanted["metadata"]["annotations"] == {
        "note": "<&>",
        LAST_APPLIED: '{"apiVersion":"v1","data":{"a":0.5,"b":1},"kind":"ConfigMap","metadata":{"annotations":'
                      '{"note":"\\u003c\\u0026\\u003e"},"name":"c"}}\n',
    }
    assert apply_patch(CONFIGMAPS, wanted, with_last_applied(document)) == {}
    assert apply_patch(CONFIGMAPS, wanted, with_last_applied({**document, "data": {"a": 0.5}}))["data"] == {"b": None}
