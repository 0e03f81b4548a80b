"""The reasons in the cells of a lesson's table."""

import pytest

from orrery.server.classroom.teaching import Teaching
from orrery.server.classroom.views import class_view
from orrery.teaching.lessons.format import TableRow
from orrery.teaching.lessons.library import built_in
from orrery.teaching.lessons.outline import Outline
from orrery.teaching.lessons.reading import read

LECTURE = built_in("lecture").lesson
TABLES = [at for at, caption in enumerate(Outline(LECTURE).captions) if caption.kind == "table"]


@pytest.mark.parametrize("at", TABLES)
def test_every_cell_of_the_lecture_has_a_reason_that_the_class_gets_with_its_result(at: int) -> None:
    teaching = Teaching(id="lecture", lesson=LECTURE, alone=False, at=at)
    table = teaching.caption.placed.step.table
    for row in range(len(table.rows)):
        assert class_view(teaching, lambda section: "", "").table.rows[row].reasons == ()
        teaching.table.results[row] = (True,) * len(table.columns)
        assert len(class_view(teaching, lambda section: "", "").table.rows[row].reasons) == len(table.columns)


def test_a_row_needs_as_many_reasons_as_there_are_columns() -> None:
    table = "{title: t, rows: [{title: r, reasons: [a, b]}], columns: [{title: c, check: 'true'}]}"
    with pytest.raises(ValueError, match=r"row 1 needs one entry in 'reasons' for each column \(1 in total\)"):
        read(f"{{format: lesson/1, title: t, parts: [{{title: p, minutes: 1, steps: [{{say: s, table: {table}}}]}}]}}")


def test_a_row_without_reasons_adds_nothing_to_the_hash_that_identifies_its_lesson() -> None:
    assert "reasons" not in TableRow(title="r").model_dump_json()
