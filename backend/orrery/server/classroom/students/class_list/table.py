"""Splits the file of a class list into rows and cells."""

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
MOST_ROWS = 2 * MOST_LISTED  # with titles, repeated headers and totals
MOST_COLUMNS = 100  # further ones are not looked at
WORKBOOKS = (b"PK\3\4", b"\xd0\xcf\x11\xe0")  # how .xlsx and .xls begin

_PROTECTED = re.compile(r"'(.+)|=\"(.*)\"")  # from being converted by a spreadsheet
_NOT_TEXT = localized("this file cannot be read as text: in Excel, save it as 'CSV UTF-8'")
WRONG_SIZE = localized(
    "a class list needs 1 to {most} students, one per row, each with an id and a name", most=MOST_LISTED,
)


class ListRow(NamedTuple):
    line: int
    cells: Sequence[str]

    def at(self, column: int) -> str:
        return self.cells[column] if column < len(self.cells) else ""


def rows_of(data: bytes) -> list[ListRow]:
    """Returns the rows that are not empty. Raises ValueError if there are none."""
    if data.startswith(WORKBOOKS):
        raise ValueError(_NOT_TEXT)
    try:
        text = decoded(data)
    except NotText:
        raise ValueError(_NOT_TEXT) from None
    if named := re.match(r'"?sep=([,;\t|])"?(?=[\r\n])', text):
        text = text[named.end() :]
    rows = _split(text, named[1] if named else _separator(text))
    if not 0 < len(rows) <= MOST_ROWS:
        raise ValueError(WRONG_SIZE)
    return rows


def label(cell: str) -> str:
    """Returns the letters of a cell in lower case, without remarks in brackets: "Student ID (2)" is "studentid"."""
    return re.sub(r"\([^()]*\)|[\W\d_]", "", unicodedata.normalize("NFKC", cell).lower())


def _separator(text: str) -> str:
    """Returns the separator that splits most rows alike. The sniffers of `csv` and CleverCSV misread lists that
    have titles, rows of unequal length, or names such as "Kim, Hana"."""
    def evenness(separator: str) -> tuple[int, int]:
        try:
            widths = Counter(len(row.cells) for row in _split(text, separator) if len(row.cells) > 1)
        except ValueError:
            return 0, 0
        _, usual = max(((rows, width) for width, rows in widths.items()), default=(0, 0))
        return sum(rows for width, rows in widths.items() if width >= usual), usual  # a row may have a remark

    best = max("\t;,", key=lambda each: (evenness(each), each in text))
    has_only_bars = evenness(best)[0] == 0 and evenness("|")[0] > 1  # bars also occur in titles and inside cells
    return "|" if has_only_bars else best


def _split(text: str, separator: str) -> list[ListRow]:
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True, strict=True)
    rows: list[ListRow] = []
    line = 1
    try:
        for cells in reader:
            if any(cleaned := [_cleaned(cell) for cell in cells[:MOST_COLUMNS]]):
                rows.append(ListRow(line, cleaned))
            line = reader.line_num + 1
            if len(rows) > MOST_ROWS:
                break
    except csv.Error:
        raise ValueError(localized(
            "line {line} has an unclosed quotation mark or a very long cell: correct it", line=line,
        )) from None
    return rows


def _cleaned(cell: str) -> str:
    text = " ".join(printable(cell).split()).rstrip(",;")  # a comma may be followed by a tab
    protected = _PROTECTED.fullmatch(text)
    return (protected[1] or protected[2]) if protected else text
