"""Nothing is animated while the page loads, or with reduced motion."""

import pytest
from browser_stage import Stage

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
# Records for a while where on its link each message is drawn, and whether the link is highlighted.
HOPS = """
() => new Promise((done) => {
  const found = {places: [], lit: 0};
  const end = performance.now() + 2500;
  const look = () => {
    for (const one of document.querySelectorAll('[data-message][data-being=moving]')) {
      if (!found.places.includes(one.spot.u)) found.places.push(one.spot.u);
      if (one.spot.lit) found.lit += 1;
    }
    if (performance.now() < end) requestAnimationFrame(look);
    else done(found);
  };
  look();
})
"""


@pytest.mark.long
def test_loading_and_reduced_motion_show_no_animations(stage: Stage) -> None:
    stage.server.real_time(10)
    stage.page.add_init_script(f"({WATCH})()")
    stage.open()
    moves = "() => !document.querySelector('.world.calm')"
    stage.wait("animations are allowed after loading", lambda: stage.page.evaluate(moves))
    stage.part("run-deployment").click()
    stage.wait("the Pods are running", lambda: stage.run_all("web-", 3), 60)
    assert stage.page.evaluate("() => window.seen.later"), "a new Pod is animated"
    stage.page.reload()
    stage.wait("the Pods are shown", lambda: stage.run_all("web-", 3))
    stage.wait("loading is finished", lambda: stage.page.evaluate(moves))
    seen = stage.page.evaluate("() => window.seen")
    assert seen["frames"] > 0 and seen["calm"] == [], "nothing is animated while the page loads"

    stage.control(action="mode", mode="cinematic")
    stage.part("run-deployment").click()
    assert len(stage.page.evaluate(HOPS)["places"]) > 3, "messages move"
    stage.page.emulate_media(reduced_motion="reduce")
    stage.part("run-deployment").click()
    stage.page.wait_for_timeout(300)
    hops = stage.page.evaluate(HOPS)
    assert hops["places"] == [0.5], "each message stays in the middle of its link"
    assert hops["lit"] > 0, "the links of messages are highlighted"
