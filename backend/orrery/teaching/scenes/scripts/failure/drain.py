"""A node is drained for maintenance: it is cordoned, and its Pods are evicted and replaced on other nodes."""

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES, PODS
from orrery.teaching.scenes import api, focus, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say


def _cordon(run: SceneRun) -> None:
    run.notes["node"] = state.busiest_worker(run, "tenant")
    _set_unschedulable(run, True)


def _set_unschedulable(run: SceneRun, closed: bool) -> None:
    path = NODES.path("", run.notes["node"])
    api.send(run, "cordon", "PATCH", path, {"spec": {"unschedulable": closed}}, content_type=api.MERGE_PATCH)


def _is_cordoned(run: SceneRun) -> bool:
    return bool(dig(state.stored(run, NODES, run.notes["node"]), "spec", "unschedulable"))


def _there(run: SceneRun) -> list[str]:
    """The Pods on the node, also those being deleted."""
    return [
        found.name for found in run.projections.objects.all_of(PODS)
        if state.node_of(found.document) == run.notes["node"] and found.name.startswith("tenant-")
    ]


def _evict(run: SceneRun) -> None:
    run.notes["evicted"] = _there(run)
    for name in run.notes["evicted"]:
        eviction = {
            "apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name, "namespace": "default"},
        }
        api.send(run, name, "POST", PODS.path("default", name, "eviction"), eviction)


_NODES = focus.picture("placement", "namespace:default")

SCENE = Scene(
    id="drain",
    title=localized("Emptying a node: cordon and drain"),
    text=localized(
        "We cordon a node before maintenance, then evict its Pods. Their ReplicaSet creates new ones on other nodes.",
    ),
    steps=(
        Do("apply a Deployment of five", lambda run: run.actions.apply([manifests.deployment("tenant", replicas=5)])),
        Wait("five are Ready", lambda run: len(state.ready_pods(run, "tenant")) == 5, 3 * MINUTE),
        START,
        Do("cordon it", _cordon),
        Wait("it takes no new Pods", _is_cordoned),
        Expect("its Pods are still there", _there),
        say("A cordoned node accepts no new Pods, but its existing Pods keep running.", _NODES),
        Do("evict its Pods", _evict),
        Wait("all evictions are granted",
             lambda run: all(api.code(run, name) in (200, 201) for name in run.notes["evicted"])),
        Wait("the node is empty", lambda run: not _there(run), 2 * MINUTE),
        Wait("five are Ready elsewhere", lambda run: len(state.ready_pods(run, "tenant")) == 5, 3 * MINUTE),
        say("Draining evicts the node's Pods. New Pods replace them on other nodes.", _NODES),
        Do("uncordon it", lambda run: _set_unschedulable(run, False)),
        Wait("it takes Pods again", lambda run: api.code(run, "cordon") == 200 and not _is_cordoned(run)),
        Expect("none came back", lambda run: not _there(run)),
        say("The node is uncordoned but stays empty, because running Pods do not move back.", _NODES),
    ),
)
