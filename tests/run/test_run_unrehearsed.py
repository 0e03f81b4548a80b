"""The shop after faults and edits that no scene shows, with its visitors as the witness."""

import pytest
from watched_cluster import watched

from orrery.records.actions import RepeatedStep

pytestmark = pytest.mark.integration

ALL_UP = {"frontend": "up", "api": "up", "cart": "up"}
RECREATE = """kubectl -n shop patch deploy cart -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'"""


def selecting(service, selector):
    return f"""kubectl -n shop patch service {service} -p '{{"spec":{{"selector":{selector}}}}}'"""


def waits(cluster, kind):
    return [each.address for each in cluster.records("wait") if each.kind == kind]


def test_without_the_load_balancer_old_rules_keep_the_shop_up():
    cluster = watched(shop=True, visitors=True)
    cluster.fault("crash-host", 0, host="lb")
    for _ in range(35):
        cluster.wait(2)
        assert cluster.states() == ALL_UP and waits(cluster, "eviction") == []
    assert all(each.ready != "True" for each in cluster.records("node"))
    assert [(each.working, each.endpoints) for each in cluster.records("availability") if "cart" in each.id] == [(1, 1)]
    assert not any(each.ended != "ok" for each in cluster.records("traffic") if each.last_ns > 20e9 and not each.asked)
    pod = next(each.uid for each in cluster.records("pod") if each.name.startswith("cart-"))
    for address in ("object:object/services/shop/cart", "host:worker-1", f"pod:{pod}"):
        assert any(" lb" in line for line in cluster.why(address)), cluster.why(address)


def test_nodes_that_are_only_not_ready_are_not_blamed_beside_a_crash():
    cluster = watched(shop=True, visitors=True)
    node = cluster.node_of("cart")
    cluster.fault("crash-host", 70, host="lb")
    cluster.fault("crash-host", 3, host=node)
    assert f"{node} is off" in cluster.closing_line() and "frontend on it" not in cluster.closing_line()


def test_a_new_service_that_the_rules_never_reach_is_not_told_as_starting():
    cluster = watched(shop=True, visitors=True)
    for worker in (1, 2, 3):
        cluster.fault("crash-process", 0, component=f"worker-{worker}/kube-proxy")
    cluster.run("kubectl -n shop delete service cart; kubectl -n shop expose deploy cart --port=80 --target-port=8080")
    cluster.wait(5)
    assert [(each.is_starting, each.is_unreachable) for each in cluster.records("availability")][-1] == (False, True)


def test_a_second_try_without_any_harm_says_so():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl -n shop scale deployment cart --replicas=2; sleep 15")
    cluster.simulation.trials.repeat([RepeatedStep(after_ns=0, fault="", arguments={"node": cluster.node_of("cart")})])
    cluster.wait(30)
    assert cluster.closing_line() == "No Service has gone down this time."


@pytest.mark.parametrize("off_s", [20, 48, 55])
def test_the_recovery_after_a_reboot_does_not_replace_the_line_about_the_outage(off_s):
    cluster = watched(shop=True, visitors=True)
    node = cluster.node_of("cart")
    cluster.fault("crash-host", off_s, host=node)
    cluster.fault("restart-host", 40, host=node)
    assert f"{node} lost power" in cluster.closing_line()


def test_calls_that_go_round_fail_and_end():
    cluster = watched(shop=True, visitors=True)
    cluster.run("""kubectl -n shop patch service cart -p '{"spec":{"selector":{"app":"frontend"}}}'; sleep 6""")
    assert cluster.closing_line() == "The shop application is down: requests go around in a loop through api, cart."
    assert "status 500" in cluster.run("kubectl -n shop logs deployment/visitors --tail=1")
    cluster.run("""kubectl -n shop patch service cart -p '{"spec":{"selector":{"app":"cart"}}}'; sleep 6""")
    assert cluster.states() == ALL_UP


def test_no_node_counts_down_when_the_quorum_is_back():
    cluster = watched(shop=True, visitors=True)
    cluster.fault("crash-process", 70, component="cp-1/etcd")
    cluster.fault("heal-all", 0)
    for _ in range(30):
        cluster.wait(1)
        assert waits(cluster, "not-ready") == []


def test_a_full_disk_is_blamed_from_the_start():
    cluster = watched(shop=True, visitors=True)
    node = cluster.node_of("cart")
    cluster.fault("fill-disk", 0, host=node)
    while not (line := cluster.closing_line()).startswith("The shop application"):
        cluster.wait(0.02)
    assert f"{node} ran out of disk space" in line
    cluster.wait(15)
    cluster.fault("heal-all", 30)
    assert f"The node {node} reports DiskPressure." in [each.title.en for each in cluster.records("problem")]


def test_a_wrong_image_is_one_cause_and_is_named():
    cluster = watched(shop=True, visitors=True)
    cluster.run(f"{RECREATE}; kubectl -n shop set image deployment/cart '*=ngnix'")
    cluster.wait(30)
    assert cluster.closing_line() == "The shop application is down: the image ngnix cannot be pulled."


def test_a_registry_that_is_off_is_blamed_instead_of_the_image():
    cluster = watched(shop=True, visitors=True)
    cluster.fault("crash-host", 1, host="registry")
    cluster.run(f"{RECREATE}; kubectl -n shop set image deployment/cart '*=example.com/shop/cart:2.0'")
    for seconds in (8, 82):  # before and after the first pull has failed
        cluster.wait(seconds)
        assert "registry is off" in cluster.closing_line()
    (pod,) = (each for each in cluster.records("problem") if each.about == "workload")
    assert pod.text.en.endswith("The registry is not responding: registry is off.") and not pod.needs_edit
    cluster.fault("heal-all", 2)
    assert cluster.states()["cart"] == "down" and not any(each.needs_edit for each in cluster.records("problem"))


def test_a_deleted_deployment_is_not_told_as_a_deleted_pod():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl -n shop delete deployment cart; sleep 15")
    assert cluster.closing_line() == "The shop application is down: the workload behind cart was deleted."


def test_a_pod_that_somebody_has_deleted_was_not_evicted():
    cluster = watched(shop=True, visitors=True)
    node = cluster.node_of("cart")
    cluster.fault("crash-host", 5, host=node)
    cluster.run("kubectl -n shop delete pod -l app=cart --wait=false; sleep 8")
    cluster.fault("heal-all", 20)
    assert cluster.closing_line().endswith(f"{node} is back.")


def test_the_first_obstacle_of_a_request_explains_it():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl -n kube-system scale deployment coredns --replicas=0; sleep 15")
    cluster.run("kubectl -n shop scale deployment cart --replicas=0; sleep 10")
    assert cluster.states() == {"frontend": "failing kube-dns", "api": "failing kube-dns", "cart": "down"}
    assert cluster.closing_line().startswith("The shop application is down, for 2 reasons")


def test_why_gives_the_present_cause_of_an_outage_that_had_another():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl -n shop scale deployment cart --replicas=0; sleep 15")
    cluster.run("kubectl -n shop delete service cart; sleep 10")
    assert cluster.why("object:object/services/shop/api")[-2].endswith("cart does not exist; cart is scaled to 0")


def test_a_missing_service_stays_a_cause_when_its_caller_has_no_pod_either():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl -n shop delete service cart; sleep 5")
    for node in {each.node for each in cluster.records("pod") if each.name.startswith("api-")}:
        cluster.fault("crash-host", 2, host=node)
    assert "the Service cart does not exist" in cluster.closing_line() and " off" in cluster.closing_line()


def test_a_deleted_service_is_down_for_as_long_as_pods_call_it():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl -n shop delete service frontend; sleep 10")
    assert cluster.states() == ALL_UP | {"frontend": "down"} and cluster.downtimes("frontend")[-1].failed >= 8
    assert [each.service for each in cluster.records("availability") if each.is_missing] == ["shop/frontend"]
    assert cluster.closing_line() == "frontend is down: the Service frontend does not exist."
    assert [(each.text.en, each.needs_edit) for each in cluster.records("problem")] == [(cluster.closing_line(), True)]
    assert "delete service frontend" in " ".join(cluster.why("object:object/services/shop/frontend"))
    cluster.run("kubectl -n shop expose deployment frontend --port=80 --target-port=8080; sleep 5")
    assert cluster.states() == ALL_UP and cluster.closing_line().startswith("frontend was down for 1")
    cluster.run("kubectl -n shop delete service/frontend deployment/visitors; sleep 3")
    assert cluster.states() == {"api": "up", "cart": "up"} and cluster.closing_line() == ""
    cluster.run("kubectl -n shop expose deployment frontend --port=80 --target-port=8080; sleep 5")
    assert cluster.simulation.projections.consequences.harm() is None


def test_a_deleted_namespace_leaves_no_service_behind():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl delete namespace shop")
    assert cluster.states() == {} and cluster.records("problem") == [] and cluster.closing_line() == ""


def test_a_service_without_its_selector_works_until_its_pod_is_replaced():
    cluster = watched(shop=True, visitors=True)
    cluster.run(f"{selecting('cart', 'null')}; sleep 5")
    assert cluster.states() == ALL_UP
    cluster.run("kubectl -n shop delete pod -l app=cart; sleep 15")
    assert "GET " in cluster.run("kubectl -n shop logs deployment/visitors --since=3s")
    assert cluster.states()["cart"] == "down" and "cart has no selector" in cluster.closing_line()


def test_removing_a_wrong_selector_does_not_end_the_outage():
    cluster = watched(shop=True, visitors=True)
    cluster.run(selecting("cart", '{"app":"typo"}') + f"; sleep 5; {selecting('cart', 'null')}; sleep 5")
    assert cluster.closing_line() == (
        "The shop application is down: cart has no selector, so its endpoints are not updated."
    )
    assert "The cause has changed, and now cart has" in " ".join(cluster.why(cluster.downtimes("cart")[-1].id))


def test_a_cut_in_one_direction_is_told_as_such():
    cluster = watched(shop=True, visitors=True)
    node = cluster.node_of("cart")
    other = next(each.node for each in cluster.records("pod") if each.name.startswith("api-") and each.node != node)
    cluster.fault("cut-link", 3, a=node, b=other, one_way=True)
    assert f"the link {node} → {other} is cut one way" in cluster.closing_line()


def test_separate_circles_are_named_separately():
    cluster = watched(shop=True, visitors=True)
    cluster.run(selecting("api", '{"app":"frontend"}') + "; " + selecting("cart", '{"app":"api"}') + "; sleep 4")
    assert sorted(each.text.en for each in cluster.records("problem")) == [
        "api and frontend are down: requests go around in a loop through api.",
        "cart is down: requests go around in a loop through cart.",
    ]


def test_a_crash_during_an_outage_does_not_restart_its_clock():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl -n shop scale deployment cart --replicas=0")
    cluster.wait(100)
    for node in sorted({each.node for each in cluster.records("pod") if each.name.startswith("api-")}):
        cluster.fault("crash-host", 2, host=node)
    cluster.fault("heal-all", 0)
    cluster.run("kubectl -n shop scale deployment cart --replicas=1")
    cluster.wait(30)
    assert cluster.closing_line().startswith("The shop application was down for 2 minutes")


def test_a_name_that_two_namespaces_have_is_told_with_its_namespace():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl create deployment cart --image=nginx:1.27; kubectl expose deployment cart --port=80; sleep 15")
    cluster.run("kubectl scale deployment cart --replicas=0; sleep 5")
    assert [each.title.en for each in cluster.records("problem")] == ["default/cart is down."]


def test_an_error_in_the_line_about_a_second_try_does_not_stop_its_faults(monkeypatch):
    cluster = watched(shop=True, visitors=True)
    run = cluster.simulation
    monkeypatch.setattr(run.projections.consequences, "repeat_began", lambda until_ns: 1 / 0)
    run.trials.repeat([RepeatedStep(after_ns=0, fault="crash-host", arguments={"host": "worker-1"})])
    cluster.wait(1)
    assert not run.kernel.hosts["worker-1"].up and "display-error" in [mark.kind for mark in run.store.marks]


@pytest.mark.parametrize(("command", "is_offered"), [
    ("create quota few --hard=pods=9", True),
    ("create quota few --hard=pods=8", False),
    ("autoscale deployment cart --min=1 --max=1", False),
])
def test_a_second_replica_is_offered_only_if_it_can_be_had(command, is_offered):
    cluster = watched(shop=True, visitors=True)
    cluster.run(f"kubectl -n shop {command}; sleep 3")
    cluster.fault("crash-host", 5, host=cluster.node_of("cart"))
    assert [each.improvement is not None for each in cluster.records("consequence")] == [is_offered]


def test_the_boot_that_ends_an_outage_is_not_one_of_its_causes():
    cluster = watched(shop=True, visitors=True)
    cluster.fault("crash-host", 30, host="cp-1")
    cluster.fault("restart-host", 40, host="cp-1")
    assert "may have failed over a period of" in cluster.closing_line()
    assert ": cp-1 lost power, and CoreDNS ran there." in cluster.closing_line()
    assert "requests to frontend have failed." in cluster.closing_line()


def test_old_rules_never_make_a_service_count_more_pods_than_it_has():
    cluster = watched(shop=True, visitors=True)
    node = cluster.node_of("cart")
    other = next(each.node for each in cluster.records("pod") if each.name.startswith("api-") and each.node != node)
    cluster.fault("hang-process", 0, component=f"{other}/kube-proxy")
    cluster.fault("hang-process", 0, component=f"{node}/kubelet")
    cluster.run(f"kubectl cordon {node}; kubectl -n shop delete pod -l app=cart --wait=false; sleep 15")
    assert [(each.working, each.endpoints) for each in cluster.records("availability") if "cart" in each.id] == [(1, 1)]


def test_an_outage_of_unknown_cause_does_not_inherit_the_cause_of_another_service():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl -n shop scale deployment cart --replicas=0; sleep 5")
    cluster.run("kubectl -n shop delete endpointslice -l kubernetes.io/service-name=api; sleep 5")
    downtimes = cluster.simulation.projections.availability.downtimes.values()
    own = [each for each in downtimes if (each.service, each.state, each.is_starting) == ("shop/api", "down", False)]
    assert own and "no-replicas" not in [cause.kind for cause in own[-1].all_causes]
