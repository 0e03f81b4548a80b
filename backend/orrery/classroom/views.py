"""What the class is told about a lesson, and what only the presenter is. Nothing here gives an answer away early."""

import time

from orrery.classroom.conductor import Conductor
from orrery.classroom.teaching import Teaching
from orrery.kernel import localized
from orrery.lessons.format import Lesson, in_both
from orrery.lessons.outline import Outline, scene_named
from orrery.records.base import Words
from orrery.records.lessons import (
    DetourView,
    LessonState,
    LessonView,
    OptionView,
    PartView,
    PlayingLesson,
    PresenterDesk,
    QuestionPhase,
    QuestionView,
    TableRowView,
    TableView,
)
from orrery.records.texts import words

LIVE = localized("The live cluster", "라이브 클러스터")


def lesson_view(lesson_id: str, lesson: Lesson, outline: Outline) -> LessonView:
    return LessonView(
        id=lesson_id, title=in_both(lesson.title), text=in_both(lesson.text), steps=len(outline.captions),
        questions=sum(caption.kind == "question" for caption in outline.captions), parts=tuple(
            PartView(title=in_both(part.title), minutes=part.minutes, first=outline.start_of_part(at))
            for at, part in enumerate(lesson.parts)
        ),
    )


def state_of(conductor: Conductor, pages: int, *, for_presenter: bool) -> LessonState:
    """`pages`: how many the class has open."""
    teaching = conductor.teaching
    if teaching is None:
        return LessonState(playing=None)
    run = conductor.detour or conductor.current
    progress = run.progress if run is not None else None
    branch = conductor.live or (run.branch if run is not None else None)
    own = conductor.current.progress if conductor.current is not None else None
    is_reached = own is not None and own.waits and own.step == teaching.caption.number
    waits = is_reached if conductor.detour is None else progress is not None and progress.waits
    away = words(LIVE) if conductor.live else conductor.detour.section.title if conductor.detour else None
    result, exercise = None, teaching.caption.placed.step.exercise
    if conductor.detour is not None and progress is not None and waits and teaching.caption.kind == "table":
        placed = conductor.detour.section.steps[min(progress.step, len(conductor.detour.section.steps) - 1)]
        result = next(iter(progress.results.get(placed.place, ())), None)
    return LessonState(playing=PlayingLesson(
        lesson=lesson_view(teaching.id, teaching.lesson, teaching.outline), branch=branch.id if branch else "",
        part=teaching.caption.part, step=teaching.at, caption=teaching.caption.text, waits=waits, alone=teaching.alone,
        is_preparing=conductor.is_preparing, is_over=conductor.is_over, away=away, result=result,
        problem=_problem(conductor) if for_presenter else None, table=_table(conductor, teaching),
        question=_question(teaching, is_reached=is_reached, for_presenter=for_presenter),
        desk=_desk(teaching, pages) if for_presenter else None,
        exercise=exercise.id if exercise is not None else "",
    ))


def _problem(conductor: Conductor) -> Words | None:
    run = conductor.current
    if conductor.problem:
        return words(conductor.problem)
    if run is not None and run.progress is None and not conductor.is_preparing:
        return words(localized(
            "This step's branch has ended. Page Down prepares it again.",
            "이 단계의 브랜치가 종료되었습니다. Page Down을 누르면 다시 준비합니다.",
        ))
    if conductor.file.problem:
        return words(localized(
            "The lesson and its votes cannot be saved, so a crash would lose them: {problem}. They are saved as soon "
            "as the disk allows it.",
            "수업과 투표를 저장할 수 없어 서버가 죽으면 사라집니다: {problem}. "
            "디스크에 쓸 수 있게 되면 바로 저장합니다.",
            problem=conductor.file.problem,
        ))
    return None


def _question(teaching: Teaching, *, is_reached: bool, for_presenter: bool) -> QuestionView | None:
    caption = teaching.caption
    question = caption.placed.step.question
    if question is None:
        return None
    ballot = teaching.ballot
    phase: QuestionPhase = "voting" if teaching.is_voting else "closed"
    if caption.kind == "answer":
        phase = "answered" if is_reached and ballot.right else "playing"
    split = ballot.split(len(question.options))
    options = []
    for at, option in enumerate(question.options):
        is_wrong = phase == "answered" and not ballot.right[at]
        options.append(OptionView(
            text=in_both(option.text),
            votes=tuple(each[at] for each in split) if phase != "voting" and ballot.has_votes else (),
            right=ballot.right[at] if phase == "answered" else None,
            why=in_both(option.why) if is_wrong and option.why else None,
            has_branch=is_wrong and option.instead is not None,
        ))
    return QuestionView(
        id=caption.placed.place, ask=in_both(question.ask), phase=phase, round=len(ballot.rounds),
        options=tuple(options), count=sum(split[-1]) if for_presenter else 0,
    )


def _table(conductor: Conductor, teaching: Teaching) -> TableView | None:
    table, place = teaching.caption.placed.step.table, teaching.caption.placed.place
    if table is None:
        return None
    answers = teaching.table
    columns = tuple(in_both(each.title) for each in table.columns)
    return TableView(title=in_both(table.title), columns=columns, rows=tuple(
        TableRowView(
            title=in_both(row.title), results=answers.results.get(at, ()), is_tried_now=(place, at) in conductor.tried,
            guesses=tuple(map(answers.guesses.get(at, {}).get, range(len(table.columns)))),
        )
        for at, row in enumerate(table.rows)
    ))


def _desk(teaching: Teaching, pages: int) -> PresenterDesk:
    step, following = teaching.caption.placed.step, teaching.outline.captions[teaching.at + 1 : teaching.at + 2]
    return PresenterDesk(
        notes=teaching.caption.notes, next=following[0].text if following else None, pages=pages,
        used_s=None if teaching.clock_s is None else round(time.time() - teaching.clock_s),
        split=teaching.ballot.split(len(step.question.options)) if step.question is not None else (),
        detours=tuple(
            DetourView(scene=name, title=words(scene_named(name).title))
            for name in teaching.lesson.parts[teaching.caption.part].detours
        ),
    )
