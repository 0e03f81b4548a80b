"""What the map is told about a story's subject: requests, decisions, use, autoscalers, budgets and volumes."""

import pytest
from telling import english, plain, shop

from orrery.records.subjects import Reconciliation
from orrery.run.narration.subjects.phrases import counted


def record(cluster, key):
    return next((each for each in cluster.records(key.partition("/")[0]) if each.id == key), None)


def phrases(decision: Reconciliation):
    return [english(each) for each in (decision.controller, decision.wants, decision.sees, decision.does)]


def decisions(cluster):
    return [phrases(step.decision) for step in cluster.stories()[-1].steps if step.decision]


def uid(pod):
    return pod["metadata"]["uid"]


def test_requests_go_to_a_dead_pod_until_its_node_is_not_ready():
    cluster = shop()
    dead = cluster.pod("frontend")
    node = dead["spec"]["nodeName"]
    assert record(cluster, "availability/shop/frontend").success == 100
    cluster.fault("crash-host", 5, host=node)
    service = record(cluster, "availability/shop/frontend")
    needed = record(cluster, "availability/shop/api").success * record(cluster, "availability/shop/cart").success
    assert (service.silent, len(service.answering)) == ((uid(dead),), 2)
    assert service.success == pytest.approx(2 / 3 * needed / 100, abs=1)
    waiting = record(cluster, f"reconciliation/host:{node}").decision
    assert phrases(waiting) == ["Node controller", "heartbeats", "silence", "waits 50 s"]

    cluster.wait(60)
    assert record(cluster, "availability/shop/frontend").silent == ()
    assert record(cluster, f"reconciliation/host:{node}") is None
    assert phrases(record(cluster, f"reconciliation/pod:{uid(dead)}").decision)[3] == "waits 5 min"


def test_a_service_succeeds_only_as_often_as_those_that_it_needs():
    cluster = shop()
    cluster.break_program("hang-container", "api")
    cluster.wait(1)
    shares = [record(cluster, f"availability/shop/{name}").success for name in ("frontend", "api", "cart")]
    assert shares == [50, 50, 100]


def test_each_step_of_a_rollout_names_who_acts_and_what_the_controller_decides():
    cluster = shop()
    cluster.click("new-version", "deployments/frontend", 0)
    cluster.finish()
    steps = cluster.stories()[-1].steps
    controller = ("kube-controller-manager",)
    actors = [("kubectl", "etcd"), controller, ("kubelet", *controller), controller, ()]
    assert [step.actors for step in steps] == actors
    assert decisions(cluster)[0] == ["Deployment controller", "3 new", "0 new, 3 old", "adds 1 new"]
    assert decisions(cluster)[1][1:] == ["ready for 15 s", "just ready", "waits"]
    assert decisions(cluster)[2][2:] == ["3 new, 1 old", "removes 1 old"]
    senders = {english(hop.label): english(hop.controller) for hop in cluster.records("hop")}
    assert senders["create ReplicaSet"] == senders["watch: Deployment"] == "Deployment controller"
    assert (senders["create Pod"], senders["bind Pod"]) == ("ReplicaSet controller", "")


def test_scaling_counts_the_pods_and_a_decision_ends_with_its_controller():
    cluster = shop()
    cluster.click("scale-up", "deployments/api", 10)
    assert decisions(cluster) == [["ReplicaSet controller", "3 Pods", "2 Pods", "creates 1"]]
    assert phrases(counted("StatefulSet", 1, 3, 1))[3] == "deletes 1"
    cluster.click("broken-version", "deployments/api", 20)
    key = "reconciliation/object:object/deployments/shop/api"
    assert phrases(record(cluster, key).decision)[1:] == ["1 new ready", "0 ready", "keeps 3 old"]
    cluster.fault("hang-process", 2, component=cluster.leader())
    assert record(cluster, key) is None


def test_a_leak_grows_every_second_until_the_container_is_killed():
    cluster = shop()
    key = f"usage/{uid(cluster.pod('cart'))}"
    cluster.break_program("leak-memory", "cart")
    seen = []
    for _ in range(4):
        cluster.wait(1)
        seen.append(record(cluster, key).memory.used)
    assert seen == sorted(set(seen)) and record(cluster, key).memory.limit == 2048
    for _ in range(300):
        cluster.wait(0.05 if record(cluster, key).memory.used > 1950 else 1)
        if record(cluster, key).is_killed:
            break
    assert record(cluster, key).is_killed
    cluster.wait(5)
    assert not record(cluster, key).is_killed
    cluster.click("delete", f"pods/{cluster.pod('cart')['metadata']['name']}", 40)
    assert record(cluster, key) is None


def test_an_autoscaler_has_its_range_and_its_pods_their_cpu():
    cluster = shop()
    cluster.click("autoscale", "deployments/frontend", 60)
    autoscaler = record(cluster, "autoscaler/shop/frontend")
    assert (autoscaler.workload, autoscaler.least, autoscaler.most) == ("app/shop/Deployment/frontend", 3, 7)
    assert (autoscaler.metric, autoscaler.target, autoscaler.value[-1]) == ("cpu", "50%", "%")
    cpu = record(cluster, f"usage/{uid(cluster.pod('frontend'))}").cpu
    assert cpu.used > 0 and (cpu.request, cpu.limit) == (400, 0)


def test_an_autoscaler_shows_the_metric_that_asks_for_most_pods():
    cluster = shop()
    cluster.click("autoscale", "deployments/frontend", 5)
    metrics = [
        {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 90}}},
        {"type": "Resource", "resource": {"name": "memory", "target": {"type": "AverageValue", "averageValue": "1Mi"}}},
    ]
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "api"}
    cluster.simulation.actions.apply([{
        "apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "api", "namespace": "shop"},
        "spec": {"scaleTargetRef": target, "maxReplicas": 3, "metrics": metrics},
    }])
    cluster.wait(70)
    autoscaler = record(cluster, "autoscaler/shop/api")
    assert (autoscaler.metric, autoscaler.target, autoscaler.value[-2:]) == ("memory", "1Mi", "Mi")


def test_a_budget_names_the_pod_that_it_holds_until_the_node_is_uncordoned():
    cluster = shop()
    cart = cluster.pod("cart")
    cluster.click("budget", "deployments/cart", 2)
    assert cluster.stories()[-1].steps[-1].topic == "budget"
    budget = record(cluster, "budget/shop/cart")
    assert (budget.needed, budget.healthy, budget.allowed, budget.pods, budget.refused) == (1, 1, 0, (uid(cart),), ())
    cluster.click("drain", f"host:{cart['spec']['nodeName']}", 3)
    assert record(cluster, "budget/shop/cart").refused == (uid(cart),)
    cluster.click("uncordon", f"host:{cart['spec']['nodeName']}", 1)
    assert record(cluster, "budget/shop/cart").refused == ()


def test_each_volume_is_attached_where_its_one_pod_runs():
    cluster = shop()
    cluster.click("run-stateful-set", "cluster", 40)
    for number in range(3):
        pod = cluster.pod(f"db-{number}")
        name = f"{pod['metadata']['namespace']}/data-db-{number}"
        volume = record(cluster, f"volume/{name}")
        assert (volume.attached, volume.attaching, len(volume.places)) == ((pod["spec"]["nodeName"],), (), 1)
        assert record(cluster, f"app/{name.replace('/', '/PersistentVolumeClaim/')}").pods == (uid(pod),)


def test_a_winner_with_longer_bars_is_explained_by_the_requests_that_the_scheduler_assumes():
    cluster = plain()

    def run(name, node="", **requests):
        container = {"name": "c", "image": "nginx:1.27", "resources": {"requests": requests}}
        spec = {"containers": [container], **({"nodeName": node} if node else {})}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}
        cluster.simulation.actions.apply([pod])
        cluster.wait(8)

    run("small", "worker-1", cpu="100m", memory="200Mi")
    for number in range(8):
        run(f"free-{number}", f"worker-{2 + number % 2}")
    run("new")
    assert "by the scheduler's count, which differs from the bars" in cluster.transcript()


def test_what_follows_from_a_passed_readiness_probe_stays_in_the_flow_of_the_rollout():
    cluster = shop()
    cluster.click("new-version", "deployments/frontend", 0)
    cluster.finish()
    flows = cluster.stories()[-1].flows
    counts = {english(hop.label): hop.count for hop in cluster.records("hop") if hop.flow in flows}
    assert counts["create Pod"] == 3
