"""A static site in other browsers than Chromium."""

import base64

import pytest
from browser_stage import ARTIFACTS
from other_browsers import Window, firefox, webkit

pytestmark = pytest.mark.integration

TERMINAL = "(document.querySelector('.xterm-rows')?.innerText.replaceAll('\\xa0', ' ') ?? '')"
NOTE = "(document.querySelector('[data-testid=site-ended], [data-testid=site-unsaved]')?.innerText ?? '')"
PODS = "[...document.querySelectorAll('[data-testid^=pod-hello]')]"


def until_live(window: Window) -> None:
    window.wait("!!document.querySelector('[data-testid=site-loading], [data-testid=site-ended]')")
    window.wait("!document.querySelector('[data-testid=site-loading]')")
    problem = window.read(NOTE)
    assert not problem or "seven days" in problem


@pytest.mark.parametrize("browser", [firefox, webkit])
def test_a_site_starts_runs_kubectl_and_continues_at_the_next_visit(browser, site_address, tmp_path, request):
    with browser(tmp_path) as window:
        try:
            window.open(f"{site_address}?lang=en#/terminal")
            until_live(window)
            window.wait(f"{TERMINAL}.includes('root@cp-1:~#')")
            window.click(".xterm-screen")
            window.type_line("kubectl create deployment hello --image=nginx --replicas=2")
            window.wait(f"{TERMINAL}.includes('deployment.apps/hello created')")
            window.read("location.hash = '#/stage'")
            window.wait(f"{PODS}.length === 2")
            window.open("about:blank")
            window.open(f"{site_address}?lang=en#/stage")
            until_live(window)
            window.wait(f"{PODS}.filter((pod) => pod.innerText.includes('Running')).length === 2")
            assert ("seven days" in window.read(NOTE)) == (browser is webkit)
        finally:
            if request.config.getoption("--screenshots", default=False):
                (ARTIFACTS / f"site-{browser.__name__}.png").write_bytes(base64.b64decode(window.picture()))
