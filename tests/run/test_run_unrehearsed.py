"""The shop after faults and edits that no scene shows, with its visitors as the witness."""

import pytest
from watched_cluster import WatchedCluster

from orrery.records.actions import RepeatedStep

pytestmark = pytest.mark.integration

ALL_UP = {"frontend": "up", "api": "up", "cart": "up"}
RECREATE = """kubectl -n shop patch deploy cart -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'"""


@pytest.fixture
def cluster():
    return WatchedCluster(shop=True, visitors=True)


def waits(cluster, kind):
    return [each.address for each in cluster.records("wait") if each.kind == kind]


def test_without_the_load_balancer_old_rules_keep_the_shop_up(cluster):
    cluster.fault("crash-host", 0, host="lb")
    for _ in range(35):
        cluster.wait(2)
        assert cluster.states() == ALL_UP and waits(cluster, "eviction") == []
    assert all(each.ready != "True" for each in cluster.records("node"))
    assert [(each.working, each.endpoints) for each in cluster.records("availability") if "cart" in each.id] == [(1, 1)]
    assert not any(each.ended != "ok" for each in cluster.records("traffic") if each.last_ns > 20e9 and not each.asked)


def test_nodes_that_are_only_not_ready_are_not_blamed_beside_a_crash(cluster):
    node = cluster.node_of("cart")
    cluster.fault("crash-host", 70, host="lb")
    cluster.fault("crash-host", 3, host=node)
    assert f"{node} is off" in cluster.closing_line() and "frontend on it" not in cluster.closing_line()


def test_a_new_service_that_the_rules_never_reach_is_not_told_as_starting(cluster):
    for worker in (1, 2, 3):
        cluster.fault("crash-process", 0, component=f"worker-{worker}/kube-proxy")
    cluster.run("kubectl -n shop delete service cart; kubectl -n shop expose deploy cart --port=80 --target-port=8080")
    cluster.wait(5)
    assert [(each.is_starting, each.is_unreachable) for each in cluster.records("availability")][-1] == (False, True)


def test_a_second_try_without_any_harm_says_so(cluster):
    cluster.run("kubectl -n shop scale deployment cart --replicas=2; sleep 15")
    cluster.simulation.trials.repeat([RepeatedStep(after_ns=0, fault="", arguments={"node": cluster.node_of("cart")})])
    cluster.wait(30)
    assert cluster.closing_line() == "No Service has gone down in this try."


@pytest.mark.parametrize("off_s", [20, 48, 55])
def test_the_recovery_after_a_reboot_does_not_replace_the_line_about_the_outage(cluster, off_s):
    node = cluster.node_of("cart")
    cluster.fault("crash-host", off_s, host=node)
    cluster.fault("restart-host", 40, host=node)
    assert f"{node} lost power" in cluster.closing_line()


def test_calls_that_go_round_fail_and_end(cluster):
    cluster.run("""kubectl -n shop patch service cart -p '{"spec":{"selector":{"app":"frontend"}}}'; sleep 6""")
    assert cluster.closing_line() == "The shop application is down: calls go round in a circle through api, cart."
    assert "status 500" in cluster.run("kubectl -n shop logs deployment/visitors --tail=1")
    cluster.run("""kubectl -n shop patch service cart -p '{"spec":{"selector":{"app":"cart"}}}'; sleep 6""")
    assert cluster.states() == ALL_UP


def test_no_node_counts_down_when_the_quorum_is_back(cluster):
    cluster.fault("crash-process", 70, component="cp-1/etcd")
    cluster.fault("heal-all", 0)
    for _ in range(30):
        cluster.wait(1)
        assert waits(cluster, "not-ready") == []


def test_a_full_disk_is_blamed_from_the_start(cluster):
    node = cluster.node_of("cart")
    cluster.fault("fill-disk", 0, host=node)
    while not (line := cluster.closing_line()).startswith("The shop application"):
        cluster.wait(0.02)
    assert f"{node} ran out of disk space" in line


def test_a_wrong_image_is_one_cause_and_is_named(cluster):
    cluster.run(f"{RECREATE}; kubectl -n shop set image deployment/cart '*=ngnix'")
    cluster.wait(30)
    assert cluster.closing_line() == "The shop application is down: the image ngnix cannot be pulled."


def test_a_registry_that_is_off_is_blamed_instead_of_the_image(cluster):
    cluster.fault("crash-host", 1, host="registry")
    cluster.run(f"{RECREATE}; kubectl -n shop set image deployment/cart '*=example.com/shop/cart:2.0'")
    cluster.wait(90)
    assert "registry is off" in cluster.closing_line()
    (pod,) = (each for each in cluster.records("problem") if each.about == "workload")
    assert pod.text.en.endswith("The registry does not answer: registry is off.") and not pod.needs_edit
    cluster.fault("heal-all", 2)
    assert cluster.states()["cart"] == "down" and not any(each.needs_edit for each in cluster.records("problem"))


def test_a_deleted_deployment_is_not_told_as_a_deleted_pod(cluster):
    cluster.run("kubectl -n shop delete deployment cart; sleep 15")
    assert cluster.closing_line() == "The shop application is down: the workload of cart was deleted."


def test_a_pod_that_somebody_has_deleted_was_not_evicted(cluster):
    node = cluster.node_of("cart")
    cluster.fault("crash-host", 5, host=node)
    cluster.run("kubectl -n shop delete pod -l app=cart --wait=false; sleep 8")
    cluster.fault("heal-all", 20)
    assert cluster.closing_line().endswith(f"{node} is back.")


def test_the_first_obstacle_of_a_request_explains_it(cluster):
    cluster.run("kubectl -n kube-system scale deployment coredns --replicas=0; sleep 15")
    cluster.run("kubectl -n shop scale deployment cart --replicas=0; sleep 10")
    assert cluster.states() == {"frontend": "failing kube-dns", "api": "failing kube-dns", "cart": "down"}
    assert cluster.closing_line().startswith("The shop application is down, for 2 reasons")


def test_why_gives_the_present_cause_of_an_outage_that_had_another(cluster):
    cluster.run("kubectl -n shop scale deployment cart --replicas=0; sleep 15")
    cluster.run("kubectl -n shop delete service cart; sleep 10")
    assert cluster.why("object:object/services/shop/api")[-1].endswith("the Service cart does not exist")


def test_a_missing_service_stays_a_cause_when_its_caller_has_no_pod_either(cluster):
    cluster.run("kubectl -n shop delete service cart; sleep 5")
    for node in {each.node for each in cluster.records("pod") if each.name.startswith("api-")}:
        cluster.fault("crash-host", 2, host=node)
    assert "the Service cart does not exist" in cluster.closing_line() and " off" in cluster.closing_line()


def test_a_deleted_entry_service_is_named_in_the_headline(cluster):
    cluster.run("kubectl -n shop delete service frontend; sleep 5")
    assert [each.title.en for each in cluster.records("problem")] == [
        "Requests to frontend fail: the Service frontend does not exist."
    ]
