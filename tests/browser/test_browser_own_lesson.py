"""What the projector says in a lecturer's own lesson: switches of cluster, countdowns, and a table's reasons."""

import pytest
from browser_stage import connect
from live_server import PageApi
from playwright.sync_api import Browser, expect
from scene_frames import arrive, open_page

pytestmark = pytest.mark.integration

LESSON = """
format: lesson/1
title: Two clusters
parts:
- title: p
  minutes: 1
  steps:
  - {say: hung, start: {cluster: small}, do: [{fault: hang-process, component: worker-1/kubelet}, wait: 2s]}
  - {say: asked for, subjects: [worker-1, countdowns]}
  - {say: crashed, start: {cluster: small}, do: [{fault: crash-host, host: worker-1}, wait: 2s]}
  - say: table
    table: {title: t, rows: [{title: r, reasons: [because]}], columns: [{title: c, check: "true"}]}
"""


def test_steps_name_their_cluster_and_show_only_their_own_countdowns(chromium: Browser, shared_server: PageApi) -> None:
    page = open_page(chromium)
    connect(page, shared_server)
    lesson = shared_server.post("/api/lessons", {"text": LESSON})[1]["id"]
    page.goto(f"{shared_server.address}/?lang=en#/teach/{lesson}")
    arrive(page, 0)
    strip = page.get_by_test_id("scene").bounding_box()
    for key, step, labels, countdowns in [
        ("PageDown", 1, [], 1), ("PageUp", 0, [], 0), ("PageDown", 1, [], 1), ("PageDown", 2, ["Fresh cluster"], 1),
        ("PageUp", 1, ["Back to an earlier cluster"], 1), ("PageDown", 2, ["Fresh cluster"], 1), ("PageDown", 3, [], 0),
    ]:
        page.keyboard.press(key)
        arrive(page, step)
        expect(page.get_by_test_id("lesson-cluster")).to_have_text(labels)
        expect(page.get_by_test_id("countdown")).to_have_count(countdowns)
        assert page.get_by_test_id("scene").bounding_box() == strip
    expect(page.get_by_test_id("reason")).to_have_count(0)
    page.keyboard.press("PageDown")
    expect(page.get_by_test_id("reason")).to_have_text("because")
    page.close()
    shared_server.post("/api/lesson", {"action": "end"})
