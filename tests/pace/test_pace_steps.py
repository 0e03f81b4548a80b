"""The run's part in playing a story: it is never far ahead of the readers, and Page Down pauses it after a step."""

import pytest
from run_viewer import POD, RunViewer

from orrery.kernel import SECOND
from orrery.teaching.scenes import manifests

pytestmark = pytest.mark.integration


def _viewer():
    viewer = RunViewer()
    viewer.live_run.kernel.run_for(6 * SECOND)
    viewer.live_run.audience.count_viewers(1, animating=1)
    return viewer, viewer.live_run


def test_page_down_plays_one_more_step_and_stays_on_the_last():
    viewer, run = _viewer()
    run.actions.fault("crash-process", component=run.projections.quorum.now().leader)
    viewer.control(action="pause")
    viewer.play(0.1)
    story, counts = run.projections.stories.latest, []
    for _ in range(5):
        viewer.control(action="step", step="story")
        viewer.play_until(lambda: run.pace.paused)
        assert run.kernel.now_ns == story.steps[-1].to_ns
        counts.append(len(story.steps))
    assert (counts, story.state) == ([2, 3, 4, 5, 5], "done")


def test_a_blocked_story_leaves_the_clock_in_real_time():
    viewer, run = _viewer()
    run.actions.apply([manifests.deployment("typo", image="ngnix:1.27")])
    viewer.play(15)
    assert run.projections.stories.latest.state == "blocked" and run.kernel.now_ns < 25 * SECOND


def test_a_wait_passes_in_real_time_while_its_sentences_are_read_and_then_quickly():
    viewer, run = _viewer()
    run.actions.apply([POD])
    viewer.play_until(lambda: run.projections.stories.latest and run.projections.stories.latest.state == "done")
    node = next(each.node for each in run.store.records.values() if each.type == "pod" and each.name == "solo")
    began_ns = run.kernel.now_ns
    run.actions.fault("crash-host", host=node)
    viewer.play(5)
    assert run.kernel.now_ns - began_ns == pytest.approx(5 * SECOND, rel=0.05)
    assert viewer.play_until(lambda: run.projections.stories.latest.has("toleration")) < 15
