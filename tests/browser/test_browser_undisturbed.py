"""What a person is reading stays on the screen while the cluster changes."""

import json

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration


def start_pod(stage: Stage, name: str) -> None:
    spec = {"containers": [{"name": "c", "image": "nginx:1.27"}]}
    text = json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})
    assert stage.server.post("/api/apply", {"text": text})[0] == 202  # the run is paused
    stage.advance(10)


def test_an_error_stays_in_the_yaml_dialog(stage: Stage) -> None:
    stage.open()
    stage.pause()
    stage.apply("kind: Pod\nmetadata: [")
    error = stage.wait("the error is shown", lambda: stage.shown("yaml-error"))
    start_pod(stage, "other")
    stage.wait("the new Pod is drawn", lambda: stage.pods("other"))
    stage.keeps(lambda: stage.shown("yaml-error") == error, "the error stays")


@pytest.mark.parametrize(("tab", "name"), [("list", "event"), ("logs", "log")])
def test_a_list_that_was_scrolled_up_does_not_jump_to_its_end(stage: Stage, tab: str, name: str) -> None:
    stage.open()
    stage.pause()
    start_pod(stage, "first")
    stage.go("events")
    stage.part(f"events-tab-{tab}").click()
    rows = stage.part(name)

    def is_at_end() -> bool:
        return rows.evaluate("list => list.scrollHeight - list.scrollTop - list.clientHeight < 10")

    stage.at_rest(rows.inner_text)
    stage.expect(is_at_end)
    rows.evaluate("list => new Promise((done) => { list.onscroll = () => done(); list.scrollTop -= 100; })")
    before = stage.text("run-info")
    start_pod(stage, "second")
    stage.advance_until("the run has a new digest", lambda: stage.text("run-info") != before)
    stage.at_rest(rows.inner_text)
    stage.keeps(lambda: not is_at_end(), "the list stays where it was")
