"""The picture of a Pod's desired, actual and reported state."""

import pytest
from scene_figures import parts_of, shown_by, text_of

from orrery.records.figures import Arrow, Box

pytestmark = pytest.mark.integration


def test_the_node_runs_a_pod_before_the_api_server_knows() -> None:
    figures = [focus.figure for focus in shown_by("slow-link")]
    tones = [{text_of(box.kind): box.tone for box in parts_of(figure, Box)} for figure in figures]
    assert [(each["actual"], each["reported"]) for each in tones] == [("unknown", "wait"), ("ok", "wait"), ("ok", "ok")]
    late = [[text_of(arrow.label) for arrow in parts_of(figure, Arrow) if arrow.dashed] for figure in figures]
    assert late == [["watch: 3 s late"], ["status: 3 s late"], []]
