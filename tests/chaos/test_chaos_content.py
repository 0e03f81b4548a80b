"""The search that plays the built-in scenes, lessons, chapters and exercises with other seeds."""

from dataclasses import replace
from functools import partial

import pytest

from orrery.chaos.content import profile
from orrery.chaos.profiles import case_for
from orrery.teaching.scenes import SCENES
from orrery.teaching.scenes.scene import Expect

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("kind", ["scenes", "sections of lessons", "exercises"])
def test_a_seed_plays_one_piece_of_content(kind):
    seed = next(seed for seed in range(100) if case_for(seed, profile._cases())[0] == kind)
    outcome = profile.run(seed)
    assert (outcome.broken, outcome.facts) == ((), {kind: 1})


def test_a_scene_that_does_not_show_what_it_says_is_found(monkeypatch):
    wrong = replace(SCENES["rest-api"], steps=(Expect("pigs fly", lambda run: False),))
    monkeypatch.setattr(profile, "_cases", lambda: [("scenes", partial(profile._play_scene, wrong))])
    [broken] = profile.run(1).broken
    assert "the scene rest-api: " in broken.text and "pigs fly" in broken.text
