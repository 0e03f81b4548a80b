"""Reads the students from the rows of a class list, and refuses a row that is neither a student nor a total."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from orrery.kernel import localized
from orrery.machinery.encoding.text import NotText, unicode_text
from orrery.server.classroom.students.class_list.columns import (
    StudentColumns,
    block_by_contents,
    blocks_under,
    is_number_like,
    known_headings,
    shape,
)
from orrery.server.classroom.students.class_list.garbled import garbled_names
from orrery.server.classroom.students.class_list.table import MOST_LISTED, WRONG_SIZE, ListRow, label, rows_of

MOST_CHARACTERS = 100  # of an id or a name
TITLE_ROWS = 10  # at most, above the header

# The labels of rows that spreadsheets and learning platforms add.
_SUMMARY = re.compile(
    r"(합|총|소|누|총합)?계|(총|전체|수강)?인원수?명?|총원?명?|명|(전체)?평균|이하여백"
    r"|(sub|grand)?totals?(students)?|sum|count|(numberof)?students|(overall|class)?average|mean"
    r"|pointspossible|manualposting|muted|studenttest|teststudent"
)
_STUDENT_NUMBER = re.compile(r"(?!\d{4}[-./]\d\d?[-./]\d\d?$)(?=.*\d)[\d!-~]+|.+@.+")  # but not a date
_ROUNDED = re.compile(r"\d([.,]\d+)?E\+\d+")


class ListedStudent(NamedTuple):
    id: str
    name: str


class _Entry(NamedTuple):
    """What one block of columns has in one row."""

    row: ListRow
    student: ListedStudent
    needs_name: bool


def read_class_list(data: bytes) -> list[ListedStudent]:
    """Returns the students of a file. Raises ValueError, with the cause."""
    entries = [entry for blocks, rows in _sections(rows_of(data)) for entry in _entries(blocks, rows)]
    if not 0 < len(entries) <= MOST_LISTED:
        raise ValueError(WRONG_SIZE)
    students = [each.student for each in entries]
    has_numbers = 2 * sum(is_number_like(each.id) for each in students) >= len(students)
    has_names = 2 * sum(each.name[:1].isalpha() for each in students) >= len(students)
    lines: dict[str, int] = {}
    garbled = garbled_names([each.name for each in students], is_unicode=_is_unicode(data))
    for entry in entries:
        student = entry.student
        if problem := _problem(entry, lines.get(student.id), is_garbled=student.name in garbled):
            raise ValueError(problem)
        if (has_numbers and not _STUDENT_NUMBER.fullmatch(student.id)) or (has_names and student.name[:1].isdigit()):
            raise ValueError(localized(
                "line {line} does not look like a student ('{text}'): delete it, or give it an id and a name like "
                "the others",
                line=entry.row.line, text=" ".join(student).strip(),
            ))
        lines[student.id] = entry.row.line
    return students


def _sections(rows: Sequence[ListRow]) -> Iterator[tuple[list[StudentColumns], Sequence[ListRow]]]:
    """Yields the columns and the rows under each header. A list of several pages or groups repeats its header."""
    first = _header_index(rows)
    if first is None:
        yield _without_header(rows)
        return
    repeated = {tuple(row.cells) for row in rows[: first + 1]}
    starts = [first, *(at for at in range(first + 1, len(rows)) if _is_full_header(rows[at])), len(rows)]
    for start, end in pairwise(starts):
        below = [row for row in rows[start + 1 : end] if tuple(row.cells) not in repeated]
        blocks = blocks_under(rows[start], below)
        if start == first:
            _check_titles(rows[:first], blocks[0], below)
        yield blocks, below


def _header_index(rows: Sequence[ListRow]) -> int | None:
    """A title or a student's row can contain a word such as "Student" too, so a header with both headings is best."""
    is_table = any(sum(map(bool, row.cells)) > 1 for row in rows)
    top = list(enumerate(rows[: TITLE_ROWS + 1]))
    partial = (
        at for at, row in top if known_headings(row) and (sum(map(bool, row.cells)) > 1 or not is_table)
        and not any(map(is_number_like, row.cells[:2]))
    )
    return next((at for at, row in top if _is_full_header(row)), next(partial, None))


def _is_full_header(row: ListRow) -> bool:
    return known_headings(row) == 2 and not any(map(is_number_like, row.cells[:2]))


def _without_header(rows: Sequence[ListRow]) -> tuple[list[StudentColumns], Sequence[ListRow]]:
    """A first row without digits, above student numbers, is a header in words that are not known here."""
    if len(rows) > 1 and not any(map(str.isdigit, "".join(rows[0].cells))):
        block = block_by_contents(rows[1:])
        if rows[0].at(block.id) and is_number_like(rows[1].at(block.id)):
            return [block], rows[1:]
    return [block_by_contents(rows)], rows


def _check_titles(titles: Sequence[ListRow], block: StudentColumns, rows: Sequence[ListRow]) -> None:
    ids = {shape(row.at(block.id)) for row in rows if is_number_like(row.at(block.id))}
    for row in titles:
        if shape(row.at(block.id)) in ids and all(row.at(at)[:1].isalpha() for at in block.name[:1]):
            raise ValueError(localized(
                "line {line} looks like a student, but is above the header: move the header to the top", line=row.line,
            ))


def _entries(blocks: Sequence[StudentColumns], rows: Sequence[ListRow]) -> Iterator[_Entry]:
    """Yields the entries block by block, without totals and empty places."""
    shapes = Counter(shape(row.at(block.id)) for block in blocks for row in rows)
    counts = set(map(str, range(len(rows) * len(blocks))))
    for block in blocks:
        for row in rows:
            student = ListedStudent(row.at(block.id), " ".join(filter(None, map(row.at, block.name))))
            is_count = student.id in counts and shapes[shape(student.id)] == 1
            # Another block is longer than this one, or the row has only its number or some sums.
            is_unused = not any(student) and (any(row.at(each.id) for each in blocks) or not label("".join(row.cells)))
            if not is_unused and not _is_summary(row, "" if is_count else student.id, student.name):
                yield _Entry(row, student, bool(block.name))


def _is_summary(row: ListRow, student_id: str, name: str) -> bool:
    """Whether a row has a label such as "Total", and neither a student's id nor a student's name."""
    def is_label(cell: str) -> bool:
        return bool(_SUMMARY.fullmatch(label(cell)))

    has_id, has_name = student_id and not is_label(student_id), name[:1].isalpha() and not is_label(name)
    return not has_id and not has_name and any(map(is_label, row.cells))


def _is_unicode(data: bytes) -> bool:
    try:
        unicode_text(data)
    except NotText:
        return False
    return True


def _problem(entry: _Entry, earlier: int | None, *, is_garbled: bool) -> str:
    student, line = entry.student, entry.row.line
    if not student.id or (entry.needs_name and not student.name):
        return localized("line {line} is missing an id or a name: add it, or delete the line", line=line)
    if max(map(len, student)) > MOST_CHARACTERS:
        return localized(
            "line {line} has an id or name longer than {most} characters: shorten it", line=line, most=MOST_CHARACTERS,
        )
    if _ROUNDED.fullmatch(student.id):
        return localized(
            "line {line}: Excel has rounded the id to {id}; format the column as text, and enter the ids again",
            line=line, id=student.id,
        )
    if is_garbled:
        return localized(
            "line {line}: the name '{name}' looks garbled; check it, and in Excel, save the file as 'CSV UTF-8'",
            line=line, name=student.name,
        )
    if earlier is not None:
        return localized(
            "lines {earlier} and {line} have the same id {id}: correct or delete one",
            earlier=earlier, line=line, id=student.id,
        )
    return ""
