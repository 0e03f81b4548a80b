"""Zooming and opening cards on the stage, and how messages move when time runs backward."""

import re

import pytest
from browser_stage import Stage

from orrery.bench.browser_speed import deployment

pytestmark = pytest.mark.integration

# For each drawn message, its positions along the link (0 to 1), frame by frame.
SHARES = """
() => {
  const seen = window.shares = {};
  const look = () => {
    for (const shadow of document.querySelectorAll('[data-message]')) {
      (seen[shadow.dataset.message] ??= []).push(shadow.spot.u);
    }
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}
"""
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: once}\nspec:\n  containers: [{name: c, image: 'nginx:1.27'}]\n"


def test_cards_are_opened_and_closed_by_pointer_keys_and_buttons(stage: Stage) -> None:
    stage.open()
    opened = stage.part("opened")
    stage.part("component-cp-2/etcd").dblclick()
    opened.wait_for()
    stage.expect(lambda: "open=component:cp-2/etcd" in stage.page.url)
    stage.expect(lambda: re.sub(r"\s+", " ", stage.text("breadcrumbs")).strip() == "Cluster cp-2 etcd")
    stage.page.reload()
    stage.part("opened").wait_for()
    stage.page.keyboard.press("Escape")
    stage.wait("its host", lambda: stage.page.url.endswith("open=host:cp-2") or "open=host:cp-2&" in stage.page.url)
    stage.page.keyboard.press("Backspace")
    stage.wait("the whole cluster is shown", lambda: opened.count() == 0)
    stage.part("host-worker-1").locator("button.title").focus()
    stage.page.keyboard.press("Enter")
    stage.wait("the keyboard opens a host", lambda: "open=host:worker-1" in stage.page.url and opened.count() == 1)
    stage.part("breadcrumbs").get_by_role("button", name="Cluster").click()
    stage.wait("no card is open", lambda: opened.count() == 0)
    world = stage.page.locator(".world")

    def zoom() -> float:
        found = re.search(r"scale\(([\d.]+)\)", world.get_attribute("style") or "")
        return float(found[1]) if found else 0.0

    stage.wait("the stage is not zoomed", lambda: zoom() == 1)
    stage.part("zoom-in").click()
    stage.wait("the stage is zoomed in", lambda: zoom() == 1.5)
    stage.page.keyboard.press("-")
    stage.wait("the stage is zoomed out again", lambda: zoom() == 1)
    box = stage.part("host-worker-2").bounding_box()
    stage.page.mouse.move(box["x"] + box["width"] / 2, box["y"] + box["height"] - 20)
    for _ in range(8):
        stage.page.mouse.wheel(0, -120)
        stage.time.settle()
    stage.wait("zooming in further opens the card", lambda: "open=host:worker-2" in stage.page.url)
    stage.page.keyboard.press("0")
    stage.wait("the whole cluster is shown again", lambda: opened.count() == 0 and zoom() == 1)


def test_messages_move_back_to_their_sender_when_time_runs_backward(stage: Stage) -> None:
    stage.open(held=True)
    stage.control(action="factor", factor=4)
    stage.apply(POD)
    stage.wait("the Pod is running", lambda: stage.run_all("once", 1))
    stage.part("play-pause").click()
    at_ns = stage.show_pause()
    stage.record(SHARES)
    stage.page.keyboard.press("r")
    stage.wait("earlier times are shown", lambda: stage.now_ns() < at_ns)

    def went_back() -> int:
        tracks: list[list[float]] = list(stage.page.evaluate("() => Object.values(window.shares)"))
        return sum(track[0] - track[-1] > 0.5 for track in tracks if len(track) > 3)

    stage.wait("messages move back to their senders", lambda: went_back() >= 4)


def test_a_small_screen_shows_the_whole_decision_and_leads_to_the_rules_of_a_proxy(stage: Stage) -> None:
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.open(held=True)
    stage.part("run-deployment").click()
    stage.expect(stage.part("decision-summary").is_visible)
    panel, decision = stage.part("inspector").bounding_box(), stage.part("decision-summary").bounding_box()
    assert decision["y"] + decision["height"] < panel["y"] + panel["height"], "the story leaves room for it"
    stage.time.release()
    stage.part("component-worker-1/kube-proxy").click()
    stage.part("look-inside").click()
    stage.part("proxy-costs").wait_for()
    costs = stage.part("proxy-costs").get_by_role("img").get_attribute("aria-label") or ""
    at_most = {line.partition(":")[0]: line.split()[-1] for line in costs.split("; ")}
    assert at_most == {"iptables": "10,014", "userspace": "10,001", "nftables": "14", "ipvs": "15", "kernelspace": "1"}


def test_the_first_screen_names_pods_numbers_and_zones(stage: Stage) -> None:
    stage.open()
    names = stage.page.locator("[data-testid^='pod-coredns'] .clip")
    stage.wait("CoreDNS is named", lambda: names.all_inner_texts() == ["coredns", "coredns"])
    stage.expect(lambda: re.search(r"requests\s+\d+", stage.text("component-cp-1/kube-apiserver")))
    stage.expect(lambda: stage.text("place-worker-4") == "zone-b")


def test_the_control_plane_makes_room_for_the_workers_and_eight_pods_keep_their_names(stage: Stage) -> None:
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.open()
    usual = stage.part("host-cp-1").bounding_box()["height"]

    def is_folded() -> bool:
        return stage.part("host-cp-1").bounding_box()["height"] < 0.7 * usual

    stage.part("host-worker-2").locator("button.title").click()
    stage.wait("the control plane is folded", is_folded)
    stage.part("component-cp-1/etcd").click()
    stage.wait("it unfolds for its own component", lambda: not is_folded())
    stage.part("host-worker-2").locator("button.title").click()
    stage.server.real_time(10)
    eight = deployment("web", 8).replace("spec: {containers", "spec: {nodeName: worker-2, containers")
    assert stage.server.post("/api/apply", {"text": eight})[0] == 200
    names = stage.page.locator("[data-testid^='pod-web-'] .app")
    stage.wait("eight Pods have their names", lambda: names.all_inner_texts() == ["web"] * 8)
    stage.page.set_viewport_size({"width": 390, "height": 844})
    stage.wait("the stage fits a phone", lambda: 380 < stage.page.locator(".world").bounding_box()["width"] < 391)
