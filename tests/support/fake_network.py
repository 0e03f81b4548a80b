"""Replaces this machine's network interfaces."""

import socket
from types import SimpleNamespace

from orrery.system import addresses


def use_network(monkeypatch, interfaces, *, routed="", down=(), isolation=None):
    """`interfaces` maps names to addresses, and `routed` is the address of the default route."""
    entries = {
        name: [SimpleNamespace(family=socket.AF_INET, address=address, netmask="255.255.255.0", ptp=None)]
        for name, address in interfaces.items()
    }
    monkeypatch.setattr("psutil.net_if_addrs", lambda: entries)
    monkeypatch.setattr("psutil.net_if_stats", lambda: {name: SimpleNamespace(isup=False) for name in down})
    monkeypatch.setattr(addresses, "_routed_address", lambda: routed)
    monkeypatch.setattr(addresses, "isolation", lambda: isolation)
