"""How often a run's process makes a frame."""

from types import SimpleNamespace
from typing import Any

import pytest

from orrery.runner.playing import CALM_S, FRAME_S, frame_s
from orrery.runner.protocol import RunSettings


@pytest.mark.parametrize(("saves_cpu", "pace", "asked_ago_s", "expected_s"), [
    (True, {}, 60, CALM_S),
    (False, {}, 60, FRAME_S),
    (True, {}, -60, FRAME_S),
    (True, {"rate": 0.001}, 60, FRAME_S),
    (True, {"mode": "fastest"}, 60, FRAME_S),
    (True, {"paused": True}, 60, FRAME_S),
])
def test_a_students_branch_makes_fewer_frames_only_while_nothing_happens(
    saves_cpu: bool, pace: dict[str, object], asked_ago_s: float, expected_s: float
) -> None:
    calm = {"paused": False, "mode": "cinematic", "rate": 1.0, "factor": 1.0}
    run: Any = SimpleNamespace(
        settings=RunSettings(saves_cpu=saves_cpu), player=None, pace=SimpleNamespace(**calm | pace)
    )
    assert frame_s(run, asked_ago_s) == expected_s
