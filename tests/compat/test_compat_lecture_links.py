"""Links to the steps of the released lecture open what they showed, on a server and on a page by itself."""

from difflib import get_close_matches
from pathlib import Path

import pytest

from orrery.server.classroom import position
from orrery.server.classroom.script import script_of
from orrery.server.classroom.teaching import ClassroomState, Teaching
from orrery.teaching.lessons.library import built_in
from orrery.teaching.lessons.outline import Outline, captions_of

LINES = (Path(__file__).with_name("94ab0748") / "lecture-links.txt").read_text().splitlines()
LECTURE = built_in("lecture").lesson
SECTIONS = Outline(LECTURE).all_sections
SCRIPT = script_of("lecture", LECTURE, lambda section: "")
CAPTIONS = [text.en for part in LECTURE.parts for step in part.steps for _, text in captions_of(step)]


@pytest.mark.parametrize("line", LINES, ids=lambda line: line.split()[0])
def test_a_link_opens_what_it_showed(line: str) -> None:
    """Votes are kept by the place of their step. Captions may be reworded."""
    link, place, scene, caption = (each.strip() for each in line.split("|"))
    part, number = (int(each) - 1 for each in link.split("/"))
    teaching = Teaching(id="lecture", lesson=LECTURE, alone=False, at=0)
    _, (section, step) = position.apply(ClassroomState(), position.StartLesson(teaching, part, number), 0.0)
    placed, text = [(each, text.en) for each in section.steps for _, text in captions_of(each.step)][step]
    assert (placed.place, placed.step.scene or "", teaching.caption.part) == (place, scene, part)
    assert scene or [text] == get_close_matches(caption, CAPTIONS, 1, 0.0)

    own = SCRIPT.links[part][number]
    at = SCRIPT.steps[own.at]
    found = (at.section, at.number) if own.section is None else (own.section, own.step)
    assert (own.at, SECTIONS[found[0]], found[1]) == (teaching.at, section, step)
