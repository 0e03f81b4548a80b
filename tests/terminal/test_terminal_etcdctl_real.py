"""The terminal's etcdctl prints the same as the real one for the same commands in the same order, except for ids,
revisions and times, and for what etcd 3.6 has added to the output of the real one, which is older."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator

import pytest
from etcd_tools import BINARIES, running_etcd, tool
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.cluster.config import HostConfig
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

COMMANDS = (
    "put a 1", "put a 2 --prev-kv", "put b x", "get a", "get a -w json", "get a -w fields", "get a --hex",
    "get a c --keys-only", "get a --prefix --print-value-only", "get a --from-key --limit 1", "get nothing",
    "get a b --order=DESCEND", "put a 3 -w json", "put a 3 -w fields", "del b --prev-kv", "del b", "del b -w json",
    "del b -w fields", "get a -w table", "get", "put", "del", "put a b --lease=77", "get a --rev=99999",
    "get a --count-only", "get a --count-only -w fields",
    "alarm list", "alarm list -w json", "alarm disarm", "alarm list -w table", "defrag",
    "compaction", "compaction x", "member list", "member list -w json", "member list -w fields",
    "member add m4", "member remove", "member remove zz", "member update zz", "move-leader", "move-leader zz",
    "endpoint hashkv -w json", "endpoint hashkv -w fields", "endpoint hashkv", "endpoint status -w fields",
    "endpoint status -w json", "endpoint health -w json", "endpoint health -w fields",
    "lease grant", "lease grant x", "lease revoke 123", "lease revoke", "lease timetolive 123", "lease timetolive zz",
    "lease keep-alive 123", "lease grant 100", "lease grant 100 -w json", "lease grant 100 -w fields",
    "user add ann:pw", "user add ann:pw", "user get ann", "user get nob", "user list", "user list -w json",
    "role add dev", "role grant-permission dev read a b", "role grant-permission dev readwrite c --prefix",
    "role grant-permission dev write d", "role grant-permission dev frob d", "role get dev", "role get dev -w json",
    "role list", "user grant-role ann dev", "user get ann", "user get ann --detail", "user get ann -w json",
    "user revoke-role ann dev", "role revoke-permission dev a b", "role revoke-permission dev c --prefix",
    "user delete ann", "role delete dev", "role delete dev", "auth enable", "auth disable", "auth status",
    "auth status -w json", "frob", "version",
)


@pytest.fixture(scope="module")
def real(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with running_etcd(tmp_path_factory.mktemp("etcdctl") / "real") as url:
        yield url


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    """A cluster with one member, which has the same name as the real etcd's member."""
    config = default_config().replace(control_planes=(HostConfig("default", "10.0.0.11"),))
    return TerminalClient(Simulation(7, config))


ADDED = "|".join((
    r',"(storageVersion|dbSizeQuota|hash_revision)":[^,}]+', r',"downgradeInfo":{}',
    r'^"(StorageVersion|DBSizeInUse|DBSizeQuota|HashRevision|DowngradeTargetVersion|DowngradeEnabled)" : .*\n?',
))


def masked(text: str) -> str:
    """The text without log lines, and with placeholders for URLs, ids, revisions, sizes and times."""
    lines = [line for line in text.splitlines() if not line.startswith('{"level"')]
    text = re.sub(ADDED, "", "\n".join(line.rstrip() for line in lines), flags=re.M)
    text = re.sub(r"https?://[\w.-]+:\d+|127\.0\.0\.1:2379", "URL", text)
    text = re.sub(r'"took":"[^"]+"|"Took" : \S+|took = \S+', "TOOK", text)
    text = re.sub(r"\b[0-9a-f]{15,16}\b", "ID", text)
    text = re.sub(r'("[vV]ersion" ?: ?|(?:etcdctl|API) version: )"?[\d.]+"?', r"\1VERSION", text)
    text = re.sub(r"^(URL, \d+), \d+$", r"\1", text, flags=re.M)  # the revision of a hash
    text = re.sub(r'"(Prev)?(Create|Mod)Revision" : \d+', r"\1\2 : N", text)
    text = re.sub(r'"?(\w*)"?( ?: ?)\d{3,}', r"\1\2N", text)
    names = "revision|raft_term|mod_revision|create_revision|raftIndex|raftTerm|raftAppliedIndex|dbSize|dbSizeInUse"
    text = re.sub(rf'"?({names}|leader|compact_revision|version|count)"?:-?\d+', r"\1:N", text)
    fields = "Revision|RaftTerm|RaftIndex|RaftAppliedIndex|CreateRevision|ModRevision|Hash|DBSize"
    text = re.sub(rf'"?({fields})"? : \d+', r"\1 : N", text)
    return re.sub(r", \d{6,}$", ", HASH", text, flags=re.M)


@pytest.mark.parametrize("line", COMMANDS)
def test_a_command_has_the_same_output_and_exit_code(line: str, real: str, terminal: TerminalClient) -> None:
    code, stdout, stderr = tool("etcdctl", "--endpoints", real, *line.split())
    *ours, our_code = terminal.run(f"etcdctl {line}; echo $?").splitlines()
    theirs = masked(stderr + stdout).splitlines()
    assert sorted(masked("\n".join(ours)).splitlines()) == sorted(theirs)
    assert int(our_code) == code


SCRIPTS = (
    'mod("k") > "0"\n\nput k 2\nget k\ndel z\n\nput k 3\n\n',
    'mod("k") > "0"\n\nput k 2\nget k\ndel k --prev-kv\n\nput k 3\n\n',
    'value("k") = "3"\n\nget k --prefix\n\n\n',
    "frob\n", 'mod("k") = "x"\n', "\nfrob k\n",
)


@pytest.mark.parametrize("output", ["simple", "json", "fields"])
@pytest.mark.parametrize("script", SCRIPTS)
def test_a_transaction_has_the_same_output(script: str, output: str, real: str, terminal: TerminalClient) -> None:
    code, stdout, stderr = tool("etcdctl", "--endpoints", real, "txn", "-w", output, stdin=script)
    *ours, our_code = terminal.run(f"etcdctl txn -w {output} <<E\n{script}E\necho $?").splitlines()
    assert masked("\n".join(ours)) == masked(stderr + stdout)
    assert int(our_code) == code


def test_lease_commands_have_the_same_output_in_every_format(real: str, terminal: TerminalClient) -> None:
    theirs = tool("etcdctl", "--endpoints", real, "lease", "grant", "500")[1].split()[1]
    ours = terminal.run("etcdctl lease grant 500").split()[1]
    for line in ("put held 1 --lease=ID", "lease timetolive ID", "lease keep-alive ID --once", "lease revoke ID",
                 "lease timetolive ID --keys"):
        for output in ("simple", "json", "fields") if not line.startswith(("put", "lease revoke")) else ("simple",):
            words = f"{line} -w {output}"
            code, stdout, stderr = tool("etcdctl", "--endpoints", real, *words.replace("ID", theirs).split())
            *said, our_code = terminal.run(f"etcdctl {words.replace('ID', ours)}; echo $?").splitlines()
            assert (masked("\n".join(said)), int(our_code)) == (masked(stderr + stdout), code), words


@pytest.mark.parametrize("words", ["", "--prev-kv", "-w json", "-w json --prev-kv", "-w fields", "-w fields --prev-kv"])
def test_a_watch_has_the_same_output(words: str, real: str, terminal: TerminalClient) -> None:
    """The watch starts at revision 1 and shows two puts and a delete."""
    key = "seen" + "".join(filter(str.isalpha, words))
    for line in (f"put {key} 1", f"put {key} 2", f"del {key}"):
        tool("etcdctl", "--endpoints", real, *line.split())
        terminal.run(f"etcdctl {line}")
    watched = subprocess.Popen(
        [BINARIES / "etcdctl", "--endpoints", real, "watch", key, "--rev", "1", *words.split()],
        stdout=subprocess.PIPE, text=True,
    )
    terminal.stream(f"etcdctl watch {key} --rev 1 {words}", 1)
    ours = masked(terminal.interrupt())
    assert watched.stdout is not None
    theirs = "".join(watched.stdout.readline() for _ in ours.splitlines())
    watched.kill()
    watched.wait()
    watched.stdout.close()
    assert ours.strip() == masked(theirs).strip()
