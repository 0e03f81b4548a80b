"""Nothing is animated while the page loads, or with reduced motion."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

# Records what is animated on the stage in each frame, from the first one that shows the cluster.
WATCH = """
() => {
  window.seen = {calm: [], later: [], frames: 0};
  const look = () => {
    const world = document.querySelector('[data-testid=stage] .world');
    if (world) {
      const moving = document.getAnimations().map((one) => one.effect.target).filter((one) => world.contains(one));
      const calm = world.classList.contains('calm');
      if (calm) window.seen.frames += 1;
      window.seen[calm ? 'calm' : 'later'].push(...moving.map((one) => one.className.baseVal ?? one.className));
    }
    requestAnimationFrame(look);
  };
  look();
}
"""
# Records where on its link each message is drawn, and whether the link is highlighted.
HOPS = """
() => {
  const found = window.hops = {places: [], lit: 0};
  const look = () => {
    for (const one of document.querySelectorAll('[data-message][data-being=moving]')) {
      if (!found.places.includes(one.spot.u)) found.places.push(one.spot.u);
      if (one.spot.lit) found.lit += 1;
    }
    requestAnimationFrame(look);
  };
  look();
}
"""


def test_nothing_is_animated_while_the_page_loads(stage: Stage) -> None:
    stage.server.real_time(10)
    stage.page.add_init_script(f"({WATCH})()")
    stage.open()
    moves = "() => !document.querySelector('.world.calm')"
    stage.wait("animations are allowed after loading", lambda: stage.page.evaluate(moves))
    stage.part("run-deployment").click()
    stage.wait("the Pods are running", lambda: stage.run_all("web-", 3))
    assert stage.page.evaluate("() => window.seen.later"), "a new Pod is animated"
    stage.page.reload()
    stage.wait("the Pods are shown", lambda: stage.run_all("web-", 3))
    stage.wait("loading is finished", lambda: stage.page.evaluate(moves))
    seen = stage.page.evaluate("() => window.seen")
    assert seen["frames"] > 0 and seen["calm"] == [], "nothing is animated while the page loads"



def test_with_reduced_motion_a_message_stays_on_its_highlighted_link(stage: Stage) -> None:
    def hops_of_a_deployment() -> dict:
        stage.part("run-deployment").click()
        stage.time.let_pass(300)
        stage.page.evaluate(HOPS)
        stage.time.let_pass(2500)
        return stage.page.evaluate("window.hops")

    stage.open(held=True)
    assert len(hops_of_a_deployment()["places"]) > 3, "messages move"
    stage.page.emulate_media(reduced_motion="reduce")
    hops = hops_of_a_deployment()
    assert hops["places"] == [0.5], "each message stays in the middle of its link"
    assert hops["lit"] > 0, "the links of messages are highlighted"
