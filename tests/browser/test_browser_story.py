"""A story on the page: its pace, the clicker, its details and the history."""

import pytest

pytestmark = pytest.mark.integration

POD = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: 'nginx:1.27'}]}}"
ADD_SHOP = "void fetch('/api/shop', {method: 'POST', headers: {'content-type': 'application/json'}, body: '{}'})"
# Notes each sentence that a screen reader would hear, with the time of the page's clock.
LISTEN = """() => {
  const spoken = document.querySelector('[data-testid=narration-spoken]');
  window.heard = [];
  const hear = () => heard.push([spoken.textContent, performance.now()]);
  new MutationObserver(hear).observe(spoken, {subtree: true, childList: true, characterData: true});
}"""


def open_overview(stage, **options):
    stage.time.read_along()
    stage.open(held=True, **options)
    stage.go("overview")
    stage.expect(stage.part("overview").count)


def press(stage, key, said):
    """Returns the instant at which the screen holds."""
    stage.page.keyboard.press(key)
    stage.wait(f"{key} holds at: {said}", lambda: said in stage.narration() and stage.is_held())
    return stage.now_ns()


def test_a_clicker_steps_through_a_story_and_a_click_in_an_earlier_step_branches(stage):
    open_overview(stage)
    stage.part("first-leader").click()
    stage.expect(lambda: "lost its leader" in stage.narration())
    said = ("lost its leader", "times out first", "could win", "votes for itself", "are a majority")
    ends = [press(stage, "PageDown", each) for each in said]
    paused_ns = stage.time.move_run()["now_ns"]
    assert ends == sorted(set(ends)) and abs(paused_ns - ends[-1]) <= 1000
    assert press(stage, "PageDown", said[-1]) == ends[-1]
    assert [press(stage, "PageUp", each) for each in said[3:1:-1]] == ends[3:1:-1]
    stage.expect(lambda: stage.part("story-step").count() == 3, "the strip does not give later steps away")
    assert press(stage, "PageDown", said[3]) == ends[3] and stage.time.move_run()["now_ns"] == paused_ns
    stage.part("open-step").click()
    stage.expect(lambda: "vote" in stage.shown("step-message"))
    stage.time.release()
    stage.part("heal-all").click()
    stage.expect(lambda: "branch=" in stage.page.url and not stage.is_held())
    stage.expect(lambda: stage.part("story-step").first.get_attribute("title") == "Repair", "its story is told")


@pytest.mark.parametrize(("language", "rate"), [("en", 20), ("ko", 12)])
@pytest.mark.parametrize(("click", "most_s"), [("first-pod", 35), ("first-leader", 35), ("first-crash", 60)])
def test_each_sentence_is_heard_once_and_stays_long_enough(stage, language, rate, click, most_s):
    """The held clocks measure the page's own time, whatever the machine's speed."""
    open_overview(stage, language=language)
    stage.page.evaluate(ADD_SHOP)
    stage.expect(stage.part("story-strip").count)
    stage.advance_until("the shop runs", lambda: stage.page.keyboard.press("End") or stage.part(click).count(), 5)
    stage.page.evaluate(LISTEN)
    stage.part(click).click()
    stage.expect(lambda: len(stage.page.evaluate("heard")) > 1 and stage.page.locator("[data-ending=true]").count())
    heard = stage.page.evaluate("heard")
    stage.expect(lambda: len(heard) == len(dict(heard)) == stage.part("story-step").count(), "each is heard once")
    for (sentence, from_ms), (_, until_ms) in zip(heard, heard[1:], strict=False):
        assert until_ms - from_ms + 150 >= 1000 * max(2, len(sentence) / rate), sentence
    assert (heard[-1][1] - heard[0][1]) / 1000 + len(heard[-1][0]) / rate <= most_s


def test_a_click_while_holding_the_latest_step_plays_on_and_the_history_replays_after_a_reload(stage):
    open_overview(stage)
    stage.apply(POD)
    stage.expect(lambda: "stores the Pod" in stage.narration())
    stage.page.keyboard.press("End")
    stage.expect(lambda: "is running on" in stage.narration())
    stage.part("first-crash").click()
    stage.expect(lambda: "is off" in stage.narration())
    press(stage, "PageDown", "is off")
    press(stage, "PageDown", "for a heartbeat")
    stage.part("heal-all").click()
    stage.expect(lambda: "has power again" in stage.narration() and not stage.is_held())
    stage.keeps(lambda: "branch=" not in stage.page.url, "the click starts no branch")
    stage.page.reload()
    stage.expect(stage.part("open-history").count)
    stage.part("open-history").click()
    stage.expect(lambda: stage.part("history-story").count() == 3 and "before any Pod was" in stage.shown("history"))
    stage.page.keyboard.press("p")
    stage.part("history-story").last.click()
    stage.expect(lambda: "without a node" in stage.narration() and stage.part("followed").is_visible())
    stage.time.release()
    stage.expect(lambda: stage.violations() == [])
