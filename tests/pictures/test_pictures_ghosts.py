"""What a step removes stays in its figure, crossed out; what only leaves the figure does not."""

from functools import cache

import pytest
from scene_figures import parts_of, shown_by, text_of

from orrery.cluster import default_config
from orrery.records.figures import Border, Box, Figure, Graph
from orrery.run.simulation import Simulation
from orrery.teaching.pictures import PICTURES
from orrery.teaching.pictures.ghosts import with_ghosts
from orrery.teaching.pictures.picture import figure

pytestmark = pytest.mark.integration

FIRST, LAST = Box(id="first", title="first"), Box(id="last", title="last")
DELETED = Box(id="pod", title="web", address="pod:no-such-uid")


@cache
def cluster() -> Simulation:
    return Simulation(7, default_config())


def node(*items: Box) -> Figure:
    return figure(Graph(columns=((Border(id="node", title="node", items=items),),)))


def drawn(before: Figure, now: Figure, picture: str = "placement", is_same_step: bool = True) -> Figure:
    return with_ghosts(cluster(), PICTURES[picture], before, now, is_same_step=is_same_step)


def removed(drawing: Figure) -> list[tuple[str, str]]:
    return [(box.id, text_of(box.state)) for box in parts_of(drawing, Box) if box.removed]


def test_a_deleted_pod_keeps_its_place_until_the_step_ends() -> None:
    now = node(FIRST, LAST)
    with_ghost = drawn(node(FIRST, DELETED, LAST), now)
    assert [box.id for box in parts_of(with_ghost, Box)] == ["first", "pod", "last"]
    assert removed(with_ghost) == [("pod", "deleted")]
    assert drawn(with_ghost, now) == with_ghost
    assert drawn(with_ghost, now, is_same_step=False) == now


def test_what_still_exists_leaves_no_ghost() -> None:
    stored = Box(id="stored", title="Node", address="object:object/nodes//worker-1")
    label = Box(id="label:worker-1/kubernetes.io/os", title="linux")
    assert removed(drawn(node(FIRST, stored, label), node())) == []


def test_rules_that_are_gone_are_crossed_out() -> None:
    ids = ["taint:worker-1/gpu:NoSchedule", "label:worker-1/disk"]
    assert removed(drawn(node(*(Box(id=each, title=each) for each in ids)), node())) == [(id, "removed") for id in ids]
    rule = Box(id="rule:worker-1/KUBE-SEP-OLD", title="all the rest")
    assert removed(drawn(node(rule), node(), "service-rules")) == [(rule.id, "removed")]


def test_a_lifted_cordon_is_no_ghost_but_an_open_node() -> None:
    boxes = list(parts_of(shown_by("drain")[2].figure, Box))
    assert [text_of(box.title) for box in boxes if not box.id.startswith("pod:")] == ["uncordoned", "no Pods"]
