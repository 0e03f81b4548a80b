"""Opens the pages of tests with little CPU time: they share the browser's caches, and hardly paint anything."""

from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, BrowserContext, Page, ViewportSize

SIZE: ViewportSize = {"width": 1920, "height": 1080}
PAINTED = {"x": 0, "y": 0, "width": 8, "height": 8, "scale": 1}
STORAGE = "cookies,local_storage,indexeddb"


def paint_only_a_corner(page: Page) -> None:
    """Skip most of the painting, which takes a fifth of a test's time. Layout, input and screenshots stay the same."""
    session, resize = page.context.new_cdp_session(page), page.set_viewport_size

    def clip(size: ViewportSize) -> None:
        metrics = {**size, "deviceScaleFactor": 1, "mobile": False, "viewport": PAINTED}
        session.send("Emulation.setDeviceMetricsOverride", metrics)

    def resize_and_clip(size: ViewportSize) -> None:
        resize(size)
        clip(size)

    clip(page.viewport_size)
    page.set_viewport_size = resize_and_clip


class SharedProfile:
    """A browser context that keeps the downloaded and compiled bundle from one test to the next, but nothing else."""

    def __init__(self, chromium: Browser) -> None:
        self._chromium = chromium
        self.context: BrowserContext | None = None

    @contextmanager
    def new_page(self, address: str) -> Iterator[Page]:
        """Open an empty page, and afterwards delete what it has stored for this address."""
        if self.context not in self._chromium.contexts:
            self.context = self._chromium.new_context(viewport=SIZE, locale="en-US")
        page = self.context.new_page()
        yield page
        if page.is_closed() or page.evaluate("'__pwClock' in window"):  # a held clock belongs to the whole context
            self.context.close()
            return
        page.goto("about:blank")
        self.context.new_cdp_session(page).send(
            "Storage.clearDataForOrigin", {"origin": address, "storageTypes": STORAGE}
        )
        self.context.clear_permissions()
        for each in self.context.pages:
            each.close()
