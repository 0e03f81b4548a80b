"""A presenter steps through a scene and shows the lecture's sixteen messages of creating a Pod."""

import pytest
from browser_stage import Stage, point_at

pytestmark = pytest.mark.integration

POD = """
apiVersion: v1
kind: Pod
metadata: {name: nginx}
spec:
  containers: [{name: web, image: "nginx:1.27"}]
"""


def caption(stage: Stage) -> str:
    return stage.shown("scene-say")


def waits(stage: Stage) -> bool:
    return bool(stage.part("scene").get_attribute("data-waits") == "true")


def test_a_clicker_steps_through_a_scene_forward_and_back(stage: Stage) -> None:
    stage.open()
    stage.go("scenes")
    stage.part("present-first-deployment").click()
    first = stage.wait("the first caption", lambda: caption(stage))
    stage.expect(lambda: not stage.part("narration").count(), "the bars are gone")
    stage.expect(lambda: not stage.page.locator("nav").count(), "the bars are gone")
    stage.wait("the step waits", lambda: waits(stage))
    stage.expect(lambda: "201 Created" in stage.text("hop-kube-apiserver>kubectl"), "the messages of the step stay")
    view, box = stage.part("figure").bounding_box(), stage.part("scene").bounding_box()
    assert view["width"] == 1920 and view["y"] + view["height"] <= box["y"] + 1, "the caption is below the picture"
    stage.wait("the controls have gone", lambda: not stage.page.locator("button:visible").count())

    stage.page.keyboard.press("PageDown")
    second = stage.wait("the next caption", lambda: caption(stage) != first and waits(stage) and caption(stage))
    stage.page.keyboard.press("PageUp")
    stage.wait("the first caption is replayed", lambda: caption(stage) == first)
    stage.keeps(lambda: caption(stage) == first, "the replay stops at the end of its step", 600)
    stage.wait("with its last message", lambda: "201 Created" in stage.shown("hop-kube-apiserver>kubectl"))
    stage.page.keyboard.press("PageDown")
    stage.wait("the second caption is shown again", lambda: caption(stage) == second and waits(stage))

    stage.page.reload()
    stage.wait("the second caption is shown after a reload", lambda: caption(stage) == second and waits(stage))
    stage.page.keyboard.press("PageUp")
    stage.wait("the reloaded page can replay the first caption", lambda: caption(stage) == first)
    stage.page.keyboard.press("PageDown")
    stage.wait("the second caption is shown again", lambda: caption(stage) == second and waits(stage))
    point_at(stage.part("scene-stop")).click()
    stage.wait("the scene is closed", lambda: not stage.part("scene").count() and stage.part("narration").is_visible())


def test_a_presenter_breaks_something_in_a_scene_and_continues(stage: Stage) -> None:
    stage.page.goto(f"{stage.server.address}/?lang=en#/present/first-deployment")
    first = stage.wait("the first step waits", lambda: caption(stage) and waits(stage) and caption(stage))
    point_at(stage.part("present-controls"))
    stage.part("open-host:worker-2").click()
    stage.part("menu-crash-host").click()
    worker = stage.page.locator("[data-host='worker-2']")
    stage.wait("the worker is off", lambda: worker.get_attribute("data-tone") == "bad")
    stage.part("lesson-away").wait_for()
    stage.page.keyboard.press("PageDown")
    stage.expect(lambda: caption(stage) == first and worker.get_attribute("data-tone") == "plain", "the step is back")


def test_a_scene_plays_on_ones_own_cluster_and_can_be_stepped_back(stage: Stage) -> None:
    stage.open()
    stage.go("scenes")
    stage.part("live-first-deployment").click()
    first = stage.wait("the first caption", lambda: "kubectl" in caption(stage) and caption(stage))
    stage.wait("the second one", lambda: caption(stage) != first)
    stage.page.keyboard.press("PageUp")
    stage.expect(lambda: caption(stage) == first)
    assert [row["name"] for row in stage.server.get("/api/objects")[1]["rows"] if row["kind"] == "Deployment"][1:]


def test_one_key_switches_between_three_pictures_that_all_show_the_past(stage: Stage) -> None:
    stage.page.goto(f"{stage.server.address}/?lang=en")
    stage.part("overview").wait_for()
    stage.server.real_time()
    stage.apply(POD)
    pod = stage.page.locator("main [data-pod]", has_text="nginx")
    stage.advance_until("the Pod runs", lambda: pod.count() and "Running" in pod.first.inner_text())
    stage.pause()
    pod.first.get_by_role("button").click()
    stage.part("menu-inspect").click()
    for address in ("#/stage", "#/applications", "#/"):
        stage.page.keyboard.press("v")
        stage.wait(f"{address} shows the Pod", lambda at=address: f"{at}?" in stage.page.url and pod.count())
    while pod.count():
        before_ns = stage.now_ns()
        stage.page.keyboard.press("Shift+ArrowLeft")
        stage.wait("an earlier instant", lambda was=before_ns: stage.now_ns() < was or not pod.count())
        stage.at_rest(stage.now_ns)
    for address in ("#/stage", "#/applications"):
        stage.page.keyboard.press("v")
        stage.wait(f"{address} is without it", lambda at=address: f"{at}?" in stage.page.url and not pod.count())


def test_one_button_creates_a_pod_and_highlights_the_lectures_messages(stage: Stage) -> None:
    stage.open(held=True)
    stage.apply(POD)
    stage.advance_until("a Pod named nginx exists", lambda: stage.run_all("nginx", 1))
    stage.part("create-pod").click()
    stage.expect(stage.part("lesson").count)
    lit = [0]

    def at() -> int:
        number = int(stage.part("lesson").get_attribute("data-at") or 0)
        if number != lit[-1]:
            lit.append(number)
        return number

    stage.wait("a node is chosen", lambda: at() >= 8)
    assert lit == sorted(lit) and len(lit) >= 7, "the messages are highlighted in order"
    stage.expect(lambda: "nginx-2" in stage.text("lesson"))
    stage.part("lesson-close").click()
