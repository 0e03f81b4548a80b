"""The picture of a story: where the time went."""

import pytest
from scene_figures import parts_of, shown_by, text_of

from orrery.records.figures import Stretch


@pytest.mark.long
def test_the_pauses_of_a_crash_loop_are_bars_that_double() -> None:
    figure = shown_by("crash-loop")[-1].figure
    pauses = [stretch for stretch in parts_of(figure, Stretch) if "back-off" in text_of(stretch.label)]
    assert [round(pause.end - pause.start) for pause in pauses] == [10, 20, 40]
    assert pauses[0].end <= pauses[1].start and pauses[-1].end == figure.panels[0].body.high
