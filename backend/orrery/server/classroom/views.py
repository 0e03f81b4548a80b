"""What the class is told about a lesson, and what only the presenter is. Nothing here gives an answer away early."""

from collections.abc import Callable

from orrery.kernel import localized
from orrery.records.lessons import (
    PlayingLesson,
    PresenterDesk,
    QuestionPhase,
    QuestionView,
    ShownStep,
    StepAddress,
    TableView,
)
from orrery.records.texts import words
from orrery.server.classroom.script import detours_of, lesson_view, question_of, table_of
from orrery.server.classroom.teaching import Teaching
from orrery.teaching.lessons.outline import Section

LIVE = localized("The live cluster")


def class_view(teaching: Teaching, key_of: Callable[[Section], str], copy_id: str) -> PlayingLesson:
    """What the class sees of the lesson. `copy_id`: the branch with the step's live copy."""
    showing, caption = teaching.showing, teaching.caption
    (section, step), detour = teaching.shown, showing.detour
    result = None
    if detour is not None and detour.is_row and showing.waits:
        result = next(iter(showing.results.get(section.steps[section.first + step].place, ())), None)
    return PlayingLesson(
        lesson=lesson_view(teaching.id, teaching.outline), branch=showing.live or copy_id, part=caption.part,
        step=teaching.at, caption=caption.text, waits=showing.waits, alone=teaching.alone,
        is_preparing=showing.is_preparing, is_over=showing.is_over, result=result, problem=None,
        away=words(LIVE) if showing.live else section.title if detour else None,
        question=_question(teaching), table=_table(teaching), exercise=caption.exercise, is_live=bool(showing.live),
        shown=ShownStep(
            key=key_of(section), step=step, move=showing.move, from_ms=showing.from_ms, plays=showing.plays,
            ahead=tuple(StepAddress(key=key_of(each), step=number) for each, number in teaching.ahead),
        ),
    )


def presenter_view(teaching: Teaching, for_class: PlayingLesson, pages: int, now_s: float) -> PlayingLesson:
    """What the presenter sees of the lesson. `pages`: how many the class has open."""
    question, following = for_class.question, teaching.outline.captions[teaching.at + 1 : teaching.at + 2]
    split = teaching.ballot.split(len(question.options)) if question is not None else ()
    section, step = teaching.shown
    outline = teaching.outline
    explanations = outline.for_students(section if section.is_detour else outline.sections[teaching.caption.section])
    return for_class.model_copy(update={
        "problem": teaching.showing.problem,
        "question": question and question.model_copy(update={"count": sum(split[-1])}),
        "desk": PresenterDesk(
            notes=section.notes[step] if section.is_detour else teaching.caption.notes,
            explanation=explanations[step if section.is_detour else teaching.caption.number],
            next=following[0].text if following else None, pages=pages, split=split,
            used_s=None if teaching.clock_s is None else round(now_s - teaching.clock_s),
            detours=detours_of(teaching.outline, teaching.caption.part),
        ),
    })


def _question(teaching: Teaching) -> QuestionView | None:
    question = question_of(teaching.caption)
    if question is None:
        return None
    ballot, showing, branches = teaching.ballot, teaching.showing, teaching.outline.branches[teaching.at]
    phase: QuestionPhase = "voting" if teaching.is_voting else "closed"
    if teaching.caption.kind == "answer":
        phase = "answered" if ballot.right and (showing.waits or showing.detour) else "playing"
    split, options = ballot.split(len(question.options)), []
    for at, option in enumerate(question.options):
        right = ballot.right[at] if phase == "answered" else None
        is_wrong = teaching.caption.kind == "answer" and ballot.right[at : at + 1] == (False,)  # pages keep its room
        options.append(option.model_copy(update={
            "votes": tuple(each[at] for each in split) if phase != "voting" and ballot.has_votes else (),
            "right": right, "why": option.why if is_wrong else None,
            "has_branch": right is False and branches[at] is not None,
        }))
    return question.model_copy(update={"phase": phase, "round": len(ballot.rounds), "options": tuple(options)})


def _table(teaching: Teaching) -> TableView | None:
    table = table_of(teaching.caption)
    return table and table.model_copy(update={"rows": tuple(
        row.model_copy(update={
            "results": teaching.table.results.get(at, ()), "is_tried_now": at in teaching.showing.trying,
            "lasted_s": teaching.table.lasted_s.get(at, ()),
            "reasons": row.reasons if teaching.table.results.get(at) else (),
            "guesses": tuple(map(teaching.table.guesses.get(at, {}).get, range(len(table.columns)))),
        })
        for at, row in enumerate(table.rows)
    )})
