"""A phone on another host scans the QR code on the projector, and joins the class."""

import os
import re
import subprocess
import sys
from contextlib import contextmanager

import pytest
from browser_stage import Stage, launch
from live_server import SMALL_CLUSTER
from network_hosts import laptop_and_phone
from waiting import until

pytestmark = [pytest.mark.integration, pytest.mark.needs("ip", "zbarimg")]

# In a container, Orrery would not trust its own addresses. This namespace stands for a laptop.
ON_A_LAPTOP = (
    "import sys; from orrery.system import addresses; addresses.isolation = lambda: None; "
    "from orrery.cli import main; sys.exit(main())"
)


@contextmanager
def class_on(laptop, folder):
    """Start a class with the usual host and ports, and yield the presenter's private address."""
    log = folder / "server.log"
    line = ["serve", "--class", "--no-data", "--etcd-ports", "off", "--checkpoint-memory", "300Mi", SMALL_CLUSTER]
    variables = os.environ | {"ORRERY_STATE": str(folder / "state"), "PYTHONUNBUFFERED": "1"}
    command = laptop.command(sys.executable, "-c", ON_A_LAPTOP, *line)
    with log.open("wb") as output, subprocess.Popen(command, env=variables, stdout=output, stderr=output) as server:
        try:
            yield until(lambda: re.findall(r"http://\S+#present=[\w-]+", log.read_text()), log.read_text)[0]
        finally:
            server.terminate()
    assert "Traceback" not in log.read_text()


def scanned(picture):
    return subprocess.run(["zbarimg", "--quiet", "--raw", picture], capture_output=True, text=True).stdout.strip()


def test_a_phone_scans_the_code_follows_the_presenter_and_gets_a_branch(playwright, headless, tmp_path):
    with (
        laptop_and_phone() as (laptop, phone),
        class_on(laptop, tmp_path) as private_address,
        launch(playwright.chromium, laptop.launcher(headless, tmp_path)) as on_laptop,
        launch(playwright.chromium, phone.launcher(headless, tmp_path)) as on_phone,
    ):
        presenter = Stage(on_laptop.new_page(viewport={"width": 1280, "height": 720}, locale="en-US"), None, False)
        presenter.page.goto(private_address)
        code = presenter.part("invitation").locator("img")  # the invitation opens by itself
        presenter.expect(lambda: code.evaluate("picture => picture.naturalWidth"))
        presenter.time.settle()
        presenter.page.screenshot(path=tmp_path / "projector.png")
        address = scanned(tmp_path / "projector.png")
        assert address == f"http://{laptop.address}:8000"
        presenter.page.keyboard.press("Escape")

        student = Stage(on_phone.new_page(viewport={"width": 390, "height": 844}, locale="ko-KR"), None, False)
        student.page.goto(address)
        student.part("own-branch").wait_for()
        assert student.page.evaluate("isSecureContext") is False, "phones lack what browsers allow only on localhost"
        presenter.go("raft")
        student.wait("the phone follows", lambda: "#/raft" in student.page.url)
        student.part("own-branch").click()
        student.part("own-branch-name").fill("민지")
        student.part("own-branch-go").click()
        student.wait("the phone shows its own branch", lambda: "branch=b" in student.page.url)
        refused = student.page.evaluate(
            "fetch('/api/control', {method: 'POST', headers: {'content-type': 'application/json'}, "
            "body: JSON.stringify({action: 'pause'})}).then((answer) => answer.status)"
        )
        assert refused == 403
        assert presenter.errors == student.errors == []
