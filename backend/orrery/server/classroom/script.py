"""The script of a lesson: all that a page needs to play it by itself, besides the prepared sections."""

from collections.abc import Callable

from orrery.records.base import Words
from orrery.records.lessons import DetourView, LessonView, OptionView, PartView, QuestionView, TableRowView, TableView
from orrery.records.saved import LessonScript, ScriptLink, ScriptSection, ScriptStep
from orrery.records.texts import words
from orrery.teaching.lessons.format import Lesson, in_both
from orrery.teaching.lessons.outline import SCENE_PREFIX, Caption, Outline, Section, scene_named


def lesson_view(lesson_id: str, outline: Outline) -> LessonView:
    lesson = outline.lesson
    return LessonView(
        id=lesson_id, title=in_both(lesson.title), text=in_both(lesson.text), steps=len(outline.captions),
        questions=sum(caption.kind == "question" for caption in outline.captions), parts=tuple(
            PartView(
                title=in_both(part.title), minutes=part.minutes, first=outline.start_of_part(at),
                has_opening=part.opening is not None, summary=tuple(map(in_both, part.summary)),
            )
            for at, part in enumerate(lesson.parts)
        ),
        course=lesson.course, exam=lesson.exam,
        exercise=next(iter(only.values())).id if len(only := lesson.exercises) == len(outline.captions) == 1 else "",
        scene=lesson_id.removeprefix(SCENE_PREFIX) if lesson_id.startswith(SCENE_PREFIX) else "",
    )


def script_of(lesson_id: str, lesson: Lesson, key_of: Callable[[Section], str]) -> LessonScript:
    outline = Outline(lesson)
    return LessonScript(
        lesson=lesson_view(lesson_id, outline),
        steps=tuple(
            ScriptStep(
                part=caption.part, section=caption.section, number=caption.number, caption=caption.text,
                notes=caption.notes, exercise=caption.exercise, question=question_of(caption), table=table_of(caption),
                branches=branches, explanation=outline.for_students(outline.sections[caption.section])[caption.number],
            )
            for caption, branches in zip(outline.captions, outline.branches, strict=True)
        ),
        sections=tuple(
            section_view(section, key_of(section), outline.for_students(section)) for section in outline.all_sections
        ),
        detours=tuple(detours_of(outline, part) for part in range(len(lesson.parts))),
        links=tuple(
            tuple(
                ScriptLink(at=at, section=None if detour is None else outline.detour_places[detour], step=step)
                for at, detour, step in links
            )
            for links in outline.links
        ),
    )


def section_view(section: Section, key: str, explanations: tuple[Words, ...] = ()) -> ScriptSection:
    return ScriptSection(
        title=section.title, first=section.first, captions=section.first + section.shown_steps,
        places=tuple(each.place for each in section.steps), key=key, notes=section.notes if section.is_detour else (),
        explanations=explanations if section.is_detour else (),
    )


def detours_of(outline: Outline, part: int) -> tuple[DetourView, ...]:
    """The part's own detours, then its scenes."""
    own = zip(outline.detours, outline.detour_places, strict=True)
    return (
        *(DetourView(scene="", title=each.section.title, section=place) for each, place in own if each.part == part),
        *(DetourView(scene=name, title=words(scene_named(name).title)) for name in outline.lesson.parts[part].detours),
    )


def question_of(caption: Caption) -> QuestionView | None:
    """A question without votes, and with every option's reason."""
    question = caption.placed.step.question
    return None if question is None else QuestionView(
        id=caption.placed.place, ask=in_both(question.ask), phase="answered" if caption.kind == "answer" else "voting",
        round=1, options=tuple(
            OptionView(text=in_both(each.text), why=in_both(each.why) if each.why else None)
            for each in question.options
        ),
    )


def table_of(caption: Caption) -> TableView | None:
    """A table without guesses and results, and with every cell's reason."""
    table = caption.placed.step.table
    return None if table is None else TableView(
        title=in_both(table.title), columns=tuple(in_both(each.title) for each in table.columns),
        rows=tuple(
            TableRowView(
                title=in_both(row.title), guesses=(None,) * len(table.columns), reasons=tuple(map(in_both, row.reasons))
            )
            for row in table.rows
        ),
    )
