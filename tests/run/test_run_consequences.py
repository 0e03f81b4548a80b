"""The closing line of a crash."""

import pytest
from watched_cluster import watched

pytestmark = pytest.mark.integration

DATABASE = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: c, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 80}]}
"""
WEB = "kubectl create deployment web --image=nginx:1.27 --replicas=3; kubectl expose deployment web --port=80; sleep 10"


def test_the_shop_is_down_because_of_its_cart_and_nothing_moves_back():
    cluster = watched(shop=True)
    node = cluster.node_of("cart")
    cluster.fault("crash-host", 1, host=node)
    assert cluster.closing_line() == f"The shop application is down: {node} is off, and the only cart Pod runs there."
    cluster.wait(380)
    followed = {each.subject[:8] for each in cluster.records("moment") if each.subject and each.time_ns > 300e9}
    assert followed == {"Pod cart"}, "not the front end's Pod, which is replaced first"
    (record,) = cluster.records("consequence")
    assert record.text.en == (
        f"The shop application was down for 6 minutes: {node} lost power, and the only cart Pod ran there."
    )
    assert record.text.ko == (
        f"shop 애플리케이션(이/가) 6분 동안 중단되었습니다. 원인: {node} 꺼짐(유일한 cart Pod가 있던 노드)."
    )
    assert (record.hosts, record.improvement.name, record.improvement.spec) == ((node,), "cart", {"replicas": 2})
    cluster.fault("restart-host", 40, host=node)
    assert cluster.closing_line().endswith(
        f"{node} is back and has removed its evicted Pods. Running Pods do not move back."
    )
    assert [pod for pod in cluster.records("pod") if pod.node == node and pod.namespace == "shop"] == []


def test_a_crash_without_pods_harms_nobody():
    cluster = watched()
    cluster.fault("crash-host", 1, host="worker-2")
    assert cluster.closing_line().startswith("No Service went down: worker-2 was only running node-specific Pods")
    cluster.fault("restart-host", 30, host="worker-2")
    assert cluster.closing_line() == "worker-2 is back."


def test_the_line_of_an_incident_that_is_over_goes_with_the_next_fault():
    cluster = watched()
    cluster.run(WEB)
    cluster.fault("crash-host", 1, host="worker-2")
    cluster.fault("crash-process", 1, component="worker-1/kube-proxy")
    assert "Some requests to web may fail" in cluster.closing_line()
    cluster.fault("restart-host", 30, host="worker-2")
    assert "worker-2 is back" in cluster.closing_line()
    cluster.fault("crash-process", 1, component="worker-3/kube-proxy")
    assert cluster.closing_line() == ""


def test_with_replicas_only_some_requests_fail():
    cluster = watched()
    cluster.run(WEB)
    cluster.fault("crash-host", 1, host="worker-2")
    assert cluster.closing_line() == (
        "No Service went down. Some requests to web may fail: worker-2 is off, and web runs there."
    )
    cluster.wait(70)
    assert cluster.closing_line().startswith("No Service went down. Some requests to web may have failed over")
    cluster.fault("restart-host", 40, host="worker-2")
    assert cluster.closing_line().endswith("worker-2 is back. Nothing was evicted, so the node keeps its Pods.")
    assert cluster.records("consequence")[0].improvement is None


def test_a_stateful_set_does_not_heal_by_itself():
    cluster = watched()
    cluster.apply(DATABASE)
    node = cluster.node_of("db")
    cluster.fault("crash-host", 380, host=node)
    assert cluster.closing_line() == (
        f"db is down: {node} is off, and the only db Pod runs there. "
        f"The StatefulSet will not replace db-0 until {node} is back or its Node is deleted."
    )
    cluster.run(f"kubectl delete node {node}; sleep 100", limit_s=110)
    assert cluster.closing_line().startswith("db was down for ") and "StatefulSet" not in cluster.closing_line()


def test_nothing_replaces_a_pod_without_a_controller_also_after_its_eviction():
    cluster = watched()
    cluster.run("kubectl run solo --image=nginx:1.27; sleep 10")
    cluster.fault("crash-host", 380, host=cluster.node_of("solo"))
    assert cluster.closing_line().endswith("evicted after 6 minutes. Nothing replaces solo: it has no controller.")


def test_pods_that_share_a_node_could_be_spread_if_another_node_takes_them():
    cluster = watched()
    cluster.run(f"kubectl cordon worker-2 worker-3; {WEB}")
    cluster.fault("crash-host", 380, host="worker-1")
    assert cluster.closing_line() == (
        "web is down, for 2 reasons: worker-1 lost power, and all web Pods ran there; "
        "a new web Pod does not fit on any node."
    )
    assert cluster.records("consequence")[0].improvement is None, "no other node would have taken a Pod"
    cluster.run("kubectl uncordon worker-2; sleep 10; kubectl uncordon worker-3; sleep 1")
    cluster.fault("crash-host", 4, host="worker-2")
    assert "topologySpreadConstraints" in cluster.records("consequence")[0].improvement.spec["template"]["spec"]


def test_a_crash_is_told_apart_from_an_older_outage_and_a_deleted_application_has_no_line():
    cluster = watched(shop=True)
    cluster.run(f"{WEB}; kubectl scale deployment web --replicas=0; sleep 5")
    assert cluster.closing_line() == "web is down: web is scaled to 0."
    crashed_ns = cluster.simulation.kernel.now_ns
    cluster.fault("crash-host", 1, host=cluster.node_of("cart"))
    (record,) = cluster.records("consequence")
    assert record.began_ns == crashed_ns and record.text.en.startswith("The shop application is down")
    cluster.fault("heal-all", 40)
    cluster.run("kubectl delete service web; kubectl scale -n shop deployment cart --replicas=0; sleep 5")
    assert cluster.closing_line() == "The shop application is down: cart is scaled to 0."
    cluster.run("kubectl delete namespace shop", limit_s=90)
    assert cluster.closing_line() == "" and cluster.states() == {}


def test_more_replicas_are_not_offered_to_pods_that_may_run_on_one_node_only():
    cluster = watched()
    cluster.apply(
        DATABASE.replace("spec: {containers", "spec: {nodeSelector: {kubernetes.io/hostname: worker-3}, containers")
    )
    cluster.run("kubectl delete pod db-0; sleep 10")
    assert cluster.closing_line().endswith("the only db Pod was deleted."), "its node is not the reason"
    cluster.run("kubectl drain worker-3 --ignore-daemonsets")
    assert "worker-3 was drained, and the db Pods could not run anywhere else" in cluster.closing_line()
    cluster.run("kubectl uncordon worker-3; sleep 20")
    cluster.fault("crash-host", 4, host="worker-3")
    assert cluster.closing_line() == "db is down: worker-3 is off, and the db Pods cannot run anywhere else."
    assert cluster.records("consequence")[0].improvement is None


def test_a_node_that_is_back_just_before_the_eviction_is_not_promised_its_pods():
    cluster = watched()
    cluster.run(WEB)
    cluster.fault("crash-host", 100, host="worker-2")
    (due_ns,) = {each.due_ns for each in cluster.records("wait") if each.kind == "eviction"}
    cluster.simulation.kernel.run_until(due_ns - 1_000_000)
    cluster.fault("restart-host", 0, host="worker-2")
    assert cluster.closing_line().endswith("worker-2 is back.")
    cluster.wait(30)
    assert cluster.closing_line().endswith("has removed its evicted Pods. Running Pods do not move back.")


def test_more_replicas_are_not_offered_to_a_service_that_was_failing_already():
    cluster = watched(shop=True)
    cluster.run("kubectl -n shop scale deployment api --replicas=1; kubectl -n shop scale deployment cart --replicas=0")
    cluster.wait(10)
    cluster.run("kubectl -n shop delete service frontend")
    cluster.fault("crash-host", 4, host=cluster.node_of("api"))
    assert cluster.closing_line().startswith("The shop application is down, for 2 reasons: ")
    assert cluster.records("consequence")[0].improvement is None


@pytest.mark.parametrize(("fault", "name", "words"), [
    ("crash-process", "kube-scheduler", "kube-scheduler was not running on cp-1"),
    ("hang-process", "kube-controller-manager", "kube-controller-manager hung on cp-1"),
])
def test_what_has_held_up_the_new_pod_is_a_cause_too(fault, name, words):
    cluster = watched(shop=True)
    cluster.fault(fault, 1, component=f"cp-1/{name}")
    cluster.run("kubectl -n shop delete pods -l app=cart --wait=false; sleep 5")
    cluster.fault("heal-all", 45)
    assert cluster.closing_line().endswith(f"the only cart Pod was deleted; {words}, which held up the new cart Pod.")


def test_a_stuck_rollout_is_not_blamed_but_a_quota_is():
    cluster = watched(shop=True)
    old = next(pod.name for pod in cluster.records("pod") if pod.name.startswith("cart"))
    cluster.run("kubectl -n shop set image deployment/cart '*=nginx:9.99'; sleep 10")
    cluster.run(f"kubectl -n shop delete pod {old}; sleep 10")
    assert cluster.closing_line().endswith(" s: the only cart Pod was deleted.")
    cluster.run("kubectl -n shop create quota few --hard=pods=1; sleep 2; kubectl -n shop delete pods -l app=cart")
    cluster.wait(3)
    assert cluster.closing_line().endswith("was deleted; the API server rejects new cart Pods.")


@pytest.mark.parametrize(("cpu", "is_offered"), [("100m", True), ("3", False)])
def test_a_second_replica_is_offered_only_if_another_node_has_room(cpu, is_offered):
    cluster = watched()
    for name, count in (("web", 1), ("other", 3)):
        cluster.run(f"kubectl create deploy {name} --image=nginx:1.27 --replicas=0")
        cluster.run(f"kubectl set resources deploy {name} --requests=cpu={cpu}")
        cluster.run(f"kubectl scale deploy {name} --replicas={count}; sleep 10")
    cluster.run("kubectl expose deploy web --port=80; sleep 5")
    cluster.fault("crash-host", 10, host=cluster.node_of("web"))
    assert bool(cluster.records("consequence")[0].improvement) == is_offered


def test_no_second_try_is_offered_from_an_instant_at_which_the_service_was_down():
    cluster = watched(shop=True)
    port = "kubectl -n shop patch service cart --type=json -p '[{{op: replace, path: /spec/ports/0/port, value: {}}}]'"
    cluster.run(f"{port.format(81)}; sleep 3")
    cluster.fault("crash-process", 5, component=f"{cluster.node_of('cart')}/kubelet")
    cluster.run(port.format(80))
    cluster.wait(60)
    assert "kubelet is not running" in cluster.closing_line() and cluster.records("consequence")[0].improvement is None


def test_a_deleted_node_is_named_when_its_pods_are_collected():
    cluster = watched(shop=True)
    node = cluster.node_of("cart")
    cluster.run(f"kubectl delete node {node}")
    cluster.wait(90)
    assert cluster.closing_line().endswith(f"the Node {node} was deleted, and the only cart Pod ran there.")


def test_a_drain_is_repeated_from_its_beginning_after_the_node_is_uncordoned():
    cluster = watched(shop=True)
    node = cluster.node_of("cart")
    cluster.run(f"kubectl drain {node} --ignore-daemonsets; sleep 5")
    before = cluster.records("consequence")[0].improvement
    cluster.run(f"kubectl uncordon {node}; sleep 2")
    assert before is not None and cluster.records("consequence")[0].improvement == before


def test_a_node_with_old_rules_still_reaches_the_old_port():
    cluster = watched(shop=True)
    cluster.fault("crash-process", 1, component=f"{cluster.node_of('api')}/kube-proxy")
    cluster.run("""kubectl -n shop patch service cart -p '{"spec": {"ports": [{"port": 80, "targetPort": 9}]}}'""")
    cluster.wait(5)
    assert cluster.states()["cart"] == "partly"


def test_a_node_that_boots_with_a_full_disk_cannot_give_addresses():
    cluster = watched(shop=True)
    node = cluster.node_of("cart")
    cluster.fault("fill-disk", 1, host=node)
    cluster.fault("crash-host", 5, host=node)
    cluster.fault("restart-host", 20, host=node)
    assert cluster.simulation.kernel.faults.bugs == []
    assert "failed to write /var/lib/cni/networks" in cluster.run("kubectl get events -A")
