"""A class: a viewer is offered no action, follows the presenter, and makes a branch of their own."""

import re
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from browser_stage import Stage
from live_server import LiveServer
from playwright.sync_api import Browser
from real_tools import tools
from waiting import HANG_S

from classroom import Member
from orrery.server.web.routes import ROUTES, Need

pytestmark = pytest.mark.integration

Enter = Callable[..., Stage]

REFUSAL = "Make my own branch"

# Sends requests as a script in the viewer's page could, and returns the statuses.
TRY = """
(paths) => Promise.all(paths.map(async (path) => {
  const body = JSON.stringify({id: 'main', action: 'rename', name: 'mine'});
  const headers = {'content-type': 'application/json'};
  return (await fetch(path.replace(/{.*}/, 'x'), {method: 'POST', headers, body})).status;
}))
"""


@pytest.fixture(scope="module")
def classroom(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveServer]:
    server = LiveServer(tmp_path_factory.mktemp("class"), "--class", "--host", "127.0.0.1")
    yield server
    server.close()


@pytest.fixture
def enter(chromium: Browser, classroom: LiveServer) -> Iterator[Enter]:
    """Opens the page of another person, with cookies of its own. It gets the part of the address after #."""
    contexts = []

    def open_page(mark: str = "/stage") -> Stage:
        context = chromium.new_context(viewport={"width": 1280, "height": 720}, locale="en-US")
        contexts.append(context)
        page = context.new_page()
        stage = Stage(page, classroom, False)
        page.goto(f"{classroom.address}/?lang=en&theme=dark#{mark}")
        stage.part("role").wait_for()
        return stage

    yield open_page
    for context in contexts:
        context.close()


def test_a_viewer_is_offered_no_action_and_is_refused(enter: Enter, classroom: LiveServer) -> None:
    viewer = enter()
    before = classroom.get("/api/run")[1]["inputs"]
    viewer.expect(lambda: viewer.part("own-branch").is_visible())
    for name in ("run-deployment", "first-pod", "faults", "heal-all", "speed-mode", "step", "view-terminal", "skip",
                 "paste-yaml", "terminal-toggle", "kubeconfig"):
        viewer.expect(lambda name=name: not viewer.part(name).is_visible(), name)
    viewer.go("overview")
    viewer.page.locator("[data-level=full] [data-host=worker-1]").wait_for()
    viewer.expect(lambda: viewer.part("power-worker-1").count() == 0)
    viewer.go("stage")
    viewer.part("component-cp-1/etcd").click()
    viewer.part("purpose").wait_for()
    viewer.part("host-worker-2").locator("button.title").click(button="right")
    viewer.expect(lambda: viewer.part("menu").get_by_role("menuitem").count() == 1)
    viewer.expect(lambda: viewer.page.locator("[data-testid^='action-']").count() == 0)
    for key in ("Escape", "x", "`"):
        viewer.page.keyboard.press(key)
    viewer.expect(lambda: viewer.part("fault-panel").count() == viewer.part("terminal").count() == 0)
    viewer.part("find").click()
    viewer.part("finder-text").fill("crash")
    viewer.part("finding").first.wait_for()
    viewer.expect(lambda: viewer.page.locator("[data-kind=fault]").count() == 0)
    viewer.page.keyboard.press("Escape")
    viewer.go("scenes")
    viewer.part("card-who-may").wait_for()
    viewer.expect(lambda: viewer.part("scene-who-may").is_visible() and not viewer.part("live-who-may").is_visible())
    viewer.page.evaluate("location.hash = '#/terminal'")
    viewer.part("terminal").wait_for()
    viewer.wait("the terminal is refused", lambda: REFUSAL in viewer.page.locator(".xterm-rows").inner_text())
    actions = [path.split()[1] for path, to in ROUTES.items() if path.startswith("POST") and to.need is not Need.LOOK]
    assert set(viewer.page.evaluate(TRY, actions)) == {403}
    after = classroom.get("/api/run")[1]["inputs"]
    assert after == before, "nothing has reached the cluster"
    viewer.part("play-pause").click()
    viewer.wait("only this page is paused", viewer.part("back-to-live").count)
    assert classroom.get("/api/info")[0] == 200 and viewer.errors == []


def test_a_class_follows_the_presenter_and_a_student_makes_a_branch(
    enter: Enter, classroom: LiveServer, tmp_path: Path
) -> None:
    secret = re.findall("#present=([\\w-]+)", classroom.log.read_text())[-1]
    presenter = enter(f"present={secret}")
    presenter.wait("the address for viewers", lambda: presenter.part("role").count())
    presenter.expect(lambda: secret not in presenter.page.url)
    presenter.part("invite").click()
    presenter.expect(lambda: "Other devices cannot connect" in presenter.text("invitation-closed"))
    presenter.page.keyboard.press("Escape")
    viewer = enter()
    presenter.go("raft")
    viewer.wait("the viewer follows", lambda: "#/raft" in viewer.page.url)
    viewer.go("events")
    viewer.wait("and then looks around", lambda: viewer.part("follow").get_attribute("aria-pressed") == "false")
    viewer.part("follow").click()
    viewer.wait("the viewer follows again", lambda: "#/raft" in viewer.page.url)
    viewer.part("find").click()
    viewer.part("finder-text").wait_for()
    with presenter.page.expect_response(lambda answer: "/events" in (answer.request.post_data or "")):
        presenter.go("events")
    viewer.keeps(lambda: "#/raft" in viewer.page.url, "the page does not change while somebody types", 500)
    viewer.page.keyboard.press("Escape")
    viewer.wait("the viewer catches up", lambda: "#/events" in viewer.page.url)
    presenter.go("stage")
    viewer.part("own-branch").click()
    viewer.part("own-branch-name").fill("Minji")
    viewer.part("own-branch-go").click()
    viewer.wait("the branch is on the screen", lambda: "branch=b" in viewer.page.url)
    viewer.go("stage")
    viewer.wait("a participant can act there", viewer.part("run-deployment").count)
    viewer.part("run-deployment").click()
    viewer.wait("the Pods appear in the branch", lambda: len(viewer.pods("web-")) == 3)
    viewer.page.reload()
    viewer.wait("the page stays in the branch", lambda: len(viewer.pods("web-")) == 3)
    viewer.expect(lambda: viewer.part("follow").get_attribute("aria-pressed") == "false")
    use_kubectl(viewer, tmp_path / "kubeconfig")
    assert presenter.pods("web-") == presenter.pods("mine") == []
    assert presenter.errors == viewer.errors == []


def use_kubectl(student: Stage, kubeconfig: Path) -> None:
    """Creates a Pod in the student's branch with the kubeconfig that the page offers."""
    with student.page.expect_download() as download:
        student.part("kubeconfig").click()
    download.value.save_as(kubeconfig)
    command = [str(tools("1.37") / "kubectl"), "--kubeconfig", str(kubeconfig), "run", "mine", "--image=nginx:1.27"]
    created = subprocess.run(command, capture_output=True, text=True, timeout=HANG_S, check=False)
    assert created.stdout == "pod/mine created\n", created.stderr
    student.wait("the Pod of kubectl appears", lambda: student.pods("mine"))


def test_the_private_address_is_gone_from_the_page_and_works_once(classroom: LiveServer) -> None:
    secrets = re.findall("#present=([\\w-]+)", Path(classroom.log).read_text())
    assert len(secrets) == 2
    assert classroom.post("/api/access/presenter", {"secret": secrets[0]})[0] == 403


def test_the_presenter_picks_another_address_and_sees_advice_when_none_is_left(enter, classroom):
    wifi, cable = "http://192.168.0.7:8000", "http://10.1.1.5:8000"
    network = {"address": wifi, "addresses": [{"url": wifi, "interface": "Wi-Fi"}, {"url": cable, "interface": "LAN"}]}
    presenter = enter("present=" + re.findall("#present=([\\w-]+)", classroom.log.read_text())[-1])
    presenter.part("invite").wait_for()
    view = presenter.page.request.get(f"{classroom.address}/api/access").json()
    presenter.page.route("**/api/access", lambda route: route.fulfill(json=view | network))
    presenter.part("invite").click()
    presenter.expect(lambda: presenter.text("invitation-address") == wifi)
    presenter.part("invitation-choice").select_option(label="10.1.1.5 · LAN")
    presenter.expect(lambda: "10.1.1.5" in presenter.part("invitation").locator("img").get_attribute("src"))
    presenter.page.reload()
    presenter.part("invite").click()
    presenter.expect(lambda: presenter.text("invitation-address") == cable)
    network.clear()
    presenter.expect(lambda: "--host 0.0.0.0" in presenter.text("invitation-closed"))


def test_a_student_who_opens_an_exercise_stays_there_while_the_lesson_moves_on(enter, classroom):
    presenter, student, held = Member(classroom, presents=True), enter(), []
    presenter.send("start", id="raft")
    student.part("scene-say").wait_for()
    student.page.route(re.compile(r"/api/exercise(\?|$)"), lambda route: held.append(route))
    # As if a step had opened its view before the browser reported the new address.
    student.page.evaluate("location.hash = '#/exercise/run-this-pod'; history.replaceState(null, '', '#/raft')")
    student.wait("the exercise is requested", lambda: held)
    presenter.arrive(0)
    presenter.send("next")
    presenter.arrive(1)
    held[0].continue_()
    student.expect(student.part("lab").count, "the exercise is open")
    presenter.send("end")


def test_a_follower_sees_the_presenters_step_and_another_viewer_holds_only_their_screen(
    enter: Enter, classroom: LiveServer
) -> None:
    secret = re.findall("#present=([\\w-]+)", classroom.log.read_text())[-1]
    presenter, follower, other = enter(f"present={secret}"), enter("/"), enter("/")
    for each in (presenter, other):
        each.page.evaluate("window.readsAlong = true")
    presenter.go("overview")
    presenter.part("create-pod").click()
    presenter.expect(lambda: "stores the Pod" in presenter.narration())
    for key, said in (("PageDown", "stores the Pod"), ("PageDown", "without a node"), ("PageUp", "stores the Pod")):
        presenter.page.keyboard.press(key)
        presenter.expect(lambda said=said: said in presenter.narration() and presenter.is_held())
        follower.expect(lambda said=said: said in follower.narration() and follower.now_ns() == presenter.now_ns())
    other.page.keyboard.press("PageDown")
    other.expect(lambda: "without a node" in other.narration() and other.is_held())
    presenter.page.keyboard.press(" ")
    follower.expect(lambda: "is running on" in follower.narration() and "is running on" in presenter.narration())
    other.keeps(lambda: "without a node" in other.narration(), "who does not follow still holds")
