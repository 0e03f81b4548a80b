"""Firefox by WebDriver BiDi, and WebKitGTK by WebDriver: the system's own, which Playwright cannot drive."""

import itertools
import json
import os
import re
import shutil
import signal
import subprocess
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple

import programs
from waiting import HANG_S, until
from websockets.sync.client import connect

from orrery.bench.ports import free_port

WIDTH, HEIGHT = 1280, 800
ENTER, END = "\ue007", "\ue010"
BOX_AT_REST = """(element) => {
  if (!element) return null;
  const box = element.getBoundingClientRect();
  const running = document.getAnimations().filter((each) => each.playState === 'running');
  const moves = running.some((each) => each.effect.target.contains(element));
  const onTop = element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
  return onTop && !moves ? box.toJSON() : null;
}"""


class Window(NamedTuple):
    """`read` evaluates an expression. `perform` takes WebDriver's input sources. `picture` gives a PNG in base64."""

    open: Callable[[str], object]
    read: Callable[[str], Any]
    perform: Callable[[list[dict[str, Any]]], object]
    picture: Callable[[], str]

    def wait(self, expression: str) -> Any:
        return until(lambda: self.read(expression), lambda: f"{expression}: {self.read('document.body.innerText')}")

    def click(self, selector: str) -> None:
        """Clicks the middle of an element, once it has come to rest and nothing covers it."""
        box = self.wait(f"({BOX_AT_REST})(document.querySelector({json.dumps(selector)}))")
        x, y = round(box["x"] + box["width"] / 2), round(box["y"] + box["height"] / 2)
        move = {"type": "pointerMove", "x": x, "y": y}
        presses = [{"type": kind, "button": 0} for kind in ("pointerDown", "pointerUp")]
        self.perform([{"type": "pointer", "id": "mouse", "actions": [move, *presses]}])

    def type_line(self, line: str) -> None:
        self.press(line + ENTER)

    def press(self, keys: str) -> None:
        presses = [{"type": kind, "value": key} for key in keys for kind in ("keyDown", "keyUp")]
        self.perform([{"type": "key", "id": "keyboard", "actions": presses}])


@contextmanager
def _running(command: list[str], folder: Path) -> Iterator[Path]:
    """Gives its log. The browser keeps its files in the folder."""
    log = folder / "browser.log"
    homes = ("HOME", "XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME")
    with log.open("wb") as output, subprocess.Popen(
        command, env=os.environ | dict.fromkeys(homes, str(folder)), stdout=output, stderr=subprocess.STDOUT,
        start_new_session=True,
    ) as process:
        try:
            yield log
        finally:
            os.killpg(process.pid, signal.SIGTERM)


@contextmanager
def firefox(folder: Path) -> Iterator[Window]:
    program = shutil.which("firefox") or programs.program("firefox-esr")
    with _running([program, "--headless", "--profile", str(folder), "--remote-debugging-port", "0"], folder) as log:
        address = until(lambda: re.findall(r"listening on (ws://\S+)\n", log.read_text()), log.read_text)[0]
        with connect(f"{address}/session", max_size=None, ping_interval=None, proxy=None) as socket:
            numbers = itertools.count()

            def ask(method: str, **params: object) -> Any:
                socket.send(json.dumps({"id": next(numbers), "method": method, "params": params}))
                answer = json.loads(socket.recv(HANG_S))
                assert answer["type"] == "success", answer
                return answer["result"]

            def read(expression: str) -> Any:
                text = f"JSON.stringify(({expression}) ?? null)"
                answer = ask("script.evaluate", expression=text, target={"context": tab}, awaitPromise=False)
                assert answer["type"] == "success", answer
                return json.loads(answer["result"]["value"])

            ask("session.new", capabilities={})
            tab = ask("browsingContext.create", type="tab")["context"]
            ask("browsingContext.setViewport", context=tab, viewport={"width": WIDTH, "height": HEIGHT})
            yield Window(
                lambda url: ask("browsingContext.navigate", context=tab, url=url, wait="complete"), read,
                lambda sources: ask("input.performActions", context=tab, actions=sources),
                lambda: ask("browsingContext.captureScreenshot", context=tab)["data"],
            )


@contextmanager
def webkit(folder: Path) -> Iterator[Window]:
    for name in ("WebKitWebDriver", "xvfb-run"):
        programs.program(name)
    port = free_port()

    def ask(path: str, body: object = None) -> Any:
        data = None if body is None else json.dumps(body).encode()
        with urllib.request.urlopen(f"http://127.0.0.1:{port}{path}", data, timeout=HANG_S) as answer:
            return json.load(answer)["value"]

    def listens() -> Any:
        with suppress(OSError):
            return ask("/status")

    screen = f"-screen 0 {WIDTH}x{HEIGHT}x24"
    with _running(["xvfb-run", "-a", "-s", screen, "WebKitWebDriver", f"--port={port}"], folder) as log:
        until(listens, log.read_text)
        session = f"/session/{ask('/session', {'capabilities': {}})['sessionId']}"
        ask(f"{session}/window/rect", {"width": WIDTH, "height": HEIGHT})
        yield Window(
            lambda url: ask(f"{session}/url", {"url": url}),
            lambda expression: ask(f"{session}/execute/sync", {"script": f"return {expression}", "args": []}),
            lambda sources: ask(f"{session}/actions", {"actions": sources}), lambda: ask(f"{session}/screenshot"),
        )
