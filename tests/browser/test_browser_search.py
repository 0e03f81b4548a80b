"""A newcomer sees few controls and three things to try, and Ctrl-K finds everything else."""

import pytest
from browser_stage import Stage
from scene_frames import page_through

pytestmark = pytest.mark.integration

BARS = ":is(header, nav, footer, main > .head) :is(button, a, select, [role=slider]):not(.mark):visible"


def choose(stage: Stage, search: str, kind: str) -> None:
    """Searches, and chooses the first result of a kind with the arrow keys."""
    keys = stage.page.keyboard
    keys.press("Control+k")
    stage.part("finder-text").wait_for()
    keys.insert_text(search)
    stage.page.locator("#findings[aria-busy=false]").wait_for()
    kinds = stage.part("finding").evaluate_all("found => found.map((each) => each.dataset.kind)")
    for _ in range(kinds.index(kind)):
        keys.press("ArrowDown")
    keys.press("Enter")
    stage.part("finder").wait_for(state="detached")


@pytest.mark.long
def test_a_first_visit_offers_three_things_until_they_are_tried_or_dismissed(stage: Stage) -> None:
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.page.goto(f"{stage.server.address}/?lang=en")
    offers = stage.part("first-visit").locator(".button")
    stage.wait("there are three ways in", lambda: offers.count() == 3 and stage.part("first-learn").is_visible())
    stage.part("first-explore").click()
    stage.wait("there are three offers", lambda: offers.count() == 3 and stage.part("first-pod").is_visible())
    entries = ["Cluster", "Course", "Scenes", "Exercises", "Pictures", "Objects", "Terminal"]
    stage.expect(lambda: stage.page.locator("nav a").all_inner_texts() == entries)
    stage.expect(lambda: stage.page.locator(BARS).count() <= 30)
    offer, picture = stage.part("first-visit").bounding_box(), stage.part("figure").bounding_box()
    assert offer["y"] + offer["height"] <= picture["y"]
    stage.part("run-deployment").click()
    note = stage.part("toast").bounding_box()
    assert note["y"] + note["height"] <= picture["y"] == stage.part("figure").bounding_box()["y"]
    stage.server.real_time(5)
    stage.part("first-kubectl").click()
    stage.wait("kubectl lists Pods", lambda: "kube-system" in stage.shown("terminal"))
    stage.page.reload()
    stage.wait("two offers are left", lambda: offers.count() == 2)
    stage.part("first-dismiss").click()
    stage.page.reload()
    stage.part("run-info").wait_for()
    stage.expect(lambda: stage.part("first-visit").count() == 0)


def test_the_search_finds_views_objects_actions_pictures_concepts_and_scenes(stage: Stage) -> None:
    stage.open()
    choose(stage, "시퀀스", "view")
    stage.part("sequence-view").wait_for()
    choose(stage, "coredns deployment", "object")
    stage.expect(lambda: stage.text("object-name") == "coredns")
    picture = stage.server.get("/api/pictures?name=")[1][-1]
    choose(stage, picture["title"]["ko"], "picture")
    stage.expect(lambda: stage.page.url.endswith(f"#/pictures/{picture['name']}"))
    concept = stage.server.get("/api/atlas")[1][0]
    choose(stage, concept["title"]["ko"], "concept")
    card = stage.part(f"card-{concept['scene']}").inner_text()
    stage.expect(lambda: concept["title"]["en"] in card and concept["id"] not in stage.text("scenes-view"))
    stage.page.keyboard.press("1")
    choose(stage, "crash-process cp-2/etcd", "fault")
    stage.wait("etcd has crashed", lambda: stage.state("cp-2/etcd") == "crashed")
    choose(stage, "repair everything", "action")
    stage.wait("etcd runs again", lambda: stage.state("cp-2/etcd") == "running")
    choose(stage, "who-may", "scene")
    stage.part("scene").wait_for()
    stage.expect(lambda: stage.part("first-visit").count() == 0)


def test_the_end_of_a_scene_leads_to_the_next_one(stage: Stage) -> None:
    scenes = stage.server.get("/api/scenes")[1]
    at = next(number for number, scene in enumerate(scenes) if scene["id"] == "who-may")
    stage.page.goto(f"{stage.server.address}/?lang=en#/present/who-may")
    for _ in page_through(stage.page):
        pass
    stage.page.keyboard.press("PageDown")
    stage.expect(lambda: stage.part("scene-following").get_attribute("title") == scenes[at + 1]["title"]["en"])
    stage.part("scene-following").click()
    stage.page.locator("[data-testid=scene][data-state=playing]").wait_for()
