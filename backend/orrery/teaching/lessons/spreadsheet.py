"""CSV that Excel opens as it was meant, also in Korean."""

import csv
import io
import re
import unicodedata  # noqa: TID251 - no simulation writes a spreadsheet
from collections.abc import Iterable

# A spreadsheet computes a cell that begins with one of these; in East Asia also with their wide forms.
FORMULA = tuple("=+-@\uff1d\uff0b\uff0d\uff20")
_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
# What Excel would read as a number, a date, a time, a truth value or an error.
_NOT_TEXT = re.compile(
    r"(?i)[\d\s.,:/%$₩()e-]*\d[\d\s.,:/%()-]*|true|false|[a-z]{3,9}[ -]?\d{1,4}|[\d\s년월일]+|#[a-z/0]+[!?]?"
    rf"|\d+[ -]?({'|'.join(_MONTHS)})[a-z]*[\d -]*|(오전|오후)? ?\d[\d\s:시분초]*(am|pm|오전|오후)?"
)
_SMALL_NUMBER = re.compile(r"0|[1-9]\d{0,2}", re.ASCII)  # Excel shows it as it is written


class Verbatim(str):
    """A cell that gets no apostrophe unless it is a formula: a date, or an id that another program imports."""

    __slots__ = ()


def spreadsheet(rows: Iterable[Iterable[str | int]]) -> bytes:
    """CSV with a byte order mark, without which Excel does not read Korean. Text stays text."""
    file = io.StringIO()
    csv.writer(file).writerows(map(_cell, row) for row in rows)
    return file.getvalue().encode("utf-8-sig", "replace")


def printable(text: str) -> str:
    """Joins the syllables of a Korean file name. macOS splits them into letters, which Windows shows one by one."""
    return "".join(each if each.isprintable() else " " for each in unicodedata.normalize("NFC", text))


def _cell(value: str | int) -> str | int:
    if not isinstance(value, str):
        return value
    text = printable(value)
    is_formula = text.lstrip(" ").startswith(FORMULA)
    return f"'{text}" if is_formula or (not isinstance(value, Verbatim) and _is_converted(text)) else text


def _is_converted(text: str) -> bool:
    is_word = text[:3].isalpha() and text.isascii() and not text.lower().startswith((*_MONTHS, "true", "false"))
    return bool(_NOT_TEXT.fullmatch(text.strip())) and not is_word and not _SMALL_NUMBER.fullmatch(text)
