"""How time passes for a page and its run, so that no test depends on the machine's speed.

Normally both clocks run by themselves, and a test waits only for states that last. A test of something that passes,
such as an animation, holds both clocks: they then move together, one tick at a time, and only while the test waits.
"""

import time
from collections.abc import Callable
from urllib.parse import parse_qs, urlsplit

from live_server import PageApi
from playwright.sync_api import Page, Request
from waiting import LOOK_S, Description, until

TICK_MS = 100
FRAME_MS = 300  # a page at rest draws at least one frame in this time
START_NS = 10_000_000_000  # where a test's run begins: the default cluster has booted, and its DNS is ready

# About 12 a second: without a graphics processor, drawing takes almost half of a test's CPU time.
FEWER_FRAMES = """{
const [request, due] = [requestAnimationFrame, new Map()];
let [count, lastMs, isAsked] = [0, 0, false];
function draw(nowMs) {
  [lastMs, isAsked] = [nowMs, false];
  for (const id of [...due.keys()]) {
    const callback = due.get(id);
    if (due.delete(id)) try { callback(nowMs); } catch (error) { reportError(error); }
  }
}
window.requestAnimationFrame = (callback) => {
  if (!isAsked && window.allFrames) request(draw);
  else if (!isAsked) setTimeout(() => request(draw), lastMs + 70 - performance.now());
  isAsked = true;
  due.set(++count, callback);
  return count;
};
window.cancelAnimationFrame = (id) => void due.delete(id);
}"""

# Presses End whenever a story falls behind the run, as somebody would who does not read along.
SKIP_READING = """addEventListener('DOMContentLoaded', () => new MutationObserver(() => {
  if (!window.readsAlong && document.querySelector('[data-behind=true]'))
    document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'End', bubbles: true}));
}).observe(document.body, {subtree: true, attributeFilter: ['data-behind']}))"""

# Playwright's clock does not move the browser's own transitions.
FINISH_TRANSITIONS = """() => {
  for (const each of document.getAnimations()) if (each.effect.getComputedTiming().endTime < Infinity) each.finish();
}"""
TWO_FRAMES = "async () => { await new Promise(requestAnimationFrame); await new Promise(requestAnimationFrame) }"


class PageTime:
    """`seq` must be set to the number of the last batch that the page has received."""

    def __init__(self, page: Page, server: PageApi | None) -> None:
        self._page, self._server = page, server
        self.is_held = False
        self.seq = 0
        self._inputs = 0  # that the run had taken at the end of the last tick
        self._asked: dict[Request, int] = {}  # open requests, each with `_inputs` at its beginning
        page.add_init_script(FEWER_FRAMES)
        page.add_init_script(SKIP_READING)
        page.on("request", self._on_request)
        for end in ("requestfinished", "requestfailed"):
            page.on(end, lambda request: self._asked.pop(request, None))

    def hold(self) -> None:
        """Call it before the page is loaded."""
        self._page.clock.install(time=time.time() - 3600)  # it runs until the next line, which cannot go back
        self._page.clock.pause_at(time.time())
        self._page.add_init_script(FEWER_FRAMES)  # Playwright's clock has replaced `requestAnimationFrame`
        self.is_held = True
        if self._server is not None:
            self._inputs = self._server.move_clock(held=True)["inputs"]
            self.finish_booting()

    def finish_booting(self) -> None:
        """Moves a new run past the start of its DNS Pods, which would race with a test's first actions."""
        if (left_ns := START_NS - self._server.move_clock()["now_ns"]) > 0:
            self._server.advance(left_ns / 1e9)

    def read_along(self) -> None:
        """Lets stories play at their own pace. Call it before the page is loaded."""
        self._page.add_init_script("window.readsAlong = true")

    def release(self) -> None:
        self.is_held = False
        self._page.clock.resume()
        if self._server is not None:
            self.move_run(held=False)

    def move_run(self, **request: object) -> dict[str, int]:
        """Moves the clock of the branch that the page shows, and returns how far that run has come."""
        return self._server.move_clock(parse_qs(urlsplit(self._page.url).query).get("branch", [""])[0], **request)

    def wait[T](self, reached: Callable[[], T], what: Description, *, with_run: bool = True) -> T:
        """Lets time pass until `reached` gives a true result, and returns that. `with_run` applies to held clocks."""
        if self.is_held:
            return until(reached, what, lambda: self._tick(with_run=with_run))
        return until(reached, what, sleep=lambda seconds: self.listen(seconds * 1000))

    def _tick(self, *, with_run: bool = True) -> None:
        """Moves the held clocks by one tick. If `with_run` is false, only the page's clock moves."""
        until(self._has_arrived, lambda: f"these requests arrive: {[*self._asked]}", self.listen)
        if with_run and self._server is not None:
            reading = self.move_run(real_s=TICK_MS / 1000)
            self._inputs = reading["inputs"]
            until(lambda: self.seq >= reading["seq"], "the page gets the run's batches", lambda: self.listen(1))
        self._page.clock.run_for(TICK_MS)
        self._page.evaluate(FINISH_TRANSITIONS)

    def let_pass(self, ms: int) -> None:
        """At least this much time passes for the page and its run."""
        if self.is_held:
            for _ in range(0, ms, TICK_MS):
                self._tick()
        else:
            self.listen(ms)

    def draw_frame(self) -> None:
        """Advances the page's held clock until it has drawn a frame. The run's clock does not move."""
        for _ in range(0, FRAME_MS, TICK_MS):
            self._tick(with_run=False)

    def settle(self) -> None:
        """Waits until the page has loaded what it asked for, has drawn it, and has no transition left."""
        while True:
            until(self._has_loaded, lambda: f"these requests end: {[*self._asked]}", self.listen)
            self._page.evaluate("document.fonts.ready.then(() => {})")
            if self.is_held:
                self._tick(with_run=False)
            else:
                self._page.evaluate(TWO_FRAMES)
            self._page.evaluate(FINISH_TRANSITIONS)
            if self._has_loaded():
                return

    def listen(self, ms: float = LOOK_S * 1000) -> None:
        """Playwright delivers the page's events only while it is called."""
        self._page.wait_for_timeout(ms)

    def _on_request(self, request: Request) -> None:
        if request.is_navigation_request():
            self._asked.clear()
        if request.resource_type in ("fetch", "script", "stylesheet", "font"):
            self._asked[request] = self._inputs

    def _has_loaded(self) -> bool:
        return all(request.method != "GET" for request in self._asked)

    def _has_arrived(self) -> bool:
        """Whether each open request is an action that the run has taken, and that waits for time to pass."""
        if not self._asked:
            return True
        return self._has_loaded() and self.move_run()["inputs"] > max(self._asked.values())
