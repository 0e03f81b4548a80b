"""The class's state machine, by transcripts. A line is a command, then "|" and what follows from it: the effects, the
lesson's step, the section and step on the screen, and their state. `ownPosition.test.ts` reads the same files."""

import json
from pathlib import Path

import pytest

from orrery.records.base import Words
from orrery.records.lessons import BallotRequest, LessonRequest
from orrery.server.classroom import position
from orrery.server.classroom.library import id_of
from orrery.server.classroom.script import script_of
from orrery.server.classroom.teaching import ClassroomState, Teaching
from orrery.server.classroom.views import class_view, presenter_view
from orrery.teaching.lessons.outline import Outline
from orrery.teaching.lessons.reading import load

FOLDER = Path(__file__).with_name("transcripts")
LESSON = load(FOLDER / "lesson.yaml").lesson
OUTLINE = Outline(LESSON)
PROBLEM = Words(en="broken", ko="broken")
EFFECTS = {position.Show: "show", position.GoLive: "live", position.TryRow: "try", position.StopLesson: "stop"}


def key_of(section):
    return f"s{OUTLINE.all_sections.index(section)}"


def command_of(line):
    action, *words = line.split()
    plain = [json.loads(word) for word in words if "=" not in word]
    named = {name: json.loads(value) for name, _, value in (word.partition("=") for word in words if "=" in word)}
    if action == "start":
        teaching = Teaching(id="own", lesson=LESSON, alone=False, at=0)
        return position.StartLesson(teaching, named.get("number", 0), named.get("step"))
    if action == "ready":
        return position.Ready(plain[0], {OUTLINE.captions[1].placed.place: tuple(named.get("right", ()))})
    if action == "tried":
        (row, results), place, lasted_s = plain, OUTLINE.captions[3].placed.place, tuple(named.get("lasted", ()))
        return position.RowTried(place, row, tuple(results), None if results else PROBLEM, lasted_s)
    answers = {"played": position.Played(), "failed": position.Failed(PROBLEM), "went-live": position.WentLive("b1")}
    return answers[action] if action in answers else LessonRequest(action=action, **named)


def short(value):
    return json.dumps(value, separators=(",", ":"))


def told(state, line):
    try:
        effects = position.apply(state, command_of(line), 0.0)
    except ValueError:
        return "refused"
    said = [EFFECTS[type(effect)] for effect in effects if type(effect) in EFFECTS][-1:]
    if state.teaching is None:
        return " ".join(said)
    view = presenter_view(state.teaching, class_view(state.teaching, key_of, ""), 0, 0.0)
    flags = {
        "preparing": view.is_preparing, "waits": view.waits, "is-live": view.is_live, "away": view.away,
        "over": view.is_over, "problem": view.problem, "paused": not view.shown.plays,
    }
    said += [str(view.step), f"{view.shown.key}/{view.shown.step}@{short(view.shown.from_ms)}"]
    said += [name for name, is_so in flags.items() if is_so]
    if view.question:
        said += [view.question.phase, *(short([each.votes, each.right]) for each in view.question.options)]
    if view.table:
        said += [short([row.guesses, row.results, row.is_tried_now, *row.lasted_s]) for row in view.table.rows]
    return " ".join(said)


@pytest.mark.parametrize("path", sorted(FOLDER.glob("*.txt")), ids=lambda path: path.stem)
def test_a_transcript_holds(path):
    state, lines = ClassroomState(), [line for line in path.read_text().splitlines() if not line.startswith("#")]
    commands = [line.partition("|")[0] for line in lines]
    assert [f"{command}| {told(state, command)}" for command in commands] == lines


def test_the_page_is_tested_with_the_script_of_the_same_lesson():
    script = script_of("own", LESSON, key_of).model_dump_json()
    assert (FOLDER / "script.json").read_text().strip() == script, f"write this into script.json: {script}"


def played(*lines):
    state = ClassroomState()
    for line in lines:
        position.apply(state, command_of(line), 0.0)
    return state


def test_the_server_waits_for_the_rest_of_a_step_only_while_it_plays():
    state, lines = played("start"), ("ready 4000", "seek ms=3000", "seek ms=3000 plays=true")
    waits = [position.apply(state, command_of(line), 0.0) for line in lines]
    assert waits == [[position.WaitForEnd(4000)], [position.WaitForEnd(None)], [position.WaitForEnd(1000)]]


def test_votes_and_the_place_survive_a_crash():
    state = played("start step=1", "ready 0")
    asked = BallotRequest(question=state.teaching.caption.placed.place, round=1, option=1)
    position.apply(state, position.Vote("one", asked), 0.0)
    again = ClassroomState.model_validate_json(state.model_dump_json())
    assert position.apply(again, position.Resume(), 0.0) == [position.Show(OUTLINE.sections[0], 1)]
    assert again.teaching.is_voting and again.teaching.ballot.split(2) == ((0, 1),)
    for line in ("ready 0", "next"):
        position.apply(again, command_of(line), 0.0)
    with pytest.raises(ValueError, match="closed"):
        position.apply(again, position.Vote("two", asked), 0.0)


def test_nothing_after_an_open_question_is_given_to_the_class():
    def withheld(teaching):
        steps = [(at, step) for at, each in enumerate(OUTLINE.all_sections) for step in range(each.shown_steps)]
        return [place for place in steps if teaching.withholds(*place) and place[0] < len(OUTLINE.sections)]

    for lines in (("start",), ("start step=1", "ready 0"), ("start step=1", "ready 0", "hands hands=[1,1]", "next")):
        teaching = played(*lines).teaching
        assert withheld(teaching) == [(0, 2), (1, 0)] and (OUTLINE.sections[0], 2) not in teaching.ahead
    answered = played("start step=2").teaching
    assert withheld(answered) == [] and answered.withholds(len(OUTLINE.sections), 0), "a branch is shown, not fetched"


def test_a_lesson_with_a_table_has_the_id_that_earlier_releases_gave_it():
    assert id_of(LESSON) == "81a1e5540655"
