"""The workloads that compare releases run with today's code."""

import sys

import pytest
from measured_server import demo_server
from release_speed import ROOT, compare
from server_cost import hour


@pytest.mark.integration
def test_both_sides_do_each_piece_of_a_workload_in_every_pair() -> None:
    speeds = compare(ROOT / "backend", ROOT / "backend", "store", 2)
    assert list(speeds) == ["etcd: puts into the store", "etcd: ranges of the store"]
    assert all(len(pairs) == 2 and min(min(pairs)) > 0 for pairs in speeds.values())


@pytest.mark.integration
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux reports proportional memory")
def test_a_server_is_measured_with_its_runs() -> None:
    (_, memory_mb), (_, branch_s) = hour(ROOT / "backend", seconds=2)
    with demo_server(ROOT / "backend") as server:
        assert server.page.ready_pods("cart") and 0 < len(server.cpu_s(with_web=False)) < len(server.cpu_s())
    assert memory_mb > 100 and branch_s > 0
