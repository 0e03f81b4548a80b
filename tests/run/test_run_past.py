"""Recordings are files of chapters, a run is saved as a document, and replaying it gives the same trace."""

import gzip
from collections.abc import Callable
from pathlib import Path

import orjson
import pytest

from orrery.cluster import default_config
from orrery.kernel import DEFAULT_EPOCH_S, SECOND
from orrery.records.frames import Batch, RecordSnapshot
from orrery.run.documents import RunDocument, RunError, document_of, read_run, to_code, to_text
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.run_clock import RunClock
from orrery.runner.storage.recording_files import CHAPTER_BYTES, Recorder, chapters_in, copy_until
from orrery.teaching.scenes import manifests


def played_run(folder: Path | None = None, wall_s: float = 8.0) -> LiveRun:
    """A live run in which a Deployment was created and an etcd member crashed."""
    recorder = Recorder(folder) if folder is not None else None
    live_run = LiveRun(3, default_config(), epoch_s=DEFAULT_EPOCH_S, clock=RunClock(held=True))
    live_run.batches.record(recorder)
    live_run.tick(0.1)
    live_run.actions.apply([manifests.deployment("web", replicas=2)])
    _play(live_run, wall_s / 2)
    live_run.actions.fault("crash-process", component="cp-1/etcd")
    _play(live_run, wall_s / 2)
    return live_run


def _play(live_run: LiveRun, wall_s: float) -> None:
    for _ in range(round(wall_s / 0.025)):
        live_run.tick(0.025)


def _recorded(folder: Path) -> dict[str, object]:
    """The records at the end of a recording: the last chapter's snapshot with its batches applied."""
    document = orjson.loads(chapters_in(folder)[-1].text())
    snapshot = RecordSnapshot.model_validate(document["snapshot"])
    records: dict[str, object] = {record.id: record for record in snapshot.records}
    for batch in document["batches"]:
        for change in Batch.model_validate(batch).changes:
            if change.record is None:
                records.pop(change.id, None)
            else:
                records[change.id] = change.record
    return records


@pytest.mark.integration
def test_a_chapter_and_its_batches_give_the_current_records(tmp_path: Path) -> None:
    live_run = played_run(tmp_path)
    live_run.snapshot()
    assert _recorded(tmp_path) == live_run.store.records


def test_chapters_have_no_gaps_and_the_oldest_are_deleted(tmp_path: Path) -> None:
    recorder = Recorder(tmp_path, kept_bytes=3_000)
    t_ns = 0
    for number in range(40):
        if recorder.is_due:
            recorder.begin(t_ns, b'{"now_ns":%d}' % t_ns)
        noise = orjson.dumps({"stretch": {"to_ns": t_ns + 10}, "noise": [i * number % 977 for i in range(60_000)]})
        recorder.add(t_ns + 10, noise)
        t_ns += 10
    chapters = chapters_in(tmp_path)
    assert chapters[0].number > 1 and recorder.horizon_ns(t_ns) == chapters[0].from_ns
    assert [c.number for c in chapters] == list(range(chapters[0].number, chapters[-1].number + 1))
    for before, after in zip(chapters, chapters[1:], strict=False):
        packed = before.packed()
        assert before.to_ns == after.from_ns and packed is not None
        assert gzip.decompress(packed) == before.text()


def test_a_recording_continues_after_a_crash_even_if_the_last_line_is_incomplete(tmp_path: Path) -> None:
    recorder = Recorder(tmp_path)
    recorder.begin(5, b'{"now_ns":5}')
    recorder.add(9, b'{"stretch":{"to_ns":9}}')
    with chapters_in(tmp_path)[0].path.open("ab") as file:
        file.write(b'{"stretch":{"to_n')
    again = Recorder(tmp_path)
    assert again.is_due and again.horizon_ns(0) == 5
    again.begin(9, b'{"now_ns":9}')
    first, second = chapters_in(tmp_path)
    assert (first.from_ns, first.to_ns, second.from_ns, second.to_ns) == (5, 9, 9, None)
    assert orjson.loads(first.text()) == {"snapshot": {"now_ns": 5}, "batches": [{"stretch": {"to_ns": 9}}]}


@pytest.mark.integration
def test_a_recording_cut_at_a_time_contains_nothing_later(tmp_path: Path) -> None:
    live_run = played_run(tmp_path / "whole")
    middle_ns = (live_run.begun_ns + live_run.kernel.now_ns) // 2
    copy_until(tmp_path / "whole", middle_ns, tmp_path / "cut")
    whole, cut = chapters_in(tmp_path / "whole"), chapters_in(tmp_path / "cut")
    assert cut[-1].to_ns is not None and cut[-1].to_ns <= middle_ns < live_run.kernel.now_ns
    document = orjson.loads(cut[-1].text())
    assert all(batch["stretch"]["to_ns"] <= middle_ns for batch in document["batches"])
    assert [c.number for c in cut] == [c.number for c in whole[: len(cut)]]


def _comparable_records(live_run: LiveRun) -> dict[str, object]:
    """The records, except flows, and safety invariants, whose check counts depend on when they were sent."""
    return {k: v for k, v in live_run.store.records.items() if not k.startswith("flow/") and k != "safety"}


@pytest.mark.integration
def test_a_fork_starts_in_the_exact_state_of_its_parent(tmp_path: Path) -> None:
    live_run = played_run(tmp_path / "parent")
    forked_ns = live_run.kernel.now_ns
    while (due_ns := live_run.kernel.next_time_ns()) is not None and due_ns <= forked_ns:
        live_run.kernel.run_until(forked_ns)
    digest = live_run.kernel.trace.digest()
    live_run.snapshot()
    records = _comparable_records(live_run)
    _play(live_run, 3.0)
    fork = LiveRun(3, default_config(), epoch_s=DEFAULT_EPOCH_S)
    inputs = [item for item in live_run.kernel.inbox.inputs if item.time_ns <= forked_ns]
    reached = list(fork.replay(inputs, forked_ns, sending=False))
    copy_until(tmp_path / "parent", forked_ns, tmp_path / "fork")
    fork.batches.record(Recorder(tmp_path / "fork"))
    assert fork.kernel.trace.digest() == digest
    assert reached == sorted(reached) and fork.kernel.now_ns == forked_ns and fork.pace.paused
    assert _comparable_records(fork) == records
    assert [m.kind for m in fork.store.marks] == [m.kind for m in live_run.store.marks if m.t_ns <= forked_ns]
    assert fork.info().horizon_ns == live_run.begun_ns


@pytest.mark.integration
@pytest.mark.parametrize("write", [to_text, to_code])
def test_a_run_opened_from_its_document_has_the_same_digest_and_a_watchable_recording(
    write: Callable[[RunDocument], str], tmp_path: Path
) -> None:
    live_run = played_run(None, 4.0)
    document = read_run(write(document_of(live_run.kernel, live_run.config)))
    assert document.digest == live_run.kernel.trace.digest() and document.cluster() == live_run.config
    recorder = Recorder(tmp_path)
    again = LiveRun(document.seed, document.cluster(), epoch_s=document.epoch_s)
    again.batches.record(recorder)
    for _ in again.replay(document.taken(), document.until_ns, document.until_steps):
        pass
    assert again.kernel.trace.digest() == document.digest
    assert (again.kernel.now_ns, again.kernel.steps) == (live_run.kernel.now_ns, live_run.kernel.steps)
    stretches = [
        batch["stretch"] for chapter in chapters_in(tmp_path) for batch in orjson.loads(chapter.text())["batches"]
    ]
    assert sum(stretch["wall_ms"] for stretch in stretches) > 3_000
    assert all(a["to_ns"] == b["from_ns"] for a, b in zip(stretches, stretches[1:], strict=False))


@pytest.mark.integration
def test_a_short_run_fits_into_a_link() -> None:
    live_run = played_run(None, 4.0)
    assert len(to_code(document_of(live_run.kernel, live_run.config))) < 2_000


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("eJx", "valid run link"),
        ("%%%", "valid run link"),
        ("{", "line 1"),
        ("{}", "seed"),
        ('{"seed": -1, "epoch_s": 0, "until_ns": 1, "until_steps": 1}', "seed"),
        ('{"seed": 1, "epoch_s": 0, "until_ns": 1, "until_steps": 1, "sed": 2}', "sed"),
        ('{"orrery": "run/9", "seed": 1, "epoch_s": 0, "until_ns": 1, "until_steps": 1}', "orrery"),
    ],
)
def test_an_invalid_run_document_is_refused_in_one_sentence(text: str, complaint: str) -> None:
    with pytest.raises(RunError, match=complaint) as caught:
        read_run(text)
    assert "\n" not in str(caught.value)


@pytest.mark.integration
def test_with_another_seed_the_same_inputs_happen_at_the_same_times() -> None:
    live_run = played_run(None, 2.0)
    document = document_of(live_run.kernel, live_run.config)
    other = LiveRun(4, default_config(), epoch_s=DEFAULT_EPOCH_S)
    list(other.replay(document.taken(), document.until_ns + SECOND, document.until_steps))
    assert not other.kernel.inbox.exact and other.kernel.now_ns == document.until_ns + SECOND
    assert [i.time_ns for i in other.kernel.inbox.inputs] == [i.time_ns for i in document.inputs]


def test_a_snapshot_larger_than_a_chapter_is_not_repeated_with_every_batch(tmp_path: Path) -> None:
    recorder = Recorder(tmp_path)
    recorder.begin(0, bytes(3 * CHAPTER_BYTES))
    for end_ns in range(1, 5):
        assert not recorder.is_due
        recorder.add(end_ns, bytes(CHAPTER_BYTES * 3 // 4))
    assert recorder.is_due
