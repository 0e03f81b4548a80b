"""CSV as Excel reads and saves it."""

from orrery.server.classroom.ballots import as_csv
from orrery.teaching.lessons.spreadsheet import spreadsheet


def cells(*row):
    return spreadsheet([row]).decode("utf-8-sig").strip().split(",")


def test_names_that_excel_would_convert_stay_text():
    converted = ("20261234", "007", "1-2", "1E5", "TRUE", "Mar 3", "3월 4일", "50%")
    kept = ("group 3", "3조", "e", "a1", "3")
    assert cells(*converted, *kept) == [*(f"'{name}" for name in converted), *kept]


def test_times_errors_and_wide_formulas_stay_text_and_syllables_whole():
    converted = ("오전 9:00", "9시 30분", "9:00 PM", "1-Mar", "#N/A", "\uff1d1+1")
    assert cells(*converted, "\u1100\u1175\u11b7\x1b1") == [*(f"'{name}" for name in converted), "김 1"]


def test_an_option_stays_text_and_the_start_of_the_lesson_a_date():
    rows = as_csv([("2026-03-02 09:00", "Week 3", 1, "How many?", "A", "1/2", "no", 12, "")], "en")
    assert rows.decode("utf-8-sig").splitlines()[1] == "2026-03-02 09:00,Week 3,1,How many?,A,'1/2,no,12,"
