"""Files that people drop on the page, as their programs have saved them."""

import json
from pathlib import Path

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

TITLE = "똠얌꿍 가게"  # its first syllable is in CP949, but not in EUC-KR
LESSON = f"format: lesson/1\r\ntitle: {TITLE}\r\nparts: [{{title: 시작, minutes: 1, steps: [say: 안녕하세요]}}]\r\n"


@pytest.mark.on_site  # the worker loads the library and the codec only now
def test_a_lesson_in_cp949_can_be_dropped(stage: Stage) -> None:
    stage.open()
    data = stage.page.evaluate_handle("""bytes => {
        const data = new DataTransfer();
        data.items.add(new File([new Uint8Array(bytes)], 'lesson.yaml'));
        return data;
    }""", list(LESSON.encode("cp949")))
    stage.page.locator("body").dispatch_event("drop", {"dataTransfer": data})
    stage.expect(lambda: TITLE in stage.page.locator("body").inner_text(), "the lesson is listed by its title")


def test_a_site_starts_without_the_library_for_encodings(site_folder: Path) -> None:
    (file,) = site_folder.rglob("start.json")
    start = json.loads(file.read_text("utf-8"))
    packs = [pack for pack, modules in json.loads(start["contents"]).items() if "charset_normalizer" in str(modules)]
    assert packs and set(packs) <= set(start["later"])
    assert "charset_normalizer" not in str(start["native"])
    assert "## charset-normalizer" in (site_folder / "licences.txt").read_text("utf-8")
