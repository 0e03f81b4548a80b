"""The picture of a story: where the time went."""

import pytest
from scene_figures import parts_of, text_of

from orrery.cluster import default_config
from orrery.records.figures import Stretch
from orrery.run.simulation import Simulation
from orrery.teaching.pictures import PICTURES, Asked
from orrery.teaching.scenes import SCENES, run_headless

pytestmark = pytest.mark.integration


def test_the_pauses_of_a_crash_loop_are_bars_that_double() -> None:
    run, shown = Simulation(7, default_config()), []
    run_headless(SCENES["crash-loop"], run, shown.append)
    figure = PICTURES["story"].draw(run, Asked(shown[-1].marks[:1], shown[-1].since_ns))
    pauses = [stretch for stretch in parts_of(figure, Stretch) if "back-off" in text_of(stretch.label)]
    assert [round(pause.end - pause.start) for pause in pauses] == [10, 20, 40]
    assert pauses[0].end <= pauses[1].start and pauses[-1].end == figure.panels[0].body.high
