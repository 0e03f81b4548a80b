"""The sequence diagram shows a story by role, or all messages with their causes. It follows the past, and exports."""

import re
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

SOLO = "apiVersion: v1\nkind: Pod\nmetadata: {name: solo}\nspec:\n  containers: [{name: c, image: 'nginx:1.27'}]\n"


def _rows(stage: Stage) -> int:
    return int(stage.part("sequence-rows").get_attribute("data-count") or 0)


def _reached(stage: Stage) -> int:
    count: int = stage.part("sequence-sixteen").locator("button.done").count()
    return count


def _current_step(stage: Stage) -> list[str]:
    titles: list[str] = stage.page.locator("[aria-current=step] [data-testid=outline-title]").all_inner_texts()
    return titles


def _export(stage: Stage, kind: str) -> str:
    stage.part("sequence-export").click()
    with stage.page.expect_download() as download:
        stage.part(f"export-{kind}").click()
    return Path(download.value.path()).read_text(encoding="utf-8")


def test_the_lectures_sixteen_messages_are_shown_live_and_exported(stage: Stage) -> None:
    stage.open()
    stage.go("sequence")
    stage.server.real_time()
    _, reply = stage.server.post("/api/apply", {"text": SOLO})
    stage.advance_until("the story has ended", lambda: _current_step(stage) == ["Running"])
    stage.pause()
    _follow_the_story(stage)
    stage.part("sequence-all").click()
    stage.wait("all sixteen have happened", lambda: _reached(stage) == 16)
    stage.expect(
        lambda: stage.part("sequence-view").get_attribute("data-flow") == str(reply["flow"]), "the flow in focus"
    )
    _, told = stage.server.get(f"/api/sequence/{reply['flow']}")
    event = {step["number"]: step["event"] for step in told["pods"][0]["steps"]}
    _follow_sideways(stage, told)
    _choose(stage, told, event)
    _look_back(stage, told, event)
    _take_away(stage, told)
    _open_links(stage, reply["flow"], event[9])


def _follow_the_story(stage: Stage) -> None:
    """The lecture's lanes and messages are grouped by step, and later ones disappear when somebody steps back."""
    rows, lanes = stage.part("outline-row"), stage.part("outline-lane")
    stage.wait("the lecture's messages are shown", lambda: rows.count() == 16)
    roles = ["kubectl", "API server", "etcd", "Scheduler", "kubelet", "Container runtime"]
    stage.expect(lambda: lanes.all_inner_texts() == roles)
    assert stage.violations("[data-testid=sequence-view]") == []
    assert "Note over p1,p6: 4. Bind\n    p4->>p2: Bind Pod to node\n" in _export(stage, "mermaid")
    stage.part("outline-title").nth(2).click()
    stage.wait("the third step is held", lambda: _current_step(stage) == ["Score"])
    stage.expect(lambda: rows.last.inner_text() == "Select best node" and lanes.all_inner_texts() == roles)
    stage.part("back-to-live").click()
    stage.wait("all messages are shown again", lambda: rows.count() == 16)


def _open_links(stage: Stage, flow: int, event: int) -> None:
    """A link to a flow opens its story, and a link to an event opens all messages."""
    stage.go("raft")
    stage.page.evaluate(f"location.hash = '#/sequence?flow={flow}'")
    stage.wait("the story is shown", lambda: _current_step(stage) == ["Running"])
    stage.page.evaluate(f"location.hash = '#/sequence?event={event}'")
    stage.page.locator(f"[role=option][data-event='{event}'][aria-selected=true]").wait_for()


def _follow_sideways(stage: Stage, told: dict[str, Any]) -> None:
    """On a narrow screen, both ends of the newest message stay visible."""
    size = stage.page.viewport_size
    stage.page.set_viewport_size({"width": 1000, "height": 720})
    rows = stage.page.locator("[role=option][data-event]")
    newest = next(step for step in told["steps"] if step["event"] == int(rows.last.get_attribute("data-event") or 0))

    def is_seen(lifeline: str) -> bool:
        head = stage.page.locator(f"[data-lifeline='{lifeline}']").bounding_box()
        room = stage.part("sequence-scroller").bounding_box()
        assert head is not None and room is not None
        return room["x"] - 1 <= head["x"] and head["x"] + head["width"] <= room["x"] + room["width"] + 1

    stage.wait("both ends are visible", lambda: is_seen(newest["source"]) and is_seen(newest["target"]))
    stage.page.set_viewport_size(size or {"width": 1280, "height": 720})


def _choose(stage: Stage, told: dict[str, Any], event: dict[int, int]) -> None:
    """Selects a message by its number, then with keys; the inspector shows the same message."""
    stage.part("sequence-lecture").click()
    numbered = stage.page.locator("[data-number]")
    stage.wait("the sixteen messages are numbered", lambda: numbered.count() == 16)
    shown = numbered.evaluate_all("rows => rows.map((row) => Number(row.dataset.number))")
    assert sorted(shown) == list(range(1, 17)) and shown.index(6) < shown.index(1) < shown.index(16)
    stage.save_screenshots("9-sequence-sixteen")
    stage.part("sequence-lecture").click()
    stage.part("sequence-sixteen").locator("button").nth(8).click()
    binding = next(step for step in told["steps"] if step["event"] == event[9])
    stage.wait("the inspector shows the binding", lambda: binding["label"] in stage.text("inspector-title"))
    row = stage.page.locator(f"[role=option][data-event='{event[9]}']")
    stage.expect(lambda: row.get_attribute("aria-selected") == "true" and row.get_attribute("data-number") == "9")
    stage.part("sequence-rows").focus()
    stage.page.keyboard.press("ArrowDown")
    stage.page.keyboard.press("Enter")
    stage.wait("the inspector shows the next message", lambda: binding["label"] not in stage.text("inspector-title"))
    stage.save_screenshots("9-sequence")


def _look_back(stage: Stage, told: dict[str, Any], event: dict[int, int]) -> None:
    """At the time of the binding, no later message is shown."""
    now = _rows(stage)
    stage.part("sequence-sixteen").locator("button").nth(8).click()
    stage.page.locator("aside dd.mono button.link").first.click()
    stage.wait("fewer messages are shown", lambda: 0 < _rows(stage) < now)
    stage.expect(lambda: stage.page.locator(f"[role=option][data-event='{event[16]}']").count() == 0)
    assert _reached(stage) < 16
    stage.part("back-to-live").click()
    stage.wait("all messages are shown again", lambda: _rows(stage) == now)


def _take_away(stage: Stage, told: dict[str, Any]) -> None:
    """The exported image and text contain every message of the flow; collapsed messages are given as a count."""
    picture = ElementTree.fromstring(_export(stage, "svg-light"))
    words = " ".join(picture.itertext())
    text = _export(stage, "mermaid")
    assert text.startswith("sequenceDiagram\n")
    arrows = len(re.findall(r"^ +p\d+(?:->>|-->>|-\)|-x|--x)", text, re.M))
    folded = sum(int(count) for count in re.findall(r"Note over .*×(\d+)", text))
    assert arrows + folded == len(told["steps"]) + sum(s["call"] in _marked_calls(told) for s in told["opened"])
    for number in range(1, 17):
        assert re.search(rf": {number}\. ", text), number
    assert "Create Pod request" in words and "Store Pod status" in words and "Raft ×" in words


def _marked_calls(told: dict[str, Any]) -> set[int]:
    marked = {step["event"] for step in told["pods"][0]["steps"]}
    return {step["call"] for step in told["opened"] if step["event"] in marked}
