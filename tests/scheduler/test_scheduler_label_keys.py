"""`explain` applies matchLabelKeys to a Pod from a file, as an API server would."""

from typing import Any

from scheduler_objects import a_node, a_pod

from orrery.scheduler import explain


def rollout(name: str, revision: str, **more: Any) -> dict[str, Any]:
    """A Pod that keeps away from Pods of its own revision, as a Deployment's do with matchLabelKeys."""
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}},
            "matchLabelKeys": ["pod-template-hash"]}
    labels = {"app": "web", "pod-template-hash": revision}
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    return a_pod(name, labels=labels, affinity=affinity, **more)


def test_pods_of_another_revision_do_not_count_for_anti_affinity() -> None:
    nodes = [{"apiVersion": "v1", "kind": "Node", **a_node(name)} for name in ("a", "b")]
    there = [rollout("old", "1", node="a"), rollout("older", "1", node="b")]
    assert explain([*nodes, *there], rollout("new", "2")).selected == "a"
    assert explain([*nodes, *there], rollout("same", "1")).selected is None
