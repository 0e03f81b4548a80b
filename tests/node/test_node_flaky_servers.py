"""An image of the cluster's catalogue can be a slow server that sometimes fails."""

import pytest
from terminal_client import TerminalClient

from orrery.cluster.load import parse
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

CONFIG = """
apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers: 1
images:
  catalogue: [{name: example.com/shop, size: 1Mi, ports: [8080], latency: 300ms, errorPercent: 25}]
"""


def test_a_server_answers_late_and_some_answers_are_errors() -> None:
    terminal = TerminalClient(Simulation(7, parse(CONFIG)))
    terminal.run("kubectl run shop --image=example.com/shop; sleep 5")
    url = terminal.run("kubectl get pod shop -o jsonpath={.status.podIP}").strip() + ":8080"
    codes = terminal.run(f"for i in $(seq 40); do curl -s -o /dev/null -w '%{{http_code}} ' {url}; done").split()
    assert 4 <= codes.count("500") <= 16 and codes.count("200") + codes.count("500") == 40
    assert "timed out" in terminal.run(f"curl -sS -m 0.2 {url}")
    assert "timed out" not in terminal.run(f"curl -sS -m 0.4 {url}")
