"""`explain` applies an API server's defaults to Pods that no API server has stored yet."""

from __future__ import annotations

from typing import Any

from scheduler_objects import a_container, a_pod, node

from orrery.scheduler import explain, explain_all
from orrery.scheduler.explainer.cluster import read_cluster

Object = dict[str, Any]
BY_AN_API_SERVER = "2026-05-01T00:00:01Z"


def a_range(namespace: str = "default", **item: Any) -> Object:
    spec = {"limits": [{"type": "Container", **item}]}
    return {"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "r", "namespace": namespace}, "spec": spec}


def asked(pod: Object, *objects: Object) -> tuple[Object, Object]:
    """Requests and limits of the Pod's first container, as the scheduler sees them."""
    (found,) = read_cluster([*objects, pod]).pending
    resources = found.object["spec"]["containers"][0].get("resources") or {}
    return resources.get("requests") or {}, resources.get("limits") or {}


def test_defaults_of_the_api_server_are_applied_to_a_new_pod() -> None:
    """`kubectl get` prints requests and host ports; a manifest that is not applied yet may omit them."""
    greedy = a_pod(containers=[a_container(resources={"limits": {"cpu": "2"}})])
    assert explain([node("small", "1")], greedy).selected is None
    assert explain([node("small", "1")], greedy, only=("NodeResourcesFit",)).selected == "small"
    proxy = a_pod(containers=[a_container(ports=[{"containerPort": 80}])], hostNetwork=True)
    there = {"kind": "Pod", **a_pod("other", node="n", containers=proxy["spec"]["containers"], hostNetwork=True)}
    assert "free ports" in explain([node("n"), there], proxy).message


def test_priority_classes_determine_the_order_of_pods() -> None:
    classes = [
        {"kind": "PriorityClass", "metadata": {"name": "high"}, "value": 1000},
        {"kind": "PriorityClass", "metadata": {"name": "usual"}, "value": 10, "globalDefault": True},
    ]
    pods = [a_pod("plain"), a_pod("low", priority=1), a_pod("high", priorityClassName="high"),
            a_pod("system", priorityClassName="system-node-critical")]
    found = explain_all([*classes, node("a"), *pods])
    assert [decision.pod for decision in found] == [f"default/{n}" for n in ("system", "high", "plain", "low")]


def test_of_two_default_priority_classes_the_lower_is_used_with_a_warning() -> None:
    classes = [
        {"kind": "PriorityClass", "metadata": {"name": name}, "value": value, "globalDefault": True}
        for name, value in (("one", 30), ("two", 20))
    ]
    given = read_cluster([*classes, a_pod("web")])
    assert given.pending[0].priority == 20
    assert given.warnings == ["Several PriorityClasses are globalDefault (one, two): the lowest, two, is used."]


def test_a_limit_range_sets_missing_requests_and_limits() -> None:
    """Source: https://kubernetes.io/docs/concepts/policy/limit-range and the defaults of LimitRangeItem."""
    usual = a_range(default={"cpu": "2"}, defaultRequest={"cpu": "1"}, max={"memory": "1Gi"}, min={"gpu": "1"})
    plain = a_pod(containers=[a_container()])
    assert asked(plain, usual) == ({"cpu": "1", "memory": "1Gi", "gpu": "1"}, {"cpu": "2", "memory": "1Gi"})
    own = a_pod(containers=[a_container(resources={"requests": {"cpu": "3"}, "limits": {"cpu": "4"}})])
    assert asked(own, usual)[0]["cpu"] == "3" and asked(own, usual)[1]["cpu"] == "4"
    assert asked(plain, a_range("elsewhere", default={"cpu": "2"})) == ({}, {})
    assert asked(plain, {**usual, "spec": {"limits": [{"type": "Pod", "max": {"cpu": "2"}}]}}) == ({}, {})
    assert explain([node("small", "500m"), usual], plain).selected is None
    assert explain([node("small", "500m")], plain).selected == "small"


def test_a_pod_from_an_api_server_gets_no_defaults() -> None:
    plain = a_pod(containers=[a_container()])
    plain["metadata"]["creationTimestamp"] = BY_AN_API_SERVER
    assert asked(plain, a_range(default={"cpu": "2"})) == ({}, {})


def test_a_runtime_class_adds_overhead_and_restricts_nodes() -> None:
    """Source: https://kubernetes.io/docs/concepts/containers/runtime-class."""
    gvisor = {
        "apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": "gvisor"}, "handler": "runsc",
        "overhead": {"podFixed": {"cpu": "500m"}},
        "scheduling": {"nodeSelector": {"sandbox": "yes"}, "tolerations": [{"key": "sandboxed", "operator": "Exists"}]},
    }
    taints = [{"key": "sandboxed", "effect": "NoSchedule"}]
    nodes = [node("plain", "4"), node("with", "1", labels={"sandbox": "yes"}, taints=taints)]
    pod = a_pod(cpu="400m", runtimeClassName="gvisor")
    assert explain([*nodes, gvisor], pod).selected == "with"
    greedy = explain([*nodes, gvisor], a_pod(cpu="600m", runtimeClassName="gvisor"))
    assert greedy.selected is None and "1 Insufficient cpu" in greedy.message, "the overhead must be counted"


def test_a_missing_or_conflicting_runtime_class_gives_a_warning() -> None:
    pod = a_pod(runtimeClassName="gvisor", nodeSelector={"sandbox": "no"})
    assert read_cluster([pod]).warnings == [
        "Pod default/web names the RuntimeClass gvisor, which is not in the input; its overhead is ignored."
    ]
    wish = {"nodeSelector": {"sandbox": "yes"}}
    gvisor = {"kind": "RuntimeClass", "metadata": {"name": "gvisor"}, "scheduling": wish}
    assert read_cluster([pod, gvisor]).warnings == [
        "Pod default/web selects nodes with sandbox=no, but its RuntimeClass gvisor selects sandbox=yes, "
        "so an API server would reject it."
    ]
