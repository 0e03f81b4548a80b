"""Measures how many members may fail in clusters of one to seven."""

from __future__ import annotations

import pytest

from orrery.chaos.etcd.sizes import compare
from orrery.cli.application import run
from orrery.etcd.experiments.member_losses import lose
from orrery.kernel import MILLISECOND


@pytest.mark.integration
def test_an_even_number_of_members_tolerates_no_more_failures() -> None:
    sizes = compare()
    assert [size.tolerated for size in sizes] == [0, 0, 1, 1, 2, 2, 3]
    messages = [size.messages_a_write for size in sizes]
    assert messages == sorted(messages)
    for size in sizes:
        for trial in size.trials:
            assert trial.writes == trial.reads == (trial.down <= size.tolerated)
            assert trial.reads_old  # any remaining member answers serializable reads


@pytest.mark.parametrize(("members", "borne"), [(1, 0), (2, 0), (3, 1), (4, 1), (5, 2), (6, 2), (7, 3)])
def test_a_cluster_accepts_writes_until_it_has_lost_its_majority(members: int, borne: int) -> None:
    seen = lose(members)
    assert (seen.borne, len(seen.losses_ns)) == (borne, borne + 1)
    assert [moment.at_ns for moment in seen.moments] == sorted(moment.at_ns for moment in seen.moments)
    last = seen.moments[-1].roles
    assert last.count("down") == borne + 1 and "leader" not in last
    assert not [at_ns for at_ns in seen.writes_ns if at_ns > seen.losses_ns[-1] + 100 * MILLISECOND]


@pytest.mark.integration
def test_the_comparison_is_printed(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["chaos", "--sizes"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert len(lines) == 8
    assert lines[3].split()[:3] == ["3", "2", "1"]
