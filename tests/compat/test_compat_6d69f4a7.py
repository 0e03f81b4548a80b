"""The hand-ins in `6d69f4a7` all earned full points. Only the honest ones still do."""

from pathlib import Path

import pytest

from orrery.teaching.exercises.grading import grade
from orrery.teaching.exercises.hand_in import read_hand_in
from orrery.teaching.exercises.library import built_in_exercise

pytestmark = pytest.mark.integration

SAMPLES = Path(__file__).with_name("6d69f4a7")
HONEST = sorted(path.stem for path in SAMPLES.glob("*.json") if not path.stem.endswith("cheat"))


def graded(name):
    [handed] = read_hand_in((SAMPLES / f"{name}.json").read_text(encoding="utf-8")).attempts
    exercise = built_in_exercise(handed.exercise)
    assert handed.met == tuple(goal.id for goal in exercise.goals)
    return grade(exercise, handed, lambda: 0.0)


@pytest.mark.parametrize("name", HONEST)
def test_an_honest_hand_in_keeps_its_points(name):
    assert graded(name).goals == ((1, 1) if name.startswith("broken-scheduler") else (2, 1))


def test_binding_the_pods_by_hand_breaks_a_rule():
    found = graded("pending-pods-cheat")
    assert found.has_broken_rule and found.goals == (None, None)


def test_opening_all_of_kube_system_loses_a_goal():
    found = graded("dns-down-cheat")
    assert found.goals == (2, None) and "not met in the replay" in found.doubt
