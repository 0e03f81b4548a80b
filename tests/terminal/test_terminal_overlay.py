"""The two network plugins: routes to the nodes' bridges, or an overlay that wraps packets in VXLAN."""

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("plugin", ["kindnet", "flannel"])
def test_only_the_overlay_hides_the_addresses_of_pods_from_the_network(plugin: str) -> None:
    usual, is_overlay = default_config(), plugin == "flannel"
    config = usual.replace(control_planes=usual.control_planes[:1], workers=usual.workers[:1], network_plugin=plugin)
    terminal = TerminalClient(Simulation(7, config))
    terminal.run("kubectl run web --image=httpd:2.4-alpine; kubectl wait --for=condition=Ready pod/web; sleep 1")
    route = "10.244.1.0/24 via " + ("10.244.1.0 dev flannel.1 onlink" if is_overlay else "10.0.0.21 dev eth0")
    routes = terminal.run("ip route").splitlines()
    assert f"{route} " in routes and routes[0].startswith("default via 10.0.0.1 dev eth0")
    assert "inet 10.244.0.1/24 brd 10.244.0.255 scope global cni0" in terminal.run("ip addr")
    assert f"mtu {1450 if is_overlay else 1500}" in terminal.run("kubectl exec web -- ip link")

    listeners = [TerminalClient(terminal.simulation, host="worker-1") for _ in range(3)]
    for listener, words in zip(listeners, ("port 80", "udp port 8472", "-i any port 80"), strict=True):
        listener.stream(f"tcpdump -n {words}")
    assert "It works" in terminal.run("curl $(kubectl get pod web -o jsonpath={.status.podIP})")
    plain, wrapped, inside = (listener.interrupt() for listener in listeners)
    assert (".80: Flags [S]" in plain) != is_overlay
    assert ("> 10.0.0.21.8472: OTV" in wrapped) == (".80: Flags [S]" in wrapped) == is_overlay
    assert ("flannel.1 In" if is_overlay else "eth0  In") in inside
