"""Finds the columns of a class list that have the ids and the names, by their headings or else by their contents."""

import re
from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import NamedTuple

from orrery.kernel import localized
from orrery.server.classroom.students.class_list.table import ListRow, label

# The labels of headings, the best one first.
_IDS = (
    "학번", "수험번호", "studentid", "studentnumber", "studentno", "sisuserid", "idnumber", "id번호", "사번", "id",
    "아이디", "userid", "username", "login", "email", "emailaddress", "이메일", "이메일주소",
)
_NAMES = (
    "이름", "성명", "학생명", "학생이름", "name", "fullname", "studentname", "student", "학생", "수강생", "nom",
    "nombre", "nome",
)
_FIRST_NAMES = ("firstname", "firstnames", "givenname", "givennames", "forename", "first", "vorname", "prénom")
_MIDDLE_NAMES = ("middlename", "middlenames")
_LAST_NAMES = ("lastname", "surname", "familyname", "last", "nachname", "apellido", "apellidos", "sobrenome")
_KOREAN_SURNAME = "성"  # it also heads a column of sexes
_SEXES = {"", "남", "여", "M", "F"}
_ANY_NAME = {*_NAMES, *_FIRST_NAMES, *_LAST_NAMES}

_UNCLEAR_IDS = localized(
    "it is not clear which column contains the ids: add a header row with the columns 'id' and 'name'",
)
_UNCLEAR_NAMES = localized(
    "it is not clear which column contains the names: use a header row with one column 'name' for each column 'id'",
)


class StudentColumns(NamedTuple):
    """The columns of one student in a row. `name`: the parts of the name, in order; none in a list of only ids."""

    id: int
    name: tuple[int, ...]


def known_headings(row: ListRow) -> int:
    """Counts which of the two, ids and names, have a heading in a row."""
    labels = set(map(label, row.cells))
    return (not labels.isdisjoint(_IDS)) + (not labels.isdisjoint(_ANY_NAME))


def is_number_like(cell: str) -> bool:
    """Whether a cell consists mostly of digits, as a student number does."""
    return 2 * sum(map(str.isdigit, cell)) >= len(cell) > 0


def shape(cell: str) -> str:
    """Returns what the ids of one list have in common: "s0071" and "s0072" are both "s0000"."""
    return re.sub(r"\d", "0", cell)


def blocks_under(header: ListRow, rows: Sequence[ListRow]) -> list[StudentColumns]:
    """Returns the blocks of columns that stand side by side under a header. Most lists have one."""
    columns = range(len(header.cells))
    ids = _headed(header, rows, columns, _IDS)
    names = [at for at in columns if label(header.at(at)) in {*_ANY_NAME, _KOREAN_SURNAME}]
    lead = max(ids[0] - names[0], 0) if ids and names else 0  # where names come before ids
    edges = [0, *(at - lead for at in ids[1:]), len(columns)]
    blocks = [_block(header, rows, range(*each)) for each in pairwise(edges)]
    if len({bool(each.name) for each in blocks if any(row.at(each.id) for row in rows)}) > 1:
        raise ValueError(_UNCLEAR_NAMES)
    _check_unheaded(header, rows, blocks)
    return blocks


def block_by_contents(rows: Sequence[ListRow]) -> StudentColumns:
    """Returns the columns of a list without a header, if only one reading is possible."""
    ids = _id_columns(rows) or ([0] if not any(cell for row in rows for cell in row.cells[1:]) else [])
    if len(ids) != 1:
        raise ValueError(_UNCLEAR_IDS)
    names = [at for at in range(_width(rows)) if at != ids[0] and _has_words(rows, at)]
    if len(names) > 1 or any(_is_repetitive([row.at(at) for row in rows]) for at in names):
        raise ValueError(_UNCLEAR_NAMES)
    return StudentColumns(ids[0], tuple(names))


def _block(header: ListRow, rows: Sequence[ListRow], columns: range) -> StudentColumns:
    names = _name_columns(header, rows, columns)
    ids = _headed(header, rows, columns, _IDS) or _id_columns(rows, besides=names) or names
    if len(ids) != 1:
        raise ValueError(_UNCLEAR_IDS)
    if not names and any(at != ids[0] and _has_words(rows, at) for at in columns):
        raise ValueError(_UNCLEAR_NAMES)
    return StudentColumns(ids[0], tuple(at for at in names if any(row.at(at) for row in rows)))


def _headed(header: ListRow, rows: Sequence[ListRow], columns: range, labels: Sequence[str]) -> list[int]:
    """Returns the columns that have the best of these headings. Empty columns count only if there are no others."""
    heads = {at: label(header.at(at)) for at in columns}
    found = [same for each in labels if (same := [at for at in columns if heads[at] == each])]
    return next(iter([same for same in found if any(row.at(same[0]) for row in rows)] or found), [])


def _name_columns(header: ListRow, rows: Sequence[ListRow], columns: range) -> list[int]:
    def find(*labels: str) -> list[int]:
        found = _headed(header, rows, columns, labels)
        if len({header.at(at) for at in found}) < len(found):  # but "이름(영문)" may follow "이름"
            raise ValueError(_UNCLEAR_NAMES)
        return found[:1]

    first, middle, last, whole = find(*_FIRST_NAMES), find(*_MIDDLE_NAMES), find(*_LAST_NAMES), find(*_NAMES)
    surname = [at for at in find(_KOREAN_SURNAME) if not {row.at(at) for row in rows} <= _SEXES]
    if not whole or not any(row.at(whole[0]) for row in rows):
        return [*surname, *first, *middle, *last] or whole
    if first and last:
        return whole

    def missing(parts: list[int]) -> list[int]:
        """Beside a first name, "Name" is the surname, and the other way round, unless it already has that part."""
        return [at for at in parts if not _is_part_of(rows, at, whole[0])]

    return [*missing([*surname, *first, *middle]), *whole, *missing(last)]


def _check_unheaded(header: ListRow, rows: Sequence[ListRow], blocks: Sequence[StudentColumns]) -> None:
    """Refuses a column without a heading that may have more students, or the rest of their names."""
    ids = {shape(cell) for row in rows if len(cell := row.at(blocks[0].id)) > 2 and is_number_like(cell)}
    used = {at for each in blocks for at in (each.id, *each.name)}
    for at in (at for at in range(_width(rows)) if not header.at(at) and at not in used):
        continues_name = any(at - 1 in each.name for each in blocks) and _has_words(rows, at)
        for row in rows:
            if row.at(at) and (at >= len(header.cells) or continues_name or shape(row.at(at)) in ids):
                raise ValueError(localized(
                    "line {line} has '{cell}' in a column without a heading: add the heading, or put a name that "
                    "contains a comma in quotation marks",
                    line=row.line, cell=row.at(at)[:40],
                ))


def _id_columns(rows: Sequence[ListRow], besides: Sequence[int] = ()) -> list[int]:
    """Returns the columns with digits. Row numbers, years of study and addresses count only as a last resort."""
    found = []
    for at in range(_width(rows)):
        cells = [cell for row in rows if (cell := row.at(at))]
        if at not in besides and 2 * sum(any(map(str.isdigit, cell)) for cell in cells) > len(rows):
            is_short = all(len(cell) <= 2 or cell == str(number) for number, cell in enumerate(cells, 1))
            found.append((is_short or _is_repetitive(cells) or "@" in cells[0], at))
    return [at for is_unlikely, at in found if not is_unlikely] or [at for _, at in found]


def _has_words(rows: Sequence[ListRow], at: int) -> bool:
    return _mostly(rows, lambda row: row.at(at)[:1].isalpha() and "@" not in row.at(at))


def _is_part_of(rows: Sequence[ListRow], part: int, whole: int) -> bool:
    return _mostly([row for row in rows if row.at(part)], lambda row: row.at(part) in row.at(whole))


def _is_repetitive(cells: Sequence[str]) -> bool:
    return 2 * len(set(cells)) <= len(cells)


def _mostly(rows: Sequence[ListRow], holds: Callable[[ListRow], bool]) -> bool:
    return 2 * sum(map(holds, rows)) > len(rows)


def _width(rows: Sequence[ListRow]) -> int:
    return max((len(row.cells) for row in rows), default=0)
