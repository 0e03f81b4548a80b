"""The demo shop's requests: they differ, and they leave room."""

import re
from pathlib import Path
from string import Template

import pytest
from terminal_client import Simulation
from watched_cluster import WatchedCluster

from orrery.cluster import parse
from orrery.images.addons import documents
from orrery.kernel import DEFAULT_EPOCH_S
from orrery.runner.demo import begin_with_shop
from orrery.runner.live_run import LiveRun
from orrery.runner.run_clock import RunClock

pytestmark = pytest.mark.integration

ACTIONS = Path(__file__).parents[2] / "frontend" / "src" / "actions" / "actions.ts"
SAMPLE = Template(re.search("`(apiVersion: apps/v1[^`]*)`", ACTIONS.read_text())[1]).substitute(name="web", replicas=3)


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
    cluster.apply(SAMPLE)
    cluster.run("kubectl -n shop scale deployment cart --replicas 2")
    cluster.wait(10)
    assert [pod.ready for pod in cluster.records("pod") if pod.namespace != "kube-system"] == [True] * 12


def test_in_a_cloud_the_shop_waits_until_all_workers_are_open():
    config = parse("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, cloud: {}}")
    run = LiveRun(21, config, epoch_s=DEFAULT_EPOCH_S, clock=RunClock(held=True))
    begin_with_shop(run)
    assert len({each.node for each in run.snapshot().records if each.type == "pod" and each.namespace == "shop"}) == 4
