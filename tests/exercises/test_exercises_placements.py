"""Grading follows the placements of a hand-in only if the server has signed them."""

import pytest
from exercise_lab import types

from orrery.cli.application import run as orrery
from orrery.run.documents import to_text
from orrery.server.classroom.hand_in_key import KEY_FILE, own_key
from orrery.teaching.exercises.checking import prepared
from orrery.teaching.exercises.hand_in import HandedPlacements, HandIn, handed_attempt
from orrery.teaching.exercises.signatures import signed
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

EXAM = """
format: lesson/1
title: Lottery
exam: true
parts:
  - title: Tasks
    minutes: 30
    steps:
      - exercise:
          id: lottery
          title: Start a Pod
          task: Start the Pod lone.
          start: {cluster: small}
          goals:
            - {id: worker-1, text: One, points: 1, check: "objects['pods/lone'].spec.nodeName == 'worker-1'"}
            - {id: worker-2, text: Two, points: 2, check: "objects['pods/lone'].spec.nodeName == 'worker-2'"}
          solutions: [[run: kubectl run lone --image=nginx]]
"""
POINTS = {"worker-1": 1, "worker-2": 2}


def test_placements_count_only_with_a_valid_signature(tmp_path, monkeypatch):
    def points(hand_in, *options):
        (tmp_path / "ann.json").write_text(to_text(hand_in))
        orrery(["grade", "ann.json", "--lesson=exam.yaml", "--gradebook=book.csv", *options])
        return int((tmp_path / "book.csv").read_text("utf-8-sig").splitlines()[1].split(",")[2])

    monkeypatch.chdir(tmp_path)
    (tmp_path / "exam.yaml").write_text(EXAM)
    run = prepared(read(EXAM).lesson.exercises.popitem()[1], 3)
    types(run, "kubectl run lone --image=nginx", then_s=2)
    lone = next(each for each in run.kernel.choices.made if each.family == "default/lone")
    (elsewhere,) = POINTS.keys() - {lone.value}
    placements = HandedPlacements(version="0.9.0", made=(lone._replace(value=elsewhere),))
    attempt = handed_attempt(run).model_copy(update={"placements": placements, "met": ()})
    hand_in = HandIn(orrery="hand-in/1", name="Ann", exam="Lottery", sitting=1, attempts=(attempt,))

    key = own_key(tmp_path)
    assert points(signed(hand_in, key), f"--key={KEY_FILE}") == POINTS[elsewhere]
    assert points(hand_in, f"--key={KEY_FILE}", "--allow-unverified") == POINTS[lone.value]
    assert points(signed(hand_in, key)) == POINTS[lone.value]
