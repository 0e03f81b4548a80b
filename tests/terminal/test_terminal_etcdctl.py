"""The terminal's etcdctl has the output formats of the release that the members run, and CMD-09 streams."""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Iterator
from dataclasses import replace

import orjson
import pytest
from terminal_client import TerminalClient, fresh, shared

from orrery.cluster import default_config
from orrery.cluster.config import etcd_hosts
from orrery.run.simulation import Simulation
from orrery.teaching.scenes.manifests import deployment
from orrery.terminal.etcdctl.printing import duration, size, table

pytestmark = pytest.mark.integration


@pytest.fixture
def terminal() -> Iterator[TerminalClient]:
    yield from shared()


def test_cmd_09_streams_each_pod_as_it_is_written() -> None:
    terminal = fresh()
    terminal.stream("etcdctl watch --prefix /registry/pods/")
    terminal.simulation.actions.apply([deployment("web", replicas=1)])
    terminal.wait(10)
    assert terminal.kind == "busy"
    lines = terminal.interrupt().splitlines()
    written = [lines[i : i + 3] for i in range(0, len(lines), 3)]
    assert all(kind == "PUT" and key.startswith("/registry/pods/") for kind, key, _ in written)
    events = [event for event in written if event[1].startswith("/registry/pods/default/web-")]  # CoreDNS starts too
    assert len(events) > 3
    assert [orjson.loads(value)["kind"] for _, _, value in events] == ["Pod"] * len(events)
    assert orjson.loads(events[-1][2])["status"]["phase"] == "Running"


def test_the_lectures_health_command_works(terminal: TerminalClient) -> None:
    flags = (
        "--endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt "
        "--cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key"
    )
    expected = r"https://127\.0\.0\.1:2379 is healthy: successfully committed proposal: took = [\d.]+(ms|µs)\n"
    assert re.fullmatch(expected, terminal.run(f"etcdctl {flags} endpoint health"))
    found = orjson.loads(terminal.run("etcdctl endpoint health --cluster -w json"))
    assert sorted((each["endpoint"], each["health"]) for each in found) == [
        (f"https://10.0.0.{n}:2379", True) for n in (11, 12, 13)
    ]  # etcdctl sorts members by id


@pytest.mark.parametrize(("authority", "certificate", "key", "problem"), [
    ("ca.crt", "etcd/server.crt", "etcd/server.key", "certificate signed by unknown authority"),
    ("etcd/ca.pem", "etcd/server.crt", "etcd/server.key", "etcd/ca.pem: no such file or directory"),
    ("etcd/ca.crt", "etcd/server.crt", "etcd/peer.key", "private key does not match public key"),
    ("etcd/ca.crt", "etcd/server.crt", "", "KeyFile and CertFile must both be present"),
])
def test_wrong_files_for_tls_are_refused(
    terminal: TerminalClient, authority: str, certificate: str, key: str, problem: str
) -> None:
    files = {"cacert": authority, "cert": certificate, "key": key}
    flags = " ".join(f"--{flag}=/etc/kubernetes/pki/{file}" for flag, file in files.items() if file)
    assert problem in terminal.run(f"etcdctl {flags} member list")


def test_status_and_members_are_printed_as_lines_or_tables(terminal: TerminalClient) -> None:
    line = terminal.run("etcdctl endpoint status")
    assert re.fullmatch(
        r"127\.0\.0\.1:2379, [0-9a-f]{15,16}, 3\.7\.0, 3\.7\.0, \d+ kB, \d+ kB, \d+%, 2\.1 GB, (true|false), false, "
        r"\d+, \d+, \d+, , , false\n", line,
    )
    rule, header, *_ = terminal.run("etcdctl endpoint status --cluster -w table").splitlines()
    assert header.strip("| ").split(" | ")[1:] != [] and set(rule) == {"+", "-"}
    assert [cell.strip() for cell in header.strip("|").split("|")] == [
        "ENDPOINT", "ID", "VERSION", "STORAGE VERSION", "DB SIZE", "IN USE", "PERCENTAGE NOT IN USE", "QUOTA",
        "IS LEADER", "IS LEARNER", "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX", "ERRORS",
        "DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED",
    ]
    version = terminal.run("kubectl exec -n kube-system etcd-cp-1 -- etcdctl version")
    assert version == "etcdctl version: 3.7.0\nAPI version: 3.7\n"
    members = terminal.run("etcdctl member list").splitlines()
    assert len(members) == 3
    (first,) = (line for line in members if ", cp-1, " in line)
    flags = terminal.run("kubectl get pod etcd-cp-1 -n kube-system -o yaml")
    for flag in ("initial-advertise-peer-urls=https://10.0.0.11:2380", "advertise-client-urls=https://10.0.0.11:2379"):
        assert f"--{flag}\n" in flags and f", {flag.partition('=')[2]}, " in first
    assert re.match(r"[0-9a-f]{15,16}, started, cp-1, ", first) and first.endswith(", false")
    leaders = [
        row for row in terminal.run("etcdctl endpoint status --cluster").splitlines() if ", true, false, " in row
    ]
    assert len(leaders) == 1


def test_a_member_serves_metrics_and_its_health_on_its_own_host() -> None:
    terminal = fresh(host="cp-1")
    assert terminal.run("curl -s http://127.0.0.1:2381/health") == '{"health":"true","reason":""}'
    assert "\netcd_server_has_leader 1\n" in terminal.run("curl -s http://127.0.0.1:2381/metrics")
    assert terminal.run("curl -s http://127.0.0.1:2379/health") == "Client sent an HTTP request to an HTTPS server.\n"
    assert terminal.run("curl http://cp-2:2381/health").startswith("curl: (")
    for host in ("cp-2", "cp-3"):
        terminal.simulation.actions.fault("crash-host", host=host)
    assert "RAFT NO LEADER" in terminal.run("sleep 5; curl -s http://127.0.0.1:2381/readyz", limit_s=60)


def test_metrics_can_be_opened_for_other_hosts() -> None:
    flags = replace(default_config().etcd_flags, metrics_urls="http://127.0.0.1:2381,http://0.0.0.0:2381")
    terminal = TerminalClient(Simulation(7, default_config().replace(etcd_flags=flags)), host="worker-1")
    assert terminal.run("curl -s http://cp-2:2381/livez") == "ok\n"


def test_etcdctl_needs_tls_and_a_certificate(terminal: TerminalClient) -> None:
    for flag, reason in (
        ("--insecure-transport", 'desc = "error reading server preface: EOF"\n'),
        ("--cacert=/etc/kubernetes/pki/etcd/ca.crt", "handshake failed: remote error: tls: certificate required"),
    ):
        assert reason in terminal.run(f"etcdctl {flag} endpoint health", limit_s=30)


def test_tables_look_as_in_the_documentation_of_etcdctl() -> None:
    assert table(["endpoint", "health", "took", "error"], [["127.0.0.1:2379", "true", "3.349545ms", ""]]) == (
        "+----------------+--------+------------+-------+\n"
        "|    ENDPOINT    | HEALTH |    TOOK    | ERROR |\n"
        "+----------------+--------+------------+-------+\n"
        "| 127.0.0.1:2379 |   true | 3.349545ms |       |\n"
        "+----------------+--------+------------+-------+"
    )
    assert [size(n) for n in (82, 1234, 25_000, 20_480_000)] == ["82 B", "1.2 kB", "25 kB", "20 MB"]
    assert [size(n) for n in (192_512, 193_512)] == ["192 kB", "194 kB"]  # halves are rounded to the even neighbour
    assert [duration(n) for n in (2_345_678, 912_340, 1_500_000_000, 12)] == ["2.345678ms", "912.34µs", "1.5s", "12ns"]


def test_external_etcd_members_are_the_default_endpoints() -> None:
    config = default_config().replace(etcd=etcd_hosts(["etcd1", "etcd2", "etcd3"]))
    terminal = TerminalClient(Simulation(7, config))
    assert [line.partition(" ")[0] for line in terminal.run("etcdctl endpoint health").splitlines()] == [
        "https://10.0.0.51:2379", "https://10.0.0.52:2379", "https://10.0.0.53:2379"
    ]
    assert "etcd2, https://10.0.0.52:2380" in terminal.run("etcdctl member list")


def test_put_get_del() -> None:
    terminal = fresh()
    assert terminal.run("etcdctl put foo bar; etcdctl put foo1 bar1; etcdctl put foo2 bar2") == "OK\nOK\nOK\n"
    assert terminal.run("etcdctl get foo") == "foo\nbar\n"
    assert terminal.run("etcdctl get --prefix foo --limit 2 --keys-only") == "foo\n\nfoo1\n\n"
    assert terminal.run("etcdctl get foo foo2 --print-value-only") == "bar\nbar1\n"
    assert terminal.run("etcdctl get --prefix foo --order=DESCEND --keys-only").split() == ["foo2", "foo1", "foo"]
    document = orjson.loads(terminal.run("etcdctl get foo -w json"))
    (kv,) = document["kvs"]
    assert (b64decode(kv["key"]), b64decode(kv["value"]), kv["version"]) == (b"foo", b"bar", 1)
    assert document["count"] == 1 and {"cluster_id", "member_id", "revision", "raft_term"} == set(document["header"])
    revision = kv["mod_revision"]
    assert terminal.run("etcdctl put foo new --prev-kv") == "OK\nfoo\nbar\n"
    assert terminal.run(f"etcdctl get foo --rev={revision} --print-value-only") == "bar\n"
    assert terminal.run("etcdctl del --prefix foo") == "3\n"
    assert terminal.run("etcdctl get foo") == ""
    assert "--count-only is only for" in terminal.run("etcdctl get / --count-only")
    assert "get command needs one argument" in terminal.run("etcdctl get")
    assert 'unknown command "frob" for "etcdctl"' in terminal.run("etcdctl frob")


def test_an_expired_lease_deletes_its_keys() -> None:
    terminal = fresh()
    granted = re.fullmatch(r"lease ([0-9a-f]{16}) granted with TTL\(10s\)\n", terminal.run("etcdctl lease grant 10"))
    assert granted is not None
    lease = granted[1]
    terminal.run(f"etcdctl put lock held --lease={lease}")
    out = terminal.run(f"etcdctl lease timetolive {lease} --keys")
    assert re.fullmatch(rf"lease {lease} granted with TTL\(10s\), remaining\(\d+s\), attached keys\(\[lock\]\)\n", out)
    assert lease in terminal.run("etcdctl lease list")
    assert terminal.run(f"etcdctl lease keep-alive {lease} --once") == f"lease {lease} keepalived with TTL(10)\n"
    terminal.stream(f"etcdctl lease keep-alive {lease}", seconds=15)
    assert terminal.interrupt().count(f"lease {lease} keepalived with TTL(10)") == 5
    terminal.wait(15)
    assert terminal.run("etcdctl get lock") == ""
    assert terminal.run(f"etcdctl lease timetolive {lease}") == f"lease {lease} already expired\n"
    assert "requested lease not found" in terminal.run(f"etcdctl lease revoke {lease}")


def test_a_transaction_compares_and_writes_atomically() -> None:
    terminal = fresh()
    terminal.run("etcdctl put k 1")
    script = "etcdctl txn <<E\nvalue(\"k\") = \"1\"\n\nput k 2\nget k\n\nput k 3\nE"
    assert terminal.run(script) == "SUCCESS\n\nOK\n\nk\n2\n"
    assert terminal.run(script) == "FAILURE\n\nOK\n"
    assert terminal.run("etcdctl get k --print-value-only") == "3\n"
    for value in ('{"a":1}', r'"{\"a\":1}"', """'{"a":1}'"""):
        assert '\n{"a":1}' in terminal.run(f"etcdctl txn <<'E'\n\nput j {value}\nget j\n\nE")
    assert "malformed comparison" in terminal.run("etcdctl txn <<E\nfrob\nE")


def test_a_watch_from_a_compacted_revision_is_canceled() -> None:
    terminal = fresh()
    terminal.run("etcdctl put k 1; etcdctl put k 2")
    revision = orjson.loads(terminal.run("etcdctl get k -w json"))["header"]["revision"]
    assert terminal.run(f"etcdctl compaction {revision}") == f"compacted revision {revision}\n"
    assert terminal.run("etcdctl watch k --rev=1") == (
        "watch was canceled (etcdserver: mvcc: required revision has been compacted)\n"
        "Error: watch is canceled by the server\n"
    )


def test_a_lost_quorum_is_reported_and_a_watch_continues_after_it_returns() -> None:
    terminal = fresh()
    watcher = TerminalClient(terminal.simulation)
    watcher.stream("etcdctl --endpoints=cp-1:2379,cp-2:2379 watch k")
    for host in ("cp-2", "cp-3"):
        terminal.simulation.actions.fault("crash-process", component=f"{host}/etcd")
    terminal.wait(2)
    out = terminal.run("etcdctl endpoint health --endpoints=cp-1:2379,cp-2:2379", limit_s=60)
    assert "cp-1:2379 is unhealthy: failed to commit proposal: " in out and out.endswith("Error: unhealthy cluster\n")
    assert "Error: " in terminal.run("etcdctl put k v", limit_s=60)
    for host in ("cp-2", "cp-3"):
        terminal.simulation.actions.fault("restart-process", component=f"{host}/etcd")
    terminal.wait(5)
    assert terminal.run("etcdctl put k v") == "OK\n"
    terminal.wait(1)
    assert "PUT\nk\nv\n" in watcher.printed


def test_a_lock_is_held_until_released_or_its_lease_ends() -> None:
    first = fresh()
    second, third = TerminalClient(first.simulation), TerminalClient(first.simulation, host="cp-2")
    first.stream("etcdctl lock m", 1)
    held = re.fullmatch(r"(m/[0-9a-f]+)\n\n", first.printed)
    assert held is not None
    second.stream("etcdctl lock m", 15)
    assert second.printed == ""  # the lock's lease is renewed after its ten seconds
    assert third.run("etcdctl get m --prefix --keys-only").count("m/") == 2
    first.interrupt()
    first.wait(1)
    assert re.fullmatch(r"m/[0-9a-f]+\n\n", second.printed) and held[1] not in second.printed
    lease = second.printed.strip().removeprefix("m/")
    third.run(f"etcdctl lease revoke {lease}")
    second.wait(6)
    assert second.printed.endswith("Error: session expired\n")
    assert "lock takes a lock name argument" in first.run("etcdctl lock")


def test_an_election_has_one_leader_and_notifies_listeners() -> None:
    leader = fresh()
    listener, rival = TerminalClient(leader.simulation), TerminalClient(leader.simulation)
    listener.stream("etcdctl elect -l e", 1)
    leader.stream("etcdctl elect e ann", 1)
    rival.stream("etcdctl elect e bob", 2)
    assert re.fullmatch(r"e/[0-9a-f]+\nann\n", leader.printed)
    assert rival.printed == "" and listener.printed == leader.printed
    leader.interrupt()
    leader.wait(2)
    assert re.fullmatch(r"e/[0-9a-f]+\nbob\n", rival.printed)
    assert listener.printed.endswith(rival.printed)
    assert "no proposal argument but -l not set" in leader.run("etcdctl elect e")
