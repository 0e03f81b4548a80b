"""Real etcdctl prints the same for simulated and real members when one is down or the quorum is lost."""

from __future__ import annotations

import pytest
from etcd_masks import lease_suffixes, sizes, timeouts
from etcd_pair import Pair

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("etcd", "etcdctl"),
]

NOWHERE = "--peer-urls=http://127.0.0.1:1"


def _masked(text: str) -> str:
    return sizes(timeouts(lease_suffixes(text)))


@pytest.mark.integration
def test_the_other_members_keep_working_when_one_is_down(pair: Pair) -> None:
    pair.settle()
    for value in "12":
        pair.same("put", "/down", value)
    pair.file("FILE1")
    with pair.without(3):
        for words in (
            "put /down 3", "get /down", "del /nothing", "del /down --prev-kv", "put /down 4", "compaction 3",
            "compaction 3", "get /down --rev 2", "alarm list", "alarm disarm", "lock /lock echo held",
            "member list", f"member add a {NOWHERE}", f"member add a {NOWHERE} --learner", "member remove M2",
            "member update M3 --peer-urls=P3", "member promote M3", "member promote M2",
        ):
            pair.same(*words.split(), mask=_masked)
        pair.same("txn", stdin='version("/down") > "0"\n\nput /down 5\nget /down\n\nget /down\n\n')
        assert pair.watch("watch", "/down", "--rev", "6", lines=6).out == "PUT\n/down\n4\nPUT\n/down\n5\n"
        assert pair.watch("elect", "/election", "me", lines=2, mask=lease_suffixes).out == "/election/LEASE\nme"
        pair.all_same("endpoint health", "endpoint status", "endpoint hashkv", "defrag", mask=_masked)
        pair.all_same("move-leader M3 --command-timeout 8s", "snapshot save FILE1", roles="1", mask=_masked)


def test_requests_to_a_member_that_is_down_fail(pair: Pair) -> None:
    pair.file("FILE2")
    with pair.without(3):
        pair.all_same(
            *(f"{words} --command-timeout 3s" for words in (
                "get /down", "put /down 1", "del /down", "compaction 2", "alarm list", "defrag", "move-leader M2",
                "endpoint health", "member remove M2", "snapshot save FILE2",
            )),
            roles="3", mask=timeouts,
        )


@pytest.mark.integration
def test_requests_without_a_quorum_fail(pair: Pair) -> None:
    pair.same("put", "/down", "1")
    pair.file("FILE3")
    with pair.without(2, 3):
        pair.until("no leader", "endpoint", "status", roles="1")
        for words in (
            "get /down --consistency s", "endpoint hashkv", "endpoint status", "watch /down --rev 2", "watch /down",
            "defrag", "snapshot save FILE3", "move-leader M2", f"member add a {NOWHERE}",
            f"member add a {NOWHERE} --learner",
        ):
            pair.same(*words.split(), roles="1", mask=_masked)
        pair.all_same(
            *(f"{words} --command-timeout 3s" for words in (
                "put /lost 1", "get /down", "del /down", "compaction 2", "alarm list", "alarm disarm",
                "member list", "member remove M2", "member update M3 --peer-urls=P3", "member promote M3",
                "lease grant 10", "endpoint health", "lock /lock echo held", "elect /election me",
            )),
            roles="1", mask=_masked,
        )
        pair.all_same(  # the client's timeout is longer than the member's, which is seven seconds
            *(f"{words} --command-timeout 10s" for words in ("put /lost 1", "member promote M3")),
            roles="1",
        )
        pair.same("txn", stdin="\nput /lost 1\n\n\n", roles="1", mask=_masked)
    assert pair.same("get", "/down", "--print-value-only").out == "1\n"


def test_a_member_that_is_down_can_be_removed(pair: Pair) -> None:
    """Must be the last test of this file, because the removal cannot be undone."""
    pair.first_leads()
    pair.each(lambda side, number: side.crash(number(3)))
    assert pair.same("member", "remove", "M3").out == "Member M3 removed from cluster CLUSTER\n"
    pair.same("member", "list", mask=sizes)
    pair.same("put", "/two", "1")
