"""The lecture in Chromium: how long a presenter waits for a step, the live cluster and a file. It has its own cache."""

import os
import tempfile
from collections.abc import Callable
from pathlib import Path
from statistics import median
from typing import Any
from unittest.mock import patch

from orrery.bench.chromium import new_page
from orrery.bench.measure import BenchRow
from orrery.bench.server import Server, command_s, server

Say = Callable[[str], object]

STEP_MS, FIRST_S, PREPARE_S, AGAIN_S, LIVE_S, EXPORT_S = 200.0, 3.0, 300.0, 1.0, 2.0, 60.0
STANDS_MS, READ_MS = 10_000, 700
SCENES = ("first-deployment", "leader-crash", "network-policy", "preemption", "ingress", "monitoring")
# The seconds from a key or a click until the frame after the one in which a selector matches.
UNTIL = """([act, selector]) => new Promise((done) => {
  const begun = performance.now();
  const look = () => requestAnimationFrame(document.querySelector(selector) ? stop : look);
  const stop = () => done((performance.now() - begun) / 1000);
  if (act.startsWith('[')) document.querySelector(act).click();
  else if (act.startsWith('#')) location.hash = act;
  else document.body.dispatchEvent(new KeyboardEvent('keydown', {key: act, bubbles: true}));
  look();
})"""
STRIP = "[data-testid=scene][data-state=playing]"


def measure(browser: Any, say: Say) -> list[BenchRow]:
    """Raises OSError."""
    with tempfile.TemporaryDirectory() as folder:
        with patch.dict(os.environ, XDG_CACHE_HOME=f"{folder}/first"):
            say("opening unprepared lessons and scenes ...")
            first = [_opened_s(browser, button) for button in ("teach-lecture", *(f"present-{at}" for at in SCENES))]
        with patch.dict(os.environ, XDG_CACHE_HOME=f"{folder}/all"):
            say("preparing the lecture ...")
            prepare_s = command_s("lesson", "prepare", "lecture")
            again_s = _opened_s(browser, "teach-lecture")
            say("teaching it ...")
            with server(arguments=["--no-data", "--checkpoint-memory", "300Mi"]) as started:
                taught = _taught(browser, started)
            say("exporting it ...")
            exports = {
                name: command_s("lesson", "export", "lecture", str(Path(folder, "out.html")), *options)
                for name, options in (("handout", ["--handout"]), ("HTML file", []))
            }
    return [
        BenchRow("first step of the lecture, not prepared", "s", FIRST_S, first[0], 1.0),
        *(BenchRow(f"first step of a scene, not prepared: {word} of {len(SCENES)}", "s", FIRST_S, pick(first[1:]), 1.0)
          for word, pick in (("median", median), ("slowest", max))),
        BenchRow("preparing the lecture", "s", PREPARE_S, prepare_s, 1.0),
        BenchRow("its first step the next time", "s", AGAIN_S, again_s, 1.0),
        *taught,
        *(BenchRow(f"{name}, as a command", "s", EXPORT_S, seconds, 1.0) for name, seconds in exports.items()),
    ]


def _opened_s(browser: Any, button: str) -> float:
    with server(arguments=["--no-data", "--checkpoint-memory", "300Mi"]) as started:
        page = new_page(browser)
        page.goto(f"{started.address}/?lang=en#/scenes")
        page.get_by_test_id(button).wait_for()
        page.wait_for_timeout(3000)  # the server has started its first processes
        seconds = float(page.evaluate(UNTIL, [f"[data-testid={button}]", STRIP]))
        page.close()
    return seconds


def _taught(browser: Any, started: Server) -> list[BenchRow]:
    page, script = new_page(browser), started.get("lesson/script?id=lecture")
    page.goto(f"{started.address}/?lang=en#/teach/lecture")
    page.locator(STRIP).wait_for()
    steps, parts = script["steps"], script["lesson"]["parts"]
    times: dict[str, list[float]] = {name: [] for name in ("Page Down", "Page Up", "R", "a table's row", "a jump")}

    def timed(name: str, act: str, selector: str) -> None:
        page.wait_for_timeout(READ_MS)
        times.setdefault(name, []).append(page.evaluate(UNTIL, [act, selector]))

    def finish() -> None:
        started.post("lesson", {"action": "seek"})
        page.locator(f"{STRIP}[data-waits=true]").wait_for()

    for at, step in enumerate(steps[:-1]):
        finish()
        for row in range(len(step["branches"]) if step["table"] else 0):
            timed("a table's row", "PageDown", f"[data-testid=row-{row}] [data-result]")
        timed("Page Down", "PageDown", _at(at + 1))
    for number, (part, links) in reversed(list(enumerate(zip(parts, script["links"], strict=True), 1))):
        timed("a jump", f"#/teach/lecture/{number}/3", _at(links[2]["at"]))
        timed("Page Up", "PageUp", _at(links[2]["at"] - 1))
        timed("R", "r", _at(part["first"]))
    rows = [
        BenchRow(f"{name}: {word} of {len(found)}", "ms", STEP_MS, 1000 * figure(found), 1.0)
        for name, found in times.items() for word, figure in (("median", median), ("slowest", max))
    ]
    page.wait_for_timeout(STANDS_MS)
    leave_s = page.evaluate(UNTIL, ["q", "[data-testid=lesson-away]"])
    page.keyboard.press("q")
    page.mouse.move(600, 30, steps=3)
    page.get_by_test_id("open-host:worker-2").click()
    page.wait_for_timeout(STANDS_MS)
    crash_s = page.evaluate(UNTIL, ["[data-testid=menu-crash-host]", "[data-host=worker-2][data-tone=bad]"])
    page.close()
    return [*rows, BenchRow("Q", "s", LIVE_S, leave_s, 1.0), BenchRow("a click on Crash", "s", LIVE_S, crash_s, 1.0)]


def _at(step: int) -> str:
    return f"{STRIP}[data-step='{step}']"
