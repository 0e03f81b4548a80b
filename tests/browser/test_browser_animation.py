"""A Pod's creation and scheduling play on the Overview, behind the run."""

import json

import pytest

pytestmark = pytest.mark.integration

POD = """{apiVersion: v1, kind: Pod, metadata: {name: %s},
spec: {containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: %s}}}]}}"""
# Notes for each moment what it shows at its end, and the places of the Pod and the message.
WATCH = """() => {
  window.played = [];
  const find = (id) => document.querySelector(`[data-testid=${id}]`);
  const look = () => {
    const { moment, at } = find('animation')?.dataset ?? {};
    if (moment) {
      if (played.at(-1)?.at !== at) played.push({ at, moment, places: [] });
      const now = played.at(-1);
      const place = (find('message-dot') ?? find('followed')?.parentElement)?.style.translate;
      if (!now.places.includes(place)) now.places.push(place);
      now.text = find('overview').innerText;
    }
    requestAnimationFrame(look);
  };
  look();
}"""


def watch(stage, factor):
    stage.time.read_along()
    stage.open(held=True)
    stage.go("overview")
    stage.control(action="factor", factor=factor)
    stage.expect(stage.part("animation").count)
    stage.page.evaluate(WATCH)


@pytest.mark.parametrize("motion", ["no-preference", "reduce"])
def test_the_pod_travels_is_scheduled_and_fills(stage, motion):
    stage.page.emulate_media(reduced_motion=motion)
    watch(stage, 3)
    stage.apply(POD % ("web", 1))
    stage.wait("the container starts", lambda: stage.page.evaluate("played.at(-1)?.moment") == "container")
    stage.control(action="factor", factor=1)  # otherwise etcd's last entry is shown for less than one tick
    stage.wait("all was played", lambda: "Running" in stage.shown("etcd-entry"))
    played = stage.page.evaluate("played")
    last = {each["moment"]: each for each in played}
    assert list(last) == [
        "message", "stored", "asks", "fits", "score", "lot", "choice", "bound", "sandbox", "image", "container"
    ]
    assert "needs 1 CPU" in last["asks"]["text"] and " free" in last["asks"]["text"]
    assert "base score" in last["score"]["text"] and "random pick" in last["choice"]["text"]
    assert "10.244." in last["sandbox"]["text"] and "container" in last["container"]["text"].split()
    if motion == "reduce":
        assert all(len(each["places"]) <= 3 for each in played), "only a change of size moves the Pod"
    else:
        assert sum(len(each["places"]) > 2 for each in played) >= 4
    stage.expect(lambda: stage.part("followed").count() == 0 and stage.page.locator(".telling").count() == 1)
    stage.expect(lambda: "random pick" not in stage.shown("overview"), "the scores are gone with their step")
    stage.wait("its traces fade", lambda: stage.page.locator(".telling").count() == 0)
    stage.expect(lambda: stage.page.locator("[data-arrow]").count() == 0)
    stage.time.release()
    stage.expect(lambda: stage.violations() == [])


def test_only_views_with_travelling_messages_slow_commands_down(stage):
    told = []
    stage.page.on("websocket", lambda socket: socket.on("framesent", lambda frame: told.append(json.loads(frame))))
    stage.time.read_along()
    stage.open(held=True)
    for view, animates in (("terminal", True), ("stage", False), ("overview", True)):
        stage.go(view)
        stage.wait(view, lambda wanted=animates: [each["animates"] for each in told if "seen" in each][-1] is wanted)
    stage.part("create-pod").click()
    stage.expect(lambda: "nginx" in stage.shown("followed") and stage.part("lesson").count() == 0, "it plays here")
