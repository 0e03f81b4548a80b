"""The rules, events and delays of cloud-controller-manager. Source: k8s.io/cloud-provider."""

from itertools import pairwise
from typing import Any

import kube
import pytest
from cluster_lab import ClusterLab

from orrery.cluster import default_config
from orrery.cluster.cloud.services import EXCLUDED, _change
from orrery.cluster.config import CloudConfig, control_plane_hosts, worker_hosts
from orrery.kernel import SECOND
from orrery.machinery.objects import dig, find_condition, labels_of, name_of
from orrery.machinery.resources import CLUSTERROLES, EVENTS, NODES, SERVICES, Resource

ZONE = "topology.kubernetes.io/zone"
ROLE = "system:cloud-controller-manager"


class Lab(ClusterLab):
    def __init__(self) -> None:
        config = default_config().replace(workers=worker_hosts(2), control_planes=control_plane_hosts(1))
        super().__init__(config.replace(cloud=CloudConfig()))
        self.until(lambda: all(find_condition(node, "NetworkUnavailable") for node in self.objects(NODES)))

    def events(self, name: str) -> dict[str, str]:
        found = [one for one in self.objects(EVENTS, "default") if one["involvedObject"]["name"] == name]
        return {one["reason"]: one["message"] for one in found}

    def event(self, name: str, reason: str) -> str:
        self.until(lambda: reason in self.events(name), 70)
        return self.events(name)[reason]

    def balancer(self, name: str, **spec: Any) -> None:
        self.make(kube.service(name, type="LoadBalancer", ports=[{"port": 80}], **spec))

    def change(self, kind: Resource, name: str, patch: dict[str, Any], subresource: str = "") -> None:
        namespace = "default" if kind is SERVICES else ""
        self.ask(lambda api: api.patch(kind, name, patch, namespace, type="merge", subresource=subresource))
        self.run(1)

    def node(self, name: str) -> dict[str, Any]:
        return dict(self.ask(lambda api: api.get(NODES, name)))

    def allow(self, nodes: list[str], services: list[str]) -> None:
        """Replaces the manager's verbs for Nodes and Services."""
        rules = self.ask(lambda api: api.get(CLUSTERROLES, ROLE))["rules"]
        kept = [rule for rule in rules if not {"nodes", "services"} & {*rule["resources"]}]
        own = [{"apiGroups": [""], "resources": [kind], "verbs": verbs}
               for kind, verbs in (("nodes", nodes), ("services", services))]
        self.change(CLUSTERROLES, ROLE, {"rules": kept + own})


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


@pytest.mark.integration
def test_each_change_of_a_service_has_its_event(lab: Lab) -> None:
    lab.balancer("foreign", loadBalancerClass="example.com/own")
    lab.balancer("web")
    lab.event("web", "EnsuredLoadBalancer")
    assert lab.events("foreign") == {}
    ip = max(lab.cluster.pods.balancers).rpartition(".")[0] + ".9"
    for spec, reason, message in (
        ({"loadBalancerSourceRanges": ["10.0.0.0/8"]}, "LoadBalancerSourceRanges", "[] -> [10.0.0.0/8]"),
        ({"externalIPs": ["192.0.2.1"]}, "ExternalIP", "Count: 0 -> 1"),
        ({"loadBalancerIP": ip}, "LoadbalancerIP", f" -> {ip}"),
    ):
        lab.change(SERVICES, "web", {"spec": spec})
        assert lab.events("web")[reason] == message
    status = lab.ask(lambda api: api.get(SERVICES, "web", "default"))["status"]
    assert status["loadBalancer"]["ingress"][0]["ip"] == ip and [*lab.cluster.pods.balancers] == [ip]
    for value, nodes in (("true", ("worker-2",)), ("false", ("worker-1", "worker-2"))):
        lab.change(NODES, "worker-1", {"metadata": {"labels": {EXCLUDED: value}}})
        assert lab.cluster.pods.balancers[ip].nodes == nodes
    assert lab.events("web")["UpdatedLoadBalancer"] == "Updated load balancer with new hosts"
    lab.change(SERVICES, "web", {"spec": {"type": "ClusterIP", "loadBalancerSourceRanges": None}})
    assert lab.events("web").keys() >= {"DeletingLoadBalancer", "DeletedLoadBalancer"}
    service = lab.ask(lambda api: api.get(SERVICES, "web", "default"))
    assert service["status"] == {"loadBalancer": {}} and not service["metadata"].get("finalizers")


@pytest.mark.parametrize(("before", "after", "event"), [
    ({"externalIPs": ["192.0.2.1"]}, {"externalIPs": ["192.0.2.2"]}, ("ExternalIP", "Added: 192.0.2.2")),
    ({"ipFamilies": ["IPv4"]}, {"ipFamilies": ["IPv4", "IPv6"]}, ("IPFamilies", "Count: 1 -> 2")),
    ({}, {"healthCheckNodePort": 30001}, ("HealthCheckNodePort", "0 -> 30001")),
    ({"metadata": {"uid": "a"}}, {"metadata": {"uid": "b"}}, ("UID", "a -> b")),
    ({}, {"metadata": {"annotations": {"a": "b"}}, "externalTrafficPolicy": "Local"}, ("", "")),
    ({}, {"selector": {"app": "other"}}, None),
])
def test_rare_changes_of_a_service(before: dict[str, Any], after: dict[str, Any], event: Any) -> None:
    old, new = ({"metadata": each.get("metadata", {}), "spec": {"type": "LoadBalancer", **each}}
                for each in (before, after))
    assert _change(old, new) == event


@pytest.mark.integration
def test_labels_and_addresses_of_a_node_are_restored(lab: Lab) -> None:
    before = lab.node("worker-1")
    assert labels_of(before)["failure-domain.beta.kubernetes.io/zone"] == labels_of(before)[ZONE]
    assert lab.events("worker-1")["Synced"] == "Node synced successfully"
    lab.change(NODES, "worker-1", {"metadata": {"labels": {ZONE: "elsewhere"}}})
    assert labels_of(lab.node("worker-1")) == labels_of(before)
    wrong = [each for each in before["status"]["addresses"] if each["type"] != "ExternalIP"]
    lab.change(NODES, "worker-1", {"status": {"addresses": wrong}}, "status")
    lab.until(lambda: lab.node("worker-1")["status"]["addresses"] == before["status"]["addresses"], 300, 10)


@pytest.mark.integration
def test_a_failed_load_balancer_is_retried_after_five_seconds_and_then_up_to_five_minutes(lab: Lab) -> None:
    tries: list[int] = []
    lab.kernel.trace.subscribe(lambda event: tries.append(lab.kernel.now_ns) if event.TYPE == "WorkChanged" and (
        event.controller, event.key, event.change) == ("service", "default/bad", "taken") else None)
    lab.balancer("bad", loadBalancerIP="192.0.2.7")
    assert lab.event("bad", "SyncLoadBalancerFailed").startswith(
        "Error syncing load balancer: failed to ensure load balancer: ")
    lab.until(lambda: len(tries) == 8, 700, 10)
    assert [(after - before) // SECOND - 3 for before, after in pairwise(tries)] == [5, 10, 20, 40, 80, 160, 300]
    lab.ask(lambda api: api.delete(SERVICES, "bad", "default"))
    lab.event("bad", "DeletedLoadBalancer")
    assert "DeletingLoadBalancer" not in lab.events("bad"), "there was nothing to delete"


def test_missing_permissions_and_a_node_without_a_machine(lab: Lab) -> None:
    lab.allow(nodes=["get", "list", "watch", "patch"], services=["get", "list", "watch"])
    lab.balancer("denied")
    assert "failed to add load balancer cleanup finalizer: " in lab.event("denied", "SyncLoadBalancerFailed")
    lab.make({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "ghost"}})
    assert lab.event("ghost", "DeletingNode") == "Deleting node ghost because it does not exist in the cloud provider"
    assert lab.event("ghost", "DeletingNodeFailed").startswith("Failed deleting node ghost: ")
    message, node = lab.event("ghost", "FailedToCreateRoute"), lab.node("ghost")
    assert message.startswith(f"Could not create route {node['metadata']['uid']} {node['spec']['podCIDR']} for node ")
    assert dig(find_condition(node, "NetworkUnavailable"), "reason") == "NoRouteCreated"
    lab.allow(nodes=["*"], services=["*"])
    lab.until(lambda: "ghost" not in map(name_of, lab.objects(NODES)), 6)


def test_a_node_is_found_by_its_provider_id_rather_than_its_name(lab: Lab) -> None:
    for name, provider_id in (("alias", lab.node("worker-2")["spec"]["providerID"]), ("lost", "other://a/worker-2")):
        lab.make({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}, "spec": {"providerID": provider_id}})
    lab.run(6)
    assert {"alias", "lost"} & {*map(name_of, lab.objects(NODES))} == {"alias"}


@pytest.mark.integration
def test_what_fails_while_the_cloud_is_down_is_done_afterwards() -> None:
    lab = Lab()
    for name in ("kept", "deleted", "forced"):
        lab.balancer(name)
    assert 9 <= lab.until(lambda: len(lab.cluster.pods.balancers) == 3) <= 10, "one worker, and three seconds for each"
    lab.run(1)
    lab.fault("crash-process", component="cloud/cloud-api")
    lab.change(SERVICES, "forced", {"metadata": {"finalizers": None}})
    for name in ("deleted", "forced"):
        lab.ask(lambda api, name=name: api.delete(SERVICES, name, "default"))
    lab.ask(lambda api: api.delete(NODES, "worker-2"))
    assert lab.event("forced", "DeleteLoadBalancerFailed").startswith("Error deleting load balancer: ")
    assert "failed to check if load balancer exists before cleanup" in lab.event("deleted", "SyncLoadBalancerFailed")
    assert lab.event("kept", "UpdateLoadBalancerFailed").startswith(
        "Error updating load balancer with new hosts [worker-1] [node names limited, total number of nodes: 1], error: "
    )
    lab.kernel.hosts["cloud"].processes["cloud-api"].start()
    lab.until(lambda: [each.nodes for each in lab.cluster.pods.balancers.values()] == [("worker-1",)], 30)


@pytest.mark.integration
def test_a_new_manager_deletes_the_routes_of_nodes_that_are_gone() -> None:
    lab = Lab()
    manager = lab.kernel.hosts[lab.cluster.config.control_planes[0].name].processes["cloud-controller-manager"]
    lab.fault("crash-host", host="worker-2")
    manager.crash()
    lab.ask(lambda api: api.delete(NODES, "worker-2"))
    manager.start()
    lab.until(lambda: "worker-2" not in (lab.cluster.pods.routes or {}).values(), 30)
    assert "worker-1" in (lab.cluster.pods.routes or {}).values()
