"""Indexes find what a scan of the cache would find, in the same order."""

from typing import Any

from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.client import InformerCache
from orrery.controllers.common.lookups import WORKLOADS, claimable, controlled_by, orphans_for, selected
from orrery.machinery.indexes import by_node
from orrery.machinery.objects import controller_of, is_controlled_by, labels_of, node_name_of
from orrery.machinery.selectors import of_workload

TWO = st.sampled_from(["a", "b"])
LABELS = st.dictionaries(TWO, TWO)
RULES = st.one_of(
    st.fixed_dictionaries({"key": TWO, "operator": st.sampled_from(["In", "NotIn"]), "values": st.lists(TWO)}),
    st.fixed_dictionaries({"key": TWO, "operator": st.sampled_from(["Exists", "DoesNotExist"])}),
)
SELECTORS = st.none() | st.fixed_dictionaries({"matchLabels": LABELS, "matchExpressions": st.lists(RULES, max_size=1)})
OBJECTS = st.fixed_dictionaries({
    "metadata": st.fixed_dictionaries({
        "namespace": TWO, "name": st.sampled_from("xyz"), "uid": TWO, "labels": LABELS,
        "ownerReferences": st.lists(st.fixed_dictionaries({"uid": TWO, "controller": st.booleans()}), max_size=1),
    }),
    "spec": st.fixed_dictionaries({"nodeName": TWO, "selector": SELECTORS}),
})


@settings(max_examples=40, deadline=None)
@given(st.lists(st.tuples(OBJECTS, st.sampled_from([True, True, False])), min_size=6, max_size=12))
def test_lookups_agree_with_scans_after_every_change(changes: list[tuple[Any, bool]]) -> None:
    cache = InformerCache()
    for obj, stays in changes:
        namespace, selector = obj["metadata"]["namespace"], of_workload(obj)
        if stays:
            cache.put(obj)
        else:
            cache.remove((namespace, obj["metadata"]["name"]))
        near = [one for one in cache.list() if one["metadata"]["namespace"] == namespace]
        matching = [one for one in near if selector.matches(labels_of(one))]
        orphans = [one for one in matching if controller_of(one) is None]
        wanted = [one for one in near if is_controlled_by(one, obj) or one in orphans]
        assert cache.list(namespace) == near
        assert cache.find(by_node, ["a"]) == [one for one in cache.list() if node_name_of(one) == "a"]
        assert selected(cache, namespace, selector) == matching
        assert orphans_for(cache, obj) == orphans
        assert controlled_by(cache, obj) == [one for one in near if is_controlled_by(one, obj)]
        assert [one for one in claimable(cache, obj) if one in wanted] == wanted
        assert WORKLOADS.selecting(cache, obj) == [one for one in near if of_workload(one).matches(labels_of(obj))]
