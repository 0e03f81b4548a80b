"""Unreachable nodes, endpoints of Services, default objects of namespaces, and garbage collection of Pods."""

from typing import Any

import kube
import pytest
from apart import booted
from cluster_lab import deployment
from controllers_lab import OLD, World
from rollout_lab import RolloutLab

from orrery.controllers.events import Reconciled
from orrery.controllers.garbage.namespace import NamespaceController
from orrery.machinery.objects import (
    Document,
    condition_is_true,
    dig,
    find_condition,
    is_deleting,
    name_of,
    node_name_of,
)
from orrery.machinery.resources import (
    APISERVICES,
    DEPLOYMENTS,
    ENDPOINTS,
    ENDPOINTSLICES,
    LEASES,
    NAMESPACES,
    NODES,
    PODS,
    SERVICEACCOUNTS,
    SERVICES,
)
from orrery.machinery.wire import StatusError

pytestmark = pytest.mark.integration

WORKERS = ("worker-1", "worker-2", "worker-3", "worker-4")
CONTROL_PLANE = ("lb", "cp-1", "cp-2", "cp-3")


def node(world: World, name: str) -> Document:
    found: Document = world.ask(lambda api: api.get(NODES, name))
    return found


def taints(world: World, name: str) -> list[tuple[str, str]]:
    return [(t["key"].partition("/")[2], t["effect"]) for t in dig(node(world, name), "spec", "taints", default=[])]


def test_an_unreachable_node_is_marked_unknown_and_tainted_and_its_pods_are_evicted_after_their_toleration() -> None:
    world = booted(World)
    world.deployed(4)
    world.fault("crash-host", host="worker-1")
    took_s = world.until(lambda: world.not_ready_nodes() == ["worker-1"], 120)
    assert 40 <= took_s <= 60
    ready = find_condition(node(world, "worker-1"), "Ready") or {}
    assert (ready["status"], ready["reason"]) == ("Unknown", "NodeStatusUnknown")
    assert ready["message"] == "Kubelet stopped posting node status."
    world.run(5)
    assert taints(world, "worker-1") == [("unreachable", "NoSchedule"), ("unreachable", "NoExecute")]
    (lost,) = [pod for pod in world.all(PODS) if node_name_of(pod) == "worker-1"]
    assert not condition_is_true(lost, "Ready")
    world.run(280)
    assert len(world.creations) == 4, "its Pod tolerates the taint for 300 s"
    world.until(lambda: world.ready(OLD) == 4, 60)
    (lost,) = [pod for pod in world.all(PODS) if name_of(pod) == name_of(lost)]
    assert is_deleting(lost) and (find_condition(lost, "DisruptionTarget") or {})["reason"] == "DeletionByTaintManager"
    assert world.event_messages("NodeNotReady").count("Node worker-1 status is now: NodeNotReady") == 1
    assert world.event_messages("TaintManagerEviction") == [f"Marking for deletion Pod default/{name_of(lost)}"]


def test_a_node_that_recovers_in_time_keeps_its_pods() -> None:
    world = booted(World)
    world.deployed(4)
    world.fault("crash-host", host="worker-1")
    world.until(lambda: world.not_ready_nodes() == ["worker-1"], 120)
    world.run(200)
    world.fault("restart-host", host="worker-1")
    world.until(lambda: world.not_ready_nodes() == [])
    world.run(300)
    assert len(world.creations) == len(world.all(PODS)) == 4
    assert taints(world, "worker-1") == []
    (message,) = world.event_messages("TaintManagerEviction")
    assert message.startswith("Cancelling deletion of Pod default/web-")


def test_nothing_is_evicted_when_all_nodes_are_unreachable() -> None:
    world = booted(World)
    world.deployed(4)
    world.fault("partition", groups=[[*WORKERS], [*CONTROL_PLANE]])
    world.run(500)
    assert len(world.not_ready_nodes()) == 4
    assert [taints(world, name) for name in WORKERS] == [[("unreachable", "NoSchedule")]] * 4
    world.fault("heal-all")
    world.settle(OLD, 4)
    assert len(world.creations) == 4


def test_pods_are_evicted_from_three_of_four_nodes_because_all_zones_are_small() -> None:
    """Both nodes of zone-a, which has failed completely, and one of the two nodes of zone-b."""
    world = booted(World)
    for name in WORKERS[:3]:
        world.fault("crash-host", host=name)
    world.until(lambda: len(world.not_ready_nodes()) == 3, 120)
    world.run(30)
    assert [("unreachable", "NoExecute") in taints(world, name) for name in WORKERS] == [True, True, True, False]


def test_every_node_gets_a_registered_event() -> None:
    world = booted(World)
    world.run(10)
    event_messages = world.event_messages("RegisteredNode")
    assert {f"Node {name} event: Registered Node {name} in Controller" for name in WORKERS} <= set(event_messages)


def test_the_pods_and_lease_of_a_permanently_deleted_node_are_deleted_too() -> None:
    world = booted(World)
    world.deployed(4)
    world.fault("crash-host", host="worker-2")
    world.ask(lambda api: api.delete(NODES, "worker-2"))
    world.make(kube.service())
    world.until(lambda: not [pod for pod in world.all(PODS) if node_name_of(pod) == "worker-2"], 120)
    world.settle(OLD, 4)
    assert "worker-2" not in [name_of(lease) for lease in world.objects(LEASES, "kube-node-lease")]
    assert world.event_messages("RemovingNode") == ["Node worker-2 event: Removing Node worker-2 from Controller"]
    assert world.event_messages("FailedToUpdateEndpointSlices")[0].endswith("default/web: Node worker-2 Not Found")


def test_the_pods_of_a_dead_node_go_when_it_is_tainted_out_of_service() -> None:
    world = booted(World)
    world.deployed(4)
    world.fault("crash-host", host="worker-2")
    world.run(400)  # evicted, but no kubelet confirms it
    stranded = {name_of(pod) for pod in world.all(PODS) if node_name_of(pod) == "worker-2"}
    assert stranded
    taint = {"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"}
    there = world.ask(lambda api: api.get(NODES, "worker-2"))["spec"]["taints"]
    patch = {"spec": {"taints": [*there, taint]}}
    world.ask(lambda api: api.patch(NODES, "worker-2", patch, type="merge"))
    world.run(30)
    assert not stranded & {name_of(pod) for pod in world.all(PODS)}


# Services


def addresses(world: World) -> tuple[list[str], list[str]]:
    """The ready addresses in EndpointSlices, and those in Endpoints."""
    slices = [one for one in world.objects(ENDPOINTSLICES, "default") if name_of(one).startswith("web-")]
    endpoints = [endpoint for one in slices for endpoint in one.get("endpoints") or []]
    ready = [endpoint["addresses"][0] for endpoint in endpoints if endpoint["conditions"]["ready"]]
    mirrors = [one for one in world.objects(ENDPOINTS, "default") if name_of(one) == "web"]
    mirrored = [a["ip"] for one in mirrors for subset in one.get("subsets") or [] for a in subset.get("addresses", [])]
    return sorted(ready), sorted(mirrored)


def test_endpoint_slices_and_endpoints_hold_the_ready_pods_of_a_service() -> None:
    world = booted(World)
    world.ask(lambda api: api.create(SERVICES, kube.service()))
    world.run(2)
    (empty,) = [one for one in world.objects(ENDPOINTSLICES, "default") if name_of(one).startswith("web-")]
    assert not empty.get("endpoints") and not empty.get("ports")
    world.deployed(3)
    world.run(2)
    ips = sorted(pod["status"]["podIP"] for pod in world.all(PODS))
    assert addresses(world) == (ips, ips)
    (full,) = [one for one in world.objects(ENDPOINTSLICES, "default") if name_of(one).startswith("web-")]
    assert name_of(full) == name_of(empty), "the empty slice is reused"
    loose = world.all(PODS)[0]
    world.ask(lambda api: api.patch(PODS, name_of(loose), {"metadata": {"labels": {"app": "other"}}}, "default"))
    world.until(lambda: len(world.all(PODS)) == 4 and world.ready() == 4)
    world.run(2)
    ready, mirrored = addresses(world)
    assert ready == mirrored and len(ready) == 3 and loose["status"]["podIP"] not in ready
    world.ask(lambda api: api.delete(SERVICES, "web", "default"))
    world.until(lambda: addresses(world) == ([], []))


# Namespaces


def test_deleting_a_namespace_deletes_its_contents_and_reports_what_it_waits_for() -> None:
    world = booted(World)
    made = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "room"}}
    world.ask(lambda api: api.create(NAMESPACES, made))
    world.until(lambda: [name_of(a) for a in world.objects(SERVICEACCOUNTS, "room")] == ["default"])
    inside = deployment(replicas=2)
    inside["metadata"]["namespace"] = "room"
    inside["spec"]["template"]["spec"]["containers"][0].update(image="busybox", command=["sleep", "9999"])
    world.ask(lambda api: api.create(DEPLOYMENTS, inside))
    world.until(lambda: world.ready() == 2)
    world.ask(lambda api: api.delete(NAMESPACES, "room"))
    world.run(10)
    namespace = world.ask(lambda api: api.get(NAMESPACES, "room"))
    remaining = find_condition(namespace, "NamespaceContentRemaining") or {}
    assert remaining["message"] == "Some resources are remaining: pods. has 2 resource instances"
    assert len(world.all(DEPLOYMENTS)) == 1, "Pods are deleted first"
    world.run(60)
    with pytest.raises(StatusError, match="not found"):
        world.ask(lambda api: api.get(NAMESPACES, "room"))
    assert [world.all(kind) for kind in world.WATCHED] == [[], [], []]
    assert len(world.creations) == 2, "no object can be created in a terminating namespace"


def test_a_namespace_reports_pods_that_stay_after_their_grace_period() -> None:
    def failure() -> dict[str, str]:
        return dict(find_condition(lab.do(lab.api.get(NAMESPACES, "room")), "NamespaceDeletionContentFailure") or {})

    lab = RolloutLab(kinds=(NamespaceController,))  # its kubelet only removes Pods in the namespace default
    lab.do(lab.api.create(NAMESPACES, {"metadata": {"name": "room"}}))
    lab.do(lab.api.create(SERVICEACCOUNTS, {"metadata": {"name": "default", "namespace": "room"}}))
    spec = {"nodeName": "dead", "containers": [{"name": "main", "image": "nginx"}]}
    lab.do(lab.api.create(PODS, {"metadata": {"name": "web", "namespace": "room"}, "spec": spec}))
    lab.do(lab.api.delete(NAMESPACES, "room"))
    lab.run(25)
    assert failure()["status"] == "False"
    lab.run(25)
    assert failure()["message"].endswith("unexpected items still remain in namespace: room for gvr: /v1, Resource=pods")


def test_an_empty_namespace_that_another_finalizer_keeps_says_that_it_is_empty() -> None:
    lab = RolloutLab(kinds=(NamespaceController,))
    lab.do(lab.api.create(NAMESPACES, {"metadata": {"name": "kept"}, "spec": {"finalizers": ["example.com/hold"]}}))
    lab.do(lab.api.delete(NAMESPACES, "kept"))
    lab.run(10)
    there = lab.do(lab.api.get(NAMESPACES, "kept"))
    assert there["spec"]["finalizers"] == ["example.com/hold"]
    assert (find_condition(there, "NamespaceContentRemaining") or {})["reason"] == "ContentRemoved"


def test_a_namespace_waits_for_an_aggregated_api_server_that_does_not_answer() -> None:
    world = booted(World)
    service = {"namespace": "default", "name": "metrics"}
    spec = {"group": "metrics.example.com", "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 100}
    name = "v1.metrics.example.com"
    made = {"apiVersion": APISERVICES.api_version, "kind": "APIService", "metadata": {"name": name},
            "spec": {**spec, "service": service, "insecureSkipTLSVerify": True}}
    world.ask(lambda api: api.create(APISERVICES, made))
    world.ask(lambda api: api.create(NAMESPACES, kube.thing("Namespace", "room", namespace="")))
    world.ask(lambda api: api.delete(NAMESPACES, "room"))
    world.run(60)
    held = find_condition(world.ask(lambda api: api.get(NAMESPACES, "room")), "NamespaceDeletionDiscoveryFailure") or {}
    assert (held["status"], held["reason"]) == ("True", "DiscoveryFailed")
    assert "metrics.example.com/v1: stale GroupVersion discovery" in held["message"]
    world.ask(lambda api: api.delete(APISERVICES, name))
    world.run(30)
    with pytest.raises(StatusError, match="not found"):
        world.ask(lambda api: api.get(NAMESPACES, "room"))


def test_a_deleted_default_service_account_is_created_again() -> None:
    world = booted(World)
    world.ask(lambda api: api.delete(SERVICEACCOUNTS, "default", "default"))
    world.until(lambda: [name_of(a) for a in world.objects(SERVICEACCOUNTS, "default")] == ["default"], 10)


# Idle clusters


def test_controllers_write_nothing_in_an_idle_cluster() -> None:
    world = booted(World)
    world.deployed(3)
    world.run(30)
    acted: list[Any] = []
    writes: list[str] = []

    def see(event: Any) -> None:
        if isinstance(event, Reconciled):
            acted.append(event)
        if event.TYPE == "EtcdApplied" and event.member.startswith("cp-1"):
            writes.extend(key for key, *_ in event.puts if not key.startswith("/registry/leases/"))
            writes.extend(event.deletes)

    world.kernel.trace.subscribe(see)
    world.run(120)
    assert acted == [] and writes == []
