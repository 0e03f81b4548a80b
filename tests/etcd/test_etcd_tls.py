"""Mutual TLS: which certificates are accepted, what rejected callers see, and which user a certificate names."""

from __future__ import annotations

from typing import Any

import pytest
from etcd_cluster import Cluster

from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.events import EtcdHandshake
from orrery.etcd.requests.auth import (
    AuthEnable,
    AuthRoleAdd,
    AuthRoleGrantPermission,
    AuthUserAdd,
    AuthUserGrantRole,
    Permission,
)
from orrery.etcd.requests.header import Secret
from orrery.etcd.server.tls import UNKNOWN_AUTHORITY, MemberTls, certificate_of
from orrery.kernel import DEFAULT_EPOCH_S, SECOND, Address, Certificate
from orrery.machinery.etcd_ports import CLIENT_PORT
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority, issued, subject_for
from orrery.machinery.pki.handshake import NO_CERTIFICATE

DAY_S = 24 * 3600
CLIENTS, PEERS = (cluster_authority(1, DEFAULT_EPOCH_S - 9 * DAY_S, name) for name in ("etcd-ca", "etcd-peers"))
NAMESAKE = cluster_authority(2, DEFAULT_EPOCH_S, "etcd-ca")
EXPIRED = "tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time"


def made(name: str, authority: Any = CLIENTS, *hosts: str, age_days: int = 0, purpose: str = "") -> Certificate:
    """One that is valid for a day, of a process that checks no server."""
    subject, since_s = subject_for(name, hosts or (name,)), DEFAULT_EPOCH_S - age_days * DAY_S
    return certificate_of(issued(authority, subject, p256.key_from(name), since_s, DAY_S, *filter(None, [purpose])))


ANN = made("ann")


class TlsCluster(Cluster):
    def __init__(self, **peers: Certificate | None) -> None:
        super().__init__(trust=MemberTls(CLIENTS.pem, PEERS.pem, lambda: self.serving.pem))
        self.addresses = [self.kernel.hosts[host].ip for host in self.hosts]
        self.serving = made("etcd", CLIENTS, *self.addresses)
        for host in self.hosts:
            self.kernel.hosts[host].processes["etcd"].certificate = peers.get(host.replace("-", ""), made(host, PEERS))
        self.client_process.certificate = made("tester")

    def as_(self, certificate: Certificate | None) -> Client:
        self.client_process.certificate = certificate
        members = [Address(host, CLIENT_PORT) for host in self.hosts]
        return Client(self.client_process, members, request_timeout_ns=SECOND)

    def refusals(self, role: str) -> set[tuple[str, str]]:
        """Without the times in them."""
        refused = (event for event in self.of(EtcdHandshake) if event.role == role and event.refused)
        return {(event.peer, event.refused.partition(" 20")[0]) for event in refused}


def test_a_client_with_a_certificate_of_the_right_ca_is_accepted() -> None:
    cluster = TlsCluster()
    cluster.wait_for_leader()
    cluster.run(cluster.as_(ANN._replace(trusted=CLIENTS.pem)).put(b"a", b"1"))
    shown = {event.common_name for event in cluster.of(EtcdHandshake) if event.role == "client"}
    assert shown == {"ann"}
    assert cluster.refusals("client") == cluster.refusals("peer") == set()


@pytest.mark.parametrize(
    ("certificate", "reason", "alert"),
    [
        (None, NO_CERTIFICATE, "certificate required"),
        (Certificate("ann", "etcd-ca"), NO_CERTIFICATE, "certificate required"),
        (
            made("ann", NAMESAKE),
            f'{UNKNOWN_AUTHORITY} (possibly because of "x509: ECDSA verification failure" while trying to verify '
            'candidate authority certificate "etcd-ca")',
            "unknown certificate authority",
        ),
        (made("ann", age_days=2), EXPIRED, "expired certificate"),
        (
            made("ann", purpose=x509.SERVER_AUTH),
            "tls: failed to verify certificate: x509: certificate specifies an incompatible key usage",
            "bad certificate",
        ),
    ],
)
def test_a_client_without_a_valid_certificate_is_rejected(
    certificate: Certificate | None, reason: str, alert: str
) -> None:
    cluster = TlsCluster()
    cluster.wait_for_leader()
    with pytest.raises(EtcdError, match=f"remote error: tls: {alert}"):
        cluster.run(cluster.as_(certificate).put(b"a", b"1"))
    assert cluster.refusals("client") == {("client/tester", reason)}
    journal = [text for host in cluster.hosts for _, text in cluster.kernel.hosts[host].processes["etcd"].output]
    assert any(f'rejected connection from "client/tester" (error "{reason}' in line for line in journal)


def test_a_client_checks_the_certificate_that_the_member_has_now() -> None:
    cluster = TlsCluster()
    cluster.wait_for_leader()
    for serving, words in (
        (made("etcd", CLIENTS, *cluster.addresses, age_days=2), EXPIRED),
        (made("etcd", NAMESAKE, *cluster.addresses), UNKNOWN_AUTHORITY),
        (made("etcd", CLIENTS, "192.0.2.1"), "x509: certificate is valid for 192.0.2.1, not "),
    ):
        cluster.serving = serving
        with pytest.raises(EtcdError, match=words):
            cluster.run(cluster.as_(ANN._replace(trusted=CLIENTS.pem)).put(b"a", b"1"))
        assert cluster.of(EtcdHandshake)[-1].messages[-1] == ("client", "Alert", ("bad_certificate",))


@pytest.mark.parametrize(
    ("certificate", "reason"),
    [
        (None, NO_CERTIFICATE),
        (made("etcd-3"), UNKNOWN_AUTHORITY),
        (made("etcd-3", PEERS, age_days=2), EXPIRED),
        (made("etcd-9", PEERS), 'tls: "{ip}" does not match any of DNSNames ["etcd-9"]'),
    ],
)
def test_a_peer_without_a_valid_certificate_is_rejected(certificate: Certificate | None, reason: str) -> None:
    cluster = TlsCluster(etcd3=certificate)
    leader = cluster.wait_for_leader()
    cluster.wait(5)
    assert leader != "etcd-3" and cluster.leader() == leader
    assert cluster.refusals("peer") == {("etcd-3/etcd", reason.format(ip=cluster.addresses[2]))}
    cluster.kernel.hosts["etcd-3"].processes["etcd"].certificate = made("etcd-3", PEERS)
    cluster.run(cluster.as_(ANN).put(b"a", b"1"))
    cluster.wait(3)
    cluster.agree()


def test_the_certificates_common_name_is_the_user_when_auth_is_enabled() -> None:
    cluster = TlsCluster()
    cluster.wait_for_leader()
    admin = cluster.as_(made("root"))
    for body in (
        AuthUserAdd("root", Secret("x")),
        AuthUserGrantRole("root", "root"),
        AuthUserAdd("ann", no_password=True),
        AuthRoleAdd("a"),
        AuthRoleGrantPermission("a", Permission("READWRITE", b"a")),
        AuthUserGrantRole("ann", "a"),
        AuthEnable(),
    ):
        ask: Any = admin.ask(body)
        cluster.run(ask)
    cluster.run(admin.put(b"b", b"1"))
    ann = cluster.as_(ANN)
    cluster.run(ann.put(b"a", b"1"))
    with pytest.raises(EtcdError, match="etcdserver: permission denied"):
        cluster.run(ann.put(b"b", b"2"))
    with pytest.raises(EtcdError, match="etcdserver: permission denied"):
        cluster.run(cluster.as_(made("nobody")).put(b"a", b"2"))
