"""What the page says about unscripted faults. The cart runs on worker-3, and the API on worker-2 and worker-4."""

import pytest
from apart import booted
from watched_cluster import WatchedCluster

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.records.actions import RepeatedStep
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

WORKERS = [f"worker-{number}" for number in range(1, 5)]
CART = "object:object/services/shop/cart"
CART_IS_DOWN = {"frontend": "failing cart", "api": "failing cart", "cart": "down"}
WITHOUT_DNS = dict.fromkeys(CART_IS_DOWN, "failing kube-dns")


def visited_shop():
    cluster = WatchedCluster(shop=True, visitors=True, simulation=Simulation(26, default_config()))
    cluster.wait(5)
    api = sorted(pod.node for pod in cluster.records("pod") if pod.name.startswith("api-"))
    assert (cluster.node_of("cart"), api) == ("worker-3", ["worker-2", "worker-4"])
    return cluster


def isolate(shop, hosts, seconds):
    others = [each for each in shop.simulation.kernel.hosts if each not in hosts]
    shop.fault("partition", seconds, groups=[hosts, others])


def offer(shop):
    return shop.records("consequence")[0].improvement


def test_dead_proxies_keep_the_shop_down_after_its_cart_is_back():
    shop = booted(visited_shop)
    for node in ("worker-2", "worker-4"):
        shop.fault("crash-process", 1, component=f"{node}/kube-proxy")
    assert shop.closing_line() == ""
    shop.run("kubectl -n shop delete pod -l app=cart; sleep 20")
    assert shop.states() == CART_IS_DOWN and offer(shop) is None
    assert shop.closing_line() == (
        "The shop application is down: kube-proxy is not running on worker-2 and worker-4, so stale rules still point "
        "to a lost cart Pod."
    )


def test_one_replica_is_not_blamed_when_every_worker_is_off():
    shop = booted(visited_shop)
    for node in WORKERS:
        shop.fault("crash-host", 1, host=node)
    assert shop.closing_line() == "The shop application is down: every worker is off." and offer(shop) is None
    shop.fault("heal-all", 20)
    assert ": every worker was off." in shop.closing_line() and offer(shop) is None


def test_workers_without_dns_are_down_from_the_start_of_the_split():
    shop = booted(visited_shop)
    begun_ns = shop.simulation.kernel.now_ns
    isolate(shop, WORKERS, 10)
    line = "The shop application is down: the network is split, and CoreDNS runs on the other side."
    assert shop.states() == WITHOUT_DNS and shop.closing_line() == line
    (down,) = shop.downtimes("frontend")
    assert down.from_ns == begun_ns and down.failed >= 6
    shop.wait(50)
    assert shop.closing_line() == line


def test_a_policy_is_named_and_outlasts_the_repair_of_all_faults():
    shop = booted(visited_shop)
    shop.apply("""{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: shop},
        spec: {podSelector: {matchLabels: {app: cart}}, policyTypes: [Ingress]}}""")
    shop.fault("cut-link", 2, a="worker-2", b="worker-3")
    assert "for 2 reasons" in shop.closing_line()
    shop.fault("heal-all", 0)
    (problem,) = shop.records("problem")
    assert problem.text.en == "The shop application is down: the NetworkPolicy deny blocks connections to cart."
    assert shop.states() == CART_IS_DOWN and problem.needs_edit and shop.closing_line() == problem.text.en
    assert "You applied NetworkPolicy deny" in shop.why(CART)


def test_a_repaired_link_is_not_blamed_for_later_cuts():
    shop = booted(visited_shop)
    shop.fault("cut-link", 3, a="worker-3", b="lb")
    shop.fault("heal-cut-link", 3, a="worker-3", b="lb")
    for node in ("worker-2", "worker-4"):
        shop.fault("cut-link", 3, a="worker-3", b=node)
    assert shop.states() == CART_IS_DOWN
    assert "the links worker-2 – worker-3 and worker-3 – worker-4 are cut" in shop.closing_line()
    for story in (shop.why(CART), shop.why(shop.downtimes("cart")[-1].id)):
        assert [line[-8:] for line in story if line.startswith("You cut")] == ["worker-2", "worker-4"]


def test_the_countdowns_of_an_isolated_node_run_as_after_a_crash():
    shop = booted(visited_shop)
    isolate(shop, ["worker-3"], 1)
    assert shop.closing_line() == "The shop application is down: worker-3 is cut off, and the only cart Pod runs there."
    assert [each.kind for each in shop.records("wait")] == ["not-ready"]
    assert shop.simulation.projections.pending_work.exists(), "the wait is sped up"


def test_nothing_heals_without_a_quorum_and_try_again_begins_before_its_loss():
    shop = booted(visited_shop)
    begun_ns = shop.simulation.kernel.now_ns
    shop.fault("crash-process", 1, component="cp-1/etcd")
    shop.fault("crash-process", 30, component="cp-2/etcd")
    shop.fault("crash-host", 5, host="worker-3")
    stall = "Nothing can recover until etcd has a quorum."
    assert shop.closing_line().endswith(stall) and shop.why("host:worker-3")[-1].endswith(stall)
    assert shop.records("wait") == [] and offer(shop).from_ns == begun_ns
    assert all(each.blocked for each in shop.records("component") if each.name == "kube-apiserver")


def test_a_full_disk_is_told_with_its_condition_and_taint():
    shop = booted(visited_shop)
    shop.fault("fill-disk", 20, host="worker-3")
    story = shop.why("host:worker-3")
    assert story[0] == "Why does worker-3 have DiskPressure?" and "disk-pressure:NoSchedule" in " ".join(story)


def test_without_coredns_the_failed_lookups_are_counted():
    shop = booted(visited_shop)
    shop.run("kubectl -n kube-system scale deployment coredns --replicas=0; sleep 21")
    logged = shop.run("kubectl -n shop logs -l app=visitors --tail=-1").count("GET http://frontend: ")
    assert shop.states() == WITHOUT_DNS and shop.closing_line().endswith(" down: coredns is scaled to 0.")
    assert logged > 10 and abs(shop.downtimes("frontend")[-1].failed - logged) <= 2


def test_try_again_repeats_crashes_and_drains_with_their_spacing():
    shop = booted(visited_shop)
    shop.fault("crash-host", 22, host="worker-3")
    shop.fault("crash-host", 1, host="worker-4")
    steps = offer(shop).steps
    shop.fault("heal-all", 20)
    shop.simulation.trials.repeat(steps)
    shop.wait(23)
    first, second = [*shop.simulation.kernel.faults.applied][-2:]
    assert (first.arguments, second.arguments) == ({"host": "worker-3"}, {"host": "worker-4"})
    assert second.time_ns - first.time_ns == 22 * SECOND
    shop.fault("heal-all", 20)
    shop.run("kubectl drain worker-3 --ignore-daemonsets; sleep 5")
    steps = offer(shop).steps
    shop.run("kubectl uncordon worker-3")
    shop.simulation.trials.repeat(steps)
    shop.wait(2)
    assert "SchedulingDisabled" in shop.run("kubectl get node worker-3")


def test_a_scheduler_says_that_its_only_api_server_has_no_etcd():
    shop = booted(visited_shop)
    leader = next(each for each in shop.records("component") if each.name == "kube-scheduler" and each.leader)
    shop.fault("crash-process", 15, component=f"{leader.host}/etcd")
    (after,) = (each for each in shop.records("component") if each.id == leader.id)
    assert not after.leader and after.blocked.en == (
        f"It depends on the API server on its own host, which is not responding: etcd is not running on {leader.host}."
    )


def test_an_arrow_to_an_isolated_node_does_not_arrive():
    shop = booted(visited_shop)
    isolate(shop, ["worker-3"], 1)
    shop.run("kubectl -n shop delete pod -l app=cart --wait=false; sleep 1")
    arrows = [each for each in shop.records("hop") if each.target == "worker-3/kubelet" and each.protocol == "watch"]
    latest = max(arrows, key=lambda each: each.last_ns)
    played = [each for each in shop.records("moment") if each.target == latest.target and each.flow == latest.flow]
    assert latest.failed and played and all(each.is_lost for each in played)


def test_a_drain_shows_its_evictions_and_no_failure():
    shop = booted(visited_shop)
    begun_ns = shop.simulation.kernel.now_ns
    shop.run("kubectl drain worker-3 --ignore-daemonsets; sleep 5")
    arrows = [each for each in shop.records("hop") if each.last_ns > begun_ns]
    asked = [each.label.en for each in arrows if each.source == "kubectl"]
    assert asked == ["change Node", "evict Pod"] and not any(each.failed for each in arrows)


def test_a_tie_is_called_a_tie():
    shop = booted(visited_shop)
    shop.run("kubectl delete namespace shop; kubectl run web --image=nginx:1.27; sleep 3", limit_s=90)
    (pod,) = (each for each in shop.records("pod") if each.name == "web")
    assert f"Scheduler chose {pod.node} for web at random in a 4-way tie" in shop.why(f"pod:{pod.uid}")


def test_a_repeat_refuses_invalid_steps_and_goes_on_after_impossible_ones():
    shop = booted(visited_shop)
    def step(at_s, fault, **arguments):
        return RepeatedStep(after_ns=at_s * SECOND, fault=fault, arguments=arguments)

    trials, kernel = shop.simulation.trials, shop.simulation.kernel
    for wrong in (step(0, "nope"), step(0, "crash-host", host="nope"), step(0, "", node="nope")):
        with pytest.raises(ValueError, match="nope"):
            trials.repeat([wrong])
    trials.repeat([
        step(0, "crash-host", host="client"), step(1, "", node="worker-1"), step(2, "crash-host", host="worker-2"),
        step(3, "restart-process", component="worker-2/kubelet"), step(4, "restart-host", host="client"),
    ])
    kernel.run_for(6 * SECOND)
    assert kernel.hosts["client"].up and not kernel.hosts["worker-2"].up
    assert not trials.is_busy and kernel.faults.bugs == []


def test_a_crash_that_makes_the_outage_behind_a_cut_link_total_is_named_too():
    shop = booted(visited_shop)
    shop.fault("cut-link", 5, a="worker-2", b="worker-3")
    shop.fault("crash-host", 5, host="worker-4")
    assert "is down, for 2 reasons" in shop.closing_line() and "worker-4 is off" in shop.closing_line()
