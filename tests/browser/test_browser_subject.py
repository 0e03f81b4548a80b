"""The map draws what a story or the selection is about, keeps still meanwhile, and has no broken text."""

import pytest
from scene_frames import MEASURES
from test_browser_steady import WATCH

pytestmark = pytest.mark.integration

SIZES = ((1280, 720), (1920, 1080), (390, 844))
# The parts of the subject and of the narration that something else lies on.
COVERED = """() => {
  const over = [...document.querySelectorAll('[data-testid=present-controls], [data-testid=click], .notes > *')];
  const meet = (a, b) => a.left < b.right - 2 && b.left < a.right - 2 && a.top < b.bottom - 2 && b.top < a.bottom - 2;
  const parts = '.subject, [data-testid=subject], [data-testid=decision], [data-testid=narration], [aria-current=step]';
  return [...document.querySelectorAll(parts)]
    .filter((part) => over.some((each) => !each.closest('.worker') &&
      meet(each.getBoundingClientRect(), part.getBoundingClientRect())))
    .map((part) => part.innerText);
}"""


def open_shop(stage):
    stage.page.emulate_media(reduced_motion="reduce")
    stage.server.real_time()
    stage.open()
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.go("overview")
    stage.pause()
    assert stage.server.post("/api/shop", {})[0] in (200, 202)
    stage.advance_until("the shop has visitors", lambda: "visitors" in stage.shown("service-row"), 5)
    finish(stage)


def finish(stage, step_s=5):
    ending = stage.page.locator("[data-ending=true]")
    stage.advance_until("the story has its ending", ending.count, step_s)


def begin(stage, path, body):
    strip = stage.part("story-strip")
    before = strip.get_attribute("data-story")
    assert stage.server.post(path, body)[0] in (200, 202)
    stage.advance_until("its story begins", lambda: strip.get_attribute("data-story") != before, 0.5)


def act(stage, action, of="cluster"):
    begin(stage, "/api/action", {"action": action, "of": of})


def pod_of(stage, prefix):
    return stage.page.locator(f".pods .thing[title^={prefix}]").first


def worker_of(stage, prefix):
    return stage.page.locator(f"[data-host]:has(.thing[title^={prefix}])").first.get_attribute("data-host")


def crash(stage, prefix="frontend"):
    begin(stage, "/api/fault", {"fault": "crash-host", "host": worker_of(stage, prefix)})


def leak(stage):
    name = pod_of(stage, "cart").get_attribute("title").split()[0]
    begin(stage, "/api/fault", {"fault": "leak-memory", "pod": f"shop/{name}", "container": "cart"})


def load(stage):
    act(stage, "autoscale", "object/deployments/shop/frontend")
    finish(stage)
    act(stage, "more-traffic", "object/services/shop/frontend")


def drain(stage):
    act(stage, "budget", "object/deployments/shop/cart")
    finish(stage)
    act(stage, "drain", f"host/{worker_of(stage, 'cart')}")


def volume(stage):
    act(stage, "run-stateful-set")
    finish(stage)
    crash(stage, "db-0")


def first_try(name):
    def click(stage):
        strip = stage.part("story-strip")
        before = strip.get_attribute("data-story")
        stage.part(name).click()
        stage.advance_until("its story begins", lambda: strip.get_attribute("data-story") != before, 0.5)

    return click


# How each story begins, and words that the map has in one of its steps.
STORIES = {
    "creation": (first_try("first-pod"), "best: free resources"),
    "election": (first_try("first-leader"), "etcd"),
    "crash": (crash, "67% OK"),
    "rollout": (lambda stage: act(stage, "new-version", "object/deployments/shop/frontend"), "removes 1 old"),
    "stuck rollout": (lambda stage: act(stage, "broken-version", "object/deployments/shop/api"), "keeps 2 old"),
    "scaling": (lambda stage: act(stage, "scale-up", "object/deployments/shop/api"), "creates 1"),
    "no room": (lambda stage: act(stage, "run-too-big"), "requests 8 CPU"),
    "leak": (leak, "OOMKilled"),
    "load": (load, "target 50%"),
    "drain": (drain, "refuses to evict cart"),
    "volume": (volume, "data-db-0 attached"),
}


def show_steps(stage):
    """Holds the story at each of its steps, from the last to the first."""
    for index in reversed(range(stage.part("story-step").count())):
        if (step := stage.page.locator("[aria-current=step] b")).inner_text() != str(index + 1):
            stage.page.keyboard.press("PageUp")
            stage.expect(lambda number=str(index + 1), step=step: step.inner_text() == number and stage.is_held())
        stage.time.settle()
        yield index + 1


def broken_text(stage, is_presenting):
    found = stage.page.evaluate(MEASURES, {"within": "[data-testid=overview]", "isAtHand": not is_presenting})
    small = ["words below 17 px"] if is_presenting and found["small"] else []
    return [*found["problems"], *small]


def broken_at_hand(stage):
    for size in SIZES:
        for language in ("ko", "en"):
            stage.set_appearance(size, "light", language)
            yield from ((size, language, each) for each in stage.at_rest(lambda: broken_text(stage, False)))


def broken_when_presented(stage):
    """Also yields what the presenter's controls cover."""
    stage.page.keyboard.press("p")
    stage.expect(stage.page.locator(".presenting").count)
    for language in ("ko", "en"):
        stage.page.keyboard.press("l")
        stage.expect(lambda language=language: stage.appearance()[1] == language)
        stage.page.mouse.move(5, 300 + ord(language[0]))
        stage.expect(stage.part("present-controls").count)
        found = stage.at_rest(lambda: [*broken_text(stage, True), *stage.page.evaluate(COVERED)])
        yield from ((language, each) for each in found)
    stage.page.keyboard.press("p")
    stage.expect(lambda: not stage.page.locator(".presenting").count())


@pytest.mark.parametrize("kind", STORIES)
def test_a_story_shows_its_subject_on_a_steady_map_with_whole_text_also_when_presented(stage, kind):
    start, expected = STORIES[kind]
    open_shop(stage)
    stage.page.evaluate(WATCH)
    start(stage)
    finish(stage, 10)
    assert stage.page.evaluate("[...moved]") == []
    words, wrong = "", []
    for number in show_steps(stage):
        wrong += [(number, *each) for each in broken_at_hand(stage)]
        stage.set_appearance(SIZES[0], "light", "en")
        words += stage.shown("overview")
        wrong += [(number, "presented", *each) for each in broken_when_presented(stage)]
    assert wrong == [] and expected in words


def test_a_menu_gives_way_to_its_story_and_a_request_leaves_the_subject_free(stage):
    open_shop(stage)
    pod_of(stage, "api").locator("button").click()
    stage.advance_until("the menu shows its Pod's use", lambda: "Memory used" in stage.shown("subject"), 5)
    act(stage, "scale-up", "object/deployments/shop/api")
    stage.advance_until("the card counts the Pods", lambda: "of 3 ready" in stage.shown("subject"), 0.5)
    stage.page.keyboard.press("Escape")
    finish(stage)
    stage.part("open-object:object/services/shop/frontend").click()
    stage.page.get_by_role("menuitem", name="Send a request").click()
    stage.advance_until("the request has its path", stage.part("request-path").count, 2)
    stage.expect(lambda: stage.page.evaluate(COVERED) == [])


def test_requests_reach_a_dead_pod_until_it_is_not_ready_and_a_selection_shows_its_use(stage):
    open_shop(stage)
    ends = stage.part("request-end")
    failing = ends.and_(stage.page.locator("[data-fails=true]"))
    crash(stage)
    stage.advance_until("one of three fails", lambda: (ends.count(), failing.count()) == (3, 1))
    dead = stage.page.locator(".thing[title^=frontend][data-tone=bad]")
    stage.expect(lambda: failing.get_attribute("data-to") == dead.get_attribute("data-pod"))
    stage.advance_until("the controller waits", lambda: "heartbeats" in stage.shown("decision"))
    stage.expect(lambda: "67% OK" in stage.shown("success"))
    stage.expect(lambda: "faint" in pod_of(stage, "cart").get_attribute("class"))
    stage.expect(lambda: "faint" not in dead.get_attribute("class"))
    stage.advance_until("it gets no requests", lambda: (ends.count(), failing.count()) == (2, 0), 5)
    stage.expect(lambda: "100% OK" in stage.shown("success"))

    pod_of(stage, "cart").locator("button").click()
    stage.expect(lambda: "Deployment cart" in stage.shown("subject") and "limit 2Gi" in stage.shown("subject"))
    stage.page.keyboard.press("Escape")
    stage.part("map-labels").click()
    stage.expect(lambda: "not what they use" in stage.shown("map-label") and stage.part("map-label").count() >= 6)
