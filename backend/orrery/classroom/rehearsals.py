"""A lesson for a file: its script, and a branch for each section, which the page has played and then saves.

A lesson that is being taught does not notice it.
"""

import asyncio

from orrery.branches.branch import Branch
from orrery.branches.run_manager import RunManager
from orrery.classroom.section_run import SectionRun
from orrery.classroom.views import lesson_view
from orrery.kernel import localized
from orrery.lessons.format import Lesson, in_both
from orrery.lessons.outline import Caption, Outline, Section, captions_of
from orrery.records.lessons import OptionView, QuestionView, TableRowView, TableView
from orrery.records.saved import LessonScript, ScriptSection, ScriptStep

MOST_OPEN = 4
KEPT_S = 600.0  # if the page never ends it


def script_of(lesson_id: str, lesson: Lesson) -> tuple[LessonScript, list[Section]]:
    """The sections of options and rows come after the lesson's own."""
    outline = Outline(lesson)
    sections, steps = list(outline.sections), []
    for caption in outline.captions:
        branches: list[int | None] = []
        for section in _branches(outline, caption):
            branches.append(None if section is None else len(sections))
            sections += [] if section is None else [section]
        exercise = caption.placed.step.exercise
        steps.append(ScriptStep(
            part=caption.part, section=caption.section, number=caption.number, caption=caption.text,
            notes=caption.notes, exercise=exercise.id if exercise is not None else "", question=_question(caption),
            table=_table(caption), branches=tuple(branches),
        ))
    return LessonScript(lesson=lesson_view(lesson_id, lesson, outline), steps=tuple(steps), sections=tuple(
        ScriptSection(
            title=section.title, first=section.first, places=tuple(each.place for each in section.steps),
            captions=sum(len(captions_of(each.step)) for each in section.steps),
        )
        for section in sections
    )), sections


def _branches(outline: Outline, caption: Caption) -> list[Section | None]:
    question, table = caption.placed.step.question, caption.placed.step.table
    if question is not None and caption.kind == "answer":
        return [outline.alternative(caption, at) if each.instead else None for at, each in enumerate(question.options)]
    return [outline.row(caption, at) for at in range(len(table.rows))] if table is not None else []


def _question(caption: Caption) -> QuestionView | None:
    question = caption.placed.step.question
    return None if question is None else QuestionView(
        id=caption.placed.place, ask=in_both(question.ask), phase="answered" if caption.kind == "answer" else "voting",
        round=1, options=tuple(
            OptionView(text=in_both(each.text), why=in_both(each.why) if each.why else None)
            for each in question.options
        ),
    )


def _table(caption: Caption) -> TableView | None:
    table = caption.placed.step.table
    return None if table is None else TableView(
        title=in_both(table.title), columns=tuple(in_both(each.title) for each in table.columns),
        rows=tuple(TableRowView(title=in_both(row.title), guesses=(None,) * len(table.columns)) for row in table.rows),
    )


class Rehearsals:
    """The branches in which sections are played for a file."""

    def __init__(self, manager: RunManager) -> None:
        self._manager = manager
        self._open: list[SectionRun] = []

    async def begin(self, section: Section) -> Branch:
        """Raises ValueError. Above MOST_OPEN the oldest one ends."""
        run = SectionRun(self._manager, section, section.first, lambda: None)
        self._open.append(run)
        asyncio.get_running_loop().call_later(KEPT_S, self._close, run)
        for old in self._open[:-MOST_OPEN]:
            self._close(old)
        await run.prepared()
        if run.problem or run.branch is None or run not in self._open:
            self._close(run)
            raise ValueError(run.problem or localized(
                "too many lessons are being saved at once; try again later",
                "동시에 저장하는 수업이 너무 많습니다. 잠시 후 다시 시도하세요.",
            ))
        return run.branch

    def end(self, branch_id: str) -> None:
        for run in [each for each in self._open if each.branch is not None and each.branch.id == branch_id]:
            self._close(run)

    def _close(self, run: SectionRun) -> None:
        if run in self._open:
            self._open.remove(run)
            run.close()
