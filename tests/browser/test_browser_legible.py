"""All text is large enough, and nothing is cut off or lies outside the window."""

import pytest
from browser_stage import VIEWS, Stage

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
  const scrolls = part.closest('.scroll, .cm-scroller, dialog:not([open]), svg');
  return !scrolls && box.width > 0
    && (Math.min(box.left, box.top) < -1 || box.right > innerWidth + 1 || box.bottom > innerHeight + 1);
}).map((part) => part.dataset.testid || part.textContent.trim())
"""


# Text that is cut off without an ellipsis.
CUT = """
() => {
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const words = walker.currentNode.textContent.trim();
    const element = walker.currentNode.parentElement;
    if (!words || !element || element.closest('script, style, noscript, svg, .sr, .skip, .xterm, .cm-editor')) continue;
    if (!element.checkVisibility({opacityProperty: true, visibilityProperty: true})) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    const {left, right, width} = range.getBoundingClientRect();
    if (width < 2) continue;
    for (let at = element; at && at !== document.body; at = at.parentElement) {
      const {overflowX, textOverflow} = getComputedStyle(at);
      if (textOverflow === 'ellipsis' || ['auto', 'scroll'].includes(overflowX)) break;
      if (overflowX === 'visible') continue;
      const box = at.getBoundingClientRect();
      if (right > box.right + 1.5 || left < box.left - 1.5) found.push(words);
      break;
    }
  }
  return found;
}
"""
# Windows: width, height, language, and smallest allowed font size.
WINDOWS = [(1280, 720, "en", 13.0), (1280, 720, "ko", 13.0), (1024, 768, "en", 13.0)]


@pytest.mark.long
def test_text_is_readable_and_nothing_overflows_at_any_window_size(stage: Stage) -> None:
    stage.open()
    stage.run_deployment()
    stage.server.post("/api/fault", {"fault": "crash-host", "host": "worker-2"})
    stage.part("play-pause").click()
    stage.show_pause()
    wrong: list[str] = []
    for width, height, language, least_px in WINDOWS:
        stage.set_appearance((width, height), "dark", language)
        where = f"{width}x{height} {language} from {least_px} px"
        for view in VIEWS:
            stage.go(view)
            wrong += check(stage, f"{where} {view}", least_px)
        stage.part("component-cp-1/etcd").click()
        wrong += check(stage, f"{where} inspector", least_px)
        stage.page.keyboard.press("Escape")
        stage.part("paste-yaml").click()
        wrong += check(stage, f"{where} dialog", least_px)
        stage.page.keyboard.press("Escape")
    assert wrong == [], "\n".join(wrong)


def check(stage: Stage, where: str, least_px: float) -> list[str]:
    """Faults that remain once everything has moved to its place."""
    return stage.at_rest(lambda: faults(stage, where, least_px))


def faults(stage: Stage, where: str, least_px: float) -> list[str]:
    """Text that is too small or cut off, and elements outside the window."""
    texts = stage.page.evaluate(TEXTS)
    assert len(texts) > 20, where
    small = [f"{text!r} has {size:.1f} px" for text, size in texts if size < least_px - 0.05]
    cut = [f"{text!r} is cut off" for text in stage.page.evaluate(CUT)]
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
