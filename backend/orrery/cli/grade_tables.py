"""The results of `orrery grade`: for a terminal, as a CSV with all details, and as one for gradebooks."""

import unicodedata
from collections.abc import Iterator, Mapping, Sequence

from orrery.cli.grades import GradedFile, by_student, most_points
from orrery.teaching.lessons.format import Exercise
from orrery.teaching.lessons.spreadsheet import Verbatim, printable

UNCHECKED = "?"

Row = list[str | int]


def table(files: Sequence[GradedFile], exercises: Mapping[str, Exercise]) -> Iterator[str]:
    """Exercises that nobody has begun are left out."""
    begun = [name for name in exercises if any(name in file.grades for file in files)]
    totals = {file.most for file in files if file.hand_in is not None}
    shared = totals.pop() if len(totals) == 1 else None
    has_exam = any(file.trust for file in files)
    total_head = f"of {shared}" if shared is not None else "points"
    rows = [["name", *begun, total_head, "hints", *["signature"] * has_exam, "file"]]
    for file in files:
        points = [str(_points(file, name)) if name in file.grades else "-" for name in begun]
        total = f"{_points(file)} of {file.most}" if shared is None and file.most is not None else str(_points(file))
        sums = [total, str(file.hints)] if file.hand_in is not None else ["-", "-"]
        who = " ".join(dict.fromkeys((file.student, printable(file.name).strip())))
        rows.append([who or "-", *points, *sums, *[file.trust or "-"] * has_exam, printable(file.source)])
    widths = [max(map(_width, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        yield "  ".join(cell + " " * (width - _width(cell)) for cell, width in zip(row, widths, strict=True)).rstrip()
    if any(file.unchecked for file in files):
        yield f"{UNCHECKED}: some goals could not be checked, so the points may be higher."
    yield from (printable(f"{file.source}: {note}.") for file in files for note in file.notes)


def csv_rows(files: Sequence[GradedFile], exercises: Mapping[str, Exercise]) -> Iterator[Row]:
    """The cells of an exercise that was not begun are empty. The column `id` is for a class with a list."""
    heads = [f"{name}/{key}" for name, each in exercises.items() for key in (*(one.id for one in each.graded), "hints")]
    has_ids = any(file.hand_in is not None and file.hand_in.student_id for file in files)
    yield ["name", "file", "points", "hints", *heads, *["id"] * has_ids, "note"]
    for file in files:
        cells: Row = []
        for name, exercise in exercises.items():
            if (found := file.grades.get(name)) is None:
                cells += [""] * (len(exercise.graded) + 1)
            else:
                cells += [*(UNCHECKED if each is None else each for each in found.goals), found.hints]
        sums: Row = [_points(file), file.hints] if file.hand_in is not None else ["", ""]
        notes = [*_unverified(file), *file.notes]
        yield [file.name, file.source, *sums, *cells, *[file.student] * has_ids, "; ".join(notes)]


def gradebook_rows(files: Sequence[GradedFile], exercises: Mapping[str, Exercise], *, is_exam: bool) -> Iterator[Row]:
    """A row for each student. Points are a number, or empty with a note: an import accepts nothing else."""
    yield ["id", "name", "total", *map(Verbatim, exercises), "note"]
    for student, own in by_student(files).items():
        counted = [max(own, key=_exam_rank)] if is_exam else [each for each in own if each.trust != "rejected"] or own
        points = {name: _best(counted, each) for name, each in exercises.items()}
        notes = [f"the best of {len(own)} hand-ins with this id"] * (len(own) > 1)
        if any(file.shares_work for file in own):
            notes.append("another student handed in the same attempt")
        if counted[0].trust == "rejected":
            points = dict.fromkeys(exercises)
            notes.append("no exam points: the hand-in has no valid signature")
        elif counted[0].is_other_work:
            points = dict.fromkeys(exercises)
            notes.append("not from this exam")
        elif unchecked := [name for name, each in points.items() if each is None]:
            notes.append(f"could not be checked: {', '.join(unchecked)}")
        notes += dict.fromkeys(note for file in counted for note in _unverified(file))
        total = "" if None in points.values() else sum(filter(None, points.values()))
        cells = ("" if each is None else each for each in points.values())
        yield [Verbatim(student), Verbatim(counted[0].name), total, *cells, "; ".join(notes)]


def _unverified(file: GradedFile) -> list[str]:
    return [file.trust] if file.trust == "unverified" else []


def _exam_rank(file: GradedFile) -> tuple[bool, bool, bool, bool, int]:
    """Sittings are not mixed. A signed file outranks the others, and one that could not be checked may be the best."""
    return (
        not file.is_other_work, file.trust == "verified", file.trust != "rejected", bool(file.unchecked), file.points(),
    )


def _best(files: Sequence[GradedFile], exercise: Exercise) -> int | None:
    points = max(file.points(exercise.id) for file in files)
    is_open = points < most_points([exercise]) and any(exercise.id in file.unchecked for file in files)
    return None if is_open else points


def _points(file: GradedFile, exercise: str = "") -> str | int:
    is_open = any(exercise in ("", name) for name in file.unchecked)
    return f"{file.points(exercise)}{UNCHECKED}" if is_open else file.points(exercise)


def _width(text: str) -> int:
    return sum(2 if unicodedata.east_asian_width(each) in "WF" else 1 for each in text)
