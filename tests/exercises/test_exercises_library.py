"""The exercises that come with Orrery."""

import re
from collections import Counter

import pytest
from exercise_lab import mistakes_in
from pydantic import BaseModel
from terminal_client import TerminalClient

from orrery.run.simulation import Simulation
from orrery.teaching.exercises.checking import play, prepared
from orrery.teaching.exercises.exercise_run import ExerciseRun
from orrery.teaching.exercises.library import built_in_exercise, built_in_exercises, exercise_names
from orrery.teaching.exercises.variants import checked_seeds, seed_unlike, values_of
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.format import Translations
from orrery.teaching.lessons.library import built_in_exams

CKA = {"troubleshooting": 30, "architecture": 25, "networking": 20, "workloads": 15, "storage": 10}  # per cent
TEXTS = ("title", "task", "text", "expected", "found", "debrief", "say")
each_exercise = pytest.mark.parametrize("name", exercise_names())


def texts_of(model):
    for key in type(model).model_fields:
        value = getattr(model, key)
        if key in TEXTS:
            yield key, value
        elif key in ("goals", "never", "hints", "worked"):
            yield from (text for each in value if isinstance(each, BaseModel) for text in texts_of(each))


@pytest.mark.integration
def test_they_are_weighted_like_the_exam():
    topics = Counter(each.topic for each in built_in_exercises())
    assert topics.total() >= 24
    assert {topic: abs(100 * topics[topic] / topics.total() - share) <= 6 for topic, share in CKA.items()} == (
        dict.fromkeys(CKA, True)
    ), topics


@each_exercise
def test_it_is_complete_in_both_languages(name):
    exercise = built_in_exercise(name)
    assert exercise.id == name and exercise.vary and exercise.solutions and exercise.cheats and len(exercise.hints) >= 2
    assert any(part.run for part in exercise.worked) and (exercise.level > 1 or "pictures" in exercise.allow)
    for key, text in texts_of(exercise):
        is_only_values = key in ("found", "expected") and text is not None
        assert is_only_values or (isinstance(text, Translations) and text.en and re.search("[가-힣]", text.ko)), key


def variants_of(name):
    return range(1, max(map(len, built_in_exercise(name).variants.values()), default=1) + 1)


@pytest.mark.integration
@pytest.mark.parametrize(
    ("name", "variant"),
    [(name, variant) for name in exercise_names() for variant in variants_of(name)],
)
def test_solutions_pass_and_waiting_and_cheats_fail(name, variant):
    exercise = built_in_exercise(name)
    assert mistakes_in(exercise, checked_seeds(exercise, range(1, variant + 1))[-1]) == []


def test_the_practice_exam_fits_its_time():
    exam = built_in_exams()["exam"]
    assert sum(each.minutes for each in exam.exercises.values()) <= sum(part.minutes for part in exam.parts) == 120
    assert {each.topic for each in exam.exercises.values()} == CKA.keys() and exam.pass_mark == 66


@each_exercise
def test_another_variant_differs_in_every_value_and_a_first_attempt_has_the_first_fault(name):
    exercise = built_in_exercise(name)
    for seed in (1, 2**31 - 1):
        first, other = values_of(exercise, seed), values_of(exercise, seed_unlike(exercise, [seed]))
        assert [key for key in first if first[key] == other[key]] == []
        assert all(first[key] == values[0] for key, values in exercise.variants.items())


@pytest.mark.integration
def test_a_debrief_leaves_out_the_start_of_the_cluster():
    exercise = built_in_exercise("network-policy")
    run = ExerciseRun(Simulation(3, cluster_of(exercise.start.cluster)))
    assert run.simulation.history is not None and list(run.prepare(exercise))
    play(run, exercise.solutions[0], "solution", exercise.within_ns)
    story = run.attempt.record().debrief.model_dump_json(include={"fault"})
    assert "stored NetworkPolicy" in story and "coredns" not in story


@pytest.mark.integration
def test_a_restore_that_leaves_caches_behind_starts_no_storm_of_requests():
    run = prepared(built_in_exercise("etcd-restore"), 2)
    terminal, steps = TerminalClient(run.simulation), run.kernel.steps
    terminal.run("etcdutl snapshot restore /opt/*.db --data-dir /var/lib/new")
    terminal.run("sed -i 's#path: /var/lib/etcd#path: /var/lib/new#' /etc/kubernetes/manifests/etcd.yaml")
    terminal.wait(20)
    assert "restored" in run.attempt.earned and run.kernel.steps - steps < 30_000
