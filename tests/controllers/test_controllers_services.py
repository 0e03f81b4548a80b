"""The endpoints of a Service.

Sources: "Service" and "EndpointSlices" (Conditions, Management, Distribution) in Kubernetes' documentation;
staging/src/k8s.io/endpointslice, pkg/controller/endpoint.
"""

from typing import Any

import kube
import pytest
from controller_objects import pod, service
from rollout_lab import RolloutLab

from orrery.controllers.network import endpoints
from orrery.controllers.network.endpoints import OVER_CAPACITY, EndpointsController, subsets_of, truncated
from orrery.controllers.network.endpointslice import endpoint_of
from orrery.controllers.network.services import has_endpoints, ports_of, service_selector
from orrery.machinery.objects import annotations_of
from orrery.machinery.resources import ENDPOINTS, PODS

READY = "2026-01-01T00:00:00Z"
HTTP = {"name": "http", "containerPort": 8080}


def test_a_named_target_port_is_looked_up_in_each_pods_containers() -> None:
    wanted = service(
        {"name": "web", "port": 80, "targetPort": "http"}, {"port": 81, "targetPort": 8081},
        {"port": 82, "protocol": "UDP"}, {"port": 83, "targetPort": "missing"},
    )
    one = pod("a", containers=[{"name": "side"}, {"name": "main", "ports": [HTTP]}])
    assert ports_of(wanted, one) == [
        {"name": "web", "port": 8080, "protocol": "TCP"}, {"name": "", "port": 8081, "protocol": "TCP"},
        {"name": "", "port": 82, "protocol": "UDP"},
    ]


def test_a_service_selects_pods_with_all_its_labels_and_none_without_a_selector() -> None:
    wanted = service(selector={"app": "web", "tier": "front"})
    assert service_selector(wanted).matches({"app": "web", "tier": "front", "more": "x"})
    assert not service_selector(wanted).matches({"app": "web"})
    assert not service_selector(service(selector={})).matches({"app": "web"})


def test_endpoints_of_services_without_a_selector_or_with_an_external_name_are_not_managed() -> None:
    assert has_endpoints(service())
    assert not has_endpoints(service(selector=None))
    assert not has_endpoints(service(type="ExternalName"))


@pytest.mark.parametrize(
    ("is_ready", "deleting", "always", "conditions"),
    [
        (True, False, False, (True, True, False)),
        (False, False, False, (False, False, False)),
        (True, True, False, (False, True, True)),  # it still serves, but gets no new connections
        (False, True, False, (False, False, True)),
        (False, False, True, (True, False, False)),  # publishNotReadyAddresses affects only `ready`
        (True, True, True, (True, True, True)),
    ],
)
def test_an_endpoint_is_ready_when_its_pod_is_ready_and_not_terminating(
    is_ready: bool, deleting: bool, always: bool, conditions: tuple[bool, bool, bool]
) -> None:
    one = pod("a", ready=READY if is_ready else "", deleting=deleting, ip="10.1.0.1")
    event_messages = endpoint_of(service(publishNotReadyAddresses=always), one)["conditions"]
    assert (event_messages["ready"], event_messages["serving"], event_messages["terminating"]) == conditions


def test_an_endpoint_names_its_pod_node_and_zone() -> None:
    one = pod("a", ip="10.1.0.1", node="n7", hostname="db-0", subdomain="web")
    endpoint = endpoint_of(service(), one, "zone-b")
    assert {key: endpoint[key] for key in ("addresses", "nodeName", "zone", "hostname")} == {
        "addresses": ["10.1.0.1"], "nodeName": "n7", "zone": "zone-b", "hostname": "db-0",
    }
    assert endpoint["targetRef"] == {"kind": "Pod", "namespace": "default", "name": "a", "uid": "a"}


def addresses(subset: dict[str, Any], kind: str) -> list[str]:
    return [address["ip"] for address in subset.get(kind, [])]


def test_endpoints_separate_ready_from_not_ready_addresses_and_omit_terminating_pods() -> None:
    pods = [
        pod("b", ip="10.1.0.2"), pod("a", ready=READY, ip="10.1.0.1"), pod("c", phase="Succeeded", ip="10.1.0.3"),
        pod("d", ready=READY, deleting=True, ip="10.1.0.4"), pod("e", ready=READY),
    ]
    (subset,) = subsets_of(service({"port": 80}), pods)
    assert (addresses(subset, "addresses"), addresses(subset, "notReadyAddresses")) == (["10.1.0.1"], ["10.1.0.2"])
    assert subset["ports"] == [{"name": "", "port": 80, "protocol": "TCP"}]
    (all_of_them,) = subsets_of(service({"port": 80}, publishNotReadyAddresses=True), pods)
    assert addresses(all_of_them, "addresses") == ["10.1.0.1", "10.1.0.2", "10.1.0.4"]


def test_endpoints_do_not_depend_on_the_order_of_the_pods() -> None:
    pods = [pod(name, ready=READY, ip=f"10.1.0.{n}") for n, name in enumerate("cab")]
    assert subsets_of(service({"port": 80}), pods) == subsets_of(service({"port": 80}), pods[::-1])


def test_pods_with_different_ports_get_separate_subsets() -> None:
    other = pod("b", ip="10.1.0.2", containers=[{"name": "main", "ports": [{**HTTP, "containerPort": 9090}]}])
    one = pod("a", ip="10.1.0.1", containers=[{"name": "main", "ports": [HTTP]}])
    subsets = subsets_of(service({"port": 80, "targetPort": "http"}), [one, other])
    assert [subset["ports"][0]["port"] for subset in subsets] == [8080, 9090]


def test_endpoints_name_the_host_and_leave_out_a_pod_without_any_of_the_ports() -> None:
    wanted = service({"port": 80, "targetPort": "http"})
    containers, subdomain = [{"name": "main", "ports": [HTTP]}], wanted["metadata"]["name"]
    named = pod("a", ip="10.1.0.1", ready=READY, containers=containers, hostname="first", subdomain=subdomain)
    (subset,) = subsets_of(wanted, [named, pod("b", ip="10.1.0.2", ready=READY)])
    assert [address["hostname"] for address in subset["addresses"]] == ["first"]


@pytest.mark.parametrize(
    ("sizes", "kept"),
    [
        ([(600, 400)], [(600, 400)]),
        ([(1001, 5)], [(1000, 0)]),
        ([(1000, 0), (500, 0), (0, 7)], [(667, 0), (333, 0)]),
        ([(300, 900), (300, 300)], [(300, 300), (300, 100)]),
    ],
)
def test_endpoints_keep_a_thousand_addresses_and_prefer_ready_ones(
    sizes: list[tuple[int, int]], kept: list[tuple[int, int]]
) -> None:
    subsets = truncated([{"addresses": [{}] * ready, "notReadyAddresses": [{}] * rest} for ready, rest in sizes])
    assert [(len(one.get("addresses", ())), len(one.get("notReadyAddresses", ()))) for one in subsets] == kept


def test_endpoints_are_marked_for_as_long_as_they_are_truncated(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(endpoints, "MAX_ADDRESSES", 1)
    lab = RolloutLab(kinds=(EndpointsController,))
    lab.apply(kube.service("web", selector={"app": "web"}, ports=[{"port": 80}]))
    for number in (1, 2):
        lab.apply(kube.pod(f"p{number}", metadata={"labels": {"app": "web"}}))
        address = {"status": {"podIP": f"10.1.0.{number}"}}
        lab.do(lab.api.patch(PODS, f"p{number}", address, "default", type="merge", subresource="status"))
    lab.run(3)
    assert annotations_of(lab.get(ENDPOINTS))[OVER_CAPACITY] == "truncated"
    assert [one["ip"] for one in lab.get(ENDPOINTS)["subsets"][0]["addresses"]] == ["10.1.0.1"]
    lab.delete(PODS, "p2")
    lab.run(3)
    assert OVER_CAPACITY not in annotations_of(lab.get(ENDPOINTS))


def test_a_port_that_all_pods_have_gets_one_subset_with_all_of_them() -> None:
    named = pod("a", ip="10.1.0.1", ready=READY, containers=[{"name": "main", "ports": [HTTP]}])
    wanted = service({"name": "all", "port": 53}, {"name": "some", "port": 80, "targetPort": "http"})
    subsets = subsets_of(wanted, [named, pod("b", ip="10.1.0.2", ready=READY)])
    found = [([port["name"] for port in one["ports"]], len(one["addresses"])) for one in subsets]
    assert found == [(["all"], 2), (["some"], 1)]
