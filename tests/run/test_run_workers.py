"""Workers are added to and removed from a running cluster."""

import pytest
from terminal_client import Simulation
from watched_cluster import WatchedCluster, watched

from orrery.cluster import EXAMPLES, load, new_workers, parse
from orrery.teaching.exercises.shortcuts import ShortcutRefused, refuse_shortcut

pytestmark = pytest.mark.integration

DUAL_STACK = "network: {podSubnet: '10.244.0.0/16,fd00:10:244::/56', serviceSubnet: '10.96.0.0/12,fd00:96::/112'}"


def cluster_with(keys):
    config = parse(f"{{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, {keys}}}") if keys else None
    return WatchedCluster(simulation=Simulation(3, config or load(EXAMPLES / "lecture.yaml")))


def add(cluster, zone="", seconds=10):
    _, name = cluster.simulation.workers.add(zone)
    cluster.wait(seconds)
    return name


def node(cluster, name):
    return cluster.run(f"kubectl get node {name} --show-labels")


def isolate(cluster, *names):
    groups = [[*names], [each for each in cluster.simulation.kernel.hosts if each not in names]]
    cluster.fault("partition", 1, groups=groups)
    return groups


@pytest.mark.parametrize("keys", ["workers: 1", f"workers: 1, cloud: {{}}, {DUAL_STACK}", ""])
def test_a_new_worker_runs_pending_pods_and_serves_them(keys):
    cluster = cluster_with(keys)
    cluster.run("kubectl taint nodes --all full:NoSchedule; kubectl create deployment web --image=nginx:1.27")
    cluster.run("kubectl expose deployment web --port=80")
    name = add(cluster, seconds=30)
    assert {pod.name[:3] for pod in cluster.records("pod") if pod.node == name and pod.ready} >= {"web", "kub"}
    assert ("fd00:" in cluster.run("kubectl get pods -o yaml")) == (DUAL_STACK in keys)
    ip = cluster.run("kubectl get service web -o jsonpath={.spec.clusterIP}").strip()
    for host in ("worker-1", name):
        assert "Welcome to nginx" in cluster.run(f"ssh {host} curl -s {ip}")
    assert "GET /" in cluster.run("kubectl logs deployment/web")
    assert "drained" in cluster.run(f"kubectl drain {name} --ignore-daemonsets")
    cluster.simulation.workers.remove(name)
    cluster.wait(2)
    assert name not in cluster.run("kubectl get nodes; cloud instances")


def test_it_is_like_an_ordinary_worker_of_the_smallest_working_zone():
    special = "{zone: b, taints: [{key: gpu, effect: NoSchedule}]}"
    ordinary = "{zone: b, cpu: '2', labels: {node-role.kubernetes.io/web: ''}}"
    cluster = cluster_with(f"workers: [{special}, {ordinary}, {{zone: a, name: worker-4, ip: 10.0.0.25}}]")
    cluster.fault("crash-host", 1, host="worker-4")
    assert add(cluster) == "worker-5"
    assert node(cluster, "worker-5").splitlines()[1].split()[1:3] == ["Ready", "web"]
    assert cluster.run("kubectl get node worker-5 -o jsonpath={.status.capacity.cpu}{.spec.taints}").strip() == "2"
    cluster.fault("restart-host", 1, host="worker-4")
    assert "zone=a" in node(cluster, add(cluster))


def test_a_removed_worker_leaves_nothing_behind_and_the_run_replays():
    cluster = watched(shop=True, visitors=True)
    run, name = cluster.simulation, cluster.node_of("cart")
    add(cluster)
    isolate(cluster, name)
    cluster.fault("crash-host", 1, host=name)
    run.workers.remove(name)
    cluster.wait(100)
    assert {*cluster.states().values()} == {"up"}
    assert cluster.records("fault") == cluster.records("link") == cluster.records("problem") == []
    assert [each for kind in ("host", "node", "component") for each in cluster.records(kind) if name in each.id] == []
    faults = {mark.id for mark in run.store.marks if mark.kind == "fault"}
    assert faults == {each for mark in run.store.marks for each in mark.over} != set()
    assert add(cluster) == "worker-5"
    again = Simulation(run.seed, run.config)
    again.kernel.inbox.replay(run.kernel.inbox.inputs, until_ns=run.kernel.now_ns)
    assert again.kernel.trace.digest() == run.kernel.trace.digest()


def test_both_wait_until_the_api_and_the_client_are_back():
    cluster = cluster_with("workers: 2")
    cluster.fault("crash-process", 1, component="cp-1/kube-apiserver")
    cluster.simulation.workers.remove("worker-1")
    cluster.fault("crash-host", 1, host="client")
    cluster.simulation.workers.remove(add(cluster))
    add(cluster, seconds=60)
    assert [each.name for each in cluster.records("host") if each.deleted] == ["worker-1"]
    cluster.fault("heal-all", 60)
    assert sorted(each.name for each in cluster.records("node")) == ["cp-1", "worker-2", "worker-4"]


@pytest.mark.parametrize(("isolated", "joins"), [(["worker-1"], True), (["worker-1", "worker-2"], False)])
def test_an_isolated_host_or_zone_stays_isolated_until_its_repair(isolated, joins):
    cluster = cluster_with("workers: 3")
    groups = isolate(cluster, *isolated)
    name = add(cluster, "zone-a")
    assert (" Ready" in node(cluster, name)) == joins
    assert (cluster.simulation.kernel.network.faulty_link(name, "worker-1") is not None) == joins
    cluster.fault("heal-partition", 40, groups=groups)
    assert " Ready" in node(cluster, name)
    assert cluster.records("fault") == cluster.records("link") == []


def test_a_new_worker_avoids_an_isolated_zone_and_cannot_reach_it():
    cluster = cluster_with("workers: 2")
    cluster.fault("isolate-zone", 1, zone="zone-a")
    assert "zone=zone-b" in node(cluster, add(cluster))
    assert "link/worker-1|worker-3" in [each.id for each in cluster.records("link")]
    cluster.fault("heal-isolate-zone", 1, zone="zone-a")
    assert cluster.records("link") == []


def test_chaos_leaves_removed_workers_alone():
    cluster = cluster_with("workers: 4")
    run = cluster.simulation
    for worker in run.config.workers:
        run.workers.remove(worker.name)
    run.actions.chaos(on=True, seed=1, wild=True)
    cluster.wait(120)
    subjects = [mark.subject for mark in run.store.marks if mark.kind == "fault"]
    assert len(subjects) > 5 and [each for each in subjects if "worker" in each] == []


def test_limits_and_wrong_names_are_refused_without_an_input(monkeypatch):
    cluster = cluster_with("workers: 1, network: {podSubnet: 10.244.0.0/23}")
    workers, inputs = cluster.simulation.workers, cluster.simulation.kernel.inbox.inputs

    def refused(sentence, action, *arguments):
        before = len(inputs)
        with pytest.raises(ValueError, match=sentence):
            action(*arguments)
        assert len(inputs) == before

    refused("no zone 'moon'", workers.add, "moon")
    refused("no worker 'cp-1'", workers.remove, "cp-1")
    refused("Pod subnet has no room", workers.add)
    monkeypatch.setattr(new_workers, "MAX_WORKERS", 1)
    monkeypatch.setattr(new_workers, "MOST_JOINED", 1)
    refused("remove one first", workers.add)
    workers.remove("worker-1")
    refused("no worker 'worker-1'", workers.remove, "worker-1")
    assert " Ready" in node(cluster, add(cluster))
    workers.remove("worker-2")
    cluster.wait(1)
    refused("start a new run", workers.add)


@pytest.mark.parametrize("kind", ["add-worker", "remove-worker"])
def test_an_exercise_allows_them_only_with_faults(kind):
    refuse_shortcut(kind, {}, ["faults"])
    with pytest.raises(ShortcutRefused):
        refuse_shortcut(kind, {}, ["repair"])


def test_an_outage_after_a_removal_is_blamed_on_it():
    cluster = watched(shop=True)
    node = cluster.node_of("cart")
    flow = cluster.simulation.workers.remove(node)
    cluster.wait(5)
    assert f"{node} was removed from the cluster" in str(cluster.closing_line())
    downtimes = cluster.simulation.projections.availability.downtimes.values()
    assert flow in [one for each in downtimes for cause in each.all_causes for one in cause.inputs]


def test_a_countdown_ends_when_the_pods_of_a_removed_worker_are_deleted():
    cluster = watched(shop=True)
    name = cluster.node_of("cart")
    cluster.simulation.workers.remove(name)
    cluster.wait(3)
    [wait] = cluster.records("wait")
    assert (wait.kind, wait.address) == ("collection", f"host:{name}")
    assert "the only cart Pod ran there" in cluster.closing_line()
    cluster.wait((wait.due_ns - cluster.simulation.kernel.now_ns) // 10**9 - 1)
    assert cluster.node_of("cart") == name
    cluster.wait(4)
    assert cluster.node_of("cart") != name and cluster.records("wait") == []
