"""The work of an API server for one node does not grow with the number of other nodes and their Pods."""

from typing import Any

import pytest
from apiserver_lab import CONFIGMAPS, PODS, Lab, config_map, pod
from call_count import calls_in

from orrery.apiserver.verbs.watching import Watcher

pytestmark = pytest.mark.measures

NODE = ("system:node:worker-0", ("system:nodes",))


def on_node(name: str, node: str, **spec: Any) -> dict[str, Any]:
    made = pod(name)
    return {**made, "spec": {**made["spec"], "nodeName": node, **spec}}


def test_a_change_of_a_pod_is_offered_only_to_the_watch_of_its_node(monkeypatch: pytest.MonkeyPatch) -> None:
    offered, take = [], Watcher.take
    monkeypatch.setattr(Watcher, "take", lambda self, change: (offered.append(self), take(self, change)))
    lab = Lab()
    nodes = ["", *(f"worker-{number}" for number in range(10))]
    unbound, own, *_ = [lab.watch(PODS, query={"fieldSelector": f"spec.nodeName={node}"}) for node in nodes]
    lab.ok("POST", PODS, pod("a"))
    lab.ok("POST", f"{PODS}/a/binding", {"metadata": {"name": "a"}, "target": {"name": "worker-0"}})
    assert unbound.take(2) == [("ADDED", "a"), ("DELETED", "a")] and own.take(1) == [("ADDED", "a")]
    assert len(offered) == 3


def test_a_kubelet_s_requests_do_not_visit_the_pods_of_other_nodes() -> None:
    lab = Lab()
    lab.ok("POST", CONFIGMAPS, config_map("settings"))
    lab.ok("POST", PODS, on_node("user", "worker-0", volumes=[{"name": "v", "configMap": {"name": "settings"}}]))

    def ask() -> None:
        lab.ok("GET", f"{CONFIGMAPS}/settings", who=NODE)
        own = {"fieldSelector": "spec.nodeName=worker-0", "resourceVersion": "0"}
        assert len(lab.ok("GET", "/api/v1/pods", query=own, who=NODE)["items"]) == 1

    ask()
    alone = calls_in(ask, "machinery")
    for number in range(300):
        other = on_node(f"other-{number}", "worker-1")
        other["metadata"]["namespace"] = "default"
        lab.server().cacher.kinds["pods"].put(f"/registry/pods/default/other-{number}", other)
    assert calls_in(ask, "machinery") < alone + 150
    lab.ok("DELETE", f"{PODS}/user", query={"gracePeriodSeconds": "0"})
    lab.settle()
    assert lab.fails("GET", f"{CONFIGMAPS}/settings", who=NODE)[0] == 403
