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


def test_a_first_visit_has_four_places_the_views_and_three_things_to_try(stage: Stage) -> None:
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.page.goto(f"{stage.server.address}/?lang=en")
    offers = stage.page.locator("[data-testid^=first-]")
    stage.expect(lambda: offers.all_inner_texts() == ["Create a Pod", "Crash worker-1", "Crash the etcd leader"])
    entries = "Cluster Learn Teach Check Overview Machines Applications Sequence Raft Scheduling Objects Terminal"
    stage.expect(lambda: stage.page.locator("nav a").all_inner_texts() == entries.split())
    stage.expect(lambda: stage.page.locator(BARS).count() <= 30)
    stage.part("first-leader").click()
    stage.expect(lambda: "crashed" in stage.page.locator("[data-thing=etcd]").inner_text() and not offers.count())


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
    stage.expect(lambda: stage.part("narrator").count() == 0)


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
