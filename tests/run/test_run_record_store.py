"""The marks that a run keeps."""

from orrery.records.flows import Mark
from orrery.run.record_store import MARKS_KEPT, MARKS_PACKED, RecordStore


def test_old_marks_are_compressed_and_the_oldest_dropped() -> None:
    store = RecordStore()
    marks = [
        Mark(id=number, t_ns=number, kind="leader", flow=0, subject="cp-1", args={"term": number}, prominent=False)
        for number in range(2 * MARKS_KEPT)
    ]
    for mark in marks:
        store.mark(mark)
    kept = [*store.marks]
    assert kept == marks[-len(kept) :] and 0.9 * MARKS_KEPT <= len(kept) <= MARKS_KEPT and store.marks[-1] is marks[-1]
    assert sum(ours is theirs for ours, theirs in zip(kept, marks[-len(kept) :], strict=True)) <= 2 * MARKS_PACKED
