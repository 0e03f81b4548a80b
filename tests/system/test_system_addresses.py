"""Phones are offered the address that they most likely reach, and none that cannot work."""

import pytest
from fake_network import use_network

from orrery.server.web.access.hosts import HostNames
from orrery.server.web.access.invitation import invitation
from orrery.system import addresses

WSL_2 = "6.6.87.2-microsoft-standard-wsl2"


@pytest.mark.parametrize(("interfaces", "routed", "offered"), [
    ({"vEthernet (WSL (Hyper-V firewall))": "172.20.0.1", "이더넷 2": "192.168.56.1", "이더넷": "10.1.1.5",
      "Wi-Fi": "192.168.0.7", "Bluetooth": "169.254.1.1"}, "10.1.1.5", ["Wi-Fi", "이더넷", "이더넷 2"]),
    ({"Wi-Fi": "10.0.0.7", "Local Area Connection* 2": "192.168.137.1"}, "", ["Local Area Connection* 2", "Wi-Fi"]),
    ({"vEthernet (External)": "10.0.0.7", "unplugged": "10.0.1.7"}, "", ["vEthernet (External)"]),
    ({"lo0": "127.0.0.1", "utun4": "10.8.0.2", "bridge100": "192.168.64.1", "vnic0": "10.211.55.2",
      "en0": "192.168.0.7"}, "10.8.0.2", ["en0", "bridge100", "utun4"]),
    ({"feth1": "10.147.17.5", "en5": "10.0.0.7", "bridge100": "192.168.2.1"}, "", ["bridge100", "en5", "feth1"]),
    ({"lo": "10.255.255.254", "docker0": "172.17.0.1", "tailscale0": "100.64.0.1", "wlp3s0": "10.0.0.7"}, "",
     ["wlp3s0", "tailscale0"]),
], ids=["Windows", "hotspot", "Hyper-V", "Mac with a VPN", "Mac as a hotspot", "Linux"])
def test_the_likeliest_address_comes_first(interfaces, routed, offered, monkeypatch):
    use_network(monkeypatch, interfaces, routed=routed, down=["unplugged"])
    assert [each.interface for each in invitation(HostNames("0.0.0.0")).hosts] == offered


@pytest.mark.parametrize(("isolation", "remedy"), [("wsl", "networkingMode=mirrored"), ("container", "--allow-host")])
def test_a_hidden_address_is_replaced_by_advice(isolation, remedy, monkeypatch):
    use_network(monkeypatch, {"eth0": "172.20.0.2"}, isolation=isolation)
    for used_name in ("localhost", "0.0.0.0", "172.20.0.2"):
        hosts, advice = invitation(HostNames("0.0.0.0"), used_name)
        assert hosts == [] and remedy in advice
    hosts, advice = invitation(HostNames("0.0.0.0", ["192.168.0.7"]))
    assert ([each.address for each in hosts], advice) == (["192.168.0.7"], "")


@pytest.mark.parametrize(("host", "remedy"), [("127.0.0.1", "--host 0.0.0.0"), ("0.0.0.0", "Wi-Fi")])
def test_a_local_or_offline_server_says_so(host, remedy, monkeypatch):
    use_network(monkeypatch, {})
    assert remedy in invitation(HostNames(host)).advice


@pytest.mark.parametrize(("kernel", "mode", "paths", "found"), [
    ("6.8.0", "", [], None), ("4.4.0-19041-microsoft", "nat", [], None), (WSL_2, "nat", [], "wsl"),
    (WSL_2, "mirrored", [], None), (WSL_2, "mirrored", [".dockerenv"], "container"),
    ("6.8.0", "", ["run/.containerenv", "sys/class/net/eth0"], "container"),
    ("6.8.0", "", [".dockerenv", "sys/class/net/eth0/device"], None),
    ("6.10.14-linuxkit", "", [".dockerenv", "sys/class/net/eth0/device"], "container"),
])
def test_wsl_2_and_containers_are_recognized(kernel, mode, paths, found, tmp_path, monkeypatch):
    monkeypatch.setattr(addresses, "_linux_kernel", lambda: kernel)
    monkeypatch.setattr(addresses, "_wsl_network", lambda: mode)
    monkeypatch.delenv("KUBERNETES_PORT", raising=False)
    for path in paths:
        (tmp_path / path).mkdir(parents=True)
    assert addresses.isolation(tmp_path) == found
