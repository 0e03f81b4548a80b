"""Simulated members answer plain HTTP on their client port like real ones."""

from __future__ import annotations

import json
import re
import socket

import pytest
from etcd_http import asked
from etcd_pair import Pair
from waiting import HANG_S

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("etcd", "etcdctl"),
]

@pytest.mark.parametrize(
    ("method", "path"),
    [("GET", "/health"), ("GET", "/health?exclude=NOSPACE"), ("GET", "/"), ("GET", "/nothing"),
     ("POST", "/health"), ("POST", "/version"), ("HEAD", "/version")],
)
def test_http_requests_get_the_same_answers(pair: Pair, method: str, path: str) -> None:
    ours, real = asked(pair, path, method)
    assert ours == real


def test_version_is_the_simulated_release(pair: Pair) -> None:
    ours, real = asked(pair, "/version")
    assert ours[:2] == real[:2]
    assert json.loads(ours[2]) == {"etcdserver": "3.7.0", "etcdcluster": "3.7.0", "storage": "3.7.0"}
    assert json.loads(real[2]).keys() <= json.loads(ours[2]).keys()


def _families(text: str) -> dict[str, tuple[str, set[str]]]:
    """The type and the label names of each metric family."""
    families: dict[str, tuple[str, set[str]]] = {}
    for line in text.splitlines():
        if line.startswith("# TYPE "):
            _, _, name, kind = line.split()
            families[name] = (kind, set())
        elif not line.startswith("#"):
            name = re.sub(r"_(bucket|sum|count)$", "", line.partition("{")[0].partition(" ")[0])
            families.get(name, families.get(line.partition("{")[0], ("", set())))[1].update(
                re.findall(r'(\w+)="', line)
            )
    return families


def test_metrics_have_the_same_types_and_labels(pair: Pair) -> None:
    pair.same("put", "/metrics", "1", roles="1")
    ours, real = asked(pair, "/metrics")
    assert ours[:2] == real[:2]
    lease_suffixes, theirs = _families(ours[2]), _families(real[2])
    assert {name: theirs.get(name) for name in lease_suffixes} == lease_suffixes
    for name in (  # used by etcd's own alerts and dashboard
        "etcd_server_has_leader", "etcd_server_leader_changes_seen_total", "etcd_server_proposals_failed_total",
        "etcd_server_proposals_committed_total", "etcd_server_proposals_pending", "grpc_server_handled_total",
        "grpc_server_started_total", "etcd_disk_wal_fsync_duration_seconds", "etcd_server_quota_backend_bytes",
        "etcd_disk_backend_commit_duration_seconds", "etcd_mvcc_db_total_size_in_bytes",
        "etcd_mvcc_db_total_size_in_use_in_bytes",
    ):
        assert name in lease_suffixes
    for text in (ours[2], real[2]):
        assert re.search(r'handled_total\{grpc_code="OK",grpc_method="Put",.*KV",grpc_type="unary"\} [1-9]', text)


def test_a_connection_with_another_protocol_is_closed(pair: Pair) -> None:
    for side in pair.sides:
        host, _, port = pair.endpoints(side, "1").partition(":")
        with socket.create_connection((host, int(port)), timeout=HANG_S) as connection:
            connection.sendall(b"EHLO there\r\n\r\n")
            try:
                assert connection.recv(100) == b""
            except ConnectionResetError:
                pass


def test_a_member_without_a_quorum_is_unhealthy(pair: Pair) -> None:
    with pair.without(2, 3):
        pair.until("no leader", "endpoint", "status", roles="1")
        ours, real = asked(pair, "/health")
        assert ours == real
        assert ours[0] == 503 and "RAFT NO LEADER" in ours[2]
