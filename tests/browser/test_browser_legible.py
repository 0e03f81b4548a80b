"""All text is large enough, and nothing is cut off or lies outside the window."""

import pytest
from browser_stage import VIEWS, Stage
from scene_frames import MEASURES

pytestmark = pytest.mark.integration

# Every text on the page with its drawn size: the font size times the scale of the elements around it.
TEXTS = """
() => {
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const scaled = (element) => {
    if (element instanceof SVGElement) return element.getScreenCTM()?.a ?? 1;
    let scale = 1;
    for (let at = element; at; at = at.parentElement) {
      const {transform} = getComputedStyle(at);
      if (transform !== 'none') scale *= Math.hypot(new DOMMatrix(transform).a, new DOMMatrix(transform).b);
    }
    return scale;
  };
  while (walker.nextNode()) {
    const text = walker.currentNode.textContent.trim();
    const element = walker.currentNode.parentElement;
    if (!text || !element || ['SCRIPT', 'STYLE', 'NOSCRIPT'].includes(element.tagName)) continue;
    if (element.closest('.sr, .skip, .xterm-accessibility')) continue;  // for screen readers
    if (element.closest('[data-upright] [data-testid=stage]')) continue;  // scaled to a phone, and zoomed by hand
    if (!element.checkVisibility({opacityProperty: true, visibilityProperty: true})) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    const box = range.getBoundingClientRect();
    if (box.width < 2 || box.height < 2) continue;
    found.push([text, parseFloat(getComputedStyle(element).fontSize) * scaled(element)]);
  }
  for (const field of document.querySelectorAll('select, textarea, input')) {
    found.push([field.value, parseFloat(getComputedStyle(field).fontSize)]);
  }
  return found;
}
"""
OVER = """
() => [document.documentElement.scrollWidth - innerWidth, document.documentElement.scrollHeight - innerHeight]
"""
# Controls and cards that are partly or completely outside the window.
OUTSIDE = """
() => [...document.querySelectorAll('button, select, [data-testid]')].filter((part) => {
  const box = part.getBoundingClientRect();
  let scrolls = !!part.closest('dialog:not([open]), svg');
  for (let at = part.parentElement; at; at = at.parentElement) scrolls ||= /auto/.test(getComputedStyle(at).overflow);
  return !scrolls && box.width > 0
    && (Math.min(box.left, box.top) < -1 || box.right > innerWidth + 1 || box.bottom > innerHeight + 1);
}).map((part) => part.dataset.testid || part.textContent.trim())
"""
BEGINS_S = 20  # the same instant on every machine, so that the views have the same texts
WINDOWS = [(1024, 600), (1280, 720), (1920, 1080), (390, 844)]
TABLET = (800, 1100)
FAULTS = (
    {"fault": "crash-host", "host": "worker-1"}, {"fault": "fill-disk", "host": "worker-2"},
    {"fault": "crash-process", "component": "cp-2/etcd"},
    {"fault": "partition", "groups": [["worker-4", "registry"], ["lb", "cp-1", "cp-2", "cp-3", "worker-3"]]},
)
UNFIT_POD = """
apiVersion: v1
kind: Pod
metadata: {name: recommendations}
spec:
  tolerations: [{key: dedicated.example.com/accelerator, value: training, effect: NoSchedule}]
  nodeSelector: {kubernetes.io/os: linux}
  containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: "64"}}}]
"""


@pytest.mark.parametrize("injected", [(), FAULTS], ids=["healthy", "broken"])
def test_no_view_has_small_overprinted_clipped_or_overflowing_text(stage: Stage, injected) -> None:
    stage.page.emulate_media(reduced_motion="reduce")
    stage.server.real_time()
    stage.server.pause_all()
    stage.server.advance(BEGINS_S - stage.server.move_clock()["now_ns"] / 1e9)
    stage.open()
    assert stage.server.post("/api/shop", {})[0] in (200, 202)
    stage.advance(15)
    assert all(stage.server.post("/api/fault", fault)[0] == 200 for fault in injected)
    stage.advance(60 if injected else 1)
    wrong: list[str] = []
    for size in WINDOWS:
        for language in ("en", "ko"):
            stage.set_appearance(size, "dark", language)
            for address in (*VIEWS, "course", "exercises", "?problems=all", "stage?component=cp-1/etcd"):
                stage.page.evaluate("(address) => (location.hash = `#/${address}`)", address)
                wrong += check(stage, f"{size} {language} {address}")
            stage.part("paste-yaml").click()
            wrong += check(stage, f"{size} {language} dialog", "dialog[open]")
            stage.page.keyboard.press("Escape")
    assert wrong == [], "\n".join(wrong)


def test_scheduling_shows_a_pod_that_does_not_fit_in_whole_words(stage: Stage) -> None:
    stage.page.emulate_media(reduced_motion="reduce")
    stage.open()
    stage.apply(UNFIT_POD)
    stage.go("scheduling")
    stage.advance_until("the Pod is rejected", lambda: "nowhere" in stage.shown("decision-pod"))
    stage.pause()
    wrong: list[str] = []
    for size in (TABLET, *WINDOWS[1:]):
        for language in ("en", "ko"):
            stage.set_appearance(size, "dark", language)
            for part in ("queue-unschedulable", "decision-matrix", "decision-needs"):
                stage.part(part).scroll_into_view_if_needed()
                # What the Pod asks for decides where it fits, so none of that may be shortened.
                options = {
                    "within": f"[data-testid={part}]", "wholeWords": "main", "isAtHand": part != "decision-needs",
                }
                where = f"{size} {language} {part}"
                wrong += check(stage, where)
                wrong += [f"{where}: {line}" for line in stage.page.evaluate(MEASURES, options)["problems"]]
    assert wrong == [], "\n".join(wrong)


def check(stage: Stage, where: str, within: str = "body") -> list[str]:
    """Faults that remain once everything has moved to its place."""
    return stage.at_rest(lambda: faults(stage, where, within))


def faults(stage: Stage, where: str, within: str) -> list[str]:
    """Text that is too small or cut off, and elements outside the window."""
    texts = stage.page.evaluate(TEXTS)
    assert len(texts) > 5, where
    small = [f"{text!r} has {size:.1f} px" for text, size in texts if size < 12.95]
    cut = stage.page.evaluate(MEASURES, {"within": within, "isAtHand": True})["problems"]
    outside = [f"{part!r} is outside the window" for part in stage.page.evaluate(OUTSIDE)]
    over = ["the page overflows"] if max(stage.page.evaluate(OVER)) > 0 else []
    return [f"{where}: {line}" for line in [*small, *cut, *outside, *over]]


def test_a_tap_selects_a_component_on_a_tablet(stage: Stage) -> None:
    stage.page.set_viewport_size({"width": 1024, "height": 768})
    stage.open()
    touch = stage.page.context.new_cdp_session(stage.page)
    touch.send("Emulation.setTouchEmulationEnabled", {"enabled": True})
    box = stage.part("component-cp-1/etcd").bounding_box()
    spot = {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}
    touch.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [spot]})
    touch.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
    stage.part("inspector").wait_for()
    stage.expect(lambda: stage.part("inspector").get_attribute("data-kind") == "component")
