"""A real Chromium, for what is measured in the page."""

import contextlib
import shutil
from collections.abc import Iterator
from typing import Any

from orrery.system.browsers import BROWSERS

ARGUMENTS = ["--no-sandbox", "--disable-quic", "--no-first-run", "--disable-background-networking",
             "--disable-component-update", "--disable-sync"]
SIZE = {"width": 1920, "height": 1080}
PATIENCE_MS = 180_000


@contextlib.contextmanager
def chromium() -> Iterator[Any]:
    """A browser. Raises ModuleNotFoundError without Playwright, OSError where no Chromium can be started."""
    from playwright.sync_api import Error, sync_playwright

    installed = next((path for name in BROWSERS if (path := shutil.which(name))), None)
    with sync_playwright() as playwright:
        try:
            browser = playwright.chromium.launch(executable_path=installed, args=ARGUMENTS)
        except Error as error:
            raise OSError(f"cannot start Chromium: {str(error).splitlines()[0]}") from None
        yield browser
        browser.close()


def new_page(browser: Any, *, ours: bool = True) -> Any:
    """A page with nothing in its cache, which waits for as long as a busy machine may take. Not `ours`: it may run what
    the server's policy would not let it."""
    page = browser.new_page(viewport=SIZE, bypass_csp=not ours)
    page.set_default_timeout(PATIENCE_MS)
    return page
