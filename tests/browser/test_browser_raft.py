"""The Raft view and the charts: a leader is crashed from the ring's menu, votes are shown in flight, the
safety invariants hold, and the charts keep updating."""

from typing import Any

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

# Records in each frame which kinds of messages are drawn and the least remaining share of a timer.
WATCH = """
() => {
  const seen = window.seenOnTheRing = {looks: {}, least: 1};
  const look = () => {
    for (const flight of document.querySelectorAll('[data-look]')) seen.looks[flight.dataset.look] = true;
    for (const timer of document.querySelectorAll('[data-share]')) {
      seen.least = Math.min(seen.least, Number(timer.dataset.share));
    }
    requestAnimationFrame(look);
  };
  look();
}
"""


def test_an_election_is_seen_on_the_ring_and_in_the_charts(stage: Stage) -> None:
    stage.open(held=True)
    stage.go("raft")
    leader = stage.page.locator("[data-testid^='raft-'][data-role='leader'][data-up='true']")
    stage.expect(leader.count)
    first = leader.get_attribute("data-testid")
    stage.record(WATCH)
    leader.click()
    stage.part("menu-crash-process").click()
    stage.wait("a new leader exists", lambda: leader.count() == 1 and leader.get_attribute("data-testid") != first)
    seen: dict[str, Any] = stage.page.evaluate("window.seenOnTheRing")
    assert "ask" in seen["looks"] and "granted" in seen["looks"]
    assert seen["least"] < 0.2, "no election timer came close to expiring"
    stage.expect(lambda: stage.part("quorum").get_attribute("data-state") == "held")
    stage.expect(lambda: "2 of the 2 votes needed" in stage.text("votes"))
    invariants = stage.page.locator("[data-testid^='invariant-']")
    stage.expect(lambda: invariants.count() == 5)
    stage.expect(lambda: [invariants.nth(i).get_attribute("data-broken") for i in range(5)] == ["false"] * 5)
    stage.part("invariant-LeaderCompleteness").click()
    stage.expect(lambda: "checks" in stage.text("invariant-more"))
    stage.save_screenshots("raft-view")
    stage.time.release()
    stage.go("charts")
    stage.wait("the charts are drawn", lambda: stage.page.locator("[data-testid^='chart-'] canvas").count() == 12)
    stage.wait("the charts have values", lambda: "–" not in stage.text("chart-raft"))
    stage.part("chart-closer").click()
    stage.part("chart-whole").click()
    stage.save_screenshots("charts")


def test_an_unstable_heartbeat_setting_shows_a_warning(stage: Stage) -> None:
    stage.open()
    stage.go("raft")
    card, heartbeat = stage.part("raft-timing"), stage.part("slide-heartbeat")
    said = card.locator("[role=status]")
    stage.wait("the default settings are shown", lambda: heartbeat.get_attribute("aria-valuetext") == "100\u00a0ms")
    stage.expect(lambda: card.locator("[data-code]").count() == 0)
    fine = said.inner_text()
    heartbeat.press("End")
    problem = card.locator("[data-code='election-below-5-heartbeats']")
    problem.wait_for()
    stage.expect(lambda: "2000 ms" in problem.inner_text() and heartbeat.get_attribute("aria-valuetext") == "2\u00a0s")
    stage.save_screenshots("raft-timing")
    heartbeat.fill("3")
    stage.wait("the warning is gone", lambda: said.inner_text() == fine)
