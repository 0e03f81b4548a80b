"""Recovery commands in the terminal: archives of revisions, mirrors, and restored clusters."""

from __future__ import annotations

from pathlib import Path

import orjson
import pytest
from etcd_tools import must
from terminal_client import TerminalClient, default_run, fresh

from orrery.cluster import default_config
from orrery.cluster.config import standby_hosts
from orrery.etcd.backup import snapshot_file
from orrery.etcd.invariants import RaftInvariants
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import SCENES, run_headless
from orrery.teaching.scenes.atlas import SEED

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("scene", ["etcd-disaster", "etcd-force-new", "etcd-point-in-time"])
def test_raft_invariants_hold_after_a_cluster_is_restored(scene: str) -> None:
    invariants, world = RaftInvariants(), default_run(SEED)
    world.kernel.trace.subscribe(invariants.observe)
    run_headless(SCENES[scene], world)
    assert invariants.violations == []
    assert {each.broken_ns for each in world.projections.safety.record().lamps} == {None}
    assert world.projections.consensus.has_quorum()
    assert invariants.checks["ElectionSafety"] >= 1 and invariants.checks["StateMachineSafety"] > 100


def test_etcd_backup_survives_a_member_crash_and_restores_any_revision(tmp_path: Path) -> None:
    terminal = fresh()
    other = TerminalClient(terminal.simulation, host="cp-2")
    terminal.stream("etcd-backup run --endpoints cp-1:2379,cp-2:2379 --dir /tmp/bk --every 5s")
    revisions = []
    for number in range(4):
        other.run(f"etcdctl put key value-{number}")
        told = orjson.loads(other.run("etcdctl get key -w json"))
        revisions.append(told["kvs"][0]["mod_revision"])
        other.wait(3)
        if number == 1:
            terminal.simulation.actions.fault("crash-process", component="cp-1/etcd")
            other.wait(4)
            terminal.simulation.actions.fault("restart-process", component="cp-1/etcd")
            other.wait(2)
    out = terminal.interrupt()
    assert out.count("saved /tmp/bk/snapshot-") >= 2 and "archived up to revision" in out
    for number, revision in enumerate(revisions):
        line = f"etcd-backup build --dir /tmp/bk --revision {revision} /tmp/p.db"
        assert f"revision {revision}, from" in terminal.run(line)
        file = terminal.simulation.kernel.hosts["cp-1"].disk.read("/tmp/p.db") or b""
        contents = snapshot_file.decode(snapshot_file.verify(file))
        assert [v.kv.value for v in contents.versions if v.kv.key == b"key"][-1] == b"value-%d" % number
    (tmp_path / "p.db").write_bytes(file)
    told = orjson.loads(must("etcdutl", "snapshot", "status", "p.db", "-w", "json", folder=tmp_path))
    assert told["revision"] == revisions[-1]
    assert "are not in the archive" in terminal.run("etcd-backup build --dir /tmp/bk --revision 99999 /tmp/p.db")
    assert "is not a time" in terminal.run("etcd-backup build --dir /tmp/bk --time yesterday /tmp/p.db")
    disk = terminal.simulation.kernel.hosts["cp-1"].disk
    _builds_any_instant(terminal, revisions[-1])
    last = disk.list("/tmp/bk/archive-")[-1]
    whole = disk.read(last) or b""
    disk.write(last, whole[:-3])
    assert "is torn: --revision " in terminal.run("etcd-backup build --dir /tmp/bk /tmp/p.db")
    disk.write(last, whole)
    path = disk.list("/tmp/bk/archive-")[0]
    kept = disk.read(path) or b""
    disk.write(path, kept[:20] + bytes([kept[20] ^ 1]) + kept[21:])
    assert "Error: " in terminal.run(f"etcd-backup build --dir /tmp/bk --revision {revisions[0]} /tmp/p.db")


def _builds_any_instant(terminal: TerminalClient, revision: int) -> None:
    """A snapshot can be built for any time within the archive; other times are refused."""
    lines = [line for line in terminal.run("etcd-backup list --dir /tmp/bk").splitlines() if "archive-" in line]
    first, last = lines[0].split()[5], lines[-1].split()[7]
    newest = int(lines[-1].split()[4])
    assert newest >= revision
    assert f"revision {newest}, from" in terminal.run(f"etcd-backup build --dir /tmp/bk --time {last} /tmp/p.db")
    for wrong, said in (("1999-01-01", f"begins at {first}"), ("2199-01-01", f"ends at {last}")):
        assert said in terminal.run(f"etcd-backup build --dir /tmp/bk --time {wrong} /tmp/p.db")


def test_writes_to_a_standby_etcd_do_not_change_the_records_of_the_cluster() -> None:
    world = Simulation(SEED, default_config().replace(standby=standby_hosts(1)))
    terminal = TerminalClient(world)
    out = terminal.run(
        "etcdctl --endpoints standby-1:2379 put /registry/configmaps/default/x '{}'; etcdctl member list"
    )
    assert out.startswith("OK\n") and len(out.splitlines()) == 4
    assert "/registry/configmaps/default/x" not in world.projections.objects.by_key
    assert world.projections.consensus.leader in ("cp-1/etcd", "cp-2/etcd", "cp-3/etcd")
    for number in range(3):
        terminal.run(f"etcdctl --endpoints standby-1:2379 put k {number}")
    world.actions.fault("restart-process", component="standby-1/etcd")
    terminal.wait(3)
    assert {each.broken_ns for each in world.projections.safety.record().lamps} == {None}
    assert terminal.run("etcdctl --endpoints standby-1:2379 get k --print-value-only") == "2\n"


def test_make_mirror_copies_a_prefix_and_requires_a_destination() -> None:
    world = Simulation(SEED, default_config().replace(standby=standby_hosts(1)))
    terminal, other = TerminalClient(world), TerminalClient(world)
    other.run("etcdctl put a/1 one; etcdctl put a/2 two; etcdctl put b/1 no")
    terminal.stream("etcdctl make-mirror --prefix a/ --dest-prefix copy/ standby-1:2379", 2)
    there = "etcdctl --endpoints standby-1:2379 get '' --from-key"
    assert other.run(there) == "copy/1\none\ncopy/2\ntwo\n"
    other.run("etcdctl put a/3 three; etcdctl del a/1")
    world.actions.fault("restart-process", component="cp-1/etcd")
    other.wait(4)
    other.run("etcdctl put a/4 four")
    other.wait(35)
    assert other.run(there) == "copy/2\ntwo\ncopy/3\nthree\ncopy/4\nfour\n"
    assert terminal.interrupt() == ""  # no key was copied after the first 30 s, so no count is printed
    assert "make-mirror takes one destination argument" in other.run("etcdctl make-mirror")
