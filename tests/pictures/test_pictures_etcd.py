"""The pictures of etcd show what happened in the run."""

from functools import cache

import pytest
from scene_figures import parts_of, shown_by, text_of
from terminal_client import default_run

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.records.figures import Arrow, Bar, Box, Pin
from orrery.run.simulation import Simulation
from orrery.teaching.pictures import PICTURES, Asked, NothingToDraw
from orrery.teaching.pictures.etcd.etcd_values import value_lines

NAMES = ("keys", "revisions", "copies", "etcd-calls", "etcd-leases", "key-path", "snapshots", "transactions")


@cache
def booted() -> Simulation:
    return Simulation(7, default_config())


def parts(scene: str, caption: int, kind: type) -> list:
    return list(parts_of(shown_by(scene)[caption].figure, kind))


def titled(scene: str, caption: int, kind: type) -> dict:
    return {text_of(each.title): each for each in parts(scene, caption, kind)}


@pytest.mark.parametrize("name", NAMES)
def test_every_subject_is_drawn_small_or_has_a_remedy_and_changes_nothing(name: str) -> None:
    run, picture = booted(), PICTURES[name]
    before = run.kernel.trace.count, run.kernel.cause
    odd = ["key:", "key:" + "x/" * 200, "prefix:", "prefix:/none/", "file:nowhere:/", "part:standby", "part:hashes"]
    drawn = 0
    for subjects in [(), *((each,) for each in [*(subject for subject, _ in picture.subjects(run)), *odd])]:
        try:
            figure = picture.draw(run, Asked(subjects))
        except NothingToDraw as nothing:
            assert nothing.args[0].korean
            continue
        drawn += 1
        ids = [box.id for box in parts_of(figure, Box)]
        assert len(ids) == len(set(ids)) <= 12
    assert drawn or name == "snapshots"
    assert (run.kernel.trace.count, run.kernel.cause) == before


def test_without_a_running_member_there_is_a_remedy() -> None:
    run = default_run()
    for host in run.cluster.config.etcd_hosts:
        run.actions.fault("crash-process", component=f"{host.name}/etcd")
    run.kernel.run_for(SECOND)
    assert {box.tone for box in parts_of(PICTURES["copies"].draw(run, Asked()), Box)} == {"bad"}
    for name in ("keys", "revisions", "etcd-leases"):
        assert "part:standby" not in dict(PICTURES[name].subjects(run))
        with pytest.raises(NothingToDraw, match="No etcd member is running"):
            PICTURES[name].draw(run, Asked())


@pytest.mark.parametrize(("value", "fields", "lines"), [
    (b"", (), []),
    (b"\xff plain\n text", (), ["\ufffd plain text"]),
    (b'{"data": {"color": "red"}}', (), ["color: red"]),
    (b'{"spec": 3}', (), ["spec: 3"]),
    (b'{"data": {"file": "a: 1\\nb:\\n  c: 2\\n"}}', ("c",), ["c: 2"]),
    (b"k8s:enc:aescbc:v1:key1:\x01\x02", (), ["k8s:enc:aescbc", "0102…"]),
])
def test_a_value_in_a_few_words(value: bytes, fields: tuple[str, ...], lines: list[str]) -> None:
    assert value_lines(value, fields) == lines


@pytest.mark.integration
def test_an_encrypted_key_hides_its_value() -> None:
    boxes = titled("sealed-secret", 1, Box)
    assert "correct-horse" in text_of(boxes["settings"])
    assert boxes["db"].symbol == "lock" and "correct-horse" not in text_of(boxes["db"])
    assert {"encrypts", "unchanged"} <= {text_of(arrow.label) for arrow in parts("sealed-secret", 0, Arrow)}


@pytest.mark.integration
def test_all_members_have_the_same_entry() -> None:
    members = [box for box in parts("etcd-store", 1, Box) if box.symbol == "etcd"]
    assert sorted(box.tone for box in members) == ["green", "green", "leader"]
    assert len({box.lines for box in members}) == 1 and "color: red" in text_of(members[0])


@pytest.mark.integration
def test_compaction_removes_versions_and_only_defragmentation_shrinks_a_file() -> None:
    before, after = (titled("etcd-compaction", caption, Bar)["churn"] for caption in (0, 1))
    assert len(before.stretches) == 25 and [each.hollow for each in after.stretches] == [True, False]
    reads = [parts("etcd-compaction", caption, Bar)[-1].pins[0].tone for caption in (0, 1)]
    assert reads == ["ok", "bad"]
    sizes = [bar.stretches[-1].end for bar in parts("etcd-compaction", 3, Bar)]
    assert 2 * sizes[0] < min(sizes[1:])


@pytest.mark.integration
def test_one_of_two_transactions_writes() -> None:
    assert not any(arrow.refused for arrow in parts("atomic-claim", 0, Arrow))
    assert sorted(arrow.tone for arrow in parts("atomic-claim", 1, Arrow)) == ["bad", "bad", "ok", "ok"]


@pytest.mark.integration
def test_a_lease_expires_while_its_holder_hangs_and_the_late_write_is_marked() -> None:
    rows = titled("unsafe-lock", 3, Bar)
    (hang,), (expiry,) = rows["worker-1"].stretches, [pin for pin in rows["lock"].pins if pin.tone == "bad"]
    assert hang.start + 4 <= expiry.at < hang.end
    assert [each.tone == "bad" for each in rows["data"].stretches] == [False, False, True]


@pytest.mark.integration
def test_a_damaged_snapshot_is_told_from_its_original() -> None:
    boxes = titled("etcd-backup", 2, Box)
    assert boxes["etcd.db"].lines[0] == boxes["damaged.db"].lines[0]
    assert [boxes[name].lines[1].tone for name in ("etcd.db", "damaged.db")] == ["ok", "bad"]


@pytest.mark.integration
def test_a_restore_keeps_exactly_what_the_snapshot_has() -> None:
    rows = titled("etcd-point-in-time", 3, Bar)
    restored, lost, *_ = rows["etcd"].stretches
    assert restored.end == rows["before.db"].stretches[0].end == lost.start
    (undone,) = parts_of(rows["shop"], Pin)
    assert lost.start <= undone.at < lost.end and undone.tone == "ok"


@pytest.mark.integration
def test_a_damaged_copy_is_red_only_where_it_differs():
    files = titled("etcd-backup", 2, Box)
    assert {chip.tone for chip in files["etcd.db"].chips} == {"ok"}
    assert sorted(chip.tone for chip in files["damaged.db"].chips) == ["bad", *["ok"] * 5]
