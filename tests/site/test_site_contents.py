"""What a site publishes of a lecturer's files, and what a rebuild removes. Pyodide and the page are left out here."""

import json
from pathlib import Path

import pytest

from orrery.cli.application import run as orrery
from orrery.server.classroom.library import LessonLibrary, id_of
from orrery.site.browser.settings import SiteSettings
from orrery.site.build import building
from orrery.teaching.lessons.reading import read

pytestmark = [pytest.mark.integration, pytest.mark.usefixtures("without_programs")]

LESSON = """\
format: lesson/1
title: WEEK-THREE
parts:
- title: Labels
  minutes: 5
  steps:
  - notes: PRIVATE-NOTE
    explanation: FOR-STUDENTS
    exercise:
      id: label
      title: Label
      task: Label cp-1.
      start: {cluster: small}
      goals: [{id: has, text: It has the label, check: "'done' in objects['nodes/cp-1'].metadata.labels"}]
      hints: [{text: A-HINT}]
      solutions: [[{run: kubectl label node cp-1 done=PRIVATE-SOLUTION}]]
      cheats: [[{run: kubectl annotate node cp-1 done=PRIVATE-CHEAT}]]
"""


@pytest.fixture
def without_programs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / building.OF_THE_PAGE).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / building.OF_THE_PAGE).touch()
    for name, replacement in {
        "check_programs": lambda: None, "static_folder": lambda: tmp_path,
        "bundle": lambda _: {"stills": {"en": "", "ko": ""}},
        "opening": lambda *_, **__: b"{}", "manual_files": dict, "_page_files": lambda *_: {building.LICENCES: b""},
        "worker_files": lambda settings, _: {"start.json": json.dumps({"settings": settings.text()}).encode()},
    }.items():
        monkeypatch.setattr(building, name, replacement)
    # Stands for a recording that would hold all that its lesson has.
    monkeypatch.setattr("orrery.cli.preparation.prepare", lambda lessons, _: [
        (id_of(each), {"0": each.model_dump_json().encode()}) for each in lessons
    ])


def build(folder: Path, *lessons: str) -> int:
    paths = [folder.with_name(f"lesson-{at}.yaml") for at in range(len(lessons))]
    for path, text in zip(paths, lessons, strict=True):
        path.write_text(text)
    return orrery(["site", str(folder), "--prepare", "none", *(f"--lesson={path}" for path in paths)])


def contents(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def text_of(folder: Path) -> str:
    return b"".join(contents(folder).values()).decode()


def test_an_exam_is_refused(tmp_path, capsys):
    assert build(tmp_path / "course", LESSON, f"{LESSON}exam: true\n") == 2
    assert "lesson-1.yaml is an exam" in capsys.readouterr().err and not (tmp_path / "course").exists()


def test_solutions_cheats_and_notes_are_left_out_and_the_lesson_keeps_its_id(tmp_path):
    assert build(folder := tmp_path / "course", LESSON) == 0
    assert "PRIVATE" not in text_of(folder) and "A-HINT" in text_of(folder) and "FOR-STUDENTS" in text_of(folder)
    (start,), name = folder.glob("*/start.json"), id_of(read(LESSON).lesson)
    settings = SiteSettings.model_validate_json(json.loads(start.read_text())["settings"])
    assert [*LessonLibrary(settings.lessons, settings.ids).own()] == [name]
    assert (start.parent / f"api/lesson/script/{name}.json").exists()


def test_a_rebuild_keeps_the_earlier_version_unless_it_withdraws_something(tmp_path):
    folder, other = tmp_path / "course", LESSON.replace("WEEK-THREE", "WEEK-FOUR")
    (mine := folder / "files-0123456789ab").mkdir(parents=True)
    assert build(folder, LESSON) == build(folder, LESSON, other) == 0 and len([*folder.glob("*/start.json")]) == 2
    assert build(folder, other) == 0 and len([*folder.glob("*/start.json")]) == 1
    assert "WEEK-THREE" not in text_of(folder) and "WEEK-FOUR" in text_of(folder) and mine.exists()


def test_a_rebuild_removes_a_version_that_has_the_solutions(tmp_path):
    assert build(folder := tmp_path / "course", LESSON) == 0
    (start,) = folder.glob("*/start.json")
    settings = SiteSettings.model_validate_json(json.loads(start.read_text())["settings"])
    start.write_text(json.dumps({"settings": settings.model_copy(update={"lessons": (read(LESSON).lesson,)}).text()}))
    assert "PRIVATE-SOLUTION" in text_of(folder)
    assert build(folder, LESSON, LESSON.replace("WEEK-THREE", "WEEK-FOUR")) == 0 and "PRIVATE" not in text_of(folder)


def test_a_build_that_fails_leaves_the_site_as_it_was(tmp_path, monkeypatch):
    assert build(folder := tmp_path / "course") == 0
    before, move = contents(folder), building.move

    def fill_the_disk(draft: Path, path: Path) -> None:
        if path == folder / building.INDEX:
            raise OSError(28, "No space left on device")
        move(draft, path)

    monkeypatch.setattr(building, "move", fill_the_disk)
    assert build(folder, LESSON) != 0 and contents(folder) == before


@pytest.mark.parametrize("name", [building.INDEX, building.SERVICE_WORKER, building.LICENCES])
def test_a_file_of_another_kind_is_not_replaced(tmp_path, capsys, name):
    (folder := tmp_path / "course").mkdir()
    (folder / name).write_text("mine")
    assert build(folder) == 2 and name in capsys.readouterr().err and contents(folder) == {folder / name: b"mine"}
