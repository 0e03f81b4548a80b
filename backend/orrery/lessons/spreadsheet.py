"""CSV that Excel opens as it was meant, also in Korean."""

import csv
import io
from collections.abc import Iterable

# A spreadsheet computes a cell that begins with one of these; in East Asia also with their wide forms.
FORMULA = tuple("=+-@\t\r\uff1d\uff0b\uff0d\uff20")


def spreadsheet(rows: Iterable[Iterable[str | int]]) -> bytes:
    """With a byte order mark, without which Excel does not read Korean."""
    file = io.StringIO()
    csv.writer(file).writerows(map(_cell, row) for row in rows)
    return file.getvalue().encode("utf-8-sig", "replace")


def _cell(value: str | int) -> str | int:
    return f"'{value}" if isinstance(value, str) and value.lstrip(" ").startswith(FORMULA) else value
