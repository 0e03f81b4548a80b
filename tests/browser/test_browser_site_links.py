"""Links that are opened on a first visit of a static site, and an update of the site during a visit."""

import json
import re
import shutil

import pytest
from browser_stage import Stage
from site_visits import ask_from, until_kept, until_live, visitor
from static_host import hosted

from orrery.cli.application import run as orrery

pytestmark = pytest.mark.integration


def follow(chromium, address: str, link: str) -> Stage:
    """Opens the link's part after `#` on the site."""
    stage = visitor(chromium, address, viewport={"width": 1600, "height": 900}, service_workers="block")
    stage.page.goto(f"{address}#{link.partition('#')[2]}")
    until_live(stage)
    return stage


def shown_run(stage: Stage) -> dict:
    return ask_from(stage.page, "GET", f"/api/run/file{stage.page.evaluate('location.search')}")


def share(stage: Stage) -> tuple[str, str]:
    """The link and the digest."""
    stage.part("share").click()
    return stage.part("share-link").input_value(), stage.text("share-digest")


def type_line(stage: Stage, line: str) -> None:
    stage.page.locator("[data-testid=terminal-tab] .ready").wait_for()
    stage.page.keyboard.type(f"{line}\n")


def test_a_prepared_scene_plays_without_python_and_goes_live_with_it(chromium, site_address):
    stage, held = visitor(chromium, site_address, service_workers="block"), []
    stage.page.context.route("**/start.json", lambda route: held.append(route))
    stage.page.goto(f"{site_address}#/present/first-deployment")
    stage.page.locator("[data-testid=scene][data-waits=true]").wait_for()
    stage.expect(lambda: "201 Created" in stage.shown("hop-kube-apiserver>kubectl"))
    stage.page.keyboard.press("PageDown")
    stage.page.locator("[data-testid=scene][data-step='1']").wait_for()
    stage.page.mouse.move(600, 30, steps=3)
    stage.page.locator("[data-host=worker-2]").click(position={"x": 6, "y": 80})  # beside its Pods
    stage.expect(lambda: "worker-2" in stage.shown("menu") and not stage.shown("site-loading"))
    stage.part("menu-crash-host").click()
    stage.wait("the click is acknowledged", lambda: stage.shown("site-loading"))
    stage.page.context.unroute("**/start.json")
    stage.page.locator("[data-host='worker-2'][data-tone=bad]").wait_for()
    assert held and stage.errors == []


def test_a_link_opens_a_step_of_a_lesson(chromium, site_address):
    stage = follow(chromium, site_address, "#/study/lecture/1/2")
    stage.wait("the step is shown", lambda: "Goal 2" in stage.shown("scene-say"))
    assert stage.errors == []


def test_links_open_a_part_of_a_lesson_and_a_step_of_a_detour(chromium, site_address):
    stage = follow(chromium, site_address, "#/study/lecture/6")
    first = str(ask_from(stage.page, "GET", "/api/lessons")["lessons"][0]["parts"][5]["first"])
    stage.wait("another part is shown", lambda: stage.part("scene").get_attribute("data-step") == first)
    stage.page.evaluate("location.hash = '#/study/lecture/5/9'")
    stage.wait("a step of a detour is shown", lambda: "runs as Pods" in stage.shown("scene-say"))
    stage.wait("it has its own notes", lambda: "static Pod" in stage.shown("lesson-notes"))
    assert stage.errors == []


def test_a_link_opens_a_configured_cluster(chromium, site_address):
    stage = follow(chromium, site_address, "#cluster={apiVersion: orrery.dev/v1, kind: Cluster, workers: 2}")
    stage.wait("its branch is shown", lambda: "branch=" in stage.page.url)
    stage.go("stage")
    stage.expect(lambda: stage.page.locator("[data-testid^=host-worker-][data-up]").count() == 2)
    assert stage.errors == []


def test_a_run_has_the_same_digest_from_a_server_to_a_site_and_back(chromium, live_server, site_address):
    live_server.begin_again()
    served = Stage(chromium.new_page(locale="en-US", reduced_motion="reduce"), live_server, False)
    served.open()
    live_server.real_time(5)
    served.part("run-deployment").click()
    served.wait("the Pods run", lambda: served.run_all("web-", 3))
    served.control(action="pause")
    link, digest = share(served)

    stage = follow(chromium, site_address, link)
    stage.page.get_by_text("Its replay matches the saved run").wait_for()
    assert shown_run(stage)["digest"] == digest
    stage.go("stage")
    stage.expect(lambda: stage.run_all("web-", 3))
    stage.part("play-pause").click()
    stage.act_on_host("worker-4", "crash-host")
    stage.expect(lambda: stage.part("host-worker-4").get_attribute("data-up") == "false")
    stage.part("play-pause").click()
    stage.expect(lambda: stage.part("play-pause").get_attribute("data-paused") == "true")
    link, later = share(stage)
    assert link.startswith(f"{site_address}#") and later != digest

    served.page.goto("about:blank")
    served.page.goto(link.replace(site_address, f"{live_server.address}/"))
    served.page.get_by_text("Its replay matches the saved run").wait_for()
    assert shown_run(served)["digest"] == later
    assert stage.errors == served.errors == []


def test_a_hand_in_from_a_server_continues_on_a_site(chromium, live_server, site_address, tmp_path, capsys):
    def hand_in(student: Stage) -> dict:
        student.part("exercise-more").click()
        student.part("hand-in").click()
        student.part("hand-in-name").fill("Team Falcon")
        with student.page.expect_download() as saved:
            student.part("hand-in-file").click()
        return json.loads(saved.value.path().read_text())

    live_server.begin_again()
    served = Stage(chromium.new_page(viewport={"width": 1600, "height": 900}, locale="en-US"), live_server, False)
    served.page.goto(f"{live_server.address}/#/exercise/run-this-pod")
    pod = served.part("task").get_by_role("button").first.inner_text()
    served.page.locator("[data-testid=lab][aria-busy=false]").wait_for()
    type_line(served, f"kubectl set image pod/{pod} {pod}=nginx:1.27")
    served.part("debrief").wait_for()
    handed, run = hand_in(served), shown_run(served)
    served.part("hand-in-link").click()
    link = served.part("hand-in-address").input_value()

    stage = follow(chromium, site_address, link)
    stage.part("resume-yes").click()
    passed = stage.page.locator("[data-testid=exercise-run-this-pod][data-state=passed]")
    stage.wait(lambda: f"{handed} is continued; the dialog: {stage.shown('resume-dialog')!r}", passed.count)
    passed.click()
    stage.part("debrief").wait_for()
    again = hand_in(stage)
    assert again == handed, f"not solved by the same inputs at the same step:\n{again}\n{handed}"
    continued = shown_run(stage)
    assert continued["seed"] == run["seed"] and continued["inputs"]
    (tmp_path / "run.json").write_text(json.dumps(continued))
    assert orrery(["replay", str(tmp_path / "run.json")]) == 0
    assert continued["digest"] in capsys.readouterr().out
    assert stage.errors == []


@pytest.mark.parametrize("service_workers", ["block", "allow"], ids=["as-over-http", "as-over-https"])
def test_an_update_never_mixes_the_files_of_two_versions(chromium, site_folder, tmp_path, service_workers):
    folder = shutil.copytree(site_folder, tmp_path / "course")
    with hosted(folder) as address:
        stage, asked = visitor(chromium, address, service_workers=service_workers), []
        stage.page.on("request", lambda request: asked.append(request.url))
        stage.page.on("response", lambda answer: answer.status < 400 or stage.errors.append(answer.url))

        def versions() -> set[str]:
            """Of the files that the page and its worker have asked for since the last call."""
            found = set(re.findall(r"files-\w+", " ".join(asked)))
            asked.clear()
            return found

        stage.page.goto(address)
        until_live(stage)
        if service_workers == "allow":
            stage.page.evaluate("navigator.serviceWorker.ready.then(() => true)")
        (old,) = versions()

        lesson = tmp_path / "lesson.yaml"
        lesson.write_text("{format: lesson/1, title: New, parts: [{title: One, minutes: 1, steps: [{say: Hello.}]}]}")
        assert (
            orrery(["site", str(folder), "--seed", "7", "--empty", "--prepare", "none", "--lesson", str(lesson)]) == 0
        )
        (new,) = {path.name for path in folder.glob("files-*")} - {old}
        stage.go("terminal")
        type_line(stage, "etcdctl member list && kubectl create deployment hello --image=nginx")
        stage.page.get_by_text("deployment.apps/hello created").first.wait_for()
        assert any(url.endswith(".js") for url in asked), "the page loads a part after the update"
        assert versions() == {old}

        until_kept(stage)
        stage.page.reload()
        until_live(stage)
        assert "hello" in json.dumps(shown_run(stage)["inputs"])
        assert versions() == {new}

        if service_workers == "allow":
            stage.page.context.set_offline(True)
            stage.page.reload()
            until_live(stage)
            assert len(versions()) == 1
        assert stage.errors == []
