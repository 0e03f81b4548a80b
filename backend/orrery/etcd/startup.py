"""Where a member keeps its data, what it is called, and where it listens: the flags that differ between members."""

from __future__ import annotations

from dataclasses import dataclass

from orrery.etcd.disk.storage import DATA_DIRECTORY
from orrery.etcd.server.membership import CLUSTER_TOKEN, LOOPBACK, address_of
from orrery.kernel import End, Host

ANY_ADDRESS = ("0.0.0.0", "[::]")


@dataclass(frozen=True, slots=True)
class MemberStartup:
    """What is empty is as kubeadm sets it for the member's host. ``directory`` is on the host's disk. The fields that
    begin with ``initial`` matter only while it is empty."""

    directory: str = DATA_DIRECTORY
    name: str = ""
    initial_cluster: str = ""
    initial_token: str = CLUSTER_TOKEN
    initial_peer_urls: tuple[str, ...] = ()
    client_urls: tuple[str, ...] = ()  # that it advertises
    listen_client_urls: tuple[str, ...] = ()
    listen_peer_urls: tuple[str, ...] = ()


def ports_of(urls: tuple[str, ...], usual: int) -> list[int]:
    return [*dict.fromkeys(address_of(url).port for url in urls)] or [usual]


def hosts_of(urls: tuple[str, ...], port: int) -> tuple[str, ...]:
    return tuple(each.host for each in map(address_of, urls) if each.port == port)


def is_open_to_others(urls: tuple[str, ...], port: int) -> bool:
    """Whether other hosts reach the port."""
    addresses = map(address_of, urls)
    return not urls or any(each.port == port and each.host.strip("[]") not in LOOPBACK for each in addresses)


def refusal(host: Host, port: int, end: End) -> str:
    """What a caller sees at a port that is only open for the host itself; "" if it is connected."""
    return "" if end.peer.process.host is host else f"dial tcp {host.ip}:{port}: connect: connection refused"
