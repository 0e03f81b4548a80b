"""The etcd benchmark compares with stored figures, adjusted for the speed of the machine."""

from __future__ import annotations

import pytest

from orrery.bench import etcd_real, etcd_speed
from orrery.bench.etcd_speed import BASELINE, FIGURES, raft_tests_beside_target
from orrery.bench.measure import read_baseline
from orrery.chaos.mutants import MUTANTS

pytestmark = pytest.mark.integration


def test_the_baseline_has_every_figure() -> None:
    figures = read_baseline(BASELINE)["figures"]
    assert figures.keys() == {"yardstick", *FIGURES}
    assert all(figure > 0 for figure in figures.values())


def test_the_required_number_of_raft_tests_scales_with_the_machines_speed() -> None:
    before = read_baseline(BASELINE)
    figures = {"yardstick": before["figures"]["yardstick"] / 2, "raft_tests": 33.0}
    _, _, now, wanted = raft_tests_beside_target(figures, before)
    assert (now, wanted) == (33.0, 30.0)


def test_raft_tests_are_checked_for_correctness_while_they_are_measured(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(etcd_speed, "RAFT_TESTS", 2)
    count, took_s = etcd_speed.raft_tests()
    assert count == 2 and took_s > 0
    with MUTANTS["commit-by-minority"].plant(), pytest.raises(AssertionError):
        etcd_speed.raft_tests()


def test_a_real_etcd_is_measured_with_the_same_figures(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in (etcd_speed, etcd_real):
        for name, few in {"KEYS": 250, "READS": 2, "WRITES": 2, "CHANGES": 4, "WATCHERS": 7}.items():
            monkeypatch.setattr(module, name, few)
    real = etcd_real.measure_all()
    assert real.keys() == {"proposals", "reads", "watch"} and all(figure > 0 for figure in real.values())
    count, took_s = etcd_speed.reads()
    assert count == 2 * etcd_speed.CLIENTS and took_s > 0
