"""What the panels of a Pod and of its node take from their status."""

import orjson
import pytest
from terminal_client import TerminalClient

from orrery.cluster.load import parse
from orrery.records.workloads import NodeRecord, PodRecord
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration


def test_a_pod_says_why_its_node_ended_it_and_the_node_names_its_images_by_tag() -> None:
    simulation = Simulation(7, parse("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1}"))
    terminal = TerminalClient(simulation)
    overrides = orjson.dumps({"spec": {"activeDeadlineSeconds": 5}}).decode()
    terminal.run(f"kubectl run late --image=nginx:1.27 --overrides='{overrides}'")
    terminal.wait(20)
    simulation.store.drain()
    records = simulation.store.records.values()
    (pod,) = [each for each in records if isinstance(each, PodRecord) and each.name == "late"]
    assert pod.message == "DeadlineExceeded: Pod was active on the node longer than the specified deadline"
    (node,) = [each for each in records if isinstance(each, NodeRecord) and each.name == "worker-1"]
    assert "docker.io/library/nginx:1.27" in node.images
