"""The timeline tells a node's shutdown from an eviction."""

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.cluster.config import control_plane_hosts
from orrery.kernel import SECOND
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration


def test_the_mark_of_a_pod_says_whether_a_shutdown_has_ended_it() -> None:
    config = default_config().replace(control_planes=control_plane_hosts(1), kubelet={"shutdown_ns": 30 * SECOND})
    terminal = TerminalClient(Simulation(7, config))
    terminal.wait(10)
    for name, node in (("drained", "worker-1"), ("ended", "worker-2")):
        terminal.run(f"""kubectl run {name} --image=nginx --overrides='{{"spec": {{"nodeName": "{node}"}}}}'""")
    terminal.wait(20)
    terminal.run("kubectl drain worker-1 --force --ignore-daemonsets")
    terminal.run("ssh worker-2 systemctl poweroff")
    terminal.wait(10)
    marks = [mark for mark in terminal.simulation.store.marks if mark.kind == "eviction"]
    found = {mark.subject: mark.args["shutdown"] for mark in marks if mark.subject.startswith("default/")}
    assert found == {"default/drained": 0, "default/ended": 1}
