"""The class's position in a lesson, as a pure state machine: state and command in, effects out.

`apply` changes the state, and returns what the server has to do. The server answers an effect with another command.
An effect cancels an earlier one that is not answered yet, except that rows are tried side by side.

| effect | answer |
| --- | --- |
| `Show` a step of a section | `Ready`, or `Failed` |
| `WaitForEnd` while the step plays | `Played` |
| `GoLive` | `WentLive`, or `Failed` |
| `TryRow` | `RowTried` |
| `StopLesson` | |

A page without a class decides the same for itself (`frontend/src/player/ownPosition.ts`). The transcripts in
`tests/classroom/transcripts` hold for both.
"""

from typing import NamedTuple

from orrery.kernel import localized
from orrery.records.base import Words
from orrery.records.lessons import BallotRequest, LessonRequest
from orrery.server.classroom.ballots import MAX_VOTERS, Ballot
from orrery.server.classroom.teaching import ClassroomState, Detour, Showing, Teaching
from orrery.teaching.lessons.outline import LinkTarget, Section

NOT_NOW = localized("that is not possible at this step of the lesson")

Results = dict[str, tuple[bool, ...]]


class StartLesson(NamedTuple):
    """`step`: one of the part's `Outline.links`; None: its beginning."""

    teaching: Teaching
    part: int = 0
    step: int | None = None


class Resume(NamedTuple):
    """The server has started again."""


class VisitSection(NamedTuple):
    """A detour to a scene, or to a cluster's file."""

    section: Section


class Vote(NamedTuple):
    voter: str
    asked: BallotRequest
    device: str = ""


class Ready(NamedTuple):
    duration_ms: int
    results: Results


class Failed(NamedTuple):
    problem: Words


class Played(NamedTuple):
    pass


class WentLive(NamedTuple):
    branch: str


class RowTried(NamedTuple):
    """A table's row was tried. `results` and `lasted_s`: by column; without them, `problem` says why."""

    place: str
    row: int
    results: tuple[bool, ...] = ()
    problem: Words | None = None
    lasted_s: tuple[int, ...] = ()


class Show(NamedTuple):
    section: Section
    step: int


class WaitForEnd(NamedTuple):
    """Asks for `Played` after `ms`; None while nothing plays."""

    ms: int | None


class GoLive(NamedTuple):
    t_ns: int | None


class TryRow(NamedTuple):
    place: str
    row: int
    section: Section


class StopLesson(NamedTuple):
    pass


Command = LessonRequest | StartLesson | Resume | VisitSection | Vote | Ready | Failed | Played | WentLive | RowTried
Effect = Show | WaitForEnd | GoLive | TryRow | StopLesson


def apply(state: ClassroomState, command: Command, now_s: float) -> list[Effect]:
    """Changes the state, and returns the effects. `now_s`: the wall time. After a ValueError nothing has changed."""
    if isinstance(command, StartLesson):
        return _start(state, command)
    teaching = state.teaching
    if teaching is None:
        raise ValueError(localized("no lesson is being taught"))
    if isinstance(command, LessonRequest):
        if command.action == "end" or (command.action == "next" and teaching.showing.is_over):
            state.end_lesson()
            return [StopLesson()]
        return _request(teaching, command, now_s)
    if isinstance(command, Resume):
        return _go(teaching, teaching.at, is_finished=True)
    if isinstance(command, VisitSection):
        return _show(teaching, Detour(command.section))
    if isinstance(command, Vote):
        _vote(teaching, command)
        return []
    return _answer(teaching, command, now_s)


def _start(state: ClassroomState, start: StartLesson) -> list[Effect]:
    teaching = start.teaching
    link, outline = LinkTarget(_start_of_part(teaching, start.part)), teaching.outline
    if start.step is not None:
        if start.step >= len(outline.links[start.part]):
            raise ValueError(localized("this part has no such step"))
        link = outline.links[start.part][start.step]
    state.end_lesson()
    state.teaching = teaching
    detour = None if link.detour is None else Detour(outline.detours[link.detour].section, link.step)
    return [StopLesson(), *_go(teaching, link.at, detour)]


def _request(teaching: Teaching, asked: LessonRequest, now_s: float) -> list[Effect]:
    showing, caption = teaching.showing, teaching.caption
    match asked.action:
        case "next":
            return _next(teaching, now_s)
        case "previous" | "return":
            return _back(teaching, is_return=asked.action == "return")
        case "part" | "restart":
            return _go(teaching, _start_of_part(teaching, asked.number if asked.action == "part" else caption.part))
        case "detour":
            return _show(teaching, Detour(_own_detour(teaching, asked.number)))
        case "seek" if not showing.live:
            return _seek(teaching, asked.ms, plays=asked.plays)
        case "leave" if not showing.live and (showing.problem is None or showing.duration_ms is not None):
            showing.is_going_live, showing.problem = True, None
            return [GoLive(asked.t_ns)]
        case "again" if caption.kind == "question":
            teaching.ballot.again()
        case "reset" if caption.kind == "question":
            teaching.ballots[caption.placed.place] = Ballot()
        case "hands" if caption.kind == "question":
            teaching.ballot.rounds[-1].hands = tuple(min(max(count, 0), MAX_VOTERS) for count in asked.hands)
        case "branch" if caption.kind == "answer":
            return _show(teaching, Detour(_branch(teaching, asked.number)))
        case "look" if caption.kind == "table":
            return _show(teaching, Detour(_branch(teaching, asked.number), is_row=True))
        case "try" if caption.kind == "table":
            return _try(teaching, asked.number)
        case "guess" if (table := caption.placed.step.table) and asked.column < len(table.columns):
            _branch(teaching, asked.number)
            guesses = teaching.table.guesses.setdefault(asked.number, {})
            if (before := guesses.pop(asked.column, None)) is not False:  # yes, no, and empty again
                guesses[asked.column] = before is None
        case _:
            raise ValueError(NOT_NOW)
    return []


def _next(teaching: Teaching, now_s: float) -> list[Effect]:
    showing, captions, caption = teaching.showing, teaching.outline.captions, teaching.caption
    detour = showing.detour
    if showing.live or showing.is_going_live:
        return _back(teaching)
    if showing.is_preparing:
        return []
    teaching.start_clock(now_s)
    if showing.duration_ms is not None and not showing.waits:
        return _seek(teaching, None)
    if detour is not None:
        has_more = showing.duration_ms is not None and detour.step + 1 < detour.section.shown_steps
        return _show(teaching, detour._replace(step=detour.step + 1)) if has_more else _back(teaching)
    if showing.duration_ms is None:  # the rest of its section has failed too
        later = (at for at, each in enumerate(captions) if each.section > caption.section)
        return _go_or_end(teaching, next(later, len(captions)))
    if teaching.is_voting:
        teaching.ballot.is_closed = True
        if teaching.ballot.has_votes and not teaching.alone:
            return []
    rows = range(len(caption.placed.step.table.rows) if caption.placed.step.table else 0)
    left = [row for row in rows if row not in teaching.table.results and row not in showing.trying]
    if left and showing.problem is None:
        return _try(teaching, left[0])
    return _go_or_end(teaching, teaching.at + 1)


def _back(teaching: Teaching, *, is_return: bool = True) -> list[Effect]:
    """Goes from the live cluster to its step, from a detour to the lesson, or else one step back."""
    showing = teaching.showing
    if showing.live or showing.is_going_live:
        return _show(teaching, showing.detour, is_finished=True)
    if showing.detour is not None and showing.detour.step > 0 and not is_return:
        return _show(teaching, showing.detour._replace(step=showing.detour.step - 1), is_finished=True)
    return _go(teaching, teaching.at if showing.detour or is_return else max(0, teaching.at - 1), is_finished=True)


def _go_or_end(teaching: Teaching, at: int) -> list[Effect]:
    if at < len(teaching.outline.captions):
        return _go(teaching, at)
    teaching.showing.is_over = True
    return []


def _go(teaching: Teaching, at: int, detour: Detour | None = None, *, is_finished: bool = False) -> list[Effect]:
    teaching.at = at
    teaching.reopen_empty_ballots()
    if teaching.caption.kind == "answer":
        teaching.ballot.is_closed = True
    return _show(teaching, detour, is_finished=is_finished)


def _show(teaching: Teaching, detour: Detour | None, *, is_finished: bool = False) -> list[Effect]:
    teaching.showing = Showing(teaching.showing.move + 1, detour, from_ms=None if is_finished else 0)
    return [Show(*teaching.shown)]


def _seek(teaching: Teaching, ms: int | None, *, plays: bool = False) -> list[Effect]:
    showing = teaching.showing
    showing.move, showing.from_ms, showing.plays, showing.is_over = showing.move + 1, ms, plays, False
    return _play(showing) if not showing.is_preparing else []


def _play(showing: Showing) -> list[Effect]:
    left_ms = 0 if showing.from_ms is None else max(0, (showing.duration_ms or 0) - showing.from_ms)
    showing.waits = showing.duration_ms is not None and left_ms == 0
    return [WaitForEnd(left_ms if left_ms and showing.plays else None)]


def _try(teaching: Teaching, row: int) -> list[Effect]:
    section, showing = _branch(teaching, row), teaching.showing
    if row in showing.trying:
        return []
    showing.trying, showing.problem = (*showing.trying, row), None
    return [TryRow(teaching.caption.placed.place, row, section)]


def _vote(teaching: Teaching, vote: Vote) -> None:
    question, asked = teaching.caption.placed.step.question, vote.asked
    if question is None or teaching.caption.kind != "question" or teaching.caption.placed.place != asked.question:
        raise ValueError(localized("this question is closed"))
    if asked.option >= len(question.options):
        raise ValueError(NOT_NOW)
    teaching.ballot.cast(vote.voter, asked.round, asked.option, vote.device)


def _answer(teaching: Teaching, answer: Ready | Failed | Played | WentLive | RowTried, now_s: float) -> list[Effect]:
    showing, caption = teaching.showing, teaching.caption
    if isinstance(answer, Ready):
        showing.duration_ms, showing.results = answer
        if caption.kind == "answer" and showing.detour is None:
            teaching.ballot.right = answer.results[caption.placed.place]
        if caption.placed.step.exercise is not None:
            teaching.start_clock(now_s)
        return _play(showing)
    if isinstance(answer, Failed):
        showing.problem, showing.is_going_live = answer.problem, False
    elif isinstance(answer, Played):
        showing.waits = True
    elif isinstance(answer, WentLive):
        showing.live, showing.is_going_live, showing.is_over = answer.branch, False, False
    else:
        if answer.results:
            table = teaching.table_at(answer.place)
            table.results[answer.row], table.lasted_s[answer.row] = answer.results, answer.lasted_s
        if answer.place == caption.placed.place:
            showing.trying = tuple(row for row in showing.trying if row != answer.row)
            showing.problem = answer.problem or showing.problem
    return []


def _start_of_part(teaching: Teaching, part: int) -> int:
    if part >= len(teaching.lesson.parts):
        raise ValueError(localized("the lesson has no such part"))
    return teaching.outline.start_of_part(part)


def _own_detour(teaching: Teaching, number: int) -> Section:
    own = [each.section for each in teaching.outline.detours if each.part == teaching.caption.part]
    if number >= len(own):
        raise ValueError(NOT_NOW)
    return own[number]


def _branch(teaching: Teaching, number: int) -> Section:
    """The section of an option or a row."""
    found = next(iter(teaching.outline.branches[teaching.at][number:]), None)
    if found is None:
        raise ValueError(NOT_NOW)
    return teaching.outline.all_sections[found]
