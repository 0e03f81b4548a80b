"""Pods that are bound to a node without the scheduler: the kubelet checks whether the node can take them."""

from typing import Any

import pytest
from node_objects import container, pod

from orrery.node.kubelet.pods.admission import demand_of, refusal, sysctl_refusal

NODE = {
    "metadata": {"name": "worker-1", "labels": {"disk": "ssd", "cores": "4"}},
    "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "ephemeral-storage": "36Gi", "pods": "3", "gpu.io/a": "1"}},
}


def on_node(*containers: dict[str, Any], **spec: Any) -> Any:
    built = pod(*containers)
    return {**built, "spec": {**built["spec"], "nodeName": "worker-1", **spec}}


def asking(**requests: str) -> dict[str, Any]:
    return container(resources={"requests": {name.replace("_", "-"): text for name, text in requests.items()}})


def on_port(number: int, **more: str) -> dict[str, Any]:
    return container(ports=[{"containerPort": 80, "hostPort": number, **more}])


def reason(new: Any, *others: Any, node: Any = NODE) -> str:
    found = refusal(new, demand_of(new), [(each, demand_of(each)) for each in others], node)
    return found.reason if found is not None else ""


@pytest.mark.parametrize(
    ("requests", "expected"),
    [
        ({"cpu": "3"}, ""),
        ({"cpu": "3500m"}, "OutOfcpu"),
        ({"memory": "8Gi"}, "OutOfmemory"),
        ({"ephemeral_storage": "37Gi"}, "OutOfephemeral-storage"),
    ],
)
def test_a_pod_needs_the_resources_that_the_others_leave(requests: dict[str, str], expected: str) -> None:
    assert reason(on_node(asking(**requests)), on_node(asking(cpu="1", memory="1Gi"))) == expected


def test_an_extended_resource_counts_only_if_the_node_has_it() -> None:
    wants = on_node(container(resources={"requests": {"gpu.io/a": "1", "other.io/b": "9"}}))
    assert reason(wants) == ""
    assert reason(wants, wants) == "OutOfgpu.io/a"


def test_the_number_of_pods_is_limited() -> None:
    assert reason(on_node(), on_node(), on_node()) == ""
    assert reason(on_node(), on_node(), on_node(), on_node()) == "OutOfpods"


def test_a_refusal_names_the_amounts() -> None:
    new = on_node(asking(cpu="3500m"))
    found = refusal(new, demand_of(new), [(new, {"cpu": 1000})], NODE)
    assert found is not None
    assert found.message == (
        "Pod was rejected: Node didn't have enough resource: cpu, requested: 3500, used: 1000, capacity: 4000"
    )


def test_a_node_selector_and_required_affinity_must_match() -> None:
    terms = [{"matchExpressions": [{"key": "cores", "operator": "Gt", "values": ["4"]}]}]
    affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}}
    assert reason(on_node(nodeSelector={"disk": "ssd"})) == ""
    assert reason(on_node(nodeSelector={"disk": "hdd"})) == "NodeAffinity"
    assert reason(on_node(affinity=affinity)) == "NodeAffinity"


@pytest.mark.parametrize(
    ("one", "other", "expected"),
    [
        ({}, {}, "NodePorts"),
        ({"protocol": "UDP"}, {}, ""),
        ({"hostIP": "10.0.0.1"}, {"hostIP": "10.0.0.2"}, ""),
        ({"hostIP": "10.0.0.1"}, {"hostIP": "0.0.0.0"}, "NodePorts"),
    ],
)
def test_a_host_port_can_be_used_once(one: dict[str, str], other: dict[str, str], expected: str) -> None:
    assert reason(on_node(on_port(8080, **one)), on_node(on_port(8080, **other))) == expected
    assert reason(on_node(on_port(8081, **one)), on_node(on_port(8080, **other))) == ""


@pytest.mark.parametrize(
    ("name", "more", "expected"),
    [
        ("net.ipv4.tcp_syncookies", {}, ""),
        ("kernel.msgmax", {}, "SysctlForbidden"),
        ("net.ipv4.tcp_syncookies", {"hostNetwork": True}, "SysctlForbidden"),
    ],
)
def test_only_safe_kernel_parameters_can_be_set(name: str, more: dict[str, bool], expected: str) -> None:
    found = sysctl_refusal(on_node(securityContext={"sysctls": [{"name": name, "value": "1"}]}, **more), ())
    assert (found.reason if found else "") == expected


def test_only_taints_that_end_pods_matter() -> None:
    def tainted(effect: str) -> Any:
        return {**NODE, "spec": {"taints": [{"key": "old", "effect": effect}]}}

    assert reason(on_node(), node=tainted("NoSchedule")) == ""
    assert reason(on_node(), node=tainted("NoExecute")) == "TaintToleration"
    assert reason(on_node(tolerations=[{"operator": "Exists"}]), node=tainted("NoExecute")) == ""


def test_an_extended_resource_from_a_claim_is_not_counted() -> None:
    wants = on_node(container(resources={"requests": {"gpu.io/a": "2"}}))
    for name, expected in (("web", ""), ("other", "OutOfgpu.io/a")):
        claim = {"requestMappings": [{"containerName": name, "resourceName": "gpu.io/a"}]}
        assert reason({**wants, "status": {"extendedResourceClaimStatus": claim}}) == expected


@pytest.mark.parametrize(("name", "allowed", "spec", "problem"), [
    ("net.ipv4.tcp_notsent_lowat", "", {}, ""),
    ("net.core.somaxconn", "net/core/*", {}, ""),
    ("net/ipv4/conf/eth0.100/rp_filter", "", {}, '"net.ipv4.conf.eth0/100.rp_filter" not allowlisted'),
    ("kernel.msgmax", "kernel.msg*", {"hostIPC": True}, '"kernel.msgmax" not allowed with host IPC enabled'),
    ("kernel.domainname", "kernel.domainname", {"hostIPC": True}, ""),
    ("user.max_user_namespaces", "user.*", {}, '"user.max_user_namespaces" not allowed with host User enabled'),
    ("user.max_user_namespaces", "user.*", {"hostUsers": False}, ""),
])
def test_a_kernel_parameter_must_be_allowed_and_in_a_namespace_of_the_pod(
    name: str, allowed: str, spec: dict[str, Any], problem: str
) -> None:
    found = sysctl_refusal(on_node(container(), securityContext={"sysctls": [{"name": name}]}, **spec), allowed.split())
    assert (found.message.partition("forbidden sysctl: ")[2] if found else "") == problem
