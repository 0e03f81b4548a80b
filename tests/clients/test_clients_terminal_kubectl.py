"""The terminal's kubectl prints the same as real kubectl for the same commands on the same cluster."""

from __future__ import annotations

import re
import shlex
import subprocess
from collections.abc import Iterator
from functools import cache

import pytest
from kubectl_commands import AGED, FILES, READS, WRITES
from side_by_side import KUBECTL, Said, SideBySide

from orrery.cluster.config import default_config

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("kubectl"),
]

NEW_WORDS = 35  # the first minor version of kubectl with the same wording as the terminal


@pytest.fixture(scope="module")
def both(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SideBySide]:
    side = SideBySide(tmp_path_factory.mktemp("side"), default_config())
    for namespace in ("real", "ours", "new-real", "new-ours"):
        assert side.real("create", "namespace", namespace).code == 0
    for namespace in ("real", "ours"):  # each test may be the first one of its process
        assert side.real("apply", "-n", namespace, "-f", "web.yaml", files=FILES).code == 0
    side.pass_time(10)
    yield side
    side.close()


@cache
def minor() -> int:
    """The minor version of this machine's kubectl."""
    assert KUBECTL is not None
    said = subprocess.run([KUBECTL, "version", "--client"], capture_output=True, text=True, check=False).stdout
    match = re.search(r"Client Version: v1\.(\d+)", said)
    return int(match.group(1)) if match else 0


def test_apply_prints_the_same_and_creates_the_same_objects(both: SideBySide) -> None:
    for outcome in ("created", "unchanged"):
        real = both.real("apply", "-n", "new-real", "-f", "web.yaml", files=FILES)
        ours = both.ours("apply", "-n", "new-ours", "-f", "web.yaml", files=FILES)
        assert real == ours == Said(0, f"deployment.apps/web {outcome}\nservice/web {outcome}\n", "")
    both.pass_time(10)
    shown = both.ours("get", "deploy", "web", "-o", "yaml", "-n", "new-ours").stdout
    twin = both.ours("get", "deploy", "web", "-o", "yaml", "-n", "new-real").stdout.replace("real", "ours")
    own = re.compile(r'uid: .*|resourceVersion: .*|".*T.*Z"|web-\w+')
    assert own.sub("", shown) == own.sub("", twin)


def test_both_are_the_same_user_but_only_the_terminal_has_a_certificate(both: SideBySide) -> None:
    *ours, extra = both.ours("auth", "whoami").stdout.splitlines()
    real = both.real("auth", "whoami").stdout.splitlines()
    assert [line.split() for line in ours] == [line.split() for line in real]
    assert "credential-id" in extra and "X509SHA256=" in extra


@pytest.mark.parametrize("line", READS.strip().split("\n"))
def test_a_read_only_command_prints_exactly_the_same(both: SideBySide, line: str) -> None:
    ours, real = both.read(line, FILES)
    assert ours == real


def test_the_logs_of_several_pods_are_the_same_except_for_their_order(both: SideBySide) -> None:
    """Real kubectl keeps its log requests in a Go map, so it prints the Pods in a random order."""
    arguments = ("logs", "-l", "app=web", "--prefix", "--tail=1", "-n", "real")
    ours, real = both.ours(*arguments), both.real(*arguments)
    assert len(ours.stdout.splitlines()) == 2
    assert ours == real._replace(stdout="".join(sorted(real.stdout.splitlines(keepends=True))))


def test_get_and_describe_print_the_same_for_storage(both: SideBySide) -> None:
    both.real("apply", "-n", "real", "-f", "storage.yaml", files=FILES)
    both.pass_time(10)
    asked = ("get pv", "get pvc -n real -o wide", "get sc", "get csinodes", "describe sc slow", "describe pv folder",
             "describe pv disk", "describe pvc data -n real", "describe csinode worker-1")
    for line in asked:
        ours, real = both.read(line)
        assert ours == real, line
    both.real("delete", "-n", "real", "-f", "storage.yaml", "--wait=false", files=FILES)


@pytest.mark.parametrize(
    ("file", "lines"),
    [
        ("policies.yaml", ("get netpol -n real", "describe netpol db -n real", "describe netpol closed -n real")),
        (
            "ingress.yaml",
            ("get ing -n real", "get ingressclasses", "describe ing site -n real", "describe ing plain -n real",
             "describe ingressclass nginx"),
        ),
    ],
)
def test_get_and_describe_print_the_same_for_network_rules(
    both: SideBySide, file: str, lines: tuple[str, ...]
) -> None:
    both.real("apply", "-n", "real", "-f", file, files=FILES)
    for line in lines:
        ours, real = both.read(line)
        assert ours == real, line


def test_each_client_reports_the_others_applied_objects_as_unchanged(both: SideBySide) -> None:
    for namespace, first, second in (("real", both.real, both.ours), ("ours", both.ours, both.real)):
        outcomes = [client("apply", "-f", "signs.yaml", "-n", namespace, files=FILES) for client in (first, second)]
        assert [said.stdout for said in outcomes] == ["pod/signs created\n", "pod/signs unchanged\n"]
    written = [
        both.real("get", "pod", "signs", "-n", namespace, "-o", "jsonpath={.metadata.annotations}").stdout
        for namespace in ("real", "ours")
    ]
    assert written[0] == written[1].replace("ours", "real")
    for namespace in ("real", "ours"):
        both.real("delete", "pod", "signs", "-n", namespace, "--now")


def test_diff_is_empty_after_replace(both: SideBySide) -> None:
    for namespace, client in (("real", both.real), ("ours", both.ours)):
        assert client("create", "-f", "empties.yaml", "-n", namespace, files=FILES).code == 0
        assert client("replace", "-f", "empties.yaml", "-n", namespace, files=FILES).code == 0
        assert client("diff", "-f", "empties.yaml", "-n", namespace, files=FILES) == Said(0, "", "")
        client("delete", "-f", "empties.yaml", "-n", namespace, "--now", files=FILES)


OWN_SUFFIX = re.compile(r"-[bcdfghjklmnpqrstvwxz2456789]{5}\b")  # of a generated name


def masked(said: Said) -> Said:
    text = said.stdout.replace("real", "ours")
    text = OWN_SUFFIX.sub("-xxxxx", text)
    if minor() < NEW_WORDS:
        text = text.replace(" from ours namespace", "")
    return Said(said.code, text, OWN_SUFFIX.sub("-xxxxx", said.stderr.replace("real", "ours")))


@pytest.mark.integration
def test_commands_that_change_objects_print_the_same(both: SideBySide) -> None:
    for line in WRITES.strip().split("\n"):
        if line.startswith("sleep "):
            both.pass_time(float(line.removeprefix("sleep ")))
            continue
        real = both.real(*shlex.split(line.replace("@", "real")), files=FILES)
        ours = both.ours(*shlex.split(line.replace("@", "ours")), files=FILES)
        assert without_ages(masked(ours), line) == without_ages(masked(real), line), line


def without_ages(said: Said, line: str) -> Said:
    """Without the ages in a table: a second may pass between the two commands."""
    return said._replace(stdout=re.sub(r"\b\d+s\b", "AGE", said.stdout)) if line.startswith("get ") else said


def test_descriptions_are_the_same_except_for_ages(both: SideBySide) -> None:
    if minor() < NEW_WORDS:
        pytest.skip("this kubectl is older than the terminal's")
    for file in ("web.yaml", "agent.yaml"):
        both.real("apply", "-n", "real", "-f", file, files=FILES)
    both.pass_time(10)

    def ageless(text: str) -> list[str]:
        lines = (re.sub(r"(<invalid>|\b(\d+[smhd])+)(?=[ )]|$)", "AGE", line) for line in text.splitlines())
        plain = [re.sub(r" +|-{2,}", " ", line) for line in lines]
        return sorted(plain) if text.startswith("LAST SEEN") else plain  # Go's sort does not keep the order of equals

    for line in AGED.strip().split("\n"):
        ours, real = both.read(line)
        assert (ours.code, ours.stderr) == (real.code, real.stderr)
        assert ageless(ours.stdout) == ageless(real.stdout), line


def test_a_watch_streams_changes_until_it_is_interrupted(both: SideBySide) -> None:
    both.ours("apply", "-n", "ours", "-f", "web.yaml", files=FILES)
    both.pass_time(10)
    watching = both.begin("get", "pods", "-n", "ours", "-w")
    both.pass_time(1)
    assert both.ours("delete", "pods", "--all", "-n", "ours").code == 0
    both.pass_time(5)
    rows = [row.split() for row in "".join(watching.out).splitlines()]
    assert rows[0] == ["NAME", "READY", "STATUS", "RESTARTS", "AGE"]
    statuses = [row[2] for row in rows[1:]]
    assert statuses[:2] == ["Running", "Running"] and {"Terminating", "Pending", "ContainerCreating"} <= set(statuses)
    watching.interrupt()
    both.pass_time(1)
    assert watching.task is not None and watching.task.done
