"""A cluster whose machines belong to a cloud."""

from typing import Any

import kube
import pytest
from cluster_lab import ClusterLab, deployment
from test_cluster_ingress import curl

from orrery.cluster import default_config, parse
from orrery.cluster.cloud.nodes import SHUTDOWN, set_taints
from orrery.cluster.cloud.provider import Cloud
from orrery.cluster.cloud.services import EXCLUDED
from orrery.cluster.config import CloudConfig, control_plane_hosts, worker_hosts
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resources import DEPLOYMENTS, EVENTS, NODES, SERVICES
from orrery.machinery.wire import StatusError
from orrery.node.traffic.network import PodNetwork

HELLO = "gcr.io/google-samples/hello-app:1.0"


def test_the_configuration_can_name_a_region() -> None:
    config = parse("apiVersion: orrery.dev/v1\nkind: Cluster\ncloud: {region: eu-west-1}\n")
    assert config.cloud is not None and config.cloud.region == "eu-west-1"


@pytest.mark.parametrize(("workers", "zones"), [
    ("2", ["zone-a", "zone-a", "zone-b"]), ("[{name: a, zone: east}, {name: b}]", ["east"] * 3),
    ("[{name: a}, {name: b, zone: east}]", ["eu-1-a", "eu-1-a", "east"]),
])
def test_a_machine_without_a_zone_is_in_that_of_the_first_worker(workers: str, zones: list[str]) -> None:
    config = parse(f"apiVersion: orrery.dev/v1\nkind: Cluster\ncloud: {{region: eu-1}}\nworkers: {workers}\n")
    assert config.cloud is not None
    machines = Cloud(config, config.cloud, PodNetwork()).instances.values()
    assert [machine.zone for machine in machines][-3:] == zones


@pytest.mark.integration
def test_a_load_balancer_uses_healthy_nodes_and_goes_with_its_service() -> None:
    config = default_config().replace(workers=worker_hosts(3), control_planes=control_plane_hosts(1))
    lab = ClusterLab(config.replace(cloud=CloudConfig()))

    def address() -> str:
        found = dig(lab.ask(lambda api: api.get(SERVICES, "web", "default")), "status", "loadBalancer", "ingress")
        return str(found[0]["ip"]) if found else ""

    lab.ask(lambda api: api.create(DEPLOYMENTS, deployment("web", 1, HELLO)))
    spec = {"type": "LoadBalancer", "externalTrafficPolicy": "Local", "selector": {"app": "web"}}
    lab.ask(lambda api: api.create(SERVICES, kube.service("web", ports=[{"port": 80, "targetPort": 8080}], **spec)))
    lab.until(lambda: bool(address()))
    ip = address()
    lab.until(lambda: curl(lab, "-m", "1", f"http://{ip}")[0] == 0)
    assert all(curl(lab, "-m", "1", f"http://{ip}")[0] == 0 for _ in range(8)), "only the Pod's node gets connections"
    reasons = {event["reason"] for event in lab.objects(EVENTS, "default") if name_of(event).startswith("web.")}
    assert {"EnsuringLoadBalancer", "EnsuredLoadBalancer"} <= reasons

    seen: list[Any] = []
    lab.kernel.trace.subscribe(seen.append)
    lab.ask(lambda api: api.delete(NODES, "worker-3"))
    lab.run(11)
    lab.ask(lambda api: api.delete(SERVICES, "web", "default"))
    lab.until(lambda: not lab.cluster.pods.balancers)
    lab.until(lambda: not any(name_of(service) == "web" for service in lab.objects(SERVICES, "default")))
    assert curl(lab, "-m", "1", f"http://{ip}")[0] == 28
    acts = {one.actions[0] for one in seen if one.TYPE == "Reconciled"}
    assert {"deleted the route", "deleted the load balancer"} <= acts
    assert "updated the load balancer (nodes: 2, ports: 1)" in acts


@pytest.mark.integration
def test_a_load_balancer_reports_changes_and_goes_even_without_its_finalizer() -> None:
    config = default_config().replace(workers=worker_hosts(1), control_planes=control_plane_hosts(1))
    lab = ClusterLab(config.replace(cloud=CloudConfig()))

    def events() -> dict[str, tuple[str, int]]:
        found = [one for one in lab.objects(EVENTS, "default") if name_of(one).startswith("web.")]
        return {one["reason"]: (one["message"], one["count"]) for one in found}

    def change(patch: dict[str, Any]) -> None:
        lab.ask(lambda api: api.patch(SERVICES, "web", patch, "default", type="merge"))
        lab.run(2)

    lab.until(lambda: all("providerID" in node["spec"] for node in lab.objects(NODES)))
    lab.ask(lambda api: api.create(SERVICES, kube.service("web", ports=[{"port": 80}])))
    change({"spec": {"type": "LoadBalancer"}})
    lab.until(lambda: "EnsuredLoadBalancer" in events())
    change({"spec": {"externalTrafficPolicy": "Local"}})
    assert events() == {
        "Type": ("ClusterIP -> LoadBalancer", 1), "ExternalTrafficPolicy": ("Cluster -> Local", 1),
        "EnsuringLoadBalancer": ("Ensuring load balancer", 2), "EnsuredLoadBalancer": ("Ensured load balancer", 2),
    }
    excluded = {"metadata": {"labels": {EXCLUDED: ""}}}
    lab.ask(lambda api: api.patch(NODES, "worker-1", excluded, type="merge"))
    lab.until(lambda: "UnAvailableLoadBalancer" in events(), 5)
    change({"metadata": {"finalizers": None}})
    lab.ask(lambda api: api.delete(SERVICES, "web", "default"))
    lab.until(lambda: not lab.cluster.pods.balancers, 5)


@pytest.mark.integration
def test_the_cloud_does_not_remove_a_taint_that_was_added_meanwhile() -> None:
    lab = ClusterLab(default_config().replace(workers=worker_hosts(1), control_planes=control_plane_hosts(1)))
    seen = lab.ask(lambda api: api.get(NODES, "worker-1"))
    added = [{"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}]
    lab.ask(lambda api: api.patch(NODES, "worker-1", {"spec": {"taints": added}}, type="merge"))
    with pytest.raises(StatusError, match="the object has been modified"):
        lab.ask(lambda api: set_taints(api, seen, [SHUTDOWN]))


@pytest.mark.integration
def test_a_stopped_machine_is_reported_once_and_then_polled_quietly() -> None:
    config = default_config().replace(workers=worker_hosts(2), control_planes=control_plane_hosts(1))
    lab = ClusterLab(config.replace(cloud=CloudConfig()))
    lab.run(10)
    seen: list[Any] = []
    lab.kernel.trace.subscribe(seen.append)
    lab.fault("crash-host", host="worker-2")
    lab.run(80)
    polls = [one.quiet for one in seen if getattr(one, "kind", "") == "DescribeInstance" and hasattr(one, "quiet")]
    assert len(polls) > 4 and all(polls)
    acts = [one.actions for one in seen if getattr(one, "controller", "") == "cloud-node-lifecycle"
            and one.TYPE == "Reconciled"]
    assert acts == [["added the taint node.cloudprovider.kubernetes.io/shutdown"]]


@pytest.mark.integration
def test_without_a_cloud_the_address_stays_pending() -> None:
    lab = ClusterLab(default_config().replace(workers=worker_hosts(1), control_planes=control_plane_hosts(1)))
    lab.ask(lambda api: api.create(SERVICES, kube.service("web", type="LoadBalancer", ports=[{"port": 80}])))
    lab.run(60)
    assert dig(lab.ask(lambda api: api.get(SERVICES, "web", "default")), "status") == {"loadBalancer": {}}
    assert all("providerID" not in node["spec"] for node in lab.objects(NODES))
