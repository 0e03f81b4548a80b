"""The pictures of scheduling: placement, decision, schedulers, volumes and devices."""

from dataclasses import replace
from functools import cache

import pytest
from scene_figures import parts_of, shown_by, text_of

from orrery.cluster import default_config
from orrery.cluster.config import worker_hosts
from orrery.kernel import SECOND
from orrery.records.figures import Arrow, Bar, Border, Box, GridRow
from orrery.run.simulation import Simulation
from orrery.teaching.pictures import PICTURES, Asked, NothingToDraw
from orrery.teaching.scenes import SCENES, manifests, run_headless

pytestmark = pytest.mark.integration


def frames(scene: str) -> list:
    return [focus.figure for focus in shown_by(scene)]


def refusals(figure) -> dict[str, str]:
    return {arrow.target: text_of(arrow.label) for arrow in parts_of(figure, Arrow) if arrow.refused}


def box(figure, title: str) -> Box:
    return next(each for each in parts_of(figure, Box) if text_of(each.title) == title)


def test_a_decision_has_every_refusal_and_totals_that_are_the_sums_of_their_bars():
    run = Simulation(7, default_config())
    drawn = []

    def draw(focus):
        marks = [mark for mark in focus.marks if mark.startswith("pod:")]
        if "until:choice" in focus.marks:
            drawn.extend(
                PICTURES["decision"].draw(run, Asked((*marks, f"step:{each}"))) for each in ("filter", "choice")
            )

    run_headless(SCENES["scheduler-decision"], run, draw)
    filters, totals = drawn
    refused = {
        row.cells[0].text: text_of(cell.text) for row in parts_of(filters, GridRow) for cell in row.cells
        if cell.tone == "bad"
    }
    assert refused == {"worker-1": "too little CPU", "worker-2": "cordoned", "cp-1 +2": "taint"}
    loser, winner = sorted(parts_of(totals, Bar), key=lambda bar: bar.stretches[-1].end)
    assert text_of(loser.result.text) == f"{loser.stretches[-1].end:g}"
    assert text_of(winner.result.text) == f"{winner.stretches[-1].end:g} wins"


def test_zones_count_their_pods_and_each_node_gives_its_own_reason():
    _, waiting, placed = frames("topology-spread")
    zones = {each.title: text_of(each.state) for each in parts_of(waiting, Border) if each.id.startswith("zone:")}
    assert zones == {"zone-a": "Pods: 1", "zone-b": "Pods: 2"}
    assert refusals(waiting) == {
        "host:worker-1": "cordoned", "host:worker-2": "cordoned", "host:worker-3": "too uneven",
        "host:worker-4": "too uneven",
    }
    (arrow,) = parts_of(placed, Arrow)
    zone = next(each for each in parts_of(placed, Border) if each.title == "zone-a")
    assert [each.title for each in parts_of(zone, Box) if each.id == arrow.target] == ["even-5"]


def test_the_queue_is_in_the_order_of_priority():
    queue = next(each for each in parts_of(frames("priority-classes")[1], Border) if each.id == "queue")
    assert [each.title for each in queue.items] == ["came-later", "came-first"]


def test_preemption_avoids_the_protected_pod_and_leaves_the_victims_outline():
    _, choosing, after = frames("preemption")
    assert refusals(choosing) == {"host:worker-1": "protected"}
    (victim,) = [arrow.target for arrow in parts_of(choosing, Arrow) if not arrow.refused]
    node = next(each for each in parts_of(after, Border) if victim in [item.id for item in each.items])
    assert [(each.missing, text_of(each.state)) for each in node.items] == [(True, "preempted"), (False, "Running")]


def test_an_extender_refuses_nodes_or_does_not_answer():
    answered, silent, _ = frames("extender")
    assert sorted(refusals(answered)) == ["host:worker-1", "host:worker-2", "host:worker-3"]
    assert text_of(box(silent, "worker-1:8888").state) == "no response"


def test_a_volume_appears_in_its_pods_zone_and_is_out_of_reach_of_the_other():
    pending, bound, mounted, conflict, deleted = frames("volume-claim")
    assert box(pending, "No volume yet").missing
    assert [each.title for each in parts_of(bound, Border) if "zone" in each.id] == ["zone-b", "zone-b"]
    steps = [text_of(arrow.label) for arrow in parts_of(mounted, Arrow) if arrow.number]
    assert steps == ["NodeStage", "NodePublish", "runtime"]
    assert refusals(conflict) == {"volume": "unreachable"}
    assert [text_of(each.state) for each in parts_of(deleted, Box) if each.removed] == ["deleted", "deleted"]


def test_mounting_stops_at_a_driver_that_hangs():
    waiting, failed, mounted = frames("csi-hang")
    assert box(waiting, "CSI driver").tone == "bad" and not refusals(waiting)
    assert refusals(failed) == {"staged": "NodeStage"} and box(failed, "For the Pod").missing
    assert next(parts_of(failed, Bar)).stretches[0].end >= 120
    assert not any(each.missing or each.tone == "bad" for each in parts_of(mounted, Box))


def test_each_pod_has_a_device_of_its_own_and_the_third_has_none():
    last = frames("device-plugin")[-1]
    assert len({arrow.target for arrow in parts_of(last, Arrow) if arrow.tone == "ok"}) == 2
    assert refusals(last) == {"host:worker-1": "none free"}


def test_a_claim_leads_to_its_device_and_the_next_one_to_another():
    _, first, broken, second = frames("gpu-claim")
    before, after = (next(each.target for each in parts_of(one, Arrow) if each.tone == "ok") for one in (first, second))
    assert before != after and refusals(broken) == {before: "broken"}
    assert "memory >= 40Gi" in text_of(first)


@cache
def crowded() -> Simulation:
    run = Simulation(7, replace(default_config(), workers=worker_hosts(9)))
    run.actions.apply([
        manifests.deployment("many", replicas=45), manifests.deployment("x" * 50, replicas=5, cpu="64"),
    ])
    run.kernel.run_for(10 * SECOND)
    return run


def test_a_crowded_cluster_is_drawn_in_part_and_says_so():
    figure = PICTURES["placement"].draw(crowded(), Asked())
    assert text_of(figure.panels[0].title) == "6 of 9 nodes"
    assert len(list(parts_of(figure, Box))) <= 27 and len(refusals(figure)) == 6
    assert next(text_of(each.note) for each in parts_of(figure, Border) if each.id == "queue") == "and 2 more"


@pytest.mark.parametrize("name", ["placement", "decision", "schedulers"])
def test_every_subject_can_be_drawn(name: str):
    subjects = [subject for subject, _ in PICTURES[name].subjects(crowded())]
    assert subjects
    for chosen in ((), *((subject,) for subject in subjects)):
        assert 0 < len(text_of(PICTURES[name].draw(crowded(), Asked(chosen)))) < 6000


@pytest.mark.parametrize("name", ["volumes", "devices"])
def test_without_claims_or_devices_the_picture_says_what_to_do(name: str):
    with pytest.raises(NothingToDraw, match="play a scene"):
        PICTURES[name].draw(crowded(), Asked())
