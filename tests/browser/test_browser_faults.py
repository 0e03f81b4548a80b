"""Faults injected with the mouse: etcd members and a worker crash and recover."""

import re

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

PATIENT = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: patient}\n"
HOPELESS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: hopeless}\n"


def test_etcd_elects_a_new_leader_and_recovers_from_a_lost_quorum(stage: Stage) -> None:
    stage.open(held=True)
    stage.run_deployment()
    stage.control(action="factor", factor=4)
    first = stage.wait("there is a leader", stage.leader)
    term = stage.term(first)
    stage.act(first, "crash-process")
    stage.wait("it is shown as crashed", lambda: "crashed" in stage.text(f"component-{first}"))
    stage.expect(lambda: stage.state(first) == "crashed" and "crashed" in stage.text("inspector-state"))
    stage.expect(lambda: stage.part("action-crash-host").count() == 1 and stage.part("action-break-gpu").count() == 0)
    stage.apply(PATIENT)
    second = stage.wait("there is a new leader", lambda: (leader := stage.leader()) and leader != first and leader)
    higher = stage.term(second)
    assert higher > term
    stage.go("raft")
    card = stage.part(f"raft-{second}")
    stage.wait("the Raft view agrees", lambda: "leader" in card.inner_text() and f"term {higher}" in card.inner_text())
    stage.wait("the write that waited has succeeded", lambda: not stage.part("yaml-dialog").is_visible())
    stage.save_screenshots("2-raft-elected")
    stage.go("objects")
    stage.part("kind-configmaps").click()
    stage.wait("the ConfigMap exists", lambda: stage.part("object-configmaps-patient").count())
    stage.go("stage")
    stage.save_screenshots("2-leader-elected")
    lose_the_quorum(stage, first, second)


def lose_the_quorum(stage: Stage, first: str, second: str) -> None:
    stage.act(second, "crash-process")
    stage.go("raft")
    stage.wait("one of three is up", lambda: "1/3" in stage.text("quorum-dial").replace(" ", ""))
    stage.wait("no quorum", lambda: "Quorum lost" in stage.text("quorum-verdict"))
    stage.save_screenshots("2-quorum-lost")
    stage.go("stage")
    stage.control(action="mode", mode="real-time")
    stage.control(action="factor", factor=10)
    stage.apply(HOPELESS)
    stage.wait("the write is refused", stage.part("yaml-error").count)
    refusal = stage.text("yaml-error")
    # The reason depends on the instant: the API server passes on whichever error it last got from etcd,
    # or the load balancer already considers all API servers unhealthy.
    assert "hopeless" in refusal and re.search("Error from server|Unable to connect", refusal), refusal
    stage.save_screenshots("2-write-refused")
    stage.page.keyboard.press("Escape")
    stage.wait("the dialog closes", lambda: not stage.part("yaml-dialog").is_visible())
    stage.expect(lambda: stage.leader() is None and stage.part("object-configmaps-hopeless").count() == 0)
    assert stage.run_all("web-", 3), "running Pods keep running"
    stage.save_screenshots("2-pods-live-on")
    for member in (first, second):
        stage.act(member, "restart-process")
    stage.wait("there is a leader again", stage.leader)
    stage.apply(HOPELESS)
    stage.wait("writes succeed again", lambda: not stage.part("yaml-dialog").is_visible())
    stage.go("raft")
    stage.wait("all three are up", lambda: "Quorum available" in stage.text("quorum-verdict"))
    stage.expect(lambda: "3/3" in stage.text("quorum-dial").replace(" ", ""))
    stage.save_screenshots("2-healed")


def test_the_pods_of_a_crashed_worker_are_replaced(stage: Stage) -> None:
    stage.open(held=True)
    stage.run_deployment()
    stage.control(action="factor", factor=4)
    worker = stage.pods("web-")[0]["node"]
    before = {pod["name"] for pod in stage.pods("web-")}
    stage.act_on_host(worker, "crash-host")
    state = stage.part(f"host-state-{worker}")
    stage.wait("the host is down", lambda: state.inner_text().strip() == "host down")
    stage.wait("the clock runs fast", lambda: stage.rate() > 10)
    stage.advance_until("its node is not ready", lambda: state.inner_text().strip() == "NotReady", 10)
    stage.save_screenshots("3-worker-not-ready")

    def replaced() -> bool:
        fresh = [pod for pod in stage.pods("web-") if pod["node"] != worker]
        return len(fresh) == 3 and all("Running" in pod["said"] for pod in fresh)

    stage.wait("the Pods are evicted", lambda: any(
        pod["name"] in before and "Running" not in pod["said"] for pod in stage.pods("web-")))
    stage.advance_until("three Pods are running on other nodes", replaced, 20)
    stage.save_screenshots("3-worker-replaced")
    stage.act_on_host(worker, "restart-host")
    stage.advance_until("its node is ready again", lambda: state.inner_text().strip() == "Ready")


def test_a_reset_slider_repairs_its_fault_and_disk_faults_can_be_undone(stage: Stage) -> None:
    stage.server.real_time()
    stage.open(held=True)
    stage.page.keyboard.press("x")
    stage.part("fault-target").select_option("cp-2")
    stage.part("slide-skew-clock").focus()
    stage.page.keyboard.press("ArrowRight")
    stage.wait("the clock of cp-2 is marked as wrong", stage.part("ail-skew-cp-2").count)
    stage.wait("the timeline marks the fault", stage.part("timeline-step").count)
    stage.page.keyboard.press("ArrowLeft")
    stage.wait("the narration reports the repair", lambda: "The clock on cp-2 is correct again" in stage.narration())
    stage.wait("the clock of cp-2 is right again", lambda: not stage.part("ail-skew-cp-2").count())
    stage.wait("the timeline marks the repair", lambda: "correct again" in stage.shown("timeline-step"))
    stage.expect(lambda: "None." in stage.text("fault-panel"))

    disk = {"lose-writes-disk": "lies", "tear-disk": "tears", "corrupt-disk": "damaged"}
    for fault, ail in disk.items():
        stage.part(f"fault-{fault}").click()
        stage.wait(f"cp-2 is marked {ail!r}", stage.part(f"ail-{ail}-cp-2").count)
    stage.part("broken-lose-writes-disk").scroll_into_view_if_needed()
    stage.save_screenshots("8-disks")
    for fault, ail in disk.items():
        stage.part(f"broken-{fault}").get_by_test_id("undo").click()
        stage.wait(f"cp-2 is no longer marked {ail!r}", lambda ail=ail: not stage.part(f"ail-{ail}-cp-2").count())
    stage.expect(lambda: "None." in stage.text("fault-panel"))


def test_a_line_previews_both_sides_and_leaves_one_border(stage: Stage) -> None:
    stage.open()
    stage.go("overview")
    stage.page.keyboard.press("x")
    stage.part("draw-cut").click()
    stage.part("cut-overlay").wait_for()
    stage.part("host-worker-4").wait_for()
    top, bottom = stage.at_rest(lambda: [stage.part(f"host-{name}").bounding_box() for name in ("cp-3", "worker-4")])
    stage.page.mouse.move(top["x"] - 8, top["y"] - 8)
    stage.page.mouse.down()
    stage.page.mouse.move(bottom["x"] - 8, bottom["y"] + bottom["height"] / 2, steps=3)
    stage.part("cut-side-1").first.wait_for()
    sides = [set(stage.part(f"cut-side-{side}").evaluate_all("all => all.map((one) => one.dataset.name)"))
             for side in (0, 1)]
    assert {"cp-3", "worker-4"} <= sides[0] and {"cp-1", "cp-2", "lb", "worker-1", "worker-3"} <= sides[1]
    stage.page.mouse.up()
    borders = stage.page.locator("[data-testid^='partition-'] .border-line")
    stage.wait("there is one border", lambda: borders.count() == 1)
    stage.expect(lambda: stage.page.locator("[data-testid^='cut-link/']").count() == 0)
