"""A chapter's steps, as a student takes them and as `orrery lesson check` plays them."""

import pytest
from terminal_client import TerminalClient

from orrery.kernel import SECOND
from orrery.records.chapters import StepRequest
from orrery.teaching.chapters.details import details_of
from orrery.teaching.chapters.usual_mistakes import answer_to
from orrery.teaching.exercises.checking import play_ways, prepared
from orrery.teaching.exercises.copies import copy_at
from orrery.teaching.exercises.grading import grade
from orrery.teaching.exercises.hand_in import handed_attempt
from orrery.teaching.lessons.reading import LessonError, read

TEXT = """
format: exercise/1
id: settings
title: Settings
task: Keep a setting.
start: {cluster: small}
steps:
  - id: create
    say: A ConfigMap holds settings.
    question:
      ask: Does it get a Pod?
      options:
        - {text: It does, right: "'pods/a' in objects", why: It is only data.}
        - {text: It does not, right: "!('pods/a' in objects)"}
    task: Create one.
    type: [kubectl create configmap NAME]
    until: "'configmaps/a' in objects"
    hints: [Call it a.]
    solution: [kubectl create configmap a]
    accepts: [[kubectl create cm a]]
    mistakes:
      - {when: "'configmaps/b' in objects", say: That is b., example: [kubectl create configmap b]}
  - id: repair
    do: [run: sleep 3; kubectl delete configmap a]
    begins: "!('configmaps/a' in objects)"
    say: It is gone.
    task: Print why.
    until: printed.contains('NotFound')
    solution: [kubectl get configmap a]
debrief: Done.
"""


def chapter(*replacements):
    text = TEXT
    for old, new in zip(replacements[::2], replacements[1::2], strict=True):
        assert old in text
        text = text.replace(old, new)
    return next(iter(read(text).lesson.exercises.values()))


def ask(run, action, number, option=0):
    run.take_step(StepRequest(action=action, number=number, option=option))
    return run.attempt.current.record()


@pytest.mark.integration
def test_a_student_predicts_errs_takes_hints_and_ends_and_a_replay_agrees():
    run = prepared(chapter(), 1)
    attempt, terminal = run.attempt, TerminalClient(run.simulation, page=True)
    step = ask(run, "next", 0)
    assert (step.number, step.state, step.task, step.prediction.right) == (0, "asking", None, None)
    assert ask(run, "predict", 0, 3).state == "asking" and ask(run, "predict", 0).task.en == "Create one."
    terminal.run("kubctl get pods")
    assert "no program called `kubctl`" in attempt.current.record().remark.en and attempt.actions.last is None
    terminal.run("kubectl create configmap b")
    assert attempt.current.record().remark.en == "That is b."
    assert ask(run, "hint", 0).solution == () and ask(run, "hint", 0).solution == ("kubectl create configmap a",)
    terminal.run("kubectl create cm a")
    step = attempt.current.record()
    assert (step.state, step.prediction.right, step.prediction.why.en) == ("done", 1, "It is only data.")

    assert ask(run, "next", 0).state == "preparing" and ask(run, "next", 0).number == 1
    terminal.run("echo NotFound; kubectl get pods")
    terminal.wait(5)
    assert attempt.current.state == "working" and attempt.actions.last.text == "kubectl create cm a"
    terminal.run("kubectl get configmap a")
    assert ask(run, "next", 1).state == "done" and attempt.record().state == "passed" and attempt.points == 2
    assert copy_at(run, run.kernel.now_ns).attempt.record() == attempt.record()
    assert grade(chapter(), handed_attempt(run), lambda: 0).goals == (1, 1)


@pytest.mark.integration
def test_countdowns_are_hidden_until_the_next_prediction_is_made():
    run = prepared(chapter("steps:\n", "steps:\n  - {id: first, say: Hello.}\n"), 1)
    steps = [run.attempt.current.record(), ask(run, "next", 0), ask(run, "predict", 1)]
    TerminalClient(run.simulation, page=True).run("kubectl create cm a")
    assert [step.hides_waits for step in (*steps, run.attempt.current.record())] == [True, True, False, False]


@pytest.mark.integration
def test_a_step_that_begins_again_still_gets_its_actions():
    run = prepared(chapter(), 1)
    ask(run, "predict", 0)
    TerminalClient(run.simulation, page=True).run("kubectl create cm a --from-literal=KEY=value")
    related = details_of(run.attempt.performer, ["config"]).related
    assert [(each.name, each.lines) for each in related] == [("a", ("KEY=value",))]
    again = copy_at(run, ask(run, "next", 0).began_ns)
    TerminalClient(again.simulation, page=True)
    again.kernel.run_for(6 * SECOND)
    assert again.attempt.current.state == "working"


@pytest.mark.integration
def test_the_check_finds_each_kind_of_mistake():
    wrong = chapter(
        "[[kubectl create cm a]]", "[[kubectl create cm c]]", "example: [kubectl create configmap b]", "example: [ls]",
        ", why: It is only data.", "", "printed.contains('NotFound')", "seconds > 10",
        "debrief", "within: 20s\ndebrief",
    )
    assert [(place, text.partition(": ")[2][:27]) for place, text in play_ways(wrong, 1).mistakes] == [
        ("steps[0].accepts[0]", "these commands do not compl"), ("steps[0].mistakes[0]", "this mistake is not detecte"),
        ("steps[0].question", "option 2 is right, so each "), ("steps[1].until", "this task completes without"),
    ]


@pytest.mark.parametrize(("old", "new", "words"), [
    ("    until: printed.contains('NotFound')\n", "", "line 23: 'task' and 'until' must be used together"),
    ("run: sleep 3; kubectl delete configmap a", "wait: 3s", "actions in 'do' cannot wait"),
    ("id: repair", "id: create", "line 23: each step needs a unique id"),
    ("debrief: Done.", "hints: [text: Look.]", "a chapter cannot have 'hints'"),
    ("printed.contains('NotFound')", "printed.contains(", "line 28: 'printed.contains(' is not a CEL expression"),
])
def test_a_wrong_file_is_refused_with_its_line(old, new, words):
    with pytest.raises(LessonError) as refused:
        chapter(old, new)
    assert words in str(refused.value)


def test_only_a_failed_command_gets_a_general_answer():
    missing = 'Error from server (NotFound): pods "NAME" not found'
    assert "is a placeholder" in answer_to("kubectl delete pod NAME", 1, missing).en
    assert "`{x}`" in answer_to("kubectl logs {x}", 1, missing.replace("NAME", "{x}")).ko
    assert [answer_to("kubectl logs a", status, missing) for status in (None, 0, 130)] == [None] * 3
