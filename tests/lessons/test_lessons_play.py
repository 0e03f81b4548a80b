"""The built-in lessons are played without a browser, with the branches of their options and tables."""

import pickle
from functools import cache
from pathlib import Path

import pytest
from apart import apart
from click.testing import CliRunner
from korean_terms import OTHER_WORDS

from orrery.cli.commands.lesson import command
from orrery.cluster import default_config
from orrery.records.scenes import SceneProgress
from orrery.run.simulation import Simulation
from orrery.teaching.lessons import checking, class_concepts
from orrery.teaching.lessons.format import Prediction
from orrery.teaching.lessons.guessing import AnsweredQuestion, guessing_warnings
from orrery.teaching.lessons.library import BUILT_IN, EXAMPLE, FILES, built_in
from orrery.teaching.lessons.outline import Outline
from orrery.teaching.lessons.reading import load, read
from orrery.teaching.scenes.atlas import SEED

LESSONS = {name: built_in(name) for name in BUILT_IN} | {"example": load(EXAMPLE)}
TRIALS = {f"{name}-{at}": (name, trial) for name, file in LESSONS.items()
          for at, trial in enumerate(checking.trials(file.lesson))}
# What the tables of the lecture must find, by row. A t held only for some time.
TABLES = [
    ("API server", "YY..."), ("etcd", "YY..."), ("Scheduler", "YYY.."), ("Controller manager", "YYYY."),
    ("kubelet", "YtY.."), ("API server", "YYY"), ("etcd", "Y.Y"), ("Scheduler", "..Y"), ("Controller manager", "..Y"),
]
RIGHT_LETTERS = {"lecture": "CBAABCACBA", "raft": "AABCBA", "scheduling": "ABBABA", "example": "B"}


def answers_of(name: str) -> dict[str, AnsweredQuestion]:
    asked = [each.placed for each in Outline(LESSONS[name].lesson).captions if each.kind == "question"]
    return {
        each.place: AnsweredQuestion(each.step.question, "ABCD".index(letter))
        for each, letter in zip(asked, RIGHT_LETTERS[name], strict=True)
    }


@cache
def booted(seed: int) -> Simulation:
    return Simulation(seed, default_config())


@pytest.mark.integration
@pytest.mark.parametrize("key", TRIALS)
def test_a_section_or_branch_plays_and_gives_one_answer(key: str) -> None:
    seed = SEED
    (name, trial), usual = TRIALS[key], booted(seed)

    def play() -> None:
        run = usual if trial.section.config() == usual.config else None
        progress = checking.play(pickle.loads(pickle.dumps(trial)), seed, run).progress
        assert [LESSONS[name].mistake(*each).sentence for each in checking.mistakes_of(trial, {seed: progress})] == []
        for place, answer in answers_of(name).items():
            assert place not in progress.results or progress.results[place].index(True) == answer.right, place
        if cells := cells_of(progress):
            assert (trial.section.title.en, cells) in TABLES

    apart(play)


def cells_of(progress: SceneProgress) -> str:
    return "".join(
        "Y" if found[0] else ".t"[place in progress.lasted_s]
        for place, found in progress.results.items() if ".columns" in place
    )


@pytest.mark.integration
def test_without_kubelets_the_lectures_service_answers_until_the_nodes_are_not_ready() -> None:
    [trial] = [each for name, each in TRIALS.values() if (name, each.section.title.en) == ("lecture", "kubelet")]

    def play() -> None:
        progress = checking.play(trial, 1, booted(1)).progress
        assert cells_of(progress) == "YtY.." and 40 <= sum(progress.lasted_s.values()) <= 60

    apart(play)


TABLE = """\
format: lesson/1
title: t
parts:
- title: p
  minutes: 1
  steps:
  - start:
      cluster: small
      do:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: a, labels: {app: a}}
          spec:
            nodeName: worker-1
            tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 100}]
            containers: [{name: a, image: "nginx:1.27"}]
      - wait: apps.a.ready == 1
    say: s
    table:
      title: t
      settle: SETTLE
      rows: [{title: r, do: [{fault: crash-host, host: worker-1}]}]
      columns:
      - {title: never, check: apps.a.running == 1}
      - {title: until NotReady, check: "nodes['worker-1'].ready"}
      - {title: until the eviction, check: size(apps.a.pods) == 1}
      - {title: always, check: "nodes['worker-2'].ready"}
      - {title: once, do: [{fault: crash-host, host: worker-2}], check: "true"}
"""


@pytest.mark.integration
@pytest.mark.parametrize(("settle", "cells", "seconds"), [("true", ".ttYY", [50, 150]), ("false", ".YYYY", [])])
def test_a_row_that_settles_waits_for_timers_and_measures_how_long_columns_held(
    settle: str, cells: str, seconds: list[int]
) -> None:
    _, row = checking.trials(read(TABLE.replace("SETTLE", settle)).lesson)
    progress = checking.play(row, 1).progress
    assert cells_of(progress) == cells and list(progress.lasted_s.values()) == pytest.approx(seconds, abs=10)


def test_the_lecture_has_its_timetable_its_discussion_its_keywords_and_both_languages() -> None:
    lecture = built_in("lecture").lesson
    assert class_concepts.failures(lecture, []) == dict.fromkeys(class_concepts.IDS, "")
    short = lecture.model_copy(update={"title": "English only", "parts": lecture.parts[:-1]})
    assert all(class_concepts.failures(short, []).values())


def test_there_are_enough_questions_and_all_texts_have_both_languages() -> None:
    counts = [sum(each.kind == "question" for each in Outline(built_in(name).lesson).captions) for name in BUILT_IN]
    assert counts[0] >= 8 and sum(counts) >= 20
    for name in BUILT_IN:
        assert list(class_concepts.untranslated(built_in(name).lesson)) == []
        text = (FILES / f"{name}.yaml").read_text()
        assert [other for other, _ in OTHER_WORDS if other in text.replace(f"({other})", "")] == []


def test_the_lecture_gives_each_term_of_the_korean_documentation_once_beside_its_own() -> None:
    text = built_in("lecture").lesson.model_dump_json()
    terms = {
        "Kubernetes": "쿠버네티스", "권한 부여": "인가", "승인 제어": "어드미션 컨트롤", "제어 루프": "컨트롤 루프",
        "원하는 상태": "의도한 상태", "점수 매기기": "스코어링", "토폴로지 분산": "토폴로지 분배",
    }
    assert [own for own, documented in terms.items() if text.count(f"{own}({documented})") != 1] == []


@pytest.mark.parametrize("name", BUILT_IN)
def test_the_answers_of_a_built_in_lesson_cannot_be_guessed(name: str) -> None:
    assert list(guessing_warnings(list(answers_of(name).values()))) == []


@pytest.mark.parametrize(("questions", "warned"), [
    ("aB abC abcD aB", ["the last option is right in 4 of 4"]),
    ("Ab Abc Ab aB", ["the first option is right in 3 of 4"]),
    ("aBc aBc aB Ab", ["the second option is right in 3 of 4"]),
    ("Lb aL Lbc abL", ["the longest option is right in 4 of 4"]),
    ("Lb Lb Lb Lb", ["the first option is right in 4 of 4", "the longest option is right in 4 of 4"]),
    ("aB aB aB", []),
    ("aB aB aB aB Ab Ab", []),
])
def test_a_position_or_the_longest_option_that_is_usually_right_gets_a_warning(
    questions: str, warned: list[str]
) -> None:
    """A word is a question, and its capital the right option. L is the longest, in Korean only."""
    answers = [
        AnsweredQuestion(Prediction.model_validate({"ask": "q", "options": [
            {"text": {"en": letter, "ko": "가" * (1 + (letter == "L"))}, "right": "true"} for letter in word
        ]}), [letter.isupper() for letter in word].index(True))
        for word in questions.split()
    ]
    assert [each.partition(" questions")[0] for each in guessing_warnings(answers)] == warned


@pytest.mark.integration
def test_a_check_with_a_warning_succeeds(tmp_path: Path) -> None:
    question = "question: {ask: q, options: [{text: a, right: 'false', why: w}, {text: b, right: 'true'}]}"
    steps = ", ".join([f"{{say: s, start: {{cluster: small}}, {question}}}", *[f"{{say: s, {question}}}"] * 3])
    file = tmp_path / "mine.yaml"
    file.write_text(f"{{format: lesson/1, title: t, parts: [{{title: p, minutes: 9, steps: [{steps}]}}]}}")
    result = CliRunner().invoke(command, ["check", str(file), "--seeds", "1"], standalone_mode=False)
    assert result.return_value == 0 and "No mistakes" in result.output
    assert f"{file}: warning: the last option is right in 4 of 4 questions" in result.output


@pytest.mark.integration
def test_a_check_finds_answers_that_depend_on_the_seed_and_other_mistakes_with_their_lines() -> None:
    file = read("""\
format: lesson/1
title: t
parts:
- title: p
  minutes: 1
  steps:
  - say: a
    question:
      ask: q
      options: [{text: a, right: "SEED", why: w}, {text: b, right: "!(SEED)", why: w}]
  - say: b
    question: {ask: q, options: [{text: a, right: "true"}, {text: b, right: "true"}]}
  - say: c
    question:
      ask: q
      options:
      - {text: a, right: "true"}
      - {text: b, right: "false"}
  - start: {}
    say: d
    do:
    - run: kubectl get pod nothing
""".replace("SEED", f"objects['namespaces/default'].metadata.uid == '{_uid(booted(1))}'"))
    results = [[checking.play(trial, seed) for seed in (1, 2)] for trial in checking.trials(file.lesson)]
    report = checking.report(file.lesson, (1, 2), results)
    found = dict(file.mistake(*each) for each in report.mistakes)
    assert list(found) == [7, 11, 18, 22]
    assert "seed 1: A; seed 2: B" in found[7] and "A and B" in found[11] and "'why'" in found[18]
    assert 'pods "nothing" not found' in found[22] and report.seconds[0] > 3 * checking.VOTE_S


def _uid(run: Simulation) -> str:
    return next(each.document["metadata"]["uid"] for each in run.projections.objects.by_key.values()
                if (each.resource.kind, each.name) == ("Namespace", "default"))


@pytest.mark.integration
def test_a_lesson_adds_and_removes_workers(tmp_path: Path) -> None:
    (tmp_path / "lesson.yaml").write_text("""
format: lesson/1
title: Workers
parts:
  - title: Replace one
    steps:
      - do:
          - addWorker: {}
          - wait: nodes['worker-5'].ready
          - removeWorker: worker-1
          - wait: "!('worker-1' in nodes)"
        say: A new worker has replaced the first one.
""")
    result = CliRunner().invoke(command, ["check", str(tmp_path / "lesson.yaml"), "--seeds", "1"])
    assert result.exit_code == 0, result.output
