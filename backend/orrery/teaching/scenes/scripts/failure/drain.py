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
    title=localized("Emptying a node: cordon and drain", "노드 비우기: cordon과 드레인"),
    text=localized(
        "We cordon a node before maintenance, then evict its Pods. Their ReplicaSet creates new ones on other nodes.",
        "점검할 노드를 cordon해 새 Pod를 막고, 있던 Pod를 축출합니다. ReplicaSet이 다른 노드에 다시 만듭니다.",
    ),
    steps=(
        Do("apply a Deployment of five", lambda run: run.actions.apply([manifests.deployment("tenant", replicas=5)])),
        Wait("five are Ready", lambda run: len(state.ready_pods(run, "tenant")) == 5, 3 * MINUTE),
        START,
        Do("cordon it", _cordon),
        Wait("it takes no new Pods", _is_cordoned),
        Expect("its Pods are still there", _there),
        say("A cordoned node accepts no new Pods, but its existing Pods keep running.",
            "cordon된 노드는 새 Pod를 받지 않지만, 있던 Pod는 계속 실행됩니다.", _NODES),
        Do("evict its Pods", _evict),
        Wait("all evictions are granted",
             lambda run: all(api.code(run, name) in (200, 201) for name in run.notes["evicted"])),
        Wait("the node is empty", lambda run: not _there(run), 2 * MINUTE),
        Wait("five are Ready elsewhere", lambda run: len(state.ready_pods(run, "tenant")) == 5, 3 * MINUTE),
        say("Draining evicts the node's Pods. New Pods replace them on other nodes.",
            "드레인은 노드의 Pod를 축출합니다. 다른 노드에 새 Pod가 대신 만들어집니다.", _NODES),
        Do("uncordon it", lambda run: _set_unschedulable(run, False)),
        Wait("it takes Pods again", lambda run: api.code(run, "cordon") == 200 and not _is_cordoned(run)),
        Expect("none came back", lambda run: not _there(run)),
        say("The node is uncordoned but stays empty, because running Pods do not move back.",
            "cordon을 풀어도 노드는 비어 있습니다. 실행 중인 Pod는 되돌아오지 않습니다.", _NODES),
    ),
)
