"""The benchmark of the API server measures real requests, and compares them with the first release."""

from __future__ import annotations

from typing import Any

import pytest

from orrery.bench import api_speed, etcd_speed
from orrery.bench.measure import beside_baseline, read_baseline

pytestmark = pytest.mark.integration


def test_every_figure_is_measured_and_has_its_counterpart(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("PODS_STORED", "READS", "LISTS", "CREATED", "PATCHES", "WATCHERS", "CHANGES"):
        monkeypatch.setattr(api_speed, name, 4)
    figures = api_speed.measure_all(1, lambda: None)
    assert all(figure > 0 for figure in figures.values())
    assert figures.keys() == {"yardstick", *api_speed.FIGURES}


@pytest.mark.parametrize("part", [api_speed, etcd_speed])
def test_a_machine_twice_as_fast_does_not_count_as_an_improvement(part: Any) -> None:
    before = read_baseline(part.BASELINE)
    twice = {name: 2 * figure for name, figure in before["figures"].items()}
    rows = beside_baseline(part.FIGURES, twice, before)
    assert [row.ratio for row in rows] == [1] * len(part.FIGURES)
