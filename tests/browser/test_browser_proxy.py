"""A class behind a real nginx with TLS and a path, set up by the recipe of docs/teaching/large-class.md."""

import shlex
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest
from browser_stage import ARTIFACTS, Stage
from live_server import ROOT, LiveServer
from manual import BLOCK
from playwright.sync_api import Browser, BrowserContext, Locator, Page, expect
from real_nginx import running_nginx

import classroom
from orrery.bench.ports import free_port
from orrery.server.web.pki import credentials

NAME = "class.localhost"  # Chromium takes it for this machine, and the server does not
GUIDE = (ROOT / "docs" / "teaching" / "large-class.md").read_text()
RECIPE = dict(BLOCK.findall(GUIDE.partition("## Behind a proxy")[2].partition("\n## ")[0]))
TO_ITS_END = """fetch('api/lesson', {
  method: 'POST', headers: {'content-type': 'application/json'}, body: '{"action": "seek"}',
}).then((answer) => answer.ok)"""
pytestmark = [pytest.mark.integration, pytest.mark.needs("nginx")]


@contextmanager
def nginx(folder: Path, port: int, server: LiveServer, *, removes_path: bool) -> Iterator[None]:
    """The recipe, with the ports and the certificate of this test."""
    made, recipe = credentials(folder / "tls", [NAME]), RECIPE["nginx"]
    for old, new in {
        "443": f"127.0.0.1:{port}", "class.example.org": NAME,
        "/etc/ssl/orrery.crt": made.certificate_file, "/etc/ssl/orrery.key": made.key_file,
        "http://127.0.0.1:8000": server.address + "/" * removes_path,
    }.items():
        assert recipe.count(old) == 1
        recipe = recipe.replace(old, str(new))
    with running_nginx(folder, port, recipe):
        yield


def arrive(page: Page, step: int) -> None:
    page.locator(f"[data-testid=scene][data-step='{step}']").wait_for()
    assert page.evaluate(TO_ITS_END)  # the desk's key goes by the server's clock, which may be behind the page's
    page.locator(f"[data-testid=scene][data-step='{step}'][data-waits=true]").wait_for()


def download(link: Locator) -> str:
    with link.page.expect_download() as started:
        link.click()
    return Path(started.value.path()).read_text()


@pytest.mark.parametrize("removes_path", [False, True])
def test_a_class_works_behind_nginx(chromium: Browser, tmp_path: Path, removes_path: bool) -> None:
    port, loaded, failed = free_port(), list[str](), list[str]()
    arguments = shlex.split(RECIPE["sh"].replace("class.example.org", f"{NAME}:{port}"))[2:]
    url = arguments[-1]

    def device(width: int, height: int) -> BrowserContext:
        made = chromium.new_context(
            viewport={"width": width, "height": height}, reduced_motion="reduce", ignore_https_errors=True
        )
        made.on("request", lambda request: loaded.append(request.url))
        made.on("response", lambda answer: answer.status < 400 or failed.append(f"{answer.status} {answer.url}"))
        return made

    server = LiveServer(tmp_path, *arguments)
    with closing(server), nginx(tmp_path, port, server, removes_path=removes_path):
        laptop = device(1280, 720)
        stage = Stage(laptop.new_page(), server, False)
        page, private = stage.page, f"{url}#present={classroom.secret_of(server)}"
        assert private in server.log.read_text()
        page.goto(private)
        expect(page.get_by_test_id("invitation-address")).to_have_text(url)
        stage.wait("the QR code is drawn", lambda: page.locator("img[src*=code]").evaluate("(img) => img.naturalWidth"))
        page.screenshot(path=ARTIFACTS / "proxy-invitation.png")
        page.keyboard.press("Escape")

        page.get_by_test_id("tools").click()
        assert f"server: https://{NAME}:{server.kube_port}" in download(page.get_by_test_id("kubeconfig"))
        page.goto(f"{url}#/terminal")
        expect(page.locator(".xterm-rows")).to_contain_text("root@cp-1")
        page.locator(".xterm-helper-textarea").focus()
        page.keyboard.type("kubectl get nodes\n")
        expect(page.locator(".xterm-rows")).to_contain_text("worker-1")
        page.screenshot(path=ARTIFACTS / "proxy-terminal.png")
        stage.part("share").click()
        stage.expect(lambda: page.get_by_test_id("share-link").input_value().startswith(f"{url}#run="))
        assert "run/1" in download(page.get_by_test_id("share-file"))
        page.keyboard.press("Escape")

        page.get_by_test_id("view-scenes").click()
        page.get_by_test_id("teach-lecture").click()
        arrive(page, 0)
        with laptop.expect_page() as opened:
            page.keyboard.press("w")
        desk = opened.value
        expect(desk.get_by_test_id("desk-next")).to_contain_text("Goal 1")
        for step in (1, 2, 3, 4):
            desk.keyboard.press("PageDown")
            arrive(page, step)
        phone = device(390, 844).new_page()
        phone.goto(f"{url.rstrip('/')}?lang=ko")
        phone.get_by_test_id("vote-1").click()
        expect(desk.get_by_test_id("split-1-0")).to_have_text("1")
        assert len(download(desk.locator("a[href*='votes.csv']")).splitlines()) > 1

        assert {cookie["path"] for cookie in phone.context.cookies() if cookie["httpOnly"]} == {"/orrery/"}
        assert any(address.endswith(".woff2") for address in loaded)
        assert [address for address in loaded if not address.startswith((url.rstrip("/"), "data:", "blob:"))] == []
        assert failed == stage.errors == []
        laptop.close()
        phone.context.close()
