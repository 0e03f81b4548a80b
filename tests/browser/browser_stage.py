"""The page in a browser, with helpers that read it and act as a user would."""

import json
import math
import zlib
from collections.abc import Callable
from functools import partial
from typing import Any

from live_server import MOST_AT_ONCE_S, ROOT, PageApi
from page_time import PageTime
from playwright.sync_api import Browser, BrowserType, Locator, Page
from shared_site import SharedSite
from waiting import HANG_S, Description, until

from orrery.bench.chromium import ARGUMENTS

ARTIFACTS = ROOT / "artifacts"

# Reads each Pod as drawn on the screen: its text and the host card under it.
PODS = """
() => {
  const cards = [...document.querySelectorAll("[data-testid^='host-'][data-up]")].map(
    (card) => [card.dataset.testid.slice(5), card.getBoundingClientRect()]);
  return [...document.querySelectorAll("[data-testid^='pod-']")].map((pod) => {
    const box = pod.getBoundingClientRect();
    const x = box.x + box.width / 2, y = box.y + box.height / 2;
    const under = cards.find(([, card]) => x > card.left && x < card.right && y > card.top && y < card.bottom);
    return {name: pod.dataset.testid.slice(4), look: pod.dataset.look, node: under ? under[0] : '',
            x: Math.round(x), y: Math.round(y), said: pod.textContent + (pod.getAttribute('aria-label') || '')};
  });
}
"""

VIEWS = (
    "overview", "applications", "scenes", "atlas", "pictures", "objects", "terminal", "raft", "sequence", "scheduling",
    "explain", "events", "charts", "compare", "access", "check", "stage",
)
AXE = ROOT / "frontend" / "node_modules" / "axe-core" / "axe.min.js"
WCAG = """
async (part) => {
  const rules = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];
  const {violations} = await axe.run(part, {runOnly: rules, resultTypes: ["violations"], elementRef: true});
  // axe takes a target at the foot of a scrolling map for one that the buttons below the map cover.
  const isScrolledAway = ({element}) => element.getBoundingClientRect().bottom >
    (element.closest('.figure.scroll')?.getBoundingClientRect().bottom ?? Infinity);
  const nodesOf = ({id, nodes}) => nodes.filter((node) => id !== 'target-size' || !isScrolledAway(node));
  return violations.flatMap((rule) => nodesOf(rule).map(
    (node) => `${rule.id}: ${node.html.slice(0, 160)} ${node.any[0]?.message ?? ''}`));
}
"""
# The buttons that are in a menu, by the button that opens it.
MENUS = {
    "tools": (
        "paste-yaml", "share", "terminal-toggle", "panel-toggle", "beside", "theme", "keys", "manual", "kubeconfig",
        "run-info",
    ),
    "step-menu": ("step-message", "step-event", "step-milestone", "skip", "previous-milestone", "play-backward"),
    "view-more": tuple(f"view-{view}" for view in ("pictures", "events", "charts", "compare", "access")),
}
PLACES = ("cluster", "course", "scenes", "check")
PHONE_MENUS = {
    "places": tuple(f"view-{place}" for place in PLACES),
    "view-more": ("view-stage", "view-applications", "view-objects"),
}
# The views that are reached with a switch: their entry in the navigation, and the switch.
SWITCHED = {
    "exercises": ("course", "view-exercises"),
    "explain": ("scheduling", "switch-explain"),
    "atlas": ("scenes", "switch-atlas"),
}


def frame_in(payload: str | bytes) -> dict[str, Any]:
    """A frame that the server sent to the page. Large ones are packed, and a shared site wraps them."""
    frame: dict[str, Any] = json.loads(payload if isinstance(payload, str) else zlib.decompress(payload))
    return frame_in(frame["text"]) if frame.get("kind") == "text" else frame


def launch(browsers: BrowserType, path: str, *arguments: str) -> Browser:
    """A Chromium in which Playwright waits as long as the other tests do."""
    browser = browsers.launch(executable_path=path, args=[*ARGUMENTS, *arguments], timeout=HANG_S * 1000)

    def patient(make: Callable[..., Any], **options: Any) -> Any:
        made = make(**options)
        getattr(made, "context", made).set_default_timeout(HANG_S * 1000)
        return made

    browser.new_context, browser.new_page = partial(patient, browser.new_context), partial(patient, browser.new_page)
    return browser


def connect(page: Page, server: PageApi | None) -> None:
    """Call it before the page opens the server's address."""
    if isinstance(server, SharedSite):
        server.lend_worker(page)


def point_at(control: Locator) -> Locator:
    """Brings up a control that is shown only for a few seconds after the pointer has moved, and keeps it there."""
    mouse = control.page.mouse

    def is_under_pointer() -> bool:
        mouse.move(600, 300)
        mouse.move(640, 304, steps=2)
        for box in control.evaluate_all("all => all.map((each) => each.getBoundingClientRect().toJSON())"):
            mouse.move(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
        return control.evaluate_all("all => all.some((each) => each.matches(':hover'))")

    until(is_under_pointer, f"the pointer is on {control}")
    return control


class Stage:
    """One open page, with helpers to read it and to act as a user would."""

    def __init__(self, page: Page, server: PageApi | None, screenshots: bool) -> None:
        connect(page, server)
        self.page = page
        self.server = server
        self.time = PageTime(page, server)
        self._screenshots = screenshots
        self.errors: list[str] = []
        # The page handles refused requests itself, so the browser's own console errors about them are ignored.
        page.on("console", lambda m: self.errors.append(m.text)
                if m.type == "error" and not m.text.startswith("Failed to load resource") else None)
        page.on("pageerror", lambda error: self.errors.append(str(error)))
        self.messages: dict[int, dict[str, Any]] = {}
        page.on("websocket", lambda socket: socket.on("framereceived", self._on_frame))

    def _on_frame(self, payload: str | bytes) -> None:
        """Keeps every message that the server sent to the page."""
        frame = frame_in(payload)
        self.time.seq = frame.get("seq", self.time.seq)
        for message in frame.get("messages", []):
            self.messages[message["id"]] = message

    def open(self, route: str = "stage", *, language: str = "en", theme: str = "dark", held: bool = False) -> None:
        """`held`: from now on, time passes only while the test waits (see `page_time`)."""
        if held:
            self.time.hold()
        else:
            self.time.finish_booting()
        self.page.goto(f"{self.server.address}/?lang={language}&theme={theme}#/{route}")
        components = self.page.locator("main [data-component]")
        self._wait_for_page("the cluster is drawn", lambda: self.part("narration").count() and components.count() > 15)
        if held:
            self.time.draw_frame()  # a picture's first frame leaves out the messages that have arrived by then

    def save_screenshots(self, name: str) -> None:
        """Saves screenshots if they were requested; taking them is slow and delays the page's frames."""
        if self._screenshots:
            self._take_screenshots(name)

    def _take_screenshots(self, name: str) -> None:
        """Saves two screenshots: a large one, dark and in Korean, and a small one, light and in English."""
        before = (self.page.viewport_size, *self.appearance())
        for size, theme, language in (((1920, 1080), "dark", "ko"), ((1280, 720), "light", "en")):
            self.set_appearance(size, theme, language)
            self.page.screenshot(path=str(ARTIFACTS / f"{name}-{size[1]}p-{theme}-{language}.png"))
        size, theme, language = before
        self.set_appearance((size["width"], size["height"]), theme, language)

    def appearance(self) -> tuple[str, str]:
        """The current theme and language."""
        found: list[str] = self.page.evaluate(
            "() => [document.documentElement.dataset.theme, document.documentElement.lang]"
        )
        return found[0], found[1]

    def set_appearance(self, size: tuple[int, int], theme: str, language: str) -> None:
        """Sets window size, theme and language; clicks the buttons by script, as a dialog may cover them."""
        self.page.set_viewport_size({"width": size[0], "height": size[1]})
        for button, is_so in (("theme", self.appearance()[0] == theme), ("language", self.appearance()[1] == language)):
            if not is_so and not self.part("tools").count():  # the layout for presenting has only keys for this
                self.page.keyboard.press(button[0])
            elif not is_so:
                self.part(button).evaluate("button => button.click()")
        self.expect(lambda: self.appearance() == (theme, language))
        self.time.settle()

    def violations(self, part: str = "html") -> list[str]:
        """What axe finds against WCAG 2.2 AA in the elements of a selector."""
        self.time.settle()
        if not self.page.evaluate("() => 'axe' in window"):
            self.page.evaluate(f"() => {{ {AXE.read_text()} }}")
        found: list[str] = self.page.evaluate(WCAG, part)
        return found

    def record(self, script: str) -> None:
        """Starts a script in the page, which then draws as many frames as it can. The script can use PODS."""
        self.page.evaluate("window.allFrames = true")
        self.page.evaluate(script.replace("PODS", PODS))

    def go(self, view: str) -> None:
        """Opens a view with the navigation."""
        self.wait("no dialog is open", lambda: not self.page.locator("dialog[open]").count())  # a menu would close too
        entry, switch = SWITCHED.get(view, (view, ""))
        if entry not in PLACES and not self.part("view-more").count():
            self.part("view-cluster").click()
        self.part(f"view-{entry}").click()
        if switch:
            self.part(switch).click()

    def part(self, test_id: str) -> Any:
        """A part of the page. If it is in a menu, the menu is opened; by script, as a dialog may cover its button."""
        is_on_phone = test_id.startswith("view-") and self.page.locator("html[data-phone]").count() > 0
        for menu, items in (*MENUS.items(), *(PHONE_MENUS.items() if is_on_phone else ())):
            if test_id in items:
                self.page.get_by_test_id(menu).evaluate("menu => menu.ariaExpanded === 'true' || menu.click()")
        return self.page.get_by_test_id(test_id)

    def wait(self, what: Description, reached: Callable[[], Any]) -> Any:
        """Waits until the condition is true; `what` describes it in the error message."""
        return self.time.wait(reached, lambda: self._failure(what))

    def expect(self, reached: Callable[[], Any], what: str = "the condition in the calling line") -> None:
        """Use it instead of `assert` for what the page shows: on a busy machine that may come a few frames later."""
        self.wait(what, reached)

    def keeps(self, holds: Callable[[], Any], what: str, for_ms: int = 300) -> None:
        """The condition is true now, and still after some time."""
        assert holds(), what
        self.time.let_pass(for_ms)
        assert holds(), what

    def at_rest(self, read: Callable[[], Any]) -> Any:
        """The value that `read` gives, once loading and drawing no longer change it."""

        def unchanged() -> list[Any]:
            self.time.settle()
            before = read()
            self.time.settle()
            return [before] if read() == before else []

        return self.wait("the page comes to rest", unchanged)[0]

    def advance(self, virtual_s: float) -> None:
        """Lets virtual time pass at once, and waits until the page shows that instant."""
        for begin_s in range(0, math.ceil(virtual_s), MOST_AT_ONCE_S):
            now_ns = self.time.move_run(virtual_s=min(MOST_AT_ONCE_S, virtual_s - begin_s))["now_ns"]
        self._show(now_ns)

    def advance_until(self, what: str, reached: Callable[[], Any], step_s: float = 1) -> Any:
        """Like `wait`, but virtual time passes as fast as the page can follow."""
        return until(reached, lambda: self._failure(what), lambda: self.advance(step_s))

    def pause(self) -> int:
        """Pauses the run, and waits until the page shows the instant, which it returns."""
        self.control(action="pause")
        return self.show_pause()

    def show_pause(self) -> int:
        """Waits until the run has paused and the page shows the instant, which it returns."""
        now_ns = self.wait("the run has paused", lambda: (run := self.time.move_run())["is_paused"] and run)["now_ns"]
        self._show(now_ns)
        button = self.part("play-pause")
        self._wait_for_page("the page shows the pause", lambda: button.get_attribute("data-paused") == "true")
        return now_ns

    def _show(self, now_ns: int) -> None:
        self._wait_for_page(f"the page shows the instant {now_ns}", lambda: self.now_ns() >= now_ns)

    def _wait_for_page(self, what: str, reached: Callable[[], Any]) -> None:
        self.time.wait(reached, lambda: self._failure(what), with_run=False)

    def _failure(self, what: Description) -> str:
        self.page.screenshot(path=ARTIFACTS / "failed.png")
        return f"{what() if callable(what) else what}; said: {self.shown('narration')!r}"

    def narration(self) -> str:
        text: str = self.part("narration").inner_text()
        return text

    def is_held(self) -> bool:
        """Whether the screen is paused in a story."""
        return self.part("story-hold").get_attribute("aria-pressed") == "true"

    def state(self, component: str) -> str:
        found: str = self.part(f"component-{component}").get_attribute("data-state") or ""
        return found

    def text(self, test_id: str) -> str:
        found: str = self.part(test_id).inner_text()
        return found

    def shown(self, test_id: str) -> str:
        """The text of a part; "" while it is not there."""
        return " ".join(self.part(test_id).all_inner_texts())

    def act(self, component: str, action: str) -> None:
        """Clicks a component, then one of its actions."""
        self.part(f"component-{component}").click()
        self.part(f"action-{action}").click()

    def act_on_host(self, host: str, action: str) -> None:
        self.part(f"host-{host}").locator("button.title").click()
        self.part(f"action-{action}").click()

    def control(self, **request: object) -> None:
        assert self.server.post("/api/control", request)[0] == 200

    def apply(self, text: str) -> None:
        """Pastes YAML into the dialog and applies it."""
        self.part("paste-yaml").click()
        self.part("yaml-text").fill(text)
        self.part("yaml-apply").click()

    def pods(self, prefix: str = "") -> list[dict[str, str]]:
        """The Pods on the stage: name, appearance, displayed text, and the host on whose card each is drawn."""
        rows: list[dict[str, str]] = self.page.evaluate(PODS)
        return [row for row in rows if row["name"].startswith(prefix)]

    def run_all(self, prefix: str, count: int, word: str = "Running") -> bool:
        """Whether exactly `count` Pods are shown, all of them as running."""
        pods = self.pods(prefix)
        return len(pods) == count and all(word in pod["said"] for pod in pods)

    def run_deployment(self) -> None:
        """Clicks *Run a Deployment*, and skips to where its three Pods run."""
        self.part("run-deployment").click()
        self.advance_until("the Pods are running", lambda: self.run_all("web-", 3))

    def now_ns(self) -> int:
        """The virtual time that the clock shows."""
        return int(float(self.part("clock").get_attribute("data-ns") or 0))

    def rate(self) -> float:
        """Virtual seconds per wall second, as the clock shows; 0 when paused."""
        text = self.shown("rate")
        return float(text.strip("×").replace(",", "")) if text.startswith("×") else 0.0

    def step(self) -> int:
        """Clicks *Step* in a paused run, and returns the instant at which the step has ended."""
        before_ns = self.time.move_run()["now_ns"]
        self.part("step").click()
        self.wait("a step moves the clock forward", lambda: self.time.move_run()["now_ns"] > before_ns)
        return self.show_pause()

    def stop_at_a_message(self) -> Any:
        """Pauses while a message of the focused flow is in flight, and returns the element that tracks it."""
        moving = self.page.locator("[data-message][data-focused='true']")
        pause = self.part("play-pause")
        if pause.get_attribute("data-paused") != "true":
            self.wait("a message moves", moving.count)
            pause.click()
        self.show_pause()
        while not moving.count():
            self.step()
        return moving.first

    def term(self, component: str) -> int:
        """The term that an etcd member's card shows."""
        words = self.text(f"component-{component}").replace("·", " ").split()
        return int(words[words.index("term") + 1])

    def leader(self) -> str | None:
        """The etcd member whose card shows that it is the leader, if any."""
        for number in (1, 2, 3):
            component = f"cp-{number}/etcd"
            if self.state(component) == "running" and "leader" in self.text(f"component-{component}"):
                return component
        return None
