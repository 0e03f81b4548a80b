"""A hand-in keeps its grade in a release that generates other names, or is said to be unchecked."""

import time

import pytest
from exercise_lab import types
from other_release import add_a_random_draw, without_references
from terminal_client import TerminalClient

from orrery.kernel import MILLISECOND, SECOND
from orrery.machinery.resources import PODS, SERVICES
from orrery.teaching.exercises.checking import prepared
from orrery.teaching.exercises.grading import grade
from orrery.teaching.exercises.hand_in import handed_attempt
from orrery.teaching.exercises.library import built_in_exercise
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

TEXT = """
format: exercise/1
id: marks
title: Mark a Pod
task: Label the Pod on worker-2.
start:
  cluster: small
  do:
    - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
    - wait: apps.web.ready == 2
goals:
  - {id: any, text: A Pod is marked, check: "apps.web.pods.exists(p, 'mark' in objects['pods/' + p].metadata.labels)"}
  - id: right
    text: That on worker-2 is marked
    points: 2
    check: >-
      apps.web.pods.exists(p, 'mark' in objects['pods/' + p].metadata.labels
      && objects['pods/' + p].spec.nodeName == 'worker-2')
solutions: [[run: kubectl label pods --all mark=x]]
"""
ADDRESSED = """
format: exercise/1
id: address
title: Note an address
task: Put the address of the Service db into the ConfigMap notes.
start:
  cluster: small
  do: [run: kubectl create service clusterip db --tcp=80]
goals:
  - id: noted
    text: It is noted
    check: objects['configmaps/notes'].data.db == objects['services/db'].spec.clusterIP
solutions: [[run: "true"]]
"""


def exercise(text=TEXT):
    return next(iter(read(text).lesson.exercises.values()))


def attempt(node):
    run = prepared(exercise(), 3)
    web = {each.document["spec"]["nodeName"]: each.name for each in run.simulation.projections.objects.all_of(PODS)
           if each.name.startswith("web-")}
    types(run, f"kubectl describe pod {web['worker-1']}", f"kubectl label pod {web[node]} mark=x", then_s=2)
    return handed_attempt(run), web[node]


@pytest.fixture(scope="module")
def right():
    return attempt("worker-2")


def graded(handed, text=TEXT):
    return grade(exercise(text), handed, time.process_time)


def test_the_same_pod_is_found_under_another_name(right, monkeypatch):
    wrong, _ = attempt("worker-1")
    add_a_random_draw(monkeypatch)
    assert [(each.goals, each.doubt) for each in map(graded, (right[0], wrong))] == [((1, 2), ""), ((1, 0), "")]


def test_a_name_that_may_mean_two_pods_leaves_open_only_what_depends_on_it(right, monkeypatch):
    handed, name = without_references(right[0]), right[1]
    assert graded(handed).goals == (1, 2)
    add_a_random_draw(monkeypatch)
    found = graded(handed)
    assert found.goals == (1, None) and f"line 2, 'kubectl label pod {name} mark=x'" in found.doubt


@pytest.mark.parametrize("form", [lambda handed: handed, without_references])
def test_a_replay_that_leaves_what_the_student_saw_is_no_zero(right, form):
    found = graded(form(right[0]), TEXT.replace("deployment web", "deployment www").replace("apps.web", "apps.www"))
    assert found.goals == (None, None) and f"nothing in the replay matches {right[1]} in line 2" in found.doubt


def test_the_hand_in_of_a_solved_exercise_does_not_depend_on_the_pace():
    def solved(slice_ns):
        run = prepared(built_in_exercise("run-this-pod"), 3)
        TerminalClient(run.simulation).run("kubectl set image pods --all '*=nginx:1.27'")
        for _ in range(20 * SECOND // slice_ns):
            run.kernel.run_for(slice_ns)
        assert run.attempt.passed_at is not None
        return handed_attempt(run)

    assert solved(20 * SECOND) == solved(40 * MILLISECOND)


def test_a_claim_earns_nothing():
    run = prepared(exercise(), 3)
    terminal = TerminalClient(run.simulation)
    for line in ("kubectl label pod absent mark=x", "true"):
        terminal.run(line)
    honest = handed_attempt(run)
    assert graded(honest).goals == graded(without_references(honest)).goals == (0, 0)
    found = graded(honest.model_copy(update={"met": ("right", "unknown")}))
    assert found.goals == (0, None) and "fails in the replay is line 1, 'kubectl label pod absent" in found.doubt


def test_a_typed_address_is_followed_unless_it_may_have_been_wrong(monkeypatch):
    def noted(change):
        run = prepared(exercise(ADDRESSED), 3)
        [db] = (each.document for each in run.simulation.projections.objects.all_of(SERVICES) if each.name == "db")
        types(run, f"kubectl create configmap notes --from-literal=db={change(db['spec']['clusterIP'])}", then_s=2)
        return without_references(handed_attempt(run))

    right, wrong = noted(str), graded(noted(lambda address: "10.96.0.77"), ADDRESSED)
    assert wrong.goals == (None,) and "10.96.0.77 in line 1" in wrong.doubt
    add_a_random_draw(monkeypatch)
    assert graded(right, ADDRESSED).goals == (1,)


def test_a_typed_uid_that_cannot_be_followed_is_no_zero(monkeypatch):
    uid = "objects['pods/' + apps.web.pods[0]].metadata.uid"
    text = TEXT.replace("goals:", f"""goals:
  - {{id: noted, text: It is noted, check: "objects['configmaps/notes'].data.a == {uid}"}}""")
    run = prepared(exercise(text), 3)
    types(run, f"kubectl create configmap notes --from-literal=a={run.attempt.observer.value(uid)}", then_s=2.1)
    handed = without_references(handed_attempt(run))
    assert graded(handed, text).goals == (1, 0, 0)
    add_a_random_draw(monkeypatch)
    found = graded(handed, text)
    assert found.goals[0] is None and "in line 1, 'kubectl create configmap notes" in found.doubt


@pytest.mark.parametrize(("line", "is_doubted"), [
    ("ping -c1 10.244.77.7 > /root/a", True), ("kubectl delete pods -l pod-template-hash=7d9f8c6b5", True),
    ("curl worker-1:31999 > /root/a", True), ("crictl stop 0a1b2c3d4e5f6", True),
    ("echo 10.244.77.0/24 8.8.8.8 123456 https YWJj+4ctwx/Z > /root/a", False),
    ("kubectl create service nodeport a --tcp=80 --node-port=31999", False),
    ("kubectl get pods -l pod-template-hash=7d9f8c6b5", False),
])
def test_what_only_the_students_run_may_have_had_leaves_the_goals_open(line, is_doubted):
    run = prepared(exercise(), 3)
    TerminalClient(run.simulation).run(line)
    assert graded(without_references(handed_attempt(run))).goals == ((None, None) if is_doubted else (0, 0))


def test_an_input_is_taken_although_its_words_cannot_be_described(monkeypatch):
    run = prepared(exercise(), 3)
    monkeypatch.setattr("orrery.run.generated.references.generated_words", lambda payload: 1 / 0)
    assert TerminalClient(run.simulation).run("echo hello") == "hello\n"
