"""Surprises that people have reported from real clusters, each rebuilt in the demo shop."""

import pytest
from asking import demo, small_demo, workload
from own_applications import text_of

from orrery.kernel import SECOND
from orrery.machinery.resources import DEPLOYMENTS
from orrery.run.dashboard.relatives import Ownership
from orrery.run.dashboard.rollouts import rollout_of
from orrery.run.diagnosis.chains.following import chain_of

pytestmark = pytest.mark.integration


def rollout_state(cluster, name, namespace="shop"):
    projections = cluster.simulation.projections
    deployment = projections.objects.get(DEPLOYMENTS, namespace, name).document
    return rollout_of(deployment, [], Ownership([]), chain_of(projections.inquire(), deployment)).state


def test_a_new_leader_starts_the_toleration_again():
    cluster = demo()
    node = cluster.node_of("cart")
    cluster.fault("crash-host", 3, host=node)
    cluster.assert_answer("cart", "only shows the last status", "has not noticed", "50 s", f"{node} is off", tone="bad")
    cluster.wait(27)
    cluster.assert_answer(f"host:{node}", "waits 50 s for a heartbeat", f"{node} is off")
    cluster.wait(215)
    before_ns, first = cluster.now_ns - 1, cluster.countdown("cart")
    assert rollout_state(cluster, "cart") == "short"
    cluster.fault("crash-process", 10, component=cluster.leader())
    cluster.assert_answer("cart", "stays on", "has stopped renewing its Lease")
    assert cluster.countdown("cart") is None
    cluster.wait(50)
    cluster.assert_answer(
        "cart", "tolerates the taint unreachable for 300 s", "new leader started the 300 s again", "is off"
    )
    wait, line = cluster.countdown("cart"), cluster.story("cart").lines[-1]
    assert wait.due_ns > first.due_ns + 190 * SECOND and line.start_ns == wait.from_ns
    assert "new leader" not in cluster.assert_answer("cart", "for 300 s", at_ns=before_ns)
    cart = cluster.address("cart")
    cluster.wait((wait.due_ns - cluster.now_ns) / SECOND + 1)
    cluster.assert_answer(cart, "cannot confirm the deletion", "is off", "evicted", "for only 300 s")


def test_recreate_waits_for_a_pod_on_a_node_that_is_off():
    cluster = small_demo()
    cluster.apply(text_of(workload("single", strategy={"type": "Recreate"})))
    single, image = "deployments/default/single", cluster.pod("single")["spec"]["containers"][0]["image"]
    cluster.run("kubectl set image deployment/single '*=nginx:1.28'; sleep 15")
    node = cluster.node_of("single")
    cluster.fault("crash-host", 1, host=node)
    cluster.run(f"kubectl set image deployment/single '*={image}'")
    cluster.wait(420)
    cluster.assert_answer(
        single, "until every old one has ended", "Recreate", "cannot confirm", f"{node} is off", tone="bad"
    )
    assert rollout_state(cluster, "single", "default") == "stuck"
    assert [each.address for each in cluster.records("problem") if "Recreate" in each.text.en] == [
        cluster.address(single)
    ]
    cluster.fault("heal-all", 40)
    cluster.assert_answer(single, "nothing to do", tone="ok")
    assert rollout_state(cluster, "single", "default") == "complete"
    assert [each for each in cluster.records("problem") if "single" in each.text.en] == []


def test_a_kubelet_registers_its_node_only_once():
    cluster = small_demo()
    cluster.run("kubectl delete node worker-2; sleep 5")
    cluster.assert_answer("host:worker-2", "registers its Node only once", "Pod garbage collector deletes the Pods")
    cluster.wait(175)
    cluster.assert_answer("host:worker-2", "nothing has crashed", "only once", "has to be restarted", tone="bad")
    cluster.fault("restart-process", 15, component="worker-2/kubelet")
    cluster.assert_answer("host:worker-2", "is Ready", tone="ok")


def test_the_controller_scales_before_it_rolls_out():
    cluster = small_demo()
    spec = '{"replicas":2,"template":{"spec":{"containers":[{"name":"cart","image":"example.com/shop/cart:2.0"}]}}}'
    cluster.run(f"""kubectl -n shop patch deployment cart -p '{{"spec":{spec}}}'""")
    cluster.wait(45)
    cluster.assert_answer(
        "deployments/cart", "replicas changed to 2 too", "scales the existing ReplicaSets before it rolls out"
    )
    history = " | ".join(cluster.why(cluster.address("deployments/cart")))
    assert (
        "and its replicas from 1 to 2" in history and "before the rollout, because the replicas changed too" in history
    )
    cluster.run("kubectl -n shop scale deployment cart --replicas=1; sleep 5")
    assert "too" not in cluster.assert_answer("deployments/cart", "nothing to do")


def test_an_autoscaler_rounds_up():
    cluster = small_demo()
    cluster.click("install-metrics", "cluster", 20)
    cluster.apply("{apiVersion: orrery.dev/v1, kind: Image, metadata: {name: example.com/cache}, spec: {memory: 68Mi}}")
    container = {"image": "example.com/cache:1", "resources": {"requests": {"memory": "100Mi"}}}
    cluster.apply(text_of(workload("cache", 4, container=container)))
    cluster.wait(30)
    cluster.run("kubectl autoscale deployment cache --min=1 --max=8 --memory=80%")
    cluster.wait(45)
    for thing in ("horizontalpodautoscalers/default/cache", "deployments/default/cache"):
        cluster.assert_answer(
            thing, "4 Pods at 68 % of their memory requests", "3.4", "80 %", "rounds up to 4", tone="ok"
        )


def test_an_autoscaler_stops_at_its_maximum_and_scales_down_late():
    cluster = small_demo()
    cluster.click("autoscale", "deployments/frontend", 40)
    for _ in range(2):
        cluster.click("more-traffic", "services/frontend", 5)
    cluster.wait(200)
    for thing in ("horizontalpodautoscalers/frontend", "deployments/frontend"):
        cluster.assert_answer(thing, "of their CPU requests", "the load asks for", "7 is the autoscaler's maximum")
    cluster.run("kubectl -n shop scale deployment visitors --replicas=0")
    cluster.wait(90)
    cluster.assert_answer(
        "horizontalpodautoscalers/frontend", "keeps 7 until", "stabilization window of 300 s", tone="wait"
    )


def test_a_broken_version_is_held_back_by_max_unavailable():
    cluster = small_demo()
    cluster.click("broken-version", "deployments/api", 45)
    cluster.assert_answer(
        "deployments/api",
        "held back by maxUnavailable=0",
        "keeps 2 Pods of the old version serving",
        "exited with code 1",
        tone="bad",
    )
    assert rollout_state(cluster, "api") == "stuck"
    cluster.click("roll-back", "deployments/api", 1)
    cluster.click("new-version", "deployments/api", 10)
    cluster.assert_answer("deployments/api", "held back", "ready for 15 s (minReadySeconds)", tone="wait")
    assert rollout_state(cluster, "api") == "progressing"


def test_a_leak_approaches_the_limit_and_then_reaches_it():
    cluster = small_demo()
    cluster.fault("leak-memory", 30, pod=f"shop/{cluster.pod('cart')['metadata']['name']}")
    cluster.assert_answer("cart", "growing towards its limit", "of 2Gi", "is leaking memory")
    cluster.assert_answer("deployments/cart", "growing towards its limit")
    while not cluster.pod("cart")["status"]["containerStatuses"][0]["restartCount"]:
        cluster.wait(5)
    cluster.wait(5)
    cluster.assert_answer("cart", "OOMKilled")


def test_a_budget_refuses_an_eviction():
    cluster = small_demo()
    node = cluster.node_of("cart")
    cluster.click("budget", "deployments/cart", 2)
    cluster.click("drain", f"host:{node}", 3)
    for thing in (f"host:{node}", "cart", "deployments/cart"):
        cluster.assert_answer(thing, "budget cart has refused the eviction", "minAvailable=1", "it has 1", tone="bad")
    assert "has refused the eviction" in cluster.records("outage")[0].why.en
    cluster.run("kubectl -n shop scale deployment cart --replicas=2")
    cluster.wait(45)
    cluster.assert_answer(f"host:{node}", "is cordoned", tone="ok")
    assert cluster.records("outage") == []


def test_a_node_that_was_tainted_before_evictions_stopped_loses_its_pods():
    cluster = demo()
    cluster.click("add-worker", "cluster", 20)
    cluster.run("kubectl label nodes --all topology.kubernetes.io/zone-")
    for number in range(1, 6):
        cluster.simulation.actions.fault("crash-host", host=f"worker-{number}")
    cluster.wait(120)
    (outage,) = cluster.records("outage")
    counted = {pod.node for pod in cluster.records("pod") if cluster.countdown(f"pod:{pod.uid}")}
    assert outage.why.en.startswith("5 of 8 nodes are NotReady") and counted
    assert all(node in outage.why.en.partition("had tainted")[2] for node in counted)
    for pod in (each for each in cluster.records("pod") if each.namespace == "shop"):
        cluster.assert_answer(
            f"pod:{pod.uid}", "before it stopped" if pod.node in counted else "starts no further evictions"
        )


def test_without_the_api_services_go_on_but_rebooted_pods_do_not_return():
    cluster = demo()
    for host in ("cp-1", "cp-2", "cp-3"):
        for name in ("kube-apiserver", "etcd"):
            cluster.simulation.actions.fault("crash-process", component=f"{host}/{name}")
    cluster.wait(30)
    cluster.assert_answer(
        "services/cart", "CoreDNS and kube-proxy keep using their last copy", "cannot return without the API"
    )
    cluster.assert_answer("deployments/cart", "No controller is looking after", "kube-apiserver is not running")
    cluster.fault("restart-host", 60, host=cluster.node_of("cart"))
    cluster.assert_answer("cart", "without the API server", "does not learn which Pods to run")
    cluster.assert_answer("services/cart", "last copy")
