"""A sample of what `make frames` checks: the frames of presented scenes can be read from the back row."""

import pytest
from browser_stage import connect
from live_server import PageApi
from playwright.sync_api import Browser, expect
from scene_frames import MEASURES, faults_of, open_page, present, teach

pytestmark = pytest.mark.integration

# The size of every text and its contrast with the background, which is computed from all layers behind the text.
MEASURED = """
() => {
  const canvas = Object.assign(document.createElement('canvas'), {width: 1, height: 1});
  const paint = canvas.getContext('2d', {willReadFrequently: true});
  const light = () => {
    const [r, g, b] = [...paint.getImageData(0, 0, 1, 1).data].map((value) => value / 255)
      .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const over = (colour) => { paint.fillStyle = colour; paint.fillRect(0, 0, 1, 1); };
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode.textContent.trim();
    const element = walker.currentNode.parentElement;
    if (!text || !element || element.closest('script, style, noscript, svg, .sr, .skip, [hidden]')) continue;
    if (!element.checkVisibility({opacityProperty: true, visibilityProperty: true})) continue;
    const layers = [];
    for (let at = element; at; at = at.parentElement) layers.unshift(getComputedStyle(at));
    // What fades, or cannot be used now, says less on purpose.
    if (layers.some((layer) => Number(layer.opacity) < 1) || element.closest(':disabled')) continue;
    over('#fff');
    for (const layer of layers) over(layer.backgroundColor);
    const behind = light();
    over(layers.at(-1).color);
    const front = light();
    const ratio = (Math.max(behind, front) + 0.05) / (Math.min(behind, front) + 0.05);
    found.push([text, parseFloat(layers.at(-1).fontSize), Math.round(ratio * 100) / 100]);
  }
  return found;
}
"""
MIN_CONTRAST = 4.5
SAMPLE = {
    "dark": ("network-policy", "leader-crash"),
    "light": ("first-deployment", "two-writers"),
}


@pytest.mark.parametrize("theme", SAMPLE)
def test_frames_have_few_large_words_with_enough_contrast(
    chromium: Browser, shared_server: PageApi, theme: str
) -> None:
    page, frames = open_page(chromium), []
    connect(page, shared_server)
    for scene in SAMPLE[theme]:
        for frame in present(page, shared_server, scene, ("en", "ko"), theme):
            frames.append(frame)
            assert [text for text in page.evaluate(MEASURED) if text[2] < MIN_CONTRAST] == [], frame.name
    page.close()
    assert len(frames) >= 16 and faults_of(frames) == []


def test_the_measures_find_small_covered_and_cut_off_words(chromium: Browser) -> None:
    page = open_page(chromium)
    page.set_content(
        '<p style="font-size: 12px">two words</p><button style="font-size: 20px">go</button>'
        '<p style="font-size: 20px; width: 20px; overflow: hidden">truncated</p>'
        + '<b style="font-size: 20px; position: absolute; top: 300px">twice</b>' * 2
    )
    problems = ["cut off: truncated", "covered: twice by twice"]
    assert page.evaluate(MEASURES) == {"words": 6, "small": 2, "controls": 1, "problems": problems}
    page.close()


def test_at_hand_text_may_scroll_or_end_with_an_ellipsis_but_not_leave_its_box(chromium: Browser) -> None:
    page = open_page(chromium)
    styles = {
        "scrolls": "overflow: auto", "shortened": "overflow: hidden; text-overflow: ellipsis",
        "clipped": "overflow: hidden", "overflows": "border: 1px solid",
    }
    page.set_content("".join(f'<p style="width: 30px; {style}">{word}</p>' for word, style in styles.items()))
    assert page.evaluate(MEASURES, {"isAtHand": True})["problems"] == ["cut off: clipped", "leaves its box: overflows"]


@pytest.mark.parametrize("lesson", ["lecture", "raft", "scheduling"])
def test_no_step_of_a_lesson_ends_with_broken_text(chromium: Browser, live_server: PageApi, lesson: str) -> None:
    assert faults_of([*teach(open_page(chromium), live_server, lesson, ("en", "ko"))]) == []


def test_the_measures_find_broken_words_and_lines_through_boxes(chromium: Browser) -> None:
    page = open_page(chromium)
    page.set_content(
        '<div class="figure" style="font-size: 20px"><p style="width: 40px; overflow-wrap: anywhere">containerd</p>'
        '<div class="fig-box" data-thing="proxy" style="position: absolute; inset: 300px"></div>'
        '<svg style="position: absolute; inset: 0; overflow: visible">'
        '<g data-arrow="rule>pod"><path d="M400 0V700"/></g></svg></div>'
    )
    assert page.evaluate(MEASURES)["problems"] == ["broken: containerd", "a line crosses: proxy"]
    page.close()


def test_on_a_phone_traffic_passes_no_box_and_no_title(chromium: Browser, shared_server: PageApi) -> None:
    page = open_page(chromium, (390, 844))
    connect(page, shared_server)
    steps = present(page, shared_server, "traffic", ["en"])
    problems = [page.evaluate(MEASURES, {"within": ".figure"})["problems"] for _ in steps]
    page.close()
    assert problems == [[]] * 5


def test_a_step_with_an_outage_has_the_lane_of_its_service(chromium: Browser, shared_server: PageApi) -> None:
    page = open_page(chromium)
    connect(page, shared_server)
    steps = present(page, shared_server, "probes", ["en"])
    next(steps)
    expect(page.get_by_test_id("step-lanes")).to_have_count(0)
    next(steps)
    expect(page.get_by_test_id("step-lanes").get_by_test_id("downtime")).to_have_attribute("data-state", "down")
    page.close()
