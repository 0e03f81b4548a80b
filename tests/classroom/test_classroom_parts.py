"""A part's opening, summary and own detours, as a class goes through them."""

import pytest

from orrery.records.lessons import LessonRequest
from orrery.server.classroom import position
from orrery.server.classroom.teaching import ClassroomState, Teaching
from orrery.server.classroom.views import class_view, presenter_view
from orrery.teaching.lessons import checking
from orrery.teaching.lessons.reading import read

LESSON = read("""
format: lesson/1
title: t
parts:
- title: Pods
  minutes: 1
  opening: {subjects: [etcd], notes: Welcome.}
  detours: [job]
  steps:
  - say: one
  - {detour: More, start: {}, say: two, notes: Second.}
  - {say: three, notes: Third.}
  - {start: {}, say: four}
  summary: [Pods run.]
""").lesson


def seen(step, *actions):
    """The caption, the detour and the notes on the desk: at the start, and after each action."""
    state, teaching = ClassroomState(), Teaching(id="own", lesson=LESSON, alone=False, at=0)
    found = []
    for command in (position.StartLesson(teaching, 0, step), *(LessonRequest(action=each) for each in actions)):
        position.apply(state, command, 0.0)
        position.apply(state, position.Ready(0, {}), 0.0)
        view = presenter_view(teaching, class_view(teaching, lambda section: "", ""), 0, 0.0)
        found.append((view.caption.en, view.away and view.away.en, view.desk.notes.en))
    return found


def test_page_down_goes_from_the_opening_to_the_summary_and_leaves_out_the_detour():
    assert seen(None, "next", "next", "next") == [
        ("Pods", None, "Welcome."), ("one", None, ""), ("four", None, ""), ("Summary of part 1", None, ""),
    ]


def test_a_detour_has_its_own_notes_and_returns_to_where_it_began():
    assert seen(0, "detour", "next", "next")[1:] == [
        ("one", "More", "Second."), ("one", "More", "Third."), ("one", None, ""),
    ]


def test_a_link_into_a_detour_leads_on_to_the_step_after_it():
    assert seen(2, "next") == [("four", "More", "Third."), ("four", None, "")]
    with pytest.raises(ValueError, match="no such step"):
        seen(4)


def test_a_detour_is_checked_but_not_timed():
    assert [each.part for each in checking.trials(LESSON) if each.section.title.en == "More"] == [None]
