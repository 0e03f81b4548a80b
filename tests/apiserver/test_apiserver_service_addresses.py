"""IPAddresses and ServiceCIDRs; other ways to reach known kinds."""

from __future__ import annotations

from apiserver_lab import PODS, SERVICES, Lab, pod

NETWORKING = "/apis/networking.k8s.io/v1"
EVENTS = "/apis/events.k8s.io/v1/namespaces/default/events"


def test_every_service_has_an_ip_address_object() -> None:
    lab = Lab()
    service = lab.ok("POST", SERVICES, {"metadata": {"name": "web"}, "spec": {"ports": [{"port": 80}]}})
    address = service["spec"]["clusterIP"]
    found = lab.ok("GET", f"{NETWORKING}/ipaddresses/{address}")
    assert found["spec"]["parentRef"] == {"resource": "services", "namespace": "default", "name": "web"}
    lab.ok("DELETE", f"{SERVICES}/web")
    assert lab.fails("GET", f"{NETWORKING}/ipaddresses/{address}")[0] == 404
    assert lab.ok("GET", f"{NETWORKING}/servicecidrs/kubernetes")["spec"]["cidrs"] == ["10.96.0.0/12"]


def test_a_service_cidr_adds_addresses() -> None:
    lab = Lab()
    spec = {"clusterIP": "10.200.0.7", "ports": [{"port": 80}]}
    assert "is not in the valid range" in lab.fails("POST", SERVICES, {"metadata": {"name": "web"}, "spec": spec})[2]
    more = {"metadata": {"name": "more"}, "spec": {"cidrs": ["10.200.0.0/24"]}}
    made = lab.ok("POST", f"{NETWORKING}/servicecidrs", more)
    assert made["status"]["conditions"][0]["status"] == "True"
    lab.settle(1)
    assert lab.ok("POST", SERVICES, {"metadata": {"name": "web"}, "spec": spec})["spec"]["clusterIP"] == "10.200.0.7"


def test_events_have_two_forms() -> None:
    lab = Lab()
    event = {
        "metadata": {"name": "a"}, "eventTime": "2026-01-01T00:00:00.000000Z", "reportingController": "example.com/me",
        "reportingInstance": "me-1", "action": "Looking", "reason": "Seen", "type": "Normal", "note": "hello",
        "regarding": {"kind": "Pod", "namespace": "default", "name": "web"},
    }
    watch = lab.watch(EVENTS)
    lab.ok("POST", EVENTS, event)
    core = lab.ok("GET", "/api/v1/namespaces/default/events/a")
    assert (core["message"], core["involvedObject"]["name"], core["kind"]) == ("hello", "web", "Event")
    kind, seen = watch.next()
    assert (kind, seen["note"], seen["apiVersion"]) == ("ADDED", "hello", "events.k8s.io/v1")
    assert "reportingController: Required" in lab.fails("POST", EVENTS, {**event, "reportingController": ""})[2]


def test_a_binding_may_be_created_in_its_namespace() -> None:
    lab = Lab()
    lab.ok("POST", PODS, pod())
    lab.ok("POST", "/api/v1/namespaces/default/bindings", {"metadata": {"name": "web"}, "target": {"name": "worker-1"}})
    assert lab.ok("GET", f"{PODS}/web")["spec"]["nodeName"] == "worker-1"
