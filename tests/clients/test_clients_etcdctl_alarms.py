"""Real etcdctl prints the same for simulated and real members while an alarm is active and while it is resolved."""

from __future__ import annotations

import json
from collections.abc import Iterator

import grpc
import pytest
from aetcd.rpc import rpc_pb2
from etcd_http import asked
from etcd_masks import sizes
from etcd_pair import Pair
from etcd_sides import Side
from waiting import HANG_S, until

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("etcd", "etcdctl"),
]

QUOTA_BYTES = 2 << 20
BIG = "x" * 1_400_000  # one fits, two do not
ASKED = (
    "alarm list", "alarm list -w json", "alarm list -w fields", "put /a 1", "get /a", "del /nothing", "lease grant 10",
    "lease revoke 77", "lock /lock", "elect /election me", "endpoint status", "endpoint status -w table",
    "endpoint status -w json", "endpoint health", "endpoint health -w json", "endpoint health -w table",
    "endpoint hashkv", "member list",
)


@pytest.fixture(scope="module")
def pair(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Pair]:
    both = Pair(tmp_path_factory.mktemp("etcd"), quota_bytes=QUOTA_BYTES)
    yield both
    both.close()


def _until_large(pair: Pair, roles: str) -> None:
    """Waits until exactly these members have no room for `BIG`: etcd learns its file's size only when it commits."""

    def is_large(side: Side, role: str) -> bool:
        said = pair.alone(side, "endpoint", "status", "-w", "json", roles=role)
        return said.code == 0 and json.loads(said.out)[0]["Status"]["dbSize"] + len(BIG) > QUOTA_BYTES

    until(lambda: all(is_large(side, role) == (role in roles) for side in pair.sides for role in "123"))


def _ask_all(pair: Pair) -> None:
    for words in ASKED:
        pair.same(*words.split(), roles="1", mask=sizes)
    for branch in ("put /a 1", "get /a", "del /nothing"):
        pair.same("txn", stdin=f"\n{branch}\n\n\n", roles="1")
    for words in ("put /a 1", "endpoint health"):  # the alarm applies to the whole cluster
        assert pair.same(*words.split(), roles="2").code == 1
    ours, real = asked(pair, "/health")
    assert ours == real and ours[0] == 503


def test_a_cluster_with_a_corrupt_member_refuses_requests(pair: Pair) -> None:
    pair.first_leads()
    for side in pair.sides:
        with grpc.insecure_channel(pair.endpoints(side, "1")) as channel:
            activate = rpc_pb2.AlarmRequest(action=1, memberID=pair.id_of(side, "M2"), alarm=2)
            channel.unary_unary("/etcdserverpb.Maintenance/Alarm")(activate.SerializeToString(), timeout=HANG_S)
    assert pair.same("alarm", "list", mask=sizes).out == "memberID:M2 alarm:CORRUPT"
    _ask_all(pair)
    assert "corrupt cluster" in pair.same("put", "/a", "1").err
    pair.same("alarm", "disarm")
    assert pair.same("put", "/a", "1").out == "OK\n"


def test_a_full_cluster_refuses_until_it_is_compacted_defragmented_and_disarmed(pair: Pair) -> None:
    pair.first_leads()
    assert pair.same("put", "/big", stdin=BIG, roles="1").out == "OK\n"
    _until_large(pair, "123")
    refused = pair.same("put", "/bigger", stdin=BIG, roles="1")
    assert refused.code == 1 and "database space exceeded" in refused.err
    _ask_all(pair)

    pair.same("alarm", "disarm")
    pair.same("put", "/bigger", stdin=BIG, roles="1")
    assert pair.same("alarm", "list", mask=sizes).out == "memberID:M1 alarm:NOSPACE"  # disarmed too soon

    assert pair.same("del", "/big").out == "1\n"
    revision = pair.revision()
    for words in (f"compaction {revision} --physical", "defrag", "alarm disarm", "alarm list", "endpoint health"):
        assert pair.same(*words.split(), mask=sizes).code == 0
    assert pair.same("put", "/bigger", stdin=BIG, roles="1").out == "OK\n"
    _until_large(pair, "123")


def test_defragmenting_one_member_leaves_the_others_full(pair: Pair) -> None:
    pair.first_leads()
    pair.same("put", "/big", stdin=BIG, roles="1")
    for key in ("/big", "/bigger"):
        pair.same("del", key)
    pair.same("compaction", str(pair.revision()), "--physical", roles="1")
    for words in ("defrag", "alarm disarm"):
        pair.same(*words.split(), roles="1")
    _until_large(pair, "23")
    assert pair.same("put", "/big", stdin=BIG, roles="1").out == "OK\n"  # the leader has space
    pair.until("M3 alarm:NOSPACE", "alarm", "list")
    told = pair.same("alarm", "list", mask=sizes)
    assert told.out == "memberID:M2 alarm:NOSPACE\nmemberID:M3 alarm:NOSPACE"
