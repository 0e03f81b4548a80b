"""Records that follow changes are the same as records that are made from scratch, under random faults."""

from copy import copy
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from asking import AskedCluster, demo

from orrery.kernel import SECOND
from orrery.node.proxy.rules import Destination
from orrery.node.traffic.forecast import Forecast, ForecastClient
from orrery.run.diagnosis.faults.control_plane import ControlPlane
from orrery.run.diagnosis.services.availability import Availability
from orrery.run.diagnosis.stalls.outages import Outages
from orrery.run.facts.etcd.quorum import Quorum
from orrery.run.facts.etcd.timing import TimingAdvice
from orrery.run.facts.machines.hosts import Machines
from orrery.run.facts.reach import services
from orrery.run.facts.workloads.pods_and_nodes import Workloads
from orrery.run.record_store import RecordStore

pytestmark = pytest.mark.integration

FRAMES = 8  # in a second
FROM_HISTORY = {  # fields that only past events can give
    "pod": {"decision"}, "node": {"ready_since_ns"}, "component": {"since_ns", "reason", "requests", "ignored"},
    "host": set(), "link": set(), "outage": set(), "timing": {"members", "problems"},
}
NOT_COMPARED = {"created_ns", "is_starting", "is_assumed", "answering", "silent"}  # of a Service: its past, and order


def comparable(store):
    store.settle()
    own = (each for each in store.records.values() if each.type in FROM_HISTORY)
    return {each.id: each.model_dump(exclude=FROM_HISTORY[each.type]) for each in own}


def from_scratch(run):
    """Returns a store with the records of new projections, which have seen no event."""
    store, known, cluster = RecordStore(), run.projections, run.cluster
    etcd, machines = known.quorum._etcd, Machines(store, run.kernel)
    with patch.object(known.objects, "watch"):
        workloads = Workloads(store, cluster, known.objects, machines)
    for stored in known.objects.by_key.values():
        if stored.resource.kind in ("Pod", "Node"):
            workloads._changed(SimpleNamespace(time_ns=0), None, stored)
    machines.leads = dict(known.machines.leads)
    machines.show_all()
    quorum = Quorum(store, etcd)
    plane = ControlPlane(cluster, quorum, known.machine_faults)
    outages = Outages(store, cluster, machines, quorum, plane, known.reports, known.inquire)
    outages._leaderless_since_ns = known.outages._leaderless_since_ns
    TimingAdvice(store, etcd)
    return store


def ways(run):
    """Returns how each node and each of its Pods reaches each Service."""
    reach = run.projections.availability._reach
    forecast = Forecast(run.cluster.pods, reach.forecast._daemons)
    pods = [each for each in run.store.records.values() if each.type == "pod" and each.namespace == "shop"]
    return [
        forecast.through_service(ForecastClient(name, ip, SECOND), to)
        for name, node in run.cluster.pods.nodes.items()
        for ip in (str(node.pods[-2]), *(pod.ip for pod in pods if pod.node == name and pod.ip))
        for service in reach.services.values()
        for port in service.document["spec"]["ports"]
        for to in [Destination(service.cluster_ip, port["port"], port["protocol"])]
    ]


def availability(store):
    store.settle()
    own = (each for each in store.records.values() if each.type == "availability" and not each.is_erring)
    return {
        each.service: (each.model_dump(exclude=NOT_COMPARED), {*each.answering}, {*each.silent})
        for each in own
    }


def misjudged_services(run):
    """Returns the Services that new projections, which have kept no route, judge differently."""
    store, known = RecordStore(), run.projections
    kept = known.availability._reach
    with patch.object(known.objects, "watch"):
        reach = services.ServiceReach(run.cluster, known.objects, copy(kept._dependencies))
    for stored in known.objects.by_key.values():
        reach._object_changed(SimpleNamespace(time_ns=0), None, stored)
    judge = Availability(
        store, run.cluster, known.objects, reach, known.availability._origins, known.control_plane, SimpleNamespace()
    )
    judge._update(run.kernel.now_ns)
    rebuilt = availability(store)
    return {service for service, followed in availability(run.store).items() if followed != rebuilt.get(service)}


def play_and_compare(run, seconds):
    """Returns the types of all records that were compared."""
    seen, behind = set(), set()
    for second in range(run.kernel.now_ns // SECOND, run.kernel.now_ns // SECOND + seconds):
        for frame in range(1, FRAMES + 1):
            run.kernel.run_until(max(run.kernel.now_ns, second * SECOND + frame * SECOND // FRAMES))
            run.store.settle()
        followed, rebuilt = comparable(run.store), comparable(from_scratch(run))
        followed["timing"] = rebuilt.setdefault("timing", None) and followed["timing"]  # no member may be running
        assert followed == rebuilt, second
        was_behind, behind = behind, misjudged_services(run)
        assert not was_behind & behind, second  # what changes without an event is noticed at the next look
        shared = ways(run)
        with patch.object(Forecast, "_open_way", return_value=None):
            assert shared == ways(run), second
        seen |= {each["type"] for each in followed.values() if each}
    return seen


@pytest.mark.parametrize("seed", range(1, 13))
def test_under_chaos(seed):
    run = demo().simulation
    run.actions.chaos(on=True, seed=seed, wild=True)
    assert play_and_compare(run, 200) >= {"pod", "node", "component", "host", "timing"}


def test_after_each_single_fault_of_a_healthy_control_plane():
    cluster = demo()
    seen = set()
    entry, leader = cluster.simulation.config.load_balancer.name, cluster.leader("kube-scheduler")
    for name, arguments in (
        ("cut-link", {"host": entry, "peer": "cp-1"}), ("slow-link", {"host": "cp-1", "peer": "cp-2", "extra_ms": 5}),
        ("slow-disk", {"host": "cp-1", "extra_ms": 200}), ("hang-process", {"component": leader}),
        ("crash-process", {"component": "cp-2/kube-apiserver"}),
    ):
        cluster.fault(name, 0, **arguments)
        seen |= play_and_compare(cluster.simulation, 20)
        cluster.fault("heal-all", 0)
        play_and_compare(cluster.simulation, 20)
    assert {"link", "outage"} <= seen


def test_with_policies_for_both_directions_and_a_network_plugin_that_hangs():
    cluster = demo()
    cluster.simulation.actions.apply([
        {
            "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": app, "namespace": "shop"},
            "spec": {"podSelector": {"matchLabels": {"app": app}}, "policyTypes": [direction]},
        }
        for app, direction in (("cart", "Ingress"), ("frontend", "Egress"))
    ])
    play_and_compare(cluster.simulation, 5)
    cluster.fault("hang-process", 0, component=f"{cluster.node_of('api')}/kindnetd")
    play_and_compare(cluster.simulation, 3)
    assert {each.kind for way in ways(cluster.simulation) for each in way.obstacles} == {"policy", "process"}


def test_while_a_container_ends_without_its_runtime_and_the_control_plane_fails():
    cluster = demo()
    cluster.run("kubectl run -n shop brief --image=busybox:1.36 --restart=Never -- sleep 20")
    cluster.wait(5)
    cluster.fault("crash-process", 0, component=f"{cluster.node_of('brief')}/containerd")
    play_and_compare(cluster.simulation, 20)
    assert next(pod.actual for pod in cluster.records("pod") if pod.name == "brief") == "stopped"
    for host in ("cp-1", "cp-2"):
        cluster.fault("crash-host", 0, host=host)
    assert "outage" in play_and_compare(cluster.simulation, 20)


def test_a_large_cluster_judges_the_changes_of_many_nodes_together_and_finds_the_same_outages(monkeypatch):
    def outages():
        cluster = AskedCluster(has_shop=True)
        cluster.fault("crash-host", 70, host=cluster.node_of("api"))
        cluster.fault("heal-all", 30)
        cluster.run("kubectl rollout restart -n shop deployment/api")
        cluster.wait(20)
        return [(each.state, each.from_ns, each.until_ns) for each in cluster.downtimes("api")]

    one_by_one = outages()
    monkeypatch.setattr(services, "FEW_NODES", 0)
    assert one_by_one and outages() == [
        (state, from_ns, end_ns and pytest.approx(end_ns, abs=SECOND // 5)) for state, from_ns, end_ns in one_by_one
    ]
