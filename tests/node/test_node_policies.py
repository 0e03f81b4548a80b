"""Which connections NetworkPolicies allow, by the rules in Kubernetes' documentation of NetworkPolicy."""

from typing import Any

import kube
import pytest

from orrery.machinery.resources import NETWORKPOLICIES
from orrery.node.policies.rules import NewConnection, PolicyDecision, PolicyPeer, decide, parse_policy

PORTS = [{"name": "http", "containerPort": 8080}, {"name": "dns", "containerPort": 53, "protocol": "UDP"}]


def peer(ip: str, labels: str = "", namespace: str = "default") -> PolicyPeer:
    pod = kube.pod(ip.replace(".", "-"), {"name": "main", "image": "nginx", "ports": PORTS})
    pod["metadata"].update(namespace=namespace, labels=dict(pair.split("=") for pair in labels.split()))
    return PolicyPeer(ip, pod, {"kubernetes.io/metadata.name": namespace, "team": namespace})


WEB, DB, OTHER = peer("10.244.1.2", "app=web"), peer("10.244.2.2", "app=db"), peer("10.244.3.2", "app=web", "prod")
OUTSIDE = PolicyPeer("172.17.1.9")


def policy(name: str = "p", **spec: Any) -> dict[str, Any]:
    obj = {"metadata": {"name": name, "namespace": "default"}, "spec": {"podSelector": {}, **spec}}
    NETWORKPOLICIES.defaults(obj)
    return obj


def ask(
    *policies: dict[str, Any], source: PolicyPeer = WEB, target: PolicyPeer = DB, port: int = 8080,
    protocol: str = "TCP", direction: Any = "Ingress",
) -> PolicyDecision | None:
    flow = NewConnection(source.ip, target.ip, port, protocol)
    return decide([parse_policy(each) for each in policies], direction, flow, source, target)


def allowed(*policies: dict[str, Any], **more: Any) -> bool:
    decision = ask(*policies, **more)
    return decision is None or decision.allowed


def test_a_pod_that_no_policy_selects_is_not_isolated() -> None:
    assert ask() is None
    assert ask(policy(podSelector={"matchLabels": {"app": "web"}})) is None
    assert ask(policy(), target=OTHER) is None, "a policy of another namespace"
    assert ask(policy(), direction="Egress") is None, "without egress rules it affects ingress only"


def test_a_policy_without_rules_denies_everything() -> None:
    assert not allowed(policy())
    assert not allowed(policy(policyTypes=["Egress"]), direction="Egress") and allowed(policy(policyTypes=["Egress"]))
    assert allowed(policy(ingress=[{}])), "an empty rule allows everything"


def test_policies_add_up_and_the_decision_says_why_the_others_did_not_match() -> None:
    web = {"podSelector": {"matchLabels": {"app": "web"}}}
    other = {"podSelector": {"matchLabels": {"a": "b"}}}
    rules = policy("rules", ingress=[{"ports": [{"port": 5432}]}, {"from": [other]}])
    decision = ask(policy("deny"), rules)
    assert decision is not None and not decision.allowed and decision.pod == "default/10-244-2-2"
    assert decision.missed == {"default/deny": (), "default/rules": ("port", "peer")}
    decision = ask(policy("deny"), rules, policy("allow", ingress=[{"ports": [{"port": 1}]}, {"from": [web]}]))
    assert decision is not None and (decision.policy, decision.rule) == ("default/allow", 2)


@pytest.mark.parametrize(("entry", "sources"), [
    ({"podSelector": {"matchLabels": {"app": "web"}}}, [WEB]),
    ({"namespaceSelector": {}}, [WEB, OTHER]),
    ({"namespaceSelector": {"matchLabels": {"team": "prod"}}}, [OTHER]),
    ({"namespaceSelector": {"matchLabels": {"team": "prod"}}, "podSelector": {"matchLabels": {"app": "db"}}}, []),
    ({"podSelector": {}}, [WEB]),
    ({"ipBlock": {"cidr": "172.17.0.0/16"}}, [OUTSIDE]),
    ({"ipBlock": {"cidr": "172.17.0.0/16", "except": ["172.17.1.0/24"]}}, []),
    ({"ipBlock": {"cidr": "0.0.0.0/0"}}, [WEB, OTHER, OUTSIDE]),
    ({"ipBlock": {"cidr": "fd00::/8"}}, []),
])
def test_peers(entry: dict[str, Any], sources: list[PolicyPeer]) -> None:
    rule = policy(ingress=[{"from": [entry]}])
    assert [source for source in (WEB, OTHER, OUTSIDE) if allowed(rule, source=source)] == sources


def test_two_selectors_in_one_entry_must_both_match_and_in_two_entries_one_is_enough() -> None:
    pods, namespaces = {"podSelector": {"matchLabels": {"app": "db"}}}, {"namespaceSelector": {}}
    assert not allowed(policy(ingress=[{"from": [{**pods, **namespaces}]}]))
    assert allowed(policy(ingress=[{"from": [pods, namespaces]}]))


@pytest.mark.parametrize(("entry", "ports"), [
    ({"port": 8080}, [8080]),
    ({"port": 8000, "endPort": 8080}, [8000, 8080]),
    ({"port": "http"}, [8080]),
    ({"port": "dns"}, []),
    ({}, [53, 8000, 8080]),
    ({"protocol": "UDP"}, []),
])
def test_ports(entry: dict[str, Any], ports: list[int]) -> None:
    rule = policy(ingress=[{"ports": [entry]}])
    assert [port for port in (53, 8000, 8080) if allowed(rule, port=port)] == ports


def test_a_port_name_means_that_of_the_pod_that_is_connected_to() -> None:
    dns = policy(egress=[{"ports": [{"port": "dns", "protocol": "UDP"}]}])
    assert allowed(dns, port=53, protocol="UDP", direction="Egress")
    assert not allowed(dns, port=53, direction="Egress") and not allowed(
        dns, port=53, protocol="UDP", direction="Egress", target=OUTSIDE
    )


def test_a_pod_always_reaches_itself() -> None:
    assert allowed(policy(), source=DB, target=DB)
    assert allowed(policy(policyTypes=["Egress"]), source=DB, target=DB, direction="Egress")
