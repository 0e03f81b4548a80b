"""The workloads that compare releases run with today's code."""

import pytest
from release_speed import ROOT, compare


@pytest.mark.long
def test_both_sides_do_each_piece_of_a_workload_in_every_pair() -> None:
    speeds = compare(ROOT / "backend", ROOT / "backend", "store", 2)
    assert list(speeds) == ["etcd: puts into the store", "etcd: ranges of the store"]
    assert all(len(pairs) == 2 and min(min(pairs)) > 0 for pairs in speeds.values())
