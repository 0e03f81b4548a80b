"""What the controllers of Pods have in common: slow caches, adoption, batches, failures, and the order of deletion."""

from typing import Any

import kube
import pytest
from job_lab import job
from memory_lab import MemoryLab, at, at_ns
from sync_lab import TERMINATING_NAMESPACE, SyncLab, deleting, node, owned_by, pod

from orrery.client import ApiClient
from orrery.controllers.common import reports
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.configz import written_configuration
from orrery.controllers.manager import ControllerManager
from orrery.controllers.registry import CONTROLLERS
from orrery.controllers.workloads import pods
from orrery.controllers.workloads.daemonset import DaemonSetController
from orrery.controllers.workloads.job import JobController
from orrery.controllers.workloads.replicaset import ReplicaSetController
from orrery.controllers.workloads.statefulset import StatefulSetController
from orrery.kernel import SECOND, Address, DeadlineExceeded
from orrery.machinery.objects import Document, name_of, owners_of
from orrery.machinery.resources import CONTROLLERREVISIONS, PODS, REPLICASETS, by_kind
from orrery.machinery.writing.defaults import apply_defaults

OWNERS = {
    "ReplicaSet": ReplicaSetController, "StatefulSet": StatefulSetController, "DaemonSet": DaemonSetController,
    "Job": JobController,
}


def owner(kind: str, count: int = 1, **spec: Any) -> list[Document]:
    """The owner of so many Pods, and what else it needs for them."""
    if kind == "Job":
        template = {**job()["spec"]["template"], "metadata": {"labels": {"app": "web"}}}
        return [job("web", parallelism=count, template=template, selector={"matchLabels": {"app": "web"}})]
    if kind == "DaemonSet":
        return [kube.workload(kind), *(node(f"n{number + 1}") for number in range(count))]
    return [
        kube.workload(
            kind, replicas=count, **({"podManagementPolicy": "Parallel"} if kind == "StatefulSet" else {}), **spec
        )
    ]


@pytest.mark.parametrize("kind", OWNERS)
@pytest.mark.parametrize("slow", ["pods", "owner", "revisions"])
def test_nothing_is_written_twice_while_a_cache_is_behind(kind: str, slow: str) -> None:
    made = owner(kind, 2)
    resource = by_kind(made[0]["apiVersion"], kind)
    lab = SyncLab(OWNERS[kind], *made[1:])
    lab.hold_watches(*{"pods": [PODS], "revisions": [CONTROLLERREVISIONS]}.get(slow, []))
    lab.api.store(resource, apply_defaults(resource, made[0]))
    lab.api.held |= {resource: []} if slow == "owner" else {}
    lab.run(2)
    lab.release_watches()
    lab.run(1)
    writes = lab.writes("create")
    assert len(writes) == 2 + (kind in ("DaemonSet", "StatefulSet")) and len(lab.all(PODS)) == 2
    assert kind == "ReplicaSet" or not lab.failed_syncs()


@pytest.mark.parametrize("kind", OWNERS)
def test_a_pod_is_deleted_once_while_the_cache_is_behind(kind: str) -> None:
    wanted = owner(kind)
    lab = SyncLab(OWNERS[kind], *wanted)
    lab.start_pods()
    lab.hold_watches(PODS)
    lab.put(*([node(taints=[{"key": "t", "effect": "NoExecute"}])] if kind == "DaemonSet" else owner(kind, 0)))
    lab.change(by_kind(wanted[0]["apiVersion"], kind), "web", {"metadata": {"labels": {"sync": "again"}}})
    lab.run(2)
    lab.release_watches()
    lab.run(1)
    assert len(lab.writes("delete pods")) == 1


@pytest.mark.parametrize(("kind", "burst"), [("ReplicaSet", 500), ("Job", 500), ("DaemonSet", 250)])
def test_one_sync_plans_a_limited_number_of_pods_and_stops_at_a_general_failure(kind: str, burst: int) -> None:
    lab = SyncLab(OWNERS[kind], *owner(kind, burst + 1), failing="create pods")
    planned = [actions for _, _, actions in lab.reports() if actions[0].startswith("create ")]
    assert planned == [[f"create {burst}"]] * len(lab.times("create pods"))


def test_pods_are_created_in_batches_that_double() -> None:
    lab = SyncLab(ReplicaSetController, *owner("ReplicaSet", 12))
    times = [each.at_s for each in lab.api.requests if each.line.startswith("create pods")]
    assert [times.count(time) for time in dict.fromkeys(times)] == [1, 2, 4, 5]


@pytest.mark.parametrize("kind", ["ReplicaSet", "StatefulSet"])
@pytest.mark.parametrize(
    ("change", "is_adopted"), [({}, True), ({"uid": "successor"}, False), ({"deletionTimestamp": at(0)}, False)]
)
def test_orphans_are_adopted_only_if_the_server_still_has_the_owner(
    kind: str, change: Document, is_adopted: bool
) -> None:
    resource, others = by_kind("apps/v1", kind), owned_by(kube.workload("ReplicaSet", "other"))
    lab = SyncLab(OWNERS[kind], failing="create pods")
    lab.put(
        pod("web-0"), pod("web-1"), pod("web-2", "deleting"), pod("web-3", metadata=others),
        pod("web-4", metadata={"labels": {}})
    )
    lab.api.store(resource, made := apply_defaults(resource, owner(kind, 2)[0]))
    lab.api.held[resource] = []
    lab.api.store(resource, {**made, "metadata": {**made["metadata"], **change}})
    lab.run(0.003)
    assert sorted({*lab.writes("patch")}) == ["patch pods/web-0", "patch pods/web-1"] * is_adopted
    assert not is_adopted or 2 * len(lab.times(f"get {resource.plural}")) <= len(lab.times("patch"))


@pytest.mark.parametrize("kind", ["ReplicaSet", "StatefulSet"])
@pytest.mark.parametrize("is_deleted", [False, True])
def test_a_pod_with_other_labels_is_released_unless_its_owner_is_being_deleted(kind: str, is_deleted: bool) -> None:
    (made,) = owner(kind, 0)
    lab = SyncLab(
        OWNERS[kind], deleting(made)
        if is_deleted else made, pod("web-0", owner=made, metadata={"labels": {}}), pod("web-1")
    )
    assert [bool(owners_of(each)) for each in lab.all(PODS)] == [is_deleted, not is_deleted]


@pytest.mark.parametrize("code", [404, 500, 0])
def test_a_failed_deletion_is_a_replica_failure_unless_the_pod_is_gone(code: int) -> None:
    (made,) = owner("ReplicaSet")
    lab = SyncLab(ReplicaSetController, pod("a", owner=made), pod("b", owner=made))
    lab.fail("delete", code)
    lab.api.failures |= {} if code else {"delete": DeadlineExceeded("no")}
    lab.put(made)
    failed = (None, None) if code == 404 else ("True", "FailedDelete")
    assert lab.condition(REPLICASETS, "web", "ReplicaFailure") == failed
    assert ("FailedDelete" in lab.events()) == (code != 404)
    lab.api.failures.clear()
    lab.put(pod("c", "Failed", owner=made))
    lab.run(1)
    assert "conditions" not in lab.status(REPLICASETS) and lab.status(REPLICASETS)["terminatingReplicas"] == 1


def test_a_terminating_namespace_is_no_failure() -> None:
    lab = SyncLab(ReplicaSetController)
    lab.fail("create pods", 403, "Forbidden", **TERMINATING_NAMESPACE)
    lab.put(*owner("ReplicaSet"))
    assert not lab.events() and not lab.failed_syncs()


def test_pods_on_the_node_with_most_pods_of_the_same_deployment_are_deleted_first() -> None:
    of_web = owned_by(kube.workload("Deployment"))
    new, old = (
        kube.workload("ReplicaSet", name, metadata=of_web, replicas=2, selector={"matchLabels": {"app": "web"}})
        for name in "ab"
    )
    lab = SyncLab(
        ReplicaSetController, new, old, pod("a1", owner=new), pod("a2", owner=new, node="n2"),
        pod("b1", owner=old, node="n2"),
        pod("b2", owner=old, node="n3"), *(pod(f"ended-{number}", "Failed", owner=old) for number in range(3)),
    )
    lab.change(REPLICASETS, "a", {"spec": {"replicas": 1}})
    assert lab.writes("pods") == ["delete pods/a2"]


def test_the_status_of_a_replica_set_counts_labels_readiness_and_availability() -> None:
    (made,) = owner("ReplicaSet", 4, minReadySeconds=10, labels={"tier": "a"})
    full = {"labels": {"app": "web", "tier": "a", "more": ""}}
    states = ("a", "ready", -10, full), ("b", "ready", -5, None), ("c", "ready", -2, full), (
        "d", "unready", -20, None
    ), ("e", "deleting", -20, full)
    lab = SyncLab(
        ReplicaSetController, made,
        *(pod(name, state, owner=made, since_s=s, metadata=m) for name, state, s, m in states)
    )
    assert lab.status(REPLICASETS) == {
        "replicas": 4, "fullyLabeledReplicas": 2, "readyReplicas": 3, "availableReplicas": 1, "terminatingReplicas": 1,
        "observedGeneration": 1,
    }
    lab.run(20)
    assert lab.times("update") == [0, 5, 8]


def test_the_order_of_deletion() -> None:
    def cost(text: str) -> Document:
        return {"annotations": {pods.DELETION_COST: text}}

    def restarted(kind: str, *counts: int) -> Document:
        return {kind: [{"name": "side", "restartCount": count} for count in counts]}

    side = [kube.container("side", restartPolicy="Always")]
    order = [
        pod("unbound", node=""), pod("z-pending", "Pending"), pod("y-unknown", "Unknown"), pod("x-unready", "unready"),
        pod("cheap", metadata=cost("-1")), pod("crowded"), pod("w-fresh", since_s=-1), pod("v-less-fresh", since_s=-5),
        pod("u-restarted", status=restarted("containerStatuses", 0, 2)),
        pod("t-restarted", status=restarted("containerStatuses", 1)),
        pod("s-sidecar", initContainers=side, status=restarted("initContainerStatuses", 1)),
        pod("r-undated", metadata={"creationTimestamp": None}), pod("q-young", metadata={"creationTimestamp": at(-5)}),
        pod("a", metadata=cost("many"), status=restarted("initContainerStatuses", 9)),
        pod("b", metadata={"creationTimestamp": at(-1999)}),
        pod("0-dear", metadata=cost("1")),
    ]
    for mixed in (order, order[::-1], order[1::2] + order[::2]):
        assert [*map(name_of, pods.deletion_order(mixed, {"crowded": 1}, at_ns(0)))] == [*map(name_of, order)]


def test_percentages_and_availability() -> None:
    assert [
        pods.resolve("25%", of, up=up) for of in (0, 4, 5, 400) for up in (False, True)
    ] == [0, 0, 1, 1, 1, 2, 100, 100]
    assert [
        pods.available_in_ns(pod("a", since_s=since_s), 10, at_ns(0)) for since_s in (-11, -10, -9)
    ] == [0, 0, SECOND]
    assert pods.available_in_ns(
        pod("a", status={"conditions": [{"type": "Ready", "status": "True"}]}), 1, at_ns(0)
    ) is None


def test_the_name_of_a_template_is_its_fnv_hash_so_that_stored_commands_find_their_objects() -> None:
    assert [
        pods.template_hash({}, collisions) for collisions in (None, 0, 1)
    ] == ["5859f96865", "7b58f74dd9", "648d6bd896"]


def test_reports_count_in_singular_and_plural() -> None:
    assert [reports.has_pods(count) for count in range(3)] == ["0 Pods", "1 Pod", "2 Pods"]
    assert [reports.needs(count) for count in range(3)] == ["0 are needed", "1 is needed", "2 are needed"]
    assert [reports.behind_service(count, 0)[:6] for count in range(3)] == ["0 Pods", "1 Pod ", "2 Pods"]


def test_configz_shows_the_documented_defaults_of_kube_controller_manager() -> None:
    sections = written_configuration(ControllerManagerConfig(), CONTROLLERS)
    shown = {key: value for section in sections.values() for key, value in section.items()}
    workers = {
        key.removeprefix("Concurrent").removesuffix("Syncs"): count for key, count in shown.items()
        if "Concurrent" in key
    }
    assert {key: count for key, count in workers.items() if count != 5} == {"DaemonSet": 2, "GC": 20, "Namespace": 10}
    assert len(workers) == 14 and shown["LeaderElection"]["LeaderElect"] and not shown["AllocateNodeCIDRs"]
    assert shown.items() >= {
        "NodeMonitorPeriod": "5s", "ClusterSigningDuration": "8760h0m0s", "HorizontalPodAutoscalerSyncPeriod": "15s",
        "HorizontalPodAutoscalerCPUInitializationPeriod": "5m0s", "HorizontalPodAutoscalerInitialReadinessDelay": "30s",
        "NodeStartupGracePeriod": "1m0s", "TerminatedPodGCThreshold": 12500,
    }.items()


def test_all_objects_are_looked_at_again_every_twelve_to_twenty_four_hours() -> None:
    lab = SyncLab(ReplicaSetController, *owner("ReplicaSet", 0))
    lab.process.spawn(lab.controller.informers.resync_for_ever(), name="resync")
    syncs = []
    for hours in (0, 11.99, 24):
        lab.run_to(hours * 3600 + 1)
        syncs.append(len(lab.traced("WorkChanged")))
    assert syncs[0] == syncs[1] == syncs[2] - 2


def test_a_replica_set_with_too_many_pods_adopts_no_pod_of_others_and_none_that_does_not_match() -> None:
    (made,), other = owner("ReplicaSet"), kube.workload("ReplicaSet", "other")
    made["spec"]["selector"]["matchExpressions"] = [{"key": "debug", "operator": "DoesNotExist"}]
    debugged = pod("debugged", metadata={"labels": {"app": "web", "debug": ""}})
    lab = SyncLab(
        ReplicaSetController, made, pod("a", owner=made), pod("b", owner=made), debugged, pod("c", owner=other)
    )
    assert lab.writes("pods") == ["delete pods/a"]


def test_a_manager_is_healthy_and_ready_when_it_leads() -> None:
    lab = MemoryLab()
    manager = ControllerManager(lab.process, lab.api, kinds=[ReplicaSetController])
    lab.process.spawn(manager.run(), name="manager")
    lab.run(5)
    client = ApiClient(lab.process, Address("n1", 10257), user="")
    manager.server.listen(10257, "0.0.0.0")
    for page in ("healthz", "livez", "readyz"):
        assert lab.do(client.send("GET", f"/{page}")).code == 200
