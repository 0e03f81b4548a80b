"""Gateway API: which rule a request is for, and the controller in a cluster."""

from pathlib import Path
from typing import Any

import pytest
import yaml
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.images.addons.ingress.gateway_routes import attachment, listener_for, rule_for, weighted_backend
from orrery.run.simulation import Simulation

EXAMPLES = Path(__file__).parents[2] / "examples"
GATEWAY = """apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: door, namespace: default}
spec:
  gatewayClassName: ours
  listeners:
  - {name: any, protocol: HTTP, port: 80, hostname: "*.shop.test"}
  - name: team
    protocol: HTTP
    port: 80
    hostname: team.shop.test
    allowedRoutes: {kinds: [{kind: HTTPRoute}], namespaces: {from: Selector, selector: {matchLabels: {team: a}}}}
"""
OTHERS = """apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: ours}
spec: {controllerName: example.com/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: theirs}
spec: {controllerName: example.com/other}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: cart}
spec:
  parentRefs: [{name: door}]
  hostnames: [www.shop.test]
  rules:
  - {matches: [{path: {value: /cart}}], backendRefs: [{name: cart, port: 80}]}
  - {matches: [{path: {value: /cart}, headers: [{name: Env, value: canary}]}], backendRefs: [{name: canary, port: 80}]}
"""


def route(name: str, match: str, hostname: str = "", kind: str = "HTTPRoute", space: str = "default") -> dict[str, Any]:
    spec = {"hostnames": [hostname] if hostname else [], "rules": [{"matches": [yaml.safe_load(match)]}]}
    return {"kind": kind, "metadata": {"name": name, "namespace": space}, "spec": spec}


def with_example(name: str) -> TerminalClient:
    """A small cluster with one of the files in examples/."""
    config = default_config()
    config = config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1])
    terminal = TerminalClient(Simulation(7, config))
    apply(terminal, (EXAMPLES / name).read_text())
    return terminal


def apply(terminal: TerminalClient, text: str) -> None:
    shown = terminal.run(f"kubectl apply -f - <<'END'\n{text}END")
    assert all(line.endswith(("created", "configured")) for line in shown.splitlines()), shown
    terminal.wait(15)


@pytest.mark.parametrize(("request_line", "expected"), [
    ("GET a.test /", "all"), ("GET a.test /cart/1", "cart"), ("GET a.test /cartoon", "all"),
    ("GET a.test /cart", "exact"),
    ("PUT a.test /cart/1", "put"), ("GET a.test /cart/1?v=2", "query"), ("GET x.y.b.test /cart", "wild"),
    ("GET b.test /", "all"), ("POST c.test /shop.Cart/Add", "call"), ("POST c.test /shop.Cart/Drop", "all"),
])
def test_the_most_specific_rule_counts(request_line: str, expected: str) -> None:
    routes = [
        route("all", "{}"), route("cart", "path: {value: /cart/}"), route("exact", "path: {type: Exact, value: /cart}"),
        route("put", "{path: {value: /cart/}, method: PUT}"), route("wild", "{}", "*.b.test"),
        route("query", "{path: {value: /cart/}, queryParams: [{name: v, value: '2'}]}"),
        route("call", "method: {service: shop.Cart, method: Add}", "c.test", "GRPCRoute"),
    ]
    method, host, target = request_line.split()
    found = rule_for(routes, host, method, target, {})
    assert found is not None and found[0]["metadata"]["name"] == expected


@pytest.mark.parametrize(("request_line", "headers", "expected"), [
    ("GET a.test /", "{}", "all"), ("GET a.test /", "{env: canary}", "one"), ("GET a.test /", "{env: Canary}", "all"),
    ("GET a.test /", "{env: canary, v: b}", "two"), ("GET a.test /", "{v: b}", "all"),
    ("GET a.test /?v=2", "{env: canary}", "one"), ("PUT a.test /", "{env: canary}", "method"),
    ("GET a.test /cart", "{env: canary}", "path"), ("POST c.test /shop.Cart/Drop", "{}", "call"),
    ("POST c.test /shop.Cart/Drop", "{env: canary}", "call-one"),
    ("POST c.test /shop.Cart/Add", "{env: canary}", "call-add"),
])
def test_headers_count_after_the_method_and_before_the_query(request_line: str, headers: str, expected: str) -> None:
    canary = "{name: Env, value: canary}"
    routes = [
        route("all", "{}"), route("one", f"headers: [{canary}, {{name: env, value: ignored}}]"),
        route("two", f"headers: [{canary}, {{name: v, value: b}}]"), route("method", "method: PUT"),
        route("a-query", "queryParams: [{name: v, value: '2'}]"), route("path", "path: {value: /cart}"),
        route("call", "method: {service: shop.Cart}", "c.test", "GRPCRoute"),
        route("call-one", f"{{method: {{service: shop.Cart}}, headers: [{canary}]}}", "c.test", "GRPCRoute"),
        route("call-add", "method: {service: shop.Cart, method: Add}", "c.test", "GRPCRoute"),
    ]
    method, host, target = request_line.split()
    found = rule_for(routes, host, method, target, yaml.safe_load(headers))
    assert found is not None and found[0]["metadata"]["name"] == expected


def test_listeners_choose_their_routes_and_requests() -> None:
    gateway, team = yaml.safe_load(GATEWAY), {"team": "a"}
    assert attachment(route("a", "{}"), {}, gateway, team).listeners == ["any", "team"]
    assert attachment(route("a", "{}", space="b"), {}, gateway, team).listeners == ["team"]
    assert attachment(route("a", "{}", space="b"), {}, gateway, {}).reason == "NotAllowedByListeners"
    assert attachment(route("a", "{}", kind="GRPCRoute"), {}, gateway, team).listeners == ["any"]
    assert attachment(route("a", "{}", "shop.test"), {}, gateway, {}).reason == "NoMatchingListenerHostname"
    assert attachment(route("a", "{}"), {"sectionName": "none"}, gateway, {}).reason == "NoMatchingParent"
    assert [listener_for(gateway, 80, host) for host in ("team.shop.test", "a.shop.test", "a")] == ["team", "any", ""]


def test_backends_share_requests_by_weight() -> None:
    rule = {"backendRefs": [{"name": name, "weight": weight} for name, weight in (("a", 0), ("b", 3), ("c", 1))]}
    chosen = [weighted_backend(route("r", "{}"), rule, lambda total, place=place: place % total) for place in range(8)]
    assert "".join(each[1].service for each in chosen if each) == "bbbcbbbc"


@pytest.mark.integration
def test_a_gateway_gets_an_address_and_forwards_requests() -> None:
    terminal = with_example("gateway-api.yaml")
    apply(terminal, f"{GATEWAY}---\n{OTHERS}")
    assert [len(line.split()) for line in terminal.run("kubectl get gc --no-headers").splitlines()] == [4, 3]
    _, _, address, programmed, _ = terminal.run("kubectl get gateway door --no-headers").split()
    reasons = "kubectl get httproute cart -o jsonpath='{.status.parents[*].conditions[*].reason}'"
    assert (programmed, terminal.run(reasons).split()) == ("True", ["Accepted", "BackendNotFound"])
    node = TerminalClient(terminal.simulation, host="worker-1")
    ask = f"curl -s -H 'Host: www.shop.test' {address}"
    assert node.run(f"{ask}/cart") == "Internal Server Error\n"
    terminal.run("kubectl create service clusterip cart --tcp=80:9376; sleep 3")
    assert node.run(f"{ask}/cart") == "Service Unavailable\n"
    terminal.run("kubectl run canary --image=traefik/whoami --port=80 --expose")
    terminal.run("kubectl run client --image=busybox -- sleep 999")
    terminal.run("kubectl run cart -l app=cart --image=registry.k8s.io/serve_hostname; sleep 10")
    assert (node.run(f"{ask}/cart/1").strip(), node.run(f"{ask}/other")) == ("cart", "Not Found\n")
    echoed = node.run(f"{ask}/cart -H 'ENV: canary' -H 'User-Agent: me'")
    assert {"Hostname: canary", "Env: canary", "User-Agent: me"} <= {*echoed.splitlines()}
    wget = f"kubectl exec client -- wget -qO- --header 'Host: www.shop.test' --header 'env: canary' {address}/cart"
    assert "Hostname: canary" in terminal.run(wget)
    large = f"x={'x' * 1000}; x=$x$x$x$x$x$x$x$x$x; {ask}/cart -H big:$x$x$x$x$x$x$x$x"
    assert node.run(large) == "431 Request Header Fields Too Large\n"
    versions = "kubectl get gateway-api,endpointslices -o jsonpath='{..resourceVersion}'"
    before = terminal.run(versions)
    assert terminal.run(f"sleep 20; {versions}") == before
    terminal.run("kubectl rollout restart -n kube-system deployment/gateway-controller; sleep 20")
    assert node.run(f"{ask}/cart").strip() == "cart"
    terminal.run("kubectl delete gateway door; sleep 20")
    assert "gateway-door" not in terminal.run("kubectl get services,endpointslices")
    assert terminal.run(reasons).strip() == ""
