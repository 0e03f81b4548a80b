"""The course, and the workspace that it shares with the exercises."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

EXERCISE = """\
format: exercise/1
id: dropped
title: A dropped exercise
task: Create the ConfigMap `a`.
start: {cluster: small}
goals: [{id: has, text: It exists, check: "'configmaps/a' in objects"}]
"""
DROP = """text => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], 'a.yaml'));
  document.body.dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true}));
}"""


def reach(stage: Stage, step: str, state: str) -> None:
    stage.page.locator(f"[data-testid=chapter][data-step={step}][data-state={state}]").wait_for(state="attached")


def type_line(stage: Stage, line: str) -> None:
    stage.page.locator("[data-testid=lab][aria-busy=false] [data-testid=terminal-tab] .ready").wait_for()
    stage.page.locator(".xterm-helper-textarea").focus()
    stage.page.keyboard.type(f"{line}\n")


def test_a_beginner_takes_the_first_steps_beside_the_picture(stage: Stage) -> None:
    page = stage.page
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto(f"{stage.server.address}/?lang=en")
    stage.part("view-course").click()
    stage.part("course-go").click()
    stage.part("step-next").click()
    reach(stage, "nodes", "working")
    type_line(stage, "kubctl get nodes")
    stage.expect(lambda: "no program" in stage.shown("step-remark") and stage.part("step-next").is_disabled())
    stage.part("command").click()
    page.keyboard.press("Enter")
    reach(stage, "nodes", "done")
    name = page.locator(".xterm-rows > div", has_text="worker-2").bounding_box()
    page.mouse.move(name["x"] + 20, name["y"] + name["height"] / 2, steps=2)
    page.locator("[data-testid=task-picture] [data-thing='host:worker-2'][data-pointed]").wait_for()

    stage.part("step-next").click()
    stage.part("option-0").click()
    reach(stage, "run", "working")
    type_line(stage, "kubectl run shop --image nginx:1.27")
    stage.expect(lambda: "On one of the two workers" in stage.shown("step-then"))
    stage.expect(lambda: "shop" in stage.shown("task-picture"))
    assert stage.violations() == []
    height = stage.part("task-picture").bounding_box()["height"]
    stage.part("divider-picture").press("ArrowUp")
    page.reload()
    reach(stage, "run", "done")
    stage.expect(lambda: stage.part("task-picture").bounding_box()["height"] < height)
    assert '"step":"run","right":1' in page.evaluate("localStorage.getItem('orrery-course')")

    page.keyboard.press("Control+k")
    stage.part("finder-text").fill("what is a pod")
    stage.expect(lambda: stage.part("finding").first.inner_text().startswith("Pod A Pod is"))
    page.keyboard.press("Enter")
    stage.expect(lambda: "container" in stage.part("term-dialog").get_by_test_id("figure").inner_text())


def test_a_link_carries_the_progress_and_a_wrong_prediction_comes_back_on_a_phone(stage: Stage) -> None:
    page = stage.page
    page.set_viewport_size({"width": 390, "height": 844})
    missed = '{"chapter":"pods","step":"delete","right":0,"done":1,"ms":1}'
    code = page.evaluate("btoa", f'{{"format":"progress/1","done":["pods","kubectl"],"missed":[{missed}]}}')
    page.goto(f"{stage.server.address}/?lang=ko#/course/progress/{code}")
    stage.expect(lambda: "12개 중 2개" in stage.shown("course-count") and "3장" in stage.shown("course-go"))
    stage.part("option-0").click()
    assert stage.violations() == []
    page.reload()
    stage.part("course-go").click()
    stage.part("command").click()
    stage.expect(lambda: "cat shop.yaml" in stage.shown("terminal"))
    page.keyboard.press("Enter")
    stage.expect(lambda: "완료" in stage.shown("step-line"))
    assert stage.violations() == []
    stage.part("lab-tab-picture").click()
    stage.expect(lambda: "worker-1" in stage.shown("task-picture"))
    stage.part("step-line").click()
    stage.part("course-map").click()
    stage.expect(lambda: stage.part("chapter-yaml").get_attribute("data-state") == "working")
    stage.expect(lambda: stage.part("review").count() == 0)


def test_a_phone_leads_to_the_picture_where_only_failing_requests_are_drawn(stage: Stage) -> None:
    page, watch = stage.page, stage.part("watch-picture")
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto(f"{stage.server.address}/?lang=en#/exercise/probes")
    stage.part("option-1").click()
    stage.part("command").click()
    stage.expect(lambda: "rollout restart" in stage.shown("terminal") and watch.count() == 0)
    page.keyboard.press("Enter")
    watch.click()
    stage.expect(lambda: "200 OK" in stage.shown("task-picture") or "refused" in stage.shown("task-picture"))
    stage.part("lab-tab-terminal").click()
    type_line(stage, "kubectl set selector service shop app=shpo")
    watch.click()
    stage.expect(lambda: "refused:" in stage.shown("task-picture"))
    stage.expect(lambda: page.locator("[data-testid=task-picture] [data-arrow]").count() == 1)


def test_a_dropped_exercise_ends_the_lesson_and_its_terminal_keeps_its_state_through_an_undo(stage: Stage) -> None:
    page = stage.page
    page.goto(f"{stage.server.address}/?lang=en#/study/raft")
    stage.part("lesson-notes").wait_for()
    page.evaluate(DROP, EXERCISE)
    stage.expect(lambda: "A dropped exercise" in stage.shown("lab") and stage.part("scene").count() == 0)
    for line in ("kubectl create configmap b", "ssh worker-1", "cd /etc; X=kept", "seq 300 | less"):
        type_line(stage, line)
    stage.part("pager-search").fill("250")
    stage.part("pager-search").press("Enter")
    stage.expect(lambda: page.locator("mark[aria-current]").bounding_box()["y"] < 1080)
    assert stage.violations() == []
    page.keyboard.press("q")
    stage.part("exercise-undo").click()
    stage.expect(lambda: "rolled back" in stage.shown("terminal") and stage.part("exercise-undo").is_disabled())
    type_line(stage, "watch -n 1 echo $X on $(hostname) in $PWD")
    stage.expect(lambda: page.locator(".xterm-rows").inner_text().count("kept on worker-1 in /etc") == 2)
    page.keyboard.press("Control+c")
    stage.expect(lambda: "rolled back" in page.locator(".xterm-rows").inner_text())


def test_a_link_to_the_course_ends_the_lesson_of_its_tab(stage: Stage) -> None:
    stage.page.goto(f"{stage.server.address}/?lang=en#/study/raft")
    stage.part("lesson-notes").wait_for()
    stage.page.goto(f"{stage.server.address}/#/course")
    stage.part("after-exercises").click()
    stage.expect(lambda: "Make this Pod run" in stage.shown("exercises-view"))
    stage.keeps(lambda: "Level 2" not in stage.shown("exercises-view"), "only level 1 is listed")
    stage.keeps(lambda: stage.part("lesson-notes").count() == 0, "the lesson has ended")


def test_a_picture_that_scrolls_says_so_and_shows_what_begins_to_fail(stage: Stage) -> None:
    page = stage.page
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto(f"{stage.server.address}/?lang=en")
    stage.part("view-course").wait_for()
    page.evaluate(DROP, EXERCISE.replace("id: dropped", "id: pictured\nallow: [pictures]"))
    type_line(stage, "for name in a b; do kubectl create deployment $name --image nginx:1.27 --replicas 4; done")
    for _ in range(20):
        stage.part("divider-picture").press("ArrowUp")
    stage.part("picture-down").click()
    stage.part("picture-up").click()
    type_line(stage, "kubectl set image deployment/b nginx=nginx:9.99")
    failing, picture = page.locator("[data-testid=task-picture] .fig-box.bad").last, stage.part("task-picture")
    stage.part("picture-up").wait_for()
    room = picture.bounding_box()
    stage.expect(lambda: 0 < failing.bounding_box()["y"] - room["y"] < room["height"])


def test_a_learner_is_led_out_of_a_container_and_back_from_a_deleted_pod(stage: Stage) -> None:
    page, address = stage.page, f"{stage.server.address}/?lang=en#/exercise"
    page.goto(f"{address}/kubectl")
    type_line(stage, "kubectl get pods -o wide")
    stage.part("step-next").click()
    stage.part("placeholder").wait_for()
    for line, said in (("ssh worker-1", "are on worker-1"), ("kubectl exec -it shop -- bash", "inside a container")):
        type_line(stage, line)
        stage.part("terminal-note").filter(has_text=said).get_by_role("button", name="Back to cp-1").click()
        stage.part("terminal-tab").filter(has_text="cp-1").wait_for()
    type_line(stage, "kubectl delete pod shop")
    stage.expect(lambda: "The Pod shop has been deleted" in stage.shown("step-damage"))
    assert stage.violations() == []
    page.reload()
    stage.expect(lambda: all(each in stage.shown("terminal") for each in ('pod "shop" deleted', "was reloaded")))
    stage.part("step-damage").get_by_role("button").click()
    stage.part("step-restart").wait_for()
    type_line(stage, "alias curl=false; echo set$?")
    stage.expect(lambda: "set0" in stage.shown("terminal"))
    stage.part("step-restart").click()
    type_line(stage, "curl $(kubectl get pod shop -o jsonpath={.status.podIP})")
    reach(stage, "visit", "done")
