"""The scheduler's cache: which Pods use a node's resources, and until when."""

from __future__ import annotations

from typing import Any

from hypothesis import given
from hypothesis import strategies as st
from scheduler_objects import MIB, a_node, a_pod

from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo
from orrery.scheduler.state.pods import Pods
from orrery.scheduler.state.rows import NodeRows


def used(cache: Cache, name: str = "n") -> int:
    [node] = [node for node in cache.snapshot().nodes if node.name == name]
    return node.requested.get("cpu", 0)


def test_an_assumed_pod_uses_resources_until_it_is_forgotten() -> None:
    cache = Cache()
    cache.set_node(a_node("n"))
    cache.assume(PodInfo(a_pod("web", "1")), "n")
    assert used(cache) == 1000
    assert cache.forget("uid-web")
    assert used(cache) == 0


def test_a_confirmed_pod_is_no_longer_assumed_and_is_counted_once() -> None:
    cache = Cache()
    cache.set_node(a_node("n"))
    cache.assume(PodInfo(a_pod("web", "1")), "n")
    cache.set_pod(a_pod("web", "1", node="n"))
    assert not cache.is_assumed("uid-web")
    assert not cache.forget("uid-web")
    assert used(cache) == 1000


def test_a_pod_bound_to_another_node_than_assumed_is_moved() -> None:
    cache = Cache()
    cache.set_node(a_node("n"))
    cache.set_node(a_node("m"))
    cache.assume(PodInfo(a_pod("web", "1")), "n")
    cache.set_pod(a_pod("web", "1", node="m"))
    assert (used(cache, "n"), used(cache, "m")) == (0, 1000)


def test_pods_seen_before_their_node_are_counted_when_the_node_is_added() -> None:
    cache = Cache()
    cache.set_pod(a_pod("web", "1", node="n"))
    assert not cache.snapshot().nodes
    cache.set_node(a_node("n"))
    assert used(cache) == 1000


def test_a_node_that_is_removed_and_added_again_keeps_its_pods() -> None:
    cache = Cache()
    cache.set_node(a_node("n"))
    cache.set_pod(a_pod("web", "1", node="n"))
    cache.remove_node("n")
    assert not cache.snapshot().nodes
    cache.set_node(a_node("n"))
    assert used(cache) == 1000


def test_a_snapshot_does_not_change_when_the_cluster_does() -> None:
    cache = Cache()
    cache.set_node(a_node("n"))
    before = cache.snapshot()
    assert cache.snapshot() is before
    cache.set_pod(a_pod("web", "1", node="n"))
    assert before.nodes[0].requested == {}
    after = cache.snapshot()
    assert after.nodes[0].generation > before.nodes[0].generation


def test_a_new_snapshot_replaces_only_the_nodes_that_changed() -> None:
    cache = Cache()
    for name in ("a", "b"):
        cache.set_node(a_node(name))
    before = cache.snapshot()
    cache.set_pod(a_pod("web", node="b"))
    after = cache.snapshot()
    assert after.nodes[0] is before.nodes[0]
    assert after.nodes[1] is not before.nodes[1]


def test_a_status_change_alone_does_not_change_the_cache() -> None:
    cache = Cache()
    cache.set_node(a_node("n"))
    cache.set_pod(a_pod("web", node="n"))
    before = cache.snapshot()
    cache.set_pod(a_pod("web", node="n") | {"status": {"phase": "Running"}})
    assert cache.snapshot() is before


def test_images_are_counted_by_the_number_of_nodes_that_have_them() -> None:
    cache = Cache()
    cache.set_node(a_node("a", images={"x:1": MIB, "y:1": MIB}))
    cache.set_node(a_node("b", images={"x:1": MIB}))
    assert cache.snapshot().image_nodes == {"x:1": 2, "y:1": 1}
    cache.set_node(a_node("a", images={"z:1": MIB}))
    cache.remove_node("b")
    assert cache.snapshot().image_nodes == {"z:1": 1}


actions = st.lists(
    st.tuples(
        st.sampled_from(["assume", "forget", "set", "remove", "node", "no-node"]),
        st.sampled_from(["p", "q", "r"]),
        st.sampled_from(["n", "m"]),
    ),
    max_size=30,
)


@given(actions)
def test_after_any_changes_a_nodes_usage_is_the_sum_of_its_pods(history: list[Any]) -> None:
    cache = Cache()
    for action, pod, node in history:
        match action:
            case "assume":
                cache.assume(PodInfo(a_pod(pod, "1")), node) if not cache.is_assumed(f"uid-{pod}") else None
            case "forget":
                cache.forget(f"uid-{pod}")
            case "set":
                cache.set_pod(a_pod(pod, "1", node=node))
            case "remove":
                cache.remove_pod(f"uid-{pod}")
            case "node":
                cache.set_node(a_node(node))
            case _:
                cache.remove_node(node)
    on_nodes = [uid for node in cache.snapshot().nodes for uid in node.pods]
    assert len(on_nodes) == len(dict.fromkeys(on_nodes))
    for info in cache.snapshot().nodes:
        assert info.requested.get("cpu", 0) == 1000 * len(info.pods)
        assert info.nonzero_requested.get("memory", 0) == 200 * MIB * len(info.pods)


def test_snapshots_of_a_large_cluster_share_unchanged_nodes() -> None:
    cache = Cache()
    for number in range(300):
        cache.set_node(a_node(f"n{number}"))
    before = cache.snapshot().nodes
    cache.assume(PodInfo(a_pod("web", "1")), "n299")
    after = cache.snapshot().nodes
    assert isinstance(before, NodeRows) and isinstance(after, NodeRows)
    assert not before[299].pods and len(after[299].pods) == 1
    assert [old is new for old, new in zip(before, after, strict=True)] == [True] * 299 + [False]
    assert before.chunks[0] is after.chunks[0] and before.places is after.places
    assert after[-1] is after[299] and after[298:] == (after[298], after[299]) and len(after) == 300


@given(st.lists(st.tuples(st.booleans(), st.integers(0, 400)), max_size=60), st.integers(100, 300))
def test_a_node_with_many_pods_reports_changes_correctly(moves: list[tuple[bool, int]], first: int) -> None:
    """Pods are added, removed and added again, while older states are still in use."""
    pods = {number: PodInfo(a_pod(f"p{number}")) for number in range(401)}
    states, expected = [Pods({pods[number].uid: pods[number] for number in range(first)})], [list(range(first))]
    for comes, number in moves:
        now = list(expected[-1])
        if number in now:
            now.remove(number)
            state = states[-1].without(pods[number].uid)
        else:
            state = states[-1]
        if comes or number not in expected[-1]:
            now.append(number)
            state = state.with_pod(pods[number])
        came, went = state.since(states[-1])
        assert sorted(pod.name for pod in came) == sorted(f"p{each}" for each in now if each not in expected[-1])
        assert sorted(pod.name for pod in went) == sorted(f"p{each}" for each in expected[-1] if each not in now)
        assert len(state) == len(now) and (pods[number].uid in state) == (number in now)
        states.append(state)
        expected.append(now)
    for state, numbers in (*zip(states[::7], expected[::7], strict=True), (states[-1], expected[-1])):
        assert [pod.name for pod in state.values()] == [f"p{number}" for number in numbers]
