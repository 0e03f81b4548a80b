"""The picture of etcd's members and their disks."""

import pytest
from scene_figures import parts_of, shown_by, text_of

from orrery.records.figures import Arrow, Border, Box

pytestmark = pytest.mark.integration


def boxes(focus, kind: str) -> list[Box]:
    return [box for box in parts_of(focus.figure, Box) if box.id.startswith(kind)]


def cluster(focus) -> Border:
    return next(border for border in parts_of(focus.figure, Border) if border.id == "etcd")


def test_lost_disks_and_a_forced_new_cluster_are_drawn() -> None:
    lost, forced, joined, _ = shown_by("etcd-force-new")
    assert [disk.missing for disk in boxes(lost, "disk:")] == [False, True, True]
    assert (cluster(lost).tone, text_of(cluster(lost).state)) == ("bad", "1 of 3 running, majority: 2")
    assert [arrow.refused for arrow in parts_of(lost.figure, Arrow)] == [True]
    assert [text_of(box.title) for box in boxes(forced, "component:")] == ["etcd", "removed", "removed"]
    assert (cluster(forced).tone, boxes(forced, "write")[0].tone) == ("ok", "ok")
    assert [disk.missing for disk in boxes(joined, "disk:")] == [False, False, True]
    assert [(arrow.source, arrow.target) for arrow in parts_of(joined.figure, Arrow) if arrow.thick] == [
        ("disk:cp-1/etcd", "disk:cp-2/etcd")]


def test_the_checksum_of_a_damaged_member_differs_until_it_is_replaced() -> None:
    flipped, found, _, replaced = shown_by("etcd-corrupt")
    damaged = [disk.tone == "bad" for disk in boxes(flipped, "disk:")]
    assert sum(damaged) == 1
    assert [disk.lines[0].tone == "bad" for disk in boxes(found, "disk:")] == damaged
    assert "CORRUPT" in text_of(cluster(found).state)
    assert len({text_of(disk.lines) for disk in boxes(replaced, "disk:")}) == 1
