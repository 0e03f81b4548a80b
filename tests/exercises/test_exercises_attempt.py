"""Goals, rules, hints and shortcuts of an attempt."""

import pytest
from exercise_lab import SOLUTION, exercise, mistakes_in, states, types

from orrery.cluster.forgetting import forget_history
from orrery.kernel import SECOND, Input
from orrery.run.simulation import Simulation
from orrery.teaching.exercises.checking import prepared
from orrery.teaching.exercises.command_kinds import only_reads
from orrery.teaching.exercises.copies import copy_at
from orrery.teaching.exercises.exercise_run import BEGIN, FORGET, ExerciseRun
from orrery.teaching.exercises.shortcuts import ShortcutRefused
from orrery.teaching.exercises.side_work import due_work, take_result
from orrery.teaching.exercises.trials import outcome_of
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.reading import LessonError
from orrery.teaching.scenes.terminal import type_line


@pytest.mark.integration
def test_a_student_gets_hints_sees_the_copy_that_failed_and_passes():
    run = ExerciseRun(Simulation(3, cluster_of("small")))
    assert run.simulation.history
    list(run.prepare(exercise()))
    attempt = run.attempt
    assert states(run) == {"serves": "unmet", "survives": "waiting"}
    assert attempt.record().goals[0].found.en == "traffic.visitor.working = false"
    assert "${{" not in attempt.record().task.ko
    run.help([attempt.next_hint()], ["why"])
    assert attempt.next_hint() is None

    actions = run.simulation.actions
    for shortcut in (
        lambda: actions.fault("heal-all"), lambda: actions.fault("crash-host", host="worker-1"),
        lambda: actions.chaos(on=True, seed=1, wild=False),
        lambda: actions.apply([{"apiVersion": "orrery.dev/v1", "kind": "Image", "metadata": {"name": "a"}}]),
    ):
        with pytest.raises(ShortcutRefused):
            shortcut()

    types(run, SOLUTION.replace("=2", "=1"))
    assert states(run) == {"serves": "met", "survives": "unmet"}
    assert attempt.next_hint() == 1
    assert run.kernel.hosts["worker-1"].up and run.kernel.hosts["worker-2"].up
    found, failed = attempt.record().goals[1].found.en, attempt.goals["survives"].outcome.failed_in
    copy = ExerciseRun(Simulation(run.simulation.seed, run.simulation.config))
    tail = [Input(0, each.steps, each.time_ns, each.kind, each.payload) for each in failed.inputs]
    copy.kernel.inbox.replay([*run.kernel.inbox.inputs[: failed.shared], *tail], until_ns=failed.until_ns)
    (down,) = (name for name, host in copy.kernel.hosts.items() if not host.up)
    assert (found, copy.attempt.record().state) == (f"without {down}: 0 Pods", "copy")

    types(run, "kubectl get pods", SOLUTION)
    record = attempt.record()
    assert (record.state, record.hints_used, attempt.points) == ("passed", 2, 3)
    assert [step.action[-2:] for step in record.debrief.repair if step.action] == ["=1", "=2"]
    assert "scaled" in record.debrief.fault[0].text.en and record.debrief.fault[0].actor.en == "Somebody"
    run.simulation.actions.fault("crash-host", host="worker-1")

    # The same actions without an exercise give the same trace.
    plain = Simulation(run.simulation.seed, run.simulation.config)
    plain.kernel.inbox.handle(FORGET, lambda payload: forget_history(plain.cluster))
    inputs = list(run.kernel.inbox.inputs)
    for item in (each for each in inputs if each.kind == FORGET or not each.kind.startswith(BEGIN)):
        plain.kernel.run_until(item.time_ns)
        plain.kernel.inbox.take(item.kind, item.payload)
    assert plain.kernel.trace.digest() == run.kernel.trace.digest()


@pytest.mark.integration
def test_the_decisive_action_need_not_be_the_last_and_a_branch_before_it_is_clean():
    run = prepared(exercise(), 1)
    types(run, "kubectl create configmap a", "ssh worker-2 systemctl stop kubelet", then_s=10)
    types(run, "kubectl create configmap b", "ls", then_s=90)
    assert (run.attempt.record().setback.action.text, run.attempt.points) == ("kubectl create configmap b", 0)
    take_result(run, due_work(run)(run))
    setback = run.attempt.record().setback
    assert (setback.kind, setback.action.text) == ("rule", "ssh worker-2 systemctl stop kubelet")
    assert due_work(run) is None

    before = copy_at(run, setback.action.t_ns - 1)
    before.kernel.run_for(70 * SECOND)
    assert before.attempt.record().setback is None


@pytest.mark.integration
def test_a_goal_that_is_lost_names_the_action_and_a_broken_check_is_no_wrong_answer():
    run = prepared(exercise("apps[saved.app].running > 0", "apps[saved.app].runing > 0"), 1)
    types(run, SOLUTION)
    assert states(run) == {"serves": "met", "survives": "unknown"}
    types(run, "kubectl delete service ${{ saved.app }}", then_s=10)
    setback = run.attempt.record().setback
    assert (setback.kind, setback.text.en) == ("goal", "Requests succeed")
    assert setback.action.text.startswith("kubectl delete service")


@pytest.mark.integration
def test_the_check_finds_a_cheat_that_passes_and_a_solution_that_fails():
    swapped = exercise("--replicas=2", "--replicas=X", "--replicas=1", "--replicas=2", "--replicas=X", "--replicas=1")
    found = dict(mistakes_in(swapped, 1))
    assert found.keys() == {"solutions[0]", "cheats[0]"}
    assert "survives is unmet (without worker-" in found["solutions[0]"]


@pytest.mark.integration
def test_the_check_finds_an_exercise_that_solves_itself():
    healing = exercise(
        "  - wait: traffic.visitor.blocked", "  - wait: traffic.visitor.blocked\n  - run: " + SOLUTION
    )
    assert mistakes_in(healing, 1, "goals") == [("goals", "waiting alone solves the exercise")]


@pytest.mark.parametrize(("old", "new", "line", "words"), [
    ("needs: [serves]", "needs: [later]", 22, "list only earlier goals"),
    ("holds: 5s", "holds: soon", 21, "write a duration"),
    ("Visitors of ${{ saved.app }}", "Visitors of ${{ saved. }}", 5, "not a CEL expression"),
    ("debrief:", "debreif:", 37, "did you mean 'debrief'"),
])
def test_mistakes_in_a_file_have_their_line(old, new, line, words):
    with pytest.raises(LessonError) as error:
        exercise(old, new)
    assert error.value.mistakes[0].line == line and words in error.value.mistakes[0].text


def test_lines_that_only_read_are_no_changes():
    assert only_reads("kubectl get pods -A | grep -E 'dns|proxy' | awk '{print $1; exit}' | sed 's/a/b/';")
    changes = ("cat a | sed -i s/a/b/ c", "ssh cp-1 'ls; rm a'", "echo 'a' > /etc/hosts", "sed --in-place s/a/b/ c")
    assert not [line for line in changes if only_reads(line)]


@pytest.mark.integration
def test_a_trial_on_a_replay_lets_the_students_command_go_on():
    waits = exercise('after: [{fault: crash-host, host: "${{ saved.each }}"}]', "after: [{run: sleep 20}]")
    run = prepared(waits, 5)
    app = run.attempt.observer.saved["app"]
    type_line(run.simulation, "student", f"sleep 5; kubectl scale deployment {app} --replicas=1")
    run.kernel.run_for(SECOND)
    replayed = copy_at(run, run.kernel.now_ns, run.kernel.steps)
    assert outcome_of(replayed, waits.goals[1]).state == "met"
