"""Scenes that depend on the network's settings do not play on the cluster that the server was started with."""

from orrery.teaching.scenes import SCENES


def test_scenes_bring_the_network_that_they_need() -> None:
    policy, affinity = SCENES["network-policy"].config, SCENES["session-affinity"].config
    assert policy is not None and policy().network_plugin == "kindnet"
    assert affinity is not None and affinity().proxy.mode == "iptables"
