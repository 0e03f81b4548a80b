"""The inspector opens beside the view and never covers it, and a worker's menu cordons the node."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration


def test_the_inspector_is_beside_the_view_and_explains_the_component(stage: Stage) -> None:
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.open()
    stage.part("component-cp-1/etcd").click()
    purpose = stage.part("purpose")
    purpose.wait_for()
    stage.expect(lambda: "replicated by Raft" in purpose.inner_text())
    assert stage.part("action-crash-process").bounding_box()["y"] < purpose.bounding_box()["y"] < 500
    for view in ("scenes", "events", "stage"):
        stage.go(view)
        end = stage.page.evaluate("() => document.querySelector('main').getBoundingClientRect().right")
        assert stage.part("inspector").bounding_box()["x"] >= end - 1, view
    stage.part("panel-toggle").click()
    stage.wait("the inspector is closed", lambda: stage.part("inspector").count() == 0)


@pytest.mark.on_site
def test_a_worker_is_cordoned_and_uncordoned_from_its_menu(stage: Stage) -> None:
    stage.open()
    stage.server.real_time(5)
    state = stage.part("host-state-worker-1")
    for action, word in (("cordon", "cordoned"), ("uncordon", "Ready")):
        stage.part("host-worker-1").locator("button.title").click(button="right")
        stage.part(f"menu-{action}").click()
        stage.wait(f"the node is {word}", lambda word=word: state.inner_text().strip() == word)  # type: ignore[misc]
