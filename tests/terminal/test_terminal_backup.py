"""etcdctl snapshot and etcdutl in the terminal write files to simulated disks, and the real tools can read them."""

from __future__ import annotations

import re
from pathlib import Path

import orjson
import pytest
from etcd_tools import must, running_etcd, tool
from terminal_client import TerminalClient, fresh

from orrery.cluster import default_config
from orrery.etcd.backup import snapshot_file
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

SAVED = "/var/backups/etcd.db"
RESTORE = (
    "--name cp-1 --initial-cluster cp-1=https://cp-1:2380,cp-2=https://cp-2:2380,cp-3=https://cp-3:2380 "
    "--initial-advertise-peer-urls https://cp-1:2380"
)


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    terminal = fresh()
    terminal.run("etcdctl put foo bar")
    out = terminal.run(f"etcdctl snapshot save {SAVED}")
    assert out.endswith(f"Snapshot saved at {SAVED}\n")
    assert [orjson.loads(line)["msg"] for line in out.splitlines()[:-1]] == [
        "created temporary db file", "fetching snapshot", "fetched snapshot", "saved",
    ]
    return terminal


def saved(terminal: TerminalClient) -> bytes:
    file = terminal.simulation.kernel.hosts["cp-1"].disk.read(SAVED)
    assert file is not None
    return file


def test_a_saved_snapshot_is_on_the_disk_of_the_host_and_survives_a_crash(terminal: TerminalClient) -> None:
    assert "etcd.db" in terminal.run("ls -l /var/backups") and ".part" not in terminal.run("ls /var/backups")
    terminal.simulation.kernel.hosts["cp-1"].disk.lose_unsynced()
    contents = snapshot_file.decode(snapshot_file.verify(saved(terminal)))
    assert [version.kv.value for version in contents.versions if version.kv.key == b"foo"] == [b"bar"]


def test_a_real_etcd_restored_from_the_snapshot_has_the_same_keys_and_hash(
    terminal: TerminalClient, tmp_path: Path
) -> None:
    (tmp_path / "etcd.db").write_bytes(saved(terminal))
    revision = str(snapshot_file.status(saved(terminal)).revision)
    must("etcdutl", "snapshot", "restore", "etcd.db", "--data-dir", "real", folder=tmp_path)
    with running_etcd(tmp_path / "real") as url:
        ctl = ("etcdctl", "--endpoints", url)
        told = must(*ctl, "get", "/registry/", "--prefix", "--keys-only", "--rev", revision).split()
        assert told == terminal.run(f"etcdctl get /registry/ --prefix --keys-only --rev {revision}").split()
        assert "/registry/minions/worker-1" in told and len(told) > 40
        theirs = must(*ctl, "endpoint", "hashkv", "--rev", revision).split(", ")[1]
    assert theirs.strip() == terminal.run(f"etcdctl endpoint hashkv --rev {revision}").split(", ")[1].strip()


def test_the_real_etcdutl_reports_the_same_snapshot_status(terminal: TerminalClient, tmp_path: Path) -> None:
    (tmp_path / "etcd.db").write_bytes(saved(terminal))
    for output in ("simple", "json", "table", "fields"):
        ours = terminal.run(f"cd /var/backups; etcdutl snapshot status etcd.db -w {output}")
        theirs = must("etcdutl", "snapshot", "status", "etcd.db", "-w", output, folder=tmp_path)
        assert without_version(ours, output) == theirs.strip()


def without_version(text: str, output: str) -> str:
    """Without the column that etcd 3.6 has added."""
    if output == "table":
        return "\n".join("".join(re.split(r"(?=[|+])", line)[:-2]) + line[-1] for line in text.splitlines())
    return re.sub(r', 3\.7\.0$|,"version":"3\.7\.0"|\n"Version" : 3\.7\.0$', "", text.strip())


def test_error_messages_match_the_real_tools(terminal: TerminalClient, tmp_path: Path) -> None:
    for name, line in (
        ("etcdutl", "snapshot status"), ("etcdutl", "snapshot status nosuch"), ("etcdutl", "frob"),
        ("etcdutl", "snapshot restore nosuch"),
        ("etcdctl", "snapshot save"), ("etcdctl", "snapshot save a b"), ("etcdctl", "snapshot save /nodir/x"),
        ("etcdctl", "snapshot status nosuch"),
    ):
        code, stdout, stderr = tool(name, *line.split(), folder=tmp_path)
        *ours, our_code = terminal.run(f"{name} {line}; echo $?").splitlines()
        assert (relevant_lines(ours), int(our_code)) == (
            relevant_lines(stderr.splitlines() + stdout.splitlines()),
            code,
        ), line


def relevant_lines(lines: list[str]) -> list[str]:
    """Only the lines with errors and results, because usage texts and versions differ."""
    return [line for line in lines if line.startswith(("Error", "Deprecated", "Run"))]


def test_a_damaged_snapshot_is_refused(terminal: TerminalClient) -> None:
    file, disk = saved(terminal), terminal.simulation.kernel.hosts["cp-1"].disk
    turned = bytearray(file)
    turned[9000] ^= 1
    disk.write("/tmp/turned.db", bytes(turned))
    disk.write("/tmp/nosum.db", file[:-32])
    disk.write("/tmp/short.db", file[:10_000])
    out = terminal.run(f"etcdutl snapshot restore /tmp/turned.db --data-dir /tmp/a {RESTORE}; echo $?")
    assert "Error: expected sha256 [" in out and "], got [" in out and out.endswith("\n1\n")
    out = terminal.run(f"etcdutl snapshot restore /tmp/nosum.db --data-dir /tmp/a {RESTORE}")
    assert out.endswith("Error: snapshot missing hash but --skip-hash-check=false\n")
    assert "Error: " in terminal.run("etcdutl snapshot status /tmp/short.db")
    assert terminal.run("ls /tmp/a").startswith("ls: cannot access")


def test_a_restore_creates_a_data_directory_and_never_overwrites_one(terminal: TerminalClient) -> None:
    line = f"etcdutl snapshot restore {SAVED} --data-dir /var/lib/new {RESTORE}"
    assert "restored snapshot" in terminal.run(line)
    assert "snap\nwal\n" in terminal.run("ls -1 /var/lib/new/member | cat")
    assert terminal.run(line).endswith('Error: data-dir "/var/lib/new" not empty or could not be read\n')
    wrong = line.replace("new", "other").replace("--name cp-1", "--name cp-9")
    assert terminal.run(wrong).endswith(
        'Error: couldn\'t find local name "cp-9" in the initial cluster configuration\n'
    )


def test_scp_copies_a_file_to_another_host_over_the_network(terminal: TerminalClient) -> None:
    terminal.run(f"scp {SAVED} cp-2:/var/backups/")
    assert terminal.simulation.kernel.hosts["cp-2"].disk.read(SAVED) == saved(terminal)
    terminal.simulation.actions.fault("cut-link", a="cp-1", b="cp-3")
    assert "ssh: connect to host cp-3 port 22: Connection timed out" in terminal.run(
        f"scp {SAVED} cp-3:/tmp/", limit_s=60
    )
    terminal.simulation.actions.fault("heal-links")
    assert "No such file" in terminal.run("scp nosuch cp-2:/tmp/")
    assert "Could not resolve hostname nowhere" in terminal.run(f"scp {SAVED} nowhere:/tmp/")
    terminal.run(f"cp {SAVED} /tmp/a.db; mv /tmp/a.db /tmp/b.db")
    assert terminal.run("ls /tmp/a.db /tmp/b.db 2>&1 | cat") == (
        "ls: cannot access '/tmp/a.db': No such file or directory\n/tmp/b.db\n"
    )


def test_a_single_member_restored_with_the_default_flags_serves_the_same_keys() -> None:
    """Without --name and --initial-cluster, etcdutl restores the member "default" at http://localhost:2380."""
    config = default_config()
    terminal = TerminalClient(Simulation(7, config.replace(control_planes=config.control_planes[:1])), host="cp-1")
    terminal.run(f"etcdctl put a 1; etcdctl snapshot save {SAVED}; etcdctl put a 2; systemctl stop etcd")
    terminal.run(f"rm -rf /var/lib/etcd; etcdutl snapshot restore {SAVED} --data-dir /var/lib/etcd")
    terminal.run("systemctl start etcd; sleep 5")
    assert terminal.run("etcdctl get a --print-value-only", limit_s=60) == "1\n"
    assert ", started, cp-1, http://localhost:2380, https://10.0.0.11:2379, " in terminal.run("etcdctl member list")
