"""Every picture opens on a live cluster in any state and with any subject, and does not change the run."""

from contextlib import suppress
from itertools import islice

import pytest
from scene_figures import parts_of

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.records.figures import Border, Box, Graph
from orrery.run.simulation import Simulation
from orrery.teaching.pictures import PICTURES, Asked, NothingToDraw
from orrery.teaching.scenes import manifests

pytestmark = pytest.mark.integration

KINDS = ("pod", "host", "component", "object", "user", "request", "step", "path", "key", "role", "flow", "setting")


def draw_all(run):
    """The names of the pictures that had something to draw."""
    drawn = set()
    for name, picture in PICTURES.items():
        offered = [subject for subject, _ in islice(picture.subjects(run), 6)]
        for subjects in [(), *((each,) for each in offered), *((f"{kind}:no/such",) for kind in KINDS)]:
            with suppress(NothingToDraw):
                figure = picture.draw(run, Asked(subjects))
                drawn.add(name)
                for graph in parts_of(figure, Graph):
                    ids = [each.id for each in parts_of(graph, Box | Border)]
                    assert len(ids) == len(set(ids)), f"{name} {subjects}: the page needs unique ids"
    return drawn


def play(look):
    run = Simulation(7, default_config())
    assert run.history.last
    look(run)
    run.actions.apply([manifests.deployment("web"), manifests.pod("bad", image="no/such")])
    look(run)
    run.actions.apply([manifests.service("web")])
    for seconds in (0.02, 1, 30):
        run.kernel.run_for(int(seconds * SECOND))
        look(run)
    for host in ("worker-1", "cp-1", "cp-2", "cp-3"):
        run.actions.fault("crash-host", host=host)
    run.kernel.run_for(5 * SECOND)
    look(run)
    return run.kernel.trace.digest()


def test_all_pictures_draw_a_live_cluster_without_changing_it():
    drawn = set()
    assert play(lambda run: drawn.update(draw_all(run))) == play(lambda run: None)
    assert len(drawn) > len(PICTURES) / 2
