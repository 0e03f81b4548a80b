"""The pictures of the API and of the control plane show what has happened in the run."""

import pytest
from scene_figures import parts_of, shown_by, text_of
from terminal_client import default_run

from orrery.kernel import SECOND
from orrery.records.figures import Arrow, Border, Box, Lanes
from orrery.teaching.scenes import manifests

pytestmark = pytest.mark.integration


def arrows(focus):
    return [(text_of(arrow.label), arrow.count, arrow.refused) for arrow in parts_of(focus.figure, Arrow)]


def box(focus, box_id):
    return next(each for each in parts_of(focus.figure, Box | Border) if each.id == box_id)


def test_the_creation_of_a_pod_has_the_lectures_lanes_and_numbers():
    shown = shown_by("pod-creation")
    numbers = [[arrow.number for arrow in parts_of(focus.figure, Arrow)] for focus in shown]
    assert numbers == [[1, 2, 3, 4, 5], [6, 7, 8, 9, 10], [11, 12, 13, 14, 15, 16], list(range(1, 17))]
    assert all(len(next(parts_of(focus.figure, Lanes)).lanes) == 6 for focus in shown)


def test_a_writer_with_an_old_version_is_refused():
    read, written, conflict, *_ = shown_by("two-writers")
    version = text_of(box(read, "object").state)
    assert text_of(box(written, "object").state) != version
    copy = box(written, "copy:writer-B")
    assert (copy.title, text_of(copy.state)) == (version, "outdated")
    assert arrows(conflict) == [(f"PUT\n{version}\n409\xa0Conflict", 1, True)]


def test_put_replaces_the_object_and_patch_one_field():
    _, put, patch, deleted = shown_by("rest-api")
    assert box(put, "replaced").removed and "soup: doenjang" in text_of(box(put, "replaced"))
    assert [(field.title, field.added) for field in box(patch, "object").items] == [
        ("soup: kimchi", False), ("rice: white", True)]
    assert [arrow.target for focus in (put, patch) for arrow in parts_of(focus.figure, Arrow)] == [
        "object", "field:rice"]
    assert box(deleted, "object").removed


def test_a_pollers_cache_is_behind_that_of_a_watcher():
    _, added, polled, deleted = shown_by("watch")
    assert [box(added, f"user:{user}/news").missing for user in ("poller", "watcher")] == [True, False]
    assert [(arrow.count, arrow.thick, arrow.head) for arrow in parts_of(polled.figure, Arrow)] == [
        (5, True, True), (1, False, False)]
    assert [box(deleted, f"{holder}/news").removed for holder in ("user:poller", "server", "user:watcher")] == [
        False, True, True]


def test_a_definition_adds_a_kind_and_refuses_what_breaks_its_rules():
    unknown, defined, stored, refused = shown_by("custom-resource")
    assert box(unknown, "shop.example.com").missing and not box(defined, "shop.example.com").missing
    assert "+ keep: 7" in text_of(stored.figure)
    assert [line.text for line in box(refused, "shop.example.com").lines if line.tone == "bad"] == [
        "keep ≥ 1 (default 7)"
    ]


def test_a_lease_runs_out_before_another_scheduler_leads():
    before, crashed, after = shown_by("scheduler-failover")
    assert box(crashed, "lease").title == box(before, "lease").title != box(after, "lease").title
    assert box(crashed, "lease").share < 0.6 < box(after, "lease").share
    assert arrows(crashed) == [("not renewed", 1, True)]


def test_the_overview_gets_only_the_messages_of_the_lecture():
    run = default_run()
    flow = run.actions.apply([manifests.deployment("web")])
    run.kernel.run_for(30 * SECOND)
    run.store.settle()
    hops = [each for each in run.store.records.values() if each.type == "hop" and each.flow == flow]
    labels = [(hop.source, text_of(hop.label), hop.count) for hop in sorted(hops, key=lambda hop: hop.event)]
    assert labels[0] == ("kubectl", "create Deployment", 1), "not the 404 before it"
    assert {("kube-controller-manager", "create Pod", 3), ("kube-scheduler", "bind Pod", 3)} <= {*labels}
    assert sum(hop.count for hop in hops if hop.target == "kube-scheduler") == 3, "only the leader's watch"
    assert not any("Event" in label or "Lease" in label for _, label, _ in labels)
