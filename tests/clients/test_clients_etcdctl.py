"""Real etcdctl prints the same for simulated members as for real ones, with the same exit codes."""

from __future__ import annotations

import json
import re

import pytest
from etcd_masks import lease_suffixes, rows, sizes, timeouts
from etcd_pair import Pair
from etcd_sides import Side
from etcd_tools import must
from waiting import let_pass, until

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("etcd", "etcdctl"),
]


def test_put_and_get_work_with_all_options(pair: Pair) -> None:
    for key, value in (("b", "2"), ("a", "9"), ("d", "4"), ("c", "1"), ("a", "3")):
        assert pair.same("put", f"/k/{key}", value).out == "OK\n"
    pair.same("put", "/k/from-stdin", stdin="several\nlines\n")
    assert pair.same("put", "/k/a", "4", "--prev-kv").out == "OK\n/k/a\n3\n"
    for words in (
        "put /k/a --ignore-value", "put /k/gone --ignore-value", "put /k/a 5 --ignore-lease", "put /k/a 5 --lease 1234",
        "put /k/json 1 -w json", "get",
    ):
        pair.same(*words.split())
    for words in (
        "/k/a", "/k/nothing", "/k/ --prefix", "/k/a /k/c", "/k/c /k/a", "/k/c --from-key", "/k/ --prefix --limit 2",
        "/k/ --prefix --order DESCEND", "/k/ --prefix --sort-by VALUE", "/k/ --prefix --sort-by MODIFY --order DESCEND",
        "/k/ --prefix --sort-by VERSION --order ASCEND", "/k/ --prefix --sort-by CREATE", "/k/ --prefix --keys-only",
        "/k/ --prefix --print-value-only", "/k/ --prefix --count-only -w fields", "/k/ --prefix --count-only",
        "/k/a --rev 3", "/k/a --rev 9999", "/k/a -w json", "/k/ --prefix -w fields", "/k/ --prefix -w json --limit 1",
        "/k/a --consistency s", "/k/a --consistency x", "/k/a --hex", "/k/a -w table", "/k/ --prefix --from-key",
        "/k/ --prefix --keys-only --limit 2 --sort-by KEY --order DESCEND", "/k/ --prefix --rev 3 -w json",
        "/k/ --prefix --limit 2 --sort-by CREATE -w json",
    ):
        pair.same("get", *words.split())
    pair.same("get", "")
    pair.same("put", "", "1")


def test_del_works_with_all_options(pair: Pair) -> None:
    for number in range(6):
        pair.same("put", f"/d/{number}", str(number))
    for words in ("/d/0", "/d/0", "/d/1 --prev-kv", "/d/2 /d/4", "/d/5 -w json", "/d/ --prefix --prev-kv"):
        pair.same("del", *words.split())
    pair.same("del")


def test_transactions_choose_a_branch(pair: Pair) -> None:
    branches = "put /t/a one\nput /t/b two\n\nget /t/a\nget /t/ --prefix\n\n"
    for compares in ('mod("/t/a") = "0"', 'mod("/t/a") = "0"', 'value("/t/a") = "one"', 'version("/t/a") > "1"',
                     'create("/t/a") != "0"', 'value("/t/a") < "a"'):
        pair.same("txn", stdin=f"{compares}\n\n{branches}")
        pair.same("txn", "-w", "json", stdin=f"{compares}\n\n{branches}")
    pair.same("txn", stdin="\n\ndel /t/a --prev-kv\nget /t/ --prefix --keys-only\n\n\n")
    pair.same("txn", stdin="\nput /t/a 1\nput /t/a 2\n\n\n")


def test_watches_print_every_change_since_a_revision(pair: Pair) -> None:
    pair.same("put", "/w/a", "1")
    begun = pair.revision()
    for words in ("put /w/a 2", "put /w/b 1", "del /w/a", "put /x 1"):
        pair.same(*words.split())
    for words, lines in (
        (f"/w/a --rev {begun}", 9), (f"/w/ --prefix --rev {begun}", 12), (f"/w/a /w/c --rev {begun + 1}", 9),
        (f"/w/ --prefix --prev-kv --rev {begun + 1}", 13), (f"/w/ --prefix --rev {begun} -w json", 1),
        (f"/w/ --prefix --rev {begun} -w fields", 32),
    ):
        pair.watch("watch", *words.split(), lines=lines, mask=_mask_member_id)
    live = pair.watch("watch", "/w/live", "--rev", str(begun), lines=6, meanwhile=lambda: (
        pair.same("put", "/w/live", "1"), pair.same("put", "/w/live", "2")))
    assert live.out == "PUT\n/w/live\n1\nPUT\n/w/live\n2\n"
    command = ("--", "sh", "-c", "echo $ETCD_WATCH_KEY $ETCD_WATCH_EVENT_TYPE")
    pair.watch("watch", f"--rev={begun}", "/w/b", *command, lines=4)
    pair.same("watch")


def _mask_member_id(text: str) -> str:
    return re.sub(r'("member_id":|"MemberID" : )M\d', r"\1M", text)


def test_all_members_report_the_same_checksums(pair: Pair) -> None:
    for words in ("", "-w table", "-w json", "--rev 3", "--rev 99999"):
        pair.same("endpoint", "hashkv", *words.split(), mask=rows)


def test_leases_are_granted_renewed_revoked_and_expire(pair: Pair) -> None:
    def mask_ttl(text: str) -> str:
        text = re.sub(r"remaining\(\d+s\)|\"ttl\":\d+|\"TTL\" : \d+", "remaining", text)
        return re.sub(r"\[[^]]+\]", lambda keys: str(sorted(re.findall(r"[\w/=]+", keys[0]))), text)  # in any order

    pair.lease("LEASE1", 1000)
    pair.lease("LEASE2", 500)
    pair.same("put", "/l/a", "1", "--lease", "LEASE1")
    pair.same("get", "/l/a", "-w", "json")
    pair.same("put", "/l/b", "1", "--lease", "LEASE1")
    for words in (
        "timetolive LEASE1", "timetolive LEASE1 --keys", "timetolive LEASE1 --keys -w json",
        "timetolive LEASE2 -w fields", "keep-alive LEASE1 --once", "keep-alive LEASE1 --once -w json", "revoke LEASE1",
        "revoke LEASE1", "timetolive LEASE1", "timetolive LEASE1 -w json", "keep-alive LEASE1 --once",
        "grant 9000000001", "grant x", "timetolive zz",
    ):
        pair.same("lease", *words.split(), mask=mask_ttl)
    pair.same("get", "/l/a", "-w", "json", mask=mask_ttl)
    assert pair.same("lease", "list").out == "found 1 leases\nLEASE2\n"
    pair.same("lease", "revoke", "LEASE2")

    said = pair.learn("LEASE3", "lease ([0-9a-f]{16})", "lease", "grant", "1")
    assert said.out == "lease LEASE3 granted with TTL(2s)\n"
    for side in pair.sides:
        until(lambda side=side: _put_with_a_short_lease(pair, side))
    until(lambda: all(said.out == "" for said in pair.both("get", "/l/short")))
    pair.until("found 0 leases", "lease", "list")


def _put_with_a_short_lease(pair: Pair, side: Side) -> bool:
    """False if the lease has expired before the key was written."""
    lease = pair.alone(side, "lease", "grant", "1").out.split()[1]
    return pair.alone(side, "put", "/l/short", "1", "--lease", lease).code == 0


def test_locks_and_elections(pair: Pair) -> None:
    pair.same("lock", "/lock", "echo", "held", mask=lease_suffixes)
    assert pair.same("lock", "/lock", "--", "sh", "-c", "echo $ETCD_LOCK_KEY; exit 3", mask=lease_suffixes).code == 3
    pair.same("lock", mask=lease_suffixes)
    assert pair.watch("lock", "/lock", lines=1, mask=lease_suffixes).out == "/lock/LEASE"
    assert pair.watch("elect", "/election", "me", lines=2, mask=lease_suffixes).out == "/election/LEASE\nme"
    pair.same("get", "/lock", "--prefix")
    pair.revoke_leases()  # a command that fails leaves the lease of its lock behind
    assert pair.same("lease", "list").out == "found 0 leases\n"


def test_old_revisions_are_compacted(pair: Pair) -> None:
    pair.same("put", "/c", "1")
    first = pair.revision()
    pair.same("put", "/c", "2")
    pair.same("put", "/c", "3")
    for words in (
        f"compaction {first + 1}", f"compaction {first}", "compaction 99999", "compaction", "compaction x",
        f"get /c --rev {first}", f"get /c --rev {first + 1}", f"compaction {first + 2} --physical",
    ):
        pair.same(*words.split())
    gone = pair.same("watch", "/c", "--rev", str(first))
    assert gone.code == 5 and "required revision has been compacted" in gone.err


def test_endpoints_report_their_health_and_status(pair: Pair) -> None:
    pair.first_leads()
    for words in (
        "endpoint health", "endpoint health -w json", "endpoint health -w table", "endpoint health -w fields",
        "endpoint health --cluster", "endpoint status", "endpoint status -w table", "endpoint status -w json",
        "endpoint status -w fields", "alarm list", "alarm list -w json", "alarm disarm", "defrag",
    ):
        pair.same(*words.split(), mask=sizes)


def test_members_are_listed(pair: Pair) -> None:
    for words in ("member list", "member list -w table", "member list -w json"):
        pair.same(*words.split(), mask=rows)


def _added(text: str) -> str:
    """Sorts the members, because their ids and so their order differ."""

    def ordered(found: re.Match[str]) -> str:
        return found[1] + ",".join(sorted(found[2].split(","))) + '"'

    return rows(re.sub(r'(ETCD_INITIAL_CLUSTER=")(.*)"', ordered, text))


def test_members_are_added_updated_and_removed(pair: Pair) -> None:
    pair.settle()
    nowhere = "http://127.0.0.1:1"
    words = ("member", "add", "new", f"--peer-urls={nowhere}", "--learner")
    pair.learn("NEW1", "Member +([0-9a-f]+)", *words, mask=_added)
    let_pass(1.1)  # the id of a new member depends on its addresses and the current second
    for words in (
        "member list", "member list -w table", "member promote NEW1", f"member add other --peer-urls={nowhere}",
        "member add other --peer-urls=http://127.0.0.1:2 --learner", "member add bad --peer-urls=nonsense",
        "member add none", "member update M3 --peer-urls=P3", "member update NEW1 --peer-urls=P1",
        "member update NEW1", "member list", "member remove NEW1", "member remove NEW1", "member remove 1234",
        "member remove zz", "member promote M1", "member promote 99", "member update 77 --peer-urls=http://127.0.0.1:9",
        "member list",
    ):
        pair.same(*words.split(), mask=_added)


def _refused(text: str) -> str:
    """Shows the error of a refused stream where the client has only seen the stream end."""
    return text.replace("Error: EOF", "Error: etcdserver: rpc not supported for learner")


@pytest.mark.integration
def test_a_learner_joins_refuses_most_requests_and_is_promoted(pair: Pair) -> None:
    pair.settle()
    pair.first_leads()
    pair.same("put", "/learnt", "1")
    pair.learn("M4", "Member +([0-9a-f]+)", "member", "add", "N4", "--peer-urls=P4", "--learner", mask=_added)
    pair.each(lambda side, number: side.join())
    pair.until("1", "get", "/learnt", "--consistency", "s", "--print-value-only", roles="4")
    pair.file("FILE4")
    for words in ("member list", "member list -w table"):
        pair.same(*words.split(), roles="1", mask=_added)
    pair.all_same(*(f"{words} --command-timeout 60s" for words in (  # some retry a hundred times
        "get /learnt", "get /learnt --consistency s", "put /learnt 2", "del /learnt", "lease grant 10", "user list",
        "endpoint status", "endpoint status -w json", "endpoint status -w table", "endpoint health", "endpoint hashkv",
        "member list", "alarm list", "defrag", "compaction 2", "lock /x", "move-leader M4", "elect /x me",
        "lease keep-alive 77 --once", "member add x --peer-urls=http://127.0.0.1:1", "member remove M2",
        "member update M2 --peer-urls=P2", "member promote M4", "snapshot save FILE4",
    )), roles="4", mask=lambda text: _refused(sizes(timeouts(text))))
    for branch in ("put /learnt 2", "get /learnt"):
        assert "not supported for learner" in pair.same("txn", stdin=f"\n{branch}\n\n\n", roles="4").err
    silent = pair.watch("watch", "/learnt", "--rev", "2", lines=0, roles="4", meanwhile=lambda: let_pass(1))
    assert silent.out == ""  # etcdctl keeps retrying, and is refused
    pair.same("move-leader", "M4", roles="1")
    assert pair.same("member", "promote", "M4").out == "Member M4 promoted in cluster CLUSTER\n"
    pair.same("put", "/learnt", "2", roles="4")
    pair.same("member", "promote", "M4", roles="1")
    pair.same("member", "list", roles="4", mask=_added)
    pair.same("member", "remove", "M4", roles="1")
    pair.each(lambda side, number: side.crash(number(4)))
    pair.same("member", "list", mask=_added)


def test_leadership_can_be_moved(pair: Pair) -> None:
    pair.first_leads()
    for words, roles in (
        ("M2", "1"), ("M1", "1"), ("M2", "2"), ("77", "2"), ("zz", "2"), ("M1", "123"), ("M1", "3"), ("M1", "1"),
    ):
        pair.same("move-leader", words, roles=roles)


def test_a_snapshot_is_saved_from_one_member(pair: Pair) -> None:
    files = pair.file("FILE1")
    pair.same("put", "/saved", "1")
    assert pair.same("snapshot", "save", "FILE1", roles="12").code == 5
    pair.same("snapshot", "save")
    assert pair.same("snapshot", "save", "FILE1", roles="1", mask=sizes).out == "Snapshot saved at FILE1"
    ours, real = (json.loads(must("etcdutl", "snapshot", "status", str(file), "-w", "json")) for file in files)
    assert ours["revision"] == real["revision"] == pair.revision()
    assert ours["totalKey"] == real["totalKey"] + 1  # etcd 3.6 and later also keep the version of their storage


def test_users_roles_and_permissions(pair: Pair) -> None:
    for words in (
        "auth status", "user add root:pw", "user add root:pw", "user get root", "role add root", "role add r1",
        "role add r1", "user grant-role root root", "user add u1 --new-user-password p1", "user add u2 --no-password",
        "user grant-role u1 r1", "user grant-role u1 none", "user grant-role no r1",
        "role grant-permission r1 readwrite /auth/ --prefix", "role grant-permission r1 read /one",
        "role grant-permission r1 nonsense /a", "role get r1", "role get nobody", "role list", "user list",
        "user get u1", "user get nobody", "user get u1 --detail", "auth enable",
    ):
        pair.same(*words.split())
    as_root, as_one = "--user root:pw", "--user u1:p1"
    for words in (
        "auth status", "put /auth/a 1", f"{as_one} put /auth/a 1", f"{as_one} get /auth/a", f"{as_one} put /one 1",
        f"{as_one} get /one", f"{as_one} get / --prefix", "--user u1:wrong get /auth/a", "--user nobody:x get /a",
        f"{as_one} user list", f"{as_one} member list", f"{as_root} user list -w json",
        f"{as_root} role revoke-permission r1 /one", f"{as_root} role revoke-permission r1 /nothing",
        f"{as_one} del /auth/ --prefix", f"{as_root} user revoke-role u1 r1", f"{as_one} get /auth/a",
        f"{as_root} user delete u1", f"{as_root} user delete u1", f"{as_root} role delete r1",
        f"{as_root} user passwd u2 --interactive=false", f"{as_root} user delete root", f"{as_root} auth disable",
        "auth status", "user delete u2", "user delete root", "role delete root",
    ):
        pair.same(*words.split(), stdin="new\n", mask=rows if "member" in words else lambda text: text)
