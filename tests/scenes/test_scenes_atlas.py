"""The atlas has the lecture's concepts under their ids, with texts in both languages and a scene each."""

import re

import pytest
from click.testing import CliRunner

from orrery.cli.application import application
from orrery.teaching.scenes import SCENES
from orrery.teaching.scenes.atlas import ATLAS, GROUPS, TOTAL, by_scene

# How many concepts the lecture names in each group.
NUMBERED = {
    "ARCH": 11, "API": 19, "ETCD": 19, "SCHED": 18, "CM": 17, "KLET": 18, "PROXY": 15, "RT": 13, "FLOW": 1, "SEC": 22,
    "RAFT": 12, "DATA": 12, "STATE": 18, "CONF": 1, "CMD": 9, "CLASS": 4,
}


def test_the_lecture_names_209_concepts() -> None:
    assert sum(NUMBERED.values()) == TOTAL == 209


def test_every_id_comes_from_the_lecture_and_is_unique() -> None:
    ids = [item.id for group in GROUPS for item in group]
    assert len(ids) == len(set(ids)) == len(ATLAS)
    for entry_id in ids:
        group, _, number = entry_id.partition("-")
        assert re.fullmatch(r"\d\d", number) and 1 <= int(number) <= NUMBERED[group], entry_id


@pytest.mark.parametrize("group", GROUPS, ids=lambda group: group[0].id.partition("-")[0])
def test_the_ids_of_a_group_have_one_prefix_and_are_sorted(group: tuple[object, ...]) -> None:
    ids = [item.id for item in group]  # type: ignore[attr-defined]
    assert ids == sorted(ids) and len({entry_id.partition("-")[0] for entry_id in ids}) == 1


@pytest.mark.parametrize("entry_id", ATLAS)
def test_an_entry_has_a_whole_sentence_and_a_scene(entry_id: str) -> None:
    item = ATLAS[entry_id]
    assert item.text.endswith((".", ")")) and item.text.korean.endswith((".", ")"))
    assert item.scene in SCENES


def test_every_entry_is_listed_under_its_scene() -> None:
    scenes = by_scene(list(ATLAS.values()))
    assert sum(map(len, scenes.values())) == len(ATLAS)
    assert "FLOW-01" in scenes["pod-creation"]


@pytest.mark.integration
def test_the_command_prints_how_many_entries_passed() -> None:
    result = CliRunner().invoke(application, ["atlas", "--only", "STATE-14", "--only", "STATE-18"])
    assert result.exit_code == 0 and result.stdout == "2/209\n"
    assert "ok      two-writers          STATE-14 STATE-18" in result.stderr


@pytest.mark.integration
def test_the_command_shows_the_duration_of_a_scene_at_page_pace() -> None:
    result = CliRunner().invoke(application, ["atlas", "--paced", "--only", "SEC-16"])
    assert result.exit_code == 0 and result.stdout == "1/209\n"
    assert re.search(r"ok +\d\d\.\d s  who-may +SEC-16", result.stderr)


def test_the_command_refuses_an_unknown_entry() -> None:
    result = CliRunner().invoke(application, ["atlas", "--only", "STATE-99"])
    assert result.exit_code == 2
    assert "there is no entry 'STATE-99'" in result.stderr
