"""Takes screenshots of a page whose clock moves only on request."""

import base64
import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from orrery.cli.headless import Tab, open_tab

TIMEOUT_S = 180.0  # for one frame


class Camera:
    def __init__(self, tab: Tab) -> None:
        self.tab = tab
        self._loading: set[str] = set()
        self._requests: list[Any] = []  # since the page last settled
        tab.listeners["Network.requestWillBeSent"] = self._on_request
        for end in ("Network.loadingFinished", "Network.loadingFailed"):
            tab.listeners[end] = lambda event: self._loading.discard(event["requestId"])
        for domain in ("Page", "Network"):
            tab.call(f"{domain}.enable")
        tab.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": "no-preference"}])
        clock = Path(__file__).with_name("clock.js").read_text("utf-8")
        tab.call("Page.addScriptToEvaluateOnNewDocument", source=clock)

    def open(self, address: str) -> None:
        loaded: list[object] = []
        self.tab.listeners["Page.loadEventFired"] = loaded.append
        self.tab.call("Page.navigate", url=address)
        self.tab.wait_until(lambda: loaded)
        self.tab.call("Animation.setPlaybackRate", playbackRate=0)
        self._requests.clear()
        self.run("null")

    def run(self, expression: str) -> Any:
        """Evaluates JavaScript, then waits until the page has loaded and laid out everything that follows from it."""
        value = self.tab.evaluate(expression)
        while True:
            self.tab.wait_until(lambda: not self._loading)
            modules = [each["request"]["url"] for each in self._requests if each["type"] == "Script"]
            self._requests.clear()
            self.tab.evaluate(f"orreryClock.settle({json.dumps(modules)})")
            if not self._requests:
                return value

    def advance(self, ms: float) -> None:
        """Moves the page's clock forward, and lets it draw one frame."""
        self.run(f"orreryClock.advance({ms})")

    def frame(self) -> bytes:
        """Returns the screen as a PNG."""
        return base64.b64decode(self.tab.call("Page.captureScreenshot", optimizeForSpeed=True)["data"])

    def _on_request(self, event: Any) -> None:
        if event.get("type") in ("Script", "Stylesheet", "Font"):  # the clock itself tracks `fetch`
            self._loading.add(event["requestId"])
            self._requests.append(event)


@contextmanager
def open_camera(browser: str, scale: float = 1) -> Iterator[Camera]:
    """Raises ClickException if the browser fails."""
    with open_tab(browser, TIMEOUT_S, scale) as tab:
        yield Camera(tab)
