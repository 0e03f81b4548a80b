"""On the Overview, etcd's box opens for an election."""

import pytest

pytestmark = pytest.mark.integration


def test_the_box_opens_for_the_votes_closes_and_shows_them_again(stage):
    stage.open(held=True)
    leader = stage.wait("etcd has a leader", stage.leader)
    stage.go("overview")
    stage.page.evaluate("""() => {
      window.seen = new Set();
      const look = () => seen.add(document.querySelector('[data-testid=election]')?.innerText ?? '');
      new MutationObserver(look).observe(document.body, {subtree: true, childList: true, characterData: true});
    }""")
    assert stage.server.post("/api/fault", {"fault": "crash-process", "component": leader})[0] == 200
    stage.wait("there is a leader", lambda: "is the leader" in stage.shown("election"))
    seen = "\n".join(stage.page.evaluate("[...seen]"))
    told = ("the election timers are counting down", "asks for votes: 1 of 2", "is the leader, with 2 votes")
    stage.expect(lambda: 0 <= seen.find(told[0]) < seen.find(told[1]) < seen.find(told[2]))
    stage.expect(lambda: not stage.part("election").count())
    stage.page.evaluate("window.readsAlong = true")
    stage.part("open-history").click()
    stage.part("history-story").first.click()
    stage.part("inspector-close").click()
    stage.expect(lambda: told[0] in stage.shown("election"), "it begins before the votes")
    stage.page.keyboard.press("End")
    stage.part("timeline-step").filter(has_text="lost its leader").dispatch_event("click")
    stage.expect(lambda: told[0] in stage.shown("election"), "the past shows it too")
    for width, height in ((1280, 720), (390, 844)):
        stage.page.set_viewport_size({"width": width, "height": height})
        parts = (stage.part("election"), stage.page.locator("[data-thing=kube-apiserver]"))
        box, api = stage.at_rest(lambda parts=parts: [part.bounding_box() for part in parts])
        assert box["x"] > api["x"] + api["width"] or box["y"] > api["y"] + api["height"], "the API server stays in view"
