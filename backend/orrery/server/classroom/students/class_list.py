"""Reads a class list: a table of ids and names, as a spreadsheet saves it. Errors are ValueError."""

import csv
import io
import re
import unicodedata
from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from orrery.kernel import localized
from orrery.machinery.encoding.text import NotText, decoded
from orrery.teaching.lessons.spreadsheet import printable

MOST_LISTED = 2_000
MOST_CHARACTERS = 100  # of an id or a name
MOST_COLUMNS = 100  # further ones are not looked at
TITLE_ROWS = 10  # at most, above the header
WORKBOOKS = (b"PK\3\4", b"\xd0\xcf\x11\xe0")  # how .xlsx and .xls begin

# Headers in lower case and without spaces, the best one first.
_IDS = (
    "학번", "수험번호", "studentid", "studentnumber", "studentno", "sisuserid", "idnumber", "사번", "id", "아이디",
    "userid", "username", "login", "email", "emailaddress", "이메일",
)
_NAMES = ("이름", "성명", "학생명", "학생이름", "name", "fullname", "studentname", "student", "학생")
_FIRST_NAMES, _LAST_NAMES = ("firstname", "givenname"), ("lastname", "surname", "familyname")
_ROUNDED = re.compile(r"\d([.,]\d+)?E\+\d+")
_PROTECTED = re.compile(r"'(.+)|=\"(.*)\"")  # from being converted by a spreadsheet


class ListedStudent(NamedTuple):
    id: str
    name: str


class _Row(NamedTuple):
    line: int
    cells: Sequence[str]

    def at(self, column: int) -> str:
        return self.cells[column] if column < len(self.cells) else ""


class _Columns(NamedTuple):
    id: int
    name: tuple[int, ...]


def read_class_list(data: bytes) -> list[ListedStudent]:
    rows = _rows(_text(data))
    for at, row in enumerate(rows[: TITLE_ROWS + 1]):
        if (columns := _named_columns(row, rows[at + 1 :])) is not None:
            return _students(rows[at + 1 :], columns)
    if len(rows) > 1 and not _has_digit("".join(rows[0].cells)) and _has_digit("".join(rows[1].cells)):
        rows = rows[1:]  # a header in other words
    return _students(rows, _found_columns(rows) if rows else _Columns(0, ()))


def _text(data: bytes) -> str:
    try:
        text = "\0" if data.startswith(WORKBOOKS) else decoded(data)
    except NotText:
        text = data.decode("cp1252", "replace").replace("\ufffd", "\0")  # as a Western Excel saves it
    if "\0" in text:
        raise ValueError(localized(
            "this file cannot be read as text: in Excel, save it as 'CSV UTF-8'",
            "텍스트로 읽을 수 없는 파일입니다. Excel에서 'CSV UTF-8' 형식으로 저장하세요.",
        ))
    return text


def _rows(text: str) -> list[_Row]:
    """The rows that are not empty. The separator is the one that splits most rows alike."""
    def evenness(separator: str) -> tuple[int, int]:
        try:
            widths = Counter(len(row.cells) for row in _split(text, separator) if len(row.cells) > 1)
        except ValueError:
            return 0, 0
        return max(((rows, width) for width, rows in widths.items()), default=(0, 0))

    if named := re.match(r'"?sep=([,;\t|])"?(?=[\r\n])', text):
        text = text[named.end() :]
    return _split(text, named[1] if named else max("\t;,", key=lambda each: (evenness(each), each in text)))


def _split(text: str, separator: str) -> list[_Row]:
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True, strict=True)
    rows: list[_Row] = []
    line = 1
    try:
        for cells in reader:
            if any(cleaned := [_cleaned(cell) for cell in cells[:MOST_COLUMNS]]):
                rows.append(_Row(line, cleaned))
            line = reader.line_num + 1
            if len(rows) > MOST_LISTED + TITLE_ROWS + 1:
                break
    except csv.Error:
        raise ValueError(localized(
            "line {line} has an unclosed quotation mark or a very long cell: correct it",
            "{line}행에 닫히지 않은 따옴표나 너무 긴 셀이 있습니다. 수정하세요.", line=line,
        )) from None
    return rows


def _cleaned(cell: str) -> str:
    text = " ".join(printable(cell).split())
    protected = _PROTECTED.fullmatch(text)
    return (protected[1] or protected[2]) if protected else text


def _named_columns(header: _Row, rows: Sequence[_Row]) -> _Columns | None:
    heads = [re.sub(r"\(.*\)|[\W_]", "", unicodedata.normalize("NFKC", cell).lower()) for cell in header.cells]

    def find(words: Sequence[str]) -> tuple[int, ...]:
        found = [heads.index(word) for word in words if word in heads]
        return tuple([at for at in found if any(row.at(at) for row in rows)] or found)[:1]

    ids, names = find(_IDS), find(_NAMES) or (*find(_FIRST_NAMES), *find(_LAST_NAMES))
    if "성" in heads and "이름" in heads:
        names = (heads.index("성"), heads.index("이름"))
    is_title = sum(map(bool, header.cells)) == 1 and any(sum(map(bool, row.cells)) > 1 for row in rows)
    if is_title or not (ids or names):
        return None
    if not ids:
        ids = _id_columns(rows, besides=names) or names
    if len(ids) > 1:
        raise _needs_header()
    return _Columns(ids[0], tuple(at for at in names if any(row.at(at) for row in rows)))


def _found_columns(rows: Sequence[_Row]) -> _Columns:
    ids = _id_columns(rows) or ((0,) if not any(cell for row in rows for cell in row.cells[1:]) else ())
    if len(ids) != 1:
        raise _needs_header()
    return _Columns(ids[0], _name_beside(ids[0], rows))


def _id_columns(rows: Sequence[_Row], besides: Sequence[int] = ()) -> tuple[int, ...]:
    """The columns with digits. Row numbers, years of study and addresses count only if there is nothing else."""
    found = []
    for at in range(max((len(row.cells) for row in rows), default=0)):
        cells = [cell for row in rows if (cell := row.at(at))]
        if at not in besides and 2 * sum(map(_has_digit, cells)) > len(rows):
            is_short = all(len(cell) <= 2 or cell == str(number) for number, cell in enumerate(cells, 1))
            found.append((is_short or 2 * len(set(cells)) <= len(cells) or "@" in cells[0], at))
    return tuple([at for is_unlikely, at in found if not is_unlikely] or [at for _, at in found])


def _name_beside(column: int, rows: Sequence[_Row]) -> tuple[int, ...]:
    for at in (column + 1, column - 1):
        if at >= 0 and 2 * sum(row.at(at)[:1].isalpha() and "@" not in row.at(at) for row in rows) > len(rows):
            return (at,)
    return ()


def _has_digit(text: str) -> bool:
    return any(map(str.isdigit, text))


def _needs_header() -> ValueError:
    return ValueError(localized(
        "it is not clear which column contains the ids: add a header row with the columns 'id' and 'name'",
        "어느 열이 학번인지 알 수 없습니다. 첫 행에 열 이름 '학번'과 '이름'을 추가하세요.",
    ))


def _students(rows: Sequence[_Row], columns: _Columns) -> list[ListedStudent]:
    if not 0 < len(rows) <= MOST_LISTED:
        raise ValueError(localized(
            "a class list needs 1 to {most} students, one per row, each with an id and a name",
            "수강생 명단에는 학번과 이름이 있는 행이 1개 이상 {most}개 이하로 있어야 합니다.", most=MOST_LISTED,
        ))
    students, lines = [], dict[str, int]()
    for row in rows:
        student = ListedStudent(row.at(columns.id), " ".join(filter(None, map(row.at, columns.name))))
        if problem := _problem(student, row.line, lines.get(student.id), needs_name=bool(columns.name)):
            raise ValueError(problem)
        students.append(student)
        lines[student.id] = row.line
    return students


def _problem(student: ListedStudent, line: int, earlier: int | None, *, needs_name: bool) -> str:
    if not student.id or (needs_name and not student.name):
        return localized(
            "line {line} is missing an id or a name: add it, or delete the line",
            "{line}행에 학번이나 이름이 없습니다. 입력하거나 그 행을 삭제하세요.", line=line,
        )
    if max(map(len, student)) > MOST_CHARACTERS:
        return localized(
            "line {line} has an id or name longer than {most} characters: shorten it",
            "{line}행의 학번이나 이름이 {most}자를 넘습니다. 줄여 주세요.", line=line, most=MOST_CHARACTERS,
        )
    if _ROUNDED.fullmatch(student.id):
        return localized(
            "line {line}: Excel has rounded the id to {id}; format the column as text, and enter the ids again",
            "{line}행: Excel이 학번을 {id} 형태로 반올림했습니다. 열 서식을 텍스트로 바꾸고 학번을 다시 입력하세요.",
            line=line, id=student.id,
        )
    if earlier is not None:
        return localized(
            "lines {earlier} and {line} have the same id {id}: correct or delete one",
            "{earlier}행과 {line}행의 학번이 같습니다: {id}. 하나를 수정하거나 삭제하세요.",
            earlier=earlier, line=line, id=student.id,
        )
    return ""
