"""`orrery lesson check` gives up a step that takes too much real time."""

from itertools import count
from types import SimpleNamespace

import pytest

from orrery.cli import lesson_check
from orrery.teaching.lessons import checking
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

LESSON = """\
format: lesson/1
title: T
parts:
  - title: P
    minutes: 2
    steps:
      - start: {cluster: {workers: 1, controlPlanes: 1}}
        say: a
        do:
          - wait: 100ms
          - wait: 30m
"""


def test_a_step_that_needs_too_much_real_time_is_reported_with_its_line(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lesson_check, "time", SimpleNamespace(process_time=count().__next__))  # 1 s for each look
    file = read(LESSON)
    [trial] = checking.trials(file.lesson)
    [(place, text)] = checking.mistakes_of(trial, {1: lesson_check._play((trial, 1)).progress})
    sentence = file.mistake(place, text).sentence
    assert "line 11" in sentence and "takes more than 120 seconds of real time" in sentence
