"""Nothing moves the Overview's components, workers and Services, and every fault is drawn where it is."""

import re

import pytest

pytestmark = pytest.mark.integration

# Notes in every frame what has moved or gone.
WATCH = """() => {
  const read = () => new Map([...document.querySelectorAll('main [data-thing]:not([data-thing^="pod:"])')].map(
    (thing) => [thing.dataset.thing, thing.getBoundingClientRect()]));
  const first = read();
  window.moved = new Set();
  const look = () => {
    const now = read();
    for (const [id, place] of first)
      if (!['left', 'top', 'right', 'bottom'].every((side) => Math.abs(place[side] - now.get(id)?.[side]) <= 2))
        moved.add(id);
    requestAnimationFrame(look);
  };
  look();
  return first.size;
}"""
FONT_SIZE = "(line) => parseFloat(getComputedStyle(line).fontSize)"
GUEST = """{apiVersion: v1, kind: Pod, metadata: {name: guest},
spec: {nodeName: cp-1, containers: [{name: web, image: "nginx:1.27"}]}}"""
OTHERS = ["client", "lb", "registry", "cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-4"]
ARGUMENTS = {
    "host": "worker-3", "component": "worker-3/kube-proxy", "peer": "worker-1", "groups": [["worker-3"], OTHERS],
    "extra_ms": 50, "probability": 0.2, "skew_ms": 5000,
}


def open_map(stage):
    stage.open()
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.go("overview")
    stage.server.real_time()
    return stage.page.locator("[data-host=worker-3]")


def test_nothing_moves_through_a_creation_a_crash_a_partition_and_a_drain(stage):
    worker = open_map(stage)
    stage.part("add-shop").click()
    stage.advance_until("the shop has visitors", lambda: "visitors" in stage.shown("service-row"))
    room = stage.at_rest(stage.part("figure").bounding_box)
    assert room["width"] * room["height"] > 0.7 * 1280 * 720
    assert stage.page.evaluate(WATCH) > 24
    stage.part("speed-mode").select_option("cinematic")
    stage.part("create-pod").click()
    stage.expect(lambda: "nginx is running" in stage.shown("narration"))
    stage.server.real_time()
    assert stage.server.post("/api/apply", {"text": GUEST})[0] == 200
    stage.expect(lambda: "guest" in stage.shown("overview"))
    for fault in ({"fault": "crash-host", "host": "worker-3"}, {"fault": "partition", "groups": ARGUMENTS["groups"]}):
        assert stage.server.post("/api/fault", fault)[0] == 200
        stage.advance_until("the eviction is counted down", lambda: "evicted in" in worker.inner_text(), 10)
        if fault["fault"] == "partition":
            stage.advance_until("its Pods are evicted", lambda: "Terminating" in worker.inner_text(), 30)
        assert stage.part("figure").bounding_box() == room
        stage.part("heal-all").click()
        stage.advance_until("it is back", lambda: worker.get_attribute("data-tone") == "plain", 5)
    # kubectl does not drain a node with a Pod that no controller owns.
    with_pods = stage.page.locator("[data-host^=worker]:has([data-pod])")
    name = with_pods.filter(has_not_text=re.compile("nginx|guest")).first.get_attribute("data-host")
    worker = stage.page.locator(f"[data-host={name}]")
    stage.part(f"open-host:{name}").click()
    stage.part("menu-drain").click()
    stage.advance_until("it is drained", lambda: not worker.locator("[data-pod]").count())
    stage.expect(lambda: "cordoned" in worker.inner_text())
    assert stage.page.evaluate("[...moved]") == []


def test_an_application_has_one_paint_and_a_long_sentence_can_be_read_on_a_phone(stage):
    open_map(stage)
    stage.part("add-shop").click()
    stage.advance_until("the shop has visitors", lambda: "visitors" in stage.shown("service-row"))

    def paints(name):
        marks = stage.page.locator(f".thing[title^={name}] .painted, .painted[title^='shop/{name}']")
        return marks.evaluate_all("(all) => all.map((each) => getComputedStyle(each).background)")

    stage.expect(lambda: len(paints("cart")) == 4, "its Pod, its shares of two bars, and its Service")
    assert len({*paints("cart")}) == len({*paints("api")}) == 1 and paints("cart")[0] != paints("api")[0]
    stage.expect(lambda: 19 <= stage.part("narration").evaluate(FONT_SIZE) <= 21)

    stage.page.set_viewport_size({"width": 320, "height": 700})
    room = stage.at_rest(stage.part("figure").bounding_box)
    for host in ("worker-1", "worker-2", "worker-3", "cp-1", "cp-2"):
        assert stage.server.post("/api/fault", {"fault": "crash-host", "host": host})[0] == 200
    stage.part("narration-more").click()
    stage.expect(lambda: stage.shown("narration-whole") == stage.shown("narration"))
    assert stage.part("figure").bounding_box() == room


def test_a_deleted_pod_stays_crossed_out_in_its_slot(stage):
    worker = open_map(stage)
    assert stage.server.post("/api/apply", {"text": GUEST.replace("cp-1", "worker-3")})[0] == 200
    pod = worker.locator(".thing[title^=guest]")
    stage.advance_until("it runs", lambda: "Running" in worker.inner_text())
    stage.pause()
    pod.click()
    stage.part("menu-delete").click()
    stage.advance_until("it is gone", lambda: pod.locator(".fig-struck").count() == 1)


def test_every_fault_that_a_plain_worker_can_have_is_named_on_it(stage):
    worker, said = open_map(stage), set()
    stage.pause()
    known = stage.server.get("/api/faults")[1]
    faults = [each for each in known if each["undo"] and each["name"] not in ("break-gpu", "corrupt-disk")]
    faults = [each for each in faults if each["target"] not in ("container", "zone")]
    for each in faults:
        given = {one["name"]: ARGUMENTS[one["name"]] for one in each["arguments"] if one["name"] in ARGUMENTS}
        assert stage.server.post("/api/fault", {"fault": each["name"], **given})[0] == 200
        stage.advance_until(each["name"], lambda: worker.get_attribute("data-tone") != "plain", 0.1)
        said.add(worker.locator(".words.hue").last.inner_text())
        assert stage.server.post("/api/fault", {"fault": "heal-all"})[0] == 200
        stage.advance_until("it is repaired", lambda: worker.get_attribute("data-tone") == "plain")
    assert len(said) == len(faults) > 10
