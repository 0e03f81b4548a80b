"""The demo shop: its requests, probes, logs and versions, and its use of CPU."""

import re

import pytest
from terminal_client import Simulation
from watched_cluster import WatchedCluster

from orrery.cluster import parse
from orrery.images.addons import documents
from orrery.kernel import DEFAULT_EPOCH_S
from orrery.records.offers import ActionRequest
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.clicks import Click
from orrery.runner.process.demo import begin_with_shop
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.run_clock import RunClock

pytestmark = pytest.mark.integration



def shop_on(workers, seed):
    config = parse(f"{{apiVersion: orrery.dev/v1, kind: Cluster, workers: {workers}}}")
    cluster = WatchedCluster(simulation=Simulation(seed, config))
    cluster.simulation.actions.apply(documents("shop"))
    cluster.wait(5)
    return cluster


@pytest.mark.parametrize("seed", [1, 5])
def test_the_workers_differ_by_what_their_pods_request(seed):
    cluster = shop_on(4, seed)
    loads = {node.name: node.cpu_requested_milli for node in cluster.records("node") if node.name.startswith("worker")}
    assert (len({*loads.values()}), sum(loads.values())) == (4, 4000)
    assert loads == {name: sum(pod.cpu_milli for pod in cluster.records("pod") if pod.node == name) for name in loads}


def test_two_workers_have_room_for_the_sample_deployment_and_a_second_cart():
    cluster = shop_on(2, 1)
    Click(ClusterView(cluster.simulation), ActionRequest(action="run-deployment", of="cluster"))
    cluster.run("kubectl -n shop scale deployment cart --replicas 2")
    cluster.wait(10)
    assert [pod.ready for pod in cluster.records("pod") if pod.namespace != "kube-system"] == [True] * 12


def test_in_a_cloud_the_shop_waits_until_all_workers_are_open():
    config = parse("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, cloud: {}}")
    run = LiveRun(21, config, epoch_s=DEFAULT_EPOCH_S, clock=RunClock(held=True))
    begin_with_shop(run)
    assert len({each.node for each in run.snapshot().records if each.type == "pod" and each.namespace == "shop"}) == 4


def test_a_broken_cart_shows_in_the_logs_and_restarts_no_caller():
    cluster = shop_on(4, 1)
    cluster.run("kubectl config set-context --current --namespace shop")
    cluster.run("kubectl set image deploy/cart cart=example.com/shop/cart:1.1; sleep 20")
    log = cluster.run("kubectl logs deploy/cart")
    assert "version 1.1" in log and re.search(r"INFO 10\.244\.\S+ GET / 200", log) and "healthz" not in log
    cluster.run("kubectl set image deploy/cart cart=example.com/shop/cart:broken; sleep 20")
    assert "ERROR cannot start" in cluster.run("kubectl logs -l app=cart")
    assert cluster.states()["frontend"] == "up"
    cluster.run("kubectl scale deploy/cart --replicas 0")
    cluster.wait(40)
    assert "GET / 500 (GET http://cart: connection refused)" in cluster.run("kubectl logs -l app=api")
    assert {(pod.ready, pod.restarts) for pod in cluster.records("pod") if pod.namespace == "shop"} == {(True, 0)}


def test_autoscalers_add_pods_only_when_the_traffic_doubles():
    def ready():
        return [sum(pod.ready for pod in cluster.records("pod") if pod.name.startswith(name)) for name in usual]

    cluster, usual = shop_on(4, 1), {"frontend": 3, "api": 2, "cart": 1}
    cluster.simulation.actions.apply(documents("metrics-server"))
    for name, replicas in usual.items():
        cluster.run(f"kubectl -n shop autoscale deployment {name} --cpu=50% --min={replicas} --max=10")
    cluster.wait(120)
    assert ready() == [3, 2, 1]
    cluster.run("kubectl -n shop scale deployment visitors --replicas 4")
    cluster.wait(60)
    assert all(now > before for now, before in zip(ready(), usual.values(), strict=True))


def test_visitors_with_a_command_visit_any_service():
    cluster = WatchedCluster()
    cluster.run("kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80")
    cluster.run("kubectl create deployment visitors-web --image=orrery/visitors:1.0 -- visitors http://web:80")
    cluster.wait(15)
    assert "GET /" in cluster.run("kubectl logs deployment/web")


def test_a_hung_cart_is_restarted_within_half_a_minute():
    def restarted():
        return [pod.name for pod in cluster.records("pod") if pod.restarts and pod.ready]

    cluster = shop_on(4, 1)
    cart = next(pod.name for pod in cluster.records("pod") if pod.name.startswith("cart"))
    cluster.fault("hang-container", 14, pod=f"shop/{cart}")
    assert restarted() == []
    cluster.wait(16)
    assert restarted() == [cart]
