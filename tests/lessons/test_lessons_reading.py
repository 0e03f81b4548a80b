"""A lesson's file is read as people save it, and each mistake is named with its line. A stranger's file is safe."""

import json
from pathlib import Path

import jsonschema
import pytest
import yaml
from click.testing import CliRunner

from orrery.cli.commands.lesson import command
from orrery.teaching.lessons.format import in_both
from orrery.teaching.lessons.library import BUILT_IN, EXAMPLE, FILES
from orrery.teaching.lessons.outline import Outline
from orrery.teaching.lessons.reading import EXERCISES, LessonError, load, load_built_in, read

HEAD = "format: lesson/1\ntitle: t\nparts:\n- title: p\n  minutes: 1\n  steps:\n"
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"


@pytest.mark.parametrize(("steps", "line", "words"), [
    ("  - sya: hello", 7, "did you mean 'say'"),
    ("  - say: {de: hallo}", 7, "'de' is not allowed"),
    ("  - say: Pod #1 runs", 7, "cuts this text off at"),
    ("  - say: {en: Hello, world}", 7, "put the text in quotes"),
    ("  - say: a\n    do:\n    - expect: !last.ok", 0, "put it in double quotes"),
    ("  - say: a\n    do: [{expect: a[0] == 1}]", 0, "put it in double quotes"),
    ("  - say: a\n    \u00a0\u00a0notes: n", 8, "non-breaking"),
    ("  - scene: job\n    notes: [a]", 8, "one entry for each of the step's captions"),
    ("  - say: a\n  - {say: b, detour: d}", 8, "add 'start' to this step"),
    ("  - {scene: job, detour: d}", 6, "only of detours"),
    ("  - say: a\n  - {say: b, detour: d, start: {}}\n  - say: c\n"
     "    table: {title: t, rows: [title: r], columns: [{title: c, check: 'true'}]}", 9, "a question or a table"),
    ("  - notes: n", 7, "needs a caption in 'say'"),
    ("  - say: a\n    do: [wait: 30]", 8, "such as 500ms"),
    ("  - say: yes", 7, "put it in quotes"),
    ("  - {say: a, scene: job}", 7, "exactly one of these keys: scene, say"),
    ("  - scene: worker-crsh", 7, "did you mean 'worker-crash'"),
    ("  - scene: job\n    captions: [40]", 8, "captions are numbered 1 to"),
    ("  - scene: job\n    do: []", 8, "'do' is not allowed"),
    ("  - say: a\n    show: overveiw", 8, "did you mean 'overview'"),
    ("  - say: a\n    do:\n    - wait: apps.web.ready =", 9, "not a CEL expression"),
    ("  - say: a\n    do:\n    - wait: 2h", 9, "up to 30m"),
    ("  - say: a\n    do:\n    - wait: 5 minutes", 9, "such as 500ms"),
    ("  - say: a\n    do:\n    - run: echo ${{ 1 + }}", 9, "not a CEL expression"),
    ("  - say: a\n    do:\n    - fault: crash-host", 9, "needs host"),
    ("  - say: a\n    do:\n    - {run: ls, mayfail: true}", 9, "did you mean 'mayFail'"),
    ("  - say: a\n    do:\n    - apply: {kind: Pod}", 9, "apiVersion, kind and metadata.name"),
    ("  - say: a\n    do:\n    - apply: pod.yaml", 9, "cannot read other files"),
    ("  - say: a\n    start: {cluster: {workers: 21}}", 8, "at most 20 workers"),
    ("  - say: a\n    start: {cluster: {scheduler: {plugins: [{file: /etc/hostname}]}}}", 8, "in this cluster"),
    ("  - say: a\n    question: {ask: q, options: [{text: a, right: 'true'}]}", 8, "at least 2"),
    ("  - say: &a " + "x" * 3000 + "\n    subjects: [" + "*a, " * 400 + "]", 7, "larger than 1 MiB"),
], ids=lambda value: str(value)[:30])
def test_a_mistake_is_named_with_its_line(steps: str, line: int, words: str) -> None:
    with pytest.raises(LessonError) as raised:
        read(HEAD + steps + "\n")
    assert raised.value.mistakes[0].line == line and words in raised.value.mistakes[0].text, raised.value.mistakes


@pytest.mark.parametrize("text", ["", "[]", POD, HEAD.replace("/1", "/2")])
def test_other_files_are_no_lessons(text: str) -> None:
    with pytest.raises(LessonError, match="format: lesson/1"):
        read(text)


def test_only_files_in_the_lessons_folder_are_read(tmp_path: Path) -> None:
    folder = tmp_path / "lesson"
    folder.mkdir()
    for path in (tmp_path / "outside.yaml", folder / "inside.yaml"):
        path.write_text(POD)
    (folder / "link.yaml").symlink_to(tmp_path / "outside.yaml")
    text = HEAD + "  - {say: a, do: [apply: '%s']}\n"
    assert read(text % "inside.yaml", folder).lesson.parts[0].steps[0].do[0].apply == [yaml.safe_load(POD)]
    for name in ("../outside.yaml", "link.yaml", tmp_path / "outside.yaml", ".", "none.yaml"):
        with pytest.raises(LessonError, match="no such file in the lesson's folder"):
            read(text % name, folder)


@pytest.mark.parametrize("path", sorted([*FILES.glob("*.yaml"), *EXERCISES.glob("*.yaml")]), ids=lambda path: path.stem)
def test_a_built_in_lesson_passes_the_checks_that_are_skipped_when_it_is_loaded(path: Path) -> None:
    assert load(path) == load_built_in(path)


def test_the_command_looks_for_mistakes_in_a_built_in_lesson_too(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("orrery.teaching.lessons.reading._mistakes", lambda lesson: [("title", "a planted mistake")])
    assert "a planted mistake" in CliRunner().invoke(command, ["check", "raft", "--seeds", "0"]).output


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_from_windows_is_read_like_a_clean_one(tmp_path: Path, encoding: str) -> None:
    (tmp_path / "a.yaml").write_bytes(EXAMPLE.read_text().replace("\n", "\r\n").encode(encoding))
    assert load(tmp_path / "a.yaml") == load(EXAMPLE)


def test_a_lesson_and_the_files_that_it_names_may_be_in_cp949(tmp_path: Path) -> None:
    files = {
        "a.yaml": HEAD + "  - {say: 똠얌꿍, start: {cluster: c.yaml}, do: [apply: o.yaml]}\n  - exercise: e.yaml\n",
        "c.yaml": "# 클러스터\napiVersion: orrery.dev/v1\nkind: Cluster\n",
        "o.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: 설정}}",
        "e.yaml": "{id: a, title: 실습, task: 고치세요, goals: [{id: a, text: 목표, check: 'true'}]}",
    }
    lessons = []
    for encoding in ("utf-8", "cp949"):
        for name, text in files.items():
            (tmp_path / name).write_text(text, encoding)
        lessons.append(load(tmp_path / "a.yaml"))
    assert lessons[0] == lessons[1]


def test_a_text_with_one_language_is_shown_in_both_and_stays_as_it_is() -> None:
    (caption,) = Outline(read(HEAD + "  - say: {ko: '<b>{x}</b> ${{ 1 }}'}\n").lesson).captions
    assert caption.text == in_both("<b>{x}</b> ${{ 1 }}")


def test_a_new_lesson_and_the_built_in_ones_match_the_schema(tmp_path: Path) -> None:
    file = tmp_path / "mine.yaml"
    assert CliRunner().invoke(command, ["new", str(file)]).exit_code == 0
    schema = json.loads((tmp_path / "lesson.schema.json").read_text())
    for path in (file, *(FILES / f"{name}.yaml" for name in BUILT_IN)):
        jsonschema.validate(yaml.safe_load(path.read_text()), schema)
    assert "already exists" in CliRunner().invoke(command, ["new", str(file)]).output
    assert "is well formed" in CliRunner().invoke(command, ["check", str(file), "--seeds", "0"]).output
