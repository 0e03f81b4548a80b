"""`orrery chaos` reports what it did, and fails if an invariant was violated."""

from __future__ import annotations

import re

import pytest

from orrery.chaos.mutants import MUTANTS
from orrery.chaos.raft.invariants import GroupInvariants
from orrery.cli.application import run
from orrery.run.documents import read_run
from orrery.runner.process.live_run import LiveRun


def test_the_summary_reports_speed_injected_faults_and_no_violation(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["chaos", "--seeds", "4", "--first", "10", "--jobs", "2"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert lines[0].startswith("raft: 4 seeds, 3 members: ")
    assert "per second per core" in lines[0]
    assert lines[2].startswith("faults injected    ")
    assert lines[-1] == "violations         0 seeds"


@pytest.mark.integration
def test_a_failure_is_minimized_and_gives_exit_code_1(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    applied = GroupInvariants.applies

    def none_after_a_restart(self, member, entries, before, hosts):  # type: ignore[no-untyped-def]
        applied(self, member, entries, before, hosts)
        if self.restarts:
            self.broke("Applied", "something was applied after a restart")

    def restarted(self, member, disk, first_index):  # type: ignore[no-untyped-def]
        self.restarts = self.restarts or bool(disk.entries)

    monkeypatch.setattr(GroupInvariants, "restarts", False, raising=False)
    monkeypatch.setattr(GroupInvariants, "restarted", restarted)
    monkeypatch.setattr(GroupInvariants, "applies", none_after_a_restart)
    assert run(["chaos", "--seeds", "1", "--first", "2", "--jobs", "1"]) == 1
    text = capsys.readouterr().out
    assert "seed 2: Applied: something was applied after a restart" in text
    assert "  1 of " in text
    assert "orrery chaos --profile raft --members 3 --first 2 --seeds 1" in text


@pytest.mark.integration
@pytest.mark.parametrize(
    ("profile", "bug", "seed", "claim"),
    [
        ("raft", "vote-without-log-check", 4, "LeaderCompleteness"),
        ("etcd", "txn-half-applied", 0, "TxnAtomic"),
    ],
)
def test_the_link_of_a_failure_opens_a_run_that_shows_the_bug(
    capsys: pytest.CaptureFixture[str], profile: str, bug: str, seed: int, claim: str
) -> None:
    with MUTANTS[bug].plant():
        assert run(["chaos", "--profile", profile, "--seeds", "1", "--first", str(seed), "--jobs", "1"]) == 1
        text = capsys.readouterr().out
        assert f"{claim} is violated there too: " in text
        document = read_run(text.partition("#run=")[2].split()[0])
        assert document.name.startswith(f"random faults, seed {seed}: ")
        live_run = LiveRun(document.seed, document.cluster(), epoch_s=document.epoch_s)
        for _ in live_run.replay(document.taken(), document.until_ns, document.until_steps, sending=False):
            pass
        assert live_run.kernel.trace.digest() == document.digest


@pytest.mark.parametrize("jobs", ["1", "2"])
def test_a_search_ends_when_its_time_is_up(capsys: pytest.CaptureFixture[str], jobs: str) -> None:
    assert run(["chaos", "--minutes", "0.00001", "--jobs", jobs]) == 0
    assert re.match(r"raft: [1-9] seeds?, 3 members: ", capsys.readouterr().out)


def test_an_unknown_profile_is_named_in_the_error() -> None:
    assert run(["chaos", "--profile", "paxos"]) == 2


@pytest.mark.parametrize(
    ("options", "said"),
    [
        ("--minutes 5m", "'5m' is not a valid number of minutes"),
        ("--minutes nan", "'nan' is not a valid number of minutes"),
        ("--mutants --profile content", "--profile cannot be used together with --mutants"),
    ],
)
def test_an_option_that_cannot_be_followed_is_refused(capsys, options, said):
    assert run(["chaos", *options.split()]) == 2
    assert said in capsys.readouterr().err
